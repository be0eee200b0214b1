package revise_test

import (
	"bytes"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/ledger/revise"
)

func TestDraft_EditsLeaveRecordedPayloadsUnchanged(t *testing.T) {
	r := withCarriedMotion(t)
	d := revise.New(r.Meeting, "")
	if !d.Respell(strings.ToUpper) {
		t.Fatal("no name was respelt")
	}
	d.ReplaceID("bob", "robert")

	for _, s := range r.Trail() {
		now, err := meeting.EncodeBody(s.Body)
		r.must(err)
		if !bytes.Equal(now, s.Event.Body) {
			t.Errorf("event %d was %s, and is now %s", s.Event.Seq, s.Event.Body, now)
		}
	}
}
