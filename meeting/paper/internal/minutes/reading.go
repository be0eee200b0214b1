package minutes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/prose"
)

// Reading returns the minutes shortened for reading aloud. It has no sentences of its own, but
// leaves out lists of names, rules, the notes on a discussion, included reports, annexes, and
// the losers in a table of results. It returns nil before the meeting begins.
func Reading(m *meeting.Meeting) []document.Document {
	if m.Began().IsZero() {
		return nil
	}
	aloud := modeFor(m.MinutesStyle())
	aloud.forReading = true
	w := newWriterInMode(m, aloud)
	d := w.buildMinutes()
	d.File += w.Localise(lang.Text{"-ban-doc", "-to-read"})
	d.Subject = append(d.Subject, w.Localise(lang.Text{"(Bản rút gọn để đọc)", "(shortened for reading aloud)"}))
	d.Signatures, d.Receivers, d.Annexes = nil, nil, nil
	return []document.Document{d}
}

// shortenForReading hides the included reports of s, and the losers in its tables of results. It
// also hides the list of a full record, which repeats every vote, except where it assigns work.
func (w *writer) shortenForReading(s *Section) {
	for i := range s.Entries {
		e := &s.Entries[i]
		onlyRepeats := e.repeats && !w.concise && w.M.Task(e.Key.DecisionID()) == nil
		e.hidden = e.hidden || e.Key.IsReport() || onlyRepeats
		if e.round != nil && e.round.Title != "" && !e.round.RatesEveryCandidate() {
			e.Generated = w.withoutLosers(e.Generated, e.round)
		}
	}
}

// withoutLosers returns the report of the vote r with only the winners in its table of results.
// A table without winners is left out. A table of several awards stays whole.
func (w *writer) withoutLosers(report []document.Block, r *meeting.Round) (shortened []document.Block) {
	if w.votes.AwardVotesReportedInSameTable(r) != nil {
		return report
	}
	isResult := func(c document.Column) bool { return c.Title == w.Localise(prose.ResultColumn) }
	isWinner := func(cell string) bool { return slices.Contains(r.Verdict.Elected, cell) }
	lacksWinner := func(row []string) bool { return !slices.ContainsFunc(row, isWinner) }
	for _, b := range report {
		if t, isTable := b.(document.Table); isTable && slices.ContainsFunc(t.Columns, isResult) {
			t.Rows, t.Headings, t.Data = slices.DeleteFunc(slices.Clone(t.Rows), lacksWinner), nil, nil
			if len(t.Rows) == 0 {
				continue
			}
			b = t
		}
		shortened = append(shortened, b)
	}
	return shortened
}
