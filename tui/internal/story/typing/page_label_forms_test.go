package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story/storytest"
)

func TestPage_ReadsAttendanceInOtherForms(t *testing.T) {
	for lines, want := range map[string]int{
		"- Thư ký: Bà Đỗ Thị Mai\nThành phần tham dự:\n- Đỗ Thị Mai\n- Vũ Đình Khoa\n- Hà Văn Lộc": 3,
		"Councillors present: Alma Reed, Boris Quill\nPublic present: Cleo Marsh":                  2,
		"| Chair: | Alma Reed |\n| Present: | Alma Reed, Boris Quill":                              2,
	} {
		s := storytest.TypeOnEmptyPage(t, lang.English, strings.Split(lines, "\n")...).Press("enter", "esc")
		s.Assert(storytest.LastMeeting(s).Present() == want, "%d are present, want %d", storytest.LastMeeting(s).
			Present(), want)
	}
}

func TestPage_ResolvedThatNeedsNoColon(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "Resolved that we buy kayaks.", "It leaks. RESOLVED that we wait.")
	made := storytest.LastMeeting(s.Press("esc")).Decisions
	s.Assert(len(made) == 2 && strings.HasSuffix(made[0].Text, "hat we buy kayaks."), "the decisions are %+v", made)
}

func TestNotes_ReadTableOfDetails(t *testing.T) {
	s := pasteNotes(t, "| Date: | 3 November 2020 |\n| Present: | Alma Reed, Boris Quill |\n# Roof\nIt leaks.")
	s.Press("enter").Want("3 November 2020")
	s.Assert(storytest.LastMeeting(s.Press("enter")).Present() == 2, "those present are not recorded")
}
