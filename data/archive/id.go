package archive

import (
	"fmt"

	"thuky/data/fault"
)

// MaxIDLength is the maximum length of a meeting ID in bytes.
const MaxIDLength = 64

// ValidID reports whether id is a valid meeting ID: 1 to MaxIDLength lower-case
// letters, digits and hyphens, not starting with a hyphen. The rule is strict
// because IDs come from untrusted archives and end up in file names and command
// lines.
func ValidID(id string) bool {
	for i := range len(id) {
		c := id[i]
		isLetter := 'a' <= c && c <= 'z'
		isDigit := '0' <= c && c <= '9'
		if !isLetter && !isDigit && c != '-' {
			return false
		}
	}
	return id != "" && len(id) <= MaxIDLength && id[0] != '-'
}

// CheckID returns fault.ErrBadID unless id satisfies [ValidID].
func CheckID(id string) error {
	if ValidID(id) {
		return nil
	}
	return &fault.Error{Kind: fault.ErrBadID, Cause: fmt.Errorf("%.80q", id)}
}
