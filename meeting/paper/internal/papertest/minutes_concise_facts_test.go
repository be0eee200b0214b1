package papertest_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/minutes"
)

// omittedTexts lists the entered texts that concise minutes may omit, each with the
// reason. The manual's page on the minutes has the same list.
var omittedTexts = map[string]string{
	"NewItem.Who":              "who was to lead an item is a plan, and not an outcome",
	"Rule.Source":              "the regulation behind a motion's majority changes no result",
	"DecisionStruck.Reason":    "a decision that was struck out is not in the minutes either",
	"PledgeSigned.By":          "the attached pledge has the signatures",
	"RecountBegun.Teller":      "a second count that agrees is a step",
	"NewRegistration.Name":     "the minutes give the totals, and the register names each entry",
	"RegistrationRuled.Reason": "the register gives the reason for refusing an entry",
}

// marker starts each entered text that the test looks for.
const marker = "Zq"

// A meetingShape selects one of the layouts in which the minutes report a fact.
type meetingShape struct {
	language                    meeting.Language
	persons, nominatesInOwnItem bool
}

func TestMinutes_ConcisePrintEveryEnteredText(t *testing.T) {
	omitted := map[string]bool{}
	for _, language := range meeting.Languages() {
		for _, shape := range []meetingShape{
			{language, false, false}, {language, false, true}, {language, true, false}, {language, true, true},
		} {
			m := meetingOfMarkedTexts(t, shape).M
			printed := papertest.DumpDocument(paper.Minutes(m))
			for _, step := range m.TimedSteps() {
				visitTexts(reflect.ValueOf(step.Body), "", func(field, text string) {
					if !strings.HasPrefix(text, marker) || strings.Contains(printed, text[1:]) {
						return
					}
					omitted[field] = true
					if omittedTexts[field] == "" {
						t.Errorf("%+v: the minutes lack %s of %s", shape, field, step.Body.Kind())
					}
				})
			}
		}
	}
	for field := range omittedTexts {
		if !omitted[field] {
			t.Errorf("%s is always printed, so take it off the list", field)
		}
	}
}

// visitTexts calls visit for each plain string within v, with the name of its field,
// such as "NewNominee.By". field is the name of v itself.
func visitTexts(v reflect.Value, field string, visit func(field, text string)) {
	switch v.Kind() {
	case reflect.Pointer:
		visitTexts(v.Elem(), field, visit)
	case reflect.Slice:
		for i := range v.Len() {
			visitTexts(v.Index(i), field, visit)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() {
				visitTexts(v.Field(i), v.Type().Name()+"."+f.Name, visit)
			}
		}
	case reflect.String:
		if v.Type() == reflect.TypeFor[string]() {
			visit(field, v.String())
		}
	}
}

// meetingOfMarkedTexts returns a closed meeting with concise minutes, in which no two
// entered texts are alike.
func meetingOfMarkedTexts(t *testing.T, shape meetingShape) *papertest.Meeting {
	t.Helper()
	count := 0
	text := func() string { count++; return fmt.Sprintf("%s%dx", marker, count) }
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Locale, s.Info.Settings.Persons = meeting.LocaleAt(shape.language, s.Info.Start), shape.persons
		s.Info.Title, s.Info.Place, s.Info.Attached, s.Elections[0].Name = text(), text(), text(), text()
		s.Elections[0].Rule.Ties = []meeting.Way{meeting.Lot}
		s.Items[1].Name, s.Items[1].Who, s.Items[3].Type = text(), text(), meeting.Pledging
		if shape.nominatesInOwnItem {
			s.Items[1].Type = meeting.Nomination
		}
	}).Concise().CallRoll().Now(meeting.ItemBegun{Item: "talk"}, meeting.ItemNoted{Item: "talk", Note: text()},
		meeting.GuestAdded{ID: "guest", Person: meeting.Person{Name: text(), Office: text()}},
		meeting.ChairTaken{Who: text()},
		meeting.SpeechQueued{ID: "s", Speaker: text(), Topic: text()},
		meeting.SpeechBegun{Speech: "s"},
	).Now(meeting.SpeechEnded{Speech: "s"}, meeting.DecisionMade{ID: "kept", Text: text()},
		meeting.TaskGiven{ID: "task", Decision: "kept", Owner: text()},
		meeting.DecisionMade{ID: "struck", Text: "Abc"}, meeting.DecisionStruck{Decision: "struck", Reason: text()},
		meeting.ActionGiven{
			ID: "action", Text: text(), By: text(), Owner: text(),
		})
	holdMarkedMotions(h, text)
	holdMarkedAward(h, text)
	return h.Now(meeting.ItemBegun{Item: "rest"}, meeting.PledgeSigned{Units: []meeting.ID{"a"}, By: text()},
		meeting.InterestDeclared{Unit: "b", Item: "rest", Nature: text()}, meeting.Closed{Draft: true})
}

