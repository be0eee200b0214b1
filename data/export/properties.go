package export

import (
	"strings"

	"thuky/meeting/paper"
)

// creator is the application name in the properties of exported files.
const creator = "thuky"

// documentTitle returns the title for a file's properties: the name, heading
// and subject of d on one line.
func documentTitle(d paper.Document) string {
	var parts []string
	for _, s := range append([]string{d.Name, d.Heading}, d.Subject...) {
		s = strings.Join(strings.Fields(oneLine(s)), " ")
		if s != "" {
			parts = append(parts, s)
		}
	}
	return strings.Join(parts, " ")
}
