package console_test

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
	s := story.Open(t, story.Counting(5, 5, 2, "a-", "a-", "a-", "a-", "a-")).Press("5", "enter")
	s.Declare()
	s.Assert(slices.Equal(s.Backend.Backups, []string{"declared"}), "the backups are %v", s.Backend.Backups)
	s.Backend.BackupErr = story.ErrDisk
	s.Press("f8", "enter")
	s.Assert(slices.Equal(s.Backend.Backups, []string{"declared", "adjourned"}), "the backups are %v",
		s.Backend.Backups)
	s.WantText(text.StatusEnded, "14:02")
	s.Want("chưa sao lưu được")
}

// A long error must not be truncated, because the remedy comes at its end.
func TestBackup_ShowsLongErrorInFull(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 2, "a-", "a-", "a-", "a-", "a-")).Press("5", "enter")
	s.Backend.BackupErr = fmt.Errorf("không thấy nơi sao lưu thứ hai %s: %w", strings.Repeat("/thư mục", 20),
		errors.New("cắm lại USB"))
	s.Declare()
	s.WantText(text.BackupTitle)
	s.Want("cắm lại USB")
	s.Press("esc")
	s.WantNot("cắm lại USB")
	s.Want(text.Unbacked[lang.Vietnamese]) // stays until a backup succeeds
	s.Backend.BackupErr = nil
	s.Find("noi sao luu")
	s.Fill("/media/usb")
	s.Press("1")
	s.WantNot(text.Unbacked[lang.Vietnamese])
}

func TestSecondBackup_IsSetAndCleared(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("noi sao luu")
	s.Fill("/media/usb")
	s.Assert(string(s.Backend.Settings["backup-folder"]) == "/media/usb" && len(s.Backend.Backups) == 1,
		"the settings are %q, the backups %v", s.Backend.Settings, s.Backend.Backups)
	s.Find("noi sao luu")
	s.Want("/media/usb")
	s.Fill("")
	s.Assert(len(s.Backend.Settings["backup-folder"]) == 0 && len(s.Backend.Backups) == 1, "the location is still set")
}
