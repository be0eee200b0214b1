package boxes_test

import (
	"strconv"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// This file tests the mark on a new name that resembles a listed one, and the answer that types another name.

func wantMarks(s *story.Story, want int) {
	s.T.Helper()
	s.Assert(len(s.M().NameLines()) == want, "the marks are %v, want %d", s.M().NameLines(), want)
}

// retype answers the open question with a name that it does not offer.
func retype(s *story.Story, typed string) *story.Story {
	s.T.Helper()
	for range len(questionIn(s).Names) + 1 {
		s.Press("down")
	}
	return typeLines(s.Press("enter"), typed)
}

func TestDoubtedName_IsRecordedAsTypedUntilAnswered(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ list, typed, member string }{
		{"club", "Mrs. Marsh", "Cyril Marsh"},
		{"club", "Mrs Hollt", "Ben Holt"},
		{"club", "Ted Lake", "Edwin Lake"},
		{"club", "Molly Stoen", "Mary Stone"},
		{"club", "Mr Pete Vane", "Noreen Vane"},
		{"club", "Ted L", "Edwin Lake"},
		{"club", "Allen Burtch", "Allen Birch"},
		{"club", "Flora Wren-Smith", "Flora Wren"},
		{"school", "Trần Văn Bảo", "Trần Quốc Bảo"},
		{"school", "Nguyễn Thu Hà", "Phạm Thu Hà"},
		{"school", "Cô Hà Kế Toán", "Phạm Thu Hà"},
	} {
		s := typeLines(atNomineePicker(t, c.list), c.typed, "Zoe Quill")
		wantNominees(s, c.typed+" + Zoe Quill")
		wantTypedLines(s)
		s.Want("Shift+F4", "“"+c.typed+"”")

		kill(s)
		settle(s, map[string]string{c.typed: c.member})
		wantNominees(s, "@"+c.member+" + Zoe Quill")
		storytest.WantText(t, printedMinutes(s), c.member, "!"+c.typed)
		s.WantNot("Shift+F4")

		wantNominees(s.Press("ctrl+z"), c.typed+" + Zoe Quill")
		wantMarks(s, 1)
	}
}

func TestDoubtedName_OthersGetNoMark(t *testing.T) {
	t.Parallel()
	wantMarks(typeLines(atNomineePicker(t, "club"), "Flora Quill", "Mrs Adair", "Sam Bike", "Peter Tandy", "marsh"), 0)
	wantMarks(typeLines(atNomineePicker(t, "school"), "Kiều Văn Bảo", "Trần Văn Mít", "Kiều Văn Hải", "Lê Văn Dũng"), 0)

	s := typeLines(atNomineePicker(t, "club"), "Mr Pike").Press("down", "down", "enter")
	wantNominees(s, "Mr Pike")
	wantMarks(s, 0)
}

func TestDoubtedName_GoesWithItsNomination(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "flora", "Ted Lake").Press("ctrl+z")
	wantNominees(s, "@Flora Wren")
	wantMarks(s, 0)
}

func TestDoubtedName_BlindAnswersKeepIt(t *testing.T) {
	t.Parallel()
	for _, key := range []string{"ctrl+y", "ctrl+n"} {
		s := typeLines(atNomineePicker(t, "club"), "Mrs Marsh").Press("ctrl+y")
		wantNominees(s.Press("shift+f4", "enter", key), "Mrs Marsh")
		wantTypedLines(s)
		wantMarks(s, 0)
	}
}

func TestDoubtedName_CostsF4NoPress(t *testing.T) {
	t.Parallel()
	presses := func(nominee string) (n int) {
		s := typeLines(atNomineePicker(t, "club"), nominee)
		for ; s.M().LastRound(s.M().Elections[0]) == nil; n++ {
			s.Assert(n < 5, "the election does not end")
			s.Press("f4")
		}
		wantMarks(s, 0)
		return n
	}
	if got, want := presses("Ted Lake"), presses("Zoe Quill"); got != want {
		t.Errorf("the election takes %d presses, want %d", got, want)
	}
}

