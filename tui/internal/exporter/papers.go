// Package exporter has the secretary choose a meeting's papers and their formats, writes them while the meeting goes on, and says where
// they are.
package exporter

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// Files are where the papers are written: see tui.Backend.
type Files interface {
	Papers() (papers, formats []string)
	Export(m *meeting.Meeting, papers, formats []string, progress func(done, all int)) ([]string, error)
	SignedFiles() []string
	HandOver(id string, progress func(done, all int)) (path string, err error)
	KeepSigned(m *meeting.Meeting, path string) (meeting.SignedCopyKept, error)
	Open(path string) error
	Setting(key string) ([]byte, error)
	SaveSetting(key string, value []byte) error
}

// Export is papers on their way, and which were wanted the last time.
type Export struct {
	after     func(time.Duration, func(time.Time) tea.Msg) tea.Cmd
	files     Files
	last      map[string][]byte // by their setting
	under     bool              // some are being written
	done, all atomic.Int64      // files
}

// wanted is what of a meeting's papers is to be written, by their names.
type wanted struct {
	Papers  []string `json:"papers"`
	Formats []string `json:"formats"`
}

// The settings that keep what was wanted last: before the end of a meeting, and after it, when other papers are.
const beforeEnd, afterEnd = "papers", "papers-after"

// New reads what was wanted the last time; what cannot be read is chosen anew. after sends a message later.
func New(files Files, after func(time.Duration, func(time.Time) tea.Msg) tea.Cmd) *Export {
	x := &Export{after: after, files: files, last: map[string][]byte{}}
	for _, key := range []string{beforeEnd, afterEnd} {
		if value, err := files.Setting(key); err == nil {
			x.last[key] = value
		}
	}
	return x
}

func setting(m *meeting.Meeting) string {
	if m.Phase() == meeting.Ended {
		return afterEnd
	}
	return beforeEnd
}

// Action asks which papers are wanted in which formats.
func (x *Export) Action(c *ui.Context) ui.Action {
	return ui.Action{Keys: []string{"f7"}, Name: text.ExportName, Do: func() request.Request { return x.Choose(c) }}
}

// offered are the papers that such a meeting has.
func (x *Export) offered(m *meeting.Meeting) []string {
	papers, _ := x.files.Papers()
	for _, k := range paper.Kinds() {
		if !minutes.OffersDocument(m, k) {
			papers = slices.DeleteFunc(papers, func(name string) bool { return name == k.Name })
		}
	}
	return papers
}

// wantedLast is what was chosen the last time; at first all papers to be printed, but for those that are only written where they are
// asked for and, once the meeting is over, those that are filled in by hand.
func (x *Export) wantedLast(m *meeting.Meeting, papers []string) wanted {
	last := wanted{nil, []string{"docx", "pdf"}}
	for _, k := range paper.Kinds() {
		if slices.Contains(papers, k.Name) && !k.Asked && (m.Phase() != meeting.Ended || !paper.ByHand(k.Name)) {
			last.Papers = append(last.Papers, k.Name)
		}
	}
	usual := last
	if raw := x.last[setting(m)]; len(raw) > 0 && json.Unmarshal(raw, &last) != nil {
		return usual // kept by a later version
	}
	return last
}

// single offers the papers one by one, and the formats.
func (x *Export) single(c *ui.Context) request.Request {
	_, formats := x.files.Papers()
	papers := x.offered(c.Meeting)
	last := x.wantedLast(c.Meeting, papers)
	groups := []dialog.Group{
		group(c.Frame, text.DocumentsGroup, papers, last.Papers, text.DocumentNames),
		group(c.Frame, text.FormatsGroup, formats, last.Formats, text.FormatNames),
	}
	lacking(c, &groups[0], papers)
	return ui.OpenDialog{Dialog: dialog.NewChecks(text.Capitalise(c.T(text.ExportName)), groups,
		func(g []dialog.Group) request.Request {
			p := wanted{ticked(papers, g[0].On), ticked(formats, g[1].On)}
			return request.Batch{x.write(c.Meeting, p), x.remember(c.Meeting, p)}
		})}
}

// group offers things by their names, those ticked that are on; all where none is.
func group(f widget.Frame, title lang.Text, names, on []string, words map[string]lang.Text) dialog.Group {
	g := dialog.Group{Name: title}
	for _, n := range names {
		label := n
		if w, ok := words[n]; ok {
			label = f.T(w)
		}
		g.Items, g.On = append(g.Items, label), append(g.On, slices.Contains(on, n))
	}
	if !slices.Contains(g.On, true) {
		for i := range g.On {
			g.On[i] = true
		}
	}
	return g
}

