package paper

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// election is a vote on candidates in English minutes: who stood, the papers, each one's votes, and who was elected.
func (w *writer) election(r *meeting.Round) {
	title := upperFirst(w.purpose(r))
	if r.Number > 1 {
		title += ", " + w.nth(r.Number)
	}
	if it := w.m.Item(r.Item); it == nil || !name.Equal(it.Name, title) { // else it stands there already
		w.heading(3, title)
	}
	w.stood(r)
	w.again(r)
	if s := w.unfinished(r); s != "" {
		w.say("%s %s", w.electorate(r), s)
		return
	}
	switch {
	case r.Method != meeting.Consensus:
		how := upperFirst(w.in(methodWords(r.Method)))
		if before, _ := w.before(r); before == nil && r.Rule.Quota > 0 {
			how += " for " + w.seats(r, r.Rule.Quota)
		}
		w.say("%s. %s %s", how, w.electorate(r), w.papers(r))
		w.irregular(r)
		w.called(r)
		w.say("Votes: %s.", w.ranking(r))
		if r.Rule.Base == tally.Cast && r.Rule.Threshold.Num > 0 { // another number for each
			w.say("Needed: %s.", portion(w, r.Rule.Threshold, r.Rule.Strict, baseWords[tally.Cast], w.number))
		} else {
			w.needed(r)
		}
	case !passed(r):
		w.consensus(r)
	}
	w.chosen(r)
	w.settled(r)
	w.total(r)
}

// chosen says who was elected or chosen.
func (w *writer) chosen(r *meeting.Round) {
	v := r.Verdict
	switch {
	case r.State == meeting.Void:
		w.say("%s", w.voided(r))
	case len(v.Elected) == 0:
		w.say("%s%s", upperFirst(w.nobody(r)), w.openSeats(r))
	case r.Method == meeting.Consensus:
		w.say("%s%s", upperFirst(w.phrase("votes.concluded-unanimous", "kết quả", w.elects(r, len(v.Elected)), "tên", w.names(v.Elected))), w.openSeats(r))
	default:
		w.say("%s%s", w.elected(r, v.Elected), w.openSeats(r))
	}
}

// ranking lists the candidates by their votes: "Member A 8, Member B 7" or, where that would be unclear, "Member A: 8 for, 1
// against; …", "Branch 1: 8; …".
func (w *writer) ranking(r *meeting.Round) string {
	all := slices.Clone(r.Verdict.Names)
	slices.SortStableFunc(all, func(a, b tally.NameResult) int { return b.Agree - a.Agree })
	against := r.Rule.Threshold.Num > 0 && slices.ContainsFunc(all, func(n tally.NameResult) bool { return n.Disagree > 0 })
	is, sep := " ", ", "
	if against || slices.ContainsFunc(all, func(n tally.NameResult) bool { return unclear.MatchString(n.Name) }) {
		is, sep = ": ", "; "
	}
	lines := make([]string, len(all))
	for i, n := range all {
		lines[i] = fmt.Sprintf("%s%s%d", n.Name, is, n.Agree)
		switch {
		case !against:
		case n.Uncounted > 0:
			lines[i] += " for"
		default:
			lines[i] += fmt.Sprintf(" for, %d against", n.Disagree)
		}
	}
	return strings.Join(lines, sep)
}

// unclear is a name that a number cannot stand behind: it has a comma, or ends with a number itself.
var unclear = regexp.MustCompile(`,|\d$`)
