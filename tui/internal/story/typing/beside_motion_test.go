package typing_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// afterWordsOfMotion opens closed minutes that have a carried motion, with the cursor after words.
func afterWordsOfMotion(t *testing.T, words string) *story.Story {
	t.Helper()
	h := storytest.PasteAgenda(t, lang.English, "board", "1. Welcome", "2. Lanterns").Begin(1, 2)
	h.Record(meeting.RoundOpened{ID: "m", Question: "That wicks be ordered", Rule: story.HandsRule()})
	storytest.CountAndDeclare(h.M, h.M.Round("m"))
	return h.Open().Press("f8", "enter", "ctrl+f", words, "esc")
}

func TestParagraphBeforeResult_LeavesNoRewording(t *testing.T) {
	t.Parallel()
	for seed := range story.Repeats(6, 100) {
		random := rand.New(rand.NewPCG(seed, 0))
		remark := randomRemark(random) + strings.Repeat(".", random.IntN(2))
		s := afterWordsOfMotion(t, "wicks be").Press("home", remark, "enter", "esc")

		m := s.M()
		s.Assert(s.ItemText(1) == remark, "the item's own text is %q", s.ItemText(1))
		for _, key := range m.EditedEntryKeys() {
			s.Assert(m.Wording(key).Was == nil, "%s is reworded", key)
		}
		_, below, _ := strings.Cut(storytest.PlainText(paper.Minutes(m)), remark)
		storytest.WantText(t, below, "wicks be ordered")
	}
}

func TestExtendedMotion_IsOfferedAsCorrection(t *testing.T) {
	t.Parallel()
	s := afterWordsOfMotion(t, "wicks be ordered").Press(" from the chandler", "esc")
	s.Assert(s.M().Round("m").Subject == "That wicks be ordered", "the motion changed unasked")

	s.Press("ctrl+f", "the chand", "esc", "ctrl+e").Want("Correct the record")
	s.Press("Correct the record", "enter").Want("What will change")
	s.Press("enter")
	storytest.WantDocument(t, paper.KindNamed("conclusions").Build(s.M()), "wicks be ordered from the chandler")
	storytest.WantText(t, storytest.PlainText(paper.Minutes(s.M())), "from the chandler", "!chandler from")
}
