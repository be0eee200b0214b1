package tui_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// A successful backup is silent. A failure appears on the status line.
func TestBackup_RunsOnDeclarationAndClosing(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 2, "a-", "a-", "a-", "a-", "a-")).Press("5", "enter")
	s.Declare()
	s.That(slices.Equal(s.Desk.Backups, []string{"declared"}), "the backups are %v", s.Desk.Backups)
	s.Desk.BackupErr = story.ErrDisk
	s.Press("f8", "enter")
	s.That(slices.Equal(s.Desk.Backups, []string{"declared", "adjourned"}), "the backups are %v", s.Desk.Backups)
	s.Says(text.StatusEnded, "14:02")
	s.Want("chưa sao lưu được")
}

// A long error must not be truncated, because the remedy comes at its end.
func TestBackup_ShowsLongErrorInFull(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 2, "a-", "a-", "a-", "a-", "a-")).Press("5", "enter")
	s.Desk.BackupErr = fmt.Errorf("không thấy nơi sao lưu thứ hai %s: %w", strings.Repeat("/thư mục", 20),
		errors.New("cắm lại USB"))
	s.Declare()
	s.Says(text.BackupTitle)
	s.Want("cắm lại USB")
	s.Press("esc")
	s.WantNot("cắm lại USB")
	s.Want(text.Unbacked[lang.Vietnamese]) // stays until a backup succeeds
	s.Desk.BackupErr = nil
	s.Find("noi sao luu")
	s.Fill("/media/usb")
	s.Press("1")
	s.WantNot(text.Unbacked[lang.Vietnamese])
}

func TestSecondBackup_IsSetAndCleared(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	s.Find("noi sao luu")
	s.Fill("/media/usb")
	s.That(string(s.Desk.Settings["backup-folder"]) == "/media/usb" && len(s.Desk.Backups) == 1,
		"the settings are %q, the backups %v", s.Desk.Settings, s.Desk.Backups)
	s.Find("noi sao luu")
	s.Want("/media/usb")
	s.Fill("")
	s.That(len(s.Desk.Settings["backup-folder"]) == 0 && len(s.Desk.Backups) == 1, "the location is still set")
}
