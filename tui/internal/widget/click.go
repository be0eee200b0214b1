package widget

import (
	"thuky/meeting/lazy"
)

// Clickable wraps content in escape sequences that name its click target, for
// ClickTargetAt to find. It does so only if f.MarkClicks is set. Such output
// must never be sent to a terminal.
func (f Frame) Clickable(target, content string) string {
	if !f.MarkClicks {
		return content
	}
	return "\x1b]click;" + target + "\a" + content + "\x1b]click;\a"
}

var clickTargetPattern = lazy.Regexp("\x1b]click;([^\a]*)\a")

// ClickTargetAt returns the click target that Frame.Clickable embedded at the
// given cell of line, or "" if there is none.
func ClickTargetAt(line string, cell int) (target string) {
	column, offset := 0, 0
	for _, m := range clickTargetPattern().FindAllStringSubmatchIndex(line, -1) {
		column += Width(line[offset:m[0]])
		if column > cell {
			return target
		}
		offset, target = m[1], line[m[2]:m[3]]
	}
	return ""
}
