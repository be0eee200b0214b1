package papertest

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper/internal/prose"
)

// passageTypes lists the key prefixes of the generated entries of each type.
var passageTypes = map[prose.Passage][]string{
	prose.Detail: {"times"},
	prose.Head: {
		"heading/head", "head/letterhead", "head/company", "head/opening", "head/held", "head/time", "head/place",
		"head/participants", "head/chairs", "head/handovers", "head/secretaries", "head/credentials", "head/course",
		"chair",
	},
	prose.Attendance: {
		"head/attendance", "head/guests", "head/groups", "head/proxies", "head/quorum", "head/remarks", "roll-call",
		"head-count", "annex/head/attendance",
	},
	prose.Item:            {"heading", "presenter", "annex/text"},
	prose.Speech:          {"speech"},
	prose.Action:          {"action", "actions", "carried", "carried-from", "pledge/commitments", "annex/actions"},
	prose.Motion:          {"motion", "unvoted"},
	prose.ElectionHeading: {"subheading"},
	prose.Tellers:         {"head/tellers", "tellers/names"},
	prose.Nominations:     {"nominations", "register", "annex/nominations"},
	prose.Ballot:          {"ballot", "annex/vote"},
	prose.Result:          {"vote"}, // package votes gives each of its parts a type
	prose.Scores:          {"scores"},
	prose.Pledge:          {"pledge"},
	prose.Conclusion:      {"decision", "listed", "listing"},
	prose.Close:           {"end/next-date", "end/attachments", "end/time", "end/signatures"},
	prose.Note: {
		"skipped", "order", "other/not-reached", "postponed", "vacancy", "offices", "closed", "interest", "quorum",
		string(meeting.Joined), string(meeting.CoOpted), string(meeting.Admitted), string(meeting.Resigned),
		"now", "corrected", "changed", "correction", "end/corrections",
	},
}

// passageOf returns the type of the generated entry with the given key. The longest match
// decides. A key that nobody has classified is a [prose.Detail], which concise minutes must not have.
func passageOf(key meeting.EntryKey) (passage prose.Passage) {
	longest := 0
	for p, prefixes := range passageTypes {
		for _, prefix := range prefixes {
			if strings.HasPrefix(string(key)+"/", prefix+"/") && len(prefix) > longest {
				passage, longest = p, len(prefix)
			}
		}
	}
	return passage
}
