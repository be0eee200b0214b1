package text

import (
	"testing"

	"thuky/meeting/paper"
)

// Every document type has a reason for being empty, except the minutes, which
// never are.
func TestEmptyDocumentReason_CoversEveryType(t *testing.T) {
	for _, k := range paper.Kinds() {
		if _, got := emptyDocumentTexts[k.Lack]; got == (k.Lack == paper.Nothing) {
			t.Errorf("%s: %v", k.Name, got)
		}
	}
	got := (&EmptyExportError{
		Documents: []string{"pledge"}, Empty: []paper.Kind{{Name: "pledge", Lack: paper.NoPledge}}, MeetingClosed: true,
	}).Error()
	if want := "There is nothing to export yet. Pledge: the pledge has no text."; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}
