package vote

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// totalsForm returns the form for the tellers' totals of the secret vote r: the
// numbers of ballot papers, and the votes for and against each candidate. The
// remaining valid ballot papers count as having no mark for that candidate.
func totalsForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	old := visibleTotals(r)
	if old.Names == nil {
		old.Returned = *r.Issued
	}
	fields := []dialog.Field{
		{Label: text.ReturnedLabel, Value: strconv.Itoa(old.Returned)},
		{Label: text.InvalidLabel, Value: strconv.Itoa(old.Invalid)},
		{
			Label:            text.InvalidReasons,
			SkipInitialFocus: true,
			Private:          true,
			Value:            formatInvalidReasons(old.Reasons),
			Hint:             c.T(text.InvalidReasonsHint),
		},
		{
			Label:   text.BlankPapers,
			Value:   strconv.Itoa(old.Blank),
			Hint:    c.T(text.BlankPapersHint),
			Hidden:  r.Rule.Strike,
			Private: roomview.TotalsHidden(r),
		},
	}
	headerFields := len(fields)
	form := c.NewForm(c.T(text.TotalsEnter)+": "+text.OneLine(r.Subject),
		append(fields, candidateVoteFields(c, r, old)...),
		func(val []string) (meeting.Body, error) {
			t := tally.Totals{}
			for _, asked := range []struct {
				field int
				to    *int
			}{{0, &t.Returned}, {1, &t.Invalid}, {3, &t.Blank}} {
				n, err := ui.ParseInt(val[asked.field])
				if err != nil {
					return nil, err
				}
				*asked.to = n
			}
			t.Valid = t.Returned - t.Invalid
			var err error
			if t.Reasons, err = parseInvalidReasons(val[2]); err != nil {
				return nil, err
			}
			for i, s := range val[headerFields:] {
				votes, err := parseVotes(s, t.Valid, r.Recusals(r.Candidates[i]))
				if err == nil && r.Rule.Strike {
					votes, err = completeStrikeVotes(votes, len(splitVoteNumbers(s)))
				}
				if err != nil {
					return nil, &dialog.FieldError{Field: headerFields + i, Err: err}
				}
				t.Names = append(t.Names, votes)
			}
			return meeting.TotalsEntered{Round: r.ID, Totals: t}, nil
		})
	if roomview.TotalsHidden(r) {
		form.PrivateNumbers()
	}
	return form
}

// completeStrikeVotes completes one candidate's totals in a vote where voters
// strike out names, so that nobody can abstain. If only the votes in favour
// were typed, the remaining valid ballot papers count against. It returns an
// error if any valid ballot papers are left over.
func completeStrikeVotes(v tally.Votes, numbersTyped int) (tally.Votes, error) {
	if numbersTyped == 1 {
		v.Disagree, v.None, v.Computed = v.None, 0, tally.Disagree
	}
	if v.None > 0 {
		return v, &meeting.Refusal{
			Why: text.ErrVotesStruck, Details: []any{v.Agree + v.Disagree, v.Agree + v.Disagree + v.None},
		}
	}
	return v, nil
}

// visibleTotals returns the totals entered for r, or the zero value if there
// are none or they must stay hidden.
func visibleTotals(r *meeting.Round) tally.Totals {
	if r.Totals == nil || roomview.TotalsHidden(r) {
		return tally.Totals{}
	}
	return *r.Totals
}

// candidateVoteFields returns a form field for the votes of each candidate of
// r, filled in from the previous totals.
func candidateVoteFields(c *ui.Context, r *meeting.Round, old tally.Totals) []dialog.Field {
	fields := make([]dialog.Field, len(r.Candidates))
	for i, cand := range r.Candidates {
		fields[i] = dialog.Field{
			Label: lang.Same(cand.Name), Hint: c.T(text.VotesHint), Private: roomview.TotalsHidden(r),
		}
		if r.Rule.Strike {
			fields[i].Hint = c.T(text.StrikeVotes)
		}
		if r.Title == "" {
			fields[i].Label = text.VotesLabel
		}
		if old.Names != nil {
			fields[i].Value = formatVotes(old.Names[i])
		}
	}
	return fields
}

