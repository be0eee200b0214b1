package console_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/desk/backups"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A successful backup is silent. A failure appears on the status line.
func TestBackup_RunsOnDeclarationAndClosing(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 2, "a-", "a-", "a-", "a-", "a-")).Show(ui.VoteScreen).Press("enter")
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
	s := story.Open(t, story.Counting(5, 5, 2, "a-", "a-", "a-", "a-", "a-")).Show(ui.VoteScreen).Press("enter")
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
	s.Show(ui.AgendaScreen)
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

func TestBackup_FollowsStatedResult(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "Present: Alma Reed (chair), Boris Quill", "# Equipment")
	s.Press("f5").Type("That we buy clocks")
	s.Assert(len(s.Backend.Backups) == 0, "typing made the backups %v", s.Backend.Backups)
	s.Press("f5", "=", "enter").Declare().Want("That we buy clocks. Agreed.")
	s.Assert(slices.Equal(s.Backend.Backups, []string{"declared"}), "the backups are %v", s.Backend.Backups)
}

func TestMilestones_ChangeWithEveryKindOfResult(t *testing.T) {
	for name, change := range map[string]func(*meeting.Round){
		"a settled tie":      func(r *meeting.Round) { r.Settlement = &meeting.Settlement{Names: r.Verdict.Tied[:1]} },
		"a corrected figure": func(r *meeting.Round) { r.Verdict.Names[0].Agree++ },
		"a restated result":  func(r *meeting.Round) { r.Stated = &meeting.Statement{Word: meeting.WordAgreed} },
		"an annulled vote":   func(r *meeting.Round) { r.State = meeting.Void },
	} {
		m := storytest.BuildMeeting(t, story.Tied(t))
		r := m.Rounds[0]
		r.State = meeting.Declared
		r.Verdict, _ = r.Count()
		before := backups.MilestonesOf(m)
		unchanged := backups.MilestonesOf(m).BackupReason(before)
		change(r)
		if got := backups.MilestonesOf(m).BackupReason(before); got != "declared" || unchanged != "" {
			t.Errorf("the reason is %q before %s, and %q after it", unchanged, name, got)
		}
	}
}