// holdMarkedMotions amends one motion, voids another and postpones a third.
func holdMarkedMotions(h *papertest.Meeting, text func() string) {
	cited := meeting.MotionRule()
	cited.Source = text()
	h.MoveMotion(8, 20, "main", text(), meeting.Motion{Mover: text(), Seconder: text()}).
		MoveMotion(8, 21, "change", text(), meeting.Motion{Mover: text(), Amends: "main", Reads: text()}).
		CountHands(8, 22, "change", 3, 0, 2).CountHands(8, 23, "main", 4, 0, 1).
		VoteByHands(8, 24, "void", text(), 3, 2).
		Now(meeting.RoundVoided{Round: "void", Reason: text()},
			meeting.RoundOpened{ID: "later", Question: text(), Rule: &cited},
			meeting.MotionLeft{Round: "later", State: meeting.PutOff, Until: text()})
}

// holdMarkedAward takes five nominations, of which two lapse, and settles a tie by lot.
func holdMarkedAward(h *papertest.Meeting, text func() string) {
	entry := meeting.NewRegistration{ID: "entry", Election: "flag", Unit: "a", Name: text()}
	h.Now(meeting.Registered{Registrations: []meeting.NewRegistration{entry}},
		meeting.RegistrationRuled{Registration: "entry", Struck: true, Reason: text()})
	for _, id := range []meeting.ID{"n1", "n2", "n3", "n4", "n5"} {
		h.Now(meeting.Nominated{Election: "flag", ID: id, Name: text(), By: text()})
	}
	papers := []string{"110", "110", "101", "101", "011"}
	h.Now(meeting.NomineeRuled{Election: "flag", Nominee: "n4", Standing: meeting.Withdrawn, Reason: text()},
		meeting.NomineeRuled{Election: "flag", Nominee: "n5", Standing: meeting.Ineligible, Reason: text()},
		meeting.NominationsClosed{Election: "flag"}).Now(meeting.ItemBegun{Item: "vote"}).
		EnterBallots(9, "r", papers...).Now(meeting.RecountBegun{Round: "r", Teller: text()})
	for _, marks := range papers {
		h.Now(meeting.PaperRecounted{Round: "r", Marks: h.ParseMarks(marks)})
	}
	h.Now(meeting.RecountEnded{Round: "r"}).Declare(9, 30, "r", "").Now(meeting.RoundSettled{
		ID: "lot", Round: "r", Way: meeting.Lot, Chosen: []meeting.ID{"n2"}, Reason: text(), Witnesses: text(),
	})
}

// discussionIn returns a meeting in the given language with concise minutes, whose
// discussion is running.
func discussionIn(t *testing.T, l meeting.Language) *papertest.Meeting {
	t.Helper()
	return papertest.NewMeeting(t, func(s *meeting.Setup) { s.Info.Locale = meeting.LocaleAt(l, s.Info.Start) }).
		Concise().CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"})
}

func TestMinutes_DebatedAndAmendedMotionIsQuotedOnce(t *testing.T) {
	for _, l := range meeting.Languages() {
		for _, motion := range []string{"That we buy a mower", "That we:\na) buy a mower\nb) insure it"} {
			h := discussionIn(t, l).MoveMotion(8, 20, "main", motion, meeting.Motion{Mover: "Alma Reed"}).
				Write(meeting.ItemSection("talk"), "Boris would rather hire.")
			split, _ := minutes.MoveMotionResultBelowDebate(h.M, "main")
			h.Now(split).MoveMotion(8, 30, "change", "to borrow", meeting.Motion{Amends: "main", Reads: "Ask Cleo"}).
				CountHands(8, 31, "change", 4, 1, 0).CountHands(8, 32, "main", 1, 4, 0).
				WantMinutes("buy a mower", "Boris", "borrow", "Ask Cleo").WantMinutes("Alma Reed", "Boris")
			if printed := papertest.DumpDocument(paper.Minutes(h.M)); strings.Count(printed, "buy a mower") != 1 {
				t.Errorf("the motion is repeated in\n%s", printed)
			}
			papertest.WantInOrder(t, paper.KindNamed("extract").Build(h.M)[0], "buy a mower", "Ask Cleo")
			h.Omit(meeting.MotionKey("main")).WantMinutes("Boris", "buy a mower", "Ask Cleo")
		}
	}
}

func TestMinutes_InterestedMoverTookPart(t *testing.T) {
	discussionIn(t, meeting.Britain).MoveMotion(8, 20, "r", "That we pay", meeting.Motion{Mover: "Sở A"}).
		Now(meeting.InterestDeclared{Unit: "a", Item: "talk"}).CountHands(8, 30, "r", 4, 0, 0).
		WantMinutes("declared an interest and did not vote on this item.")
}
