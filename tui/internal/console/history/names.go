package history

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/votes"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// findOrZero returns the first element for which match returns true, or the
// zero value if there is none.
func findOrZero[T any](list []T, match func(T) bool) (found T) {
	if at := slices.IndexFunc(list, match); at >= 0 {
		found = list[at]
	}
	return found
}

func guestByID(m *meeting.Meeting, id meeting.ID) meeting.Guest {
	return findOrZero(m.Guests, func(g meeting.Guest) bool { return g.ID == id })
}

func officerByID(m *meeting.Meeting, id meeting.ID) meeting.Officer {
	return findOrZero(m.Officers, func(o meeting.Officer) bool { return o.ID == id })
}

func speechByID(m *meeting.Meeting, id meeting.ID) meeting.Speech {
	return ui.OrZero(findOrZero(m.Speeches, func(s *meeting.Speech) bool { return s.ID == id }))
}

func actionByID(m *meeting.Meeting, id meeting.ID) meeting.Action {
	return ui.OrZero(findOrZero(m.Actions, func(a *meeting.Action) bool { return a.ID == id }))
}

// nomineeByID returns a nominee for an election or award of m. It returns an empty
// Nominee, never nil, if there is none.
func nomineeByID(m *meeting.Meeting, election, id meeting.ID) *meeting.Nominee {
	found := findOrZero(ui.OrZero(m.Election(election)).Nominees, func(n *meeting.Nominee) bool { return n.ID == id })
	return cmp.Or(found, &meeting.Nominee{})
}

// stringField returns the value of the given field of the event payload b, or
// "" if b has no such string field.
func stringField(b meeting.Body, f meeting.Field) string {
	if v := f.In(reflect.ValueOf(b)); v.Kind() == reflect.String {
		return v.String()
	}
	return ""
}

// subjectFields lists the payload fields that can hold the ID of an event's
// subject, in order of preference, each with a function that returns its name.
var subjectFields = []struct {
	field  meeting.Field
	nameOf func(describer, meeting.ID) string
}{
	{meeting.ItemField, func(d describer, id meeting.ID) string { return ui.OrZero(d.m.Item(id)).Name }},
	{meeting.SpeechField, func(d describer, id meeting.ID) string { return speechByID(d.m, id).Speaker }},
	{meeting.RoundField, describer.roundName},
	{meeting.ElectionField, func(d describer, id meeting.ID) string { return ui.OrZero(d.m.Election(id)).Name }},
	{meeting.DecisionField, func(d describer, id meeting.ID) string { return ui.OrZero(d.m.Decision(id)).Text }},
	{meeting.ActionField, func(d describer, id meeting.ID) string { return actionByID(d.m, id).Text }},
	{meeting.GuestField, func(d describer, id meeting.ID) string { return guestByID(d.m, id).Person.String() }},
	{meeting.UnitField, func(d describer, id meeting.ID) string { return ui.OrZero(d.m.Unit(id)).Name }},
}

// defaultSubject returns the subject of the event payload b, found by
// reflection: its Name or Text field, or else the name of the thing that one of
// [subjectFields] refers to. It returns "" if b has none of these.
func (d describer) defaultSubject(b meeting.Body) string {
	if created := cmp.Or(stringField(b, "name"), stringField(b, "text")); created != "" {
		return created
	}
	for _, ref := range subjectFields {
		id := meeting.ID(stringField(b, ref.field))
		if id == "" {
			continue
		}
		if name := ref.nameOf(d, id); name != "" {
			return name
		}
		d.m = d.before() // the event removed its subject
		return ref.nameOf(d, id)
	}
	return ""
}

// roundName returns the subject of the vote with the given ID. For an election,
// it adds the number of any round after the first.
func (d describer) roundName(id meeting.ID) string {
	r := ui.OrZero(d.m.Round(id))
	if r.IsMotion() {
		return r.Subject
	}
	return d.withRoundNumber(r.Subject, r.Number)
}

// ballotPaperName returns the name of the ballot paper for the vote with the
// given ID. If several votes share the ballot paper, the name covers them all.
func (d describer) ballotPaperName(id meeting.ID) string {
	if r := d.m.Round(id); r != nil && r.Sheet != "" {
		return d.m.Pile(r).Subject
	}
	return d.roundName(id)
}

