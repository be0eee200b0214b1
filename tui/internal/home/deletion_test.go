package home_test

import (
	"slices"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestAMeetingIsDeletedByItsNameAfterABackup(t *testing.T) {
	s := story.On(t, story.Years())
	before := len(s.Desk.Records["2020-thu"])
	s.Press("down", "delete")
	s.Want("Hội nghị tổng kết thi đua năm 2020", "16 việc đã ghi, 1 quyết định", "backups cạnh thuky.db")
	s.That(before == 16 && len(s.Desk.Backups) == 0, "it has %d events, and the backups are %v", before, s.Desk.Backups)
	for _, wrong := range []string{
		"", "Cụm thi đua số 2", "hoi nghi tong ket thi dua nam 2020", "Hội nghị tổng kết thi đua năm 2019", "2020",
	} {
		s.Press("ctrl+u")
		s.Type(wrong)
		s.Press("enter")
		s.Says(text.DeleteWrong)
	}
	s.That(len(s.Ids()) == 3 && len(s.Desk.Backups) == 0, "%v is left after wrong names, backups %v", s.Ids(),
		s.Desk.Backups)
	s.Press("ctrl+u", "HỘI NGHỊ  tổng kết thi đua năm 2020 ", "enter")
	s.Says(text.DeletedName)
	s.Want("nhà/backups/thuky-000007-deleting.db", "archive 2020-thu --out",
		`thuky --db "thuky.db" restore 2020-thu.jsonl`)
	s.That(slices.Equal(s.Ids(), []string{"2019-thu", "2021-thu"}) && slices.Equal(s.Desk.Backups,
		[]string{"deleting"}),
		"%v is left, backups %v", s.Ids(), s.Desk.Backups)
	s.Press("esc")
	s.WantNot("Hội nghị tổng kết thi đua năm 2020")
	s.Row("Hội nghị tổng kết thi đua năm 2019", "▸")
}

func TestTheClustersNameWillDo(t *testing.T) {
	s := story.On(t, story.Years()).Press("delete", "cụm thi đua số 1", "enter", "esc")
	s.That(slices.Equal(s.Ids(), []string{"2019-thu", "2020-thu"}), "%v is left", s.Ids())
}

func TestADeletionIsLeft(t *testing.T) {
	s := story.On(t, story.Years()).Press("delete", "Cụm thi đua số 1", "esc")
	s.Says(text.HomeMotto)
	s.That(len(s.Ids()) == 3, "%v is left", s.Ids())
}

func TestAMeetingThatRunsIsAskedForLikeAnyOther(t *testing.T) {
	s := story.On(t, story.Begun(5, 5), story.Unnamed)
	s.Desk.Held(t, "2021-a", s.Watch, story.Created(6)...)
	s.Find("danh sach hoi nghi")
	s.Press("delete")
	s.Says(text.DeleteState, 2020, text.States["running"][lang.Vietnamese])
	s.Press("Cụm thi đua số 1", "enter", "esc")
	s.That(slices.Equal(s.Ids(), []string{"2021-a"}), "%v is left", s.Ids())
}

func TestWithoutABackupNothingIsDeleted(t *testing.T) {
	s := story.On(t, story.Years())
	s.Desk.BackupErr = story.ErrDisk
	s.Press("delete", "Cụm thi đua số 1", "enter")
	s.Says(text.Failed)
	s.Want(story.ErrDisk.Error())
	s.That(len(s.Ids()) == 3, "%v is left", s.Ids())
	s.Press("esc")
	s.Want("Hội nghị tổng kết thi đua năm 2019")
}

func TestNothingElseIsDoneDuringADeletion(t *testing.T) {
	s := story.On(t, story.Years()).Press("delete", "Cụm thi đua số 1")
	s.HoldCommands()
	s.Press("enter")
	s.Says(text.DeleteUnder)
	s.Press("esc", "enter", "down", "ctrl+f", "x")
	s.Says(text.DeleteUnder)
	s.ReleaseCommands()
	s.Says(text.DeletedName)
	s.That(len(s.Ids()) == 2, "%v is left", s.Ids())
}

// What is under the cursor is read first; whoever has gone on meanwhile is not asked about it any more.
func TestAQuestionThatComesTooLateIsNotAsked(t *testing.T) {
	s := story.On(t, story.Years())
	s.HoldCommands()
	s.Press("delete")
	s.Says(text.MeetingReading)
	s.Press("f1")
	s.ReleaseCommands()
	s.Says(text.HelpTitle)
	s.WantNot(story.Cut(text.DeleteForGood[lang.Vietnamese], 20))
}

func TestWhatCannotBeReadIsNotDeleted(t *testing.T) {
	s := story.On(t, story.Years())
	s.Desk.Records["2021-thu"][0].Kind = "created/9"
	s.Press("delete")
	s.Says(text.Failed)
	s.That(len(s.Ids()) == 3, "%v is left", s.Ids())
}

func TestARehearsalDeletesNothing(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	s.Find("dien tap")
	s.Press("f2", "xoa hoi nghi")
	s.WantNot(text.Capitalise(text.DeleteName[lang.Vietnamese]))
	s.Press("esc", "1", "delete")
	s.That(len(s.Ids()) == 1 && len(s.Desk.Backups) == 0, "something was deleted")
}