func TestDoubtedName_KeepsSponsorsInClosedList(t *testing.T) {
	t.Parallel()
	s := typeLines(typeLines(atNomineePicker(t, "club"), "Ted Lake").Press("tab"), "Ada Reed", "Gus Pike")
	s.Press("f4", "f4").Want("unopposed", "Shift+F4", "“Ted Lake”")

	s.Press("shift+f4").WantNot("Del") // a closed list needs a candidate
	s.Press("down", "enter")
	wantNominees(s, "@Edwin Lake < Ada Reed ^ Gus Pike")
	s.Want("Edwin Lake")
	storytest.WantText(t, printedMinutes(s), "Edwin Lake", "!Ted", "!reopened")
}

func TestDoubtedName_RepeatOfNomineeLeavesList(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "edwin", "Ted Lake", "flora").Press("shift+f4")
	answer(s, "Edwin Lake (already")
	wantNominees(s, "@Edwin Lake + @Flora Wren")
	s.WantNot("Ted Lake")
}

func TestDoubtedName_LongerLineOffersMemberWithItsProposer(t *testing.T) {
	t.Parallel()
	const typed = "Ted Lake, proposed by Ada"
	s := settle(typeLines(atNomineePicker(t, "club"), typed), map[string]string{typed: "Edwin Lake"})
	wantNominees(s, "@Edwin Lake < Ada Reed")
	typeLines(s, "Sam Wren, proposed by Ada").Press("ctrl+y")
	wantNominees(s, "@Edwin Lake < Ada Reed + Sam Wren < Ada Reed")
}

func TestDoubtedName_SpeakerIsAskedAboutOnce(t *testing.T) {
	t.Parallel()
	s := typeLines(atSpeakers(t, "club"), "Mrs Holt", "Ted Lake", "Ted Lake")
	wantMarks(s, 3)
	settle(s, map[string]string{"Mrs Holt": "“Mrs Holt", "Ted Lake": "Edwin Lake"})

	wantMarks(typeLines(s, "Mrs Holt"), 0)
	s.Assert(speakers(s) == "Mrs Holt, Edwin Lake, Edwin Lake, Mrs Holt", "the speakers are %s", speakers(s))
	s.Assert(s.M().Speeches[1].Unit != "", "the speech is no member's")
}

func TestDoubtedName_HeadTellerKeepsRole(t *testing.T) {
	t.Parallel()
	s := typeLines(goToHeadTeller(newSitting(t, "school", electionItem).open()), "Trần Văn Bảo", "Lê Văn Dũng")
	wantMarks(s, 1)
	settle(s, map[string]string{"Trần Văn Bảo": "Trần Quốc Bảo"})

	heads := s.M().With(meeting.HeadTeller)
	s.Assert(len(heads) == 1 && heads[0].Person.Name == "Trần Quốc Bảo", "the heads are %v", heads)
}

func TestDoubtedName_ConfidentialStripNamesNobody(t *testing.T) {
	t.Parallel()
	h := newSitting(t, "club", electionItem)
	h.Record(meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true})
	s := h.open()
	s.UseOneScreen()
	typeLines(s.Press("f4"), "Ted Lake").WantNot("Lake")
	s.Press("shift+f4", "ctrl+r", "down", "enter").Want(text.NameNeedsF9[lang.English])
	s.WantNot("Lake")
	wantNominees(s, "Ted Lake")
}

func TestDoubtedName_ListAndQuestion(t *testing.T) {
	t.Parallel()
	for list, typed := range map[string]string{"club": "Ted Lake", "school": "Trần Văn Bảo"} {
		typeLines(atNomineePicker(t, list), "Zoe Quill", typed).Press("shift+f4").Golden(list)

		s := mirroredNominees(t, list)
		s.Resize(68, 18)
		typeLines(s, "Zoe Quill", typed).Press("shift+f4").Golden(list + "-mirrored")
	}
}

func TestRetypedName_TakesPlaceOfLine(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "Ted", "Zoe quil", "Polly Vane", "flora").Press("shift+f4")
	retype(retype(retype(s, "edw"), "Zoe Quill"), "Mary Stone")
	wantNominees(s, "@Edwin Lake + Zoe Quill + @Mary Stone + @Flora Wren")
	wantTypedLines(s)
	s.Want("Nominate: Treasurer")
}

