package writing

import (
	"path/filepath"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// insertedFile holds the content of a file that the user is inserting into the
// minutes.
type insertedFile struct {
	fileName string
	lines    []string
	dropped  lang.Text // a sentence about what the lines lack; may be empty
}

// chooseFileToInsert returns a request that lists the files that can be inserted into
// the minutes, and asks the user to choose one.
func (e *Editor) chooseFileToInsert(c *ui.Context) request.Request {
	id, files := c.MeetingID, e.files
	return request.Background(func() tea.Msg {
		paths := files.TextFiles()
		return ui.Reply{MeetingID: id, Do: func(c *ui.Context) request.Request {
			read := func(path string) request.Request { return e.readFileToInsert(id, path) }
			return ui.OpenDialog{Dialog: ui.FilePicker(c, text.IncludePick, text.IncludePickNone, paths, read)}
		}}
	})
}

// readFileToInsert returns a request that reads a file in the background, and asks
// the user where in the minutes to insert it. If the file cannot be read, the
// request shows the reason and changes nothing.
func (e *Editor) readFileToInsert(meetingID, path string) request.Request {
	files := e.files
	return request.Background(func() tea.Msg {
		lines, dropped, err := files.ReadText(path)
		r := insertedFile{name.Normalize(filepath.Base(strings.Trim(path, `'" `))), lines, dropped}
		return ui.Reply{MeetingID: meetingID, Do: func(c *ui.Context) request.Request {
			if err != nil {
				return ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.IncludeFailed), c.Explain(err))}
			}
			return ui.OpenDialog{Dialog: e.insertionPointPicker(c, r)}
		}}
	})
}

// insertionPointPicker returns a dialog that asks whether to insert a file's
// text into the minutes at the cursor or as an annex.
func (e *Editor) insertionPointPicker(c *ui.Context, r insertedFile) dialog.Dialog {
	words := len(strings.Fields(strings.Join(markup.PlainLines(r.lines), " ")))
	summary := strings.TrimSpace(c.T(text.Included, r.fileName, words) + " " + r.dropped[c.Lang])
	option := func(label, note lang.Text, include func()) dialog.Option {
		result := e.editAndSave(include, ui.Notify{Text: summary})
		return dialog.Option{Label: c.T(label), Note: c.T(note), Result: result}
	}
	return dialog.NewPick(r.fileName, []dialog.Option{
		option(text.IncludeHere, text.IncludeHereNote, func() { e.buffer.InsertLines(r.lines) }),
		option(text.IncludeAnnex, text.IncludeAnnexNote, func() { e.buffer.AddAnnex(r.annexLines()) }),
	}, nil)
}

// annexLines returns the file's text as an annex to the minutes, starting with
// a title. The first line becomes the title if it is a heading or a short
// paragraph. Otherwise the file name is used.
func (r insertedFile) annexLines() []string {
	const maxTitleWords = 25
	if blocks := markup.Parse(r.lines[:1]); len(blocks) > 0 {
		title, kind := markup.Text(blocks[0].Spans), blocks[0].Kind
		if kind == markup.Heading || (kind == markup.Paragraph && len(strings.Fields(title)) <= maxTitleWords) {
			return append([]string{title}, r.lines[1:]...)
		}
	}
	return append([]string{strings.TrimSuffix(r.fileName, filepath.Ext(r.fileName))}, r.lines...)
}
