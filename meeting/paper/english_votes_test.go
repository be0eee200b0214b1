package paper

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/phrase"
	_ "thuky/meeting/seeded"
	"thuky/meeting/tally"
)

// federationInSession returns a federation with all members present and the
// item "vote" running.
func federationInSession(t *testing.T, change ...func(*meeting.Setup)) *testMeeting {
	t.Helper()
	return newFederation(t, change...).at(7, 55,
		meeting.UnitsMarked{Units: []meeting.ID{"a", "b", "c", "d", "e"}, Status: meeting.Present}).
		at(8, 0, meeting.ItemBegun{Item: "roll"}).at(8, 5, meeting.ItemBegun{Item: "vote"})
}

// federationReadyToVote returns federationInSession with the nominations for
// the cup closed.
func federationReadyToVote(t *testing.T, change ...func(*meeting.Setup)) *testMeeting {
	t.Helper()
	return federationInSession(t, change...).nominateRegions()
}

// federationWithTie returns a federation in which Region A has won, and Regions
// B and C are tied.
func federationWithTie(t *testing.T, change ...func(*meeting.Setup)) *testMeeting {
	t.Helper()
	return federationReadyToVote(t, append(change, func(s *meeting.Setup) { s.Titles[0].Rule.Marks = 0 })...).
		enterBallots(9, "r", "1111", "1110", "1110", "1000", "1000").declare(9, 30, "r", "")
}

func tieSettledScenario(way meeting.Way, chosen ...meeting.ID) func(*testing.T) *testMeeting {
	return func(t *testing.T) *testMeeting {
		return federationWithTie(t).at(9, 40, meeting.RoundSettled{
			ID:        "s",
			Round:     "r",
			Way:       way,
			Chosen:    chosen,
			Reason:    "under rule 12",
			Witnesses: "Mr Delegate A and Mr Delegate D",
		})
	}
}

// motionScenario returns a scenario in which a federation votes on a motion by
// method. vote enters the votes.
func motionScenario(method meeting.Method, vote func(*testMeeting)) func(*testing.T) *testMeeting {
	return func(t *testing.T) *testMeeting {
		rule := meeting.MotionRule()
		rule.Method = method
		h := federationInSession(t).at(9, 0,
			meeting.RoundOpened{ID: "m", Question: "That the fee be raised", Rule: &rule})
		vote(h)
		return h.declare(9, 10, "m", "")
	}
}

func totalsEvent(id meeting.ID, names ...tally.Votes) meeting.TotalsEntered {
	total := names[0].Agree + names[0].Disagree + names[0].None + names[0].Recused
	return meeting.TotalsEntered{Round: id, Totals: tally.Totals{Returned: total, Valid: total, Names: names}}
}

