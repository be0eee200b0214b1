package attendance

import (
	"time"

	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
)

// A Writer words the attendance of one meeting, for one document.
type Writer struct {
	*prose.Writer
	terms         *terms.Writer
	rollCallEnd   time.Time // cache for RollCallTime
	votersWhoCame *int      // cache for VotersWhoCame
}

// NewWriter returns a Writer for the document that p builds.
func NewWriter(p *prose.Writer) *Writer { return &Writer{Writer: p, terms: terms.NewWriter(p)} }