func TestRetypedName_OfUnusualShapeIsNotAskedAboutAgain(t *testing.T) {
	t.Parallel()
	s := retype(typeLines(atNomineePicker(t, "club"), "pieter from the floor"), "Pieter van der Merwe")
	wantNominees(s, "Pieter van der Merwe")
}

func TestRetypedName_KeepsSponsorOfLine(t *testing.T) {
	t.Parallel()
	s := retype(typeLines(atNomineePicker(t, "club"), "Ada nominates Ted"), "Edwin Lake")
	wantNominees(s.Press("ctrl+y"), "@Edwin Lake < Ada Reed")
}

func TestRetypedName_CorrectsUnlistedSponsor(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "Flora, proposed by Ted")
	s.WantWrapped(text.NameSponsorIsUnlisted[lang.English])
	wantNominees(retype(s, "Flora, proposed by Edwin").Press("ctrl+y"), "@Flora Wren < Edwin Lake")
}

func TestRetypedName_IsAskedAboutIfDoubtful(t *testing.T) {
	t.Parallel()
	s := retype(typeLines(atSpeakers(t, "club"), "the lady from plot nine"), "Tandy")
	s.Assert(speakers(s) == "", "the speakers are %s", speakers(s))
	answer(s, "June Tandy")
	s.Assert(speakers(s) == "June Tandy", "the speakers are %s", speakers(s))
	wantTypedLines(s)
}

func TestRetypedName_KillOrEscKeepsLine(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "Ted").Press("down", "down", "enter")
	s.Type("Edwin")
	kill(s)
	s.Want("Edwin")
	s.Press("shift+f4", "down", "down", "enter", "esc")
	wantNominees(s, "")
	wantTypedLines(s, "Ted")
	wantMarks(s, 1)
}

func TestRetypedName_IsHiddenFromRoom(t *testing.T) {
	t.Parallel()
	s := typeLines(mirroredNominees(t, "club"), "Ted").Press("down", "down", "enter")
	s.WantNot("Ted")
	s.Type("Edwin")
	s.WantNot("Edwin")
	wantNominees(s.Press("enter"), "@Edwin Lake")
}

func TestRetypedName_RecordsNothingOnceLineHasGone(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "flora", "Ted Lake").Press("shift+f4", "down", "down", "down", "enter")
	typeLines(s.Press("shift+f4", "delete"), "Edwin Lake").Want(text.NameLineIsGone[lang.English])
	wantNominees(s, "@Flora Wren")
}

func TestRetypedName_SecondQuestionHidesItsWords(t *testing.T) {
	t.Parallel()
	s := retype(typeLines(mirroredNominees(t, "club"), "Ted Lake").Press("shift+f4"), "the man who owes rent")
	s.WantNot("owes", "Ctrl+N", "Del")
	wantNominees(s.Press("ctrl+n", "delete", "esc"), "Ted Lake")
	wantMarks(s, 1)

	wantMarks(retype(s.Press("shift+f4"), "Ted Lake"), 0)
}

func TestRetypedName_BringsItsDetails(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "Ted Lake").Press("shift+f4")
	answer(retype(s, "Edwin Lake, proposed by Ada, seconded by Gus"), "Edwin Lake")
	wantNominees(s, "@Edwin Lake < Ada Reed ^ Gus Pike")

	s = typeLines(typeLines(atNomineePicker(t, "club"), "Ted Lake").Press("tab"), "Ted Lake", "Gus Pike")
	wantNominees(settle(s, map[string]string{"Ted Lake": "Edwin Lake"}), "@Edwin Lake < Edwin Lake ^ Gus Pike")
}

func TestDoubtedName_StatedWinnerGetsNoMark(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club").Sign("="), "Ted Lake")
	for presses := 0; len(s.M().Rounds) == 0; presses++ {
		s.Assert(presses < 3, "the result is not declared")
		s.Press("f4")
	}
	wantMarks(s, 0)
}

