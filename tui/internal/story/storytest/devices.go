package storytest

import (
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/internal/story"
)

// The answers of a terminal with and without images.
var (
	SixelImages = tea.ImageSupportMsg{Protocol: tea.ImageProtocolSixel, CellWidth: 10, CellHeight: 20}
	NoImages    = tea.ImageSupportMsg{Protocol: tea.ImageProtocolHalfBlocks, CellWidth: 10, CellHeight: 20}
)

// WithDrive is an option that simulates one removable drive.
func WithDrive(o *tui.Options) { o.RemovableDrives = func() []string { return []string{`E:\thuky`} } }

// StartDevice starts the program at a device with the given role.
func StartDevice(t testing.TB, d *story.Backend, now *story.Clock, role string) *story.Story {
	t.Helper()
	device := tui.Device{Role: role, Name: "Lan", ReconnectCode: "12345678"}
	s := &story.Story{T: t, Backend: d, Clock: now}
	s.Run(tui.NewDeviceBackend(d, device),
		tui.Options{MeetingID: story.MeetingID, Device: &device, Now: now.Now, Theme: "dark"})
	s.Resize(120, 40)
	return s
}

// DeviceViews returns the text of every screen that a new device with the
// given role can reach.
func DeviceViews(t testing.TB, d *story.Backend, now *story.Clock, role string) string {
	t.Helper()
	s := StartDevice(t, d, now, role)
	frame := s.View().Content
	for _, key := range []string{"tab", "f1", "right"} { // its other screen, and the help
		s.Press(key)
		frame += "\n" + s.View().Content
	}
	return ansi.Strip(frame)
}

// OnWindowsConsole starts the program as if on the Windows 10 console.
func OnWindowsConsole(t testing.TB, bodies []meeting.Body, options ...func(*tui.Options)) *story.Story {
	t.Helper()
	t.Setenv("THUKY_CONSOLE", "windows")
	s := &story.Story{T: t, Backend: story.NewBackend(), Clock: &story.Clock{}}
	s.Backend.AddMeetings(t, s.Clock, bodies...)
	s.Restart(append([]func(*tui.Options){s.ManualTimers}, options...)...)
	return s
}
