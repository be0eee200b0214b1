package boxes_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// kill restarts the program of s in the meeting's language.
func kill(s *story.Story) {
	s.Restart(func(o *tui.Options) { o.Lang = s.M().Info.Locale.Lang() })
}

func wantTypedLines(s *story.Story, want ...string) {
	s.T.Helper()
	s.Assert(slices.Equal(typedLines(s), want), "the minutes have %q, want %q", typedLines(s), want)
}

func atGuests(t *testing.T, list string) *story.Story {
	t.Helper()
	return newSitting(t, list, debateItem).open().Show(ui.AttendanceScreen).Press("right")
}

// atTellers returns a story in the form for the second teller. The first is Đinh Văn Na.
func atTellers(t *testing.T) *story.Story {
	t.Helper()
	s := newSitting(t, "school", debateItem).open()
	s.Find(text.Roles[meeting.HeadTeller][s.M().Info.Locale.Lang()])
	return typeLines(s, "Đinh Văn Na")
}

func tellers(s *story.Story) string {
	return ui.JoinNames(s.M().With(meeting.HeadTeller, meeting.Teller), func(o meeting.Officer) string {
		return strings.ReplaceAll(o.Person.String(), ",", " -")
	})
}

// atPaper returns a story at the first ballot paper of a count between three units.
func atPaper(t *testing.T) *story.Story {
	t.Helper()
	bodies := story.WithSetup(story.Counting(5, 5, 3), func(s *meeting.Setup) {
		s.Units[0].Name, s.Units[1].Name, s.Units[2].Name = "Vụ Pháp luật quốc tế", "Văn phòng Bộ", "Cục Công nghệ"
	})
	return story.Open(t, bodies).Show(ui.VoteScreen).Press("enter")
}

func TestWaiting_OpensStoredDraft(t *testing.T) {
	t.Parallel()
	s := newSitting(t, "club", electionItem).open()
	storytest.LoadDrafts(s, "drafts-of-waiting-lines.json")
	kill(s)
	s.Want("“Dianna Frost”, “Tandy”", "The rope")
}

func TestPaper_RefusedNamesStayOutOfSentenceAfterKill(t *testing.T) {
	t.Parallel()
	typed, stored := typeLines(atPaper(t), "Vụ PLQT, Văn phòng Bộ"), atPaper(t)
	typed.Type("The rope ")
	storytest.LoadDrafts(stored, "drafts-of-a-refused-paper.json")

	for _, s := range []*story.Story{typed, stored} {
		kill(s)
		minuted := typeLines(s, "broke.").ItemText(3)
		s.Assert(strings.TrimSpace(minuted) == "The rope broke.", "the minutes have %q", minuted)
	}
}

func TestTellers_FormTakesOneNameAfterAnother(t *testing.T) {
	t.Parallel()
	s := typeLines(atTellers(t), "bà Sương", "chị Hà", "Vũ Thị Mít, Kế toán").Press("f4", "ctrl+y", "f4")
	want := "Đinh Văn Na, bà Sương, Phạm Thu Hà - Kế toán, Vũ Thị Mít - Kế toán"
	s.Assert(strings.HasPrefix(strings.ReplaceAll(tellers(s), ";", ","), want), "the tellers are %q", tellers(s))
	s.Assert(s.App.Controls().Dialog() == nil, "F4 does not end the list")
	wantTypedLines(s)
}

func TestTellers_SaveKeyClosesFormFromMenu(t *testing.T) {
	t.Parallel()
	s := newSitting(t, "school", debateItem).open()
	s.Find(text.Roles[meeting.HeadTeller][lang.Vietnamese])
	typeLines(s.Press("Đinh Văn Na", "f4"), "Trần Quốc Bảo")
	s.Assert(!strings.Contains(tellers(s), "Bảo"), "the tellers are %q", tellers(s))
}

func TestTellers_EmptyLineEndsListFromMenu(t *testing.T) {
	t.Parallel()
	s := newSitting(t, "school", debateItem).open()
	s.Find(text.Roles[meeting.HeadTeller][lang.Vietnamese])
	typeLines(s, "Đinh Văn Na", "Vũ Thị Mít", "", "Trần Quốc Bảo")
	got := tellers(s)
	s.Assert(strings.Contains(got, "Mít") && !strings.Contains(got, "Bảo"), "the tellers are %q", got)
}