// lacking marks the papers in which there is nothing yet, says why, and leads to where that is mended.
func lacking(c *ui.Context, g *dialog.Group, papers []string) {
	g.Notes, g.Mends = make([]string, len(papers)), make([]request.Request, len(papers))
	for _, k := range paper.Kinds() {
		if i := slices.Index(papers, k.Name); i >= 0 && len(k.Build(c.Meeting)) == 0 {
			g.Items[i] = c.T(text.DocumentEmpty, g.Items[i])
			g.Notes[i] = text.Capitalise(text.EmptyDocumentReason(c, k, c.Meeting.Phase() == meeting.Ended))
			g.Mends[i] = minutes.FixRequest(c, k.Lack)
		}
	}
}

func ticked(names []string, on []bool) []string {
	var out []string
	for i, n := range names {
		if on[i] {
			out = append(out, n)
		}
	}
	return out
}

// begin is the start of something slow, of which count says how far it is.
func (x *Export) begin() {
	x.under = true
	x.count(0, 0)
}

func (x *Export) count(done, all int) {
	x.done.Store(int64(done))
	x.all.Store(int64(all))
}

// write writes the papers of the meeting as it stands; the meeting goes on meanwhile.
func (x *Export) write(m *meeting.Meeting, p wanted) request.Request {
	x.begin()
	events := make([]meeting.Event, 0, len(m.Trail())) // of which a copy is made
	for _, s := range m.Trail() {
		events = append(events, s.Event)
	}
	write := func() tea.Msg {
		var paths []string
		var copies map[string]int
		m, err := meeting.Fold(events)
		if err == nil {
			copies = copiesOf(m, p.Papers)
			paths, err = x.files.Export(m, p.Papers, p.Formats, x.count)
		}
		return ui.WithContext(func(c *ui.Context) request.Request {
			x.under = false
			return x.written(c, copies, paths, err)
		})
	}
	return request.Batch{
		request.Background(write), request.Background(x.look()),
		ui.DocumentsExported{Notice: slices.Equal(p.Papers, notice.papers)},
	}
}

// remember keeps what was chosen for the next time.
func (x *Export) remember(m *meeting.Meeting, p wanted) request.Request {
	raw, err := json.Marshal(p)
	if err != nil { // made of names: there is nothing that cannot be written
		return nil
	}
	key := setting(m)
	x.last[key] = raw
	return request.Try(func() error { return x.files.SaveSetting(key, raw) })
}

// look has the program draw how far the papers are, several times a second while they are on their way.
func (x *Export) look() tea.Cmd {
	if !x.under || x.after == nil {
		return nil
	}
	return x.after(time.Second/5, func(time.Time) tea.Msg { return request.Run(x.look) })
}

// Progress says how far the papers are; empty where none are on their way.
func (x *Export) Progress(f widget.Frame) string {
	if !x.under {
		return ""
	}
	if all := x.all.Load(); all > 0 {
		return f.T(text.ExportingOf, x.done.Load(), all)
	}
	return f.T(text.Exporting)
}

// written says where the papers are and how many copies are printed of each, and offers to open their folder, or one of them.
// If err is only a warning, it shows the warning first.
func (x *Export) written(c *ui.Context, copies map[string]int, paths []string, err error) request.Request {
	f := c.Frame
	if err != nil && !isWarning(err) {
		whole := text.ExplainAll(f, err)
		said, _, _ := strings.Cut(whole, "\n")
		if len(paths) > 0 { // what was written all the same
			whole += "\n\n" + f.T(text.Exported) + ": " + filepath.Dir(paths[0])
		}
		return ui.Report{Line: said, IsError: true, Dialog: dialog.NewMessage(f.T(text.Failed), whole)}
	}
	if len(paths) == 0 {
		return ui.Report{Line: f.T(text.ExportedNone), IsError: true}
	}
	folder := filepath.Dir(paths[0])
	show := func(path string) request.Request { return request.Try(func() error { return x.files.Open(path) }) }
	options := []dialog.Option{{Label: text.Capitalise(f.T(text.OpenFolder)), Note: folder, Out: show(folder)}}
	for _, p := range paths {
		o := dialog.Option{Label: filepath.Base(p), Out: show(p)}
		if n := copies[strings.TrimSuffix(o.Label, filepath.Ext(p))]; n > 1 {
			o.Detail = f.T(text.Copies, n)
		}
		options = append(options, o)
	}
	files := dialog.NewPick(f.T(text.Exported), options, nil)
	if err != nil {
		warning, next := text.Explain(f, err), ui.OpenDialog{Dialog: files}
		lines := []string{warning, "", f.T(text.Exported) + ": " + folder}
		ask := dialog.NewConfirm(c.Clock, f.T(text.ExportedWithWarning), lines, f.T(text.ShowFiles), next)
		return ui.Report{Line: warning, IsError: true, Dialog: ask}
	}
	return ui.Report{Line: f.T(text.Exported) + ": " + folder, Dialog: files}
}

// isWarning reports whether err is a warning about files that were all written.
// It does not unwrap err, because a joined error may also hold a failure.
func isWarning(err error) bool {
	warning, ok := err.(interface{ Warning() bool })
	return ok && warning.Warning()
}
