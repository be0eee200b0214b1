package console_test

import (
	"testing"
	"time"

	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A status message hides the warning on the status line, and each ballot paper
// causes one.
func TestHeader_SaysThatStickIsBehindDuringCount(t *testing.T) {
	var behind time.Time
	lagging := func(o *tui.Options) { o.BackupBehindSince = func() time.Time { return behind } }
	s := story.Open(t, story.Counting(5, 5, 2, "a-"), lagging)
	s.Show(ui.VoteScreen).Press("enter")
	behind = s.Now()
	s.EnterPapers("1")
	s.WantText(text.StickBehindBadge)
	s.WantText(text.AllSaved)
	behind = time.Time{}
	s.Press("down")
	s.WantNot(text.StickBehindBadge[lang.Vietnamese])
}

func TestSecondBackup_ReturnsFormIfTestFails(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Backend.Settings["backup-folder"] = []byte("/old")
	s.Backend.BackupErr = story.ErrDisk
	s.Find("noi sao luu")
	s.Fill("/mistyped")
	s.WantText(text.BackupRefused)
	s.WantText(text.BackupStays, "/old")
	s.Press("esc")
	s.Want("/mistyped")
}

func TestProposeDrive_OffersNextDriveIfTestFails(t *testing.T) {
	drives := func(o *tui.Options) { o.RemovableDrives = func() []string { return []string{`E:\thuky`, `F:\thuky`} } }
	s := story.Open(t, story.Begun(5, 5), drives)
	s.Backend.BackupErr = story.ErrDisk
	s.Press("ctrl+y")
	s.WantText(text.BackupRefused)
	s.Backend.BackupErr = nil
	s.Press("esc")
	s.WantText(text.DriveLine, `F:\thuky`)
	s.Press("ctrl+y")
	got := string(s.Backend.Settings["backup-folder"])
	s.Assert(got == `F:\thuky`, "the second backup location is %q", got)
}

func TestProposeDrive_OffersAgainIfNoDriveWorked(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5), storytest.WithDrive)
	s.Backend.BackupErr = story.ErrDisk
	s.Press("ctrl+y", "esc")
	s.Restart(storytest.WithDrive)
	s.WantText(text.DriveTitle)
}
