// Package widget draws: functions from values to text, without state of their own.
package widget

import (
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/theme"
)

// Frame is what every drawing needs to know: the room there is, the look, the language, and how hours and days are told.
type Frame struct {
	W, H   int // cells
	Theme  *theme.Theme
	Lang   lang.Lang
	Locale meeting.Locale // of the meeting that is drawn
	Form   meeting.Form   // the same
	Coarse bool           // the terminal has no signs for quarters of a cell
	Marked bool           // what can be clicked is marked
}

// Of is the frame with the ways of a meeting that is drawn in it.
func (f Frame) Of(m *meeting.Meeting) Frame {
	f.Locale, f.Form = m.Info.Locale, m.Info.Form
	return f
}

// T says a text of ours in the frame's language, and in the meeting's own words where that is its own too.
func (f Frame) T(w lang.Text, args ...any) string {
	form := f.Form
	if f.Lang != f.Locale.Lang() {
		form.Member, form.Called = "", ""
	}
	w, args = f.Locale.Spell(w, args)
	return form.Say(f.Lang, w, args...)
}

// Filled is a text with something in it that somebody typed, said at once. Text.With would make that a part of our words, and T would put
// the meeting's own in its place.
func (f Frame) Filled(w lang.Text, args ...any) lang.Text { return lang.Same(f.T(w, args...)) }

// Speaks gives the frame's language: with T it is a lang.Speaker.
func (f Frame) Speaks() lang.Lang { return f.Lang }

// Own says a text of ours in the meeting's own language: what goes into its record, or is said to its hall.
func (f Frame) Own(w lang.Text, args ...any) string {
	w, args = f.Locale.Spell(w, args)
	return f.Form.Say(f.Locale.Lang(), w, args...)
}

// Hour says a time of day by the meeting's clock.
func (f Frame) Hour(t time.Time) string { return text.Hour(f.Locale, t) }

// Day says a date in figures by the meeting's clock.
func (f Frame) Day(t time.Time) string { return text.Day(f.Locale, t) }

// Moment says an hour with its date by the meeting's clock.
func (f Frame) Moment(t time.Time) string { return text.Moment(f.Locale, t) }

// Inner is the frame with less room.
func (f Frame) Inner(w, h int) Frame {
	f.W, f.H = max(0, w), max(0, h)
	return f
}

// Truncate cuts s to w cells, with an ellipsis where something is missing.
func Truncate(s string, w int) string {
	short, _ := cut(s, w)
	return short
}

// Beginning is as much of a plain text as w cells may hold, with an ellipsis behind it where there is more: the names of
// thousands of units are not measured letter by letter for one line of them. A text with styles stays whole.
func Beginning(s string, w int) string {
	const letter = 64 // bytes in a cell at the most, marks and all
	most := max(0, w) * letter
	if len(s) <= most || strings.ContainsRune(s, ansi.ESC) {
		return s
	}
	for most > 0 && !utf8.RuneStart(s[most]) {
		most--
	}
	return s[:most] + "…"
}

// Fit cuts s to w cells, with an ellipsis where something is missing, and pads it to w.
func Fit(s string, w int) string {
	if w <= 0 {
		return ""
	}
	s, missing := cut(s, w)
	return s + strings.Repeat(" ", missing)
}

// FitRight is Fit with the text at the right.
func FitRight(s string, w int) string {
	if w <= 0 {
		return ""
	}
	s, missing := cut(s, w)
	return strings.Repeat(" ", missing) + s
}

// cut cuts s to w cells, and says how many cells it leaves.
func cut(s string, w int) (short string, missing int) {
	short = Beginning(s, w)
	if missing = w - Width(short); missing >= 0 {
		return short, missing
	}
	short = ansi.Truncate(short, w, "…")
	return short, max(0, w-Width(short))
}

// Spread puts left and right at the ends of a line of w cells; left gives way.
func Spread(left, right string, w int) string {
	rw := Width(right)
	if rw+2 > w {
		return Fit(left, w)
	}
	return Fit(left, w-rw-1) + " " + right
}

// Wrap breaks plain text into lines of at most w cells, between words and never within one that fits a line.
// Spaces at the beginning of the text stay: they indent its first line.
func Wrap(s string, w int) []string {
	if w <= 0 {
		return nil
	}
	var out []string
	for _, paragraph := range strings.Split(s, "\n") {
		out = append(out, wrapParagraph(paragraph, w)...)
	}
	return out
}

