package procedure_test

import (
	"fmt"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// proposedBoard returns a board meeting without members, whose first item is running.
// Its agenda and quorum are only proposals.
func proposedBoard(writtenUp bool) []meeting.Body {
	created := story.WithSetup(story.Committee(0)[:1], func(s *meeting.Setup) {
		s.Elections, s.Units, s.Items = nil, nil, s.Items[:5]
		for i, name := range []string{"Welcome", "Reports", "Grants", "Premises", "Publicity"} {
			s.Items[i].Name, s.Items[i].Type = name, meeting.Other
		}
	})
	bodies := append(created, meeting.Templates()[0].Defaults())
	if writtenUp {
		bodies = append(bodies, meeting.EventToMarkEnteredAfterMeeting(created[0].(meeting.Created).Info))
	}
	return append(bodies, meeting.ItemBegun{Item: story.ItemID(1)})
}

// wantInDocuments fails the test unless the minutes and conclusions of the newest
// meeting have each text that maps to true, and none of the others.
func wantInDocuments(s *story.Story, printed map[string]bool) {
	s.T.Helper()
	m := storytest.LastMeeting(s)
	wantHeadingsPrinted(s,
		storytest.MinutesAsMarkdown(s.T.(*testing.T), m)+fmt.Sprint(paper.KindNamed("conclusions").Build(m)), printed)
}

func TestWriteUp_ApologiesAreNotAnAttendance(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, proposedBoard(true))
	s.Press("space", "Apologies: Al Roy, Jo Ash", "enter", "f5", "That fees stay", "f5", "=", "enter").Declare()
	s.Assert(len(s.M().Units) == 2 && len(s.M().Decisions) == 1, "the apologies or the motion are missing")
	wantInDocuments(s, map[string]bool{
		"Al Roy": true, "(0)": false, "none": false, "attended": false, "quorum": false,
	})
}

func TestMotion_AsksForAttendanceIfOnlyAbsenteesAreListed(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, proposedBoard(false))
	s.Press("space", "Apologies: Al Roy, Jo Ash", "enter", "f5")
	s.Want("Nobody is recorded as present")
}

func TestWriteUp_TypedHeadingClaimsNoChangeOfAgenda(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, proposedBoard(true))
	s.Press("space", "Hello.", "enter", "# Interests", "enter", "There were none.", "esc")
	wantInDocuments(s, map[string]bool{"1a. Interests": true, "Added to the agenda": false})
}

func TestWriteUp_OmitsEmptyProposedItemUnlessTicked(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, append(proposedBoard(true), meeting.ItemBegun{Item: story.ItemID(2)}))
	s.Press("f8", "space", "enter", "enter")
	s.Want(text.WriteUpClosed[lang.English])
	wantInDocuments(s, map[string]bool{"Welcome": false, "Reports": false, "Grants": true, "Premises": false})
}

func TestPage_ConclusionsNameNoChairUnlessThereIsOne(t *testing.T) {
	t.Parallel()
	s := storytest.TypeOnEmptyPage(t, lang.Vietnamese).Press("Kết luận: Mua loa", "enter", "esc")
	wantInDocuments(s, map[string]bool{"Cuộc họp kết luận như sau": true, "chủ trì": false, "Chủ trì cuộc": false})
}

func TestPage_PrintsStartFromDetails(t *testing.T) {
	t.Parallel()
	for _, daysAgo := range []int{0, 3} {
		s := storytest.TypeOnEmptyPage(t, lang.English).Press("# Water", "enter", "# Rents", "enter", "Up.", "esc")
		info := storytest.LastMeeting(s).Info
		day := info.Start.In(info.Locale.Zone()).AddDate(0, 0, -daysAgo)
		s.Find(text.InfoName.Label[lang.English])
		s.Press("enter", "enter", "01:11 "+day.Format("2/1/2006"), "ctrl+s")
		wantInDocuments(s, map[string]bool{day.Format("2 January 2006") + " at 1.11 am": true})
		m := storytest.LastMeeting(s)
		later := m.DayAndTimeToDisplay(m.Items[1].Spans[0].From)
		s.Assert(later.Time.Format("15:04") != "01:11", "the second item has the time of the opening")
	}
}
