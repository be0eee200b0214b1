// Package countview draws a vote for the secretary: names with their bars and arithmetic, and what they come to.
package countview

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Conclusion says in one sentence after the other what a vote came to.
func Conclusion(f widget.Frame, m *meeting.Meeting, r *meeting.Round, v tally.Verdict) string {
	var said []string
	for _, sentence := range Conclusions(f, m, r, v) {
		said = append(said, strings.TrimLeft(sentence.Text, "✓✗= "))
	}
	return strings.Join(said, " ")
}

// Conclusions are those sentences with their signs: what was decided in favour comes first.
func Conclusions(f widget.Frame, m *meeting.Meeting, r *meeting.Round, v tally.Verdict) (out []widget.Words) {
	if r.Title == "" {
		carried, lost := text.MotionCarried, text.MotionLost
		if r.Amends != "" {
			carried, lost = text.AmendmentCarried, text.AmendmentLost
		}
		said := widget.Strong.Say("✗ " + f.T(lost))
		if v.Names[0].Passes {
			said = widget.Good.Say("✓ " + f.T(carried))
		}
		if r.Cast != nil && r.Casting() {
			said.Text += " " + f.T(text.CastingGiven)
		}
		return []widget.Words{said}
	}
	elected := v.Elected
	if len(r.Declined) > 0 {
		elected = r.Winners()
	}
	switch {
	case len(elected) > 0:
		word := text.ElectedAre
		if t := m.Title(r.Title); t != nil && t.Office != meeting.Award {
			word = text.ElectedOffice
			if r.Method == meeting.Consensus {
				word = text.ElectedUnopposed
			}
		}
		out = append(out, widget.Good.Say("✓ "+f.T(word, strings.Join(elected, "; "))))
	case v.Status != tally.Tied && len(v.Elected) == 0:
		out = append(out, widget.Strong.Say(f.T(text.ElectedNone)))
	}
	switch left := v.Unfilled(r.Rule.Quota); {
	case v.Status == tally.Tied && r.Settlement != nil: // which is said beside it
	case v.Status == tally.Tied:
		out = append(out, widget.Lacks.Say("= "+f.T(text.Of(r.Method, text.TiedAre), left, strings.Join(v.Tied, "; "))))
	case r.Rejects(v):
		out = append(out, widget.Plain.Say(f.T(text.SeatsOpen, left)+" "+f.T(text.Rejected, r.Nobody.Name())))
	case left > 0:
		out = append(out, widget.Plain.Say(f.T(text.SeatsOpen, left)))
	}
	if said := paper.Declines(f, r); len(said) > 0 {
		out = append(out, widget.Lacks.Say(strings.Join(said, " ")))
	}
	return out
}

// VotersLine says how many vote: those present, or with a paper; in a round of an earlier form, who was present when it opened.
func VotersLine(f widget.Frame, r *meeting.Round) string {
	words, voting := text.VotersLine, r.Present
	switch {
	case !r.Follows:
		words = text.FrozenLine
	case r.Method.Secret() && r.Issued != nil:
		words, voting = text.ServedLine, max(0, *r.Issued-r.Written)
	}
	s := f.T(words, r.Members+len(r.Interested), voting)
	if r.Written > 0 {
		s += f.T(text.Of(r.Method, text.FrozenWritten), r.Written)
	}
	if n := len(r.Interested); n > 0 {
		s += f.T(text.InterestsOff, n)
	}
	return s
}

// InvalidWords gives the reasons of the invalid papers with their numbers, in brackets; empty where there are none.
func InvalidWords(f widget.Frame, v tally.Verdict) string {
	var out []string
	for _, p := range slices.Sorted(maps.Keys(v.InvalidReasons)) {
		out = append(out, text.Reasoned(f.Lang, p)+" "+strconv.Itoa(v.InvalidReasons[p]))
	}
	if len(out) == 0 {
		return ""
	}
	return " (" + strings.Join(out, ", ") + ")"
}

// Tied reports whether a name is among those that no seat is left for all of.
func Tied(v tally.Verdict, name string) bool { return slices.Contains(v.Tied, name) }

// undecided reports whether a name ties, and nobody has settled who gets the seat.
func undecided(r *meeting.Round, v tally.Verdict, name string) bool {
	return Tied(v, name) && (r.Settlement == nil || len(r.Settlement.Names) == 0)
}

// Figures say in plain words of the names with the most agreements, as many as fit into n lines, what each has; the
// last line tells of how many others nothing is said.
func Figures(f widget.Frame, r *meeting.Round, v tally.Verdict, n int) []string {
	list := roomview.ByVotes(v)
	var out []string
	for i, x := range list {
		if i == n-1 && len(list) > n {
			return append(out, f.T(text.OtherNames, len(list)-i))
		}
		named := strings.TrimSuffix(x.Name, ".") + ": "
		if r.Title == "" { // which stands above, and may be long
			named = ""
		}
		said := widget.Fit(sign(r, v, x).Text, 2) + named + text.Got(f.Lang, x)
		if r.Title == "" && !r.Method.Secret() { // who was against is declared too
			said += ". " + strings.TrimSuffix(others(f, r, x), ".")
		}
		out = append(out, said)
	}
	return out
}

// SettledWords say how the open seats were settled; empty when they were not.
func SettledWords(f widget.Frame, r *meeting.Round) string {
	if r.Settlement == nil {
		return ""
	}
	return f.T(text.Settled, SettledBy(f, r, r.Settlement), r.Settlement.Reason)
}

// SettledBy names the way, who gets the seats by it, and who witnessed it.
func SettledBy(f widget.Frame, r *meeting.Round, s *meeting.Settlement) string {
	words := f.T(text.Of(r.Method, text.Ways[s.Way]))
	if len(s.Names) > 0 {
		words += ": " + strings.Join(s.Names, "; ")
	}
	if s.Witnesses != "" {
		words += " (" + f.T(text.SettleWitness) + ": " + s.Witnesses + ")"
	}
	return words
}
