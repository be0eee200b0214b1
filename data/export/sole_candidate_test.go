package export_test

import (
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
)

// In the records in testdata/sole-candidate, the only candidate has one ballot paper for and four against.
// Commit cddfe950 wrote plurality.jsonl, and elected that candidate. Never regenerate them.

func TestSoleCandidate_StoredVerdictSurvivesRespelling(t *testing.T) {
	for file, wantElected := range map[string]bool{"plurality.jsonl": true, "for-or-against.jsonl": false} {
		t.Run(file, func(t *testing.T) {
			t.Parallel()
			verified, err := archive.VerifyFile(filepath.Join("testdata", "sole-candidate", file))
			fixture.Must(t, err)
			if verified.Results != 1 || len(verified.Doubts) > 0 {
				t.Fatalf("verified %d results, with the doubts %v", verified.Results, verified.Doubts)
			}

			m := verified.Meeting
			check := func(candidate string) {
				t.Helper()
				minutes := export.Text(paper.Minutes(m))
				isElected := strings.Contains(minutes, candidate+" was elected")
				hasFigures := strings.Contains(minutes, candidate) && strings.Contains(minutes, "4 against")
				if isElected != wantElected || !hasFigures {
					t.Errorf("want the votes against %s, and elected to be %t:\n%s", candidate, wantElected, minutes)
				}
			}
			check("Odo Thistle")
			respellNominee(t, m, "Otto Thistle")
			check("Otto Thistle")
		})
	}
}

// respellNominee records a correction that gives the only nominee of m another name.
func respellNominee(t *testing.T, m *meeting.Meeting, name string) {
	t.Helper()
	revision := m.NewRevision()
	for i, e := range revision.Entries {
		if nominated, ok := e.Body.(meeting.Nominated); ok {
			nominated.Name = name
			revision.Entries[i].Body = nominated
		}
	}

	revised, _, err := m.Revise(revision)
	fixture.Must(t, err)
	step, err := m.Validate(revised, m.Head().At, m.Head().At, meeting.SecretarySeat)
	fixture.Must(t, err)
	fixture.Must(t, m.ApplyValidated(step))
}
