package widget

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/name"
	"thuky/meeting/slice"
	"thuky/tui/internal/widget/theme"
)

// Truncate shortens s to at most w cells, ending it with an ellipsis if it was
// cut.
func Truncate(s string, w int) string {
	short, _ := truncateAndMeasure(s, w)
	return short
}

// RoughTruncate cheaply drops the part of s that cannot possibly fit in w
// cells, and appends an ellipsis if it drops anything. The result may still be
// wider than w. It avoids measuring thousands of member names to show one line
// of them. A string with escape sequences is returned unchanged.
func RoughTruncate(s string, w int) string {
	const maxBytesPerCell = 64 // upper bound, including combining marks
	maxBytes := max(0, w) * maxBytesPerCell
	if len(s) <= maxBytes || strings.ContainsRune(s, ansi.ESC) {
		return s
	}
	for maxBytes > 0 && !utf8.RuneStart(s[maxBytes]) {
		maxBytes--
	}
	return s[:maxBytes] + "…"
}

// Fit truncates or pads s to exactly w cells. Truncated text ends with an
// ellipsis.
func Fit(s string, w int) string {
	if w <= 0 {
		return ""
	}
	s, padding := truncateAndMeasure(s, w)
	return s + strings.Repeat(" ", padding)
}

// FitRight is like Fit but aligns s to the right.
func FitRight(s string, w int) string {
	if w <= 0 {
		return ""
	}
	s, padding := truncateAndMeasure(s, w)
	return strings.Repeat(" ", padding) + s
}

// truncateAndMeasure truncates s to w cells. It also returns the number of
// cells left unused.
func truncateAndMeasure(s string, w int) (short string, unused int) {
	short = RoughTruncate(s, w)
	unused = w - Width(short)
	if unused >= 0 {
		return short, unused
	}
	short = ansi.Truncate(short, w, "…")
	return short, max(0, w-Width(short))
}

// JoinLeftRight returns a line of w cells with one string aligned to the left
// and another to the right. It truncates the left string to make space, and
// omits the right string if that still does not fit.
func JoinLeftRight(left, right string, w int) string {
	rw := Width(right)
	if rw+2 > w {
		return Fit(left, w)
	}
	return Fit(left, w-rw-1) + " " + right
}

// Wrap breaks plain text into lines of at most w cells. It splits a word only
// if the word is wider than a line. Leading spaces are kept and indent the
// first line.
func Wrap(s string, w int) []string {
	if w <= 0 {
		return nil
	}
	var out []string
	for paragraph := range strings.SplitSeq(s, "\n") {
		out = appendWrapped(out, paragraph, w)
	}
	return out
}

// WrapHanging wraps s to w cells, with prefix before the first line and a
// matching indent before the others.
func WrapHanging(prefix, s string, w int) []string {
	prefixWidth := Width(prefix)
	lines := Wrap(s, max(1, w-prefixWidth))
	for i, l := range lines {
		lines[i] = prefix + l
		prefix = strings.Repeat(" ", prefixWidth)
	}
	return lines
}

// appendWrapped appends the lines of the paragraph s to lines.
func appendWrapped(lines []string, s string, w int) []string {
	used := len(s) - len(strings.TrimLeft(s, " "))
	line, gap := append(make([]byte, 0, 256), s[:used]...), ""
	for word := range strings.FieldsFuncSeq(s, func(r rune) bool { return unicode.IsSpace(r) && r != '\u00a0' }) {
		width := Width(word)
		if used+len(gap)+width > w {
			lines = append(lines, string(line))
			line, used, gap = line[:0], 0, ""
		}
		if width > w {
			parts := strings.Split(ansi.Hardwrap(word, w, false), "\n")
			lines, word = append(lines, parts[:len(parts)-1]...), parts[len(parts)-1]
			width = Width(word)
		}
		line = append(append(line, gap...), word...)
		used, gap = used+len(gap)+width, " "
	}
	return append(lines, string(line))
}

// StyleLines returns lines with style applied to each.
func StyleLines(style theme.Style, lines []string) []string {
	return slice.Map(lines, func(l string) string { return style.Render(l) })
}

// StyleNested applies style to text that already has styled parts. The outer
// style resumes after each part.
func StyleNested(style theme.Style, text string) string {
	begin, end, _ := strings.Cut(style.Render("x"), "x")
	return begin + strings.ReplaceAll(text, ansi.ResetStyle, ansi.ResetStyle+begin) + end
}

// Divider returns a horizontal line across the frame, with an optional label
// near its left end.
func Divider(f Frame, label string) string {
	if label == "" {
		return f.Theme.Rule.Render(strings.Repeat("─", max(0, f.W)))
	}
	label = ansi.Truncate(label, max(0, f.W-6), "…")
	rest := max(0, f.W-Width(label)-4)
	return f.Theme.Rule.Render("──") + " " + f.Theme.Title.Render(label) + " " +
		f.Theme.Rule.Render(strings.Repeat("─", rest))
}

// DividerRight returns a horizontal line across the frame, with an optional
// label near its right end.
func DividerRight(f Frame, label string) string {
	if label == "" {
		return Divider(f, "")
	}
	label = ansi.Truncate(label, max(0, f.W-6), "…")
	rest := max(0, f.W-Width(label)-4)
	return f.Theme.Rule.Render(strings.Repeat("─", rest)) + " " + f.Theme.Dim.Render(label) + " " +
		f.Theme.Rule.Render("──")
}

// FitBlock truncates or pads lines to exactly w by h cells and joins them with
// newlines.
func FitBlock(lines []string, w, h int) string {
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

// JoinHorizontal places two multi-line blocks side by side, aligned at the top.
func JoinHorizontal(left, right string) string {
	return lipgloss.JoinHorizontal(lipgloss.Top, left, right)
}

// Center indents each line so that it is centred in w cells.
func Center(lines []string, w int) []string {
	return slice.Map(lines, func(l string) string { return strings.Repeat(" ", max(0, (w-Width(l))/2)) + l })
}

// Box draws the border and title of a dialog around lines. The box fills the frame.
func Box(f Frame, title string, lines []string) string {
	inside := make([]string, min(len(lines), Inside(f).H))
	for i := range inside {
		inside[i] = " " + Truncate(lines[i], Inside(f).W)
	}
	return strings.Join(Border{Title: name.Capitalise(title), Focused: true}.Draw(f, inside), "\n")
}

// Heighten adds blank lines to the bottom of the lines of a [Box], until it fills f.
func Heighten(f Frame, box []string) []string {
	if len(box) >= f.H {
		return box
	}
	return append(box[:len(box)-1], Border{Focused: true}.Draw(f, nil)[len(box)-1:]...)
}

// FirstLines wraps s to w cells and returns at most maxLines lines. The last
// line ends with an ellipsis if text was dropped.
func FirstLines(s string, w, maxLines int) []string {
	if s == "" {
		return nil
	}
	lines := Wrap(RoughTruncate(s, maxLines*w), w)
	if len(lines) > maxLines {
		lines = append(lines[:maxLines-1], Fit(lines[maxLines-1], w-1)+"…")
	}
	return lines
}

// Indent prefixes each line with n spaces.
func Indent(lines []string, n int) []string {
	return slice.Map(lines, func(l string) string { return strings.Repeat(" ", n) + l })
}
