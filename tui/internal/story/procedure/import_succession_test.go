package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

const firstOffices = "Ada Reed: Chair, Ben Holt: Secretary, Cy Marsh: Treasurer; Ada Reed, Ben Holt"

// submitNewerList creates a meeting with [firstOffices], and then submits rows, which are separated by "|".
func submitNewerList(t *testing.T, rows string) *story.Story {
	t.Helper()
	s := submitFirstList(t, lang.English, "annual",
		"Ada Reed, Chair", "Ben Holt, Secretary", "Cy Marsh, Treasurer", "Gus Pike")
	pasteMembers(s.Choose(text.MembersList), strings.ReplaceAll(rows, "|", "\n"))
	return s
}

// wantOffices fails the test unless want lists the members' offices, and then the chair and the secretary.
func wantOffices(s *story.Story, want string) {
	s.T.Helper()
	var offices, officers []string
	for _, u := range s.M().Units {
		if u.Representative.Office != "" {
			offices = append(offices, u.Name+": "+u.Representative.Office)
		}
	}
	for _, o := range append(s.M().With(meeting.Chair), s.M().With(meeting.Secretary)...) {
		officers = append(officers, o.Person.Name)
	}

	got := strings.Join(offices, ", ") + "; " + strings.Join(officers, ", ")
	s.Assert(got == want, "the offices are %q, want %q", got, want)
}

func TestNewerList_MovesOfficeToSuccessor(t *testing.T) {
	t.Parallel()
	for _, c := range seeded.Sample([]struct{ rows, preview, want string }{
		{
			"Ivy Stone, Chair|Ada Reed|Ben Holt|Cy Marsh|Gus Pike",
			"Ada Reed is no longer the Chair. Ivy Stone will chair.",
			"Ben Holt: Secretary, Cy Marsh: Treasurer, Ivy Stone: Chair; Ivy Stone, Ben Holt",
		},
		{
			"Ada Reed, Secretary|Ben Holt, Chair",
			"Ben Holt will chair.",
			"Ada Reed: Secretary, Ben Holt: Chair, Cy Marsh: Treasurer; Ben Holt, Ada Reed",
		},
		{
			"Cy Marsh|Gus Pike, Hon. Treasurer",
			"Cy Marsh is no longer the Treasurer.",
			"Ada Reed: Chair, Ben Holt: Secretary, Gus Pike: Hon. Treasurer; Ada Reed, Ben Holt",
		},
		{
			"Cy Marsh|Gus Pike, Treasurer",
			"Cy Marsh is no longer the Treasurer.",
			"Ada Reed: Chair, Ben Holt: Secretary, Gus Pike: Treasurer; Ada Reed, Ben Holt",
		},
	}) {
		s := submitNewerList(t, c.rows)
		s.WantWrapped(c.preview)
		wantOffices(s, firstOffices)
		wantOffices(s.ConfirmRows(), c.want)
		wantOffices(s.Press("ctrl+z"), firstOffices)
	}
}

func TestNewerList_MovesOfficeOfMissingMemberWhoIsKept(t *testing.T) {
	s := answerAndWait(submitNewerList(t, "Gus Pike, Chairman|Ben Holt|Cy Marsh"), "keep")
	wantOffices(s.ConfirmRows(), "Ben Holt: Secretary, Cy Marsh: Treasurer, Gus Pike: Chairman; Gus Pike, Ben Holt")
}

func TestNewerList_MovesChairButNotBoardChairOrJob(t *testing.T) {
	s := submitFirstList(t, lang.English, "annual",
		"Ada Reed, Chair", "Ben Holt, Teacher", "Cy Marsh, Board Chair", "Gus Pike").Press("f4")
	pasteMembers(s.Choose(text.MembersList), "Ada Reed\nBen Holt\nCy Marsh\nGus Pike, Chair\nIvy Stone, Teacher")
	wantOffices(s.ConfirmRows(),
		"Ben Holt: Teacher, Cy Marsh: Board Chair, Gus Pike: Chair, Ivy Stone: Teacher; Gus Pike")
}

func TestNewerList_MayAddSecondHolder(t *testing.T) {
	for rows, office := range map[string]string{
		"Ivy Stone, Secretary":                     "Secretary",
		"Ben Holt, Secretary|Ivy Stone, Secretary": "Secretary",
		"Ivy Stone, Treasurer":                     "Treasurer",
		"Ada Reed|Ivy Stone, Board Chair":          "Board Chair",
	} {
		want := strings.Replace(firstOffices, ";", ", Ivy Stone: "+office+";", 1)
		wantOffices(submitNewerList(t, rows).ConfirmRows(), want)
	}
}
