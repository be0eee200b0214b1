package shell_test

import (
	"testing"
	"time"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/frame"
)

func TestStatus_NoticeOutlastsMessage(t *testing.T) {
	var line frame.Status
	now := time.Now()
	line.Warn(ui.Warn{Text: "Print again."}, now)
	line.ShowError("No.")
	line.Clear()
	lastsBriefly := line.HasNotice(now.Add(time.Second)) && !line.HasNotice(now.Add(time.Minute))
	if line.Text != "" || line.IsError || !lastsBriefly {
		t.Errorf("the line is %+v", line)
	}
}

func TestRetract_KeepsLaterMessage(t *testing.T) {
	var line frame.Status
	line.Show("Saved.")
	line.Retract("Reading…")
	if line.Text != "Saved." {
		t.Errorf("the message is %q", line.Text)
	}
}
