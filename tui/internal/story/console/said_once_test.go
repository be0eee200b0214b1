package console_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// wantTimes fails the test unless the body of a small window has each phrase n times, in any case.
func wantTimes(s *story.Story, n int, phrases ...string) {
	s.T.Helper()
	s.Resize(80, 24)
	body := strings.ToLower(strings.TrimSuffix(s.Screen(), s.Footer()))
	for _, phrase := range phrases {
		got := strings.Count(body, strings.ToLower(phrase))
		s.Assert(got == n, "%q appears %d times, want %d", phrase, got, n)
	}
}

func TestDeclareQuestion_RepeatsNothing(t *testing.T) {
	t.Parallel()
	for result, phrases := range map[string][]string{"3 1 1": {"Needed", "against"}, "+": nil} {
		s := story.OpenIn(t, lang.English, story.Committee(5)).Press("f5", "That a shed be built", "f4")
		s.Press("f4", result, "f4").Want("Declare the result?")
		wantTimes(s, 1, append(phrases, "carried", "That a shed be built")...)
	}
}

func TestNomineePicker_OnlyTicksWhatIsListed(t *testing.T) {
	t.Parallel()
	for _, nominees := range []int{1, 2, 9} {
		closed := story.Nominated(13, 13, nominees)
		s := story.Open(t, closed[:len(closed)-1]).Show(ui.NominationsScreen).Sign("+")
		wantTimes(s, 2, s.M().Units[0].Name)
	}
}

func TestSidebar_FoldsBusiness(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(story.Committee(5), func(s *meeting.Setup) {
		s.Items, s.Elections = s.Items[:1], nil
		for i := 2; i <= 20; i++ {
			name := fmt.Sprint("Approval of plan ", i)
			s.Items = append(s.Items, meeting.NewItem{ID: story.ItemID(i), Name: name, Type: meeting.Other})
		}
	})
	bodies = append(bodies, meeting.ItemBegun{Item: story.ItemID(2)}, meeting.ItemBegun{Item: story.ItemID(3)})
	s := story.OpenIn(t, lang.English, bodies).Show(ui.AgendaScreen)
	wantMotions := func(want int) {
		t.Helper()
		got := strings.Count(s.Sidebar(), "· Motion")
		s.Assert(got == want, "other items list %d motions, want %d", got, want)
	}

	s.Resize(140, 60)
	wantMotions(0)

	storytest.ClickText(s, "20 Approval of plan 20")
	s.WantRow("▸", "plan 20")
	wantMotions(1)
}

func TestUnopposedElection_NamesNoBallot(t *testing.T) {
	t.Parallel()
	begun := meeting.ItemBegun{Item: story.ItemID(3)}
	declared := meeting.UnopposedDeclared{ID: "r1", Election: story.MinistryAward}
	for _, test := range []struct {
		candidates int
		events     []meeting.Body
	}{{2, []meeting.Body{begun}}, {1, []meeting.Body{begun}}, {1, []meeting.Body{begun, declared}}} {
		s := story.OpenIn(t, lang.English, append(storytest.CommitteeElection(test.candidates), test.events...))
		s.Resize(140, 40)
		for _, screen := range []int{ui.AgendaScreen, ui.NominationsScreen, ui.VoteScreen} {
			namesBallot := strings.Contains(strings.ToLower(s.Show(screen).Screen()), "secret")
			s.Assert(namesBallot == (test.candidates > 1), "a secret ballot is named: %t", namesBallot)
		}
	}
}

func TestMotionKey_ProposesTitleThatIsAMotion(t *testing.T) {
	t.Parallel()
	const heading = "Thông qua báo cáo quý"
	var item meeting.ID
	present := meeting.UnitsMarked{Status: meeting.Present}
	planned := story.WithSetup(story.StaffMeeting(t), func(s *meeting.Setup) { // this type plans no motions
		s.Items[0].Name, s.Items[0].Type, item = heading, meeting.Report, s.Items[0].ID
		for _, u := range s.Units {
			present.Units = append(present.Units, u.ID)
		}
	})

	s := story.Open(t, append(planned, meeting.ItemBegun{Item: item}, present)).Press("f5")
	s.Assert(strings.Contains(s.LineWith("▸ Nội dung"), heading), "the item's title is not proposed")
}

