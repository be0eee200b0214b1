package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// Every name in a crowdedMeeting ends in its own word. The first have a row, whose form corrects them.
var (
	listedNames = []string{"Repton", "Chairley", "Scribner", "Guestwick", "Tellwright", "Quietly"}
	otherWords  = []string{
		"Headley", "Nextley", "Movingham", "Witnesse", "Relieff", "Subbington",
		"Repoffice", "Chairoffice", "Scribeoffice", "Guestoffice", "Headoffice", "Nextoffice", "Suboffice",
	}
)

// keysToRow holds the keys that select each of the listedNames on the People screen.
var keysToRow = map[string][]string{
	"Repton": {"home"}, "Quietly": {"home", "down"}, "Guestwick": {"right"},
	"Chairley": {"right", "right"}, "Scribner": {"right", "right", "down"}, "Tellwright": {"right", "right", "end"},
}

// crowdedMeeting returns a running meeting that names people in every role.
func crowdedMeeting(language meeting.Language, persons bool) []meeting.Body {
	person := func(surname, office string) meeting.Person {
		return meeting.Person{Name: "Ana " + surname, Office: office}
	}
	bodies := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Info.Locale, s.Info.Settings.Persons = meeting.LocaleAt(language, story.StartTime.In(meeting.Zone)), persons
		for i, p := range []meeting.Person{person("Repton", "Repoffice"), person("Quietly", "")} {
			s.Units[i].Representative = p
			if persons {
				s.Units[i].Name, s.Units[i].Representative.Name = p.Name, ""
			}
		}
		s.Guests = []meeting.Guest{{ID: "g1", Person: person("Guestwick", "Guestoffice")}}
		s.Officers = []meeting.Officer{
			{ID: "o1", Role: meeting.Chair, Person: person("Chairley", "Chairoffice")},
			{ID: "o2", Role: meeting.Secretary, Person: person("Scribner", "Scribeoffice")},
			{ID: "o3", Role: meeting.HeadTeller, Person: person("Tellwright", "")},
		}
		s.Items[1].Who = "Ana Repton"
	})

	motion := meeting.Motion{Mover: "Ana Movingham", Seconder: "Ana Repton"}
	return append(bodies,
		meeting.ClusterHeadsNamed{Head: person("Headley", "Headoffice")},
		meeting.SubstituteNamed{Unit: story.MemberID(3), Person: person("Subbington", "Suboffice")},
		meeting.ItemBegun{Item: story.ItemID(3)},
		meeting.ChairTaken{Who: "Ana Relieff"},
		meeting.ResultStated{
			ID: "m1", Question: "Buy desks", Motion: motion, Word: meeting.WordAgreed,
		},
		meeting.ActionGiven{ID: "d1", Text: "Order them", Owner: "Ana Repton"},
		meeting.HeadsAnnounced{ID: "heads", Year: 2021, Head: person("Nextley", "Nextoffice")},
		meeting.PledgeWitnessNamed{Who: "Ana Witnesse"},
		meeting.PledgeSigned{Units: []meeting.ID{story.MemberID(1), story.MemberID(2), story.MemberID(3)}},
	)
}

// documentsWith returns the types of document that have word in any case, for m and for its next meeting.
func documentsWith(t *testing.T, m *meeting.Meeting, word string) (found []string) {
	t.Helper()
	last := 0
	newID := func() meeting.ID { last++; return meeting.ID(fmt.Sprint("next", last)) }
	next, err := meeting.Inheritance{Last: m}.Copy(meeting.CopyOptions{
		Review: meeting.Unreviewed, InSeries: true, Actions: m.ActionsToCarry(newID), NewID: newID,
	})
	if err != nil {
		t.Fatal(err)
	}

	hasWord := func(d paper.Document) bool {
		return strings.Contains(strings.ToLower(storytest.PlainText(d)), strings.ToLower(word))
	}
	for which, m := range map[string]*meeting.Meeting{"": m, "next ": storytest.BuildMeeting(t, next.Bodies)} {
		for _, kind := range paper.Kinds() {
			if slices.ContainsFunc(kind.Build(m), hasWord) {
				found = append(found, which+kind.Name)
			}
		}
	}
	return found
}

// A respelling is one correction of a word in a crowdedMeeting.
type respelling struct {
	word                    string
	language                meeting.Language
	persons, closed, byForm bool
}

func everyRespelling() (all []respelling) {
	for _, language := range []meeting.Language{meeting.Vietnam, meeting.Britain} {
		for flags := range 8 {
			r := respelling{language: language, persons: flags&1 != 0, closed: flags&2 != 0, byForm: flags&4 != 0}
			for i, word := range slices.Concat(listedNames, otherWords) {
				r.word = word
				if i < len(listedNames) || !r.byForm {
					all = append(all, r)
				}
			}
		}
	}
	return all
}

func TestRespelling_ReachesEveryDocument(t *testing.T) {
	t.Parallel()
	for _, r := range seeded.Sample(everyRespelling()) {
		t.Run(fmt.Sprintf("%+v", r), func(t *testing.T) {
			bodies, respelt := crowdedMeeting(r.language, r.persons), r.word[:3]+"y"+r.word[3:]
			if r.closed {
				bodies = append(bodies, meeting.Closed{Draft: true})
			}
			s := story.OpenIn(t, lang.English, bodies)
			before := documentsWith(t, s.M(), r.word)

			if r.byForm {
				s.GoTo(ui.AttendanceScreen).Press(keysToRow[r.word]...)
				s.Press("ctrl+e").Answer(text.PersonName, "Ana "+respelt).Press("f4")
			} else {
				s.GoTo(ui.MinutesScreen).Press("ctrl+n", "ctrl+f", r.word, "tab", respelt, "ctrl+a", "f4")
			}

			left, after := documentsWith(t, s.M(), r.word), documentsWith(t, s.M(), respelt)
			s.Assert(left == nil, "%q keep the old spelling", left)
			s.Assert(len(after) == len(before), "%q have the new spelling, but %q had the old", after, before)
		})
	}
}

func TestClerk_IsCalledSoInEveryDocument(t *testing.T) {
	t.Parallel()
	board := meeting.TemplateOf("board", meeting.TemplatesIn(lang.English, nil, story.StartTime))
	for _, office := range []string{"Clerk", "Town Clerk", "Clerk to the Council"} {
		s := storytest.OpenOfType(t, lang.English, "board", "Cllr Ada Reed, Chairman", "Cllr Cy Marsh",
			"Ben Holt, "+office).Press("f4")
		h := (&storytest.Sitting{T: t, M: s.M()}).Copy().Record(board.Defaults()).Begin(1).Record(
			meeting.ActionGiven{ID: "a", Text: "Get quotes", Owner: "Cy Marsh"},
			meeting.Closed{Draft: true})

		if found := documentsWith(t, h.M, "secretary"); found != nil {
			t.Errorf("%q call the %s a secretary", found, office)
		}
		if signer := paper.KindNamed("invitation").Build(h.M)[0].Signatures[0]; signer.Office != office ||
			signer.Name != "Ben Holt" {
			t.Errorf("the agenda is signed by %+v", signer)
		}
	}
}
