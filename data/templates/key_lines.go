package templates

import (
	"bytes"

	"github.com/pelletier/go-toml/v2/unstable"
)

// maxKeyDepth limits how deeply nested keys are indexed. No valid file nests
// deeper.
const maxKeyDepth = 4

// keyLines returns the line number, from 1, of every key, table and array
// element in a valid TOML file. The map's keys are paths such as
// "meeting[0].items[2].name".
func keyLines(text []byte) map[string]int {
	p := lineIndexer{text: text, lines: map[string]int{}, arrayLengths: map[string]int{}}
	var parser unstable.Parser
	parser.Reset(text)
	table := ""
	for parser.NextExpression() {
		node := parser.Expression()
		switch node.Kind {
		case unstable.Table, unstable.ArrayTable:
			table = p.indexHeading(node)
		case unstable.KeyValue:
			p.indexKeyValue(table, node, 0)
		}
	}
	return p.lines
}

// A lineIndexer builds the result of keyLines.
type lineIndexer struct {
	text         []byte
	lines        map[string]int // line number by path
	arrayLengths map[string]int // number of [[tables]] seen so far, by the array's path
}

// recordLine records the line of node for path, unless path already has one.
func (p *lineIndexer) recordLine(path string, node *unstable.Node) {
	if p.lines[path] == 0 {
		p.lines[path] = 1 + bytes.Count(p.text[:node.Raw.Offset], []byte("\n"))
	}
}

// indexHeading records a table heading and returns the path of the table that
// it starts.
func (p *lineIndexer) indexHeading(node *unstable.Node) string {
	path, keys, depth := "", node.Key(), 0
	for keys.Next() && depth < maxKeyDepth {
		key := keys.Node()
		path = keyPath(path, string(key.Data))
		p.recordLine(path, key)
		last := keys.IsLast()
		if last && node.Kind == unstable.ArrayTable {
			p.arrayLengths[path]++
		}
		if n := p.arrayLengths[path]; n > 0 {
			path = indexPath(path, n-1)
			p.recordLine(path, key)
		}
		depth++
	}
	return path
}

// indexKeyValue records a "key = value" pair, on its own line or in an inline
// table.
func (p *lineIndexer) indexKeyValue(table string, node *unstable.Node, depth int) {
	path, keys := table, node.Key()
	for keys.Next() && depth < maxKeyDepth {
		path = keyPath(path, string(keys.Node().Data))
		p.recordLine(path, keys.Node())
		depth++
	}
	p.indexValue(path, node.Value(), depth)
}

func (p *lineIndexer) indexValue(path string, node *unstable.Node, depth int) {
	if depth >= maxKeyDepth {
		return
	}
	children := node.Children()
	switch node.Kind {
	case unstable.InlineTable:
		for children.Next() {
			p.indexKeyValue(path, children.Node(), depth)
		}
	case unstable.Array:
		for i := 0; children.Next(); i++ {
			element := indexPath(path, i)
			if children.Node().Raw.Length > 0 { // the parser gives no position for a nested array
				p.recordLine(element, children.Node())
			}
			p.indexValue(element, children.Node(), depth+1)
		}
	}
}