// decisionText returns the wording of the decision with the given ID, or "" if
// there is none.
func (d describer) decisionText(id meeting.ID) string {
	if x := d.m.Decision(id); x != nil {
		return votes.DecisionText(d.m, x)
	}
	return ""
}

// openedRoundName returns the name of a newly opened vote. For a motion, that
// is its question. For an election, it is the election's name and the round
// number. It works whether or not d.m includes the vote yet.
func (d describer) openedRoundName(question string, election, round meeting.ID) string {
	number := 1
	for _, r := range d.m.Rounds {
		if r.Election == election && r.ID != round {
			number++
		}
	}
	return cmp.Or(question, d.withRoundNumber(ui.OrZero(d.m.Election(election)).Name, number))
}

// withRoundNumber appends the round number to the name of an election, unless
// it is the first round.
func (d describer) withRoundNumber(title string, number int) string {
	if number < 2 {
		return title
	}
	return title + ", " + d.T(text.RoundNumber, number)
}

// enteredPaperNumber returns the number of the ballot paper that the event s
// entered. The recount flag selects the vote's second count instead of the
// first. For a pile, it returns the number of its first ballot paper.
func (d describer) enteredPaperNumber(s meeting.Step, round meeting.ID, recount bool) int {
	r := ui.OrZero(d.m.Round(round))
	n := len(r.Papers)
	if recount {
		n = len(ui.OrZero(r.Second).Papers)
	}
	if !d.applied {
		return n + 1
	}
	for _, later := range slices.Backward(d.m.InForce()) {
		if later.Event.Seq < s.Event.Seq {
			break
		}
		switch b := later.Body.(type) {
		case meeting.PaperSealed:
			if b.Round == round && !recount {
				n -= max(1, len(b.Pile))
			}
		case meeting.PaperRecounted:
			if b.Round == round && recount {
				n -= max(1, len(b.Pile))
			}
		}
	}
	return n + 1
}

// scoredMemberIDs returns the IDs of the members in scores, without duplicates.
func scoredMemberIDs(scores []meeting.Score) []meeting.ID {
	var ids []meeting.ID
	seen := map[meeting.ID]bool{}
	for _, s := range scores {
		if !seen[s.Unit] {
			seen[s.Unit], ids = true, append(ids, s.Unit)
		}
	}
	return ids
}

// maxBriefNames is the largest number of names that an event's summary lists.
const maxBriefNames = 3

// formatNameList joins the names of a list's elements with commas. If there are
// more than [maxBriefNames], it adds the total, using the format withCount. If
// d.brief is set, it lists only the first [maxBriefNames].
func formatNameList[T any](d describer, withCount lang.Text, list []T, nameOf func(T) string) string {
	var names []string
	for _, x := range list {
		if d.brief && len(names) == maxBriefNames {
			names = append(names, "…")
			break
		}
		names = append(names, nameOf(x))
	}
	joined := strings.Join(names, ", ")
	if len(list) > maxBriefNames {
		return d.T(withCount, len(list), joined)
	}
	return joined
}

// formatMemberNames lists the names of the members with the given IDs, using
// [formatNameList].
func (d describer) formatMemberNames(ids []meeting.ID) string {
	return formatNameList(d, text.DetailMembers, ids, func(id meeting.ID) string { return people.MemberName(d.m, id) })
}

// formatCandidateNames lists the names of candidates with [formatNameList].
func (d describer) formatCandidateNames(list []meeting.Candidate) string {
	return formatNameList(d, text.DetailNames, list, func(c meeting.Candidate) string { return c.Name })
}

// listedNomineeName returns the name of a nominee, with their election in brackets.
func (d describer) listedNomineeName(x meeting.ListedNominee) string {
	return d.m.NomineeName(nomineeByID(d.m, x.Election, x.Nominee)) + " (" + ui.OrZero(d.m.Election(x.Election)).
		Name + ")"
}

// candidateName returns the name of a candidate, given the IDs of the vote and
// the candidate. It returns "" if there is no such candidate.
func candidateName(m *meeting.Meeting, round, id meeting.ID) string {
	return findOrZero(ui.OrZero(m.Round(round)).Candidates, func(c meeting.Candidate) bool { return c.ID == id }).Name
}
