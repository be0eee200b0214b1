package papertest

import (
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
)

// NewFederation returns an English meeting of five regions, each with a
// delegate, that has an award and an election. All of its documents are
// proofread after every event.
func NewFederation(t *testing.T, change ...func(*meeting.Setup)) *Meeting {
	t.Helper()
	h := &Meeting{
		t, &meeting.Meeting{}, time.Date(2026, time.May, 5, 0, 0, 0, 0, time.FixedZone("", 60*60)), proofreadSample,
		map[string]bool{},
	}

	rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Members)}
	rule.Quota, rule.Marks = 2, 2
	chair := rule
	chair.Quota, chair.Marks = 1, 1

	s := meeting.Setup{
		Info: meeting.Info{
			Title:        "Annual Conference 2026",
			Organisation: "Federation of Regional Societies",
			Year:         2026,
			Place:        "City Hall",
			City:         "Leeds",
			Start:        h.Day.Add(8 * time.Hour),
			Head:         "President",
			Deputy:       "Vice-President",
			Quorum:       tally.Fraction{Num: 2, Den: 3},
			Locale:       meeting.LocaleAt(meeting.Britain, h.Day),
			Pledge:       "The regions pledge:\n1. To meet every quarter.\n- To publish their accounts",
		},
		Items: []meeting.NewItem{
			{ID: "roll", Name: "Attendance", Type: meeting.RollCall, Who: "Secretary", Minutes: 10},
			{ID: "past", Name: "Matters arising", Type: meeting.FollowUp, Who: "Secretary", Minutes: 5},
			{ID: "talk", Name: "Reports", Type: meeting.Discussion, Who: "President", Minutes: 40},
			{ID: "marks", Name: "Scores", Type: meeting.Scores, Who: "Vice-President", Minutes: 5},
			{ID: "names", Name: "Nominations", Type: meeting.Nomination, Who: "President", Minutes: 5},
			{ID: "vote", Name: "Awards and elections", Type: meeting.Balloting, Who: "Tellers", Minutes: 30},
			{ID: "sign", Name: "Pledge for 2027", Type: meeting.Pledging, Who: "The regions", Minutes: 5},
			{ID: "rest", Name: "Any other business", Type: meeting.Other},
		},
		Elections: []meeting.NewElection{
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
	return h.At(7, 0, meeting.Created{Setup: s})
}

// typoPattern matches formatting and grammar mistakes in an English document.
var typoPattern = regexp.MustCompile(
	`%!|\(s\)|[{}]| [.,;:]|[.,;:][.,;:]|\.\.|\(\)|\b1 (candidates|seats|awards|votes|papers|members)\b|` +
		`\b([02-9]|\d\d+) (candidate|seat|award|vote|paper|member)\b`)

// britishWordPattern matches words that must not appear in an American
// document.
var britishWordPattern = regexp.MustCompile(`(?i)favour|organis|authoris|spoilt`)

// ReplayAsAmerican replays the meeting with an American locale, and proofreads
// its documents.
func (h *Meeting) ReplayAsAmerican() {
	replayed := &meeting.Meeting{}
	for _, s := range h.M.TimedSteps() {
		if created, ok := s.Body.(meeting.Created); ok {
			created.Info.Locale = meeting.LocaleAt(meeting.America, h.Day)
			s.Body = created
		}
		e, err := replayed.Decide(s.Body, s.Event.At, s.Event.Occurred, s.Event.Seat)
		if err == nil {
			err = replayed.Apply(e)
		}
		if err != nil {
			h.T.Fatal(err)
		}
	}
	*h.M = *replayed
	clear(h.ProofreadLines)
	proofreadEnglish(h)
}

// proofreadSample calls proofreadEnglish if the last event is in the sample.
func proofreadSample(h *Meeting) {
	if h.M.Info.Locale.Lang() != lang.English {
		return
	}
	h.T.Helper()
	if seeded.InSample(int(h.M.Head().Seq)) {
		proofreadEnglish(h)
	}
}

var fileNamePattern = regexp.MustCompile(`^[a-z0-9-]+$`)

// proofreadEnglish checks every document of an English meeting for Vietnamese
// text, typos and the wrong spelling.
func proofreadEnglish(h *Meeting) {
	h.T.Helper()
	for _, k := range paper.Kinds() {
		for _, d := range k.Build(h.M) {
			validName := fileNamePattern.MatchString(d.File)
			if !validName || d.Lang != lang.English || d.Letter != h.M.Info.Locale.American() {
				h.T.Errorf("%s is in %v, on Letter: %v", d.File, d.Lang, d.Letter)
			}

			text := DumpDocument(d)
			for line := range strings.Lines(text) {
				if h.ProofreadLines[line] {
					continue
				}
				h.ProofreadLines[line] = true

				isForeignLetter := func(r rune) bool { return unicode.IsLetter(r) && r > unicode.MaxASCII }
				if strings.ContainsFunc(line, isForeignLetter) {
					h.T.Errorf("%s is not all English: %s", d.File, line)
				}
				line = strings.NewReplacer("a.m.", "am", "p.m.", "pm").Replace(line)
				if typo := typoPattern.FindString(line); typo != "" {
					h.T.Errorf("%s: %q in %s", d.File, typo, line)
				}
				if d.Letter && britishWordPattern.MatchString(line) {
					h.T.Errorf("%s is spelt as in Britain: %s", d.File, line)
				}
			}
		}
	}

	if h.T.Failed() {
		h.T.FailNow()
	}
}

// NominateRegions nominates four regions for the cup and closes the list.
func (h *Meeting) NominateRegions() *Meeting {
	for i, u := range []meeting.ID{"a", "b", "c", "d"} {
		h.At(8, 10, meeting.Nominated{
			Election: "flag",
			ID:       "n-" + u, Unit: u, By: []string{"", "Region E", "", ""}[i],
		})
	}
	return h.At(8, 11, meeting.NominationsClosed{Election: "flag"})
}

// ClosedFederation returns a closed English meeting that produces every type of
// document.
func ClosedFederation(t *testing.T) *Meeting {
	t.Helper()
	h := NewFederation(t, func(s *meeting.Setup) {
		national := s.Elections[0]
		national.ID, national.Name, national.Official, national.From = "state", "National Cup", "", "flag"
		national.Rule.Quota, national.Rule.Marks = 1, 1
		s.Elections = append(s.Elections, national)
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

	h.At(7, 10,
		meeting.CriteriaSet{
			Criteria: []meeting.Criterion{
				{ID: "c1", Name: "Activities", Max: 100_00},
				{ID: "c2", Name: "New members", Kind: meeting.Bonus, Max: 5_00},
			},
		},
		scores,
		meeting.Registered{Registrations: []meeting.NewRegistration{
			{ID: "q1", Election: "flag", Unit: "a"},
			{ID: "q2", Election: "flag", Unit: "b"},
			{ID: "q3", Election: "flag", Unit: "c"},
			{ID: "q4", Election: "flag", Unit: "d"},
			{ID: "q5", Election: "flag", Unit: "e"},
			{ID: "q6", Election: "head", Name: "Ms Ann Lee"},
		}},
		meeting.RegistrationRuled{Registration: "q5", Struck: true, Reason: "entered late"},
		meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{
			{
				ID: "f1", By: "the President", Text: "open a library", Owner: "Region A", Due: "2026-03-31",
				Origin: "the Annual Conference 2025",
			},
			{
				ID: "f2", Text: "Print a yearbook", Owner: "Region B",
				Origin: "the Annual Conference 2025",
				Done:   true,
			},
		}},
		meeting.PledgeGiven{
			ID: "p1", Text: "Meet every quarter", Owner: "all regions", Due: "2027-05-05",
		})

	h.At(7, 50, meeting.UnitsMarked{Units: []meeting.ID{"a", "b", "c", "d"}, Status: meeting.Present},
		meeting.SubstituteNamed{
			Unit:      "b",
			Person:    meeting.Person{Honorific: "Ms", Name: "Pat Rowe", Office: "Deputy Director"},
			Authority: "letter 12",
		}).
		At(8, 0, meeting.ItemBegun{Item: "roll"}).
		At(8, 5, meeting.ItemBegun{Item: "past"}).
		At(8, 10, meeting.ItemBegun{Item: "talk"}, meeting.SpeechQueued{
			ID: "s1", Unit: "a", Speaker: "Region A", Topic: "its library",
		}).
		At(8, 11, meeting.SpeechBegun{Speech: "s1"}).
		At(8, 15, meeting.SpeechEnded{Speech: "s1"}, meeting.SpeechNoted{Speech: "s1", Note: "it opens in June"}).
		VoteByHands(8, 20, "m1", "That the report be received", 4, 0).
		At(8, 25, meeting.DecisionMade{ID: "d1", Text: "That the office be moved to Leeds"}).
		At(8, 30, meeting.UnitsMarked{Units: []meeting.ID{"e"}, Status: meeting.Present},
			meeting.ItemBegun{Item: "marks"}).
		At(8, 35, meeting.ItemBegun{Item: "names"},
			meeting.Nominated{Election: "flag", ID: "n-e", Unit: "e"},
			meeting.NomineeRuled{Election: "flag", Nominee: "n-e", Standing: meeting.Withdrawn}).NominateRegions().
		At(8, 40, meeting.Nominated{Election: "head", ID: "n-1", Name: "Ms Ann Lee"},
			meeting.Nominated{Election: "head", ID: "n-2", Name: "Mr Tim Day"},
			meeting.NominationsClosed{Election: "head"}, meeting.ItemBegun{Item: "vote"})

	h.EnterBallots(9, "r1", "1100", "1010", "1100", "1010", "1111").
		At(9, 20, meeting.PaperCorrected{Round: "r1", Paper: 2, Marks: h.ParseMarks("1001"), Reason: "misread"},
			meeting.PaperCorrected{Round: "r1", Paper: 2, Marks: h.ParseMarks("1010"), Reason: "it was right"},
			meeting.RecountBegun{Round: "r1", Teller: "Mr Sam Fox"})
	for _, p := range []string{"1100", "1010", "1100", "1010", "1111"} {
		h.At(9, 25, meeting.PaperRecounted{Round: "r1", Marks: h.ParseMarks(p)})
	}
	h.At(9, 26, meeting.RecountEnded{Round: "r1"}).Declare(9, 30, "r1", "")

	h.At(9, 35, meeting.RoundSettled{ID: "open", Round: "r1", Way: meeting.LeaveOpen, Reason: "under rule 12"},
		meeting.NominationsClosed{Election: "state"},
		meeting.RoundOpened{ID: "r3", Election: "state"}, meeting.PapersIssued{Round: "r3", Issued: 5})
	for range 5 {
		h.At(9, 36, meeting.PaperSealed{Round: "r3", Marks: h.ParseMarks("1")})
	}

	h.Declare(9, 38, "r3", "").At(9, 40, meeting.RoundOpened{ID: "r2", Election: "head"},
		meeting.PapersIssued{Round: "r2", Issued: 5})
	for _, p := range []string{"10", "10", "10", "01", "01"} {
		h.At(9, 45, meeting.PaperSealed{Round: "r2", Marks: h.ParseMarks(p)})
	}

	return h.Declare(9, 50, "r2", "").
		At(10, 0, meeting.ItemBegun{Item: "sign"}, meeting.PledgeSigned{Units: []meeting.ID{"a", "b", "c"}}).
		At(10, 10, meeting.ItemBegun{Item: "rest"}, meeting.ActionGiven{
			ID:    "a1",
			By:    "Ms Jo Hill",
			Text:  "send the yearbook to City Hall",
			Owner: "Secretary",
			Due:   "2026-06-01",
		}).
		At(10, 30, meeting.Closed{Draft: true}).
		At(11, 0, meeting.FormallyCorrected{
			Text: "Region E was there from the start", Reason: "the list was read wrongly", By: "the Secretary",
		})
}

// FederationInSession returns a federation with all members present and the
// item "vote" running.
func FederationInSession(t *testing.T, change ...func(*meeting.Setup)) *Meeting {
	t.Helper()
	return NewFederation(t, change...).At(7, 55,
		meeting.UnitsMarked{Units: []meeting.ID{"a", "b", "c", "d", "e"}, Status: meeting.Present}).
		At(8, 0, meeting.ItemBegun{Item: "roll"}).At(8, 5, meeting.ItemBegun{Item: "vote"})
}

// TotalsEvent returns the payload that enters the totals of a round.
func TotalsEvent(id meeting.ID, names ...tally.Votes) meeting.TotalsEntered {
	total := names[0].Agree + names[0].Disagree + names[0].None + names[0].Recused
	return meeting.TotalsEntered{Round: id, Totals: tally.Totals{Returned: total, Valid: total, Names: names}}
}
