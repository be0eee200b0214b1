package votes

import (
	"thuky/meeting"
	"thuky/meeting/ballot"
)

// The external tests use these private names.

var NewTestWriter = newWriter

func (w *Writer) DescribePaperCorrection(
	c meeting.Correction, names []string, choices []ballot.Choice,
) string {
	return w.describePaperCorrection(c, names, choices)
}

func (w *Writer) DescribeRecountAgreement(
	a meeting.Agreement, names []string, choices []ballot.Choice,
) string {
	return w.describeRecountAgreement(a, names, choices)
}

func (w *Writer) WriteConciseElection(r *meeting.Round) { w.writeConciseElection(r) }

func (w *Writer) WriteRollCallTable(r *meeting.Round) { w.writeRollCallTable(r) }
