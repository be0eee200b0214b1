package voting_test

import (
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A nomineeLine is a row of testdata/nominee-lines.txt.
type nomineeLine struct{ keys, typed, want string }

func (n nomineeLine) isRemark() bool { return n.want == "" }

// waits reports whether the line is a name that Enter alone does not nominate.
func (n nomineeLine) waits() bool { return strings.HasPrefix(n.keys, "enter ") }

// nomineeLines returns the rows for the language l for which keep is true.
func nomineeLines(t *testing.T, l lang.Lang, keep func(nomineeLine) bool) (lines []nomineeLine) {
	t.Helper()
	table, err := os.ReadFile("testdata/nominee-lines.txt")
	fixture.Must(t, err)

	for row := range strings.Lines(string(table)) {
		cells := slice.Map(strings.Split(row, "|"), strings.TrimSpace)
		if cells[0] != l.String() {
			continue
		}
		line := nomineeLine{cells[1], cells[2], strings.Replace(cells[3], "=", cells[2], 1)}
		if keep(line) {
			lines = append(lines, line)
		}
	}
	if lines == nil {
		t.Fatalf("the table has no such rows for %s", l)
	}
	return lines
}

// nominees returns the nominees of every election.
func nominees(m *meeting.Meeting) (all []*meeting.Nominee) {
	for _, election := range m.Elections {
		all = append(all, election.Nominees...)
	}
	return all
}

// wantNominees fails the test unless the nominees are want, in the notation of the table of lines.
func wantNominees(s *story.Story, want string) {
	s.T.Helper()
	m := s.M()
	got := strings.Join(slice.Map(nominees(m), func(n *meeting.Nominee) string {
		out := m.NomineeName(n)
		if n.Unit != "" {
			out = "@" + out
		}
		if n.Position != "" {
			out += " [" + n.Position + "]"
		}
		if n.By != "" {
			out += " < " + n.By
		}
		if n.Seconder != "" {
			out += " ^ " + n.Seconder
		}
		return out
	}), " + ")
	s.Assert(got == want, "the nominees are %q, want %q", got, want)
}

// atMirroredPicker opens the nominee picker of h on a screen that the room sees.
func atMirroredPicker(t *testing.T, h *storytest.Sitting) *story.Story {
	t.Helper()
	s := openSitting(t, h)
	s.UseOneScreen()
	return s.Press("f4")
}

func TestNomineePicker_ReadsTypedLines(t *testing.T) {
	t.Parallel()
	for _, l := range bothLanguages {
		h, next := electionSitting(t, l), lang.Text{"Hết.", "Done."}[l]
		for _, line := range seeded.Sample(nomineeLines(t, l, func(nomineeLine) bool { return true })) {
			t.Run(line.typed, func(t *testing.T) {
				s := openSitting(t, h).Press("f4")
				s.Type(line.typed)
				typeLines(s.Press(strings.Fields(line.keys)...), next)

				wantNominees(s, line.want)
				if line.isRemark() {
					wantTyped(s, line.typed, next)
				} else {
					wantTyped(s, next)
				}
			})
		}
	}
}

func TestNomineePicker_WaitingLinesArriveWholeAndUnseen(t *testing.T) {
	t.Parallel()
	for _, l := range bothLanguages {
		h := electionSitting(t, l)
		lines := nomineeLines(t, l, func(n nomineeLine) bool { return n.waits() || n.isRemark() })
		for seed := range story.Repeats(6, 30) {
			random, s := rand.New(rand.NewPCG(seed, 0)), atMirroredPicker(t, h)
			var typed []string
			for _, i := range random.Perm(len(lines))[:4] {
				s.Type(lines[i].typed)
				typed = append(typed, lines[i].typed)
				for range 1 + random.IntN(3) {
					s.WantNot(lines[i].typed, "[“"+story.Truncate(lines[i].typed, 1))
					s.Press("enter")
				}
				s.WantNot(lines[i].typed, "[“"+story.Truncate(lines[i].typed, 1))
			}

			typeLines(s, "Ok.")
			wantNominees(s, "")
			wantTyped(s, append(typed, "Ok.")...)
		}
	}
}

func TestNomineePicker_StoresFactsOfSelectedRow(t *testing.T) {
	t.Parallel()
	for _, l := range bothLanguages {
		h := electionSitting(t, l)
		for i, line := range seeded.Sample(nomineeLines(t, l, nomineeLine.waits)) {
			s := typeLines(openSitting(t, h).Press("f4"), line.typed)
			readings := s.App.Controls().Dialog().(*dialog.NameQuestion).Names
			row := rand.New(rand.NewPCG(uint64(i), 0)).IntN(len(readings))
			shown := readings[row].Label
			s.Press(slices.Repeat([]string{"down"}, row+1)...).Press("ctrl+y")

			m, rest := s.M(), shown
			for _, n := range nominees(m) {
				for _, fact := range []string{m.NomineeName(n), n.Position, n.By, n.Seconder} {
					s.Assert(strings.Contains(shown, fact), "the row %q did not show %q", shown, fact)
					rest = strings.Replace(rest, fact, "", 1)
				}
			}
			for _, label := range []lang.Text{text.Office, text.NominatedBy, text.SecondedBy} {
				rest = strings.ReplaceAll(rest, label[l], "")
			}
			s.Assert(strings.Trim(rest, "“”+·: ") == "", "%q of the row %q was not stored", rest, shown)
		}
	}
}

func TestNomineePicker_CtrlRShowsWaitingLineWithItsReadings(t *testing.T) {
	s := typeLines(atMirroredPicker(t, electionSitting(t, lang.English)), "Zoe Tansy and Una Voss")
	s.Want("Ctrl+Y", "Ctrl+N")
	s.WantNot("Tansy")
	s.Press("ctrl+r", "down").Want("Zoe Tansy and Una Voss", "“Zoe Tansy” + “Una Voss”")
}

func TestNomineePicker_OtherKeysWriteWaitingLine(t *testing.T) {
	const remark = "There were no other nominations"
	h := electionSitting(t, lang.English)
	for _, key := range seeded.Sample([]string{"f4", "f3", "ctrl+n"}) {
		s := typeLines(openSitting(t, h).Press("f4"), "cleo", remark).Press(key)
		wantTyped(s, remark)
		wantNominees(s, "@Cleo Vane")

		s.Press("f4")
		s.Assert(s.M().Election(h.Election(1).ID).Closed, "after %s, F4 does not close the nominations", key)
	}
}

func TestNomineePicker_UndoDropsOnlyWaitingLine(t *testing.T) {
	s := typeLines(openSitting(t, electionSitting(t, lang.English)).Press("f4"), "cleo", "Friends of the Pond")
	s.Press("ctrl+z")
	wantTyped(s)
	wantNominees(s, "@Cleo Vane")
}

func TestNomineePicker_WaitingLineSurvivesRestart(t *testing.T) {
	s := typeLines(openSitting(t, electionSitting(t, lang.Vietnamese)).Press("f4"), "Sở Tài chính")
	s.Restart()
	s.Want("Sở Tài chính")
	wantTyped(typeLines(s, "Hết."), "Sở Tài chính", "Hết.")
}

func TestNomineePicker_AsksIfWholeNameAlsoStartsAnother(t *testing.T) {
	bodies := storytest.MeetingOfPeople("Hoàng Văn Quất", "Tạ Thị Hoa")
	s := typeLines(story.Open(t, bodies).Show(ui.NominationsScreen).Sign("+"), "hoa")
	s.Want("Hoàng Văn Quất", "Tạ Thị Hoa")
	wantNominees(s.Press("up", "enter"), "@Tạ Thị Hoa")
}

func TestNomineePicker_NextNameReplacesRepeatedOne(t *testing.T) {
	s := typeLines(openSitting(t, electionSitting(t, lang.English)).Press("f4"), "Gus Pike", "Gus Pike", "Ivo Lake")
	wantNominees(s, "@Gus Pike + @Ivo Lake")
	wantTyped(s)
}

func TestNomineePicker_ProposerDoesNotSwallowNextNominee(t *testing.T) {
	s := openSitting(t, electionSitting(t, lang.English)).Press("f4", "Cleo Vane (proposed by Gus) and Ivo Lake")
	s.WantNot("Nominated by")
	s.Want("” + Ivo Lake")
}

func TestNomineePicker_PunctuationAloneNominatesNobody(t *testing.T) {
	h := electionSitting(t, lang.English)
	for _, typed := range seeded.Sample([]string{";", ", ;", "(", ", proposed by Gus", "( , ) and &"}) {
		wantNominees(typeLines(openSitting(t, h).Press("f4"), typed), "")
	}
}

func TestNominees_PastedContactDetailsStayOutOfMinutes(t *testing.T) {
	s := openSitting(t, electionSitting(t, lang.English)).Press("f4")
	s.Paste("Zoe Tansy\tzoe@example.org\nIan Rook\t07700 900123")
	s.Press("f4")
	storytest.WantText(t, documentText(s.M(), "minutes"), "Zoe Tansy", "Ian Rook", "!example", "!900123")
}

func TestSeconder_IsPrintedAndUndoneWithNomination(t *testing.T) {
	s := openSitting(t, electionSitting(t, lang.English)).Press("f4", "cleo", "tab", "alma", "tab", "boris", "enter")
	storytest.WantInBothMinutes(s, "Cleo Vane (nominated by Alma Reed; seconded by Boris Quill)")
	wantInJSON(s, `"seconder":"Boris Quill"`)

	wantNominees(s.Press("ctrl+z"), "")
}

func TestNomineePicker_MinusWithdrawsSelectedNominee(t *testing.T) {
	s := nominatingTreasurer(t, "boris", "cleo", "dev").Press("down", "down")
	s.Want("▸ ✓ Boris Quill")
	s.Assert(strings.Contains(s.Footer(), "withdraw"), "the footer names no key for withdrawing")

	m := s.Sign("-").Press("f4").M()
	got := meeting.Names(m.Candidates(m.Elections[0]))
	s.Assert(slices.Equal(got, []string{"Cleo Vane", "Dev Marsh"}), "the candidates are %q", got)
}

func TestNomineePicker_MovesSelectedNominee(t *testing.T) {
	m := nominatingTreasurer(t, "boris", "cleo", "dev").Press("down", "down", "ctrl+down", "ctrl+down").M()
	got := meeting.Names(m.Candidates(m.Elections[0]))
	if !slices.Equal(got, []string{"Cleo Vane", "Dev Marsh", "Boris Quill"}) {
		t.Errorf("the candidates are %q", got)
	}
}

func TestNomineePicker_MinusAsksWhoUnlessNomineeIsSelected(t *testing.T) {
	for _, keys := range [][]string{nil, {"down"}} { // Alma is no nominee
		s := nominatingTreasurer(t, "boris", "cleo").Press(keys...).Sign("-")
		s.WantNoEvents(func() { s.Press("f4") })
		m := s.Press("boris", "enter", "f4").M()
		got := meeting.Names(m.Candidates(m.Elections[0]))
		s.Assert(slices.Equal(got, []string{"Cleo Vane"}), "the candidates are %q", got)
	}
}

func TestNomineePicker_SelectsMemberWithOwnPosition(t *testing.T) {
	addGuard := func(s *meeting.Setup) {
		s.Units = []meeting.NewUnit{
			{ID: story.MemberID(1), Name: "Lê Văn Tám", Representative: meeting.Person{Office: "Thủ kho phụ"}},
			{ID: story.MemberID(2), Name: "Đỗ Thu Hà"},
		}
	}
	h := storytest.PasteAgendaFor(t, lang.Vietnamese, "dai-hoi", addGuard, "1. Bầu Tổ trưởng").Begin(1)
	s := h.Open().Press("f4", "Lê Văn Tám thủ kho phụ", "ctrl+y")
	nominees := s.M().Elections[0].Nominees
	s.Assert(len(nominees) == 1 && nominees[0].Unit == story.MemberID(1), "he is not nominated")
}
