package editorpane

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// insertedFile holds the content of a file that the user is inserting into the
// minutes.
type insertedFile struct {
	fileName string
	lines    []string
	title    int       // the number of lines at the start that form its title
	dropped  lang.Text // a sentence about what the lines lack; may be empty
}

// IncludeFile returns a request that reads a file in the background, and asks
// the user where in the minutes to insert it. If the file cannot be read, the
// request shows the reason and changes nothing.
func (e *Editor) IncludeFile(meetingID, path string) request.Request {
	files := e.files
	return request.Await(func() tea.Msg {
		lines, dropped, err := files.ReadText(path)
		fileName := name.Normalize(filepath.Base(strings.Trim(path, `'" `)))
		r := insertedFile{fileName: fileName, lines: lines, dropped: dropped}
		// The lengths differ only if the file has changed in between.
		if outline, _, _ := files.ReadOutline(path); len(outline) == len(lines) {
			r.lines, r.title = withHeadingDepths(lines, outline), titleLength(lines, outline)
		}
		return ui.Reply{MeetingID: meetingID, Do: func(c *ui.Context) request.Request {
			if err != nil {
				return ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.IncludeFailed), c.Explain(err))}
			}
			return ui.OpenDialog{Dialog: e.insertionPointPicker(c, r)}
		}}
	})
}

// insertionPointPicker returns a dialog that asks whether to insert a file's
// text into the minutes at the cursor or as an annex. If the text must change to fit
// at the cursor, the dialog says how, and also offers to insert it unchanged.
func (e *Editor) insertionPointPicker(c *ui.Context, r insertedFile) dialog.Dialog {
	option := func(label lang.Text, note string, include func(), summary string) dialog.Option {
		return dialog.Option{Label: c.T(label), Note: note, Result: e.editAndSave(include, ui.Notify{Text: summary})}
	}
	fitted, changes := r.fittedLines(c)
	insert := e.buffer.InsertLines
	if needsRenumbering(c, fitted) {
		insert = e.buffer.InsertLinesToRenumber
	}
	options := []dialog.Option{
		option(text.IncludeHere, cmp.Or(changes, c.T(text.IncludeHereNote)),
			func() { insert(fitted) }, r.summary(c, fitted)),
		option(text.IncludeAnnex, c.T(text.IncludeAnnexNote),
			func() { e.buffer.AddAnnex(r.annexLines()) }, r.summary(c, r.lines)),
	}
	if changes != "" {
		options = append(options, option(text.IncludeUnchanged, c.T(text.IncludeUnchangedNote),
			func() { e.buffer.InsertLines(rankHeadings(r.lines)) }, r.summary(c, r.lines)))
	}
	return dialog.NewPick(r.fileName, options, nil)
}

// summary returns the message that reports the insertion of the given lines of r.
func (r insertedFile) summary(c *ui.Context, inserted []string) string {
	words := len(strings.Fields(strings.Join(markup.PlainLines(inserted), " ")))
	return strings.TrimSpace(c.T(text.Included, r.fileName, words) + " " + r.dropped[c.Lang])
}

// fittedLines returns the file's text as part of an agenda item: without its own
// title and closing block, and with headings that rank below the item's. changes describes
// how that differs from the file, and is empty if it does not. It quotes the file only
// if the audience cannot see the screen.
func (r insertedFile) fittedLines(c *ui.Context) (lines []string, changes string) {
	var notes []string
	noteOmission := func(format lang.Text, omitted []string) {
		const maxWords = 6
		words := strings.Fields(strings.Join(markup.PlainLines(omitted), " "))
		switch {
		case len(words) == 0:
			return
		case c.VisibleToRoom:
			words = []string{"…"}
		case len(words) > maxWords:
			words = slices.Concat(words[:maxWords/2], []string{"…"}, words[len(words)-maxWords/2:])
		}
		notes = append(notes, c.T(format, strings.Join(words, " ")))
	}
	lines, closing := cutClosingBlock(rankHeadings(r.lines[r.title:]), startsWithLetterhead(r.lines))
	lines, formula := cutClosingFormula(lines)
	noteOmission(text.IncludeWithoutTitle, r.lines[:r.title])
	noteOmission(text.IncludeWithoutClosing, append(formula, closing...))
	if c.Meeting.Info.Locale.Lang() == lang.Vietnamese {
		if demoted := demoteHeadings(lines); !slices.Equal(demoted, lines) {
			lines, notes = demoted, append(notes, c.T(text.IncludeDemoted))
		}
	}
	if needsRenumbering(c, lines) {
		notes = append(notes, c.T(text.IncludeRenumbered))
	}
	return lines, strings.Join(notes, " ")
}

// needsRenumbering reports whether the numbers of a report would outrank that of its item.
func needsRenumbering(c *ui.Context, lines []string) bool {
	return c.Meeting.Info.Locale.Lang() == lang.Vietnamese && !slices.Equal(markup.RankBelowItem(lines), lines)
}

// annexLines returns the file's text as an annex to the minutes, starting with
// a title. The first line becomes the title if it is a heading or a short
// paragraph. Otherwise the file name is used.
func (r insertedFile) annexLines() []string {
	const maxTitleWords = 25
	if blocks := markup.Parse(r.lines[:1]); len(blocks) > 0 {
		title, kind := markup.Text(blocks[0].Spans), blocks[0].Kind
		if kind == markup.Heading || (kind == markup.Paragraph && len(strings.Fields(title)) <= maxTitleWords) {
			return append([]string{title}, rankHeadings(r.lines[1:])...)
		}
	}
	return append([]string{strings.TrimSuffix(r.fileName, filepath.Ext(r.fileName))}, rankHeadings(r.lines)...)
}
