package markdown

import (
	"bufio"
	"strconv"
	"strings"

	"thuky/data/export/internal/layout"
	"thuky/meeting/lazy"
	"thuky/meeting/paper/document"
)

// leadingListLength returns the number of blocks in the list that starts at
// blocks[0]. A table or quotation counts as part of the list if a nested item
// follows it, because ending the list there would separate the nested item from
// its parent.
func leadingListLength(blocks []document.Block) (n int) {
	for i, b := range blocks {
		_, isTable := b.(document.Table)
		it, isItem := b.(document.Item)
		continues := i == n || layout.ListItemLevel(it) > 1
		switch {
		case i > 0 && i == n && isTypedListAfterGeneratedList(blocks[0], b):
			return n
		case isItem && continues:
			n = i + 1
		case !isTable && !isQuote(b):
			return n
		}
	}
	return n
}

// isTypedListAfterGeneratedList reports whether next starts a "-" list that the
// secretary typed, after a list that thuky generated, such as the assigned
// actions. Such lists are kept apart even if they are adjacent.
func isTypedListAfterGeneratedList(previousListStart, next document.Block) bool {
	generated, inList := previousListStart.(document.Item)
	it, isItem := next.(document.Item)
	isTypedBullet := isItem && it.Marker == "-" && layout.ListItemLevel(it) == 1
	return inList && generated.Marker == "" && isTypedBullet
}

func isQuote(b document.Block) bool {
	p, ok := b.(document.Paragraph)
	return ok && p.Quote
}

// A listNode is a list item together with the sub-items, tables and quotations
// nested under it.
type listNode struct {
	item   document.Item
	nested []document.Block
}

// groupByTopLevelItem returns a node for each outermost item of a list, with
// the blocks that are nested below it.
func groupByTopLevelItem(blocks []document.Block) (nodes []listNode) {
	for _, b := range blocks {
		it, isItem := b.(document.Item)
		last := len(nodes) - 1
		if last >= 0 && (!isItem || layout.ListItemLevel(it) > layout.ListItemLevel(nodes[last].item)) {
			nodes[last].nested = append(nodes[last].nested, b)
		} else {
			nodes = append(nodes, listNode{item: it})
		}
	}
	return nodes
}

// ListSeparator ends a Markdown list, which a blank line alone does not.
const listSeparator = "<!-- -->\n\n"

// markdownNumber matches a list number that Markdown has, such as "12." or "3)".
var markdownNumber = lazy.Regexp(`^(?:0|[1-9]\d{0,8})[.)]$`)

// noListNumber stands for the number of a block that Markdown does not number.
const noListNumber = -1

// markdownListNumber returns the number of it, or noListNumber if Markdown has no
// such marker.
func markdownListNumber(it document.Item) int {
	marker := layout.ListItemMarker(it)
	if !markdownNumber().MatchString(marker) {
		return noListNumber
	}
	number, _ := strconv.Atoi(marker[:len(marker)-1])
	return number
}

// writeList writes a Markdown list, without the blank line that ends it.
// Markdown numbers items consecutively, so a number out of sequence starts a new
// list. A marker that Markdown lacks becomes the first word of a bulleted item, as
// in "- a) text".
//
// previous is the list number of the preceding paragraph, or noListNumber.
// Markdown would continue counting from it. The result is the number of the last
// item, or noListNumber if that was written with a bullet.
func (m writer) writeList(blocks []document.Block, previous int) int {
	nodes := groupByTopLevelItem(blocks)
	for i, node := range nodes {
		number := markdownListNumber(node.item)
		outOfSequence := previous != noListNumber && number != noListNumber && number != previous+1
		startsList := i > 0 && layout.IsBulletItem(node.item) != layout.IsBulletItem(nodes[i-1].item)
		if startsList || (i > 0 && outOfSequence) {
			m.writeRaw("\n")
		}
		if outOfSequence || (startsList && previous == noListNumber && number == noListNumber) {
			m.writeRaw(listSeparator)
		}
		m.writeListNode(node)
		previous = number
	}
	return previous
}

// writeListNode writes a list item and the blocks that are nested below it.
func (m writer) writeListNode(node listNode) {
	marker, runs := layout.ListItemMarker(node.item), node.item.Runs
	switch {
	case markdownListNumber(node.item) != noListNumber, marker == "+", marker == "*":
	case layout.IsBulletItem(node.item):
		marker = "-"
	default:
		marker, runs = "-", append([]document.Run{{Text: marker + " "}}, runs...)
	}
	indent := strings.Repeat(" ", len(marker)+1)
	m.writeRaw(marker + " " + withHardBreaks(runsToMarkdown(runs), indent) + "\n")
	m.writeBlocksUnderListItem(node.nested, indent)
}

// writeBlocksUnderListItem writes the blocks that are nested below a list item,
// with the given indent before each line.
func (m writer) writeBlocksUnderListItem(blocks []document.Block, indent string) {
	if len(blocks) == 0 {
		return
	}
	var text strings.Builder
	inner := writer{bufio.NewWriter(&text), m.typography}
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
var interruptsParagraph = lazy.Regexp(`^(?:[-+*]|1[.)]) \S`)
