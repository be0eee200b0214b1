package tui_test

import (
	"testing"
	"time"

	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// A status message hides the warning on the status line, and each ballot paper
// causes one.
func TestHeader_SaysThatStickIsBehindDuringCount(t *testing.T) {
	var behind time.Time
	lagging := func(o *tui.Options) { o.Behind = func() time.Time { return behind } }
	s := story.On(t, story.Counting(5, 5, 2, "a-"), lagging)
	s.Press("5", "enter")
	behind = s.Now()
	s.Enter("1")
	s.Says(text.StickBehindBadge)
	s.Says(text.AllSaved)
	behind = time.Time{}
	s.Press("down")
	s.WantNot(text.StickBehindBadge[lang.Vietnamese])
}

func TestSecondBackup_ReturnsFormIfTestFails(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	s.Desk.Settings["backup-folder"] = []byte("/old")
	s.Desk.BackupErr = story.ErrDisk
	s.Find("noi sao luu")
	s.Fill("/mistyped")
	s.Says(text.BackupRefused)
	s.Says(text.BackupStays, "/old")
	s.Press("esc")
	s.Want("/mistyped")
}

func TestProposeDrive_OffersNextDriveIfTestFails(t *testing.T) {
	drives := func(o *tui.Options) { o.Places = func() []string { return []string{`E:\thuky`, `F:\thuky`} } }
	s := story.On(t, story.Begun(5, 5), drives)
	s.Desk.BackupErr = story.ErrDisk
	s.Press("enter")
	s.Says(text.BackupRefused)
	s.Desk.BackupErr = nil
	s.Press("esc")
	s.Says(text.DriveLine, `F:\thuky`)
	s.Press("enter")
	got := string(s.Desk.Settings["backup-folder"])
	s.That(got == `F:\thuky`, "the second backup location is %q", got)
}

func TestProposeDrive_OffersAgainIfNoDriveWorked(t *testing.T) {
	s := story.On(t, story.Begun(5, 5), withDrive)
	s.Desk.BackupErr = story.ErrDisk
	s.Press("enter", "esc")
	s.Restart(withDrive)
	s.Says(text.DriveTitle)
}
