package typing_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// openOwnersMeeting returns an English meeting of flat owners, under way, at which every
// flat is represented. Alma Reed has two flats. Boris Quill is the chair, and Cara Lind
// the secretary.
func openOwnersMeeting(t *testing.T) *story.Story {
	t.Helper()
	s := storytest.OpenOfType(t, lang.English, "owners", "Flat\tOwner\tVotes", "101\tAlma Reed\t100",
		"102\tAlma Reed\t120",
		"201\tBoris Quill\t200", "202\tCara Lind\t150")
	m := s.M()
	s.Backend.Record(t, story.MeetingID, s.Clock,
		meeting.OfficerAdded{ID: "o1", Role: meeting.Chair, Person: m.Units[2].Sent()},
		meeting.OfficerAdded{ID: "o2", Role: meeting.Secretary, Person: m.Units[3].Sent()},
		meeting.ItemBegun{Item: m.Items[0].ID})
	s.Restart()
	return s.Show(ui.AttendanceScreen).Press("ctrl+a")
}

func TestOwners_NobodySignsAsTheirFlat(t *testing.T) {
	t.Parallel()
	s := openOwnersMeeting(t).Press("f5", "That the hall be painted", "f5", "ctrl+s")
	signed := 0
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(s.M()) {
			signed += len(d.Signatures)
			s.Assert(!strings.Contains(fmt.Sprint(d.Signatures), "Flat"), "%s is signed by %v", kind.Name, d.Signatures)
		}
	}
	s.Assert(signed > 0, "no document is signed")
}

func TestMotionForm_OpensVoteAfterResultWithoutFigures(t *testing.T) {
	t.Parallel()
	s := openOwnersMeeting(t).Press("f5", "That the hall be painted", "f5", "ctrl+s")
	s.Press("f5", "That pets be allowed", "f4")
	r := s.M().Rounds[1]
	s.Assert(r.State == meeting.Open && r.Stated == nil, "the second motion is %+v", r)
}

func TestMembers_OwnerListedTwiceIsToldToLabelEachFlat(t *testing.T) {
	t.Parallel()
	s := storytest.OpenOfType(t, lang.English, "owners", "Alma Reed | 100", "Alma Reed | 120")
	s.Want("Row 2 repeats a name")
	s = storytest.OpenOfType(t, lang.English, "owners", "Alma Reed | Flat 101 | 100", "Alma Reed | Flat 102 | 120")
	units := s.M().Units
	s.Assert(len(units) == 2 && units[1].Name == "Alma Reed (Flat 102)" && units[1].Stake == 120*meeting.WholeStake,
		"the members are %+v", units)
}

func TestElection_NextStepPassesItemsOfPostponedElection(t *testing.T) {
	t.Parallel()
	s := openOwnersMeeting(t)
	m := s.M()
	nominations := slices.IndexFunc(m.Items, func(it *meeting.Item) bool { return it.Type == meeting.Nomination })
	for _, it := range m.Items[1:nominations] {
		s.Backend.Record(t, story.MeetingID, s.Clock, meeting.ItemBegun{Item: it.ID}, meeting.ItemFinished{Item: it.ID})
	}
	s.Restart()
	s.Show(ui.VoteScreen).PostponeElection()
	s.Press("ctrl+s").Show(ui.AgendaScreen)
	s.Assert(strings.Contains(s.NextStepLine(), "Any other business"), "F4 offers %q", s.NextStepLine())
	s.WantMinutes("The election (Directors) was postponed.")
	storytest.WantNotInMinutes(s, "Nominations")
	s.Press("ctrl+z")
	s.Assert(strings.Contains(s.NextStepLine(), "Nominations"), "after undo, F4 offers %q", s.NextStepLine())
}

func TestOwners_AttendanceIsCountedByHolding(t *testing.T) {
	t.Parallel()
	s := openOwnersMeeting(t).Press("f5", "That the hall be painted", "f5", "=", "enter").Declare()
	const note = "Attendance is counted by holding"
	s.WantMinutes("Alma Reed (Flat 101)", "Alma Reed (Flat 102)", note)
	storytest.WantDocument(t, paper.KindNamed("conclusions").Build(s.M()), note)
	s = storytest.OpenOfType(t, lang.English, "owners", "Alma Reed | Flat 101 | 100", "Boris Quill | Flat 201 | 120")
	storytest.WantNotInMinutes(s, note)
}

func TestOwners_ConfidentialMinutesNameSecretary(t *testing.T) {
	t.Parallel()
	s := openOwnersMeeting(t)
	item := s.M().Items[2].ID
	s.Backend.Record(t, story.MeetingID, s.Clock,
		meeting.ConfidentialitySet{Item: item, Confidential: true}, meeting.ItemBegun{Item: item})
	at := slices.IndexFunc(paper.Kinds(), func(k paper.Kind) bool { return k.Name == paper.ConfidentialKind })
	storytest.WantDocument(t, paper.Kinds()[at].Build(s.M()), "Cara Lind")
}
