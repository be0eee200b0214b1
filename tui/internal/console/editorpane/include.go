package editorpane

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// includedFile holds a report that the user is adding to the minutes.
type includedFile struct {
	report

	fileName string
	dropped  lang.Text // a sentence about what the lines lack; may be empty

	key func(meeting.ID) meeting.EntryKey // returns the key of its entry
}

// IncludeFile returns a request that reads a report in the background, and adds it to an agenda
// item as an annex. That is the cursor's item if the user was editing there; otherwise she is
// asked. If the file cannot be read, the request shows the reason and changes nothing.
func (e *Editor) IncludeFile(c *ui.Context, path string) request.Request {
	wasEditing, selected := e.editing, ui.OrZero(c.SelectedItem()).ID
	return e.readReport(c, path, func(c *ui.Context, file includedFile) request.Request {
		it := e.AgendaItemAtCursor(c.Meeting)
		if (wasEditing && it != nil) || c.Meeting.HasOpenAgenda() || len(c.Meeting.Items) == 0 {
			return e.include(c, file, it)
		}
		return ui.OpenDialog{Dialog: e.reportItemPicker(c, file, selected)}
	})
}

// readReport returns a request that reads the file at path in the background and passes it to
// place, or shows why it cannot.
func (e *Editor) readReport(
	c *ui.Context, path string, place func(*ui.Context, includedFile) request.Request,
) request.Request {
	files, meetingID := e.files, c.MeetingID
	return request.Await(func() tea.Msg {
		lines, dropped, err := files.ReadText(path)
		outline, _, _ := files.ReadOutline(path)
		if len(outline) != len(lines) { // the file has changed in between
			outline = lines
		}
		fileName := name.Normalize(filepath.Base(strings.Trim(path, `'" `)))
		file := includedFile{divideReport(lines, outline), fileName, dropped, meeting.AnnexedReportKey}
		return ui.Reply{MeetingID: meetingID, Do: func(c *ui.Context) request.Request {
			if err != nil {
				return ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.IncludeFailed), c.Explain(err))}
			}
			return place(c, file)
		}}
	})
}

// reportItemPicker returns a dialog that asks which agenda item a report belongs to. It starts at
// the selected item or, if there is none, at the first item for a report that has no text.
func (e *Editor) reportItemPicker(c *ui.Context, file includedFile, selected meeting.ID) dialog.Dialog {
	m := c.Meeting
	var options []dialog.Option
	for _, it := range m.Items {
		options = append(options, dialog.Option{Label: it.Heading(), Result: e.include(c, file, it)})
	}
	start := slices.Index(m.Items, m.Item(selected))
	if start < 0 {
		start = slices.IndexFunc(m.Items, func(it *meeting.Item) bool {
			return it.Type == meeting.Report && !m.HasTypedText(it)
		})
	}
	return dialog.NewPick(c.T(text.IncludeWhichItem, file.fileName), options, nil).StartAt(max(0, start))
}

// include returns a request that adds file to the item it, or at the cursor if that is nil. A
// report without a title takes the name of its item, or else of its file.
func (e *Editor) include(c *ui.Context, file includedFile, it *meeting.Item) request.Request {
	fallback := strings.TrimSuffix(file.fileName, filepath.Ext(file.fileName))
	if it != nil && !it.Untitled {
		fallback = strings.TrimRight(it.Name, ": ")
	}
	lines := append([]string{markup.Escape(cmp.Or(file.title, fallback))}, file.body...)
	summary := ui.Notify{Text: name.Normalize(strings.Join([]string{
		c.T(text.Included, file.fileName, len(plainWords(lines))), withoutPublicQuotes(c, file.dropped[c.Lang]),
		describeOmission(c, text.IncludeWithoutLetterhead, file.letterhead),
		describeOmission(c, text.IncludeWithoutClosing, file.closing),
	}, " "))}
	return e.editAndSave(func() {
		if it != nil && e.buffer.MinutesEntryAtCursor().Section != meeting.ItemSection(it.ID) {
			e.buffer.GoToSection(meeting.ItemSection(it.ID))
		}
		e.buffer.InsertAnnexedReport(lines, file.key)
	}, summary)
}

