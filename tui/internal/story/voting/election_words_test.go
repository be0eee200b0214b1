package voting_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/seeded"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// setRule sets the method and the number of seats of the election of h, and returns that election.
func setRule(h *storytest.Sitting, method meeting.Method, seats int) meeting.NewElection {
	election := h.Election(1).NewElection
	election.Rule = nominations.WithMethod(election.Rule.WithSeats(seats), method)
	storytest.TryToRecord(h.M, meeting.ElectionChanged{NewElection: election}) // it may have this rule already
	return election
}

// withOpenVote returns a copy of h in which the first members stand in its election, and the vote is open.
func withOpenVote(h *storytest.Sitting, method meeting.Method, candidates, seats int) *storytest.Sitting {
	h = h.Copy()
	election := setRule(h, method, seats)
	for i := 1; i <= candidates; i++ {
		nominee := meeting.NewNominee{ID: meeting.ID(fmt.Sprint("k", i)), Unit: story.MemberID(i)}
		h.Record(meeting.Nominated{Election: election.ID, NewNominee: nominee})
	}
	h.Record(meeting.NominationsClosed{Election: election.ID})
	h.Record(meeting.RoundOpened{ID: "r1", Election: election.ID}.By(h.M, method))
	if method.Secret() {
		h.Record(meeting.PapersIssued{Round: "r1", Issued: len(h.M.Units)})
	}
	return h
}

// atVotes opens the form for the hands or the totals of the open vote in h.
func atVotes(t *testing.T, h *storytest.Sitting) *story.Story {
	t.Helper()
	return askForVotes(openSitting(t, h))
}

// askForVotes presses F4 until a form opens.
func askForVotes(s *story.Story) *story.Story {
	s.T.Helper()
	for presses := 0; openForm(s) == nil; presses++ {
		s.Assert(presses < 3, "F4 does not ask for the votes")
		s.Press("f4")
	}
	return s
}

// atHands opens the form for a show of hands in an English election.
func atHands(t *testing.T, candidates, seats int) *story.Story {
	t.Helper()
	return atVotes(t, withOpenVote(electionSitting(t, lang.English), meeting.ShowOfHands, candidates, seats))
}

// wantWinners fails the test unless the latest vote is declared, and has exactly the given winners.
func wantWinners(s *story.Story, names ...string) {
	s.T.Helper()
	r := lastRound(s)
	s.Assert(r.State == meeting.Declared, "the vote is %s", r.State)
	got := slices.Sorted(slices.Values(r.Verdict.Elected))
	s.Assert(slices.Equal(got, slices.Sorted(slices.Values(names))), "the winners are %q, want %q", got, names)
}

func TestCandidateHands_StatedResultPrintsNoCount(t *testing.T) {
	t.Parallel()
	words := lang.Text{"nhất trí,100%,+,=,thông qua", "unanimous,100%,+,=,Carried."}
	for _, l := range bothLanguages {
		h := withOpenVote(electionSitting(t, l), meeting.ShowOfHands, 1, 1)
		for _, typed := range seeded.Sample(strings.Split(words[l], ",")) {
			s := typeLines(atVotes(t, h), typed)
			s.Want(": " + h.M.Units[0].Name + ".")
			wantWinners(s.Declare(), h.M.Units[0].Name)

			s.Assert(lastRound(s).Totals == nil, "%q recorded figures", typed)
			_, report, _ := strings.Cut(documentText(s.M(), "minutes"), h.M.Items[1].Name)
			storytest.WantText(t, report, h.M.Units[0].Name, "!12/12", "!12 for", "!Votes:")
		}
	}
}

func TestCandidateHands_RefuseWordsThatDecideNothing(t *testing.T) {
	for _, typed := range seeded.Sample([]string{"-3", "noted", "lost", "Carried 5-2"}) {
		s := atHands(t, 1, 1)
		s.WantNoEvents(func() { typeLines(s, typed) })
		wantFormRefused(s)
	}
}

