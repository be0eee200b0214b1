package roster_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/roster"
)

// importClerk plans the import of r, whose first row is a clerk, into a meeting of persons. It returns
// whether the clerk has a vote, and the names of the proposed secretaries.
func importClerk(t *testing.T, language meeting.Language, r roster.Roster) (votes bool, secretary string) {
	h := newTestMeeting(t)
	h.m.Info.Settings.Persons, h.m.Info.Locale = true, meeting.LocaleAt(language, h.now)

	plan := roster.NewPlan(h.m, r, h.newID)
	for _, b := range plan.Appointments(h.m, func() meeting.ID { return meeting.ID(h.newID()) }) {
		if added, ok := b.(meeting.OfficerAdded); ok && added.Role == meeting.Secretary {
			secretary += added.Person.Name
		}
	}
	return !plan.Entries[0].NoVote, secretary
}

func listWithPositions(t *testing.T, rows string) roster.Roster {
	return mustFind(t, splitRows("Name;Position\n"+rows)...)
}

func TestNewPlan_ProposesOnlyCouncilClerkWithoutVote(t *testing.T) {
	for rows, isProposed := range map[string]bool{
		"Di Frost;Parish Clerk\nAda Reed;Chair":                true,
		"Di Frost;Town Clerk & RFO\nAda Reed;Chair":            true,
		"Di Frost;Clerk to the Council\nAda Reed;Chair":        true,
		"Di Frost;Clerk to Elm Parish Council\nAda Reed;Chair": true,
		"Di Frost;Clerk\nCllr Ada Reed;Chair":                  true,
		"Di Frost (clerk);\nAda Reed;Councillor":               true,
		"Di Frost;Clerk to the Trustees\nCllr Ada Reed;Chair":  true,

		"Di Frost;Clerk\nAda Reed;Treasurer":                   false,
		"Di Frost;Clerk to Trustees\nAda Reed;Treasurer":       false,
		"Di Frost;Clerk to the Governing Body\nAda Reed;Chair": false,
		"Di Frost;Clerk of Works\nCllr Ada Reed;Chair":         false,
		"Cllr Di Frost;Parish Clerk\nCllr Ada Reed;Chair":      false,
	} {
		votes, secretary := importClerk(t, meeting.Britain, listWithPositions(t, rows).SplittingRemarks())
		if votes == isProposed || (secretary == "Di Frost") != isProposed {
			t.Errorf("%q: the clerk votes: %t; the secretary is %q", rows, votes, secretary)
		}
	}
}

func TestNewPlan_LeavesClerkToUser(t *testing.T) {
	const rows = "Di Frost;Town Clerk\nCllr Ada Reed;Chair"
	previewed := func(more string) roster.Roster { return listWithPositions(t, rows+more).SplittingRemarks() }

	for name, c := range map[string]struct {
		language  meeting.Language
		list      roster.Roster
		votes     bool
		secretary string
	}{
		"vote restored":          {meeting.Britain, previewed("").TogglingVotes([]int{2}), true, ""},
		"no preview":             {meeting.Britain, listWithPositions(t, rows), true, ""},
		"American":               {meeting.America, previewed(""), true, ""},
		"American, vote removed": {meeting.America, previewed("").TogglingVotes([]int{2}), false, ""},
		"another secretary":      {meeting.Britain, previewed("\nBen Holt;Secretary"), false, "Ben Holt"},
		"two clerks":             {meeting.Britain, previewed("\nBen Holt;Clerk"), false, ""},
	} {
		if votes, secretary := importClerk(t, c.language, c.list); votes != c.votes || secretary != c.secretary {
			t.Errorf("%s: the clerk votes: %t; the secretary is %q", name, votes, secretary)
		}
	}
}
