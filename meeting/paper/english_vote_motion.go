package paper

import (
	"fmt"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// moved is a motion as minutes word it: "RESOLVED: That the accounts be approved." once it has been carried, else "MOTION:
// That …".
func (w *writer) moved(r *meeting.Round) string {
	text := w.worded(r.Subject)
	if resolved(r) {
		return "RESOLVED: " + text
	}
	return w.proposition(r, text)
}

// worded is the text of a motion as a sentence.
func (w *writer) worded(text string) string { return w.clean(sentence(upperFirst(name.Clean(text)))) }

// resolved reports whether a motion was carried, and stands. A question is not resolved, but answered.
func resolved(r *meeting.Round) bool {
	return passed(r) && r.State != meeting.Void && !strings.HasSuffix(name.Clean(r.Subject), "?")
}

// resolution is a motion with its outcome alone.
func (w *writer) resolution(r *meeting.Round) string {
	if resolved(r) {
		return w.moved(r)
	}
	return w.moved(r) + " " + w.outcome(r)
}

// voted is a motion in English minutes: who moved it, what became of each amendment, and what was resolved by which votes.
func (w *writer) voted(r *meeting.Round) {
	amendments := w.m.AmendmentsTo(r)
	if w.narrates() {
		w.narrated(r, amendments)
		return
	}
	if len(amendments) == 0 {
		w.poll(r, w.moved(r)+" "+w.movers(r), "")
		return
	}
	w.say("%s %s", w.proposition(r, w.worded(r.AsMoved)), w.movers(r))
	for _, a := range amendments {
		w.poll(a, "AMENDMENT: "+w.worded(a.Subject)+" "+w.movers(a), "")
	}
	w.poll(r, w.moved(r), "")
}

// narrates reports whether motions are told in whole sentences, as minutes in the United States do, where the office has no
// words of its own for an outcome.
func (w *writer) narrates() bool {
	return w.American() && w.m.Phrases["votes.passed"] == "" && w.m.Phrases["votes.failed"] == ""
}

// narrated is such a motion: “Member A moved “That …” The motion was adopted, 5-1.” One that was withdrawn is left out.
func (w *writer) narrated(r *meeting.Round, amendments []*meeting.Round) {
	if r.State == meeting.Dropped {
		return
	}
	moved := func(r *meeting.Round, what string) string {
		if who := clause(r.Mover); who != "" {
			return who + " moved " + what
		}
		return "It was moved " + what
	}
	opening, it := moved(r, "“"+w.worded(r.AsMoved)+"”"), "The motion was"
	if w.takenUp(r) {
		motion := "The postponed motion"
		if who := clause(r.Mover); who != "" {
			motion += " of " + who
		}
		opening, it = motion+" was taken up.", motion+" was taken up and"
		if len(amendments) == 0 {
			opening = ""
		}
	}
	if len(amendments) == 0 {
		w.poll(r, opening, it)
		return
	}
	w.say("%s", opening)
	for _, a := range amendments {
		if a.State != meeting.Dropped {
			w.poll(a, moved(a, lowerFirst(sentence(a.Subject))), "The amendment was")
		}
	}
	if r.Subject == r.AsMoved {
		w.poll(r, "", "The motion was")
	} else {
		w.poll(r, "", "The motion as amended, “"+clause(r.Subject)+"”, was")
	}
}

// poll is the vote on a motion behind what was put to it; it begins the sentence with its outcome where motions are narrated.
func (w *writer) poll(r *meeting.Round, motion, it string) {
	if s := w.unfinished(r); s != "" {
		w.say("%s %s", motion, s)
		return
	}
	if r.Method.Secret() {
		motion += " " + upperFirst(w.in(methodWords(r.Method))) + ". " + w.papers(r)
	}
	w.say("%s %s", motion, w.carried(r, it))
	w.irregular(r)
	w.answers(r)
	if r.State == meeting.Void {
		w.say("%s", w.voided(r))
	}
}

// carried says how a motion was voted on: "Carried, 9 for, 2 against.", "The motion was adopted, 9-2." What was needed is said
// where the votes alone do not explain the result.
func (w *writer) carried(r *meeting.Round, it string) string {
	n, outcome := r.Verdict.Names[0], clause(w.outcome(r))
	if it != "" {
		outcome = it + " " + lowerFirst(outcome)
	}
	casting := r.Cast != nil && r.Casting()
	switch {
	case r.Method == meeting.Consensus && it == "":
		return w.unanimity(r)
	case r.Method == meeting.Consensus && n.Passes:
		return outcome + " without objection."
	case r.Method == meeting.Consensus:
		return outcome + "."
	case r.Consensus != nil:
		return outcome + " on a show of hands."
	case n.Passes && n.Disagree+n.None+n.Recused+n.Uncounted == 0 && n.Computed == tally.None:
		return w.in(lang.Same("%s unanimously (%d vote(s))."), outcome, n.Agree)
	case n.Passes && n.Disagree+n.Uncounted == 0 && r.Rule.Base == tally.Cast && it == "": // who abstains takes no part
		return outcome + " nem. con."
	case casting:
		outcome += " by the Chair’s casting vote"
	}
	said := outcome + ", " + w.sides(n, it == "")
	switch {
	case n.None == 0:
	case r.Method.Secret():
		said += fmt.Sprintf(", %d blank", n.None)
	case !w.American(): // whose minutes leave abstentions out
		said += fmt.Sprintf(", %d abstaining", n.None)
	}
	said += ". " + w.computed(n.Computed)
	plain := r.Rule.Threshold == tally.Fraction{Num: 1, Den: 2} && n.Passes == (n.Agree > n.Disagree)
	if !casting && !plain && n.Needed > 0 {
		said += " " + Needed(w, r.Method, r.Rule, n, w.number)
	}
	return said
}

// sides are the votes for a motion and against it: "9 for, 2 against", or "9-2".
func (w *writer) sides(n tally.NameResult, inWords bool) string {
	switch {
	case n.Uncounted > 0:
		return fmt.Sprintf("%d for, the others not counted", n.Agree)
	case !inWords:
		return fmt.Sprintf("%d-%d", n.Agree, n.Disagree)
	case n.Disagree == 0:
		return fmt.Sprintf("%d for, none against", n.Agree)
	}
	return fmt.Sprintf("%d for, %d against", n.Agree, n.Disagree)
}

// answers lists who answered what when the roll was called on a motion.
func (w *writer) answers(r *meeting.Round) {
	if r.Method != meeting.RollCallVote {
		return
	}
	by := map[lang.Text][]string{}
	for _, id := range r.Electorate {
		answer := unanswered[false]
		if r.Answered(id, 0) {
			answer = answerWords[r.Vote(id).Marks[0]]
		}
		by[answer] = append(by[answer], w.unitName(id))
	}
	var said []string
	for _, answer := range []lang.Text{answerWords[tally.Agree], answerWords[tally.Disagree], answerWords[tally.None], unanswered[false]} {
		if len(by[answer]) > 0 {
			said = append(said, w.in(answer)+": "+w.names(by[answer])+".")
		}
	}
	w.say("%s", strings.Join(said, " "))
}