// voteScenarios cover the ways in which a meeting reaches a decision, and what
// can go wrong. Their names appear in the golden files.
var voteScenarios = []struct {
	name string
	run  func(*testing.T) *testMeeting
}{
	{"A tie, and the further ballot", func(t *testing.T) *testMeeting {
		return federationWithTie(t).enterBallots(10, "again", "10", "10", "10", "01", "01").declare(10, 30, "again", "")
	}},
	{"A tie settled by the higher score", tieSettledScenario(meeting.HigherScore, "n-b")},
	{"A tie settled by lot", tieSettledScenario(meeting.Lot, "n-c")},
	{"A tie settled by the Chair", tieSettledScenario(meeting.ChairWay, "n-c")},
	{"A tie settled by the Chair's vote", tieSettledScenario(meeting.ChairVote, "n-c")},
	{"A tie settled by the head and deputies", func(t *testing.T) *testMeeting {
		return federationWithTie(t).enterBallots(10, "again", "11", "11", "11", "11", "00").
			declare(10, 30, "again", "").
			at(10, 40, meeting.RoundSettled{
				ID: "s", Round: "again", Way: meeting.HeadsWay, Chosen: []meeting.ID{"n-b"}, Reason: "under rule 12",
			})
	}},
	{"A tie referred to the Council", tieSettledScenario(meeting.Council)},
	{"A tie that leaves an award unallocated", tieSettledScenario(meeting.LeaveOpen)},
	{"An election that leaves a seat vacant", func(t *testing.T) *testMeeting {
		return federationReadyToVote(t, func(s *meeting.Setup) { s.Titles[0].Office = meeting.DeputyOffice }).
			enterBallots(9, "r", "1000", "1000", "1000", "1100", "1000").declare(9, 30, "r", "").
			at(9, 40, meeting.RoundSettled{ID: "s", Round: "r", Way: meeting.LeaveOpen, Reason: "under rule 12"})
	}},
	{"A tie settled, and the vote void", func(t *testing.T) *testMeeting {
		return tieSettledScenario(meeting.ChairWay, "n-c")(t).
			at(10, 0, meeting.RoundVoided{Round: "r", Reason: "the list was wrong"})
	}},
	{"Nobody is chosen", func(t *testing.T) *testMeeting {
		return federationReadyToVote(t).enterBallots(9, "r", "0000", "0000", "0000", "0000", "1000").
			declare(9, 30, "r", "").
			enterBallots(10, "again", "1000", "1000", "1000", "1000", "....").declare(10, 30, "again", "")
	}},
	{"More have enough votes than there are awards", func(t *testing.T) *testMeeting {
		return federationReadyToVote(t, func(s *meeting.Setup) { s.Titles[0].Rule.Marks = 0 }).
			enterBallots(9, "r", "1110", "1110", "1110", "1100", "1000").
			declare(9, 30, "r", "")
	}},
	{"Ballots declared void", func(t *testing.T) *testMeeting {
		return federationReadyToVote(t).enterBallots(9, "r1", "1100").
			at(9, 20, meeting.RoundVoided{Round: "r1", Reason: "the papers were misprinted"}).
			enterBallots(10, "r2", "1100", "1100", "1100", "1100", "1100").declare(10, 30, "r2", "").
			at(10, 40, meeting.RoundVoided{Round: "r2", Reason: "the list was wrong"}).
			enterBallots(11, "r3", "1100", "1100", "1100", "1100", "1100").declare(11, 30, "r3", "")
	}},
	{"Papers that do not add up", func(t *testing.T) *testMeeting {
		return federationReadyToVote(t).enterBallots(9, "r", "1100", "1100", "1100", "1100", "*...").
			at(9, 20, meeting.PapersIssued{Round: "r", Issued: 6}).
			declare(9, 30, "r", "counted twice")
	}},
	{"More papers returned than issued, in an earlier record", func(t *testing.T) *testMeeting {
		h := federationReadyToVote(t).at(9, 0, meeting.RoundOpenedSecond{ID: "r", Title: "flag"},
			meeting.PapersIssued{Round: "r", Issued: 4})
		for range 5 {
			h.at(9, 10, meeting.PaperSealed{Round: "r", Marks: h.parseMarks("1100")})
		}
		return h.declare(9, 30, "r", "one more was handed out")
	}},
	{"Two counts that differ", func(t *testing.T) *testMeeting {
		h := federationReadyToVote(t).enterBallots(9, "r", "1100", "1100", "1110", "....").
			at(9, 20, meeting.RecountBegun{Round: "r", Teller: "Ms Eve Orr"})
		for _, p := range []string{"1100", "1000", "1110", "....", "1100"} {
			h.at(9, 21, meeting.PaperRecounted{Round: "r", Marks: h.parseMarks(p)})
		}
		return h.at(9, 22, meeting.RecountEnded{Round: "r"}).
			at(9, 23, meeting.DifferenceSettled{
				Round: "r", Paper: 2, Marks: h.parseMarks("1*00"), Spoiled: "torn", Reason: "looked at again",
			}).
			at(9, 24, meeting.DifferenceSettled{Round: "r", Paper: 5, Absent: true, Reason: "entered twice"}).
			declare(9, 30, "r", "")
	}},
	{"Two counts that differ, and the ballot void", func(t *testing.T) *testMeeting {
		h := federationReadyToVote(t).enterBallots(9, "r", "1100", "1100").
			at(9, 20, meeting.RecountBegun{Round: "r", Teller: "Ms Eve Orr"}).
			at(9, 21, meeting.PaperRecounted{Round: "r", Marks: mustParseMarks(t, "1000")},
				meeting.PaperRecounted{Round: "r", Marks: mustParseMarks(t, "1100")})
		return h.at(9, 22, meeting.RecountEnded{Round: "r"},
			meeting.RoundVoided{Round: "r", Reason: "the box was not locked"})
	}},
	{"A second count broken off", func(t *testing.T) *testMeeting {
		return federationReadyToVote(t).enterBallots(9, "r", "1100").
			at(9, 20, meeting.RecountBegun{Round: "r", Teller: "Ms Eve Orr"},
				meeting.RoundVoided{Round: "r", Reason: "a fire alarm"})
	}},
	{
		"A ballot being counted",
		func(t *testing.T) *testMeeting { return federationReadyToVote(t).enterBallots(9, "r", "1100") },
	},
	{"An election in which nobody has enough votes", func(t *testing.T) *testMeeting {
		h := federationInSession(t, func(s *meeting.Setup) { s.Items[0].Part = meeting.Other })
		for _, who := range []string{"Ms Ann Lee", "Mr Tim Day"} {
			h.at(8, 10, meeting.Nominated{
				Title:      "head",
				NewNominee: meeting.NewNominee{ID: meeting.ID(strings.ToLower(who[len(who)-3:])), Name: who},
			})
		}
		for i, id := range []meeting.ID{"r1", "r2"} {
			if i == 0 {
				h.at(8, 11, meeting.NominationsClosed{Title: "head"})
			}
			h.at(9, i, meeting.RoundOpened{ID: id, Title: "head", Reason: []string{"", "no deputy may act"}[i]},
				meeting.PapersIssued{Round: id, Issued: 5})
			for _, p := range []string{"10", "10", "01", "01", ".."} {
				h.at(9, i, meeting.PaperSealed{Round: id, Marks: h.parseMarks(p)})
			}
			h.declare(9, i, id, "")
		}
		return h
	}},
	{"An election by two-thirds of the votes cast", func(t *testing.T) *testMeeting {
		return federationReadyToVote(t, func(s *meeting.Setup) {
			r := &s.Titles[0].Rule
			r.Base, r.Threshold, r.Strict = tally.Cast, tally.Fraction{Num: 2, Den: 3}, false
		}).enterBallots(9, "r", "1100", "110.", "1010", "1000", "1000").declare(9, 30, "r", "")
	}},
	{"Names with a number and with a comma", func(t *testing.T) *testMeeting {
		return federationReadyToVote(t, func(s *meeting.Setup) {
			s.Units[0].Name, s.Units[1].Name = "Branch 1", "Leeds, York and Hull"
			s.Titles[0].Rule.Threshold, s.Titles[0].Rule.Strict = tally.Fraction{Num: 0, Den: 1}, false
		}).enterBallots(9, "r", "1100", "1100", "1010").declare(9, 30, "r", "")
	}},
	{"A ballot with votes in writing", func(t *testing.T) *testMeeting {
		h := federationReadyToVote(t).at(8, 40, meeting.UnitsMarked{Units: []meeting.ID{"e"}, Status: meeting.Left}).
			at(9, 0, meeting.RoundOpened{ID: "r", Title: "flag", Written: 1},
				meeting.PapersIssued{Round: "r", Issued: 5})
		for range 5 {
			h.at(9, 10, meeting.PaperSealed{Round: "r", Marks: h.parseMarks("1100")})
		}
		return h.declare(9, 30, "r", "")
	}},
	{"Hands, with no member voting on itself", func(t *testing.T) *testMeeting {
		h := federationReadyToVote(t, withMethod(meeting.ShowOfHands, true)).
			at(9, 0, meeting.RoundOpened{ID: "r", Title: "flag"})
		return h.at(9, 5,
			totalsEvent("r", tally.Votes{Agree: 4, Recused: 1, Computed: tally.Agree},
				tally.Votes{Agree: 3, Disagree: 1, Recused: 1},
				tally.Votes{Agree: 1, Disagree: 3, Recused: 1}, tally.Votes{Disagree: 3, None: 1, Recused: 1})).
			declare(9, 30, "r", "")
	}},
	{"A roll call", func(t *testing.T) *testMeeting {
		h := federationReadyToVote(t, withMethod(meeting.RollCallVote, true), func(s *meeting.Setup) {
			s.Titles[0].Rule.Ties = meeting.Ways()
		}).
			at(9, 0, meeting.RoundOpened{ID: "r", Title: "flag"})
		return h.castVote("r", "a", ".111").castVote("r", "b", "1.00").castVote("r", "b", "1.10").
			castVote("r", "c", "11.0").
			declare(9, 30, "r", "")
	}},
	{"A candidate unopposed, and one not agreed on", func(t *testing.T) *testMeeting {
		h := federationInSession(t, withMethod(meeting.Consensus, false), func(s *meeting.Setup) {
			s.Titles[1].Rule.Method, s.Titles[1].Rule.Marks = meeting.Consensus, 0
		})
		for i, title := range []meeting.ID{"flag", "head"} {
			h.at(9, i, meeting.Nominated{Title: title, NewNominee: meeting.NewNominee{ID: "n-" + title, Unit: "a"}},
				meeting.NominationsClosed{Title: title},
				meeting.RoundOpened{ID: "r-" + title, Title: title},
				meeting.ConsensusAsked{Round: "r-" + title, Agreed: i == 1}).
				declare(9, i, "r-"+title, "")
		}
		return h
	}},
	{
		"A motion by hands, one vote short",
		motionScenario(meeting.ShowOfHands, func(h *testMeeting) {
			h.at(9, 5, totalsEvent("m", tally.Votes{Agree: 2, Disagree: 1, None: 2}))
		}),
	},
	{
		"A motion carried by all",
		motionScenario(meeting.ShowOfHands, func(h *testMeeting) {
			h.at(9, 5, totalsEvent("m", tally.Votes{Agree: 5}))
		}),
	},
	{"A motion by roll call", motionScenario(meeting.RollCallVote, func(h *testMeeting) {
		h.castVote("m", "a", "1").castVote("m", "b", "1").castVote("m", "c", "1").castVote("m", "d", "0")
	})},
	{"A motion by secret ballot", motionScenario(meeting.SecretPapers, func(h *testMeeting) {
		h.at(9, 5, meeting.PapersIssued{Round: "m", Issued: 5})
		for _, p := range []string{"1", "1", "1", "0", "."} {
			h.at(9, 6, meeting.PaperSealed{Round: "m", Marks: h.parseMarks(p)})
		}
	})},
	{
		"A question, not a motion",
		func(t *testing.T) *testMeeting {
			return federationInSession(t).voteByHands(9, 0, "m", "Should the office be moved?", 4, 1)
		},
	},
	{
		"A motion agreed without a vote",
		motionScenario(meeting.Consensus, func(h *testMeeting) {
			h.at(9, 5, meeting.ConsensusAsked{Round: "m", Agreed: true})
		}),
	},
	{
		"A motion not agreed",
		motionScenario(meeting.Consensus, func(h *testMeeting) { h.at(9, 5, meeting.ConsensusAsked{Round: "m"}) }),
	},
	{"A motion whose result is void", func(t *testing.T) *testMeeting {
		return motionScenario(meeting.ShowOfHands, func(h *testMeeting) {
			h.at(9, 5, totalsEvent("m", tally.Votes{Agree: 3, Disagree: 2}))
		})(t).
			at(9, 20, meeting.RoundVoided{Round: "m", Reason: "miscounted"})
	}},
	{"A motion without a vote against it", func(t *testing.T) *testMeeting {
		return federationInSession(t).moveMotion(9, 0, "m", "That the fee be raised",
			meeting.Motion{Mover: "Region A", Seconder: "Region B"}).
			countHands(9, 5, "m", 4, 0, 1)
	}},
	{
		"A motion carried by hands that nobody counted",
		motionScenario(meeting.ShowOfHands, func(h *testMeeting) {
			h.at(9, 5, meeting.ConsensusAsked{Round: "m", Agreed: true})
		}),
	},
	{"A motion amended", func(t *testing.T) *testMeeting {
		return federationInSession(t).moveMotion(9, 0, "m", "That the fee be raised in May",
			meeting.Motion{Mover: "Region A"}).
			moveMotion(9, 1, "a1", "to replace “May” with “June”", meeting.Motion{
				Mover: "Region B", Seconder: "Region C", Amends: "m", Reads: "That the fee be raised in June",
			}).
			countHands(9, 2, "a1", 3, 2, 0).
			moveMotion(9, 3, "a2", "to insert “whole” after “the”", meeting.Motion{
				Seconder: "Region C", Amends: "m", Reads: "That the whole fee be raised in June",
			}).
			countHands(9, 4, "a2", 2, 3, 0).
			moveMotion(9, 5, "a3", "to delete “in June”", meeting.Motion{Amends: "m", Reads: "That the fee be raised"}).
			at(9, 6, meeting.MotionLeft{Round: "a3", State: meeting.Dropped}).
			countHands(9, 7, "m", 4, 1, 0)
	}},
	{"An amendment lost, and the motion", func(t *testing.T) *testMeeting {
		return federationInSession(t).moveMotion(9, 0, "m", "That the fee be raised", meeting.Motion{}).
			moveMotion(9, 1, "a1", "to insert “whole” after “the”",
				meeting.Motion{Amends: "m", Reads: "That the whole fee be raised"}).
			countHands(9, 2, "a1", 1, 4, 0).countHands(9, 3, "m", 2, 3, 0)
	}},
	{"A casting vote for a motion, and one against", func(t *testing.T) *testMeeting {
		h := federationInSession(t)
		for i, id := range []meeting.ID{"m1", "m2"} {
			h.moveMotion(9, i, id, []string{"That the fee be raised", "That the office be moved"}[i], meeting.Motion{}).
				at(9, i, totalsEvent(id, tally.Votes{Agree: 2, Disagree: 2, None: 1}),
					meeting.CastingVoteGiven{Round: id, Agreed: i == 0}).
				declare(9, i, id, "")
		}
		return h
	}},
	{"Motions withdrawn and put off", func(t *testing.T) *testMeeting {
		h := federationInSession(t)
		for i, b := range []meeting.MotionLeft{
			{Round: "m0", State: meeting.Dropped},
			{Round: "m1", State: meeting.PutOff, Until: "5 May"},
			{Round: "m2", State: meeting.PutOff},
		} {
			h.moveMotion(9, i, b.Round, "That the fee be raised", meeting.Motion{Mover: "Region A"}).at(9, i, b)
		}
		return h
	}},
	{"Motions that were put off taken up again", func(t *testing.T) *testMeeting {
		const fee, office = "That the fee be raised", "That the office be moved in May"
		h := federationInSession(t, func(s *meeting.Setup) {
			for i, it := range s.Items {
				if motion := map[meeting.ID]string{"vote": fee, "talk": office}[it.ID]; motion != "" {
					s.Items[i].Name = "Postponed motion: “" + motion + "”"
				}
			}
		})
		return h.moveMotion(9, 0, "m1", fee, meeting.Motion{}).countHands(9, 1, "m1", 3, 1, 0).
			at(9, 5, meeting.ItemBegun{Item: "talk"}).
			moveMotion(9, 6, "m2", office, meeting.Motion{}).
			moveMotion(9, 7, "m3", "to replace “May” with “June”",
				meeting.Motion{Amends: "m2", Reads: "That the office be moved in June"}).
			countHands(9, 8, "m3", 4, 1, 0).countHands(9, 9, "m2", 1, 4, 0)
	}},
	{"Fewer candidates than seats", func(t *testing.T) *testMeeting {
		return federationInSession(t, func(s *meeting.Setup) { s.Titles[0].Office = meeting.DeputyOffice }).
			at(9, 0, meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n", Unit: "a"}},
				meeting.NominationsClosed{Title: "flag"}, meeting.UnopposedDeclared{ID: "r", Title: "flag"})
	}},
	{"A motion under way", func(t *testing.T) *testMeeting {
		rule := meeting.MotionRule()
		return federationInSession(t).at(9, 0,
			meeting.RoundOpened{ID: "m", Question: "That the fee be raised", Rule: &rule})
	}},
	{"Decisions in words, one of them withdrawn", func(t *testing.T) *testMeeting {
		return federationInSession(t).at(9, 0, meeting.DecisionMade{ID: "d1", Text: "The Secretary was thanked"},
			meeting.DecisionMade{ID: "d2", Text: "That a library be opened"}).
			at(9, 5, meeting.DecisionStruck{Decision: "d2", Reason: "it was only discussed"})
	}},
	{"Appointments announced twice", func(t *testing.T) *testMeeting {
		heads := meeting.Heads{
			ID:   "h1",
			Year: 2027,
			Head: meeting.Person{Honorific: "Ms", Name: "Ann Lee", Office: "Director of Region A"},
		}
		h := federationInSession(t).at(9, 0, meeting.HeadsAnnounced{Heads: heads})
		heads.ID, heads.Number, heads.Date, heads.Signer = "h2", "12", "3 May 2026", "the Minister"
		heads.Deputies = []meeting.Person{{Honorific: "Mr", Name: "Tim Day"}}
		return h.at(9, 5, meeting.HeadsAnnounced{Heads: heads})
	}},
	{"Members who come and go", func(t *testing.T) *testMeeting {
		return federationInSession(t).at(9, 0, meeting.UnitsMarked{Units: []meeting.ID{"c"}, Status: meeting.Left}).
			at(9, 30, meeting.UnitsMarked{Units: []meeting.ID{"c"}, Status: meeting.Present},
				meeting.ItemSkipped{Item: "talk", Reason: "the reports were sent out"}).
			at(10, 0, meeting.Closed{})
	}},
}

