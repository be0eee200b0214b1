// Package byelection reads the name of a Vietnamese by-election, such as "Bổ sung 01 Phó Chủ tịch". Such
// a name can follow "bầu" in a document, but is not an office that its winner holds.
package byelection

import (
	"strings"

	"thuky/meeting/capital"
)

// Cut returns the words of election that follow "Bổ sung" and any number, such as "Phó Chủ tịch". It
// returns election and false if that is not the name of a by-election.
func Cut(election string) (post string, found bool) {
	post, found = strings.CutPrefix(capital.First(election), "Bổ sung ")
	if !found {
		return election, false
	}
	return strings.TrimLeft(post, "0123456789 "), true
}

// Is reports whether election is the name of a by-election.
func Is(election string) bool {
	_, found := Cut(election)
	return found
}

// suffix ends the name that a by-election has on screen.
const suffix = " (bổ sung)"

// ScreenName returns the name to show for the by-election to post, such as "Phó Chủ tịch (bổ sung)".
func ScreenName(post string) string { return capital.First(post) + suffix }

// DocumentName returns the name that documents give the election with the [ScreenName] election. It
// returns "" for any other name.
func DocumentName(election string) string {
	if post, found := strings.CutSuffix(election, suffix); found {
		return "Bổ sung " + post
	}
	return ""
}
