package votes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/slice"
	"thuky/meeting/tally"
)

// This file leaves out the figures that follow from the number of ballot papers
// returned, if nobody gave that number.

// lacksPapersReturned reports whether the secretary left out the number of ballot
// papers returned in r. The count then assumes that all came back.
func lacksPapersReturned(m *meeting.Meeting, r *meeting.Round) bool {
	return r.Method.Secret() && m.Footing(meeting.DefaultPapersReturned, r.ID) == meeting.OnlyProposed
}

// KnownResult returns n, a candidate's result in the vote r, with zero for each
// figure that depends on an assumed number of ballot papers. See also [meeting.Round.AsCounted].
func KnownResult(m *meeting.Meeting, r *meeting.Round, n tally.NameResult) tally.NameResult {
	if lacksPapersReturned(m, r) {
		return withoutAssumedFigures(r, n)
	}
	return r.AsCounted(n)
}

// withoutAssumedFigures returns the [KnownResult] for n if the number of ballot papers returned in r is unknown.
func withoutAssumedFigures(r *meeting.Round, n tally.NameResult) tally.NameResult {
	n = r.AsCounted(n)
	isCalculated := func(n tally.NameResult) bool { return n.Computed == tally.Disagree }
	lacksAgainst := slices.ContainsFunc(r.Verdict.Names, isCalculated)
	if lacksAgainst {
		n.Disagree, n.Computed = 0, tally.None
	}
	isOfPapers := slices.Contains([]tally.Base{tally.Returned, tally.Valid, tally.Marked}, r.Rule.Base)
	if isOfPapers || (lacksAgainst && r.Rule.Base == tally.Cast) {
		n.Base, n.Needed, n.Percent = 0, 0, ""
	}
	n.None = 0
	return n
}

// knownResults returns the [KnownResult] of each candidate in r, in ballot order.
func knownResults(m *meeting.Meeting, r *meeting.Round) []tally.NameResult {
	if !lacksPapersReturned(m, r) { // it searches the whole record, so ask it once
		return slice.Map(r.Verdict.Names, r.AsCounted)
	}
	return slice.Map(r.Verdict.Names, func(n tally.NameResult) tally.NameResult { return withoutAssumedFigures(r, n) })
}

// resultOf returns the result of the named candidate, or the zero result if there is none.
func resultOf(results []tally.NameResult, name string) tally.NameResult {
	if at := slices.IndexFunc(results, func(n tally.NameResult) bool { return n.Name == name }); at >= 0 {
		return results[at]
	}
	return tally.NameResult{}
}

// knownResultTable returns the result table of r, without the columns that depend on
// an assumed number of ballot papers.
func (w *Writer) knownResultTable(r *meeting.Round) ballot.Result {
	wording := w.terms.PlainFigures()
	if w.Concise {
		wording.Number, wording.Noun = w.FormatCount, w.candidateNoun(r)
	}
	result := r.ResultTable(wording, r.Verdict)
	if !lacksPapersReturned(w.M, r) {
		return result
	}
	columns := 1 // the votes in favour, which those against follow
	if slices.ContainsFunc(knownResults(w.M, r), func(n tally.NameResult) bool { return n.Disagree > 0 }) {
		columns++
	}
	result.Columns = result.Columns[:columns]
	return result
}
