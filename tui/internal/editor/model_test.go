package editor

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/seeded"
	"thuky/tui/internal/widget/request"
)

// plainLines is the model of a page: its lines with words. It knows nothing of entries,
// sections or events. A line that starts with "//" is private.
type plainLines []string

func isNote(line string) bool { return strings.HasPrefix(line, "//") }

// tidied returns the lines without blank ones, empty notes and surplus spaces.
func (p plainLines) tidied() (lines plainLines) {
	for _, line := range p {
		if strings.Trim(line, "/ ") != "" {
			lines = append(lines, name.Normalize(line))
		}
	}
	return lines
}

// span returns the text between two positions. Part of a note is still a note.
func (p plainLines) span(from, to position) string {
	lines := slices.Clone(p[from.row : to.row+1])
	lines[len(lines)-1] = lines[len(lines)-1][:to.col]
	lines[0] = lines[0][from.col:]
	if isNote(p[from.row]) && !isNote(lines[0]) && strings.TrimSpace(lines[0]) != "" {
		lines[0] = "// " + lines[0]
	}
	return strings.Join(lines, "\n")
}

// replace puts s in place of the text between two positions. It is what any text editor
// does, except that private and public words never share a line.
func (p plainLines) replace(from, to position, s string) plainLines {
	before, after, apart := p[from.row][:from.col], p[to.row][to.col:], ""
	switch restIsNote := isNote(p[to.row]); {
	case restIsNote && isNote(before):
		after = strings.TrimPrefix(after, "//")
	case restIsNote:
		after, apart = "", "//"+strings.TrimPrefix(after, "//")
		if before == "" && from.row == to.row && to.col > 0 && strings.Trim(apart, "/ ") != "" {
			before, after, apart = "//", apart[len("//"):], "" // the mark stays in front of the cursor
		}
	case isNote(before):
		after, apart = "", after
	}
	written := writeInText(before, s, after)
	if isNote(before) && (after != "" || !strings.HasPrefix(s, "\n")) {
		written = strings.Split(before+strings.TrimPrefix(s, "// ")+after, "\n")
		for i, line := range written {
			if !isNote(line) {
				written[i] = "// " + line
			}
		}
	}
	return slices.Concat(p[:from.row], written, plainLines{apart}, p[to.row+1:])
}

// writeInText returns the lines of s between the public texts before and after.
func writeInText(before, s, after string) plainLines {
	lines := strings.Split(s, "\n")
	if isNote(lines[0]) {
		before += "\n"
	}
	if isNote(lines[len(lines)-1]) {
		after = "\n" + after
	}
	return strings.Split(before+s+after, "\n")
}

// A comparison makes the same random edits in a Buffer and in plain lines. Every word
// is a token such as w12, or p12 if it was written as a private note.
type comparison struct {
	*session
	random    *rand.Rand
	want      plainLines // tidied
	clipboard string
	words     int
}

// generatedRows counts the heading and the time that start an item.
const generatedRows = 2

// firstRow and endRow bound the rows that the comparison edits: the text of the second item.
func (c *comparison) firstRow() int {
	return c.firstRowOfSection(meeting.ItemSection("two")) + generatedRows
}
func (c *comparison) endRow() int { return c.firstRowOfSection(meeting.ItemSection("three")) }

// shown returns the lines of the Buffer. Blank lines are not saved and come and go, so
// the model takes their places from here, once its other lines have been compared.
func (c *comparison) shown() plainLines { return rowTexts(c.rows[c.firstRow():c.endRow()]) }

// newLine returns a line with two new words.
func (c *comparison) newLine() string {
	formats := []string{"w%d w%d", "w%d w%d", "// p%d p%d", "Action: w%d w%d", "Agreed: w%d w%d"}
	c.words += 2
	return fmt.Sprintf(formats[c.random.IntN(len(formats))], c.words, c.words+1)
}

// placeIn returns a position in the line at row: at either end, or before a space.
func (c *comparison) placeIn(row int) position {
	line := c.shown()[row]
	columns := []int{0, len(line)}
	for i := range line {
		if line[i] == ' ' {
			columns = append(columns, i)
		}
	}
	return position{row, columns[c.random.IntN(len(columns))]}
}

// selectRange selects the text between two positions of the shown lines.
func (c *comparison) selectRange(from, to position) {
	c.placeCursor(position{c.firstRow() + to.row, to.col})
	c.anchor, c.selecting = position{c.firstRow() + from.row, from.col}, from != to
}

