package console_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestMenu_FindsCommandsByEverydayWords(t *testing.T) {
	checkSearches(t, story.Begun(5, 5), map[lang.Text]*text.Command{
		{"nhập nhầm", "fix a wrong entry"}:             text.CorrectThis,
		{"bế mạc nhầm", "closed too early"}:            text.ReopenMeeting,
		{"xóa dữ liệu thử", "reset after practice"}:    text.ClearRehearsal,
		{"sai giờ", "wrong time"}:                      text.ClockWasWrong,
		{"sổ biên bản", "minute book"}:                 text.HomeName,
		{"chỉ tiêu", "seats"}:                          text.ElectionEdit,
		{"sửa biểu quyết", "correct the count"}:        text.CorrectThis,
		{"đến muộn", "someone arrived late"}:           text.MarkPresent,
		{"ai vắng", "take the register"}:               text.ScreenGo.With(text.AttendanceName),
		{"nghỉ giữa giờ", "coffee break"}:              text.SceneBreak,
		{"giới thiệu ứng viên", "put someone forward"}: text.Nominate,
		{"xin rút", "candidate pulled out"}:            text.NomineeWithdraw,
		{"bổ sung nội dung", "new topic"}:              text.ItemInsert,
		{"không làm mục này", "leave out this item"}:   text.SkipOrPostpone,
		{"bấm nhầm", "oops"}:                           text.UndoName,
		{"lưu ra word", "save as word"}:                text.ExportName,
		{"in biên bản", "print the minutes"}:           text.ExportName,
		{"họp xong", "finish the meeting"}:             text.CloseMeetingName,
		{"đổi phòng họp", "change venue"}:              text.InfoName,
		{"chiếu lên tivi", "show on the big screen"}:   text.RoomCover,
		{"lấy ý kiến giơ tay", "raise hands"}:          text.MotionOpen,
		{"mời phát biểu", "who is speaking next"}:      text.SpeechAdd,
		{"phân công nhiệm vụ", "give someone a task"}:  text.ActionAdd,
		{"giữ bí mật", "keep this secret"}:             text.ConfidentialName,
		{"them khach moi", "add a visitor"}:            text.GuestAdd,
		{"ban kiểm phiếu", "vote counters"}:            text.OfficerName.With(text.Roles[meeting.Teller]),
		{"đổi màu nền", "dark mode"}:                   text.ThemeName,
		{"soát lỗi chính tả", "check typos"}:           text.SpellingName,
		{"chép ra usb", "copy to flash drive"}:         text.SecondBackupName,
		{"chạy thử", "practice run"}:                   text.RehearseName,
		{"xem lại thao tác", "what did I change"}:      text.HistoryOpen,
		{"đổi tên mục", "rename agenda item"}:          text.RowEdit,
	})
}

func TestMenu_FindsCommandsOnStartScreen(t *testing.T) {
	checkSearches(t, story.Created(5), map[lang.Text]*text.Command{
		{"sao lưu dữ liệu", "make a backup"}:     text.SecondBackupName,
		{"tạo cuộc họp", "start a meeting"}:      text.HomeAdd,
		{"tìm biên bản cũ", "find old minutes"}:  text.SearchName,
		{"nối máy chiếu", "connect projector"}:   text.ProjectorChoose,
		{"xóa cuộc họp", "get rid of a meeting"}: text.DeleteName,
	}, story.StartAtHome)
}

// checkSearches checks that each search lists its command in the first three rows.
func checkSearches(
	t *testing.T, bodies []meeting.Body, searches map[lang.Text]*text.Command, options ...func(*tui.Options),
) {
	t.Helper()
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		checkSearchesIn(story.OpenIn(t, l, bodies, options...), l, searches)
	}
}

// checkSearchesIn is like checkSearches, for the story s in the language l.
func checkSearchesIn(s *story.Story, l lang.Lang, searches map[lang.Text]*text.Command) {
	s.T.Helper()
	s.Press("f2")
	for query, command := range searches {
		s.Press("ctrl+u").Paste(query[l])
		rows, want := s.Listed(), name.Capitalise(s.App.Controls().Frame().T(command.Label))
		rows = rows[:min(3, len(rows))]
		isWanted := func(row string) bool {
			undoes := command == text.UndoName && strings.HasPrefix(row, want)
			return undoes || strings.HasPrefix(row+":", want+":")
		}
		if !slices.ContainsFunc(rows, isWanted) {
			s.T.Errorf("%q finds %q, want %q", query[l], rows, want)
		}
	}
}

func TestMenu_GivesWayToUnavailableCommand(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Begun(5, 5))
	s.WantNoEvents(func() { s.Press("f2", "recount", "enter") })
	s.Want("Start a second count", text.MenuNeedsCount[lang.English])
	s = story.OpenIn(t, lang.English, story.Created(5), story.StartAtHome).Press("f2", "add guest", "enter")
	s.Want(text.MenuNeedsMeeting[lang.English])
}

func TestMenu_SetsBackupLocationOnStartScreen(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Created(5), story.StartAtHome)
	s.Press("f2", "backup", "enter", "stick", "enter")
	dir, _ := s.Backend.Setting("backup-folder")
	s.Assert(string(dir) == "stick", "the location is %q", dir)
}

func TestMenu_AsksBeforeRunningPartialMatch(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Created(5)).Press("down")
	s.WantNoEvents(func() { s.Find("reorder pizza") })
	s.Want("Press Enter again")
}

func TestMenu_FindsUndoAfterTyping(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Begun(5, 5)).Press("It rained.", "esc")
	s.Want("It rained.")
	s.Find("undo")
	s.WantNot("It rained.", "Menu")
}
