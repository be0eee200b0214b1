package procedure_test

import (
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

// countHeads opens a meeting of 80 members, half of whom are a quorum, and enters the given head count.
func countHeads(t *testing.T, count string) *story.Story {
	t.Helper()
	created := storytest.NumberedPeople(0, "", meeting.Britain, tally.Fraction{Num: 1, Den: 2})
	created.Items[1].Type = meeting.LastTime // approving the minutes needs a quorum
	s := story.OpenIn(t, lang.English, []meeting.Body{created, meeting.ItemBegun{Item: created.Items[0].ID}})
	s.Choose(text.HeadCountName).Want("By proxy")
	s.Type(count)
	return s.Answer(text.CountMembersLabel, "80").Press("f4")
}

func TestNoQuorum_OffersToCountProxiesThatWouldMakeIt(t *testing.T) {
	const offer = "Count the 18 by proxy, which makes a quorum"
	s := countHeads(t, "24 in person, 18 proxies")
	s.ChooseRow(offer)
	s.Assert(s.M().Quorum().Met, "the quorum is %+v", s.M().Quorum())

	s = countHeads(t, "24 in person, 18 proxies")
	s.WantNoEvents(func() { s.Press("f4") })
	storytest.PressNextUntil(s, "quorum")
	s.Press("f4").Want(text.CountAgain[lang.English], offer)

	countHeads(t, "24 in person, 15 proxies").WantNot("makes a quorum")
	countHeads(t, "40 in person, 15 proxies").WantNot("makes a quorum")
}

func TestPeople_SaysHowToGiveTotalBesideApologies(t *testing.T) {
	for status, want := range map[meeting.Status]bool{meeting.Excused: true, meeting.Absent: false} {
		away := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(5)}, Status: status}
		s := story.OpenIn(t, lang.English, append(story.Committee(4), away)).Show(ui.AttendanceScreen)
		s.Assert(strings.Contains(s.Screen(), "Not all listed?") == want, "with a member who is %s", status)
	}
}

// afterApologies opens a committee's meeting, and marks the apologies of Helen Carter, its fourth member.
func afterApologies(t *testing.T) *story.Story {
	t.Helper()
	s := story.OpenIn(t, lang.English, story.Committee(3)).Show(ui.AttendanceScreen)
	return s.Press("end", "up", "enter", "apol", "enter")
}

func wantExcuse(s *story.Story, want string) {
	s.T.Helper()
	got := s.M().Participation(story.MemberID(4)).Excuse
	s.Assert(got == want, "the reason is %q, want %q", got, want)
}

func TestApologies_TakeReasonThatIsTypedNext(t *testing.T) {
	for _, reason := range []string{"on holiday", "Đi công tác", "ill", "her son is unwell"} {
		s := afterApologies(t)
		s.Want(text.ExcuseTip[lang.English])
		s.Type(reason)
		wantExcuse(s.Press("enter"), "")
		wantExcuse(s.Press("ctrl+y"), reason)
		s.Assert(s.ItemText(0) == "", "the minutes have %q", s.ItemText(0))
	}
}

func TestApologies_NeedNoKeyForMissingReason(t *testing.T) {
	for _, toNext := range [][]string{{"down"}, {"joan", "enter"}} {
		s := afterApologies(t).Press(toNext...).Press("enter", "apol", "enter")
		s.Assert(s.M().Counted(meeting.Excused) == 2, "%q does not lead to the next member", toNext)
		wantExcuse(s, "")
	}
}

func TestApologies_LeaveSentencesToMinutes(t *testing.T) {
	s := afterApologies(t)
	s.Type("On the roof, nothing was reported.")
	wantExcuse(s.Press("enter"), "")
	s.WantMinutes("On the roof, nothing was reported.")

	for _, line := range []string{"Joan Witby", "At 7pm the Chair opened the meeting", "Dự họp có 12 đồng chí"} {
		wantExcuse(afterApologies(t).Press(line, "enter"), "")
	}
}

func TestApologies_NextLineIsNoReasonUnasked(t *testing.T) {
	for _, line := range []string{"On to item 2", "Dự họp 6/7"} {
		wantExcuse(afterApologies(t).Press(line, "enter", "esc"), "")
	}
}

func TestApologies_MistypedNameOffersMemberFirst(t *testing.T) {
	named := func(s *meeting.Setup) { s.Units[4].Name = "Nick Vale" }
	for typed, want := range map[string]string{"Nick Vael": "", "Nik Vale": "", "sick": "sick"} {
		s := story.OpenIn(t, lang.English, story.WithSetup(story.Committee(3), named)).Show(ui.AttendanceScreen)
		wantExcuse(s.Press("end", "up", "enter", "apol", "enter", typed, "enter", "ctrl+y"), want)
	}
}

func TestRollCall_FooterNamesChoiceOfAbsence(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(3)).Show(ui.AttendanceScreen).Press("end")
	s.Resize(120, 30)
	storytest.WantText(t, s.Footer(), "Enter absent or apologies")
}

func TestParticipation_ListOpensAtNobody(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5)).Show(ui.AttendanceScreen).Press("end")
	s.Choose(text.ParticipationName).Press("enter").Want(text.EveryMember[lang.English])
	s.WantNot("by telephone")
}
