package papertest

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/paper/prose"
)

// passageTypes lists the key prefixes of the generated entries of each type.
var passageTypes = map[prose.Passage][]string{
	prose.Detail: {entrykey.ItemTimes},
	prose.Head: {
		entrykey.Title, entrykey.Letterhead, entrykey.Company, entrykey.Opening, entrykey.Held,
		entrykey.StartTime, entrykey.Place, entrykey.Participants, entrykey.Chairs, entrykey.Handovers,
		entrykey.Secretaries, entrykey.Credentials, entrykey.Proceedings, entrykey.Handover,
	},
	prose.Attendance: {
		entrykey.Attendance, entrykey.Guests, entrykey.Groups, entrykey.Proxies, entrykey.Quorum,
		entrykey.Remarks, entrykey.RollCall, entrykey.HeadCount, entrykey.Annex + "/" + entrykey.Attendance,
	},
	prose.Item:   {entrykey.Heading, entrykey.Presenter, entrykey.Annex + "/text"},
	prose.Speech: {entrykey.Speech},
	prose.Action: {
		entrykey.Action, entrykey.Actions, entrykey.CarriedAction, entrykey.CarriedFrom,
		entrykey.PledgeCommitments, entrykey.Annex + "/" + entrykey.Actions,
	},
	prose.Motion:          {entrykey.Motion, entrykey.Unvoted},
	prose.ElectionHeading: {entrykey.ElectionHeading},
	prose.Tellers:         {entrykey.Tellers, entrykey.TellerNames},
	prose.Nominations: {
		entrykey.Nominations, entrykey.Register, entrykey.Annex + "/" + entrykey.Nominations,
	},
	prose.Ballot:     {entrykey.Ballot, entrykey.Annex + "/" + entrykey.Vote},
	prose.Result:     {entrykey.Vote}, // package votes gives each of its parts a type
	prose.Scores:     {entrykey.Scores},
	prose.Pledge:     {entrykey.PledgeSigners},
	prose.Conclusion: {entrykey.Decision, entrykey.ListedDecision, "listing"},
	prose.Close: {
		entrykey.NextDate, entrykey.Attachments, entrykey.ClosingTime, entrykey.Signatures,
	},
	prose.Note: {
		entrykey.Skipped, entrykey.ItemOrder, entrykey.NotReached, entrykey.Postponed, entrykey.Vacancy,
		entrykey.Offices, entrykey.ClosedSession, entrykey.Interest, entrykey.QuorumChange,
		string(meeting.Joined), string(meeting.CoOpted), string(meeting.Admitted), string(meeting.Resigned),
		"now", entrykey.CorrectedCount, entrykey.ChangedResult, entrykey.Correction, entrykey.Corrections,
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

// isDeclared reports whether [entrykey.All] lists key or its prefix, or key belongs to a change of membership.
func isDeclared(key meeting.EntryKey) bool {
	path := strings.TrimPrefix(string(key), meeting.PresentPassagePrefix) + "/"
	prefixes := append(entrykey.All(),
		string(meeting.Joined), string(meeting.CoOpted), string(meeting.Admitted), string(meeting.Resigned))
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(path, prefix+"/") })
}
