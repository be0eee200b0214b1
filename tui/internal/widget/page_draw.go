package widget

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lazy"
)

// The measures of a page, in cells and lines.
const (
	twoColumns            = 108 // from which on the detail stands beside the list: a window of 110
	measure               = 76  // of a text, at the most
	roomWidth, roomHeight = 36, 8
	leastRows             = 3 // that a long text leaves of a list
	indent                = "  "
)

// Draw draws a page in at most f.H lines, and says how many leaves its text has.
func (p Page) Draw(f Frame) (lines []string, leaves int) {
	if f.W < twoColumns || p.Name == "" && p.Detail == nil && p.Room.Draw == nil {
		f.W = min(f.W, twoColumns)
		return p.column(f, p.under(f), p.Below)
	}
	left := f.Inner(max(p.Least, min(f.W*55/100, f.W-roomWidth-11)), f.H)
	right := f.Inner(f.W-left.W-2, f.H)
	lines, leaves = p.column(left, nil, 0)
	beside, more := p.beside(right)
	lines, beside = append(lines, make([]string, f.H)...), append(beside, make([]string, f.H)...)
	between := " " + f.Theme.Rule.Render("│")
	for y := 1; y < f.H; y++ {
		lines[y] = Fit(lines[y], left.W) + between + beside[y]
	}
	return lines[:f.H], max(leaves, more)
}

// under is the detail as it stands under the list.
func (p Page) under(f Frame) []string {
	detail := slices.DeleteFunc(slices.Clone(p.Detail), func(x Passage) bool { return x.Aside })
	if at := p.List.At; p.Name != "" && at >= 0 && at < p.List.Len && p.List.cuts(p.List.Row(at), p.List.widths(f.W)) {
		detail = append([]Passage{Told(Plain.Say(p.Name))}, detail...)
	}
	const around = 6 // lines of tabs and answer, with their air
	if airy := passages(f, detail, true); around+len(passages(f, p.Head, false))+max(p.List.Len, p.Tall)+len(airy) <= f.H {
		return airy
	}
	return passages(f, detail, false)
}

// beside is the detail beside the list, above what the room sees. A long text takes that place too.
func (p Page) beside(f Frame) (lines []string, leaves int) {
	const tall = 23 // lines of a page in a window of 30
	lines, leaves = Leaf(f, passages(f, append([]Passage{Told(Strong.Say(p.Name))}, p.Detail...), true), f.H-1, p.Leaf)
	lines = append([]string{""}, lines...)
	box := f.Inner(f.W-1, min(f.H-len(lines)-1, max(roomHeight+4, f.H*2/5)))
	if p.Room.Draw == nil || f.H < tall || box.H < roomHeight || box.W < roomWidth {
		return lines, leaves
	}
	lines = append(lines, make([]string, f.H-len(lines)-box.H)...)
	for l := range strings.SplitSeq(Box(box, p.Room.Title, p.Room.Draw(box.Inner(box.W-4, box.H-2))), "\n") {
		lines = append(lines, " "+l)
	}
	return lines, leaves
}

// column draws tabs, answer, head, list and what stands under it. Blank lines part them as far as the list leaves any.
func (p Page) column(f Frame, under []string, below int) (lines []string, leaves int) {
	tabs, answer, head := p.tabs(f), p.Answer.draw(f), passages(f, p.Head, false)
	pins := p.Pinned
	pins.At = p.List.At - p.List.Len
	remarks := passages(f, []Passage{Told(p.Remarks...)}, false)
	if len(remarks) > f.H/2 {
		remarks = append(remarks[:f.H/2-1], indent+"…")
	}
	last := append(pins.Draw(f), remarks...)
	rows, pinned := p.List.Len+p.List.more(), len(last)
	if p.Board != nil {
		rows = max(p.Tall, leastRows)
	}
	below = max(below, len(under))
	if len(tabs) > 0 && len(answer) == 1 && len(tabs)+1+len(head)+rows+pinned+below+2 > f.H {
		tabs, answer = p.joined(f, tabs, answer)
	}
	free := f.H - len(tabs) - len(answer) - pinned - min(rows, leastRows+p.List.more())
	if leaves = 1; len(head)+len(under) > free {
		if 2*len(head) > free {
			head, under, below = append(head, under...), nil, 0
			head, leaves = Leaf(f, head, free, p.Leaf)
		} else {
			under, leaves = Leaf(f, under, free-len(head), p.Leaf)
		}
	}
	below = min(below, max(0, free-len(head)))
	room := f.H - len(tabs) - len(answer) - len(head) - pinned - below // for the list, and for air
	kept := rows                                                       // a list that is seen at once gives no row for a blank line
	if rows > room {
		kept = max(leastRows+p.List.more(), room-2)
	}
	air := func(wanted bool) []string {
		if !wanted || room <= kept {
			return nil
		}
		room--
		return []string{""}
	}
	overDetail, overList := air(below > 0 && rows > 0), air(rows+pinned > 0 && len(tabs)+len(answer)+len(head) > 0)
	overPinned, overHead, top := air(pinned > 0 && rows > 0), air(len(head) > 0 && len(tabs)+len(answer) > 0), air(true)
	overAnswer := air(len(tabs) > 0 && len(answer) > 0)
	list := p.List.Draw(f.Inner(f.W, room))
	if p.Board != nil {
		list = p.Board(f.Inner(f.W, room))
	}
	return slices.Concat(top, tabs, overAnswer, answer, overHead, head, overList, list, overPinned, last, overDetail,
		under), leaves
}

