package meeting

import (
	"strings"

	"thuky/meeting/name"
)

// This file reads the name of a Vietnamese by-election, such as "Bổ sung 01 Phó Chủ tịch". Such
// a name can follow "bầu" in a document, but is not an office that its winner holds.

// CutByElection returns the words of election that follow "Bổ sung" and any number, such as "Phó Chủ tịch". It
// returns election and false if that is not the name of a by-election.
func CutByElection(election string) (post string, found bool) {
	post, found = strings.CutPrefix(name.Capitalise(election), "Bổ sung ")
	if !found {
		return election, false
	}
	return strings.TrimLeft(post, "0123456789 "), true
}

// IsByElection reports whether election is the name of a by-election.
func IsByElection(election string) bool {
	_, found := CutByElection(election)
	return found
}

// byElectionSuffix ends the name that a by-election has on screen.
const byElectionSuffix = " (bổ sung)"

// byElectionScreenName returns the name to show for the by-election to post, such as "Phó Chủ tịch (bổ sung)".
func byElectionScreenName(post string) string { return name.Capitalise(post) + byElectionSuffix }

// byElectionDocumentName returns the name that documents give the election with the [byElectionScreenName] election. It
// returns "" for any other name.
func byElectionDocumentName(election string) string {
	if post, found := strings.CutSuffix(election, byElectionSuffix); found {
		return "Bổ sung " + post
	}
	return ""
}