func TestMotionKey_ProposesNoTypeOfBusiness(t *testing.T) {
	t.Parallel()
	s := storytest.PlannedCommittee(t, "1. New roof\n2. Any other business\n3. Close")
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.ItemBegun{Item: s.M().Items[1].ID}, storytest.MarkPresent(5))
	s.Restart()

	s.Press("f5").Want("· Any other business")
	s.Assert(!strings.Contains(s.LineWith("▸ Nội dung"), "business"), "the item's title is proposed")
}

// wantSidebarRows fails the test unless the sidebar has each phrase n times.
func wantSidebarRows(s *story.Story, n int, phrases ...string) {
	s.T.Helper()
	s.Resize(160, 60)
	for _, phrase := range phrases {
		got := strings.Count(s.Sidebar(), phrase)
		s.Assert(got == n, "the sidebar has %q %d times, want %d", phrase, got, n)
	}
}

func TestSidebar_GivesElectionOneRow(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(5, 5, 3, "a--"))
	s.Press("esc")
	for _, screen := range []int{ui.AttendanceScreen, ui.AgendaScreen} {
		wantSidebarRows(s.Show(screen), 1, "▶ Kiểm phiếu:")
		wantSidebarRows(s, 0, "▶ Bỏ phiếu:")
	}

	s.SelectItem(3).Press("down", "enter").Want("Đang nhập phiếu số 2")
}

func TestSidebar_GivesCombinedPaperOneRow(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.CouncilOfNine()).Press("f4", "f4")
	wantSidebarRows(s, 1, "Phiếu chung")
	wantSidebarRows(s, 0, "Bỏ phiếu:")
}

func TestSidebar_KeepsRowOfLaterResult(t *testing.T) {
	t.Parallel()
	bodies := storytest.ThreeWinners()
	later := meeting.PlanRow{Type: meeting.Announcing, Election: story.MinistryAward, Item: story.ItemID(5)}
	bodies = append(bodies, storytest.BuildMeeting(t, bodies).EventToPlace(later))
	wantSidebarRows(story.Open(t, bodies), 1, "▶ Bỏ phiếu:", "Công bố kết quả:")

	s := story.Open(t, append(bodies, meeting.ItemBegun{Item: later.Item}))
	wantSidebarRows(s, 1, "Công bố kết quả:")
}

func TestSidebar_GivesMotionOneRow(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(story.Committee(5), func(s *meeting.Setup) {
		plan := meeting.NewItem{ID: story.ItemID(2), Name: "Approval of the plan", Type: meeting.Other}
		s.Items, s.Elections = append(s.Items[:1], plan), nil
	})
	s := story.OpenIn(t, lang.English, append(bodies, meeting.ItemBegun{Item: story.ItemID(2)}))

	s.Press("f4", "f4")
	s.Assert(len(s.M().OpenRounds()) == 1, "the motion is not open")
	wantSidebarRows(s, 0, "Motion:")
	wantSidebarRows(s, 2, "▶") // the item and its vote

	s.Press("f4", "3 1 1", "f4", "enter", "f5", "That a shed be built", "f4")
	wantSidebarRows(s, 1, "✓ Motion:", "▶ Enter the votes")
}

func TestResult_NamesWinnersOnce(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.ThreeWinners()).Press("f4", "enter")
	s.Want("✓ 3 ĐẠT")
	for _, winner := range s.M().Rounds[0].Winners() {
		wantTimes(s, 1, winner, "✓ "+winner)
	}
}

func TestStartScreen_WithoutMeetingsHasNoEmptyPanesAndFaintNotes(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, nil, story.StartAtHome)
	f := s.App.Controls().Frame()
	for _, row := range []*text.Command{text.HomeAdd, text.HomePage} {
		note := f.T(row.StartNote)
		s.WantNot("Actions", "Decisions", "People")
		s.Assert(strings.Contains(s.App.View().Content, f.Theme.Dim.Render(note)), "%q is not faint", note)
		s.Press("up")
	}
}
