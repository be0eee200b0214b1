package paper_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/notices"
	"thuky/meeting/paper/votes"
	"thuky/meeting/phrase"
	"thuky/meeting/tally"
)

// federationReadyToVote returns FederationInSession with the nominations for
// the cup closed.
func federationReadyToVote(t *testing.T, change ...func(*meeting.Setup)) *papertest.Meeting {
	t.Helper()
	return papertest.FederationInSession(t, change...).NominateRegions()
}

// federationWithTie returns a federation in which Region A has won, and Regions
// B and C are tied.
func federationWithTie(t *testing.T, change ...func(*meeting.Setup)) *papertest.Meeting {
	t.Helper()
	return federationReadyToVote(t, append(change, func(s *meeting.Setup) { s.Elections[0].Rule.Marks = 0 })...).
		EnterBallots(9, "r", "1111", "1110", "1110", "1000", "1000").Declare(9, 30, "r", "")
}

func tieSettledScenario(way meeting.Way, chosen ...meeting.ID) func(*testing.T) *papertest.Meeting {
	return func(t *testing.T) *papertest.Meeting {
		return federationWithTie(t).At(9, 40, meeting.RoundSettled{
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
func motionScenario(method meeting.Method, vote func(*papertest.Meeting)) func(*testing.T) *papertest.Meeting {
	return func(t *testing.T) *papertest.Meeting {
		rule := meeting.MotionRule()
		rule.Method = method
		h := papertest.FederationInSession(t).At(9, 0,
			meeting.RoundOpened{ID: "m", Question: "That the fee be raised", Rule: &rule})
		vote(h)
		return h.Declare(9, 10, "m", "")
	}
}

// voteScenarios cover the ways in which a meeting reaches a decision, and what
// can go wrong. Their names appear in the golden files.
var voteScenarios = []struct {
	name string
	run  func(*testing.T) *papertest.Meeting
}{
	{"A tie, and the further ballot", func(t *testing.T) *papertest.Meeting {
		return federationWithTie(t).EnterBallots(10, "again", "10", "10", "10", "01", "01").Declare(10, 30, "again", "")
	}},
	{"A tie settled by the higher score", tieSettledScenario(meeting.HigherScore, "n-b")},
	{"A tie settled by lot", tieSettledScenario(meeting.Lot, "n-c")},
	{"A tie settled by the Chair", tieSettledScenario(meeting.ChairWay, "n-c")},
	{"A tie settled by the Chair's vote", tieSettledScenario(meeting.ChairVote, "n-c")},
	{"A tie settled by the head and deputies", func(t *testing.T) *papertest.Meeting {
		return federationWithTie(t).EnterBallots(10, "again", "11", "11", "11", "11", "00").
			Declare(10, 30, "again", "").
			At(10, 40, meeting.RoundSettled{
				ID: "s", Round: "again", Way: meeting.HeadsWay, Chosen: []meeting.ID{"n-b"}, Reason: "under rule 12",
			})
	}},
	{"A tie referred to the Council", tieSettledScenario(meeting.Council)},
	{"A tie that leaves an award unallocated", tieSettledScenario(meeting.LeaveOpen)},
	{"An election that leaves a seat vacant", func(t *testing.T) *papertest.Meeting {
		return federationReadyToVote(t, func(s *meeting.Setup) { s.Elections[0].Office = meeting.DeputyOffice }).
			EnterBallots(9, "r", "1000", "1000", "1000", "1100", "1000").Declare(9, 30, "r", "").
			At(9, 40, meeting.RoundSettled{ID: "s", Round: "r", Way: meeting.LeaveOpen, Reason: "under rule 12"})
	}},
	{"A tie settled, and the vote void", func(t *testing.T) *papertest.Meeting {
		return tieSettledScenario(meeting.ChairWay, "n-c")(t).
			At(10, 0, meeting.RoundVoided{Round: "r", Reason: "the list was wrong"})
	}},
	{"Nobody is chosen", func(t *testing.T) *papertest.Meeting {
		return federationReadyToVote(t).EnterBallots(9, "r", "0000", "0000", "0000", "0000", "1000").
			Declare(9, 30, "r", "").
			EnterBallots(10, "again", "1000", "1000", "1000", "1000", "....").Declare(10, 30, "again", "")
	}},
	{"More have enough votes than there are awards", func(t *testing.T) *papertest.Meeting {
		return federationReadyToVote(t, func(s *meeting.Setup) { s.Elections[0].Rule.Marks = 0 }).
			EnterBallots(9, "r", "1110", "1110", "1110", "1100", "1000").
			Declare(9, 30, "r", "")
	}},
	{"Ballots declared void", func(t *testing.T) *papertest.Meeting {
		return federationReadyToVote(t).EnterBallots(9, "r1", "1100").
			At(9, 20, meeting.RoundVoided{Round: "r1", Reason: "the papers were misprinted"}).
			EnterBallots(10, "r2", "1100", "1100", "1100", "1100", "1100").Declare(10, 30, "r2", "").
			At(10, 40, meeting.RoundVoided{Round: "r2", Reason: "the list was wrong"}).
			EnterBallots(11, "r3", "1100", "1100", "1100", "1100", "1100").Declare(11, 30, "r3", "")
	}},
	{"Papers that do not add up", func(t *testing.T) *papertest.Meeting {
		return federationReadyToVote(t).EnterBallots(9, "r", "1100", "1100", "1100", "1100", "*...").
			At(9, 20, meeting.PapersIssued{Round: "r", Issued: 6}).
			Declare(9, 30, "r", "counted twice")
	}},
	{"More papers returned than issued, in an earlier record", func(t *testing.T) *papertest.Meeting {
		h := federationReadyToVote(t).At(9, 0, meeting.RoundOpenedSecond{ID: "r", Election: "flag"},
			meeting.PapersIssued{Round: "r", Issued: 4})
		for range 5 {
			h.At(9, 10, meeting.PaperSealed{Round: "r", Marks: h.ParseMarks("1100")})
		}
		return h.Declare(9, 30, "r", "one more was handed out")
	}},
	{"Two counts that differ", func(t *testing.T) *papertest.Meeting {
		h := federationReadyToVote(t).EnterBallots(9, "r", "1100", "1100", "1110", "....").
			At(9, 20, meeting.RecountBegun{Round: "r", Teller: "Ms Eve Orr"})
		for _, p := range []string{"1100", "1000", "1110", "....", "1100"} {
			h.At(9, 21, meeting.PaperRecounted{Round: "r", Marks: h.ParseMarks(p)})
		}
		return h.At(9, 22, meeting.RecountEnded{Round: "r"}).
			At(9, 23, meeting.DifferenceSettled{
				Round: "r", Paper: 2, Marks: h.ParseMarks("1*00"), Spoiled: "torn", Reason: "looked at again",
			}).
			At(9, 24, meeting.DifferenceSettled{Round: "r", Paper: 5, Absent: true, Reason: "entered twice"}).
			Declare(9, 30, "r", "")
	}},
	{"Two counts that differ, and the ballot void", func(t *testing.T) *papertest.Meeting {
		h := federationReadyToVote(t).EnterBallots(9, "r", "1100", "1100").
			At(9, 20, meeting.RecountBegun{Round: "r", Teller: "Ms Eve Orr"}).
			At(9, 21, meeting.PaperRecounted{Round: "r", Marks: papertest.MustParseMarks(t, "1000")},
				meeting.PaperRecounted{Round: "r", Marks: papertest.MustParseMarks(t, "1100")})
		return h.At(9, 22, meeting.RecountEnded{Round: "r"},
			meeting.RoundVoided{Round: "r", Reason: "the box was not locked"})
	}},
	{"A second count broken off", func(t *testing.T) *papertest.Meeting {
		return federationReadyToVote(t).EnterBallots(9, "r", "1100").
			At(9, 20, meeting.RecountBegun{Round: "r", Teller: "Ms Eve Orr"},
				meeting.RoundVoided{Round: "r", Reason: "a fire alarm"})
	}},
	{
		"A ballot being counted",
		func(t *testing.T) *papertest.Meeting { return federationReadyToVote(t).EnterBallots(9, "r", "1100") },
	},
	{"An election in which nobody has enough votes", func(t *testing.T) *papertest.Meeting {
		h := papertest.FederationInSession(t, func(s *meeting.Setup) { s.Items[0].Type = meeting.Other })
		for _, who := range []string{"Ms Ann Lee", "Mr Tim Day"} {
			h.At(8, 10, meeting.Nominated{
				Election: "head",
				ID:       meeting.ID(strings.ToLower(who[len(who)-3:])), Name: who,
			})
		}
		for i, id := range []meeting.ID{"r1", "r2"} {
			if i == 0 {
				h.At(8, 11, meeting.NominationsClosed{Election: "head"})
			}
			h.At(9, i, meeting.RoundOpened{ID: id, Election: "head", Reason: []string{"", "no deputy may act"}[i]},
				meeting.PapersIssued{Round: id, Issued: 5})
			for _, p := range []string{"10", "10", "01", "01", ".."} {
				h.At(9, i, meeting.PaperSealed{Round: id, Marks: h.ParseMarks(p)})
			}
			h.Declare(9, i, id, "")
		}
		return h
	}},
	{"An election by two-thirds of the votes cast", func(t *testing.T) *papertest.Meeting {
		return federationReadyToVote(t, func(s *meeting.Setup) {
			r := &s.Elections[0].Rule
			r.Base, r.Threshold, r.Strict = tally.Cast, tally.Fraction{Num: 2, Den: 3}, false
		}).EnterBallots(9, "r", "1100", "110.", "1010", "1000", "1000").Declare(9, 30, "r", "")
	}},
	{"Names with a number and with a comma", func(t *testing.T) *papertest.Meeting {
		return federationReadyToVote(t, func(s *meeting.Setup) {
			s.Units[0].Name, s.Units[1].Name = "Branch 1", "Leeds, York and Hull"
			s.Elections[0].Rule.Threshold, s.Elections[0].Rule.Strict = tally.Fraction{Num: 0, Den: 1}, false
		}).EnterBallots(9, "r", "1100", "1100", "1010").Declare(9, 30, "r", "")
	}},
	{"A ballot with votes in writing", func(t *testing.T) *papertest.Meeting {
		h := federationReadyToVote(t).At(8, 40, meeting.UnitsMarked{Units: []meeting.ID{"e"}, Status: meeting.Left}).
			At(9, 0, meeting.RoundOpened{ID: "r", Election: "flag", Written: 1},
				meeting.PapersIssued{Round: "r", Issued: 5})
		for range 5 {
			h.At(9, 10, meeting.PaperSealed{Round: "r", Marks: h.ParseMarks("1100")})
		}
		return h.Declare(9, 30, "r", "")
	}},
	{"Hands, with no member voting on itself", func(t *testing.T) *papertest.Meeting {
		h := federationReadyToVote(t, papertest.WithMethod(meeting.ShowOfHands, true)).
			At(9, 0, meeting.RoundOpened{ID: "r", Election: "flag"})
		return h.At(9, 5,
			papertest.TotalsEvent("r", tally.Votes{Agree: 4, Recused: 1, Computed: tally.Agree},
				tally.Votes{Agree: 3, Disagree: 1, Recused: 1},
				tally.Votes{Agree: 1, Disagree: 3, Recused: 1}, tally.Votes{Disagree: 3, None: 1, Recused: 1})).
			Declare(9, 30, "r", "")
	}},
	{"A roll call", func(t *testing.T) *papertest.Meeting {
		h := federationReadyToVote(t, papertest.WithMethod(meeting.RollCallVote, true), func(s *meeting.Setup) {
			s.Elections[0].Rule.Ties = meeting.Ways()
		}).
			At(9, 0, meeting.RoundOpened{ID: "r", Election: "flag"})
		return h.CastVote("r", "a", ".111").CastVote("r", "b", "1.00").CastVote("r", "b", "1.10").
			CastVote("r", "c", "11.0").
			Declare(9, 30, "r", "")
	}},
	{"A candidate unopposed, and one not agreed on", func(t *testing.T) *papertest.Meeting {
		h := papertest.FederationInSession(t, papertest.WithMethod(meeting.Consensus, false), func(s *meeting.Setup) {
			s.Elections[1].Rule.Method, s.Elections[1].Rule.Marks = meeting.Consensus, 0
		})
		for i, election := range []meeting.ID{"flag", "head"} {
			h.At(9, i,
				meeting.Nominated{Election: election, ID: "n-" + election, Unit: "a"},
				meeting.NominationsClosed{Election: election},
				meeting.RoundOpened{ID: "r-" + election, Election: election},
				meeting.ConsensusAsked{Round: "r-" + election, Agreed: i == 1}).
				Declare(9, i, "r-"+election, "")
		}
		return h
	}},
	{
		"A motion by hands, one vote short",
		motionScenario(meeting.ShowOfHands, func(h *papertest.Meeting) {
			h.At(9, 5, papertest.TotalsEvent("m", tally.Votes{Agree: 2, Disagree: 1, None: 2}))
		}),
	},
	{
		"A motion carried by all",
		motionScenario(meeting.ShowOfHands, func(h *papertest.Meeting) {
			h.At(9, 5, papertest.TotalsEvent("m", tally.Votes{Agree: 5}))
		}),
	},
	{"A motion by roll call", motionScenario(meeting.RollCallVote, func(h *papertest.Meeting) {
		h.CastVote("m", "a", "1").CastVote("m", "b", "1").CastVote("m", "c", "1").CastVote("m", "d", "0")
	})},
	{"A motion by secret ballot", motionScenario(meeting.SecretPapers, func(h *papertest.Meeting) {
		h.At(9, 5, meeting.PapersIssued{Round: "m", Issued: 5})
		for _, p := range []string{"1", "1", "1", "0", "."} {
			h.At(9, 6, meeting.PaperSealed{Round: "m", Marks: h.ParseMarks(p)})
		}
	})},
	{
		"A question, not a motion",
		func(t *testing.T) *papertest.Meeting {
			return papertest.FederationInSession(t).VoteByHands(9, 0, "m", "Should the office be moved?", 4, 1)
		},
	},
	{
		"A motion agreed without a vote",
		motionScenario(meeting.Consensus, func(h *papertest.Meeting) {
			h.At(9, 5, meeting.ConsensusAsked{Round: "m", Agreed: true})
		}),
	},
	{
		"A motion not agreed",
		motionScenario(meeting.Consensus,
			func(h *papertest.Meeting) { h.At(9, 5, meeting.ConsensusAsked{Round: "m"}) }),
	},
	{"A motion whose result is void", func(t *testing.T) *papertest.Meeting {
		return motionScenario(meeting.ShowOfHands, func(h *papertest.Meeting) {
			h.At(9, 5, papertest.TotalsEvent("m", tally.Votes{Agree: 3, Disagree: 2}))
		})(t).
			At(9, 20, meeting.RoundVoided{Round: "m", Reason: "miscounted"})
	}},
	{"A motion without a vote against it", func(t *testing.T) *papertest.Meeting {
		return papertest.FederationInSession(t).MoveMotion(9, 0, "m", "That the fee be raised",
			meeting.Motion{Mover: "Region A", Seconder: "Region B"}).
			CountHands(9, 5, "m", 4, 0, 1)
	}},
	{
		"A motion carried by hands that nobody counted",
		motionScenario(meeting.ShowOfHands, func(h *papertest.Meeting) {
			h.At(9, 5, meeting.ConsensusAsked{Round: "m", Agreed: true})
		}),
	},
	{"A motion amended", func(t *testing.T) *papertest.Meeting {
		return papertest.FederationInSession(t).MoveMotion(9, 0, "m", "That the fee be raised in May",
			meeting.Motion{Mover: "Region A"}).
			MoveMotion(9, 1, "a1", "to replace “May” with “June”", meeting.Motion{
				Mover: "Region B", Seconder: "Region C", Amends: "m", Reads: "That the fee be raised in June",
			}).
			CountHands(9, 2, "a1", 3, 2, 0).
			MoveMotion(9, 3, "a2", "to insert “whole” after “the”", meeting.Motion{
				Seconder: "Region C", Amends: "m", Reads: "That the whole fee be raised in June",
			}).
			CountHands(9, 4, "a2", 2, 3, 0).
			MoveMotion(9, 5, "a3", "to delete “in June”", meeting.Motion{Amends: "m", Reads: "That the fee be raised"}).
			At(9, 6, meeting.MotionLeft{Round: "a3", State: meeting.Dropped}).
			CountHands(9, 7, "m", 4, 1, 0)
	}},
	{"An amendment lost, and the motion", func(t *testing.T) *papertest.Meeting {
		return papertest.FederationInSession(t).MoveMotion(9, 0, "m", "That the fee be raised", meeting.Motion{}).
			MoveMotion(9, 1, "a1", "to insert “whole” after “the”",
				meeting.Motion{Amends: "m", Reads: "That the whole fee be raised"}).
			CountHands(9, 2, "a1", 1, 4, 0).CountHands(9, 3, "m", 2, 3, 0)
	}},
	{"A casting vote for a motion, and one against", func(t *testing.T) *papertest.Meeting {
		h := papertest.FederationInSession(t)
		for i, id := range []meeting.ID{"m1", "m2"} {
			h.MoveMotion(9, i, id, []string{"That the fee be raised", "That the office be moved"}[i], meeting.Motion{}).
				At(9, i, papertest.TotalsEvent(id, tally.Votes{Agree: 2, Disagree: 2, None: 1}),
					meeting.CastingVoteGiven{Round: id, Agreed: i == 0}).
				Declare(9, i, id, "")
		}
		return h
	}},
	{"Motions withdrawn and put off", func(t *testing.T) *papertest.Meeting {
		h := papertest.FederationInSession(t)
		for i, b := range []meeting.MotionLeft{
			{Round: "m0", State: meeting.Dropped},
			{Round: "m1", State: meeting.PutOff, Until: "5 May"},
			{Round: "m2", State: meeting.PutOff},
		} {
			h.MoveMotion(9, i, b.Round, "That the fee be raised", meeting.Motion{Mover: "Region A"}).At(9, i, b)
		}
		return h
	}},
	{"Motions that were put off taken up again", func(t *testing.T) *papertest.Meeting {
		const fee, office = "That the fee be raised", "That the office be moved in May"
		h := papertest.FederationInSession(t, func(s *meeting.Setup) {
			for i, it := range s.Items {
				if motion := map[meeting.ID]string{"vote": fee, "talk": office}[it.ID]; motion != "" {
					s.Items[i].Name = "Postponed motion: “" + motion + "”"
				}
			}
		})
		return h.MoveMotion(9, 0, "m1", fee, meeting.Motion{}).CountHands(9, 1, "m1", 3, 1, 0).
			At(9, 5, meeting.ItemBegun{Item: "talk"}).
			MoveMotion(9, 6, "m2", office, meeting.Motion{}).
			MoveMotion(9, 7, "m3", "to replace “May” with “June”",
				meeting.Motion{Amends: "m2", Reads: "That the office be moved in June"}).
			CountHands(9, 8, "m3", 4, 1, 0).CountHands(9, 9, "m2", 1, 4, 0)
	}},
	{"Fewer candidates than seats", func(t *testing.T) *papertest.Meeting {
		return papertest.FederationInSession(t, func(s *meeting.Setup) {
			s.Elections[0].Office = meeting.DeputyOffice
		}).
			At(9, 0, meeting.Nominated{Election: "flag", ID: "n", Unit: "a"},
				meeting.NominationsClosed{Election: "flag"}, meeting.UnopposedDeclared{ID: "r", Election: "flag"})
	}},
	{"A motion under way", func(t *testing.T) *papertest.Meeting {
		rule := meeting.MotionRule()
		return papertest.FederationInSession(t).At(9, 0,
			meeting.RoundOpened{ID: "m", Question: "That the fee be raised", Rule: &rule})
	}},
	{"A roll call under way", func(t *testing.T) *papertest.Meeting {
		rule := meeting.MotionRule()
		rule.Method = meeting.RollCallVote
		return papertest.FederationInSession(t).At(9, 0,
			meeting.RoundOpened{ID: "m", Question: "That the fee be raised", Rule: &rule})
	}},
	{"Decisions in words, one of them withdrawn", func(t *testing.T) *papertest.Meeting {
		return papertest.FederationInSession(t).
			At(9, 0, meeting.DecisionMade{ID: "d1", Text: "The Secretary was thanked"},
				meeting.DecisionMade{ID: "d2", Text: "That a library be opened"}).
			At(9, 5, meeting.DecisionStruck{Decision: "d2", Reason: "it was only discussed"})
	}},
	{"Appointments announced twice", func(t *testing.T) *papertest.Meeting {
		heads := meeting.Heads{
			ID:   "h1",
			Year: 2027,
			Head: meeting.Person{Honorific: "Ms", Name: "Ann Lee", Office: "Director of Region A"},
		}
		h := papertest.FederationInSession(t).At(9, 0, meeting.HeadsAnnounced{Heads: heads})
		heads.ID, heads.Number, heads.Date, heads.Signer = "h2", "12", "3 May 2026", "the Minister"
		heads.Deputies = []meeting.Person{{Honorific: "Mr", Name: "Tim Day"}}
		return h.At(9, 5, meeting.HeadsAnnounced{Heads: heads})
	}},
	{"Members who come and go", func(t *testing.T) *papertest.Meeting {
		return papertest.FederationInSession(t).
			At(9, 0, meeting.UnitsMarked{Units: []meeting.ID{"c"}, Status: meeting.Left}).
			At(9, 30, meeting.UnitsMarked{Units: []meeting.ID{"c"}, Status: meeting.Present},
				meeting.ItemSkipped{Item: "talk", Reason: "the reports were sent out"}).
			At(10, 0, meeting.Closed{Draft: true})
	}},
}

// TestMinutes_EnglishVotesGolden checks the minutes and tellers' documents of
// every scenario, and the American wording of motions.
func TestMinutes_EnglishVotesGolden(t *testing.T) {
	t.Parallel()
	var minutes, reports strings.Builder
	for _, v := range voteScenarios {
		h := v.run(t)
		m := h.M
		body := papertest.BodyLines(paper.Minutes(m))
		items := slices.IndexFunc(body, func(s string) bool { return strings.HasPrefix(s, "## 6") })
		minutes.WriteString("=== " + v.name + "\n" + strings.Join(body[items+1:], "\n") + "\n")
		for _, d := range m.Decisions {
			minutes.WriteString("on screen: " + votes.DecisionText(m, d) + "\n")
		}
		for _, d := range append(paper.Counts(m), paper.KindNamed("log").Build(m)...) {
			body := papertest.BodyLines(d)
			if record := body[len(body)-1]; strings.HasPrefix(record, "Made from") {
				if !slices.Contains(body, "# Second count") {
					continue
				}
				body = body[:len(body)-1] // the fingerprint changes with the record format
			}
			reports.WriteString("=== " + v.name + "\n" + strings.Join(body, "\n") + "\n")
		}
		h.ReplayAsAmerican()
		if len(m.Rounds) > 0 && m.Rounds[0].IsMotion() {
			body := papertest.BodyLines(paper.Minutes(m))
			minutes.WriteString("in the United States:\n" + strings.Join(body[items+1:len(body)-1], "\n") + "\n")
		}
	}
	papertest.CheckGoldenText(t, "english/votes", minutes.String())
	papertest.CheckGoldenText(t, "english/tellers-reports", reports.String())
}

func TestMinutes_KeepsWordingOfMotion(t *testing.T) {
	h := papertest.FederationInSession(t)
	h.AfterEvent = nil
	for i, c := range []struct{ moved, want string }{
		{"that the accounts be approved.", "RESOLVED: That the accounts be approved. Carried, 3 for, 1 against."},
		{
			"That the 2 officer(s) concerned be thanked",
			"RESOLVED: That the 2 officer(s) concerned be thanked. Carried, 3 for, 1 against.",
		},
		{"“That the rules be adopted.”", "RESOLVED: “That the rules be adopted.” Carried, 3 for, 1 against."},
	} {
		h.VoteByHands(9, i, meeting.ID(fmt.Sprint("m", i)), c.moved, 3, 1)
		want := fmt.Sprintf("%s Present at 9.0%d am: 5 of 5 members.", c.want, i)
		if got := papertest.BodyLines(paper.Minutes(h.M)); !slices.Contains(got, want) {
			t.Errorf("%q: %q", c.moved, got)
		}
	}
}

func TestMinutes_WithoutQuorum(t *testing.T) {
	h := papertest.NewFederation(t, func(s *meeting.Setup) {
		s.Items = s.Items[:2]
		for _, id := range []meeting.ID{"x", "y"} {
			s.Officers = append(s.Officers, meeting.Officer{
				ID: id, Role: meeting.Chair, Person: meeting.Person{Name: "Chair " + strings.ToUpper(string(id))},
			})
		}
	})
	papertest.CheckGolden(t, "english/minutes-before-the-meeting", paper.Minutes(h.M))
	papertest.CheckGolden(t, "english/ballot-paper-without-names", paper.Ballots(papertest.NewFederation(t).M)[0])
	h.At(7, 55, meeting.UnitsMarked{Units: []meeting.ID{"a", "b"}, Status: meeting.Present},
		meeting.UnitsMarked{Units: []meeting.ID{"c"}, Status: meeting.Absent}).
		At(8, 0, meeting.ItemBegun{Item: "roll"}).
		At(8, 20, meeting.ItemFinished{Item: "roll"}, meeting.ItemSkipped{Item: "past"}, meeting.Closed{Draft: true})
	papertest.CheckGolden(t, "english/minutes-without-a-quorum", paper.Minutes(h.M))
}

func TestRunSheet_CueForEveryItemType(t *testing.T) {
	h := papertest.NewFederation(t, func(s *meeting.Setup) {
		s.Items = nil
		for _, itemType := range meeting.ItemTypes() {
			s.Items = append(s.Items, meeting.NewItem{
				ID: meeting.ID(itemType), Name: "Item on " + string(itemType), Type: itemType, Who: "Ms Ann Smith",
				Minutes: 5,
			})
		}
		s.Items = append(s.Items, meeting.NewItem{
			ID: "moved", Name: "Postponed motion: “That the rules be adopted”", Type: meeting.Other, Minutes: 5,
		}, meeting.NewItem{ID: "voted", Name: "Approval of the scores", Type: meeting.Scores, Minutes: 5})
	})
	papertest.CheckGolden(t, "english/agenda-of-every-item", paper.KindNamed("programme").Build(h.M)[0])
	cue := notices.Cue(h.M, due.Step{Item: h.M.Item("voted")})
	papertest.CheckGoldenText(t, "english/cue-before-voting-on-scores", cue+"\n")
	d := paper.KindNamed("runsheet").Build(h.M)[0]
	papertest.CheckGolden(t, "english/running-order-of-every-item", d)
	timetable, _ := d.Body[len(d.Body)-1].(document.Table)
	d.Body = []document.Block{*timetable.Data}
	papertest.CheckGoldenText(t, "english/running-order-as-spreadsheet", papertest.DumpDocument(d))
}

func TestCue_StepsWithinItems(t *testing.T) {
	h := papertest.FederationInSession(t)
	for i, who := range []string{"Ms Ann Smith", "Mr Sam Fox"} {
		h.At(9, 0, meeting.SpeechQueued{ID: meeting.ID(fmt.Sprint("s", i)), Speaker: who})
	}
	h.VoteByHands(9, 1, "m", "That the accounts be approved", 3, 1)
	var cues strings.Builder
	for _, step := range []due.Step{
		{Duty: due.InviteSpeaker, Speech: h.M.Speeches[0]},
		{Duty: due.DeclareResult, Round: h.M.Rounds[0]},
		{Duty: due.CloseMeeting},
		{Duty: due.CountVotes},
	} {
		cues.WriteString(string(step.Duty) + ": " + notices.Cue(h.M, step) + "\n")
	}
	opening := meeting.Item{Name: "Welcome", Type: meeting.Opening}
	cues.WriteString("opening: " + notices.Cue(h.M, due.Step{Item: &opening}) + "\n")
	papertest.CheckGoldenText(t, "english/cues", cues.String())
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
