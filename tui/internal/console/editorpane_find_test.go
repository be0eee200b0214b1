package console_test

import (
	"testing"

	"thuky/meeting/lang"
)

func TestFind_ManagesWithoutAccents(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.Vietnamese).find("roof")
	s.Press("ctrl+f", "thanh phan tham du").Want("1 of 1")
	s.Press("tab").WantRow("Find", "Thành phần tham dự")
}

func TestFind_FailedSearchReturnsCursor(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English).find("nine")
	s.Press("ctrl+f", "Red Barnacle").Want("not found")
	s.Press("esc", "teen", "esc")
	s.wantOnce("nineteen holes")
}

func TestFind_EnterAfterSearchKeepsMatch(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English).find("nine holes")
	s.Press("enter", "esc")
	s.wantOnce("nine holes")
}

func TestReplace_KeepsSpaces(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English).find("roof")
	s.Press("ctrl+f", "+", "tab", " and ", "enter", "esc")
	s.Press("ctrl+f", "nine ", "tab", "six", "enter", "esc", "esc")
	s.wantOnce("has six holes, and needs salt and sand.")
}

func TestReplace_SaysThatListStillHasName(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.Vietnamese).typeOver("The ", "roof", "Ngô Thị Phỏng")
	s.Press("ctrl+f", "Phỏng", "tab", "Phóng", "enter").Want("the lists still have this name")
	s.Press("ctrl+a", "f4")
	s.wantNowhere("Phỏng")
}

func TestReplaceAll_UndoNamesBothSpellings(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.Press("ctrl+f", "Holt", "tab", "Hult", "ctrl+a", "f4")
	s.wantNowhere("Holt")
	s.Press("ctrl+z").Want("Ben Holt → Ben Hult")
	s.wantNowhere("Hult")
}

func TestReplaceAll_UndoNamesNobodyToRoom(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.Press("ctrl+f", "Holt", "tab", "Hult", "ctrl+a", "f4", "esc")
	s.Press("f2", "undo").Want("Ben Holt")
	s.Press("esc", "f9", "f2", "undo").Want("Undo")
	s.WantNot("Ben Holt")
}

func TestReplaceAll_KeepsBarIfNothingMatches(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English).find("roof")
	s.WantNoEvents(func() { s.Press("ctrl+f", "zebra", "tab", "horse", "ctrl+a", "enter", "esc", "esc") })
}
