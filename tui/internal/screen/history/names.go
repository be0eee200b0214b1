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

// first is the first of a list that is looked for; an empty one where there is none.
func first[T any](list []T, is func(T) bool) (found T) {
	if at := slices.IndexFunc(list, is); at >= 0 {
		found = list[at]
	}
	return found
}

func guest(m *meeting.Meeting, id meeting.ID) meeting.Guest {
	return first(m.Guests, func(g meeting.Guest) bool { return g.ID == id })
}

func officer(m *meeting.Meeting, id meeting.ID) meeting.Officer {
	return first(m.Officers, func(o meeting.Officer) bool { return o.ID == id })
}

func speech(m *meeting.Meeting, id meeting.ID) meeting.Speech {
	return ui.OrZero(first(m.Speeches, func(s *meeting.Speech) bool { return s.ID == id }))
}

func directive(m *meeting.Meeting, id meeting.ID) meeting.Directive {
	return ui.OrZero(first(m.Directives, func(d *meeting.Directive) bool { return d.ID == id }))
}

// value is the text in a field of a body; empty where it has no such field.
func value(b meeting.Body, field string) string {
	if v := reflect.ValueOf(b).FieldByName(field); v.Kind() == reflect.String {
		return v.String()
	}
	return ""
}

// things are called so, each by the field in which a body identifies it.
var things = []struct {
	field  string
	called func(describer, meeting.ID) string
}{
	{"Item", func(d describer, id meeting.ID) string { return ui.OrZero(d.m.Item(id)).Name }},
	{"Speech", func(d describer, id meeting.ID) string { return speech(d.m, id).Speaker }},
	{"Round", describer.round},
	{"Title", func(d describer, id meeting.ID) string { return ui.OrZero(d.m.Title(id)).Name }},
	{"Decision", func(d describer, id meeting.ID) string { return ui.OrZero(d.m.Decision(id)).Text }},
	{"Directive", func(d describer, id meeting.ID) string { return directive(d.m, id).Text }},
	{"Guest", func(d describer, id meeting.ID) string { return guest(d.m, id).Person.String() }},
	{"Unit", func(d describer, id meeting.ID) string { return ui.OrZero(d.m.Unit(id)).Name }},
}

// subject is what an event was about as its body says it: what it made, or the thing that it names.
func (d describer) subject(b meeting.Body) string {
	if made := cmp.Or(value(b, "Name"), value(b, "Text")); made != "" {
		return made
	}
	for _, thing := range things {
		id := meeting.ID(value(b, thing.field))
		if id == "" {
			continue
		}
		if name := thing.called(d, id); name != "" {
			return name
		}
		d.m = d.before() // it has taken the thing away
		return thing.called(d, id)
	}
	return ""
}

// round names a round.
func (d describer) round(id meeting.ID) string {
	r := ui.OrZero(d.m.Round(id))
	if r.Title == "" {
		return r.Subject
	}
	return d.numbered(r.Subject, r.Number)
}

// pile names all that stands on the ballot paper of a round.
func (d describer) pile(id meeting.ID) string {
	if r := d.m.Round(id); r != nil && r.Sheet != "" {
		return d.m.Pile(r).Subject
	}
	return d.round(id)
}

// decision is what a decision says.
func (d describer) decision(id meeting.ID) string {
	if x := d.m.Decision(id); x != nil {
		return paper.DecisionText(d.m, x)
	}
	return ""
}

// opening names the round that an event opens, or has opened.
func (d describer) opening(question string, title, round meeting.ID) string {
	number := 1
	for _, r := range d.m.Rounds {
		if r.Title == title && r.ID != round {
			number++
		}
	}
	return cmp.Or(question, d.numbered(ui.OrZero(d.m.Title(title)).Name, number))
}

// numbered names a round of a title; the first needs no number.
func (d describer) numbered(title string, number int) string {
	if number < 2 {
		return title
	}
	return title + ", " + d.T(text.RoundNumber, number)
}

// entered is which paper of a count a step entered: the next one, or of those that stand there the one before all that
// were entered later.
func (d describer) entered(s meeting.Step, round meeting.ID, second bool) int {
	r := ui.OrZero(d.m.Round(round))
	n := len(r.Papers)
	if second {
		n = len(ui.OrZero(r.Second).Papers)
	}
	if !d.done {
		return n + 1
	}
	for _, later := range slices.Backward(d.m.InForce()) {
		if later.Event.Seq <= s.Event.Seq {
			break
		}
		switch b := later.Body.(type) {
		case meeting.PaperSealed:
			if b.Round == round && !second {
				n--
			}
		case meeting.PaperRecounted:
			if b.Round == round && second {
				n--
			}
		}
	}
	return n
}

// scored are the units that scores are of, each once.
func scored(scores []meeting.Score) []meeting.ID {
	var ids []meeting.ID
	seen := map[meeting.ID]bool{}
	for _, s := range scores {
		if !seen[s.Unit] {
			seen[s.Unit], ids = true, append(ids, s.Unit)
		}
	}
	return ids
}

// few is how many names are said in short.
const few = 3

// listed lists what things are called; of more than a few it says how many they are, in short with the first of them.
func listed[T any](d describer, counted lang.Text, list []T, called func(T) string) string {
	var names []string
	for _, x := range list {
		if d.brief && len(names) == few {
			names = append(names, "…")
			break
		}
		names = append(names, called(x))
	}
	all := strings.Join(names, ", ")
	if len(list) > few {
		return d.T(counted, len(list), all)
	}
	return all
}

// units names units.
func (d describer) units(ids []meeting.ID) string {
	return listed(d, text.DetailMembers, ids, func(id meeting.ID) string { return people.MemberName(d.m, id) })
}

// candidates names them.
func (d describer) candidates(list []meeting.Candidate) string {
	return listed(d, text.DetailNames, list, func(c meeting.Candidate) string { return c.Name })
}
