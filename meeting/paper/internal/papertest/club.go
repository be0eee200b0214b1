package papertest

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// NewClub returns the annual general meeting of a British club of twelve
// members, before it begins.
func NewClub(t *testing.T, change ...func(*meeting.Setup)) *Meeting {
	t.Helper()
	h := &Meeting{
		t, &meeting.Meeting{}, time.Date(2026, time.March, 3, 0, 0, 0, 0, time.UTC), proofreadSample,
		map[string]bool{},
	}

	seats := tally.Default(tally.Cast)
	seats.Threshold, seats.Strict, seats.Quota, seats.Marks = tally.Fraction{Num: 0, Den: 1}, false, 5, 5
	unopposed := meeting.Rule{Method: meeting.Consensus, Rule: tally.Default(tally.Present)}
	unopposed.Quota = 1

	s := meeting.Setup{
		Info: meeting.Info{
			Title: "Annual General Meeting", Organisation: "Riverside Chess Club", Year: 2026, Place: "the Village Hall",
			Start: h.Day.Add(19*time.Hour + 30*time.Minute), Quorum: tally.Fraction{Num: 1, Den: 3},
			Head: "Chair", Deputy: "Committee", Locale: meeting.LocaleAt(meeting.Britain, h.Day),
		},
		Items: []meeting.NewItem{
			{ID: "roll", Name: "Attendance and apologies", Type: meeting.RollCall, Who: "Secretary", Minutes: 5},
			{ID: "last", Name: "Minutes of the previous meeting", Type: meeting.Opening, Who: "Chair", Minutes: 5},
			{ID: "arising", Name: "Matters arising", Type: meeting.FollowUp, Who: "Secretary", Minutes: 5},
			{ID: "accounts", Name: "Accounts", Type: meeting.Report, Who: "Treasurer", Minutes: 10},
			{ID: "elections", Name: "Elections", Type: meeting.Balloting, Who: "Tellers", Minutes: 20},
			{ID: "other", Name: "Any other business", Type: meeting.Discussion, Who: "Chair", Minutes: 10},
			{ID: "next", Name: "Next meeting", Type: meeting.Closing, Who: "Chair"},
		},
		Elections: []meeting.NewElection{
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
	return h.At(18, 0, meeting.Created{Setup: s})
}

// VoteByHands opens a motion, enters a show of hands, and declares the result.
func (h *Meeting) VoteByHands(hour, min int, id meeting.ID, motion string, agree, disagree int) *Meeting {
	h.T.Helper()
	rule := meeting.MotionRule()
	return h.At(hour, min, meeting.RoundOpened{ID: id, Question: motion, Rule: &rule}).
		CountHands(hour, min, id, agree, disagree, 0)
}

// MoveMotion opens a motion that needs a majority of the votes cast. The chair
// has a casting vote.
func (h *Meeting) MoveMotion(hour, min int, id meeting.ID, text string, motion meeting.Motion) *Meeting {
	h.T.Helper()
	rule := meeting.Rule{
		Method: meeting.ShowOfHands, Rule: tally.Default(tally.Cast), Ties: []meeting.Way{meeting.ChairWay},
	}
	return h.At(hour, min, meeting.RoundOpened{ID: id, Question: text, Rule: &rule, Motion: motion})
}

// CountHands enters the show of hands on an open motion, and declares the
// result.
func (h *Meeting) CountHands(hour, min int, id meeting.ID, agree, disagree, none int) *Meeting {
	h.T.Helper()
	return h.At(hour, min, TotalsEvent(id, tally.Votes{Agree: agree, Disagree: disagree, None: none})).
		Declare(hour, min, id, "")
}

// ClosedClub returns the meeting of NewClub after it has run and closed.
func ClosedClub(t *testing.T, change ...func(*meeting.Setup)) *Meeting {
	t.Helper()
	h := NewClub(t, change...).
		At(19, 25,
			meeting.UnitsMarked{
				Units: []meeting.ID{"k", "l", "a", "b", "c", "d", "e", "f", "m"}, Status: meeting.Present,
			},
			meeting.UnitsMarked{Units: []meeting.ID{"h", "j"}, Status: meeting.Excused}).
		At(19, 30, meeting.ItemBegun{Item: "roll"}).
		At(19, 32, meeting.ItemBegun{Item: "last"}, meeting.ItemNoted{
			Item: "last", Note: "The minutes of 4 March 2025 were approved as a correct record and signed",
		}).
		At(19, 35, meeting.ItemBegun{Item: "arising"}, meeting.ItemNoted{Item: "arising", Note: "None"}).
		At(19, 36, meeting.UnitsMarked{Units: []meeting.ID{"g"}, Status: meeting.Present},
			meeting.ItemBegun{Item: "accounts"}).
		MoveMotion(19, 45, "m1", "That the accounts for 2025 be approved",
			meeting.Motion{Mover: "Member A", Seconder: "Member B"}).
		CountHands(19, 45, "m1", 9, 0, 1).
		VoteByHands(19, 48, "m2", "That the annual fee be raised to £30", 4, 6).
		At(19, 49, meeting.ActionGiven{
			ID: "d1", Text: "send the accounts to the bank", Owner: "Treasurer", Due: "2026-04-03",
		}).
		At(19, 50, meeting.ItemBegun{Item: "elections"},
			meeting.Nominated{Election: "chair", ID: "n-k", Unit: "k"},
			meeting.NominationsClosed{Election: "chair"}, meeting.RoundOpened{ID: "r1", Election: "chair"},
			meeting.ConsensusAsked{Round: "r1", Agreed: true}).
		Declare(19, 51, "r1", "")

	for _, u := range []meeting.ID{"a", "b", "c", "d", "e", "f", "g"} {
		h.At(19, 52, meeting.Nominated{Election: "committee", ID: "n-" + u, Unit: u})
	}
	h.At(19, 55, meeting.NominationsClosed{Election: "committee"}, meeting.RoundOpened{ID: "r2", Election: "committee"},
		meeting.PapersIssued{Round: "r2", Issued: 10})
	for _, p := range []string{
		"1111100", "1111100", "1111100", "1111100", "1111010", "1110011", "1110011", "1001101", "0000010", "1111110",
	} {
		h.At(20, 5, meeting.PaperSealed{Round: "r2", Marks: h.ParseMarks(p)})
	}

	return h.Declare(20, 10, "r2", "").
		At(20, 15, meeting.ItemBegun{Item: "other"}, meeting.ItemNoted{Item: "other", Note: "None"}).
		At(20, 20, meeting.ItemBegun{Item: "next"}, meeting.ItemNoted{
			Item: "next", Note: "The next Annual General Meeting will be held on 2 March 2027",
		}).
		At(20, 25, meeting.ItemFinished{Item: "next"}, meeting.Closed{Draft: true})
}

// ClosedAmericanBoard returns a closed meeting of a board in the United States.
func ClosedAmericanBoard(t *testing.T, change ...func(*meeting.Setup)) *Meeting {
	t.Helper()
	day := time.Date(2026, time.March, 10, 0, 0, 0, 0, time.FixedZone("", -5*60*60))
	h := &Meeting{t, &meeting.Meeting{}, day, proofreadSample, map[string]bool{}}

	s := meeting.Setup{
		Info: meeting.Info{
			Title:        "Regular Meeting of the Board of Directors",
			Organisation: "Lakeside Association",
			Year:         2026,
			Place:        "the office",
			Start:        day.Add(18 * time.Hour),
			Quorum:       tally.Fraction{Num: 1, Den: 2},
			Head:         "President",
			Deputy:       "Vice President",
			Locale:       meeting.LocaleAt(meeting.America, day),
		},
		Items: []meeting.NewItem{
			{ID: "last", Name: "Minutes", Type: meeting.Opening},
			{ID: "new", Name: "New business", Type: meeting.Discussion},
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

	return h.At(17, 0, meeting.Created{Setup: s}).
		At(17, 55, meeting.UnitsMarked{Units: []meeting.ID{"p", "s", "a", "b", "c"}, Status: meeting.Present},
			meeting.UnitsMarked{Units: []meeting.ID{"d"}, Status: meeting.Absent}).
		At(18, 0, meeting.ItemBegun{Item: "last"}, meeting.ItemNoted{
			Item: "last", Note: "The minutes of February 10 were approved as distributed",
		}).
		At(18, 10, meeting.ItemBegun{Item: "new"}).
		MoveMotion(18, 10, "m1", "That the Association buy two laptops for up to $2,000.",
			meeting.Motion{Mover: "Director A"}).
		MoveMotion(18, 15, "m2", "to replace “two” with “three” and “$2,000” with “$3,000”", meeting.Motion{
			Mover: "Director B", Amends: "m1", Reads: "That the Association buy three laptops for up to $3,000.",
		}).CountHands(18, 15, "m2", 3, 2, 0).
		At(18, 20, meeting.UnitsMarked{Units: []meeting.ID{"e"}, Status: meeting.Present}).
		CountHands(18, 30, "m1", 5, 1, 0).
		At(18, 31, meeting.ActionGiven{
			ID: "d1", Text: "Order the laptops", Owner: "Secretary", Due: "2026-04-03",
		}).
		At(18, 45, meeting.ItemFinished{Item: "new"}, meeting.Closed{Draft: true})
}
