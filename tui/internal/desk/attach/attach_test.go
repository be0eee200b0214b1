package attach

import (
	"testing"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/request"
)

func TestDesk_IsBusyOnceCopyStarts(t *testing.T) {
	d := New(nil)
	begin, _ := d.start(wish{path: "a.pdf"})(&ui.Context{}).(request.UnlessReplaying)
	if d.IsBusy() {
		t.Error("a copy that a restart skips would count for ever")
	}

	begin()
	if !d.IsBusy() {
		t.Error("the running copy does not count")
	}
}
