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
	created.Items[1].Part = meeting.LastTime // approving the minutes needs a quorum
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
