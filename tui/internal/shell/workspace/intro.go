package workspace

import (
	"runtime"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// projectorIntro is the entry among the introductions that means that the secretary has
// answered the question about a projector.
const projectorIntro = "projector"

// ExplainSleep explains, once in each meeting, how to stop the display from going to sleep.
func (w *Workspace) ExplainSleep() {
	const awake = "awake"
	if slices.Contains(w.intros, awake) {
		return
	}
	w.intros = append(w.intros, awake)
	tip := text.AwakeElsewhere
	if runtime.GOOS == "windows" {
		tip = text.AwakeWindows
	}
	w.Status.Show(w.Frame().T(tip))
}

// WasAskedAboutProjector reports whether intros, a result of [Workspace.EncodeIntros], has an answer.
func WasAskedAboutProjector(intros string) bool {
	return slices.Contains(strings.Fields(intros), projectorIntro)
}

// ScreenIntro returns the current screen's introduction, for the help. It returns "" if that
// does not apply: on the agenda before an item has begun, on the scores before there
// are criteria, and on a list of nominations to which no name can be added. After
// the meeting has closed, only the minutes have one, until they are signed.
func (w *Workspace) ScreenIntro() string {
	switch m := w.Meeting(); {
	case m.Phase() == meeting.Ended && (!m.Finishing() || !w.Shows(ui.MinutesScreen)),
		w.Shows(ui.AgendaScreen) && m.Phase() == meeting.Planned,
		w.Shows(ui.ScoresScreen) && len(m.Criteria) == 0:
		return ""
	case w.Shows(ui.NominationsScreen):
		if e := w.Nominations.SelectedElection(m); e == nil || e.Closed || e.IsChoice() {
			return ""
		}
	}
	return w.Frame().T(ui.ScreenIntros[w.Index])
}

// EncodeIntros returns the introductions that have been shown, for saving.
func (w *Workspace) EncodeIntros(askedAboutProjector bool) string {
	seen := w.intros
	if askedAboutProjector && !slices.Contains(seen, projectorIntro) {
		seen = append(slices.Clip(seen), projectorIntro)
	}
	return strings.Join(seen, " ")
}
