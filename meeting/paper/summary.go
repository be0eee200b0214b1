package paper

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/internal/awards"
)

// Proposed describes a candidate whom a meeting proposes for an award, and the
// votes that they received. It is one row of the table that [Summary] makes
// from many meetings.
//
// It has these fields:
//
//	Meeting  string    // ID of the meeting
//	Year     int
//	Body     string    // the organisation that met
//	Award    string    // official name of the award
//	Name     string
//	Rank     int       // among the meeting's winners of this award; equal votes share a rank
//	Votes    int       // votes in favour; 0 for general consent
//	Of       int       // the total that Votes is a share of
//	Rule     string
//	Remark   string    // how a tie was settled, or that there was general consent
//	Code     string    // fingerprint of the meeting record
//	Decimals int       // the scale of Votes and Of: with 2, the value 13670 is 136.7 votes
//	Running  bool      // the meeting is still open, so its results may change
//	Demo     bool      // the figures are only examples
//	Start    time.Time // when the meeting starts, in its own time zone
//
// In JSON, the keys are these names in lower case, and Start is left out. The
// method FormatVotes(l lang.Lang) returns Votes and Of with the decimal mark of l.
type Proposed = awards.Proposed

// ProposedBy returns the candidates whom m proposes, award by award, in the
// meeting's language. id identifies the meeting in each row.
func ProposedBy(id string, m *meeting.Meeting) []Proposed {
	return awards.ProposedBy(id, m)
}

// Summary returns a table of the proposals of many meetings, sorted by year,
// award, organisation and rank.
func Summary(l lang.Lang, rows []Proposed) Document {
	return awards.Summary(l, rows)
}