func TestCandidateHands_RefusedWordStaysHiddenOnReturn(t *testing.T) {
	s := openSitting(t, withOpenVote(electionSitting(t, lang.English), meeting.ShowOfHands, 2, 1))
	s.UseOneScreen()
	storytest.PressWatched(askForVotes(s), storytest.SecretMarker+" tab 3 f4 tab shift+tab")

	typeLines(s, "7", "3").Declare()
	wantWinners(s, "Alma Reed")
}

func TestCandidateHands_UnanimousBesideFiguresMeansEveryone(t *testing.T) {
	s := typeLines(atHands(t, 2, 2), "unanimous", "3 for, 9 against.").Declare()
	votes := lastRound(s).Totals.Names
	s.Assert(votes[0].Agree == 12 && votes[1].Agree == 3 && votes[1].Disagree == 9, "the hands are %+v", votes)
}

func TestCandidateHands_F4RepeatsFirstAnswer(t *testing.T) {
	for _, typed := range []string{"*", "unanimous"} {
		wantWinners(atHands(t, 2, 2).Press(typed, "f4").Declare(), "Alma Reed", "Boris Quill")
	}
}

func TestCandidateHands_DoubledEnterInventsNoVotes(t *testing.T) {
	s := atHands(t, 3, 3)
	s.WantNoEvents(func() { typeLines(s, "*", "", "1 4").Press("f4") })
	wantFormRefused(s)
}

func TestRivalHands_FirstAnswerIsNotRepeated(t *testing.T) {
	wantWinners(atHands(t, 2, 1).Press("+", "f4").Declare(), "Alma Reed")
}

func TestRivalHands_AbstentionsChangeNoVerdict(t *testing.T) {
	t.Parallel()
	h := withOpenVote(electionSitting(t, lang.English), meeting.ShowOfHands, 2, 1)
	for seed := range story.Repeats(8, 40) {
		random := rand.New(rand.NewPCG(seed, 0))
		first, second := 1+random.IntN(6), random.IntN(6)
		abstained := fmt.Sprint(1 + random.IntN(12-first-second))

		without := typeLines(atVotes(t, h), fmt.Sprint(first), fmt.Sprint(second)).Declare()
		s := atVotes(t, h).Press(fmt.Sprint(first), "enter", fmt.Sprint(second), "down", abstained, "enter").Declare()
		got, want := lastRound(s).Verdict, lastRound(without).Verdict
		s.Assert(want.Names != nil && reflect.DeepEqual(got, want), "the verdict is %+v, want %+v", got, want)
		storytest.WantInBothMinutes(s, "Abstentions: "+abstained+".")
		wantInJSON(s, `"abstained":`+abstained)
		wantNotPrinted(without, "Abstentions")
	}
}

func TestUnopposed_DoubledKeyForVoteElectsNobody(t *testing.T) {
	s := typeLines(openSitting(t, electionSitting(t, lang.English)).Press("f4"), "cleo").Press("f4", "f4")
	s.Want("F6 Hold a vote")
	s.WantNoEvents(func() { s.Press("f6", "f6") })
	wantWinners(s.Press("f4"), "Cleo Vane")
}

func TestTotals_OneStarServesListWithoutRivals(t *testing.T) {
	h := withOpenVote(electionSitting(t, lang.Vietnamese), meeting.SecretTotals, 3, 3)
	wantWinners(atVotes(t, h).Press("*", "f4").Declare(), "Lê Văn Ổi", "Tạ Thị Mít", "Vũ Văn Na")
}

func TestTotals_TakeNoMinusAndNoWords(t *testing.T) {
	s := atVotes(t, withOpenVote(electionSitting(t, lang.English), meeting.SecretTotals, 1, 1))
	wantTyped(typeLines(s, "tellers counted twice"), "tellers counted twice")
	s.WantNoEvents(func() { s.Press("-3", "f4") })
	s.Want("no minus")
}

// atWinners adds an award or election, types a unanimous result, and moves to its winners.
func atWinners(s *story.Story) *story.Story {
	return s.Press("shift+f5", "Bằng khen", "f5", "100%", "enter")
}