func TestDoubtedName_AnswerLeavesClosedListClosed(t *testing.T) {
	t.Parallel()
	for _, want := range []string{"“Ted Lake", "Edwin Lake"} {
		s := settle(typeLines(atNomineePicker(t, "club"), "flora", "Ted Lake"), map[string]string{"Ted Lake": want})
		m := s.Press("f4").M()
		e := m.Elections[0]
		err := m.Check(meeting.NomineeRemoved{Election: e.ID, Nominee: e.Nominees[1].ID}, m.Head().At)
		s.Assert(e.Closed && err != nil, "the nominee can leave the closed list")
	}
}

func TestDoubtedName_OfConfidentialElectionIsHiddenUnderAnyItem(t *testing.T) {
	t.Parallel()
	h := newSitting(t, "club", electionItem)
	e := h.M.Elections[0]
	h.Record(meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true},
		meeting.ItemBegun{Item: h.M.Items[0].ID},
		meeting.Nominated{Election: e.ID, ID: "ted", Name: "Ted Lake"}, meeting.NameDoubted{Entry: "ted"})
	s := h.open()
	s.UseOneScreen()
	s.Press("shift+f4", "ctrl+r", "down", "enter").WantNot("Lake")
	wantNominees(s, "Ted Lake")
}

func TestDoubtedName_IsMarkedBeforeMeeting(t *testing.T) {
	t.Parallel()
	list := listNamed(t, "club")
	h := storytest.PasteAgendaFor(t, list.lang, list.key, list.addTo, "1. Welcome", "2. "+electionItem[list.lang])
	s := typeLines(sitting{h}.open().Show(ui.NominationsScreen).Sign("+"), "Mr Pike", "Ted Lake")
	s.Want("Shift+F4", "“Mr Pike”")

	s.Press("shift+f4", "down", "enter")
	typeLines(s, "flora")
	wantNominees(s, "@Gus Pike + Ted Lake + @Flora Wren")

	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.ItemBegun{Item: s.M().Items[0].ID})
	s.Restart()
	wantMarks(s, 1)
}

func TestDoubtedName_IsMarkedAmongSeveral(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "Mrs Holt and Flora Wren").Press("ctrl+y")
	wantNominees(settle(s, map[string]string{"Mrs Holt": "Ben Holt"}), "@Ben Holt + @Flora Wren")
}

func TestDoubtedName_OneKeyDeletesNoDetails(t *testing.T) {
	t.Parallel()
	s := typeLines(typeLines(atNomineePicker(t, "club"), "edwin", "Ted Lake").Press("tab"), "Ada Reed", "Gus Pike")
	s.Press("shift+f4").WantNot("already listed", "Del")

	s = typeLines(atSpeakers(t, "club"), "Mrs Holt").Press("enter", "f4", "esc", "shift+f4", "delete")
	s.Assert(questionIn(s) != nil && s.M().Speeches[0].WasMade(), "the speech has gone")
}

func TestDoubtedName_UndoNamesOnlyNomination(t *testing.T) {
	t.Parallel()
	typeLines(atNomineePicker(t, "club"), "Ted Lake").Press("ctrl+z").WantNot("beside")
}

func TestRetypedName_CorrectsSpellingOfNewName(t *testing.T) {
	t.Parallel()
	s := retype(typeLines(atNomineePicker(t, "club"), "Tedd Lake").Press("shift+f4"), "Ted Lake")
	wantNominees(s, "Ted Lake")
	wantMarks(s, 0)

	s = retype(typeLines(atSpeakers(t, "club"), "Tedd Lake").Press("shift+f4"), "Ted Lake")
	s.Assert(speakers(s) == "Ted Lake", "the speakers are %s", speakers(s))
}

// BenchmarkNewNominee measures the Enter that records a new name among many members, and looks for one like it.
func BenchmarkNewNominee(b *testing.B) {
	for _, members := range []int{15, 500, 5000} {
		b.Run(strconv.Itoa(members), func(b *testing.B) {
			s := story.Open(b, meetingOf(manyNames(members))).Show(ui.NominationsScreen).Sign("+")
			for b.Loop() {
				b.StopTimer()
				s.Program.Type("Nông Xuân Páo")
				b.StartTimer()
				s.Program.Press("enter")
				s.View()
				b.StopTimer()
				s.Assert(len(nominees(s.M())) == 1, "nobody is nominated")
				s.Press("ctrl+z")
				b.StartTimer()
			}
		})
	}
}