// edit types, pastes, splits, joins, cuts or replaces at a random place.
func (c *comparison) edit() {
	lines := c.shown()
	from := c.placeIn(c.random.IntN(len(lines)))
	to := c.placeIn(min(from.row+c.random.IntN(3), len(lines)-1))
	if to.compare(from) < 0 || c.random.IntN(3) > 0 {
		to = from
	}
	c.selectRange(from, to)
	written := ""
	switch n := c.random.IntN(8); {
	case n == 0:
		written = "\n"
		c.press("enter")
	case n == 1 && from.row > 0:
		from, to = position{from.row - 1, len(lines[from.row-1])}, position{row: from.row}
		c.selectRange(to, to)
		c.press("backspace")
	case n <= 3 && from != to:
		copied, _ := c.copySelection(true).(request.Copy)
		if want := lines.span(from, to); copied.Text != want {
			c.t.Fatalf("the clipboard has %q, want %q", copied.Text, want)
		}
		c.clipboard = copied.Text
	case n <= 3 && c.clipboard != "" && c.clipboard != "//": // a mark alone is no note
		written, c.clipboard = c.clipboard, ""
		c.InsertPastedText(written)
	case n <= 4:
		written = c.newLine() + "\n" + c.newLine()
		c.Update(c.f, tea.PasteMsg{Content: written})
	case n == 5:
		labels := []string{"Action", "Agreed", "Noted"}
		old, updated := labels[c.random.IntN(len(labels))], labels[c.random.IntN(len(labels))]
		c.RewriteOwnLines(replacing(old+":", updated+":"))
		for i, line := range lines {
			if !isNote(line) {
				lines[i] = strings.ReplaceAll(line, old, updated)
			}
		}
		from, to = position{}, position{}
	default:
		written = c.newLine()
		if isNote(written) && (from.col > 0 || from != to) { // typed within a line, the mark is only text
			written = strings.ReplaceAll(written[len("//"):], "p", "w")
		}
		c.press(strings.Split(written, "")...)
	}
	c.t.Logf("%q: %v to %v becomes %q", lines, from, to, written)
	c.want = lines.replace(from, to, written).tidied()
	c.FinishLines(true)
}

// editAndUndo makes an edit, perhaps saves it, and then undoes it.
func (c *comparison) editAndUndo() {
	before, steps := c.want, len(c.history.undo)
	c.history.endGroup()
	c.edit()
	if c.random.IntN(2) == 0 {
		c.save()
	}
	for len(c.history.undo) > steps {
		c.Undo()
	}
	c.want = before
}

// restart replaces the Buffer with one that has only the record and the drafts.
func (c *comparison) restart() {
	draft, notes := c.EditsSinceLoad().Encode(), c.EncodePrivateNotes()
	c.Buffer = New(meeting.ID(fmt.Sprint("r", c.ids)))
	c.ReadLabels(true)
	c.Load(paper.MinutesSections(c.m), c.m.Head().Seq)
	if change, err := DecodeChange(c.m, draft); err == nil { // there may be no draft
		c.RestoreUnsavedChange(change)
	}
	c.RestorePrivateNotes(DecodePrivateNotes(notes))
	c.save()
}

// checkRecord fails the test unless the minutes print exactly the public lines, the
// meeting has exactly their actions, and no event has a private word.
func (c *comparison) checkRecord() {
	c.t.Helper()
	c.checkStructure()
	public := slices.DeleteFunc(slices.Clone(c.want), isNote)
	if got := printedParagraphs(c.m, meeting.ItemSection("two")); !slices.Equal(got, public) {
		c.t.Fatalf("the minutes print\n%q, want\n%q", got, public)
	}
	var got, want []string
	for _, line := range public {
		if words, found := strings.CutPrefix(line, "Action:"); found && words != "" {
			want = append(want, strings.TrimSpace(words))
		}
	}
	for _, a := range c.m.Actions {
		got = append(got, a.Text)
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		c.t.Fatalf("the actions are\n%q, want\n%q", got, want)
	}
	for _, step := range c.m.Trail() {
		edit, _ := step.Body.(meeting.MinutesEdited)
		for _, e := range edit.Entries {
			if strings.ContainsAny(strings.Join(e.Lines, ""), "p/") {
				c.t.Fatalf("the record has %q", e.Lines)
			}
		}
	}
}

// printedParagraphs returns the paragraphs that the minutes of m print for the typed text
// of a section.
func printedParagraphs(m *meeting.Meeting, id meeting.SectionID) (lines plainLines) {
	section, _ := minutes.FindEntry(paper.MinutesSections(m), meeting.HeadingKey(id))
	for _, e := range section.Entries[generatedRows:] {
		for _, block := range e.Printed {
			paragraph, _ := block.(document.Paragraph)
			line := ""
			for _, run := range paragraph.Runs {
				line += run.Text
			}
			lines = append(lines, line)
		}
	}
	return lines
}

// newPageSession returns a session that reads labels, with the cursor in an empty item
// that is running.
func newPageSession(t testing.TB) *session {
	s := newSession(t)
	s.record(meeting.ItemBegun{Item: "two"})
	s.save()
	s.ReadLabels(true)
	s.GoToSection(meeting.ItemSection("two"))
	return s
}

func TestBuffer_AgreesWithPlainLines(t *testing.T) {
	t.Parallel()
	seeds := uint64(10)
	if *seeded.Long {
		seeds = 1000
	}
	for seed := range seeded.SampleSize(seeds) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			c := &comparison{session: newPageSession(t), random: rand.New(rand.NewPCG(seed, 3))}
			for range 60 {
				switch c.random.IntN(12) {
				case 0:
					c.restart()
					c.checkRecord()
				case 1, 2:
					c.save()
					c.checkRecord()
				case 3:
					c.editAndUndo()
				default:
					c.edit()
				}
				if got := c.shown().tidied(); !slices.Equal(got, c.want) {
					t.Fatalf("the page has\n%q, want\n%q", got, c.want)
				}
			}
		})
	}
}
