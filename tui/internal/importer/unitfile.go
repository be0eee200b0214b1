// Package importer takes units, whom they send and how they scored from a file: into the meeting that is open, or a new one. The file
// is chosen, read, shown row by row, and then taken.
package importer

import (
	"cmp"
	"errors"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/newmeeting"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// Files are where lists of units are found and read: see tui.Backend.
type Files interface {
	Roster(path, encoding, sheet string) (roster.Roster, error)
	RosterFiles() []string
	Encodings() []string
	Agendas() ([]meeting.Template, error)
	Setting(key string) ([]byte, error)
	SaveSetting(key string, value []byte) error
}

// file is a file that is read for a meeting, in an encoding, and of a workbook a sheet; empty ones are found out.
type file struct {
	Files
	meeting               string // empty: a new one
	path, encoding, sheet string
	roster                roster.Roster
	headings              roster.Named       // what was said of them
	said                  roster.Named       // of these, here: remembered once the list is taken
	turned                lang.Text          // what came of asking for another encoding
	templates             []meeting.Template // of which a new meeting is made
	kind                  string             // the one that was chosen, by its key; empty: the usual one
}

// Choose offers the files that may hold a list of units.
func Choose(c *ui.Context, from Files) tea.Cmd {
	f := file{Files: from, meeting: c.MeetingID}
	return func() tea.Msg {
		paths := from.RosterFiles()
		return ui.Reply{
			MeetingID: f.meeting,
			Do:        func(c *ui.Context) request.Request { return ui.OpenDialog{Dialog: f.offer(c, paths)} },
		}
	}
}

func (f file) offer(c *ui.Context, paths []string) dialog.Dialog {
	at := func(path string) request.Request {
		f.path = path
		return f.read(c.Frame, "", "")
	}
	return ui.FilePicker(c, text.RosterPick, text.RosterPickNone, paths, at)
}

// name is that of the file, fit to be shown.
func (f file) name() string { return name.Normalize(filepath.Base(strings.Trim(f.path, `'"`))) }

// read reads the file, then shows what would be taken of it. A sheet that has been read already is read in the first encoding from
// that one on in which it reads otherwise, and what was said of it holds.
func (f file) read(in widget.Frame, encoding, sheet string) request.Request {
	before, again := f.roster, sheet == f.sheet && len(f.roster.Lines()) > 0
	f.encoding, f.sheet, f.turned = encoding, sheet, lang.Text{}
	return request.Batch{
		ui.Notify{Text: in.T(text.RosterReading, name.Normalize(f.path))},
		request.Background(func() tea.Msg {
			f := f // it may be read twice at a time
			var err error
			for range f.Encodings() {
				f.roster, err = f.Roster(f.path, f.encoding, sheet)
				if again {
					f.turned = turned(before, f.roster)
				}
				if encoding == "" || (err == nil || f.mendable(err)) && f.turned != text.RosterReadsAlike {
					break
				}
				f.encoding = f.nextEncoding() // it is in another
			}
			if again && len(f.roster.Lines()) > 0 {
				f.roster, err = f.roster.Like(before)
				f.said = f.said.Respelt(before.Columns, f.roster.Columns)
			}
			raw, _ := f.Setting(roster.SettingKey) // what is lost is said anew
			f.headings = roster.ParseNamed(raw).And(f.said)
			if len(f.headings) > 0 && len(f.roster.Columns) > 0 {
				f.roster, err = f.roster.Knowing(f.headings)
			}
			if f.meeting == "" && (err == nil || f.mendable(err)) {
				templates, failed := f.Agendas()
				f.templates, err = templates, errors.Join(err, failed)
			}
			return ui.Reply{MeetingID: f.meeting, Do: func(c *ui.Context) request.Request {
				return request.Batch{ui.Notify{}, ui.OpenDialog{Dialog: f.show(c, err)}}
			}}
		}),
	}
}

// turned tells two readings of a sheet apart by a cell: one below the headings, where any differs.
func turned(before, now roster.Roster) lang.Text {
	const most = 40
	said := text.RosterReadsAlike
	for i, l := range before.Lines()[:min(len(before.Lines()), len(now.Lines()))] {
		for at, is := range now.Lines()[i].Cells {
			if was := cell(l, roster.Column{At: at}); was != is {
				if said = text.RosterReads.With(widget.Truncate(is, most), widget.Truncate(was, most)); l.Number > before.Header {
					return said
				}
			}
		}
	}
	return said
}

func (f file) show(c *ui.Context, err error) dialog.Dialog {
	switch {
	case errors.Is(err, roster.ErrUndetected):
		return f.askEncoding(c)
	case err != nil && !f.mendable(err):
		return dialog.NewMessage(c.T(text.Failed), text.Explain(c.Lang, err))
	}
	if f.meeting == "" && f.kind == "" && f.roster.OfPersons() {
		return f.askKind(c, err)
	}
	return newPreview(c, f, f.plan(c))
}

// askKind asks what the persons of a list meet for: the usual meeting is one of units.
func (f file) askKind(c *ui.Context, err error) dialog.Dialog {
	var options []dialog.Option
	for _, t := range meeting.TemplatesIn(c.Lang, f.templates, c.Now) {
		chosen := f
		chosen.kind = t.Key
		options = append(options,
			dialog.Option{
				Label: t.In(c.Lang.String()),
				After: !t.Form.Persons,
				Out: ui.Reply{Do: func(c *ui.Context) request.Request {
					return ui.OpenDialog{Dialog: chosen.show(c, err)}
				}},
			})
	}
	return dialog.NewPick(c.T(text.MeetingTypeOfList), options, nil)
}

// mendable reports whether all that is wrong with a list can be said in the preview: which column has the members, or which of the
// rows that were left out are members'.
func (f file) mendable(err error) bool {
	return errors.Is(err, roster.ErrNoHeader) && len(f.roster.Columns) > 0 ||
		errors.Is(err, roster.ErrNoRows) && slices.ContainsFunc(f.roster.Left, func(l roster.Left) bool {
			return l.Why != roster.Example && l.Why != roster.Blank
		})
}

// named is the list with that meaning of a heading. It returns an error if the
// list would then be too large to import.
func (f file) named(heading string, is roster.Meaning) (file, error) {
	f.headings, f.said = f.headings.With(heading, is), f.said.With(heading, is)
	var err error
	f.roster, err = f.roster.Knowing(f.headings)
	if errors.Is(err, roster.ErrManyCells) {
		return f, err
	}
	return f, nil // without any member left it can be said otherwise still
}

// remember keeps what was said of headings, for every list.
func (f file) remember() error {
	return ui.UpdateSetting(f, roster.SettingKey, func(now []byte) ([]byte, error) {
		return roster.ParseNamed(now).And(f.said).Encode()
	})
}

// askEncoding asks in which encoding the file is, where that cannot be told.
func (f file) askEncoding(c *ui.Context) dialog.Dialog {
	var options []dialog.Option
	for _, encoding := range f.Encodings()[1:] { // the first is to find it out
		if !strings.HasPrefix(encoding, "utf-") { // which is known where it is
			options = append(options, dialog.Option{Label: encoding, Out: f.read(c.Frame, encoding, f.sheet)})
		}
	}
	return dialog.NewPick(c.T(text.RosterEncoding, f.name()), options, nil)
}

// nextEncoding is the one to be tried after that in which the file was read.
func (f file) nextEncoding() string {
	all := f.Encodings()
	return all[(max(0, slices.Index(all, cmp.Or(f.encoding, f.roster.Encoding)))+1)%len(all)]
}

// nextSheet is the one after the one that is shown.
func nextSheet(r roster.Roster) string {
	return r.Sheets[(slices.Index(r.Sheets, r.Sheet)+1)%len(r.Sheets)]
}

// beginning is a new meeting of which nothing but its units is known.
func (f file) beginning(c *ui.Context) newmeeting.Plan {
	b := newmeeting.FromTemplate(meeting.TemplateOf(f.kind, meeting.AllTemplates(c.Lang, f.templates, c.Now)), nil,
		c.Now,
		c.NewID)
	proposed := b.Setup
	b.Setup = func(body string, year int) meeting.Setup {
		s := f.roster.Fit(proposed(body, year))
		for i := range s.Titles { // the same each time: registrations are planned before it is made
			s.Titles[i].ID = meeting.ID("title-" + strconv.Itoa(i+1))
		}
		return s
	}
	return b
}

// plan is what the meeting as it stands would take.
func (f file) plan(c *ui.Context) roster.Plan {
	m := c.Meeting
	if m == nil {
		s := f.beginning(c).Setup("", c.Now.Year())
		m = &meeting.Meeting{Info: s.Info}
		for _, t := range s.Titles {
			m.Titles = append(m.Titles, &meeting.Title{NewTitle: t})
		}
	}
	return roster.NewPlan(m, f.roster, func() string { return string(c.NewID()) })
}

// take takes what the meeting would take now: since it was shown, the meeting may have gone on.
func (f file) take(c *ui.Context) request.Request {
	if len(f.said) > 0 {
		taken := f
		taken.said = nil
		return request.Batch{request.Try(f.remember), taken.take(c)}
	}
	plan := f.plan(c)
	bodies := plan.Bodies()
	said := c.T(text.RosterImported, plan.Count(roster.New), plan.Count(roster.Changed))
	if left := plan.Left(); left != nil {
		said += " " + text.Explain(c.Lang, left)
	}
	switch {
	case c.Meeting == nil:
		b := f.beginning(c)
		b.ExtraEvents, b.Then = bodies, ui.Notify{Text: said}
		return newmeeting.Start{Plan: b}
	case len(bodies) == 0:
		return ui.Notify{Text: c.T(text.RosterNothing)}
	}
	return ui.RecordAll{Bodies: bodies, Then: ui.Notify{Text: said}}
}
