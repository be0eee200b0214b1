package export_test

import (
	"bytes"
	"path/filepath"
	"slices"
	"testing"

	"thuky/data/archive"
	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
)

// targetMeeting returns the meeting in testdata/targets with the given name. It adds the choices
// that entering her agenda and list now stores, which those older records lack.
func targetMeeting(t *testing.T, name string) *meeting.Meeting {
	t.Helper()
	stored, err := archive.ReadFile(filepath.Join("testdata", "targets", name+".jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	m, err := meeting.Fold(stored.Events)
	if err != nil {
		t.Fatal(err)
	}
	choices := []meeting.Body{meeting.DefaultsMarked{Confirmed: []meeting.Default{meeting.DefaultTotal}}}
	switch name {
	case "conference": // the welcome and the break
		only := meeting.Slot{ProgrammeOnly: true}
		choices = append(choices, meeting.ProgrammeSet{
			Items: []meeting.ItemSlot{{Item: m.Items[0].ID, Slot: only}, {Item: m.Items[6].ID, Slot: only}},
		})
	case "agm":
		quorum := m.Items[0].NewItem
		quorum.Type = meeting.RollCall
		choices = append(choices, meeting.ItemChanged{NewItem: quorum})
	}
	steps, _, err := m.ValidateAll(choices, m.Head().At, "secretary")
	for i := 0; i < len(steps) && err == nil; i++ {
		err = m.ApplyValidated(steps[i])
	}
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func checkTarget(t *testing.T, name string, d paper.Document) {
	t.Helper()
	var got bytes.Buffer
	if err := export.Markdown(&got, d); err != nil {
		t.Fatal(err)
	}
	checkGolden(t, "targets/"+name+".md", got.Bytes())
}

// Models held these meetings, and their people and words are made up.
func TestConciseMinutes_PrintTheirTargets(t *testing.T) {
	for _, name := range []string{"agm", "block", "conference", "council", "party-cell", "staff"} {
		checkTarget(t, name, paper.Minutes(targetMeeting(t, name)))
	}
}

func TestTellersReports_PrintTheirTargets(t *testing.T) {
	for _, name := range []string{"club", "staff"} {
		checkTarget(t, name+"-count", paper.Counts(targetMeeting(t, name))[0])
	}
}

// Each passage is reworded as if an earlier release had generated other sentences for it.
func TestRewording_IsNotOutdatedByNewSentences(t *testing.T) {
	m := targetMeeting(t, "conference")
	var edit meeting.MinutesEdited
	for _, key := range []meeting.EntryKey{
		meeting.VoteKey(m.Rounds[0].ID), "head/attendance", "rule/" + meeting.EntryKey(m.Rounds[0].ID),
		meeting.DecisionListEntryKey(m.Heads.ID),
	} {
		wording := meeting.EntryWording{Lines: []string{"Lời của thư ký."}, Was: []string{"Câu cũ."}}
		edit.Entries = append(edit.Entries, meeting.EntryEdit{Key: key, EntryWording: wording})
	}
	steps, _, err := m.ValidateAll([]meeting.Body{edit}, m.Head().At, "secretary")
	if err != nil || m.ApplyValidated(steps[0]) != nil {
		t.Fatal(err)
	}
	sections := paper.MinutesSections(m)
	for _, reworded := range edit.Entries {
		_, e := minutes.FindEntry(sections, reworded.Key)
		if e == nil || len(e.Printed) == 0 || e.Warning != minutes.NoWarning || !slices.Equal(e.Lines, reworded.Lines) {
			t.Errorf("%s: got %+v, want her words without a warning", reworded.Key, e)
		}
	}
}
