package paper

import (
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// newClub returns the annual general meeting of a British club of twelve
// members, before it begins.
func newClub(t *testing.T, change ...func(*meeting.Setup)) *testMeeting {
	t.Helper()
	h := &testMeeting{
		t, &meeting.Meeting{}, time.Date(2026, time.March, 3, 0, 0, 0, 0, time.UTC), proofreadEnglish,
		map[string]bool{},
	}
	seats := tally.Default(tally.Cast)
	seats.Threshold, seats.Strict, seats.Quota, seats.Marks = tally.Fraction{Num: 0, Den: 1}, false, 5, 5
	unopposed := meeting.Rule{Method: meeting.Consensus, Rule: tally.Default(tally.Present)}
	unopposed.Quota = 1
	s := meeting.Setup{
		Info: meeting.Info{
			Title: "Annual General Meeting", Cluster: "Riverside Chess Club", Year: 2026, Place: "the Village Hall",
			Start: h.day.Add(19*time.Hour + 30*time.Minute), Quorum: tally.Fraction{Num: 1, Den: 3},
			Head: "Chair", Deputy: "Committee", Locale: meeting.LocaleAt(meeting.Britain, h.day),
		},
		Items: []meeting.NewItem{
			{ID: "roll", Name: "Attendance and apologies", Part: meeting.RollCall, Who: "Secretary", Minutes: 5},
			{ID: "last", Name: "Minutes of the previous meeting", Part: meeting.Opening, Who: "Chair", Minutes: 5},
			{ID: "arising", Name: "Matters arising", Part: meeting.FollowUp, Who: "Secretary", Minutes: 5},
			{ID: "accounts", Name: "Accounts", Part: meeting.Report, Who: "Treasurer", Minutes: 10},
			{ID: "elections", Name: "Elections", Part: meeting.Balloting, Who: "Tellers", Minutes: 20},
			{ID: "other", Name: "Any other business", Part: meeting.Discussion, Who: "Chair", Minutes: 10},
			{ID: "next", Name: "Next meeting", Part: meeting.Closing, Who: "Chair"},
		},
		Titles: []meeting.NewTitle{
			{ID: "chair", Name: "Chair", Office: meeting.HeadOffice, Rule: unopposed},
			{
				ID:     "committee",
				Name:   "Committee",
				Office: meeting.DeputyOffice,
				Rule:   meeting.Rule{Method: meeting.SecretPapers, Rule: seats},
			},
		},
		Officers: []meeting.Officer{
			{ID: "chairing", Role: meeting.Chair, Person: meeting.Person{Name: "Member K"}},
			{ID: "writing", Role: meeting.Secretary, Person: meeting.Person{Name: "Member M"}},
			{ID: "counting-1", Role: meeting.Teller, Person: meeting.Person{Name: "Member L"}},
			{ID: "counting-2", Role: meeting.Teller, Person: meeting.Person{Name: "Member M"}},
		},
	}
	for _, letter := range "KLABCDEFGHJM" {
		who := meeting.Person{
			Name:   "Member " + string(letter),
			Office: map[rune]string{'K': "Chair", 'L': "Treasurer", 'M': "Secretary"}[letter],
		}
		s.Units = append(s.Units, meeting.NewUnit{
			ID: meeting.ID(string(letter + 'a' - 'A')), Name: who.Name, Representative: who,
		})
	}
	for _, f := range change {
		f(&s)
	}
	return h.at(18, 0, meeting.Created{Setup: s})
}

// voteByHands opens a motion, enters a show of hands, and declares the result.
func (h *testMeeting) voteByHands(hour, min int, id meeting.ID, motion string, agree, disagree int) *testMeeting {
	h.t.Helper()
	rule := meeting.MotionRule()
	return h.at(hour, min, meeting.RoundOpened{ID: id, Question: motion, Rule: &rule}).
		countHands(hour, min, id, agree, disagree, 0)
}

// moveMotion opens a motion that needs a majority of the votes cast. The chair
// has a casting vote.
func (h *testMeeting) moveMotion(hour, min int, id meeting.ID, text string, motion meeting.Motion) *testMeeting {
	h.t.Helper()
	rule := meeting.Rule{
		Method: meeting.ShowOfHands, Rule: tally.Default(tally.Cast), Ties: []meeting.Way{meeting.ChairWay},
	}
	return h.at(hour, min, meeting.RoundOpened{ID: id, Question: text, Rule: &rule, Motion: motion})
}

// countHands enters the show of hands on an open motion, and declares the
// result.
func (h *testMeeting) countHands(hour, min int, id meeting.ID, agree, disagree, none int) *testMeeting {
	h.t.Helper()
	return h.at(hour, min, totalsEvent(id, tally.Votes{Agree: agree, Disagree: disagree, None: none})).
		declare(hour, min, id, "")
}

// closedClub returns the meeting of newClub after it has run and closed.
func closedClub(t *testing.T, change ...func(*meeting.Setup)) *testMeeting {
	t.Helper()
	h := newClub(t, change...).
		at(19, 25,
			meeting.UnitsMarked{
				Units: []meeting.ID{"k", "l", "a", "b", "c", "d", "e", "f", "m"}, Status: meeting.Present,
			},
			meeting.UnitsMarked{Units: []meeting.ID{"h", "j"}, Status: meeting.Excused}).
		at(19, 30, meeting.ItemBegun{Item: "roll"}).
		at(19, 32, meeting.ItemBegun{Item: "last"}, meeting.ItemNoted{
			Item: "last", Note: "The minutes of 4 March 2025 were approved as a correct record and signed",
		}).
		at(19, 35, meeting.ItemBegun{Item: "arising"}, meeting.ItemNoted{Item: "arising", Note: "None"}).
		at(19, 36, meeting.UnitsMarked{Units: []meeting.ID{"g"}, Status: meeting.Present},
			meeting.ItemBegun{Item: "accounts"}).
		moveMotion(19, 45, "m1", "That the accounts for 2025 be approved",
			meeting.Motion{Mover: "Member A", Seconder: "Member B"}).
		countHands(19, 45, "m1", 9, 0, 1).
		voteByHands(19, 48, "m2", "That the annual fee be raised to £30", 4, 6).
		at(19, 49, meeting.DirectiveGiven{
			NewDirective: meeting.NewDirective{
				ID: "d1", Text: "send the accounts to the bank", Owner: "Treasurer", Due: "2026-04-03",
			},
		}).
		at(19, 50, meeting.ItemBegun{Item: "elections"},
			meeting.Nominated{Title: "chair", NewNominee: meeting.NewNominee{ID: "n-k", Unit: "k"}},
			meeting.NominationsClosed{Title: "chair"}, meeting.RoundOpened{ID: "r1", Title: "chair"},
			meeting.ConsensusAsked{Round: "r1", Agreed: true}).
		declare(19, 51, "r1", "")
	for _, u := range []meeting.ID{"a", "b", "c", "d", "e", "f", "g"} {
		h.at(19, 52, meeting.Nominated{Title: "committee", NewNominee: meeting.NewNominee{ID: "n-" + u, Unit: u}})
	}
	h.at(19, 55, meeting.NominationsClosed{Title: "committee"}, meeting.RoundOpened{ID: "r2", Title: "committee"},
		meeting.PapersIssued{Round: "r2", Issued: 10})
	for _, p := range []string{
		"1111100", "1111100", "1111100", "1111100", "1111010", "1110011", "1110011", "1001101", "0000010", "1111110",
	} {
		h.at(20, 5, meeting.PaperSealed{Round: "r2", Marks: h.parseMarks(p)})
	}
	return h.declare(20, 10, "r2", "").
		at(20, 15, meeting.ItemBegun{Item: "other"}, meeting.ItemNoted{Item: "other", Note: "None"}).
		at(20, 20, meeting.ItemBegun{Item: "next"}, meeting.ItemNoted{
			Item: "next", Note: "The next Annual General Meeting will be held on 2 March 2027",
		}).
		at(20, 25, meeting.ItemFinished{Item: "next"}, meeting.Closed{})
}

func TestMinutes_ClubGolden(t *testing.T) {
	checkGolden(t, "english/minutes-of-a-club", Minutes(closedClub(t).m))
}

func TestMinutes_ClubOfOneMember(t *testing.T) {
	h := newClub(t, func(s *meeting.Setup) { s.Units = s.Units[:1] }).
		at(19, 30, meeting.UnitsMarked{Units: []meeting.ID{"k"}, Status: meeting.Present},
			meeting.ItemBegun{Item: "roll"}).
		voteByHands(19, 45, "m1", "That the accounts be approved", 1, 0)
	checkGolden(t, "english/minutes-of-one-member", Minutes(h.m))
}

// TestMinutes_NobodyAttended also covers a rule under which two marks count as
// none, and an office whose name starts with "Election of".
func TestMinutes_NobodyAttended(t *testing.T) {
	h := newClub(t, func(s *meeting.Setup) {
		s.Units, s.Titles[1].Name, s.Titles[1].Rule.Both = s.Units[:2], "Election of the Committee", tally.BothName
	}).
		at(19, 25, meeting.UnitsMarked{Units: []meeting.ID{"k", "l"}, Status: meeting.Absent}).
		at(19, 30, meeting.ItemBegun{Item: "roll"}, meeting.ItemFinished{Item: "roll"})
	checkGolden(t, "english/ballot-paper-of-nobody", Ballots(h.m)[0])
	checkGolden(t, "english/minutes-of-nobody", Minutes(h.at(19, 30, meeting.Closed{}).m))
}

// closedAmericanBoard returns a closed meeting of a board in the United States.
func closedAmericanBoard(t *testing.T, change ...func(*meeting.Setup)) *testMeeting {
	t.Helper()
	day := time.Date(2026, time.March, 10, 0, 0, 0, 0, time.FixedZone("", -5*60*60))
	h := &testMeeting{t, &meeting.Meeting{}, day, proofreadEnglish, map[string]bool{}}
	s := meeting.Setup{
		Info: meeting.Info{
			Title:   "Regular Meeting of the Board of Directors",
			Cluster: "Lakeside Association",
			Year:    2026,
			Place:   "the office",
			Start:   day.Add(18 * time.Hour),
			Quorum:  tally.Fraction{Num: 1, Den: 2},
			Head:    "President",
			Deputy:  "Vice President",
			Locale:  meeting.LocaleAt(meeting.America, day),
		},
		Items: []meeting.NewItem{
			{ID: "last", Name: "Minutes", Part: meeting.Opening},
			{ID: "new", Name: "New business", Part: meeting.Discussion},
		},
		Officers: []meeting.Officer{
			{ID: "chairing", Role: meeting.Chair, Person: meeting.Person{Name: "Director P", Office: "President"}},
			{ID: "writing", Role: meeting.Secretary, Person: meeting.Person{Name: "Director S"}},
		},
	}
	for _, letter := range "PSABCDE" {
		s.Units = append(s.Units,
			meeting.NewUnit{ID: meeting.ID(string(letter + 'a' - 'A')), Name: "Director " + string(letter)})
	}
	for _, f := range change {
		f(&s)
	}
	return h.at(17, 0, meeting.Created{Setup: s}).
		at(17, 55, meeting.UnitsMarked{Units: []meeting.ID{"p", "s", "a", "b", "c"}, Status: meeting.Present},
			meeting.UnitsMarked{Units: []meeting.ID{"d"}, Status: meeting.Absent}).
		at(18, 0, meeting.ItemBegun{Item: "last"}, meeting.ItemNoted{
			Item: "last", Note: "The minutes of February 10 were approved as distributed",
		}).
		at(18, 10, meeting.ItemBegun{Item: "new"}).
		moveMotion(18, 10, "m1", "That the Association buy two laptops for up to $2,000.",
			meeting.Motion{Mover: "Director A"}).
		moveMotion(18, 15, "m2", "to replace “two” with “three” and “$2,000” with “$3,000”", meeting.Motion{
			Mover: "Director B", Amends: "m1", Reads: "That the Association buy three laptops for up to $3,000.",
		}).countHands(18, 15, "m2", 3, 2, 0).
		at(18, 20, meeting.UnitsMarked{Units: []meeting.ID{"e"}, Status: meeting.Present}).
		countHands(18, 30, "m1", 5, 1, 0).
		at(18, 31, meeting.DirectiveGiven{
			NewDirective: meeting.NewDirective{
				ID: "d1", Text: "Order the laptops", Owner: "Secretary", Due: "2026-04-03",
			},
		}).
		at(18, 45, meeting.ItemFinished{Item: "new"}, meeting.Closed{})
}

func TestMinutes_AmericanBoardGolden(t *testing.T) {
	checkGolden(t, "english/minutes-of-an-american-board", Minutes(closedAmericanBoard(t).m))
}

// TestMinutes_AmericanCallToOrder covers a chair who is known only by an
// office, with or without an article.
func TestMinutes_AmericanCallToOrder(t *testing.T) {
	h := closedAmericanBoard(t)
	for chair, want := range map[meeting.Person]string{
		{Name: "Ann Lee", Office: "President"}: "Ann Lee",
		{Office: "Vice President"}:             "the Vice President",
		{Office: "The Treasurer"}:              "the Treasurer",
	} {
		h.m.Officers[0].Person = chair
		got := bodyLines(Minutes(h.m))[0]
		if got != "The meeting was called to order at 6:00 p.m., "+want+" presiding." {
			t.Errorf("%+v: %s", chair, got)
		}
	}
}

// TestMinutes_EnglishPlace covers places that are empty or have their own
// preposition.
func TestMinutes_EnglishPlace(t *testing.T) {
	h := newClub(t)
	for place, want := range map[string]string{
		"":                    "held on",
		"online (Zoom)":       "held online (Zoom) on",
		"Online":              "held Online on",
		"in the Village Hall": "held in the Village Hall on",
		"Online House":        "held at Online House on",
		"The Mill":            "held at The Mill on",
	} {
		h.m.Info.Place = place
		if got := Minutes(h.m).Subject[0]; got != want+" Tuesday 3 March 2026 at 7.30 pm" {
			t.Errorf("%q: %s", place, got)
		}
	}
}

func TestBallots_OneBoxIfMostVotesWin(t *testing.T) {
	checkGolden(t, "english/ballot-paper-of-a-club", Ballots(closedClub(t).m)[0])
}

func TestMinutes_ActionFollowsCarriedMotion(t *testing.T) {
	h := newClub(t).
		at(19, 25, meeting.UnitsMarked{Units: []meeting.ID{"a", "b", "c", "d"}, Status: meeting.Present}).
		at(19, 30, meeting.ItemBegun{Item: "accounts"}).
		voteByHands(19, 40, "rent", "That the rent be raised", 4, 0).
		at(19, 41, meeting.TaskGiven{
			ID: "task", Decision: "rent", Owner: "Treasurer", With: "Secretary", Due: "2026-04-03",
		})
	text := strings.Join(bodyLines(Minutes(h.m)), "\n")
	if !strings.Contains(text, "\nAction: Treasurer, with Secretary, to carry out this decision by 3 April 2026.\n") {
		t.Error(text)
	}
}

func TestMinutes_EnglishReopenedNominations(t *testing.T) {
	item := meeting.NewItem{ID: "nominations", Name: "Nominations", Part: meeting.Nomination}
	h := newClub(t).at(19, 30, meeting.ItemInserted{NewItem: item, Before: "elections", Planned: true},
		meeting.ItemBegun{Item: item.ID},
		meeting.Nominated{Title: "committee", NewNominee: meeting.NewNominee{ID: "na", Unit: "a"}},
		meeting.NominationsClosed{Title: "committee"},
		meeting.NominationsReopened{Title: "committee"},
		meeting.Nominated{Title: "committee", NewNominee: meeting.NewNominee{ID: "nb", Unit: "b"}},
		meeting.NominationsClosed{Title: "committee"})
	checkGolden(t, "english/minutes-reopened-nominations", Minutes(h.at(19, 30, meeting.Closed{}).m))
}
