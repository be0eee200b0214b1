package widget

import (
	"thuky/meeting/lazy"
)

// Mark says what a click on something drawn means. It is written only where Marked asks for it: no terminal ever gets it.
func (f Frame) Mark(means, drawn string) string {
	if !f.Marked {
		return drawn
	}
	return "\x1b]click;" + means + "\a" + drawn + "\x1b]click;\a"
}

var marks = lazy.Regexp("\x1b]click;([^\a]*)\a")

// MarkAt is what a click on a cell of a marked line means; empty where it means nothing.
func MarkAt(line string, cell int) (means string) {
	at, seen := 0, 0
	for _, m := range marks().FindAllStringSubmatchIndex(line, -1) {
		if at += Width(line[seen:m[0]]); at > cell {
			return means
		}
		seen, means = m[1], line[m[2]:m[3]]
	}
	return ""
}
