package voting_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// previewAgenda starts a new meeting of the type that query finds, and pastes its agenda.
func previewAgenda(t *testing.T, l lang.Lang, query, agenda string) *story.Story {
	t.Helper()
	s := story.OpenIn(t, l, nil)
	s.Resize(120, 40)
	s.Press("+").Type(query)
	s.Press("enter").Paste(agenda)
	return s
}

func TestSeats_BoardElectsOneTreasurer(t *testing.T) {
	previewAgenda(t, lang.English, "board", "1. Welcome\n2. Election of the Treasurer\n3. Garden").
		Want("Treasurer · 1 seat")
}

func TestSeats_OfficesBesideAnElectionHaveOneEach(t *testing.T) {
	s := previewAgenda(t, lang.English, "annual", "1. Welcome\n2. Election of Officers:\na. Chairman\n"+
		"b. Election of Secretary\nc. Treasurer\nd. Vice Chairman\ne. Thanks\n3. Questions")
	for _, office := range []string{"Chairman", "Secretary", "Treasurer", "Vice Chairman"} {
		s.Want("Vote: " + office + " · 1 seat")
	}
	s.WantNot("Vote: Thanks")
}

func TestSeats_OfficesAreElectedBelowAnyElection(t *testing.T) {
	for _, heading := range []string{"Election of Committee", "Election of the Club’s Officers"} {
		s := previewAgenda(t, lang.English, "annual",
			"1. Welcome\n2. "+heading+"\na. Election of Secretary\nb. Treasurer")
		s.Want("Vote: Secretary", "Vote: Treasurer")
	}
}

func TestSeats_ReportsOfOfficersAreNoElections(t *testing.T) {
	for _, reports := range []string{"Officers reports", "Updates"} {
		s := previewAgenda(t, lang.English, "annual",
			"1. Welcome\n2. "+reports+" and election of auditor\na. President\nb. Election of Auditor")
		s.Want("Vote: Auditor")
		s.WantNot("Vote: President")
	}
}

func TestChecklist_MarksInheritedMajorityAsDefault(t *testing.T) {
	s := previewAgenda(t, lang.Vietnamese, "hoi dong thi dua",
		"1. Khai mạc\n2. Bỏ phiếu đề nghị danh hiệu Chiến sĩ thi đua cơ sở")
	s.Press("f4", "f4", "f4").Type("Trường Mây")
	s.Press("f4").WantRow("80%", "mẫu")
}

func TestOfficers_BoardTitlesYieldToPlainOnes(t *testing.T) {
	board := []string{"Alma Reed, Board Chair", "Boris Quill, Board Secretary"}
	for want, others := range map[string][]string{
		"Alma Reed, Boris Quill": {"Cleo Vane"},
		"Cleo Vane, Dev Marsh":   {"Cleo Vane, Chair", "Dev Marsh, Secretary"},
	} {
		s := storytest.OpenOfType(t, lang.English, "board", slices.Concat(board, others)...)
		var got []string
		for _, officer := range s.M().With(meeting.Chair, meeting.Secretary) {
			got = append(got, officer.Person.Name)
		}
		s.Assert(strings.Join(got, ", ") == want, "the officers are %q, want %s", got, want)
	}
}

func TestStatedWinners_F4AtSupportKeepsWinnerAndClaimsNothing(t *testing.T) {
	s := story.OpenIn(t, lang.English, storytest.CommitteeElection(2)).Show(ui.NominationsScreen)
	s.Choose(text.StateWinners).Press("space", "f4").Want("Support: Chair")
	s.Press("f4", "enter")

	rounds := s.M().Rounds
	s.Assert(len(rounds) == 1 && len(rounds[0].Winners()) == 1, "nobody was elected")
	storytest.WantNotInMinutes(s, "unanimous", "agreed")
}

func TestNomineePicker_SeparatesPosition(t *testing.T) {
	const typed, want = "Tạ Văn Quýt, Kế toán", "Tạ Văn Quýt"
	for _, bodies := range [][]meeting.Body{story.AsCouncil(t, story.Begun(5, 5)), story.Committee(5)} {
		s := story.Open(t, bodies).Show(ui.NominationsScreen).Sign("+")
		s.Type(typed)
		s.Press("enter")

		nominees := s.M().Elections[0].Nominees
		s.Assert(len(nominees) == 1 && nominees[0].Name == want, "%s is not the nominee", want)
		s.Assert(strings.Contains(storytest.RecordText(s), "Kế toán"), "the position is lost")
	}
}

