package roomview

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// How a round is spoken of before the hall, on the secretary's screens too.

// Heading names what a round is on; the first round of a title needs no number.
func Heading(f widget.Frame, r *meeting.Round) string {
	switch {
	case len(r.Parts()) > 1:
		return f.T(text.SheetHead, len(r.Parts()))
	case r.Amends != "":
		return f.T(text.AmendmentHead, r.Subject)
	case r.Title == "" || r.Number == 1:
		return r.Subject
	}
	return r.Subject + " · " + f.T(text.RoundNumber, r.Number)
}

// InLines is the heading with each part of a motion on a line of its own.
func InLines(f widget.Frame, r *meeting.Round) string {
	if lead, parts := r.Lines(); len(parts) > 0 {
		return strings.TrimSpace(lead + "\n" + strings.Join(parts, "\n"))
	}
	return Heading(f, r)
}

// Question is what the chair asks the hall, where nobody is counted.
func Question(f widget.Frame, m *meeting.Meeting, r *meeting.Round) string {
	if f.Lang == lang.Vietnamese || r.Title == "" {
		return paper.Question(m, r)
	}
	return r.Subject + ": " + strings.Join(meeting.Names(r.Candidates), "; ")
}

// Winners are who won a declared vote, in the order in which they are read out: from most agreements to fewest, then those
// for whom a tie was settled. A motion has none.
func Winners(r *meeting.Round) []string {
	if r.Title == "" || r.State != meeting.Declared {
		return nil
	}
	return r.Winners()
}

// Level reports whether a round has ended in a tie that nobody has settled.
func Level(r *meeting.Round) bool { return r.Verdict.Status == tally.Tied && r.Settlement == nil }

// Chosen reports whether a name is elected, by the vote or by how a tie was settled, or a motion carried.
func Chosen(r *meeting.Round, n tally.NameResult) bool {
	return n.Elected && len(r.Declined) == 0 || slices.Contains(r.Winners(), n.Name) || r.Title == "" && n.Passes
}

// Hidden reports whether a round's totals must not be on the screen: sealed until declared, or counted a second time.
func Hidden(r *meeting.Round) bool { return r.Sealed && !Announced(r) || r.Recounting() }

// Announced reports whether the hall has been told a round's result, even if it was voided since.
func Announced(r *meeting.Round) bool { return len(r.Verdict.Names) > 0 }

// ByVotes lists the names from most agreements to fewest, equal ones in ballot order.
func ByVotes(v tally.Verdict) []tally.NameResult {
	names := slices.Clone(v.Names)
	slices.SortStableFunc(names, func(a, b tally.NameResult) int { return cmp.Compare(b.Agree, a.Agree) })
	return names
}

// Ranked is a verdict as it is seen. While votes are counted a name passes that would be elected as it stands: of no more names
// than there are seats, and of none that tie for the last. Where the most votes elect no number is needed, and only in the end a
// name has enough.
func Ranked(r *meeting.Round, v tally.Verdict, final bool) tally.Verdict {
	most := r.Rule.Threshold.Num == 0
	if r.Title == "" || final && !most {
		return v
	}
	v.Names = slices.Clone(v.Names)
	for i, n := range v.Names {
		if most {
			v.Names[i].Needed, v.Names[i].Passes = 0, final && Chosen(r, n)
		} else {
			v.Names[i].Passes = n.Elected
		}
	}
	return v
}

// SameNeed is the number needed, where it is the same for every name; 0 where the most votes elect.
func SameNeed(v tally.Verdict) (needed int, same bool) {
	for _, n := range v.Names {
		if n.Needed != v.Names[0].Needed || n.Needed > 0 && n.Base != v.Names[0].Base {
			return 0, false
		}
		needed = n.Needed
	}
	return needed, len(v.Names) > 0
}
