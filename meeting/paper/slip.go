package paper

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// slip is what the papers of a title's vote by secret ballot are printed with: those in the hall's hands while a round
// is open, else those of the round to come, else those of the last one. Once the meeting is over they are those of every
// round that was held.
type slip struct {
	m      *meeting.Meeting
	title  *meeting.Title
	names  []meeting.Candidate // in ballot order; none while nobody has been nominated
	rule   tally.Rule
	number int  // of the round
	final  bool // the list no longer changes
}

// slips are those of every title that is voted on by secret ballot.
func slips(m *meeting.Meeting) []slip {
	var out []slip
	for _, t := range m.Titles {
		if m.Phase() == meeting.Ended {
			out = append(out, heldOn(m, t)...)
		} else if s, secret := slipOf(m, t); secret {
			out = append(out, s)
		}
	}
	return out
}

// heldOn are those of the rounds of a title that were held and stand.
func heldOn(m *meeting.Meeting, t *meeting.Title) []slip {
	var out []slip
	for _, r := range m.RoundsOn(t) {
		if r.State != meeting.Void && r.Method.Secret() {
			out = append(out, slip{m, t, r.Candidates, r.Rule, r.Number, true})
		}
	}
	return out
}

func slipOf(m *meeting.Meeting, t *meeting.Title) (s slip, secret bool) {
	last := m.LastRound(t)
	next, err := m.NextRound(t)
	coming := err == nil && (!next.RunOff || last.Offers(meeting.RunOff))
	switch {
	case coming:
		return slip{m, t, next.Candidates, t.Rule.WithQuota(next.Seats), len(m.RoundsOn(t)) + 1, true}, t.Rule.Method.Secret()
	case last != nil:
		return slip{m, t, last.Candidates, last.Rule, last.Number, true}, last.Method.Secret()
	}
	return slip{m, t, m.Candidates(t), t.Rule.Rule, len(m.RoundsOn(t)) + 1, false}, t.Rule.Method.Secret()
}

// about is what the vote is on: "đề nghị tặng Cờ thi đua của Chính phủ, lần 2".
func (s slip) about() string { return s.writer().titlePurpose(s.title) + s.again() }

// writer writes the sentences of the paper.
func (s slip) writer() *writer { return writerOf(s.m) }

func (s slip) in(t lang.Text, args ...any) string { return s.writer().in(t, args...) }

// count writes a number as the papers do.
func (s slip) count(n int) string { return s.writer().number(n) }

// again tells a further round from the first; it is empty for that.
func (s slip) again() string {
	if s.number > 1 {
		return ", " + s.writer().nth(s.number)
	}
	return ""
}

// file names the file of such a paper.
func (s slip) file(used files, kind lang.Text) string {
	about := s.title.OnPaper()
	if s.number > 1 {
		about += " " + s.writer().nth(s.number)
	}
	return used.name(s.in(kind), about)
}

// kind is what the candidates are called; while there are none, what clusters commonly vote on.
func (s slip) kind() lang.Text {
	n := 0
	for _, c := range s.names {
		if c.Unit != "" {
			n++
		}
	}
	return s.writer().kindOf(s.title, n, len(s.names))
}

// column is the head of the column of names.
func (s slip) column() string {
	if kind := s.kind(); kind != persons {
		return s.writer().namesColumn(kind)
	}
	return s.in(nameColumn)
}

// quota says how many are to be chosen.
func (s slip) quota() string { return s.writer().quotaWords(s.rule) }

// draft reports whether what the papers say may still change: not where the names are yet to be written in.
func (s slip) draft() bool { return !s.final && !s.blank() }

// blank reports whether no names are known yet.
func (s slip) blank() bool { return len(s.names) == 0 }

// rows gives each name its row, numbered, with empty cells after it; where no names are known, rows to write them in.
func (s slip) rows(empty int) [][]string { return numbered(s.lines(), empty) }

// lines are the names or, where none are known, as many empty lines as names may be needed.
func (s slip) lines() []string {
	const unknown = 8 // as many as clusters commonly nominate
	if s.blank() {
		return make([]string, max(s.rule.Quota, min(unknown, max(1, len(s.m.Units)))))
	}
	return meeting.Names(s.names)
}

// numbered makes rows of these names with their numbers and so many empty cells.
func numbered(names []string, empty int) [][]string {
	out := make([][]string, len(names))
	for i, n := range names {
		out[i] = append([]string{strconv.Itoa(i + 1), n}, make([]string, empty)...)
	}
	return out
}