func TestNomineePicker_SeparatesSeveralPositions(t *testing.T) {
	for _, position := range []string{"Giáo viên, Tổ Toán", "Văn thư, thủ quỹ"} {
		s := story.Open(t, story.AsCouncil(t, story.Begun(5, 5))).Show(ui.NominationsScreen).Sign("+")
		s.Type("Tạ Văn Quýt, " + position)
		s.Press("ctrl+y")
		s.Assert(len(s.M().Elections[0].Nominees) == 1, "%s: nobody is nominated", position)

		n := s.M().Elections[0].Nominees[0]
		s.Assert(n.Name == "Tạ Văn Quýt" && n.Position == position, "%q has the position %q", n.Name, n.Position)
	}
}

func TestNomineePicker_GivesEachNamesakeItsPosition(t *testing.T) {
	s := story.Open(t, story.AsCouncil(t, story.Begun(5, 5))).Show(ui.NominationsScreen).Sign("+")
	for _, position := range []string{"Kế toán", "Văn thư", "Thủ quỹ", "Kế toán"} {
		s.Type("Vũ Thị Mơ, " + position)
		s.Press("enter")
	}

	m := s.M()
	got := slices.Sorted(slices.Values(meeting.Names(m.Candidates(m.Elections[0]))))
	want := []string{"Vũ Thị Mơ (Kế toán)", "Vũ Thị Mơ (Thủ quỹ)", "Vũ Thị Mơ (Văn thư)"}
	s.Assert(slices.Equal(got, want), "the nominees are %q", got)
}

func TestNomineePicker_KeepsSecondNameAndRefusesRepeatedPerson(t *testing.T) {
	s := story.Open(t, story.AsCouncil(t, story.Begun(5, 5))).Show(ui.NominationsScreen).Sign("+")
	for _, typed := range []string{"Đinh Văn Na, Hà Khế", "Tạ Văn Quýt, Kế toán", "Tạ Văn Quýt, Kế toán"} {
		s.Type(typed)
		s.Press("enter")
	}

	m := s.M()
	got := slices.Sorted(slices.Values(meeting.Names(m.Candidates(m.Elections[0]))))
	s.Assert(slices.Equal(got, []string{"Tạ Văn Quýt", "Đinh Văn Na, Hà Khế"}), "the nominees are %q", got)
}

func TestNomineePicker_UndoesSentenceBeforeFirstNominee(t *testing.T) {
	const sentence = "Chủ trì mời giới thiệu thêm."
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Sign("+")
	s.Type(sentence)
	s.Press("enter").WantMinutes(sentence)
	storytest.WantNotInMinutes(s.Press("ctrl+z"), sentence)
}

func TestTotals_OneReasonCoversAllInvalidPapers(t *testing.T) {
	s := story.Open(t, toRate(5, "Giấy khen", "An")).Show(ui.VoteScreen).Press("enter")
	s.Answer(text.MethodLabel, text.MethodName(meeting.SecretTotals, false)[lang.Vietnamese]).Press("f4")
	s.Answer(text.InvalidLabel, "2").Answer(text.InvalidReasons, "gạch hết tên").Answer(lang.Same("An"), "3")
	s.Press("f4")

	totals := s.M().Rounds[0].Totals
	s.Assert(totals != nil && totals.Reasons["gạch hết tên"] == 2, "the totals are %+v", totals)
}

func TestGraded_WarnsOfLowestGradeFromVotesForHigherOnes(t *testing.T) {
	s := story.Open(t, toRate(5, "Xếp loại đảng viên", "An", "Bình"))
	s.Resize(120, 40)
	choosePreset(s, "xep loai")
	s.IssuePapers("5")
	typePapers(s, "24 24 44 .2 .2")

	s.Press("f4").Want("An: chỉ có 1/5", "Space")
	s.WantNot("Bình: chỉ có")
	s.Declare().Press("home", "space").WantText(text.LevelHint)
}

func TestAward_SlideBeforeVoteGivesRuleThatWillDecide(t *testing.T) {
	for nominees, want := range map[int]string{1: "more votes for than against", 2: "the most votes"} {
		bodies := story.WithSetup(storytest.CommitteeElection(nominees), func(s *meeting.Setup) {
			s.Elections[0].Office, s.Elections[0].Rule.Source = meeting.Award, ""
			s.Elections[0].Rule.Threshold = tally.Fraction{Den: 1}
		})
		slide, _ := story.OpenIn(t, lang.English, bodies).App.RoomPicture()
		storytest.WantText(t, slide.String(), want)
	}
}
