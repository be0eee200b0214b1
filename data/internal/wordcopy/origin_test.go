package wordcopy

import (
	"testing"

	"thuky/data/internal/origin"
	"thuky/meeting/markup"
	"thuky/meeting/paper/document"
)

// Word files that were sent out carry this hash, so it must be the same in every version.
func TestOrigin_KeepsHashOfSentFiles(t *testing.T) {
	runs := []document.Run{{Text: "The roof leaks.", Bold: true, Link: "https://hall.example"}}
	d := document.Document{
		Letterhead: document.Letterhead{Agency: "Hall Trust", Number: "No. 5"},
		Heading:    "Minutes",
		Body: []document.Block{
			document.Heading{Level: 1, Text: "Building"},
			document.Paragraph{Runs: runs, Role: document.DecisionRole},
			document.Item{Runs: runs, Marker: "a)"},
			document.Table{
				Columns: []document.Column{{Title: "For", Align: document.Right}, {Title: "Against"}},
				Rows:    [][]string{{"3", ""}},
				Merges:  []markup.Merge{{Row: 1, Rows: 1, Columns: 2}},
			},
		},
		Signatures: []document.Signature{{Office: "Secretary", Name: "Ben Holt"}},
		Annexes:    []document.Annex{{Title: "Report", Body: []document.Block{document.Table{}}}},
	}

	const want = "a80ed3d1811a4f86"
	if got := origin.Of(newMeeting(t, "Trustees"), origin.Minutes, d).Content; got != want {
		t.Errorf("the hash of the content is %q, want %q", got, want)
	}
}
