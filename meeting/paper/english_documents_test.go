package paper

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// newFederation returns an English meeting of five regions, each with a
// delegate, that has an award and an election. All of its documents are
// proofread after every event.
func newFederation(t *testing.T, change ...func(*meeting.Setup)) *testMeeting {
	t.Helper()
	h := &testMeeting{
		t, &meeting.Meeting{}, time.Date(2026, time.May, 5, 0, 0, 0, 0, time.FixedZone("", 60*60)), proofreadEnglish,
		map[string]bool{},
	}
	rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Members)}
	rule.Quota, rule.Marks = 2, 2
	chair := rule
	chair.Quota, chair.Marks = 1, 1
	s := meeting.Setup{
		Info: meeting.Info{
			Title:   "Annual Conference 2026",
			Cluster: "Federation of Regional Societies",
			Year:    2026,
			Place:   "City Hall",
			City:    "Leeds",
			Start:   h.day.Add(8 * time.Hour),
			Head:    "President",
			Deputy:  "Vice-President",
			Quorum:  tally.Fraction{Num: 2, Den: 3},
			Locale:  meeting.LocaleAt(meeting.Britain, h.day),
			Pledge:  "The regions pledge:\n1. To meet every quarter.\n- To publish their accounts",
		},
		Items: []meeting.NewItem{
			{ID: "roll", Name: "Attendance", Part: meeting.RollCall, Who: "Secretary", Minutes: 10},
			{ID: "past", Name: "Matters arising", Part: meeting.FollowUp, Who: "Secretary", Minutes: 5},
			{ID: "talk", Name: "Reports", Part: meeting.Discussion, Who: "President", Minutes: 40},
			{ID: "marks", Name: "Scores", Part: meeting.Scores, Who: "Vice-President", Minutes: 5},
			{ID: "names", Name: "Nominations", Part: meeting.Nomination, Who: "President", Minutes: 5},
			{ID: "vote", Name: "Awards and elections", Part: meeting.Balloting, Who: "Tellers", Minutes: 30},
			{ID: "sign", Name: "Pledge for 2027", Part: meeting.Pledging, Who: "The regions", Minutes: 5},
			{ID: "rest", Name: "Any other business", Part: meeting.Other},
		},
		Titles: []meeting.NewTitle{
			{ID: "flag", Name: "Cup", Official: "Federation Cup", Rule: rule},
			{ID: "head", Name: "President", Office: meeting.HeadOffice, Rule: chair},
		},
		Officers: []meeting.Officer{
			{
				ID:     "chairing",
				Role:   meeting.Chair,
				Person: meeting.Person{Honorific: "Ms", Name: "Ann Lee", Office: "President"},
			},
			{ID: "writing", Role: meeting.Secretary, Person: meeting.Person{Honorific: "Mr", Name: "Bob Ray"}},
			{ID: "teller-1", Role: meeting.HeadTeller, Person: meeting.Person{Honorific: "Ms", Name: "Eve Orr"}},
			{ID: "teller-2", Role: meeting.Teller, Person: meeting.Person{Honorific: "Mr", Name: "Sam Fox"}},
		},
		Guests: []meeting.Guest{
			{ID: "guest", Person: meeting.Person{Honorific: "Ms", Name: "Jo Hill", Office: "Mayor"}},
		},
	}
	for _, id := range []meeting.ID{"a", "b", "c", "d", "e"} {
		s.Units = append(s.Units, meeting.NewUnit{
			ID: id, Name: "Region " + strings.ToUpper(string(id)),
			Representative: meeting.Person{
				Honorific: "Mr", Name: "Delegate " + strings.ToUpper(string(id)), Office: "Director",
			},
		})
	}
	for _, f := range change {
		f(&s)
	}
	return h.at(7, 0, meeting.Created{Setup: s})
}

// typoPattern matches formatting and grammar mistakes in an English document.
var typoPattern = regexp.MustCompile(
	`%!|\(s\)|[{}]| [.,;:]|[.,;:][.,;:]|\.\.|\(\)|\b1 (candidates|seats|awards|votes|papers|members)\b|` +
		`\b([02-9]|\d\d+) (candidate|seat|award|vote|paper|member)\b`)

// britishWordPattern matches words that must not appear in an American
// document.
var britishWordPattern = regexp.MustCompile(`(?i)favour|organis|authoris|spoilt`)

// replayAsAmerican replays the meeting with an American locale, and proofreads
// its documents.
func (h *testMeeting) replayAsAmerican() {
	replayed := &meeting.Meeting{}
	for _, s := range h.m.Actions() {
		if created, ok := s.Body.(meeting.Created); ok {
			created.Info.Locale = meeting.LocaleAt(meeting.America, h.day)
			s.Body = created
		}
		e, err := replayed.Decide(s.Body, s.Event.At, s.Event.Occurred, s.Event.Seat)
		if err == nil {
			err = replayed.Apply(e)
		}
		if err != nil {
			h.t.Fatal(err)
		}
	}
	*h.m = *replayed
	clear(h.proofreadLines)
	proofreadEnglish(h)
}