// TestMinutes_EnglishVotesGolden checks the minutes and tellers' documents of
// every scenario, and the American wording of motions.
func TestMinutes_EnglishVotesGolden(t *testing.T) {
	t.Parallel()
	var minutes, reports strings.Builder
	for _, v := range voteScenarios {
		h := v.run(t)
		m := h.m
		body := bodyLines(Minutes(m))
		items := slices.IndexFunc(body, func(s string) bool { return strings.HasPrefix(s, "## 6") })
		minutes.WriteString("=== " + v.name + "\n" + strings.Join(body[items+1:], "\n") + "\n")
		for _, d := range m.Decisions {
			minutes.WriteString("on screen: " + DecisionText(m, d) + "\n")
		}
		for _, d := range append(Counts(m), Logs(m)...) {
			body := bodyLines(d)
			if record := body[len(body)-1]; strings.HasPrefix(record, "Made from") {
				if !slices.Contains(body, "# Second count") {
					continue
				}
				body = body[:len(body)-1] // the fingerprint changes with the record format
			}
			reports.WriteString("=== " + v.name + "\n" + strings.Join(body, "\n") + "\n")
		}
		h.replayAsAmerican()
		if len(m.Rounds) > 0 && m.Rounds[0].Title == "" {
			body := bodyLines(Minutes(m))
			minutes.WriteString("in the United States:\n" + strings.Join(body[items+1:len(body)-1], "\n") + "\n")
		}
	}
	checkGoldenText(t, "english/votes", minutes.String())
	checkGoldenText(t, "english/tellers-reports", reports.String())
}