func wrapParagraph(s string, w int) []string {
	indent := s[:len(s)-len(strings.TrimLeft(s, " "))]
	lines, used := []string{indent}, len(indent)
	fresh := true // nothing but the indent stands on the line
	for _, word := range strings.FieldsFunc(s, func(r rune) bool { return unicode.IsSpace(r) && r != '\u00a0' }) {
		last, long := &lines[len(lines)-1], Width(word)
		switch room := w - used; {
		case fresh && long <= room:
			*last += word
			used += long
		case !fresh && long+1 <= room:
			*last += " " + word
			used += 1 + long
		case long <= w:
			lines, used = append(lines, word), long
		default:
			lines = append(lines, strings.Split(ansi.Hardwrap(word, w, false), "\n")...)
			used = Width(lines[len(lines)-1])
		}
		fresh = false
	}
	return lines
}

// Styled puts a style on each line.
func Styled(style theme.Style, lines []string) []string {
	out := make([]string, len(lines))
	for i, l := range lines {
		out[i] = style.Render(l)
	}
	return out
}

// Within puts a style on a text in which some parts have their own: it goes on after each of them.
func Within(style theme.Style, text string) string {
	begin, end, _ := strings.Cut(style.Render("x"), "x")
	return begin + strings.ReplaceAll(text, ansi.ResetStyle, ansi.ResetStyle+begin) + end
}

// Rule is a horizontal line, with a word in it when there is one.
func Rule(f Frame, word string) string {
	if word == "" {
		return f.Theme.Rule.Render(strings.Repeat("─", max(0, f.W)))
	}
	word = ansi.Truncate(word, max(0, f.W-6), "…")
	rest := max(0, f.W-Width(word)-4)
	return f.Theme.Rule.Render("──") + " " + f.Theme.Title.Render(word) + " " +
		f.Theme.Rule.Render(strings.Repeat("─", rest))
}

// RuleRight is a horizontal line with a word near its right end, when there is one.
func RuleRight(f Frame, word string) string {
	if word == "" {
		return Rule(f, "")
	}
	word = ansi.Truncate(word, max(0, f.W-6), "…")
	rest := max(0, f.W-Width(word)-4)
	return f.Theme.Rule.Render(strings.Repeat("─", rest)) + " " + f.Theme.Dim.Render(word) + " " +
		f.Theme.Rule.Render("──")
}

// Block cuts or pads lines to exactly w × h cells.
func Block(lines []string, w, h int) string {
	out := make([]string, h)
	for i := range out {
		if i < len(lines) {
			out[i] = Fit(lines[i], w)
		} else {
			out[i] = strings.Repeat(" ", max(0, w))
		}
	}
	return strings.Join(out, "\n")
}

// Beside puts two blocks next to each other.
func Beside(left, right string) string {
	return lipgloss.JoinHorizontal(lipgloss.Top, left, right)
}

// Center puts each line in the middle of w cells.
func Center(lines []string, w int) []string {
	out := make([]string, len(lines))
	for i, l := range lines {
		out[i] = strings.Repeat(" ", max(0, (w-Width(l))/2)) + l
	}
	return out
}

// Box frames lines with a border and a title; w and h are those of the whole box.
func Box(f Frame, title string, lines []string) string {
	iw, ih := max(0, f.W-4), max(0, f.H-2)
	title = text.Capital(title)
	b := f.Theme.Rule
	title = ansi.Truncate(title, max(0, iw-2), "…")
	top := b.Render("╭─ ") + f.Theme.Title.Render(title) +
		b.Render(" "+strings.Repeat("─", max(0, f.W-5-Width(title)))+"╮")
	out, side := []string{top}, b.Render("│")
	for _, l := range strings.Split(Block(lines, iw, ih), "\n") {
		out = append(out, side+" "+l+" "+side)
	}
	return strings.Join(append(out, b.Render("╰"+strings.Repeat("─", max(0, f.W-2))+"╯")), "\n")
}

// FirstLines wraps a text into at most so many lines; the last one tells where there are more.
func FirstLines(s string, w, most int) []string {
	if s == "" {
		return nil
	}
	lines := Wrap(Beginning(s, most*w), w)
	if len(lines) > most {
		lines = append(lines[:most-1], Fit(lines[most-1], w-1)+"…")
	}
	return lines
}

// Indent moves lines so many cells to the right.
func Indent(lines []string, by int) []string {
	out := make([]string, len(lines))
	for i, l := range lines {
		out[i] = strings.Repeat(" ", by) + l
	}
	return out
}