func TestTellers_LineChangesNoEarlierTeller(t *testing.T) {
	t.Parallel()
	s := atTellers(t)
	s.Want("sau dấu phẩy")
	s.WantNot("Chức vụ  ")
	typeLines(s, "Vũ Thị Mít, Tổ Toán", "Hà Văn Sấu, đoàn viên").Press("ctrl+y")
	typeLines(s, "Trần Quốc Bảo", "Trưởng ban", "Lê Văn Ổi")
	s.Press("Cao Thị Na", "tab", "Bảo vệ", "enter")

	got := strings.ReplaceAll(tellers(s), ";", ",")
	storytest.WantText(t, got, "Mít - Tổ Toán", "Sấu - đoàn viên", "Bảo", "Ổi, Cao Thị Na - Bảo vệ", "!Trưởng ban")
	wantTypedLines(s, "Trưởng ban")
}

func TestTellers_FullNameKeepsTypedHonorific(t *testing.T) {
	t.Parallel()
	s := atTellers(t).Press("ông Bảo", "right", "enter")
	s.Assert(strings.Contains(tellers(s), "ông Trần Quốc Bảo"), "the tellers are %q", tellers(s))
}

func TestTellers_AreNotAskedForBeforeShowOfHands(t *testing.T) {
	t.Parallel()
	s := newSitting(t, "colleges", lang.Text{"Bình xét 01 Bằng khen (biểu quyết giơ tay)"}).open()
	typeLines(s.Press("f4"), "le duan").Press("f4").WantNot(text.DueTellers[lang.Vietnamese])
	rounds := s.Press("f4", "f4").M().Rounds
	s.Assert(len(rounds) == 1 && rounds[0].Method == meeting.ShowOfHands, "the vote is not by hands")
}

func TestNominee_KeepsTypedHonorific(t *testing.T) {
	t.Parallel()
	h := newSitting(t, "school", electionItem)
	chair := h.M.With(meeting.Chair)[0]
	chair.Person.Honorific = text.Mr
	h.Record(meeting.OfficerChanged{Officer: chair})

	s := h.open().Press("f4")
	s.Assert(len(s.M().PeopleLackingHonorific()) == 1, "the secretary has an honorific")
	typeLines(s, "bà "+s.M().Units[1].Name)
	s.Assert(len(nominees(s.M())) == 1 && s.M().PeopleLackingHonorific() == nil, "the honorific is not kept")
	s.Assert(len(s.Press("ctrl+z").M().PeopleLackingHonorific()) == 1, "Ctrl+Z does not undo both")
}

func TestResult_TypedAgainReplacesRefusedOne(t *testing.T) {
	t.Parallel()
	for _, refused := range []string{"3 for 1 aggainst 1 abstention", "carreid", "Lost 7-5", "90 9"} {
		s := typeLines(atResult(t, "club"), refused, "The rope is short.", "3 1 1").Declare()
		s.Assert(s.M().Rounds[0].Totals.Names[0].Agree == 3, "the count does not replace %q", refused)
		s.WantNot("waiting")
		wantTypedLines(s, "The rope is short.")
	}
}

func TestResult_ReadsEverydayWords(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"7 for 1 against 1 abst": "carried", "1 for 7 against 1 abs": "lost", "all agreed": "carried",
		"carried by voice": "carried", "no second": string(meeting.NoDecision),
	} {
		r := typeLines(atResult(t, "club"), typed).Declare().M().Rounds[0]
		if outcomeOf(r) != want {
			t.Errorf("%q is recorded as %s", typed, outcomeOf(r))
		}
	}
	typeLines(atResult(t, "club"), "not all agreed").Want(text.WhatWasDecided[lang.English])
	typeLines(atResult(t, "club"), "carried by voice").Declare().Want("Carried by voice")
}

func TestResult_QuestionNamesItsKeys(t *testing.T) {
	t.Parallel()
	typeLines(atResult(t, "club"), "subject to a survey").Want("↑↓ choose")
}

func TestElection_UnopposedNeedsEnoughSeats(t *testing.T) {
	t.Parallel()
	atWinners := func() *story.Story {
		return typeLines(newSitting(t, "club", debateItem).open().Press("shift+f5", "Warden", "f5"), "unopposed")
	}

	s := atWinners().Press("Gus Pike", "f4")
	s.Want("Elected unopposed: Gus Pike.")
	m := s.Press("enter").M()
	s.Assert(m.IsUnopposed(m.Elections[len(m.Elections)-1]), "the election is not unopposed")

	s = atWinners()
	s.WantNoEvents(func() { s.Press("Gus Pike", "enter", "Flora Wren", "f4", "f4") })
}

