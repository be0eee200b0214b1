package home_test

import (
	"slices"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestDelete_RequiresTitleAndMakesBackup(t *testing.T) {
	s := story.On(t, story.Years())
	before := len(s.Desk.Records["2020-thu"])
	s.Press("down", "delete")
	s.Want("Hội nghị tổng kết thi đua năm 2020", "16 việc đã ghi, 1 quyết định", "backups cạnh thuky.db")
	s.That(before == 16 && len(s.Desk.Backups) == 0,
		"the meeting has %d events, and the backups are %v", before, s.Desk.Backups)
	for _, wrong := range []string{
		"", "Cụm thi đua số 2", "hoi nghi tong ket thi dua nam 2020", "Hội nghị tổng kết thi đua năm 2019", "2020",
	} {
		s.Press("ctrl+u")
		s.Type(wrong)
		s.Press("enter")
		s.Says(text.DeleteWrong)
	}
	s.That(len(s.Ids()) == 3 && len(s.Desk.Backups) == 0,
		"after wrong names, the meetings are %v and the backups %v", s.Ids(), s.Desk.Backups)
	s.Press("ctrl+u", "HỘI NGHỊ  tổng kết thi đua năm 2020 ", "enter")
	s.Says(text.DeletedName)
	s.Want("nhà/backups/thuky-000007-deleting.db", "archive 2020-thu --out",
		`thuky --db "thuky.db" restore 2020-thu.jsonl`)
	s.That(slices.Equal(s.Ids(), []string{"2019-thu", "2021-thu"}), "the remaining meetings are %v", s.Ids())
	s.That(slices.Equal(s.Desk.Backups, []string{"deleting"}), "the backups are %v", s.Desk.Backups)
	s.Press("esc")
	s.WantNot("Hội nghị tổng kết thi đua năm 2020")
	s.Row("Hội nghị tổng kết thi đua năm 2019", "▸")
}

func TestDelete_AcceptsOrganisationName(t *testing.T) {
	s := story.On(t, story.Years()).Press("delete", "cụm thi đua số 1", "enter", "esc")
	s.That(slices.Equal(s.Ids(), []string{"2019-thu", "2020-thu"}), "the remaining meetings are %v", s.Ids())
}

func TestDelete_EscCancels(t *testing.T) {
	s := story.On(t, story.Years()).Press("delete", "Cụm thi đua số 1", "esc")
	s.Says(text.HomeMotto)
	s.That(len(s.Ids()) == 3, "the remaining meetings are %v", s.Ids())
}

func TestDelete_RunningMeeting(t *testing.T) {
	s := story.On(t, story.Begun(5, 5), story.Unnamed)
	s.Desk.Held(t, "2021-a", s.Watch, story.Created(6)...)
	s.Find("danh sach hoi nghi")
	s.Press("delete")
	s.Says(text.DeleteState, 2020, text.States["running"][lang.Vietnamese])
	s.Press("Cụm thi đua số 1", "enter", "esc")
	s.That(slices.Equal(s.Ids(), []string{"2021-a"}), "the remaining meetings are %v", s.Ids())
}

func TestDelete_AbortsIfBackupFails(t *testing.T) {
	s := story.On(t, story.Years())
	s.Desk.BackupErr = story.ErrDisk
	s.Press("delete", "Cụm thi đua số 1", "enter")
	s.Says(text.Failed)
	s.Want(story.ErrDisk.Error())
	s.That(len(s.Ids()) == 3, "the remaining meetings are %v", s.Ids())
	s.Press("esc")
	s.Want("Hội nghị tổng kết thi đua năm 2019")
}

func TestDelete_BlocksInputWhileRunning(t *testing.T) {
	s := story.On(t, story.Years()).Press("delete", "Cụm thi đua số 1")
	s.HoldCommands()
	s.Press("enter")
	s.Says(text.DeleteUnder)
	s.Press("esc", "enter", "down", "ctrl+f", "x")
	s.Says(text.DeleteUnder)
	s.ReleaseCommands()
	s.Says(text.DeletedName)
	s.That(len(s.Ids()) == 2, "the remaining meetings are %v", s.Ids())
}

// The meeting is loaded before the confirmation opens. If the user has opened
// something else by then, the confirmation does not appear.
func TestDelete_DropsLateConfirmation(t *testing.T) {
	s := story.On(t, story.Years())
	s.HoldCommands()
	s.Press("delete")
	s.Says(text.MeetingReading)
	s.Press("f1")
	s.ReleaseCommands()
	s.Says(text.HelpTitle)
	s.WantNot(story.Cut(text.DeleteForGood[lang.Vietnamese], 20))
}

func TestDelete_RefusesUnreadableMeeting(t *testing.T) {
	s := story.On(t, story.Years())
	s.Desk.Records["2021-thu"][0].Kind = "created/9"
	s.Press("delete")
	s.Says(text.Failed)
	s.That(len(s.Ids()) == 3, "the remaining meetings are %v", s.Ids())
}

func TestDelete_UnavailableInRehearsal(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	s.Find("dien tap")
	s.Press("f2", "xoa hoi nghi")
	s.WantNot(text.Capitalise(text.DeleteName[lang.Vietnamese]))
	s.Press("esc", "1", "delete")
	s.That(len(s.Ids()) == 1 && len(s.Desk.Backups) == 0, "something was deleted")
}
