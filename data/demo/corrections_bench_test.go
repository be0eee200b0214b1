package demo_test

import (
	"fmt"
	"slices"
	"testing"

	"thuky/data/demo"
	"thuky/meeting"
)

// correctedConference returns the stored lines of the sample conference, with the given number of
// corrections to its first ballot paper.
func correctedConference(b *testing.B, corrections int) (lines [][]byte) {
	b.Helper()
	events, _ := demo.Finished()
	m, err := meeting.Fold(events)
	if err != nil {
		b.Fatal(err)
	}
	for !m.Signing.IsZero() {
		m = m.AsOf(m.Head().Seq - 1)
	}
	for range corrections {
		r := m.NewRevision()
		for i, e := range r.Entries {
			if paper, ok := e.Body.(meeting.PaperSealed); ok {
				paper.Marks = slices.Clone(paper.Marks)
				slices.Reverse(paper.Marks)
				r.Entries[i].Body = paper
				break
			}
		}
		revised, _, _ := m.Revise(r) // Decide refuses it after an error
		revised.Reason = "Misread"
		e, err := m.Decide(revised, m.Head().At, m.Head().At, meeting.SecretarySeat)
		if err != nil || m.Apply(e) != nil {
			b.Fatal(err)
		}
	}
	for _, s := range m.Trail() {
		lines = append(lines, s.Event.Encode())
	}
	return lines
}

func BenchmarkLoadWithCorrections(b *testing.B) {
	for _, corrections := range []int{0, 10} {
		lines := correctedConference(b, corrections)
		b.Run(fmt.Sprint(corrections), func(b *testing.B) {
			for b.Loop() {
				var m meeting.Meeting
				for _, line := range lines {
					if e, err := meeting.DecodeEvent(line); err != nil || m.Apply(e) != nil {
						b.Fatalf("cannot load %s", line)
					}
				}
			}
		})
	}
}
