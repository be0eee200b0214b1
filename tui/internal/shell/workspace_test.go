package shell_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/search"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/workspace"
)

func TestStartEditingMinutes_ReturnsToScreenWithoutEditor(t *testing.T) {
	d := openDesk(newMeeting(t, meeting.ItemBegun{Item: "roof"}), nil)
	d.Switch(ui.DecisionsScreen, "")
	d.StartEditingMinutes(d.PlaceForTyping(d.Context()))
	if !d.IsEditingMinutes() || d.Editor.SectionAtCursor() != meeting.ItemSection("roof") {
		t.Fatalf("screen %d is shown, with the cursor in %q", d.Index, d.Editor.SectionAtCursor())
	}
	d.Editor.StopEditing()
	d.ReturnToScreenBeforeEditor()
	if !d.Shows(ui.DecisionsScreen) {
		t.Errorf("screen %d is shown", d.Index)
	}
}

func TestPlaceForTyping_IsNeverPublicDuringConfidentialItem(t *testing.T) {
	d := openDesk(newMeeting(t, meeting.ItemBegun{Item: "staff"},
		meeting.ConfidentialitySet{Item: "staff", Confidential: true}), nil)
	d.Agenda.Seek(d.Meeting(), search.Finding{ID: "roof"})
	if got := d.PlaceForTyping(d.Context()).Section; got != meeting.ItemSection("staff") {
		t.Errorf("text goes to %q", got)
	}
}

func TestRestore_ShowsOnlyScreenThatDeviceHas(t *testing.T) {
	m := newMeeting(t, meeting.ItemBegun{Item: "roof"})
	saved := openDesk(m, nil)
	saved.Switch(ui.DecisionsScreen, "")
	devices := map[int]*workspace.Device{ui.DecisionsScreen: nil, ui.VoteScreen: {Role: meeting.TellerSeat}}
	for want, device := range devices {
		d := openDesk(m, device)
		d.Restore(saved.Position(), saved.EncodeIntros(false))
		if !d.Shows(want) {
			t.Errorf("the station %v shows screen %d, want %d", device, d.Index, want)
		}
	}
}
