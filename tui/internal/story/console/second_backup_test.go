package console_test

import (
	"slices"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestProposeDrive_AsksOnce(t *testing.T) {
	for _, bodies := range [][]meeting.Body{story.Created(5), story.Begun(5, 5)} {
		s := story.Open(t, bodies, storytest.WithDrive)
		s.WantText(text.DriveLine, `E:\thuky`)
		s.Press("esc")
		s.Restart(storytest.WithDrive)
		s.WantNot(text.DriveTitle[lang.Vietnamese])

		delete(s.Backend.Settings, "drive-proposed")
		s.Restart(storytest.WithDrive)
		s.Press("ctrl+y")
		s.Assert(string(s.Backend.Settings["backup-folder"]) == `E:\thuky`, "the second backup location is %q",
			s.Backend.Settings["backup-folder"])
		s.Assert(slices.Equal(s.Backend.Backups, []string{"place"}), "%v", s.Backend.Backups)
		delete(s.Backend.Settings, "drive-proposed")
		s.Restart(storytest.WithDrive)
		s.WantNot(text.DriveTitle[lang.Vietnamese]) // a location is already set
	}
}

func TestProposeDrive_WaitsUntilDistantMeetingBegins(t *testing.T) {
	later := story.WithSetup(story.Created(5), func(s *meeting.Setup) { s.Info.Start = s.Info.Start.AddDate(0, 1, 0) })
	s := story.Open(t, later, storytest.WithDrive)
	s.WantNot(text.DriveTitle[lang.Vietnamese])
	s.Press("enter")
	s.WantText(text.DriveTitle)
}

func TestSecondBackup_WarnsWhileBehind(t *testing.T) {
	var behind time.Time
	s := story.Open(t, story.Begun(5, 5), func(o *tui.Options) {
		o.BackupBehindSince = func() time.Time { return behind }
	})
	behind = s.Now()
	s.Press("down")
	s.WantText(text.StandbyBehind, behind.In(meeting.Zone).Format("15:04"))
	s.Press("ctrl+q")
	s.WantRow(text.QuitBehind[lang.Vietnamese], "Nơi sao lưu thứ hai chưa được")
	s.Press("esc")
	behind = time.Time{}
	s.Press("down")
	s.WantNot(text.StandbyBehind.In(lang.Vietnamese, "14:00"))
}

// The question names the last event. If the records have diverged, it says
// where, and how many events each has added.
func TestTakeOver_ContinuesRunningMeeting(t *testing.T) {
	from := story.Open(t, story.Counting(5, 5, 2, "a-", "-b")).Backend
	take := func(o *tui.Options) { o.MeetingID, o.ImportFiles = "", []string{"USB/" + story.MeetingID + ".thuky"} }
	s := story.Open(t, nil)
	s.Backend.Handovers = from.Records
	s.Restart(take)
	s.WantText(text.GoOnTitle)
	s.Want("Ghi phiếu 2: Cờ thi đua Ngành ·")
	s.Press("enter")
	s.Want("Đang nhập phiếu số 3")

	s.Backend.Diverged = &meeting.ApartError{Shared: s.Backend.EventCount() - 1, Here: 1, There: 12}
	s.Restart(take)
	s.Want("sau việc này: Ghi phiếu 1: Cờ thi đua Ngành ·", "thêm 12 bản ghi, bản kia thêm 1")
}

func TestTakeOver_ContinuesUnsignedMinutes(t *testing.T) {
	s := story.Open(t, nil)
	s.Backend.Handovers = story.Open(t, append(story.Begun(3, 3), meeting.Closed{Draft: true})).Backend.Records
	s.Restart(func(o *tui.Options) { o.MeetingID, o.ImportFiles = "", []string{"USB/" + story.MeetingID + ".thuky"} })
	s.WantText(text.GoOnTitle)
}

// divergingBackend reports that every imported file but the first has diverged.
type divergingBackend struct{ *story.Backend }

func (d divergingBackend) TakeOver(path string) (string, error) {
	id, err := d.Backend.TakeOver(path)
	if id != story.MeetingID {
		return id, &meeting.ApartError{Shared: 1, Here: 1, There: 2}
	}
	return id, err
}

// One question says which record Enter opens, and the list shows the last event
// of each.
func TestTakeOver_DistinguishesDivergedRecords(t *testing.T) {
	for _, key := range []string{"enter", "esc"} {
		s := story.Open(t, nil)
		counted := func(papers ...string) []meeting.Event {
			return story.Open(t, story.Counting(5, 5, 2, papers...)).Backend.Records[story.MeetingID]
		}
		s.Backend.Handovers[story.MeetingID] = counted("a-")
		s.Backend.Handovers[story.MeetingID+"-2"] = counted("-b", "-b")
		s.Run(divergingBackend{s.Backend}, tui.Options{
			Now: s.Now, Theme: "dark", ImportFiles: []string{story.MeetingID + ".thuky", story.MeetingID + "-2.thuky"},
		})
		s.Want("Enter để họp tiếp bản này (ghi sau cùng: Ghi phiếu 2")
		s.WantNot("máy này có thêm")
		s.Press(key)
		if key == "enter" {
			s.Want("Đang nhập phiếu số 3")
			continue
		}
		s.WantNot(text.GoOnTitle[lang.Vietnamese])
		s.Want("Ghi phiếu 1", "Ghi phiếu 2")
		s.Resize(140, 40)
		s.Want("Ghi phiếu 1: Cờ thi đua Ngành · 14:0", "Ghi phiếu 2: Cờ thi đua Ngành · 14:0")
	}
}