func TestNomineePicker_LooseWordsNeedChoice(t *testing.T) {
	t.Parallel()
	for _, c := range seeded.Sample([]struct{ list, typed string }{
		{"school", "tất cả trừ Khôi"},
		{"colleges", "Đề nghị tặng cho Lê Duẩn"},
		{"colleges", "mọi người đều ủng hộ Phan Bội Châu"},
		{"school", "cô Hương xin rút"},
		{"school", "không bầu thầy Khôi"},
		{"club", "everyone except Gus"},
		{"club", "anyone but Pike"},
		{"club", "Diana is standing down"},
		{"club", "we would all like Pike"},
	}) {
		s := typeLines(atNomineePicker(t, c.list), c.typed).Press("ctrl+y")
		wantNominees(s, "")
		s.Press("down", "ctrl+y")
		s.Assert(strings.HasPrefix(storedNominees(s), "@"), "%q gives %q", c.typed, storedNominees(s))
	}
}

// A boxLine is a line that the secretary may type in a box.
type boxLine struct {
	typed    string
	recorded string // a part of the box's record, once that has the line
	isText   bool   // the line must reach the minutes
}

// A box takes answers. recorded returns those that it has taken, as text.
type box struct {
	name     string
	open     func(*testing.T) *story.Story
	recorded func(*story.Story) string
	lines    []boxLine
}

func answerBoxes() []box {
	return []box{
		{
			"result", func(t *testing.T) *story.Story { return atResult(t, "club") },
			func(s *story.Story) string { return outcomeOf(s.M().Rounds[0]) },
			[]boxLine{
				{"3 for 1 aggainst", "carried", false},
				{"carreid", "carried", false},
				{"passed easily", "carried", false},
				{"subject to a survey", "carried", true},
			},
		},
		{"paper", atPaper, func(s *story.Story) string { return fmt.Sprint(len(s.M().Round("r1").Papers)) }, []boxLine{
			{"Vụ PLQT, Văn phòng Bộ", "1", false}, {"VPB và Cục CN", "1", false},
		}},
	}
}

func TestBoxes_EveryEndedLineIsInOnePlace(t *testing.T) {
	t.Parallel()
	boxes := answerBoxes()
	for seed := range story.Repeats(10, 80) {
		b, random := boxes[int(seed)%len(boxes)], rand.New(rand.NewPCG(seed, 212))
		t.Run(fmt.Sprint(b.name, seed), func(t *testing.T) {
			lines := append(slices.Clone(b.lines), boxLine{"Quokka left early.", "Quokka", true})
			random.Shuffle(len(lines), func(i, j int) { lines[i], lines[j] = lines[j], lines[i] })
			lines = append(lines[random.IntN(len(lines)):], boxLine{"Zz went on.", "Zz", true})

			s := b.open(t)
			for i, l := range lines {
				typed := []rune(l.typed)
				half := random.IntN(len(typed))
				s.Type(string(typed[:half]))
				if half > 0 && random.IntN(6) == 0 {
					kill(s)
				}
				typeLines(s, string(typed[half:]))
				if random.IntN(4) == 0 {
					kill(s)
				}
				for _, earlier := range lines[:i+1] {
					b.wantInOnePlace(s, earlier, earlier == l)
				}
			}

			waysToLeave[int(seed)%len(waysToLeave)](s)
			for _, l := range lines {
				b.wantInOnePlace(s, l, false)
			}
		})
	}
}

// wantInOnePlace fails unless l is recorded, in the minutes or on screen. Text may wait only if it is the last line.
func (b box) wantInOnePlace(s *story.Story, l boxLine, isLast bool) {
	s.T.Helper()
	minuted := 0
	for i := range s.M().Items {
		minuted += strings.Count(strings.ToLower(s.ItemText(i)), strings.ToLower(l.typed))
	}
	isRecorded := strings.Contains(b.recorded(s), l.recorded)
	isShown := strings.Contains(s.ScreenAsProse(), l.typed)

	isLost := minuted == 0 && (!isLast || !isShown)
	switch {
	case l.isText && (isRecorded || minuted > 1 || isLost):
		s.T.Fatalf("the remark %q is minuted %d times; is recorded: %t\n%s", l.typed, minuted, isRecorded, s.Screen())
	case !l.isText && (minuted > 0 || (!isRecorded && !isShown)):
		s.T.Fatalf("the answer %q is lost, or is a paragraph\n%s", l.typed, s.Screen())
	case isRecorded && strings.Contains(s.ScreenAsProse(), "“"+l.typed+"”"):
		s.T.Fatalf("%q is recorded, and still waits\n%s", l.typed, s.Screen())
	}
}
