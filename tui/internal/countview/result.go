package countview

import (
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// NeededWords say once what every name needs, without a full stop; empty where it is not the same for all of them.
func NeededWords(f widget.Frame, r *meeting.Round, v tally.Verdict) string {
	if needed, same := roomview.SameNeed(roomview.Ranked(r, v, true)); !same || needed == 0 {
		return ""
	}
	return strings.TrimSuffix(text.Needed(f, r.Method, r.Rule, v.Names[0]), ".")
}

// Result is what a round comes to as a table: the names from most votes to fewest, or the sides of a motion. Arithmetic is that of the
// row under the cursor, in full. Only what is final says who passes.
func Result(f widget.Frame, r *meeting.Round, v tally.Verdict, final bool, at int) (t widget.Table, arithmetic string) {
	v = roomview.Ranked(r, v, final)
	names, whole := roomview.ByVotes(v), 1
	for _, x := range names {
		whole = max(whole, x.Base, x.Agree+x.Disagree+x.None+x.Uncounted)
	}
	bar := func(x tally.NameResult) widget.Bar {
		return widget.Bar{Votes: x.Agree, Need: x.Needed, Of: whole, Good: x.Passes && !undecided(r, v, x.Name)}
	}
	votes := widget.Column{Width: max(2, len(strconv.Itoa(whole))), Right: true}
	if x := names[0]; r.Title == "" {
		rows := []widget.Row{{Cells: []string{text.Capital(f.T(text.MarkAgree)), strconv.Itoa(x.Agree)}, Bar: bar(x)}}
		for i, n := range []int{x.Disagree, x.None} {
			if side := f.T([]lang.Text{text.HandsAgainst, neither(r)}[i]); x.Uncounted == 0 {
				rows = append(rows, widget.Row{
					Cells: []string{text.Capital(side), strconv.Itoa(n)}, Bar: widget.Bar{Votes: n, Of: whole},
				})
			}
		}
		return widget.Listed([]widget.Column{{Width: 14}, votes, {Share: 2, Bar: true}}, rows, -1), sum(f, r, v, x,
			final)
	}
	var rows []widget.Row
	for _, x := range names {
		mark, share := widget.Words{}, ""
		if final {
			mark = sign(r, v, x)
		}
		if x.Percent != "" {
			share = text.Percent(f.Lang, x)
		}
		rows = append(rows, widget.Row{
			Cells: []string{
				f.Cell(mark.Tone, mark.Text), x.Name, f.Cell(widget.Strong, strconv.Itoa(x.Agree)), "", share,
			},
			Bar: bar(x),
		})
	}
	at = min(at, len(names)-1)
	columns := []widget.Column{{Width: 1}, {}, votes, {Share: 5, Bar: true, Spare: true}, {Width: 7, Right: true}}
	return widget.Listed(columns, rows, at),
		strings.TrimSuffix(names[at].Name, ".") + ": " + sum(f, r, v, names[at], final)
}

func neither(r *meeting.Round) lang.Text {
	if r.Method.Secret() {
		return text.MarkNone
	}
	return text.HandsNeither
}

// sign tells without a colour who is elected, and who ties.
func sign(r *meeting.Round, v tally.Verdict, x tally.NameResult) widget.Words {
	switch {
	case roomview.Chosen(r, x):
		return widget.Good.Say("✓")
	case undecided(r, v, x.Name):
		return widget.Lacks.Say("=")
	}
	return widget.Words{}
}

// sum is a name's arithmetic: its votes, whether they are enough, and how the others voted.
func sum(f widget.Frame, r *meeting.Round, v tally.Verdict, x tally.NameResult, final bool) string {
	said := []string{text.Got(f.Lang, x) + "."}
	if final && x.Needed > 0 && !r.IsNobody(x.Name) {
		said[0] = text.Outcome(f, r.Rule, x)
	}
	if _, same := roomview.SameNeed(v); !same && x.Needed > 0 {
		said = append(said, text.Capital(f.T(text.OfNeeded, x.Needed))+".")
	}
	if final && undecided(r, v, x.Name) {
		said = append(said, f.T(text.Of(r.Method, text.TiedName)))
	}
	if said = append(said, others(f, r, x)); x.Recused+x.Away > 0 {
		said = append(said, text.Capital(f.T(text.RollRecused))+": "+strconv.Itoa(x.Recused+x.Away)+".")
	}
	return strings.Join(said, " ")
}

// others says of a name how those voted who are not in favour of it, as far as that is known, and which votes were not counted.
func others(f widget.Frame, r *meeting.Round, n tally.NameResult) string {
	if n.Uncounted > 0 {
		return f.T(text.OthersUncounted, n.Uncounted)
	}
	if r.Rule.Strike && n.None == 0 {
		return f.T(text.StrikeAgainst, n.Disagree) + f.T(text.ComputedVotes[n.Computed])
	}
	words := text.DisagreeNone
	if r.Method.Secret() {
		words = text.DisagreeUnmarked
	}
	return f.T(words, n.Disagree, n.None) + f.T(text.ComputedVotes[n.Computed])
}

// Boxes draws labels, each with a box of w cells in which its votes are typed. The one at the cursor is in sight.
func Boxes(f widget.Frame, labels, typed []string, w, at int) (lines []string) {
	longest := 0
	for _, l := range labels {
		longest = max(longest, min(widget.Width(l), f.W-w-6))
	}
	for i, label := range widget.Distinguish(labels, longest) {
		cursor, style, box := "  ", f.Theme.Text, f.Theme.Strong.Render(typed[i])+
			f.Theme.Rule.Render(strings.Repeat(".", max(0, w-len(typed[i]))))
		if w == 1 { // nothing is typed here
			box = ""
		}
		if i == at {
			cursor, style, box = "▸ ", f.Theme.Strong, f.Theme.Selected.Render(widget.Fit(typed[i]+"_", w))
		}
		lines = append(lines, style.Render(cursor+widget.Fit(label, longest))+"  "+box)
	}
	from := max(0, min(at-f.H/2, len(lines)-f.H))
	return lines[from:min(len(lines), from+f.H)]
}
