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

// totalsForm asks for what the tellers hand over: how many papers there are, and for every candidate agree and disagree; the rest bore
// no mark.
func totalsForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	old := known(r)
	if old.Names == nil {
		old.Returned = *r.Issued
	}
	fields := []dialog.Field{
		{Label: text.ReturnedLabel, Value: strconv.Itoa(old.Returned)},
		{Label: text.InvalidLabel, Value: strconv.Itoa(old.Invalid)},
		{Label: text.InvalidReasons, Aside: true, Value: reasonsText(old.Reasons), Hint: c.T(text.InvalidReasonsHint)},
		{
			Label:   text.BlankPapers,
			Value:   strconv.Itoa(old.Blank),
			Hint:    c.T(text.BlankPapersHint),
			Unasked: r.Rule.Strike,
		},
	}
	heads := len(fields)
	return c.NewForm(c.T(text.TotalsEnter)+": "+r.Subject, append(fields, votes(c, r, old)...),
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
			if t.Reasons, err = readReasons(val[2]); err != nil {
				return nil, err
			}
			for i, s := range val[heads:] {
				votes, err := readVotes(s, t.Valid, r.Recusals(r.Candidates[i]))
				if err == nil && r.Rule.Strike {
					votes, err = leftOrStruck(votes, len(votesTyped(s)))
				}
				if err != nil {
					return nil, err
				}
				t.Names = append(t.Names, votes)
			}
			return meeting.TotalsEntered{Round: r.ID, Totals: t}, nil
		})
}

// leftOrStruck are the votes on a name that each valid paper leaves or strikes out, of which so many numbers were typed.
func leftOrStruck(v tally.Votes, typed int) (tally.Votes, error) {
	if typed == 1 {
		v.Disagree, v.None, v.Computed = v.None, 0, tally.Disagree
	}
	if v.None > 0 {
		return v, &meeting.Refusal{
			Why: text.ErrVotesStruck, Details: []any{v.Agree + v.Disagree, v.Agree + v.Disagree + v.None},
		}
	}
	return v, nil
}

// known are the totals of a round that may be seen; they have no names where there are none.
func known(r *meeting.Round) tally.Totals {
	if r.Totals == nil || roomview.TotalsHidden(r) {
		return tally.Totals{}
	}
	return *r.Totals
}

// votes are the fields for the votes on every candidate.
func votes(c *ui.Context, r *meeting.Round, old tally.Totals) []dialog.Field {
	fields := make([]dialog.Field, len(r.Candidates))
	for i, cand := range r.Candidates {
		fields[i] = dialog.Field{Label: lang.Same(cand.Name), Hint: c.T(text.VotesHint)}
		if r.Rule.Strike {
			fields[i].Hint = c.T(text.StrikeVotes)
		}
		if r.Title == "" {
			fields[i].Label = text.VotesLabel
		}
		if old.Names != nil {
			fields[i].Value = votesText(old.Names[i])
		}
	}
	return fields
}

// reasonsText writes the reasons of invalid papers the way they are typed: "rách 2; gạch xóa 1".
func reasonsText(reasons map[string]int) string {
	var parts []string
	for _, why := range slices.Sorted(maps.Keys(reasons)) {
		parts = append(parts, why+" "+strconv.Itoa(reasons[why]))
	}
	return strings.Join(parts, "; ")
}

// readReasons reads what reasonsText writes; nothing is no reasons.
func readReasons(s string) (map[string]int, error) {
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

// votesText writes votes the way they are typed.
func votesText(v tally.Votes) string {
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

// votesTyped are the numbers of votes that somebody typed.
func votesTyped(s string) []string {
	return strings.FieldsFunc(s, func(c rune) bool { return strings.ContainsRune(" -/,;", c) })
}

// readVotes reads "9", "9 3" or "9 3 1": agree, disagree, and neither. What is left out of the first two is none
// of the former and the rest of the latter. A star in the place of agree or disagree is the majority that was not
// counted: it is computed from the others, and labelled so.
func readVotes(s string, valid, recused int) (tally.Votes, error) {
	fields := votesTyped(s)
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