func TestUnplannedAward_TakesFiveKeysAndReachesProposal(t *testing.T) {
	s := story.Open(t, storytest.AtReport())
	atWinners(s).Press("Văn phòng Bộ, Thanh tra Bộ", "f4", "enter")
	s.Assert(s.Presses == 5, "the award took %d command keys", s.Presses)

	wantWinners(s, "Văn phòng Bộ", "Thanh tra Bộ")
	storytest.WantText(t, documentText(s.M(), "proposal"), "Bằng khen", "Văn phòng Bộ", "Thanh tra Bộ")
}

func TestWinners_MinuteOnlySentences(t *testing.T) {
	t.Parallel()
	names := []string{"Sở Y tế", "Tập thể lớp 9A", "Jan van der Sloe", "Sam Tull (co-opted)", "Ian Rook Jr."}
	remarks := []string{"Nobody thanked the zqx.", "The zqx contract went to Sloe Ltd."}
	s := openSitting(t, debateSitting(t, lang.English))
	s.UseOneScreen()
	typeLines(atWinners(s), names[:2]...)

	for _, remark := range remarks {
		for _, character := range remark {
			s.Type(string(character))
			s.WantNot(storytest.SecretMarker)
		}
		s.Press("enter")
	}

	typeLines(s, names[2:]...).Press("Kites Ahoy!", "ctrl+y", "gus", "f4").Declare()
	wantWinners(s, append(names, "Kites Ahoy!", "Gus Pike")...)
	wantTyped(s, remarks...)
}

func TestWinners_TellLastOfListFromRemark(t *testing.T) {
	for _, c := range []struct{ remark, last, want string }{
		{"Ông Xoài, Tổ trưởng xin rút.", "- Trường Tiểu học Mây Hồng.", "Trường Tiểu học Mây Hồng"},
		{"Ông Xoài, Hiệu trưởng trao thưởng.", "- Lý Thị Sim, Kế toán.", "Lý Thị Sim, Kế toán"},
		{"Ông Xoài, Hiệu trưởng khen cô Sim.", "- Lý Thị Sim, Phó hiệu trưởng.", "Lý Thị Sim, Phó hiệu trưởng"},
		{"Cả hội trường vỗ tay.", "- Trường Mầm non số 2.", "Trường Mầm non số 2"},
		{"The chair thanked them all.", "Tom Vale, Head Teacher.", "Tom Vale, Head Teacher"},
		{"Carried Unanimously.", "Tom Vale, Head of Science.", "Tom Vale, Head of Science"},
		{"Motion Carried.", "Tom Vale, B.Sc.", "Tom Vale, B.Sc."},
	} {
		s := atWinners(openSitting(t, debateSitting(t, lang.Vietnamese)))
		typeLines(s, "- Tổ Toán;", c.remark, c.last).Press("f4")
		wantWinnersWithPosts(s.Declare(), "Tổ Toán", c.want)
		wantTyped(s, c.remark)
	}
}

func TestWinners_KeepFullNameWithPostAndFullStop(t *testing.T) {
	for _, last := range []string{
		"Ngô Văn Bé, Nhân viên bảo vệ", "Đ/c Nhữ Thị Mơ - Hiệu trưởng", "2. Trần Văn Ổi, Giáo viên",
		"Mr D O Larch (Chair)", "Cllr Mrs A Quince",
	} {
		s := atWinners(openSitting(t, debateSitting(t, lang.Vietnamese)))
		typeLines(s, "Tổ Toán", last+".").Press("f4")
		wantWinnersWithPosts(s.Declare(), "Tổ Toán", last)
		wantTyped(s)
	}
}

func TestWinners_TakePunctuatedList(t *testing.T) {
	s := atWinners(openSitting(t, debateSitting(t, lang.English)))
	typeLines(s, "- Alma Reed;", "+ Sloe valley school;", "- Gus Pike.", "Kate L.").Press("f4").WantWrapped("Seats: 4.")
	wantWinners(s.Declare(), "Alma Reed", "Sloe valley school", "Gus Pike", "Kate L.")
	wantTyped(s)
}

