package console_test

import (
	"slices"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestDelete_AsksAndMakesBackup(t *testing.T) {
	s := story.Open(t, story.ThreeYears())
	before := len(s.Backend.Records["2020-thu"])
	s.Press("down", "delete")
	s.Want("Hội nghị tổng kết thi đua năm 2020", "16 việc đã ghi, 1 quyết định", "backups cạnh thuky.db")
	s.Assert(before == 16 && len(s.Backend.Backups) == 0,
		"the meeting has %d events, and the backups are %v", before, s.Backend.Backups)
	s.Press("ctrl+y")
	s.WantText(text.DeletedName)
	s.Want("nhà/backups/thuky-000007-deleting.db", "archive 2020-thu --out",
		`thuky --db "thuky.db" restore 2020-thu.jsonl`)
	s.Assert(slices.Equal(s.MeetingIDs(), []string{"2019-thu", "2021-thu"}), "the remaining meetings are %v",
		s.MeetingIDs())
	s.Assert(slices.Equal(s.Backend.Backups, []string{"deleting"}), "the backups are %v", s.Backend.Backups)
	s.Press("esc")
	s.WantNot("2020  Hội nghị")
	s.Want("▸2019")
}

func TestDelete_EscCancels(t *testing.T) {
	s := story.Open(t, story.ThreeYears()).Press("delete", "esc")
	s.WantText(text.ActionsName)
	s.Assert(len(s.MeetingIDs()) == 3, "the remaining meetings are %v", s.MeetingIDs())
}

func TestDelete_RunningMeeting(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5), story.StartAtHome)
	s.Backend.Record(t, "2021-a", s.Clock, story.Created(6)...)
	s.Find("danh sach hoi nghi")
	s.Press("delete")
	s.WantText(text.DeleteState, 2020, text.States["running"][lang.Vietnamese])
	s.Press("ctrl+y", "esc")
	s.Assert(slices.Equal(s.MeetingIDs(), []string{"2021-a"}), "the remaining meetings are %v", s.MeetingIDs())
}

func TestDelete_AbortsIfBackupFails(t *testing.T) {
	s := story.Open(t, story.ThreeYears())
	s.Backend.BackupErr = story.ErrDisk
	s.Press("delete", "ctrl+y")
	s.WantText(text.Failed)
	s.Want(story.ErrDisk.Error())
	s.Assert(len(s.MeetingIDs()) == 3, "the remaining meetings are %v", s.MeetingIDs())
	s.Press("esc")
	s.Want("▸2021  Hội nghị")
}

func TestDelete_BlocksInputWhileRunning(t *testing.T) {
	s := story.Open(t, story.ThreeYears()).Press("delete")
	s.HoldCommands()
	s.Press("ctrl+y")
	s.WantText(text.DeleteUnder)
	s.Press("esc", "enter", "down", "ctrl+f", "x")
	s.WantText(text.DeleteUnder)
	s.ReleaseCommands()
	s.WantText(text.DeletedName)
	s.Assert(len(s.MeetingIDs()) == 2, "the remaining meetings are %v", s.MeetingIDs())
}

func TestDelete_RefusesUnreadableMeeting(t *testing.T) {
	s := story.Open(t, story.ThreeYears())
	s.Backend.Records["2021-thu"][0].Kind = "created/9"
	s.Press("delete")
	s.WantText(text.Failed)
	s.Assert(len(s.MeetingIDs()) == 3, "the remaining meetings are %v", s.MeetingIDs())
}

func TestDelete_UnavailableInRehearsal(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("dien tap")
	s.Press("f2", "xoa hoi nghi", "enter")
	s.WantText(text.MenuNeedsStartScreen)
	s.Press("esc", story.Show(ui.AgendaScreen), "delete")
	s.Assert(len(s.MeetingIDs()) == 1 && len(s.Backend.Backups) == 0, "something was deleted")
}