// proofreadEnglish checks every document of an English meeting for Vietnamese
// text, typos and the wrong spelling.
func proofreadEnglish(h *testMeeting) {
	h.t.Helper()
	for _, k := range Kinds() {
		for _, d := range k.Build(h.m) {
			validName := regexp.MustCompile(`^[a-z0-9-]+$`).MatchString(d.File)
			if !validName || d.Lang != lang.English || d.Letter != h.m.Info.Locale.American() {
				h.t.Errorf("%s is in %v, on Letter: %v", d.File, d.Lang, d.Letter)
			}
			text := dumpDocument(d)
			for line := range strings.Lines(text) {
				if h.proofreadLines[line] {
					continue
				}
				h.proofreadLines[line] = true
				isForeignLetter := func(r rune) bool { return unicode.IsLetter(r) && r > unicode.MaxASCII }
				if strings.ContainsFunc(line, isForeignLetter) {
					h.t.Errorf("%s is not all English: %s", d.File, line)
				}
				line = strings.NewReplacer("a.m.", "am", "p.m.", "pm").Replace(line)
				if typo := typoPattern.FindString(line); typo != "" {
					h.t.Errorf("%s: %q in %s", d.File, typo, line)
				}
				if d.Letter && britishWordPattern.MatchString(line) {
					h.t.Errorf("%s is spelt as in Britain: %s", d.File, line)
				}
			}
		}
	}
	if h.t.Failed() {
		h.t.FailNow()
	}
}

// nominateRegions nominates four regions for the cup and closes the list.
func (h *testMeeting) nominateRegions() *testMeeting {
	for i, u := range []meeting.ID{"a", "b", "c", "d"} {
		h.at(8, 10, meeting.Nominated{
			Title:      "flag",
			NewNominee: meeting.NewNominee{ID: "n-" + u, Unit: u, By: []string{"", "Region E", "", ""}[i]},
		})
	}
	return h.at(8, 11, meeting.NominationsClosed{Title: "flag"})
}