// joined has the answer beside the tabs, where there is room for both.
func (p Page) joined(f Frame, tabs, answer []string) (_, _ []string) {
	brief := p.Answer
	brief.Bar, brief.More = Bar{}, ""
	if said := brief.words(f); Width(tabs[0]+said)+2 <= f.W {
		return []string{Spread(tabs[0], said, f.W)}, nil
	}
	return tabs, answer
}

// Leaf is the part of a text that has been turned to, where so many lines are too few for it.
func Leaf(f Frame, text []string, room, turned int) (shown []string, leaves int) {
	if len(text) <= room || room < 2 {
		return text[:min(len(text), max(0, room))], 1
	}
	all := slices.Collect(slices.Chunk(text, room-1))
	at := turned % len(all)
	turn := f.Theme.Key.Render("PgDn") + f.Theme.Text.Render(fmt.Sprintf(" %d/%d", at+1, len(all)))
	return append(append(slices.Clone(all[at]), make([]string, room-1-len(all[at]))...), indent+turn), len(all)
}

// tabs names the parts; where there is no room for all, those around the one that is shown.
func (p Page) tabs(f Frame) []string {
	if len(p.Tabs) == 0 {
		return nil
	}
	parts := make([]string, len(p.Tabs))
	for i, name := range p.Tabs {
		if i == p.Tab {
			parts[i] = f.Theme.Tab.Render(" "+name+" ") + " "
		} else if name != "" {
			parts[i] = f.Theme.Text.Render(" "+name+" ") + " "
		}
	}
	from, arrows := 0, f.Theme.Key.Render("←→")
	for from < p.Tab && Width(strings.Join(parts[from:p.Tab+1], ""))+4 > f.W {
		from++
	}
	if len(p.Tabs) == 1 {
		arrows = ""
	}
	return []string{" " + Truncate(strings.Join(parts[from:], ""), f.W-4) + arrows}
}

// words are the answer without its bar, in one line however long.
func (a Answer) words(f Frame) string {
	verdict := ""
	if a.Verdict.Text != "" {
		verdict = f.Style(a.Verdict.Tone).Bold(true).Reverse(true).Render(" " + a.Verdict.Text + " ")
	}
	parts := []string{verdict, f.Cell(Strong, a.Says), f.Cell(Plain, a.More), f.Cell(a.Outcome.Tone, a.Outcome.Text)}
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), "   ")
}

// draw draws it with its bar where there is room for one; what is too long for a line goes on in others.
func (a Answer) draw(f Frame) []string {
	const shortest, longest = 10, 40 // cells of the bar
	switch free := f.W - len(indent) - 3 - Width(a.words(f)); {
	case a == Answer{}:
		return nil
	case free >= shortest && a.Bar.Of > 0:
		return []string{indent + a.words(f) + "   " + a.Bar.Draw(f, min(free, longest))}
	case free >= -3 || a.More == "":
		return []string{indent + a.words(f)}
	}
	more := passages(f, []Passage{Told(Plain.Say(a.More))}, false)
	a.More = ""
	return append(a.draw(f), more...)
}

// passages draws them one below the other; airy parts them.
func passages(f Frame, all []Passage, airy bool) (lines []string) {
	for _, p := range all {
		drawn := p.draw(f.Inner(min(f.W-len(indent), measure), f.H))
		if len(drawn) > 0 && len(lines) > 0 && (airy || p.Title != "" && f.H > 20) {
			lines = append(lines, "")
		}
		for _, l := range drawn {
			lines = append(lines, indent+l)
		}
	}
	return lines
}

func (p Passage) draw(f Frame) (lines []string) {
	bar, beside := "", 0
	for _, l := range p.Figure {
		beside = max(beside, Width(l)+3)
	}
	f.W -= beside
	if p.Aloud != "" {
		bar = f.Theme.Title.Render("▌") + " "
	}
	for _, sentence := range Sentences(p.Aloud) {
		for _, l := range Wrap(sentence, f.W-2) {
			lines = append(lines, bar+f.Theme.Strong.Render(l))
		}
	}
	for _, words := range p.Lines {
		if words.Text != "" {
			lines = append(lines, Styled(f.Style(words.Tone), Wrap(words.Text, f.W))...)
		}
	}
	if beside > 0 {
		lines = append(make([]string, max(0, len(p.Figure)-len(lines))/2), lines...)
		lines = strings.Split(Beside(Block(p.Figure, beside, len(p.Figure)), strings.Join(lines, "\n")), "\n")
	}
	if p.Title != "" && lines != nil {
		lines = append([]string{bar + f.Theme.Title.Render(strings.ToUpper(p.Title))}, lines...)
	}
	return lines
}

// abbreviated is a word whose full stop ends no sentence: a title, an initial, or one with another stop or a slash in it.
var abbreviated = lazy.Regexp(`^(Mrs?|Ms|Dr|Prof|Assoc|Rev|Hon|Cllr|St|No|ThS|TP|Tp|\p{Lu}|[GPT]G?S|BS|KS|LS)\.$|[./]\pL+\.$`)

// Sentences parts a text where it is paused in reading: not after "Mr." or "TS.", nor before a small letter or a figure.
func Sentences(text string) (all []string) {
	for line := range strings.Lines(text) {
		words, from := strings.Fields(line), 0
		for i, word := range words {
			ends := strings.ContainsAny(word[len(word)-1:], "?!") || strings.HasSuffix(word, ".") && !abbreviated().MatchString(word) &&
				(i > from || !unicode.IsDigit(rune(word[0]))) // a clause's number
			if i+1 < len(words) {
				next, _ := utf8.DecodeRuneInString(words[i+1])
				ends = ends && unicode.IsUpper(next)
			}
			if ends || i+1 == len(words) {
				all, from = append(all, strings.Join(words[from:i+1], " ")), i+1
			}
		}
	}
	return all
}
