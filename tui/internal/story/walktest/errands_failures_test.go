package walktest_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

func failingBackups(err error) action { return func(s *story.Story) { s.Backend.BackupErr = err } }

// failureErrands returns the errands in which a disk, a USB stick, the network or the program fails.
func failureErrands(t *testing.T) []scenario {
	begun := story.Begun(5, 5)
	failing := func(failures ...story.Failure) action { return func(s *story.Story) { s.Backend.Fail(failures...) } }
	works, fails := story.Failure{}, story.Failure{Err: story.ErrDisk}
	longError := errors.New(strings.Repeat("the stick is full ", 20))

	panicking := func(s *story.Story) {
		s.Send(ui.OpenDialog{Dialog: dialog.NewConfirm("", nil, "", request.Call(func() { panic("injected") }))})
		s.Press("enter")
	}
	stalling := func(s *story.Story) {
		s.WithTimers().Show(ui.AttendanceScreen).HoldCommands()
		s.Press("ctrl+o", "space").AllowNewCommands()
		s.Pause(10 * time.Second)
	}
	withStick := func(s *story.Story) {
		s.WithTimers(func(o *tui.Options) { o.Stick = doubtfulStick{} }).Pause(2 * time.Second)
	}
	inCluster := func(outage error, notices ...error) action {
		return func(s *story.Story) {
			c := &cluster{PeerBackend: &storytest.PeerBackend{Backend: s.Backend, Name: "a"}, notices: notices}
			*s = *storytest.StartMachine(s.T, s.Clock, c.PeerBackend, c.install).Story
			c.Outage = outage
		}
	}

	return []scenario{
		errand("tui.showWarnings", begun).with(func(o *tui.Options) { o.Warnings = []error{story.ErrDisk} }),
		errand("tui.runAction", signed(t, begun), pressing("f5")),
		errand("tui.addOpenFileHandlers", signed(t, begun), openingText("Báo cáo tổng kết", report)),
		errand("tui.reportRejectedPaste", begun, pressing("f5"), pasting(strings.Repeat("a", 2*editor.MaxPaste))),
		errand("tui.guardCommand", begun, panicking).with(func(o *tui.Options) { o.OnPanic = func(error, []byte) {} }),
		errand("tui.wrapToLeaveMeeting", begun, pressing("space"), failing(works, fails), pressing("// gọi lại"),
			giving(text.HomeName)),
		errand("tui.trackPeerDialogs", begun, inCluster(nil, story.ErrDisk)),
		errand("saving.goOfflineQuestion", begun, inCluster(storytest.ErrUnreachable),
			pressing("space", report, "ctrl+s")),
		errand("saving.ReportFailure", begun, failing(fails), pressing("f4")),
		errand("saving.StopInput", story.Created(5), stalling),
		errand("stored.Save", begun, failingSettings, showing(ui.NominationsScreen), giving(text.NamedRuleSave),
			pressing("f4")),
		errand("setup.PhrasesAction", begun, func(s *story.Story) { s.Backend.PhrasesErr = story.ErrDisk },
			giving(text.PhrasesName)),
		errand("backups.reportResult", countedElection(), failingBackups(longError),
			inVote("ctrl+r", "enter", "enter")),
		errand("backups.askAboutDrives", begun).with(storytest.WithDrive),
		errand("backups.refuseLocation", begun, failingBackups(story.ErrDisk), pressing(dialog.YesKey)).
			with(storytest.WithDrive),
		errand("backups.ask", begun, withStick),
		errand("backups.resolve", begun, withStick, holding, pressing(dialog.YesKey)),
		errand("backups.finish", begun, withStick, pressing(dialog.YesKey)),
	}
}

// A doubtfulStick is a USB stick that cannot be read.
type doubtfulStick struct{}

func (doubtfulStick) Check(string) meeting.CopyStatus {
	return meeting.CopyStatus{State: meeting.CopyUnchecked}
}

func (doubtfulStick) Resolve(string, meeting.CopyStatus) (string, error) { return "", story.ErrDisk }

// A cluster is shared storage that has notices for the secretary, and a local copy.
type cluster struct {
	*storytest.PeerBackend
	notices   []error
	isOffline bool
}

func (c *cluster) install(o *tui.Options) { o.Peers, o.LocalCopy = c, c }

func (c *cluster) Notices() (notices []error) {
	notices, c.notices = c.notices, nil
	return notices
}

func (*cluster) IsUnreachable(err error) bool { return errors.Is(err, storytest.ErrUnreachable) }
func (c *cluster) GoOffline()                 { c.isOffline, c.Outage = true, nil }
func (c *cluster) Offline() bool              { return c.isOffline }
func (*cluster) LocalCopyPath() string        { return "copy.db" }

// A fullBackend cannot save its settings.
type fullBackend struct{ *story.Backend }

func (fullBackend) SaveSetting(string, []byte) error { return story.ErrDisk }

func failingSettings(s *story.Story) { s.Run(fullBackend{s.Backend}, plainOptions(s)) }
