package command

import (
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestVerify_ListsSlipThatHasNoReason(t *testing.T) {
	h := storytest.ElectionAgenda(t, lang.English).Begin(1)
	h.Record(storytest.RoofMotion(meeting.ShowOfHands, false), storytest.ForAndAgainst(9, 3)).Declare("r1")
	draft := revise.New(h.M, "")
	draft.Entries[draft.First(revise.Is[meeting.TotalsEntered])].Body = storytest.ForAndAgainst(10, 2)
	revised, err := draft.Build()
	fixture.Must(t, err)

	var events []meeting.Event
	for _, step := range h.Record(revised).M.Trail() {
		events = append(events, step.Event)
	}
	path := filepath.Join(t.TempDir(), "slip.jsonl")
	fixture.Must(t, archive.WriteFile(path, story.MeetingID, events))

	var out strings.Builder
	if status := Run([]string{"--lang", "en", "verify", path}, &out, &out); status != exitOK {
		t.Errorf("the status is %d", status)
	}
	storytest.WantText(t, out.String(), "Results affected:", storytest.Roof, "!Reason", "!outcome changed")
}
