package procedure_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story/storytest"
)

func TestPlannedMotion_OpensWithWordsOfItsTitle(t *testing.T) {
	t.Parallel()
	s := planOwnAgenda(t, "annual", "1. Welcome", "2. Motion to raise the subscription to £30").Press("f4")
	renamed := s.M().Items[1].NewItem
	renamed.Name = "Motion to raise the subscription to £35"

	m := s.M()
	storytest.TryToRecord(m, m.EventsToChangeItem(meeting.ItemChanged{NewItem: renamed})...)
	got := m.Proposed(m.Items[1])
	s.Assert(got == "To raise the subscription to £35", "after renaming, the motion is %q", got)

	storytest.PressNextUntil(s, "To raise")
	s.Press("f4").WantRow("Motion  ", "To raise the subscription to £30")
}

// Older records have this event alone, and its motion was the secretary's own.
func TestItemChanged_LeavesAnnouncedMotionOnReplay(t *testing.T) {
	t.Parallel()
	m := planOwnAgenda(t, "annual", "1. Welcome", "2. Motion to raise fees").Press("f4").M()
	renamed := m.Items[1].NewItem
	renamed.Name = "Fees"

	storytest.TryToRecord(m, meeting.ItemChanged{NewItem: renamed})
	if got := m.PlannedMotions(m.Items[1]); m.Items[1].Name != "Fees" || !slices.Equal(got, []string{"To raise fees"}) {
		t.Errorf("%q has the motions %q", m.Items[1].Name, got)
	}
}

func TestItemForm_RewordsAnnouncedMotion(t *testing.T) {
	t.Parallel()
	s := planOwnAgenda(t, "annual", "1. Motion to raise fees", "2. Roof").Press("f4")
	s.Show(ui.AgendaScreen).Press("home", "ctrl+e", "ctrl+u").Type("Motion to cut fees")

	m := s.Press("f4").M()
	got := m.PlannedMotions(m.Items[0])
	s.Assert(slices.Equal(got, []string{"To cut fees"}), "the motions are %q", got)
}

func TestReplaceAll_ReachesAnnouncedMotion(t *testing.T) {
	t.Parallel()
	b := planBoard(t, lang.English, usualPeople, "1. Welcome", "2. Motion to pay 500")
	b.begin(0)
	b.record(storytest.TypedText(b.item(0).ID, "It costs 500."))

	b.replaceAll("500", "550")
	got := b.M().PlannedMotions(b.item(1))
	b.Assert(slices.Equal(got, []string{"To pay 550"}), "the motions are %q", got)
}

func TestRetypedHeading_RewordsAnnouncedMotion(t *testing.T) {
	t.Parallel()
	b := planBoard(t, lang.English, usualPeople, "1. Welcome", "2. Motion to pay")
	b.begin(0)
	b.begin(1)
	b.findInMinutes("Motion to pay")
	b.Press(" rent", "esc")

	got := b.M().PlannedMotions(b.item(1))
	b.Assert(slices.Equal(got, []string{"To pay rent"}), "%q has the motions %q", b.item(1).Name, got)
}
