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

// ThresholdText returns a sentence, without its full stop, that gives the
// number of votes needed. It returns "" if there is no threshold or it differs
// between names.
func NeededWords(f widget.Frame, r *meeting.Round, v tally.Verdict) string {
	if needed, same := roomview.SameNeed(roomview.Ranked(r, v, true)); !same || needed == 0 {
		return ""
	}
	return strings.TrimSuffix(text.Needed(f, r.Method, r.Rule, v.Names[0]), ".")
}

// ResultTable returns the result of r as a table: the candidates by votes,
// highest first, or the sides of a motion. It also returns the full arithmetic
// for the row at cursor. Winners are marked only if final is true.
func Result(
	f widget.Frame, r *meeting.Round, v tally.Verdict, final bool, cursor int,
) (t widget.Table, arithmetic string) {
	v = roomview.Ranked(r, v, final)
	names, fullScale := roomview.ByVotes(v), 1
	for _, x := range names {
		fullScale = max(fullScale, x.Base, x.Agree+x.Disagree+x.None+x.Uncounted)
	}
	bar := func(x tally.NameResult) widget.Bar {
		passes := x.Passes && !inUnsettledTie(r, v, x.Name)
		return widget.Bar{Votes: x.Agree, Need: x.Needed, Of: fullScale, Good: passes}
	}
	votes := widget.Column{Width: max(2, len(strconv.Itoa(fullScale))), Right: true}
	if r.Title == "" {
		x := names[0]
		inFavour := []string{text.Capital(f.T(text.MarkAgree)), strconv.Itoa(x.Agree)}
		rows := []widget.Row{{Cells: inFavour, Bar: bar(x)}}
		for i, n := range []int{x.Disagree, x.None} {
			if x.Uncounted == 0 {
				side := f.T([]lang.Text{text.HandsAgainst, abstentionLabel(r)}[i])
				rows = append(rows, widget.Row{
					Cells: []string{text.Capital(side), strconv.Itoa(n)},
					Bar:   widget.Bar{Votes: n, Of: fullScale},
				})
			}
		}
		columns := []widget.Column{{Width: 14}, votes, {Share: 2, Bar: true}}
		return widget.Listed(columns, rows, -1), arithmeticText(f, r, v, x, final)
	}
	var rows []widget.Row
	for _, x := range names {
		mark, share := widget.Words{}, ""
		if final {
			mark = outcomeSymbol(r, v, x)
		}
		if x.Percent != "" {
			share = text.Percent(f.Lang, x)
		}
		rows = append(rows, widget.Row{
			Cells: []string{
				f.Cell(mark.Tone, mark.Text),
				x.Name,
				f.Cell(widget.Strong, strconv.Itoa(x.Agree)),
				"", // the bar
				share,
			},
			Bar: bar(x),
		})
	}
	cursor = min(cursor, len(names)-1)
	columns := []widget.Column{
		{Width: 1}, {}, votes, {Share: 5, Bar: true, Spare: true}, {Width: 7, Right: true},
	}
	arithmetic = strings.TrimSuffix(names[cursor].Name, ".") + ": " + arithmeticText(f, r, v, names[cursor], final)
	return widget.Listed(columns, rows, cursor), arithmetic
}

func abstentionLabel(r *meeting.Round) lang.Text {
	if r.Method.Secret() {
		return text.MarkNone
	}
	return text.HandsNeither
}

// outcomeSymbol returns the symbol that shows, without colour, whether x is
// elected or tied. It is empty otherwise.
func outcomeSymbol(r *meeting.Round, v tally.Verdict, x tally.NameResult) widget.Words {
	switch {
	case roomview.Chosen(r, x):
		return widget.Good.Say("✓")
	case inUnsettledTie(r, v, x.Name):
		return widget.Lacks.Say("=")
	}
	return widget.Words{}
}

// arithmeticText explains the result of x: its votes, whether they are enough,
// and how the others voted.
func arithmeticText(f widget.Frame, r *meeting.Round, v tally.Verdict, x tally.NameResult, final bool) string {
	sentences := []string{text.Got(f.Lang, x) + "."}
	if final && x.Needed > 0 && !r.IsNobody(x.Name) {
		sentences[0] = text.Outcome(f, r.Rule, x)
	}
	if _, same := roomview.SameNeed(v); !same && x.Needed > 0 {
		sentences = append(sentences, text.Capital(f.T(text.OfNeeded, x.Needed))+".")
	}
	if final && inUnsettledTie(r, v, x.Name) {
		sentences = append(sentences, f.T(text.Of(r.Method, text.TiedName)))
	}
	sentences = append(sentences, otherVotesText(f, r, x))
	if x.Recused+x.Away > 0 {
		sentences = append(sentences, text.Capital(f.T(text.RollRecused))+": "+strconv.Itoa(x.Recused+x.Away)+".")
	}
	return strings.Join(sentences, " ")
}

// otherVotesText describes the votes that were not in favour of n, as far as
// they are known, and notes which votes were not counted.
func otherVotesText(f widget.Frame, r *meeting.Round, n tally.NameResult) string {
	if n.Uncounted > 0 {
		return f.T(text.OthersUncounted, n.Uncounted)
	}
	if r.Rule.Strike && n.None == 0 {
		return f.T(text.StrikeAgainst, n.Disagree) + f.T(text.ComputedVotes[n.Computed])
	}
	format := text.DisagreeNone
	if r.Method.Secret() {
		format = text.DisagreeUnmarked
	}
	return f.T(format, n.Disagree, n.None) + f.T(text.ComputedVotes[n.Computed])
}

// DrawVoteInputs draws each label with a field of w cells that shows the votes
// typed for it. It scrolls to keep the row at cursor visible.
func Boxes(f widget.Frame, labels, typed []string, w, cursor int) (lines []string) {
	longest := 0
	for _, l := range labels {
		longest = max(longest, min(widget.Width(l), f.W-w-6))
	}
	for i, label := range widget.Distinguish(labels, longest) {
		pointer, style := "  ", f.Theme.Text
		field := f.Theme.Strong.Render(typed[i]) + f.Theme.Rule.Render(strings.Repeat(".", max(0, w-len(typed[i]))))
		if w == 1 { // a width of 1 means that there is no input
			field = ""
		}
		if i == cursor {
			pointer, style, field = "▸ ", f.Theme.Strong, f.Theme.Selected.Render(widget.Fit(typed[i]+"_", w))
		}
		lines = append(lines, style.Render(pointer+widget.Fit(label, longest))+"  "+field)
	}
	from := max(0, min(cursor-f.H/2, len(lines)-f.H))
	return lines[from:min(len(lines), from+f.H)]
}
