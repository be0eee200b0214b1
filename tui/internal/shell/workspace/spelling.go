package workspace

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/console/spellcheck"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// ReportMissingWordList warns once on each page that its spelling is not checked. It waits
// until the status line is free.
func (w *Workspace) ReportMissingWordList(words *spellcheck.Dictionary, now time.Time) {
	const intro = "spelling"
	if !words.LacksList() || !w.IsEditingMinutes() || slices.Contains(w.intros, intro) {
		return
	}
	isEnglish := w.Meeting().Info.Locale.Lang() == lang.English
	if isEnglish && w.IsPageHome() && w.Status.Text == "" && !w.Status.HasNotice(now) {
		w.intros = append(w.intros, intro)
		w.Status.Show(w.Frame().T(text.PageWithoutSpelling))
	}
}

// CheckSpelling offers corrections for an unknown word, and opens the editor there
// unless it is open.
func (w *Workspace) CheckSpelling(words *spellcheck.Dictionary) request.Request {
	c := w.Context()
	if !c.Spelling.HasLanguage() {
		return words.CheckOnceLoaded(c)
	}
	opens := !w.Editor.IsEditing() || w.EditorScreen() == nil
	if opens && editor.CountUnknownWords(c.Entries(), c.Spelling) == 0 {
		return ui.Notify{Text: c.T(text.SpellingNothing)}
	}
	if opens {
		w.StartEditingMinutes(ui.EditMinutes{Entry: meeting.HeadingKey(meeting.HeadSection)})
	}
	if !w.Editor.IsEditing() {
		return nil
	}
	return w.Editor.OfferCorrections(w.Context(), opens)
}
