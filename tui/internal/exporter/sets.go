package exporter

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// set are papers that are wanted together.
type set struct {
	name   lang.Text
	papers []string
}

var (
	before = set{
		text.SetBefore,
		[]string{
			"invitation", "programme", "signin", "name-plates", "register", "scores", "ballot", "tally", "blank-count",
			"runsheet",
		},
	}
	toSign = set{
		text.SetSign, []string{"minutes", "resolution", "delegates", "count", "log", "pledge", "proposal", "list"},
	}
	toSend = set{
		text.SetSend, []string{"draft", "minutes", "resolution", "conclusions", "follow-ups", "extract", "news"},
	}
	notice = set{text.DocumentNames["conclusions"], []string{"conclusions"}}
)

// sets are in the order in which they are wanted: what is printed before a meeting comes last once it has begun.
func sets(m *meeting.Meeting) []set {
	if m.Phase() == meeting.Planned {
		return []set{before, toSign, toSend}
	}
	return []set{toSign, toSend, before}
}

// there are the papers of a set in which there is something. Minutes are sent as a draft until they are signed.
func (s set) there(m *meeting.Meeting, offered []string) []string {
	return slices.DeleteFunc(slices.Clone(s.papers), func(name string) bool {
		if !slices.Contains(offered, name) {
			return true
		}
		switch name {
		case "minutes":
			return slices.Contains(s.papers, "draft") && m.Signing.IsZero()
		case "draft":
			return m.Phase() == meeting.Planned || !m.Signing.IsZero()
		}
		at := slices.IndexFunc(paper.Kinds(), func(k paper.Kind) bool { return k.Name == name })
		return len(paper.Kinds()[at].Build(m)) == 0
	})
}

// formats are those of papers that were wanted last.
func (x *Export) formats(m *meeting.Meeting) []string {
	formats := slices.DeleteFunc(x.wantedLast(m, nil).Formats, func(f string) bool { return f == "json" }) // of data, not of papers
	if len(formats) == 0 {
		return []string{"docx", "pdf"}
	}
	return formats
}

// Notice writes the Thông báo kết luận alone.
func (x *Export) Notice(c *ui.Context) request.Request {
	if x.under {
		return nil
	}
	return x.write(c.Meeting, wanted{notice.papers, x.formats(c.Meeting)})
}

// Choose has one of the sets written, opens what the minutes still lack, or leads to the single papers.
func (x *Export) Choose(c *ui.Context) request.Request {
	if x.under {
		return nil
	}
	offered, formats := x.offered(c.Meeting), x.formats(c.Meeting)
	var options []dialog.Option
	if c.Form.Concludes() && c.Meeting.Phase() == meeting.Ended && len(notice.there(c.Meeting, offered)) > 0 { // what a staff waits for
		options = append(options, dialog.Option{
			Label: c.T(notice.name), Out: ui.BuildDialog(func() dialog.Dialog { return setup.NoticeForm(c) }),
		})
	}
	for _, s := range sets(c.Meeting) {
		papers, names := s.there(c.Meeting, offered), []string(nil)
		for _, name := range papers {
			names = append(names, c.T(text.DocumentNames[name]))
		}
		o := dialog.Option{Label: c.T(s.name), Detail: c.T(text.SetCount, len(names)), Note: strings.Join(names, ", ")}
		o.Out = ui.WithContext(func(c *ui.Context) request.Request {
			return x.write(c.Meeting, wanted{papers, formats})
		})
		if len(papers) == 0 {
			o.Why = c.T(text.SetEmpty)
		}
		options = append(options, o)
	}
	options = append(options, dialog.Option{
		Label: c.T(text.SetSingle), Out: ui.WithContext(func(c *ui.Context) request.Request { return x.single(c) }),
	})
	if aloud := (wanted{[]string{"reading"}, formats}); c.Meeting.Phase() != meeting.Planned && c.Meeting.Signing.IsZero() {
		write := func(c *ui.Context) request.Request { return x.write(c.Meeting, aloud) }
		options = append(options, dialog.Option{Label: c.T(text.DocumentNames["reading"]), Out: ui.WithContext(write)})
	}
	lacks := append(minutes.Omissions(c), minutes.MissingNumber(c)...)
	if !c.Meeting.Signing.IsZero() {
		lacks = minutes.MissingNumber(c)
		options = append(options, dialog.Option{
			Label:  c.T(text.SignedSave),
			Detail: c.Meeting.SignedCopy.File,
			Out:    ui.WithContext(func(c *ui.Context) request.Request { return x.keep(c) }),
		})
	}
	for _, l := range lacks {
		options = append(options, dialog.Option{Label: c.T(text.SetLacks, l.Description), Out: l.Fix})
	}
	return ui.OpenDialog{Dialog: dialog.NewPick(text.Capitalise(c.T(text.ExportName)), options, nil).FromPossible()}
}

// copiesOf is how many of each document are to be printed, by the names of their files.
func copiesOf(m *meeting.Meeting, papers []string) map[string]int {
	copies := map[string]int{}
	for _, k := range paper.Kinds() {
		if slices.Contains(papers, k.Name) {
			for _, d := range k.Build(m) {
				copies[d.File] = paper.Copies(m, k.Name)
			}
		}
	}
	return copies
}
