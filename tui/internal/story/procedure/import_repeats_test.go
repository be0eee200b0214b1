package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// previewScores opens a file with the given rows as a table of scores. Their cells are separated by "|".
func previewScores(s *story.Story, rows ...string) *story.Story {
	s.SetRosterFile("/scores.xlsx", story.Roster(slice.Map(rows, func(row string) []string {
		return strings.Split(row, "|")
	})...))
	return s.Choose(text.OpenFileName).Press("/scores.xlsx", "enter", "enter")
}

// wantTotal checks the total score of the member with the given name.
func wantTotal(s *story.Story, member, want string) {
	s.T.Helper()
	m := s.M()
	total, _ := m.Total(m.Units[slices.Index(namesOfMembers(m), member)].ID)
	s.Assert(total.String() == want, "%s has %s points, want %s", member, total, want)
}

func TestListPreview_AsksAboutGuestsOfEitherTypeOfMember(t *testing.T) {
	s := submitFirstList(t, lang.Vietnamese, "",
		"Đơn vị\tGhi chú", "Viện Gió\tĐón tiếp khách mời", "Nhà khách\t", "Viện tỉnh\tĐại biểu khách mời")
	s.WantNoEvents(func() { s.Press("f4", "f4", "f4").Want("Khách mời: Nhóm này") })
	s.ChooseRow("Không")
	wantVoters(s.Press("f4"), "Viện Gió", "Nhà khách")

	s = submitFirstList(t, lang.English, "board", "Ada Reed, Chair", "Ben Holt, Visitors' Secretary", "Di Frost, Guest")
	s.WantNoEvents(func() { s.Press("f4", "f4", "f4").Want("Guest: Are these members") })
	s.ChooseRow("No")
	wantVoters(s.Press("f4"), "Ada Reed", "Ben Holt")
}

func TestListPreview_AsksWhetherNamesakesAreOnePerson(t *testing.T) {
	for answer, want := range map[string][]string{
		"the same": {"Ada Reed", "Ben Holt"},
		"another":  {"Ada Reed", "Ben Holt (Treasurer)", "Ben Holt (Trustee)"},
	} {
		s := submitFirstList(t, lang.English, "board", "Ada Reed, Chair", "Ben Holt, Treasurer", "Ben Holt, Trustee")
		s.WantNoEvents(func() {
			s.Press("f4", "f4", "enter").Want("Rows 2 and 3 are both Ben Holt")
			s.Press("esc", "f4").Want("Rows 2 and 3 are both Ben Holt", "2: Treasurer · 3: Trustee")
			storytest.PickEach(s, answer)
		})
		wantVoters(s.Press("f4"), want...)
	}
}

func TestNewerList_AsksAboutChangedBracket(t *testing.T) {
	for answer, want := range map[string][]string{
		"ann lee":   {"Ada Reed", "Ben Holt", "Cy Marsh", "Ann Lee", "Ed Lake"},
		"leave out": {"Ada Reed", "Ben Holt", "Cy Marsh", "Ann Lee", "Ed Lake"},
		"another":   {"Ada Reed", "Ben Holt", "Cy Marsh", "Ann Lee", "Ann Lee (Ryde)", "Ed Lake"},
	} {
		s := submitFirstList(t, lang.English, "board", "Ada Reed", "Ben Holt", "Cy Marsh", "Ann Lee (Oakham)")
		previewListFile(s.Press("f4"), "Name", "Ann Lee (Ryde)", "Ed Lake")
		wantVoters(answerAndWait(s, answer).ConfirmRows(), want...)
	}
}

func TestScoreSheet_AsksWhichMemberUnknownRowIs(t *testing.T) {
	for phase, s := range map[meeting.Phase]*story.Story{
		meeting.Planned: openWeatherCluster(t),
		meeting.Running: clusterAt(t, "Thống nhất điểm thi đua").Open(),
	} {
		previewScores(s, "Đơn vị|Tổng điểm", "C. Sương|95", "Ban Mưa|94", "Báo Mây|93")
		s.WantNoEvents(func() {
			s.Press("f4").Want("C. Sương → Cục Sương")
			s.Press("space", "f4", "f4", "enter")
			listed := s.Listed()
			s.Assert(strings.HasPrefix(listed[0], "Cục Sương"), "the choices are %q", listed)
			mayAdd := strings.Contains(strings.Join(listed, "\n"), text.RepeatAdd[lang.English])
			s.Assert(mayAdd == (phase == meeting.Planned), "while %s, the choices are %q", phase, listed)

			s.Press("down", "enter").WantNot("Cục Sương")
			s.Press("down", "enter")
			s.ChooseRow(text.RepeatSkip[lang.English])
		})

		wantVoters(s.Press("f4"), "Vụ Gió", "Vụ Mưa", "Cục Nắng", "Cục Sương")
		wantTotal(s, "Cục Sương", "95")
		wantTotal(s, "Vụ Mưa", "94")
	}
}

func TestScoreSheet_AddsUnknownRowsOnRequest(t *testing.T) {
	s := previewScores(openWeatherCluster(t), "Đơn vị|Tổng điểm", "Báo Mây|93", "Đài Mây|92")
	answerAndWait(s, "add all")
	wantVoters(s.Press("f4"), "Vụ Gió", "Vụ Mưa", "Cục Nắng", "Cục Sương", "Báo Mây", "Đài Mây")
}

func TestScoreSheet_AsksOnlyForNumberOfVotersIfItIsListOfMembers(t *testing.T) {
	s := previewScores(openWeatherCluster(t), "Đơn vị|Tổng điểm", "VỤ GIÓ|95", "Vụ Mưa|94")
	wantTotal(s.Press("f4"), "Vụ Gió", "95")

	s = previewScores(story.Open(t, story.Created(0)), "Đơn vị|Tổng điểm", "Vụ Gió|95", "Vụ Mưa|94")
	wantVoters(s.Press("2", "f4"), "Vụ Gió", "Vụ Mưa")

	s = previewListFile(openWeatherCluster(t), "Đơn vị|Tổng điểm", "Báo Mây|93")
	wantTotal(s.Press("5", "f4"), "Báo Mây", "93")
}

func TestScoreSheet_MirrorHidesQuestion(t *testing.T) {
	s := story.OpenMirrored(t, story.Created(3))
	previewScores(s, "Đơn vị|Tổng điểm", "Báo Mây|93")
	s.WantNoEvents(func() { s.Press("f4", "f4", "enter").WantNot("Báo Mây", "93") })
	s.Press("f9").Want("Dòng 2, “Báo Mây”, là")
}

func TestListPreview_MirrorHidesQuestionAboutGuests(t *testing.T) {
	s := story.OpenMirrored(t, story.Created(3))
	previewListFile(s, "Đơn vị|Ghi chú", "Báo Mây|", "Đài Mây|Đại biểu khách mời")
	s.WantNoEvents(func() { s.Press("f4").WantNot("Đài Mây") })
	s.Press("f9").Want("Nhóm này", "Đài Mây")
}

func TestNewerList_AsksAboutOfficeThatBecameNonVoting(t *testing.T) {
	s := submitFirstList(t, lang.English, "board", "Ada Reed, Chair", "Ben Holt, Treasurer")
	previewListFile(s, "Name|Position", "Ada Reed|Chair", "Ben Holt|Treasurer (non-voting)")
	s.Press("f4").Want("Are these members with a vote?", "Ben Holt")
}