// closedFederation returns a closed English meeting that produces every type of
// document.
func closedFederation(t *testing.T) *testMeeting {
	t.Helper()
	h := newFederation(t, func(s *meeting.Setup) {
		national := s.Titles[0]
		national.ID, national.Name, national.Official, national.From = "state", "National Cup", "", "flag"
		national.Rule.Quota, national.Rule.Marks = 1, 1
		s.Titles = append(s.Titles, national)
	})
	var scores meeting.ScoresEntered
	for i, u := range []meeting.ID{"a", "b", "c", "d"} {
		points := []meeting.Points{97_50, 95_25, 95_25, 80_00}[i]
		scores.Scores = append(scores.Scores,
			meeting.Score{Unit: u, Criterion: "c1", Stage: meeting.SelfScored, Points: &points},
			meeting.Score{Unit: u, Criterion: "c1", Stage: meeting.CrossChecked, Points: &points})
	}
	bonus := meeting.Points(1_50)
	scores.Scores = append(scores.Scores,
		meeting.Score{Unit: "a", Criterion: "c2", Stage: meeting.SelfScored, Points: &bonus})
	h.at(7, 10,
		meeting.CriteriaSet{
			Criteria: []meeting.Criterion{
				{ID: "c1", Name: "Activities", Max: 100_00},
				{ID: "c2", Name: "New members", Kind: meeting.Bonus, Max: 5_00},
			},
		},
		scores,
		meeting.Registered{Registrations: []meeting.NewRegistration{
			{ID: "q1", Title: "flag", Unit: "a"},
			{ID: "q2", Title: "flag", Unit: "b"},
			{ID: "q3", Title: "flag", Unit: "c"},
			{ID: "q4", Title: "flag", Unit: "d"},
			{ID: "q5", Title: "flag", Unit: "e"},
			{ID: "q6", Title: "head", Name: "Ms Ann Lee"},
		}},
		meeting.RegistrationRuled{Registration: "q5", Struck: true, Reason: "entered late"},
		meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{
			{
				NewDirective: meeting.NewDirective{
					ID: "f1", By: "the President", Text: "open a library", Owner: "Region A", Due: "2026-03-31",
				},
				Origin: "the Annual Conference 2025",
			},
			{
				NewDirective: meeting.NewDirective{ID: "f2", Text: "Print a yearbook", Owner: "Region B"},
				Origin:       "the Annual Conference 2025",
				Done:         true,
			},
		}},
		meeting.PledgeGiven{
			NewDirective: meeting.NewDirective{
				ID: "p1", Text: "Meet every quarter", Owner: "all regions", Due: "2027-05-05",
			},
		})
	h.at(7, 50, meeting.UnitsMarked{Units: []meeting.ID{"a", "b", "c", "d"}, Status: meeting.Present},
		meeting.SubstituteNamed{
			Unit:      "b",
			Person:    meeting.Person{Honorific: "Ms", Name: "Pat Rowe", Office: "Deputy Director"},
			Authority: "letter 12",
		}).
		at(8, 0, meeting.ItemBegun{Item: "roll"}).
		at(8, 5, meeting.ItemBegun{Item: "past"}).
		at(8, 10, meeting.ItemBegun{Item: "talk"}, meeting.SpeechQueued{
			NewSpeech: meeting.NewSpeech{ID: "s1", Unit: "a", Speaker: "Region A", Topic: "its library"},
		}).
		at(8, 11, meeting.SpeechBegun{Speech: "s1"}).
		at(8, 15, meeting.SpeechEnded{Speech: "s1"}, meeting.SpeechNoted{Speech: "s1", Note: "it opens in June"}).
		voteByHands(8, 20, "m1", "That the report be received", 4, 0).
		at(8, 25, meeting.DecisionMade{ID: "d1", Text: "That the office be moved to Leeds"}).
		at(8, 30, meeting.UnitsMarked{Units: []meeting.ID{"e"}, Status: meeting.Present},
			meeting.ItemBegun{Item: "marks"}).
		at(8, 35, meeting.ItemBegun{Item: "names"},
			meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n-e", Unit: "e"}},
			meeting.NomineeRuled{Title: "flag", Nominee: "n-e", Standing: meeting.Withdrawn}).nominateRegions().
		at(8, 40, meeting.Nominated{Title: "head", NewNominee: meeting.NewNominee{ID: "n-1", Name: "Ms Ann Lee"}},
			meeting.Nominated{Title: "head", NewNominee: meeting.NewNominee{ID: "n-2", Name: "Mr Tim Day"}},
			meeting.NominationsClosed{Title: "head"}, meeting.ItemBegun{Item: "vote"})
	h.enterBallots(9, "r1", "1100", "1010", "1100", "1010", "1111").
		at(9, 20, meeting.PaperMended{Round: "r1", Paper: 2, Marks: h.parseMarks("1001"), Reason: "misread"},
			meeting.PaperMended{Round: "r1", Paper: 2, Marks: h.parseMarks("1010"), Reason: "it was right"},
			meeting.RecountBegun{Round: "r1", Teller: "Mr Sam Fox"})
	for _, p := range []string{"1100", "1010", "1100", "1010", "1111"} {
		h.at(9, 25, meeting.PaperRecounted{Round: "r1", Marks: h.parseMarks(p)})
	}
	h.at(9, 26, meeting.RecountEnded{Round: "r1"}).declare(9, 30, "r1", "")
	h.at(9, 35, meeting.RoundSettled{ID: "open", Round: "r1", Way: meeting.LeaveOpen, Reason: "under rule 12"},
		meeting.NominationsClosed{Title: "state"},
		meeting.RoundOpened{ID: "r3", Title: "state"}, meeting.PapersIssued{Round: "r3", Issued: 5})
	for range 5 {
		h.at(9, 36, meeting.PaperSealed{Round: "r3", Marks: h.parseMarks("1")})
	}
	h.declare(9, 38, "r3", "").at(9, 40, meeting.RoundOpened{ID: "r2", Title: "head"},
		meeting.PapersIssued{Round: "r2", Issued: 5})
	for _, p := range []string{"10", "10", "10", "01", "01"} {
		h.at(9, 45, meeting.PaperSealed{Round: "r2", Marks: h.parseMarks(p)})
	}
	return h.declare(9, 50, "r2", "").
		at(10, 0, meeting.ItemBegun{Item: "sign"}, meeting.PledgeSigned{Units: []meeting.ID{"a", "b", "c"}}).
		at(10, 10, meeting.ItemBegun{Item: "rest"}, meeting.DirectiveGiven{
			NewDirective: meeting.NewDirective{
				ID:    "a1",
				By:    "Ms Jo Hill",
				Text:  "send the yearbook to City Hall",
				Owner: "Secretary",
				Due:   "2026-06-01",
			},
		}).
		at(10, 30, meeting.Closed{}).
		at(11, 0, meeting.Amended{
			Amendment: meeting.Amendment{
				Text: "Region E was there from the start", Reason: "the list was read wrongly", By: "the Secretary",
			},
		})
}

func TestKinds_EnglishGolden(t *testing.T) {
	t.Parallel()
	h := closedFederation(t)
	for _, k := range Kinds() {
		docs := k.Build(h.m)
		if len(docs) == 0 && !slices.Contains([]Lack{NoDraft, NoCongress, NoClosedSession, NoWeights}, k.Lack) {
			t.Errorf("there is no %s", k.Name)
		}
		for _, d := range docs {
			checkGolden(t, fmt.Sprintf("english/%s", d.File), d)
		}
	}
	h.replayAsAmerican()
}

func TestMinutes_ActionOwnersKeepAsterisks(t *testing.T) {
	m := federationInSession(t).at(9, 0, meeting.DirectiveGiven{
		NewDirective: meeting.NewDirective{ID: "x", Text: "Send *all* of\n- the accounts", Owner: "*a*", Due: "*c*"},
		With:         "*b*",
	}).m
	var got string
	for _, b := range Minutes(m).Body {
		if item, ok := b.(Item); ok {
			got += runsText(item.Runs)
		}
	}
	if want := "*a*, with *b*, to send all of (due: *c*)"; !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
