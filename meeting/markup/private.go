package markup

import "strings"

// CutPrivateMark reports whether line is a private note, and if so returns its words. Such a line
// starts with "//", after any list marker that was typed or pasted.
func CutPrivateMark(line string) (words string, isPrivate bool) {
	if !strings.Contains(line, "//") {
		return "", false
	}
	for _, cutMarker := range []func(string) (Marker, string){CutMarker, CutPastedMarker} {
		_, item := cutMarker(strings.TrimSpace(line))
		if rest, found := strings.CutPrefix(item, "//"); found {
			return strings.TrimSpace(rest), true
		}
	}
	return "", false
}
