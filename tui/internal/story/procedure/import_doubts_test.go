package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// previewOwners opens the preview of rows, whose cells end at semicolons, in a meeting of owners.
func previewOwners(t *testing.T, rows ...string) *story.Story {
	t.Helper()
	sheet := roster.Sheet{File: "a"}
	for i, row := range rows {
		sheet.Lines = append(sheet.Lines, roster.Line{Number: i + 1, Cells: strings.Split(row, ";")})
	}
	s := storytest.OpenOfType(t, lang.English, "owners")
	r, err := roster.Find([]roster.Sheet{sheet}, "")
	s.Assert(err == nil, "%v", err)
	s.SetRosterFile("/a.xlsx", r)
	return s.Press("2", "ctrl+o", "enter")
}

func TestPreview_AsksWhichColumnGivesVotes(t *testing.T) {
	for _, headings := range []string{"Name;Shares (A);Shares (B)", "Name;Old;New"} {
		s := previewOwners(t, headings, "Ann Lee;7000;2000", "Ben Day;1500;3000")
		s.Press("f4").Want(text.RosterWhichVotes[lang.English])
		s.Type(strings.Split(headings, ";")[2])
		s.Press("enter").Want("5,000")
		members := s.ConfirmRows().M().Units
		s.Assert(len(members) == 2 && members[1].Stake == 3000*meeting.WholeStake, "the members are %+v", members)
	}
}

func TestPreview_CommaKeepsNameWhole(t *testing.T) {
	s := previewOwners(t, "Name;Shares", "Ann Lee;7", "Marsh Hill, Frost & Co;5")
	s.Want(text.KeyWholeName[lang.English])
	members := s.Press(",", "2", "enter").M().Units
	s.Assert(len(members) == 2 && members[1].Name == "Marsh Hill, Frost & Co", "the members are %+v", members)
}

func TestPreview_SpaceMakesMemberOfDoubtfulHeading(t *testing.T) {
	s := previewOwners(t, "zed quorn", "Ann Lee", "Ben Day", "Tom Marsh")
	s.Want("Row 1 may be a heading or a member")
	members := s.Press("up", "space", "4", "enter").M().Units
	s.Assert(len(members) == 4, "the members are %+v", members)
}
