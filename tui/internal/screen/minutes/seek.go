package minutes

import (
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/search"
	"thuky/tui/internal/screen/ui"
)

// linesAboveHit is the number of lines of context shown above a search result.
const linesAboveHit = 3

// A hit is a search result that the preview marks and scrolls to.
type hit struct {
	text  string // the line of the minutes that was found
	entry meeting.EntryKey
	block int // the block of the body at which to start looking for text
}

// A lineRange is a half-open range of screen lines.
type lineRange struct{ from, to int }

func (r lineRange) contains(line int) bool { return r.from <= line && line < r.to }

var _ ui.Seeker = (*Screen)(nil)

// Seek implements [ui.Seeker]. It scrolls to the text that f found, and marks it.
// It selects the confidential minutes if the public minutes lack that text. For an
// item, it only forgets the scroll position, which would otherwise decide where typing goes.
func (s *Screen) Seek(m *meeting.Meeting, f search.Finding) {
	if f.Kind == search.FoundItem {
		*s = Screen{}
		return
	}
	block, public := blocksBefore(paper.MinutesSections(m.Public()), f.Entry)
	*s = Screen{hit: hit{text: f.Name, entry: f.Entry, block: block}, followsHit: true}
	if !public {
		s.kind = slices.IndexFunc(paper.Kinds(), func(k paper.Kind) bool { return k.Name == paper.ConfidentialKind })
	}
}

// blocksBefore returns the number of blocks in the body of the minutes before the
// entry with the given key. It returns 0 and false if there is no such entry.
func blocksBefore(sections []paper.Section, key meeting.EntryKey) (n int, found bool) {
	for _, section := range sections {
		for _, e := range section.Entries {
			annexesIt := key.IsAnnexedReport() && e.Key.ReportOfAnnex().Whole() == key.Whole()
			if annexesIt || (e.Key == key && !key.IsAnnexedReport()) {
				return n, true
			}
			n += bodyBlocks(e)
		}
	}
	return 0, false
}

// bodyBlocks returns the number of blocks that the entry e adds to the body of the
// minutes. The title is not part of the body.
func bodyBlocks(e minutes.Entry) int {
	if e.InTitle {
		return 0
	}
	return len(e.Printed)
}

// locate returns the rendered lines that contain h. It ignores wrapping, markup and
// punctuation. If the text is not found, as in a table whose cells wrap, it returns
// an empty range at the start of h's block.
func (h hit) locate(lines []string, blockEnds []int) lineRange {
	first := 0
	if h.block > 0 && h.block <= len(blockEnds) {
		first = blockEnds[h.block-1]
	}
	want := lettersAndDigits(h.text)
	if want == "" {
		return lineRange{first, first}
	}
	var joined strings.Builder
	var ends []int // for each line from the first, the length of joined after it
	for _, line := range lines[first:] {
		joined.WriteString(lettersAndDigits(ansi.Strip(line)))
		ends = append(ends, joined.Len())
	}
	at := strings.Index(joined.String(), want)
	if at < 0 {
		return lineRange{first, first}
	}
	from, _ := slices.BinarySearch(ends, at+1)
	last, _ := slices.BinarySearch(ends, at+len(want))
	return lineRange{first + from, first + last + 1}
}

// lettersAndDigits returns the search key of s without its spaces.
func lettersAndDigits(s string) string { return strings.ReplaceAll(name.Search(s), " ", "") }
