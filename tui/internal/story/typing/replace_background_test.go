package typing_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestReplaceAll_KeysWaitWhileFooterShowsWork(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("Quỷ lớp", "esc", "ctrl+f", "quỷ", "tab", "quỹ")

	s.HoldCommands()
	s.Press("ctrl+a", "enter", " còn dư")
	s.WantText(text.Calculating)
	s.WantNot("còn dư")

	s.ReleaseCommands()
	s.WantNot(text.Calculating[lang.Vietnamese])
	s.Press("esc")
	storytest.WantEntries(s, storytest.ReportItem, "Quỹ lớp còn dư")
}

func TestReplaceAll_KeepsEditThatArrivesMeanwhile(t *testing.T) {
	t.Parallel()
	machines := storytest.StartMachines(t, storytest.AtReport(), "a", "b")
	a, b := machines[0], machines[1]
	a.Press("Quỷ lớp", "esc", "ctrl+f", "quỷ", "tab", "quỹ", "ctrl+a")
	a.WantText(text.ReviewTitle)

	a.HoldCommands()
	a.Press("enter")
	a.AllowNewCommands()
	b.Press("space", " và quỷ đội", "esc")
	a.Want("quỷ đội")
	a.ReleaseCommands()

	storytest.WantEntries(a.Story, storytest.ReportItem, "Quỷ lớp và quỷ đội")
}

func TestSigning_StoresEditThatArrivesMeanwhile(t *testing.T) {
	t.Parallel()
	machines := storytest.StartMachines(t, append(storytest.AtReport(), meeting.Closed{Draft: true}), "a", "b")
	a, b := machines[0], machines[1]
	a.Press("f8")

	a.HoldCommands()
	a.Press("ctrl+y")
	a.AllowNewCommands()
	b.Press("Ghi muộn", "esc")
	a.Want("Ghi muộn")
	a.ReleaseCommands()

	a.Assert(!a.M().Signing.IsZero(), "the minutes are not signed")
	a.WantMinutes("Ghi muộn")
}