func TestMinutes_KeepsWordingOfMotion(t *testing.T) {
	h := federationInSession(t)
	h.afterEvent = nil
	for i, c := range []struct{ moved, want string }{
		{"that the accounts be approved.", "RESOLVED: That the accounts be approved. Carried, 3 for, 1 against."},
		{
			"That the 2 officer(s) concerned be thanked",
			"RESOLVED: That the 2 officer(s) concerned be thanked. Carried, 3 for, 1 against.",
		},
		{"“That the rules be adopted.”", "RESOLVED: “That the rules be adopted.” Carried, 3 for, 1 against."},
	} {
		h.voteByHands(9, i, meeting.ID(fmt.Sprint("m", i)), c.moved, 3, 1)
		want := fmt.Sprintf("%s Present at 9.0%d am: 5 of 5 members.", c.want, i)
		if got := bodyLines(Minutes(h.m)); !slices.Contains(got, want) {
			t.Errorf("%q: %q", c.moved, got)
		}
	}
}

func TestMinutes_WithoutQuorum(t *testing.T) {
	h := newFederation(t, func(s *meeting.Setup) {
		s.Items = s.Items[:2]
		for _, id := range []meeting.ID{"x", "y"} {
			s.Officers = append(s.Officers, meeting.Officer{
				ID: id, Role: meeting.Chair, Person: meeting.Person{Name: "Chair " + strings.ToUpper(string(id))},
			})
		}
	})
	checkGolden(t, "english/minutes-before-the-meeting", Minutes(h.m))
	checkGolden(t, "english/ballot-paper-without-names", Ballots(h.m)[0])
	h.at(7, 55, meeting.UnitsMarked{Units: []meeting.ID{"a", "b"}, Status: meeting.Present},
		meeting.UnitsMarked{Units: []meeting.ID{"c"}, Status: meeting.Absent}).
		at(8, 0, meeting.ItemBegun{Item: "roll"}).
		at(8, 20, meeting.ItemFinished{Item: "roll"}, meeting.ItemSkipped{Item: "past"}, meeting.Closed{})
	checkGolden(t, "english/minutes-without-a-quorum", Minutes(h.m))
}