// formatInvalidReasons formats the number of invalid ballot papers for each
// reason as the user types it, such as "torn 2; defaced 1".
func formatInvalidReasons(reasons map[string]int) string {
	var parts []string
	for _, reason := range slices.Sorted(maps.Keys(reasons)) {
		parts = append(parts, reason+" "+strconv.Itoa(reasons[reason]))
	}
	return strings.Join(parts, "; ")
}

// parseInvalidReasons parses the format of [formatInvalidReasons]. It returns
// nil if s is blank.
func parseInvalidReasons(s string) (map[string]int, error) {
	if strings.TrimSpace(s) == "" {
		return nil, nil
	}
	out := map[string]int{}
	for part := range strings.SplitSeq(s, ";") {
		part = strings.TrimSpace(part)
		at := strings.LastIndexByte(part, ' ')
		if at < 0 {
			return nil, &meeting.Refusal{Why: text.ErrReasons, Details: []any{part}}
		}
		n, err := strconv.Atoi(part[at+1:])
		if err != nil || n < 1 {
			return nil, &meeting.Refusal{Why: text.ErrReasons, Details: []any{part}}
		}
		out[strings.TrimSpace(part[:at])] += n
	}
	return out, nil
}

// formatVotes formats v as the user types it, such as "9 3 1" or "* 2 0".
func formatVotes(v tally.Votes) string {
	agree, disagree := strconv.Itoa(v.Agree), strconv.Itoa(v.Disagree)
	switch {
	case v.Uncounted > 0:
		return agree
	case v.Computed == tally.Agree:
		agree = "*"
	case v.Computed == tally.Disagree:
		disagree = "*"
	}
	return agree + " " + disagree + " " + strconv.Itoa(v.None)
}

// splitVoteNumbers splits typed votes at spaces, hyphens, slashes, commas and
// semicolons.
func splitVoteNumbers(s string) []string {
	return strings.FieldsFunc(s, func(c rune) bool { return strings.ContainsRune(" -/,;", c) })
}

// parseVotes parses typed totals such as "9 3 1": the votes for, the votes
// against and the abstentions. Omitted votes against are zero. Omitted
// abstentions are the rest of the valid votes.
//
// A "*" in place of the votes for or against stands for a majority that was not
// counted. That number is derived from the others and marked as computed.
func parseVotes(s string, valid, recused int) (tally.Votes, error) {
	fields := splitVoteNumbers(s)
	if len(fields) == 0 || len(fields) > 3 {
		return tally.Votes{}, &meeting.Refusal{Why: text.ErrVotes, Details: []any{s}}
	}
	majority := tally.None
	var nums [3]int
	for i, f := range fields {
		if f == "*" && i < 2 && majority == tally.None {
			majority = []tally.Mark{tally.Agree, tally.Disagree}[i]
			continue
		}
		n, err := ui.ParseInt(f)
		if err != nil {
			return tally.Votes{}, err
		}
		nums[i] = n
	}
	v := tally.Votes{Agree: nums[0], Disagree: nums[1], None: nums[2], Recused: recused}
	if majority != tally.None {
		full, err := tally.FillMajority(valid, v, majority)
		if err != nil {
			return v, &meeting.Refusal{Why: text.ErrVotesMany, Details: []any{v.Agree + v.Disagree + v.None, valid}}
		}
		return full, nil
	}
	if len(fields) < 3 {
		v.None = valid - v.Agree - v.Disagree - v.Recused
	}
	if v.None < 0 {
		return v, &meeting.Refusal{Why: text.ErrVotesMany, Details: []any{v.Agree + v.Disagree, valid - v.Recused}}
	}
	return v, nil
}
