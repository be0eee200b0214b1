package demo

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// foldWithSampleContent returns the demo r as the program opens it, starting from the events of load.
func foldWithSampleContent(t *testing.T, r Record, load func() ([]meeting.Event, error)) *meeting.Meeting {
	t.Helper()
	events, err := load()
	fixture.Must(t, err)
	events, err = r.AddSampleContentToDemo(events)
	fixture.Must(t, err)
	m, err := meeting.Fold(events)
	fixture.Must(t, err)
	return m
}

func TestPlannedDemo_HasNothingToUndo(t *testing.T) {
	for _, r := range []Record{Club, ID, Record(Conference(lang.English).ID())} {
		m := foldWithSampleContent(t, r, r.Planned)
		if step, err := m.LastAction(); !errors.Is(err, meeting.ErrNothingToUndo) {
			t.Errorf("%s: Ctrl+Z would undo %+v (error %v)", r, step, err)
		}
	}
}

func TestFinishedDemo_HasTheScoresThatItAttaches(t *testing.T) {
	for _, r := range []Record{ID, Record(Conference(lang.English).ID())} {
		m := foldWithSampleContent(t, r, r.Finished)
		if ranked := len(m.Ranking()); ranked != len(m.Units) || m.Info.Attached != "" {
			t.Errorf("%s: %d members have scores, and the typed attachments are %q", r, ranked, m.Info.Attached)
		}
	}
}

func TestFinishedDemo_IsSignedWithPresentWords(t *testing.T) {
	for _, r := range []Record{Club, ID, Record(Conference(lang.English).ID())} {
		m := foldWithSampleContent(t, r, r.Finished)
		if _, isStored := m.SignedText(); !isStored || !m.Signing.Equal(m.ClosedAt) {
			t.Errorf("%s: signed at %v, with stored text: %t", r, m.Signing, isStored)
		}
		if minutes := fmt.Sprint(paper.Minutes(m).Body); strings.Contains(minutes, "(chủ tọa)") {
			t.Errorf("%s has earlier words: %s", r, minutes)
		}
	}
}