var quotedRowsPattern = lazy.Regexp(`“.*”`)

// withoutPublicQuotes returns notice without the rows that it quotes, if the audience can see the screen.
func withoutPublicQuotes(c *ui.Context, notice string) string {
	if !c.VisibleToRoom {
		return notice
	}
	return quotedRowsPattern().ReplaceAllString(notice, "“…”")
}

func plainWords(lines []string) []string {
	return strings.Fields(strings.Join(markup.PlainLines(lines), " "))
}

// describeOmission returns a sentence in the given format about the omitted lines, or "" if they
// have no words. It quotes them only if the audience cannot see the screen.
func describeOmission(c *ui.Context, format lang.Text, omitted []string) string {
	const maxWords = 6
	words := plainWords(omitted)
	switch {
	case len(words) == 0:
		return ""
	case c.VisibleToRoom:
		words = []string{"…"}
	case len(words) > maxWords:
		words = slices.Concat(words[:maxWords/2], []string{"…"}, words[len(words)-maxWords/2:])
	}
	return c.T(format, strings.Join(words, " "))
}

// reportOptions returns the menu options that move an annexed report into the text of its item.
// If the report must change to fit there, they say how, and also offer to move it unchanged.
func (e *Editor) reportOptions(c *ui.Context, entry editor.EntryInfo) []dialog.Option {
	if !entry.Key.IsAnnexedReport() || entry.Key.IsResolution() {
		return nil
	}
	option := func(label lang.Text, note string, lines []string, key func(meeting.ID) meeting.EntryKey) dialog.Option {
		move := func() { e.buffer.ReplaceReport(lines, key) }
		return dialog.Option{Label: c.T(label), Note: note, Result: e.editAndSave(move, nil)}
	}
	lines := e.buffer.CursorEntryLines()
	fitted, changes := fitIntoItem(c, lines)
	newKey := meeting.ReportKey
	if needsRenumbering(c, fitted) {
		newKey = meeting.RenumberedReportKey
	}
	return []dialog.Option{
		option(text.ReportIntoText, changes, fitted, newKey),
		option(text.ReportUnchanged, c.T(text.ReportUnchangedNote), lines, meeting.ReportKey),
	}
}

// fitIntoItem returns an annexed report as part of an agenda item: without its title and closing
// formula, and with headings that rank below the item's. changes describes the differences.
func fitIntoItem(c *ui.Context, annex []string) (lines []string, changes string) {
	title := min(1, len(annex)-1) // a report keeps its only line
	lines, formula := cutClosingFormula(annex[title:])
	notes := []string{
		describeOmission(c, text.IncludeWithoutTitle, annex[:title]),
		describeOmission(c, text.IncludeWithoutClosing, formula),
	}
	if c.Meeting.Info.Locale.Lang() == lang.Vietnamese {
		if demoted := demoteHeadings(lines); !slices.Equal(demoted, lines) {
			lines, notes = demoted, append(notes, c.T(text.IncludeDemoted))
		}
	}
	if needsRenumbering(c, lines) {
		notes = append(notes, c.T(text.IncludeRenumbered))
	}
	return lines, name.Normalize(strings.Join(notes, " "))
}

// needsRenumbering reports whether the numbers of a report would outrank that of its item.
func needsRenumbering(c *ui.Context, lines []string) bool {
	return c.Meeting.Info.Locale.Lang() == lang.Vietnamese && !slices.Equal(markup.RankBelowItem(lines), lines)
}

// addAnnexAction returns the action that starts an annex to type. Such an annex belongs to no
// item and is public, so the action is disabled under a confidential item.
func (e *Editor) addAnnexAction(c *ui.Context) ui.Action {
	add := ui.Action{Command: text.AnnexAdd, Do: asActionFunc(func() { e.buffer.AddAnnex([]string{""}) })}
	if it := e.AgendaItemAtCursor(c.Meeting); it != nil && c.Meeting.OutermostConfidentialItem(it.ID) != nil {
		add.DisabledReason = ui.FixedReason(text.ErrAnnexIsPublic)
	}
	return add
}
