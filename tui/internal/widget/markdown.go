package widget

import (
	"slices"
	"strings"

	"thuky/meeting/lazy"

	"github.com/charmbracelet/x/ansi"
)

// Markdown draws a page of the handbook: headings, paragraphs, lists and tables.
func Markdown(f Frame, page string) []string {
	var out []string
	for _, b := range blocks(page) {
		mark := listMark().FindString(b)
		switch {
		case strings.HasPrefix(b, "#"):
			out = append(out, Styled(f.Theme.Title, Wrap(strings.TrimLeft(b, "# "), f.W))...)
		case strings.HasPrefix(b, "|"):
			out = append(out, table(f, strings.Split(b, "\n"))...)
		default:
			out = append(out, hanging(f.Theme.Text.Render(mark), emphasised(f, strings.TrimPrefix(b, mark)), f.W)...)
		}
	}
	return out
}

var (
	alone    = lazy.Regexp(`^($|#|\|)`) // a line that is joined to no other
	listMark = lazy.Regexp(`^(- |\d+\. )`)
	link     = lazy.Regexp(`\[([^\]]+)\]\([^)]*\)`)
)

// blocks are what a page is made of: headings, paragraphs and what a list has, each in one line, tables, and what is empty
// between them.
func blocks(page string) []string {
	var out []string
	last := ""
	for _, l := range strings.Split(page, "\n") {
		l = strings.TrimSpace(l)
		switch {
		case strings.HasPrefix(last, "|") && strings.HasPrefix(l, "|"):
			out[len(out)-1] += "\n" + l
		case alone().MatchString(last) || alone().MatchString(l) || listMark().MatchString(l):
			out = append(out, l)
		default:
			out[len(out)-1] += " " + l
		}
		last = l
	}
	return out
}

// emphasised puts styles in the place of the marks in a text, word by word, so that it can be wrapped. What is to be typed
// looks like a key, and stays in one line.
func emphasised(f Frame, s string) string {
	var out strings.Builder
	strong := false
	if strings.Contains(s, "](") { // which is seen much faster
		s = link().ReplaceAllString(s, "$1")
	}
	for i, part := range strings.Split(s, "`") {
		if i%2 == 1 {
			out.WriteString(f.Theme.Key.Render(strings.ReplaceAll(part, " ", "\u00a0")))
			continue
		}
		for j, part := range strings.Split(part, "**") {
			strong = strong != (j > 0)
			style := f.Theme.Text
			if strong {
				style = f.Theme.Strong
			}
			words := strings.Split(strings.ReplaceAll(part, "*", ""), " ")
			out.WriteString(strings.Join(Styled(style, words), " "))
		}
	}
	return out.String()
}

// hanging draws a text behind a mark, its lines under each other.
func hanging(mark, s string, w int) []string {
	in := Width(mark)
	lines := Wrap(s, max(1, w-in))
	for i, l := range lines {
		lines[i] = strings.ReplaceAll(mark+l, "\u00a0", " ")
		mark = strings.Repeat(" ", in)
	}
	return lines
}

// table draws rows of two columns under a dim head: the second takes the room that the first leaves. A first one that is too wide
// stands above the second.
func table(f Frame, rows []string) []string {
	rows = slices.Delete(rows, 1, 2) // the line below the head
	left, right, w := make([]string, len(rows)), make([]string, len(rows)), 0
	for i, r := range rows {
		one, two, _ := strings.Cut(strings.Trim(r, "|"), "|")
		left[i], right[i] = emphasised(f, strings.TrimSpace(one)), emphasised(f, strings.TrimSpace(two))
		w = max(w, Width(left[i]))
	}
	w = min(w, f.W/2)
	var out []string
	for i := range rows {
		if Width(left[i]) > w {
			out, left[i] = append(out, hanging("  ", strings.ReplaceAll(left[i], "\u00a0", " "), f.W)...), ""
		}
		lines := hanging("  "+Fit(left[i], w)+"  ", right[i], f.W)
		if i == 0 {
			lines = Styled(f.Theme.Dim, strings.Split(ansi.Strip(strings.Join(lines, "\n")), "\n"))
		}
		out = append(out, lines...)
	}
	return out
}