// afterLostElection holds an election to office, in which only its holder, Alma Reed, stands and loses.
// She has the given role at the meeting too, unless that is empty.
func afterLostElection(t *testing.T, office string, role meeting.Role) *story.Story {
	t.Helper()
	h := storytest.PasteAgenda(t, lang.English, "annual", "1. Welcome", "2. Election of "+office, "3. Questions")
	holder := h.M.Units[0].NewUnit
	holder.Representative.Office = office
	h.Record(meeting.UnitChanged{NewUnit: holder})
	if role != "" {
		person := meeting.Person{Name: holder.Name, Office: office}
		h.Record(meeting.OfficerChanged{ID: meeting.ID(role), Role: role, Person: person})
	}
	return typeLines(atVotes(t, withOpenVote(h.Begin(1, 2), meeting.ShowOfHands, 1, 1)), "2 9").Declare()
}

func TestVacantSeat_UnseatsHolderWhoStood(t *testing.T) {
	t.Parallel()
	roles := map[string]meeting.Role{"Treasurer": "", "Chair": meeting.Chair, "Secretary": meeting.Secretary}
	for office, role := range roles {
		s := afterLostElection(t, office, role)
		storytest.PressNextUntil(s, "Settle")
		typeLines(s.Press("f4"), "leave").Declare()
		s.Press("f8", "enter")
		storytest.CreateNext(s, lang.English, "")

		next := storytest.LastMeeting(s)
		s.Assert(next.Phase() == meeting.Planned, "there is no next meeting")
		s.Assert(next.Units[0].Representative.Office == "", "the rejected %s keeps the office", office)
		s.Assert(!strings.Contains(fmt.Sprint(next.With(role)), "Alma"), "the rejected %s keeps the role", office)
	}
}

func TestPostponedElection_UnseatsNobody(t *testing.T) {
	s := afterLostElection(t, "Treasurer", "")
	s.PostponeElection()
	s.Press("f4")
	s.Assert(s.M().IsPostponed(s.M().Election(lastRound(s).Election)), "the election is not postponed")

	holder := nextMeeting(s)[0].(meeting.Created).Units[0]
	s.Assert(holder.Representative.Office == "Treasurer", "the holder is now %+v", holder)
}

func TestPostponedItem_EndsStepsOfItsTie(t *testing.T) {
	h := electionSitting(t, lang.English).Nominate(1)
	h.Declare(h.Count(1, 6))
	s := openSitting(t, h)
	s.GoTo(ui.AgendaScreen).SelectItem(1).Sign("-")
	typeLines(s, "postpone the item").Press("f4")

	s.Assert(strings.Contains(s.NextStepLine(), "item 3"), "F4 does not go on")
	s.Choose(text.CloseMeetingName).WantNot("unfilled")
}

// wantWinnersWithPosts fails the test unless the nominees have the words of want, in their names or
// their positions, and no name has an office after a comma or a dash.
func wantWinnersWithPosts(s *story.Story, want ...string) {
	s.T.Helper()
	m := s.M()
	got := slice.Map(nominees(m), func(n *meeting.Nominee) string {
		s.Assert(!strings.Contains(n.Name, " - ") && !strings.Contains(n.Name, ", Kế"), "%q has a post", n.Name)
		return name.Search(m.NomineeName(n) + " " + n.Position)
	})
	s.Assert(slices.Equal(got, slice.Map(want, name.Search)), "the nominees are %q, want %q", got, want)
	s.Assert(len(m.Rounds[0].Verdict.Elected) == len(want), "not every nominee has won")
}

func TestWinners_EnglishPostIsPrintedApartFromName(t *testing.T) {
	s := atWinners(openSitting(t, debateSitting(t, lang.English)))
	m := typeLines(s, "Zed Quill, Treasurer").Press("f4").Declare().M()
	wantWinners(s, "Zed Quill")
	storytest.WantText(t, documentText(m, "minutes"), "Zed Quill (Treasurer)")
}
