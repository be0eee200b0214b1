package export

import (
	"bufio"
	"strconv"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/paper"
)

// listLength returns the number of blocks in the list that starts with the item
// blocks[0]. The list includes any tables and quotations that are followed by a
// nested item, which would otherwise lose its parent.
func listLength(blocks []paper.Block) (n int) {
	for i, b := range blocks {
		_, isTable := b.(paper.Table)
		it, isItem := b.(paper.Item)
		continues := i == n || itemLevel(it) > 1
		switch {
		case isItem && continues:
			n = i + 1
		case !isTable && !isQuote(b):
			return n
		}
	}
	return n
}

func isQuote(b paper.Block) bool {
	p, ok := b.(paper.Paragraph)
	return ok && p.Quote
}

// A listNode is an item, with the deeper items and other blocks below it.
type listNode struct {
	item   paper.Item
	nested []paper.Block
}

// listNodes groups the blocks of a list under its outermost items.
func listNodes(blocks []paper.Block) (nodes []listNode) {
	for _, b := range blocks {
		it, isItem := b.(paper.Item)
		last := len(nodes) - 1
		if last >= 0 && (!isItem || itemLevel(it) > itemLevel(nodes[last].item)) {
			nodes[last].nested = append(nodes[last].nested, b)
		} else {
			nodes = append(nodes, listNode{item: it})
		}
	}
	return nodes
}

// markdownNumber matches the markers that Markdown shows unchanged.
var markdownNumber = lazy.Regexp(`^(?:0|[1-9]\d{0,8})\.$`)

// numberRange returns the first and last numbers of nodes. It reports whether
// Markdown, which counts on from the first, would give each node its own number.
func numberRange(nodes []listNode) (first, last int, ok bool) {
	for i, node := range nodes {
		marker := itemMarker(node.item)
		last, _ = strconv.Atoi(strings.TrimSuffix(marker, "."))
		if i == 0 {
			first = last
		}
		if !markdownNumber().MatchString(marker) || last != first+i {
			return 0, 0, false
		}
	}
	return first, last, true
}

// writeList writes a list without the blank line that ends it. Markdown
// renumbers lists and has no letters, so unless the numbers are consecutive,
// they become the first word of a bulleted item.
//
// previous is the number of the paragraph before the list, or 0. Markdown would
// count on from it. writeList returns the corresponding number of its own last
// item.
func (m markdownWriter) writeList(blocks []paper.Block, previous int) int {
	nodes := listNodes(blocks)
	first, last, numbered := numberRange(nodes)
	if previous != 0 && first != previous+1 {
		last, numbered = 0, false
	}
	for _, node := range nodes {
		marker, runs := itemMarker(node.item), node.item.Runs
		switch {
		case numbered, marker == "+", marker == "*":
		case isBullet(node.item):
			marker = "-"
		default:
			marker, runs = "-", append([]paper.Run{{Text: marker + " "}}, runs...)
		}
		indent := strings.Repeat(" ", len(marker)+1)
		m.writeRaw(marker + " " + withHardBreaks(runsToMarkdown(runs), indent) + "\n")
		m.writeNested(node.nested, indent)
	}
	return last
}

// writeNested writes the blocks below a list item, each line after indent.
func (m markdownWriter) writeNested(blocks []paper.Block, indent string) {
	if len(blocks) == 0 {
		return
	}
	var text strings.Builder
	inner := markdownWriter{bufio.NewWriter(&text), m.typography}
	inner.writeBody(blocks)
	_ = inner.Flush() // a strings.Builder cannot fail
	body := strings.TrimRight(text.String(), "\n")
	if !interruptsParagraph().MatchString(body) {
		m.writeRaw("\n")
	}
	for line := range strings.SplitSeq(body, "\n") {
		if line != "" {
			m.writeRaw(indent + line)
		}
		m.writeRaw("\n")
	}
}

// interruptsParagraph matches the list items that need no blank line between
// them and the text above.
var interruptsParagraph = lazy.Regexp(`^(?:[-+*]|1\.) \S`)