func TestRunSheet_CueForEveryItemType(t *testing.T) {
	h := newFederation(t, func(s *meeting.Setup) {
		s.Items = nil
		for _, part := range meeting.Parts() {
			s.Items = append(s.Items, meeting.NewItem{
				ID: meeting.ID(part), Name: "Item on " + string(part), Part: part, Who: "Ms Ann Smith", Minutes: 5,
			})
		}
		s.Items = append(s.Items, meeting.NewItem{
			ID: "moved", Name: "Postponed motion: “That the rules be adopted”", Part: meeting.Other,
		})
	})
	checkGolden(t, "english/running-order-of-every-item", RunSheet(h.m)[0])
}

func TestCue_StepsWithinItems(t *testing.T) {
	h := federationInSession(t)
	for i, who := range []string{"Ms Ann Smith", "Mr Sam Fox"} {
		h.at(9, 0, meeting.SpeechQueued{NewSpeech: meeting.NewSpeech{ID: meeting.ID(fmt.Sprint("s", i)), Speaker: who}})
	}
	h.voteByHands(9, 1, "m", "That the accounts be approved", 3, 1)
	var cues strings.Builder
	for _, due := range []meeting.Due{
		{Duty: meeting.InviteSpeaker, Speech: h.m.Speeches[0]},
		{Duty: meeting.DeclareResult, Round: h.m.Rounds[0]},
		{Duty: meeting.CloseMeeting},
		{Duty: meeting.CountVotes},
	} {
		cues.WriteString(string(due.Duty) + ": " + Cue(h.m, due) + "\n")
	}
	opening := meeting.Item{NewItem: meeting.NewItem{Name: "Welcome", Part: meeting.Opening}}
	cues.WriteString("opening: " + Cue(h.m, meeting.Due{Item: &opening}) + "\n")
	checkGoldenText(t, "english/cues", cues.String())
}

// TestGoldens_CoverEveryEnglishPhrase checks that anyone who rewords an English
// phrase can see the effect in a golden file. The exceptions are headings that
// only Vietnamese minutes have, and the proposal of a meeting that nobody
// attended.
func TestGoldens_CoverEveryEnglishPhrase(t *testing.T) {
	files, err := filepath.Glob("testdata/english/*.txt")
	if err != nil {
		t.Fatal(err)
	}
	goldens := ""
	for _, f := range files {
		text, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		goldens += strings.ToLower(string(text))
	}
	exceptions := []string{"minutes.attendance", "minutes.course", "minutes.decisions", "proposal.held-planned"}
	for _, p := range phrase.Standard() {
		if slices.Contains(exceptions, p.Key) {
			continue
		}
		for _, words := range regexp.MustCompile(`\{[^}]*\}|\(s\)`).Split(p.Text[lang.English], -1) {
			if !strings.Contains(goldens, strings.ToLower(strings.Trim(words, " .;:?"))) {
				t.Errorf("%s: no golden file contains %q", p.Key, words)
			}
		}
	}
}
