package history

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// findOrZero returns the first element of list that satisfies match, or the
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

func directiveByID(m *meeting.Meeting, id meeting.ID) meeting.Directive {
	return ui.OrZero(findOrZero(m.Directives, func(d *meeting.Directive) bool { return d.ID == id }))
}

// stringField returns the value of the named field of the event payload b, or
// "" if b has no such string field.
func stringField(b meeting.Body, field string) string {
	if v := reflect.ValueOf(b).FieldByName(field); v.Kind() == reflect.String {
		return v.String()
	}
	return ""
}

// subjectFields lists the payload fields that can hold the ID of an event's
// subject, in order of preference, each with a function that returns its name.
var subjectFields = []struct {
	field  string
	nameOf func(describer, meeting.ID) string
}{
	{"Item", func(d describer, id meeting.ID) string { return ui.OrZero(d.m.Item(id)).Name }},
	{"Speech", func(d describer, id meeting.ID) string { return speechByID(d.m, id).Speaker }},
	{"Round", describer.roundName},
	{"Title", func(d describer, id meeting.ID) string { return ui.OrZero(d.m.Title(id)).Name }},
	{"Decision", func(d describer, id meeting.ID) string { return ui.OrZero(d.m.Decision(id)).Text }},
	{"Directive", func(d describer, id meeting.ID) string { return directiveByID(d.m, id).Text }},
	{"Guest", func(d describer, id meeting.ID) string { return guestByID(d.m, id).Person.String() }},
	{"Unit", func(d describer, id meeting.ID) string { return ui.OrZero(d.m.Unit(id)).Name }},
}

// defaultSubject returns the subject of the event payload b, found by
// reflection: its Name or Text field, or else the name of the thing that one of
// [subjectFields] refers to. It returns "" if b has none of these.
func (d describer) defaultSubject(b meeting.Body) string {
	if created := cmp.Or(stringField(b, "Name"), stringField(b, "Text")); created != "" {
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

// roundName returns the subject of the vote id. For an election, it adds the
// number of any round after the first.
func (d describer) roundName(id meeting.ID) string {
	r := ui.OrZero(d.m.Round(id))
	if r.Title == "" {
		return r.Subject
	}
	return d.withRoundNumber(r.Subject, r.Number)
}

// ballotPaperName returns the name of the ballot paper of the vote id. The name
// of a combined ballot paper covers all its votes.
func (d describer) ballotPaperName(id meeting.ID) string {
	if r := d.m.Round(id); r != nil && r.Sheet != "" {
		return d.m.Pile(r).Subject
	}
	return d.roundName(id)
}

// decisionText returns the wording of the decision id, or "" if there is none.
func (d describer) decisionText(id meeting.ID) string {
	if x := d.m.Decision(id); x != nil {
		return paper.DecisionText(d.m, x)
	}
	return ""
}

// openedRoundName returns the name of the vote that an event opens, whether or
// not d.m includes it yet: question for a motion, and otherwise the election
// with its round number.
func (d describer) openedRoundName(question string, title, round meeting.ID) string {
	number := 1
	for _, r := range d.m.Rounds {
		if r.Title == title && r.ID != round {
			number++
		}
	}
	return cmp.Or(question, d.withRoundNumber(ui.OrZero(d.m.Title(title)).Name, number))
}

// withRoundNumber appends the round number to the name of an election, unless
// it is the first round.
func (d describer) withRoundNumber(title string, number int) string {
	if number < 2 {
		return title
	}
	return title + ", " + d.T(text.RoundNumber, number)
}

// enteredPaperNumber returns the number of the ballot paper that s entered in
// the first count of round, or in the second if recount is true. If d.m already
// includes s, it counts back over the ballot papers entered later.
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
		if later.Event.Seq <= s.Event.Seq {
			break
		}
		switch b := later.Body.(type) {
		case meeting.PaperSealed:
			if b.Round == round && !recount {
				n--
			}
		case meeting.PaperRecounted:
			if b.Round == round && recount {
				n--
			}
		}
	}
	return n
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

// maxBriefNames is the number of names that a list has in a summary.
const maxBriefNames = 3

// formatNameList joins the names of the elements of list. If there are more
// than [maxBriefNames], it adds their number with the format withCount and, if
// d.brief is set, omits the later names.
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

// formatMemberNames lists the names of the members ids with [formatNameList].
func (d describer) formatMemberNames(ids []meeting.ID) string {
	return formatNameList(d, text.DetailMembers, ids, func(id meeting.ID) string { return people.MemberName(d.m, id) })
}

// formatCandidateNames lists the names of candidates with [formatNameList].
func (d describer) formatCandidateNames(list []meeting.Candidate) string {
	return formatNameList(d, text.DetailNames, list, func(c meeting.Candidate) string { return c.Name })
}
