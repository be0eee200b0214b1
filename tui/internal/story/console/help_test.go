package console_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestHelp_ListsAvailableKeys(t *testing.T) {
	s := story.Open(t, story.Created(5))
	for _, key := range []string{"f1", "?"} {
		s.Press(key)
		s.Resize(120, 68)
		s.Want("thuky.db")
		s.Press("right")
		s.WantText(text.HelpHere)
		s.WantText(text.HelpEverywhere)
		s.WantRow(name.Capitalise(text.ItemNote.Label[lang.Vietnamese]), "Space", "Ctrl+N")
		s.WantNot(name.Capitalise(text.UndoName.Label[lang.Vietnamese]), "F8") // neither can be used yet
		s.Press("esc")
		s.WantNot(text.HelpHere[lang.Vietnamese])
		s.Resize(80, 24)
	}
	s.Show(ui.AttendanceScreen).Sign("?").Press("right")
	s.Want(name.Capitalise(text.MarkRest.Label[lang.Vietnamese]))
	s.Resize(80, 20)
	s.Press("left", "end")
	s.Want("thuky.db")
	s.Press("down", "pgdown", "end", "up")
	s.WantNot("thuky.db") // scrolling past the end does not accumulate
}

func TestFooter_LabelsFollowMeetingState(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.Want("Enter " + text.MeetingOpen.Label[lang.Vietnamese])
	s.Press("enter").Resize(120, 30)
	s.Want("Enter "+text.HomeOpen.Label[lang.Vietnamese], "F5", "Shift+F5", "F1", "F2")
}

func TestMenu_IgnoresDiacritics(t *testing.T) {
	for typed, want := range map[string]lang.Text{
		"bo phieu":    text.VoteName,
		"BIỂU QUYẾT":  text.MotionOpen.Label,
		"diem danh":   text.AttendanceName,
		"ghi dien":    text.ItemNote.Label,
		"hoan tac":    text.UndoName.Label,
		"xuat bien":   text.ExportName.Label,
		"tieng anh":   text.LanguageName.Label,
		"dien tap":    text.RehearseName.Label,
		"thong tin":   text.InfoName.Label,
		"con lai co ": text.MarkRest.Label,
		"moi phat":    text.SpeechBegin.Label,
		"de cu":       text.Nominate.Label,
	} {
		left := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(1)}, Status: meeting.Left}
		s := story.Open(t, append(story.SpeakersQueued(), left)).Press("f2")
		s.Type(typed)
		list := strings.Split(s.Screen(), "\n")
		for i, l := range list {
			matches := strings.Contains(strings.ToLower(l), strings.ToLower(want[lang.Vietnamese]))
			if strings.Contains(l, "▸") && !matches {
				t.Errorf("%q finds %q first, not %q", typed, list[i], want[lang.Vietnamese])
			}
		}
	}
}

func TestMenu_SwitchesToScreenOfCommand(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("dang ky phat bieu")
	s.Press("thanh tra", "enter")
	s.Assert(len(s.M().Speeches) == 1, "nobody is in the queue")
	s.WantRow("Thanh tra Bộ", text.SpeechStates[meeting.SpeechQueuedUp][lang.Vietnamese])
	s.Restart()
	s.WantRow("Thanh tra Bộ", text.SpeechStates[meeting.SpeechQueuedUp][lang.Vietnamese]) // it reopens on that screen
}

func TestMenu_ExplainsDisabledCommand(t *testing.T) {
	s := story.Open(t, story.Created(5)).Press("f2", "be mac")
	s.WantError(meeting.ErrNotRunning)
	s.WantNoEvents(func() { s.Press("enter") })
	s.Want("! ")
	s.Press("esc", "f2", "xyzzy")
	s.WantText(text.PickNone)
}

func TestUnboundKey_IsReported(t *testing.T) {
	s := story.Open(t, story.Created(5)).Press("ctrl+k")
	s.WantText(text.NoSuchKey, "Ctrl+K")
	s.Press("down")
	s.WantNot(text.NoSuchKey.In(lang.Vietnamese, "Ctrl+K"))
	s.Paste("dán vào đâu đó")
	s.WantNoEvents(func() { s.Press("f12", "ctrl+x", "ctrl+g") })
}

func TestLanguage_SwitchesOnCtrlL(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Want(text.AgendaName[lang.Vietnamese])
	s.Press("ctrl+l")
	s.Want(text.AgendaName[lang.English], text.AttendanceName[lang.English],
		"Enter "+text.HomeOpen.Label[lang.English])
	s.Show(ui.MinutesScreen)
	s.Want("CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM", "BIÊN BẢN") // documents stay in Vietnamese
	s.Show(ui.AttendanceScreen).Press("ctrl+z")
	s.WantMessage(text.Undone.In(lang.English, "“attendance, present”: 5 members (Văn phòng Bộ"))
	s.Press("ctrl+l")
	s.Want(text.AgendaName[lang.Vietnamese])
}

