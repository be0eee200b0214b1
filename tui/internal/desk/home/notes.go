package home

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/desk/newmeeting"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/parse/notestext"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// notes holds the text of a meeting that was written in another program.
type notes struct {
	draft    *notestext.Draft
	dropped  lang.Text // a sentence about what was lost in reading a file; may be empty
	language meeting.Language
	sequels  []newmeeting.Sequel // the meetings that the notes may continue
	chosen   int                 // an index into sequels, or its length for none
}

// OpenNotes returns a request that offers to open the file at path as a page.
func (l *List) OpenNotes(path string) request.Request { return l.notesReader().Read(path) }

// OpenPastedNotes returns a request that offers to open pasted text as a page. If
// the text is the path of a document, as when a file is dragged onto the window,
// it offers that document.
func (l *List) OpenPastedNotes(pasted string) request.Request {
	pasted = strings.TrimSpace(pasted)
	extension := ui.FileExtension(pasted)
	if !strings.ContainsAny(pasted, "\r\n") && slices.Contains([]string{".docx", ".md", ".txt", ".thuky"}, extension) {
		return ui.OpenFile{As: ui.NotesFile, Path: pasted}
	}
	reader := l.notesReader()
	reader.Convert = l.records.ConvertNotes
	return reader.Read(pasted)
}

func (l *List) notesReader() ui.TextFileReader {
	offer := func(content string, dropped lang.Text) (request.Request, error) {
		return l.offerNotes(content, dropped), nil
	}
	return ui.TextFileReader{Convert: l.records.ReadNotes, OnRead: offer}
}

// offerNotes returns a request that asks for the date of the meeting that content
// describes, previews what the text records, and opens it as a page. dropped is a
// sentence about anything that was lost in reading a file.
func (l *List) offerNotes(content string, dropped lang.Text) request.Request {
	return l.OnceRead(func(c *ui.Context) request.Request {
		if size := utf8.RuneCountInString(content); size > editor.MaxPaste {
			return refuseNotes(c, &meeting.Refusal{Why: text.ErrPasteSize, Details: []any{size, editor.MaxPaste}})
		}
		n := notes{dropped: dropped, language: l.pageLanguage(c)}
		locale := meeting.LocaleAt(n.language, c.Now)
		n.draft = notestext.Read(dialog.ConvertPasteToMarkup(label.WithoutTabs(content)), locale, c.Now)
		if len(n.draft.Lines) == 0 {
			return refuseNotes(c, lang.Errorf(nil, text.NotesEmpty))
		}
		for _, b := range l.booksToContinue() {
			n.sequels = append(n.sequels, newmeeting.Sequels(b)...)
		}
		return n.askForDate(c, text.FormatISODate(locale, n.draft.Day))
	})
}

func refuseNotes(c *ui.Context, err error) request.Request {
	return ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.NotesFailed), c.Explain(err))}
}

// askForDate returns a request that opens the form for the day of the meeting, with
// the given answer filled in.
func (n notes) askForDate(c *ui.Context, answer string) request.Request {
	locale := meeting.LocaleAt(n.language, c.Now)
	type answers struct {
		day      time.Time
		typedDay string
		sequel   int // an index into labels
	}

	hint := c.T(text.NotesDayHint, dates.DateExample(locale, c.Now.Year()))
	questions := []ui.Question[answers]{
		ui.ParsedQuestion(text.DateOnlyLabel, answer, hint, func(a *answers, s string) (err error) {
			a.typedDay = s
			a.day, err = dates.ParsePastDate(locale, s, c.Now)
			return err
		}).WithNamedDays(locale, c.Now),
	}

	labels := slice.Map(n.sequels, func(s newmeeting.Sequel) string { return s.Label(c) })
	labels = dialog.NumberDuplicateLabels(append(labels, c.T(text.PageBlank)))
	if n.sequels != nil {
		field := dialog.Field{
			Label: text.NotesContinue, Choice: dialog.Choice{Options: labels}, Value: labels[n.chosen],
		}
		questions = append(questions, ui.FieldQuestion(field, func(a *answers, label string) error {
			a.sequel = ui.ChoiceIndex(labels, label)
			return nil
		}))
	}

	submit := func(a answers) (request.Request, error) {
		n.chosen = a.sequel
		return ui.WithContext(func(c *ui.Context) request.Request { return n.preview(c, a.day, a.typedDay) }), nil
	}
	form := ui.QuestionForm(c.Explain, c.T(text.NotesTitle), questions, answers{}, submit)
	return ui.OpenDialog{Dialog: form.InLocale(locale).Required()}
}

// preview returns a request that shows what n would record for a meeting on the given
// day, which the user typed as answer.
func (n notes) preview(c *ui.Context, day time.Time, answer string) request.Request {
	read := func() (notesPage, error) { return n.read(c, day) }
	page, err := read()
	if err != nil {
		return refuseNotes(c, err)
	}
	back := ui.WithContext(func(c *ui.Context) request.Request { return n.askForDate(c, answer) })
	return ui.OpenDialog{Dialog: &notesPreview{notes: n, day: day, read: read, back: back, page: page}}
}

// A notesPage is a meeting that was read from notes, and is not saved yet.
type notesPage struct {
	editor.Page

	create ui.CreateMeeting // saves the meeting and opens its page
	m      *meeting.Meeting // as create would leave it
}

// read returns the meeting on the given day whose page is n.
func (n notes) read(c *ui.Context, day time.Time) (notesPage, error) {
	create, m := newmeeting.WrittenUpPage(c, n.language, day), &meeting.Meeting{}
	var carry []meeting.Body
	var then request.Batch
	if n.chosen < len(n.sequels) {
		var err error
		if create.Bodies, carry, err = n.sequels[n.chosen].AddToPage(c, create.Bodies); err != nil {
			return notesPage{}, err
		}
		then = append(then, n.sequels[n.chosen].Report())
	}

	for _, body := range create.Bodies {
		if err := apply(m, body, c.Now); err != nil {
			return notesPage{}, err
		}
	}

	page, err := editor.ReadPage(c.Frame, m, n.draft.Page(m.Info.Locale.Lang()), c.NewID)
	if err != nil {
		return notesPage{}, err
	}

	ticks := editor.Ticks(m, page.Edit)
	switch err := apply(m, page.Edit, c.Now); {
	case err == nil:
		create.Bodies = append(append(create.Bodies, page.Edit), ticks...)
	case !errors.Is(err, meeting.ErrNoChange): // the notes may all be private
		return notesPage{}, err
	}
	create.Bodies = append(create.Bodies, carry...)

	for _, note := range page.Private {
		below := cmp.Or(note.After, meeting.HeadingKey(note.Section))
		then = append(then, ui.KeepPrivateNotes{Below: below, Lines: []string{note.Text}})
	}
	create.Then = append(then, ui.EditMinutes{Section: meeting.HeadSection}) // the secretary reads from the top
	return notesPage{page, create, m}, nil
}

// apply validates an event payload and applies it to m, without saving it.
func apply(m *meeting.Meeting, body meeting.Body, now time.Time) error {
	step, err := m.Validate(body, now, now, meeting.SecretarySeat)
	if err != nil {
		return err
	}
	return m.ApplyValidated(step)
}