func TestSmallWindow_ShowsWarningAndKeepsInput(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("space", "Diễn biến")
	s.Resize(59, 24)
	s.Want("60×18")
	s.Resize(60, 17)
	s.Want("60×18")
	s.Resize(60, 18)
	s.Want("Diễn biến")
	s.Press("ctrl+s")
	s.Assert(s.ItemText(0) == "Diễn biến", "the note is %q", s.ItemText(0))
}

func TestMenu_FindsTellers(t *testing.T) {
	s := story.Open(t, story.Begun(13, 12))
	s.Find("to kiem phieu")
	s.Want("Thêm " + text.Roles[meeting.HeadTeller][lang.Vietnamese])
}

// The label of undo includes the last action's name, so a search matches both.
func TestMenu_NeverListsUndoFirst(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.Find("thong tin")
	s.Fill("Hội nghị khác")
	s.Assert(s.M().Info.Title == "Hội nghị khác", "the title is %q", s.M().Info.Title)
	s.Press("f2", "thong tin")
	s.WantRow("Ctrl+Z", "Hoàn tác") // it is found
	s.Press("enter")
	s.WantRow("▸ "+text.NewTitleLabel[lang.Vietnamese], "Hội nghị khác")
	s.Press("esc", story.Show(ui.AttendanceScreen), "f2", "don vi")
	s.Assert(!strings.Contains(s.LineWith("│ ▸ "), "Del"), "a deleting command is listed first")
}

func TestHelp_OpensOverFormAndKeepsInput(t *testing.T) {
	s := story.Open(t, story.Created(5)).Press("+", "Chào cờ", "f1")
	s.WantText(text.HelpForm)
	s.Press("end").Want("Ctrl+S")
	s.Press("f1", ", hát Quốc ca", "ctrl+s")
	s.Assert(s.M().Items[1].Name == "Chào cờ, hát Quốc ca", "the item is %q", s.M().Items[1].Name)
	s.Press("f2", "f1")
	s.WantText(text.HelpPick)
	s.Press("esc")
	s.WantText(text.PickType)
}

func TestKeys_DoNotConflictWithGlobalKeys(t *testing.T) {
	t.Parallel()
	for _, v := range seeded.Sample(story.Scenarios()) {
		clashes := v.Open(t, lang.Vietnamese).App.Controls().ConflictingKeys()
		// Ctrl+O opens a file only where a screen has no use for it.
		clashes = slices.DeleteFunc(clashes, func(key string) bool { return key == "ctrl+o" })
		if v.Name == "scores-none" { // 8 would only open this screen again, so it starts a score
			clashes = slices.DeleteFunc(clashes, func(key string) bool { return key == "8" })
		}
		if v.Name == "agenda-planned" { // until the meeting opens, these add rows instead of starting business
			clashes = slices.DeleteFunc(clashes, func(key string) bool {
				return slices.Contains([]string{"f5", "shift+f5", "f6"}, key)
			})
		}
		if v.Name == "agenda-note" { // the editor uses these as any text editor does
			clashes = slices.DeleteFunc(clashes, func(key string) bool {
				return slices.Contains([]string{"tab", "shift+tab", "ctrl+c"}, key)
			})
		}
		if len(clashes) > 0 {
			t.Errorf("%s: %q are both screen keys and global keys", v.Name, clashes)
		}
	}
}

func TestMenu_SearchByTopicRecordsNothing(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Begun(5, 5)).Show(ui.AttendanceScreen).Press("space").Show(ui.AgendaScreen)
	s.WantNoEvents(func() { s.Find("attend") })
	s.WantTab("Members")
	s.Press("f2", "mark")
	s.Want("Mark all others present")
	s.Assert(!strings.Contains(s.LineWith("│ ▸ "), "Mark all others"), "a recording command is listed first")
	s.WantNoEvents(func() { s.Press("enter") })
	s.Press("esc", "esc")
	s.WantNoEvents(func() { s.Find("present to") })
}

func TestMenu_PreselectsSearchedRole(t *testing.T) {
	for typed, role := range map[string]meeting.Role{
		"tổ kiểm phiếu":         meeting.HeadTeller,
		"thu ky":                meeting.Secretary,
		"chủ trì":               meeting.Chair,
		"thanh vien kiem phieu": meeting.Teller,
	} {
		s := story.Open(t, storytest.MeetingOfPeople("Nguyễn Thị Hoa", "Hoàng Minh Long", "Trần Thu Hà", "Lê Hà",
			"Vũ Yến"))
		s.Find(typed)
		s.Press("vu yen", "ctrl+s")
		o := s.M().Officers
		s.Assert(len(o) == 1 && o[0].Role == role, "%q adds %+v", typed, o)
	}
}

func TestHelp_ShowsEveryKeyOfAnAction(t *testing.T) {
	s := storytest.OpenEditorIn(t, lang.English)
	s.Resize(80, 50)
	s.Press("f1", "right").WantRow("Copy, cut, paste", "Ctrl+C, Ctrl+X, Ctrl+V")
}
