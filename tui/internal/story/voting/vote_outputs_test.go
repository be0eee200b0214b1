package voting_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/awards"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// An outputTour records a meeting, and collects everything that the program shows
// and writes about it.
type outputTour struct {
	*story.Story
	lang    lang.Lang
	outputs map[string]string // by the name of the screen or document
}

// newOutputTour begins a meeting of six people. The first four are present.
func newOutputTour(t *testing.T, l lang.Lang) *outputTour {
	t.Helper()
	begun := story.WithSetup(story.Begun(6, 4), func(s *meeting.Setup) {
		s.Elections, s.Info.Settings.Persons, s.Info.Quorum = nil, true, tally.Fraction{Num: 1, Den: 2}
		if l == lang.English {
			s.Info.Locale = meeting.Locale{Language: meeting.Britain}
		}
		for i, name := range []string{"Alma", "Boris", "Cleo", "Dev", "Edda", "Finn"} {
			s.Units[i].Name, s.Units[i].Representative = name, meeting.Person{}
		}
	})
	return &outputTour{Story: story.OpenIn(t, l, begun), lang: l, outputs: map[string]string{}}
}

func (o *outputTour) record(bodies ...meeting.Body) {
	o.T.Helper()
	o.Backend.Record(o.T, story.MeetingID, o.Clock, bodies...)
}

// look collects the room view and the screens with the given keys.
func (o *outputTour) look(when string, keys ...string) {
	o.Restart(func(options *tui.Options) { options.Lang = o.lang })
	if o.App.Controls().IsInEditor() {
		o.Press("esc")
	}
	o.Resize(120, 36)
	picture, _ := o.App.RoomPicture()
	o.outputs[when+": room view"] = picture.String()
	o.collect(when, keys...)
}

// collect presses each key, and collects the screen that it leads to.
func (o *outputTour) collect(when string, keys ...string) {
	for _, key := range keys {
		o.outputs[when] += o.Press(key).Screen() + "\n"
	}
}

// declare declares the result of a vote, and looks at it before and afterwards.
func (o *outputTour) declare(round meeting.ID) {
	o.T.Helper()
	o.look(string(round)+" counted", "tab", story.Show(ui.VoteScreen))
	for range o.M().Rounds {
		if !strings.Contains(o.LineWith("▸"), "•") { // the cursor is not on the open vote
			o.Press("down")
		}
	}
	for _, key := range []string{"enter", "ctrl+r", "enter"} {
		if o.App.Controls().Dialog() == nil { // stop at the question
			o.collect(string(round)+" counted", key)
		}
	}
	m := o.M()
	declared, err := m.Declare(m.Round(round), "")
	o.Assert(err == nil, "counting %s: %v", round, err)
	o.record(declared)
	o.look(string(round)+" declared", story.Show(ui.NominationsScreen), story.Show(ui.VoteScreen))
}

// openElection opens a vote on the first three members. The vote has the ID id,
// and its candidates have that ID followed by 1, 2 and 3.
func (o *outputTour) openElection(id meeting.ID, office meeting.Office, rule meeting.Rule) {
	o.T.Helper()
	election := "t-" + id
	o.record(meeting.ElectionAdded{
		ID: election, Name: "Prize " + string(id), Office: office, Rule: rule,
	})
	for i := 1; i <= 3; i++ {
		nominee := meeting.NewNominee{ID: meeting.ID(fmt.Sprint(id, i)), Unit: story.MemberID(i)}
		o.record(meeting.Nominated{Election: election, NewNominee: nominee})
	}
	o.record(meeting.NominationsClosed{Election: election}, meeting.RoundOpened{ID: id, Election: election})
}

// finish closes the meeting, and collects its history and all its documents.
// It also checks that the record is valid, and that a next meeting can follow it.
func (o *outputTour) finish() {
	o.record(meeting.MinutesStyleSet{Style: meeting.ConciseMinutes}, meeting.Closed{})
	o.look("closed", story.Show(ui.AgendaScreen), story.Show(ui.AttendanceScreen),
		story.Show(ui.DecisionsScreen), story.Show(ui.MinutesScreen))
	m := o.M()
	o.Press("f3").Resize(200, 18)
	o.collect("history", slices.Repeat([]string{"down"}, int(m.Head().Seq))...)
	o.outputs["summary"] = export.Text(awards.Summary(o.lang, awards.ProposedBy(story.MeetingID, m)))
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(m) {
			o.outputs[kind.Name] += export.Text(d)
		}
	}
	events, _ := o.Backend.Events(story.MeetingID)
	_, err := archive.Verify(story.MeetingID, events)
	o.Assert(err == nil, "verifying the record: %v", err)
	_, err = fixture.NextMeeting(m, o.Backend.NewID)
	o.Assert(err == nil, "preparing the next meeting: %v", err)
}

// holdWeightedVotes holds a vote of every type that can be weighted. Every
// number of votes is between 10 and 999, and has two decimals.
func (o *outputTour) holdWeightedVotes() {
	weighted := meeting.VotesWeighted{Measure: meeting.FloorArea, QuorumInVotes: true}
	for i, hundredths := range []meeting.Stake{10261, 6833, 3428, 4567, 2107, 1358} {
		stake := meeting.MemberStake{Unit: story.MemberID(i + 1), Stake: hundredths * meeting.WholeStake / 100}
		weighted.Stakes = append(weighted.Stakes, stake)
	}
	o.record(weighted, meeting.HoldingGiven{
		ID: "proxy", Route: meeting.ByProxy, People: 1, Votes: 1,
		Principal: meeting.Party{Unit: story.MemberID(5)}, Holder: meeting.Party{Unit: story.MemberID(4)},
	})
	o.look("roll call", story.Show(ui.AgendaScreen), story.Show(ui.AttendanceScreen))
	o.record(meeting.ItemBegun{Item: story.ItemID(4)})
	cards := []meeting.Votes{10261, 6833, 3428, 6674}
	rule := func(method meeting.Method, seats int) meeting.Rule {
		r := meeting.Rule{Method: method, Rule: tally.Default(tally.Voters)}
		r.Weighted, r.Quota = true, seats
		return r
	}
	motion := func(id meeting.ID, method meeting.Method) meeting.RoundOpened {
		return meeting.RoundOpened{
			ID: id, Question: "That plan " + string(id) + " be agreed", Rule: new(rule(method, 0)),
		}
	}
	issue := func(id meeting.ID) { o.record(meeting.PapersIssued{Round: id, Issued: 4, Votes: 27196}) }
	enter := func(id meeting.ID, papers ...string) {
		issue(id)
		for i, marks := range papers {
			votes := meeting.PaperVotes{Card: meeting.CardNumber(i + 1), Votes: cards[i]}
			o.record(meeting.PaperSealed{Round: id, Marks: story.Marks(marks), PaperVotes: votes})
		}
	}
	poll := func(id, candidate meeting.ID, answers string) {
		for i, answer := range answers {
			split := map[rune]meeting.Split{'a': {For: cards[i]}, 'd': {Against: cards[i]}, '-': {Abstain: cards[i]}}
			o.record(meeting.CardVoted{
				Round: id, Candidate: candidate, Card: meeting.CardNumber(i + 1), Split: split[answer],
			})
		}
	}

	o.record(motion("poll", meeting.ShowOfHands))
	poll("poll", "poll", "aa-d")
	o.declare("poll")
	o.record(motion("unanimous", meeting.RollCallVote))
	poll("unanimous", "unanimous", "aaaa")
	o.declare("unanimous")
	even := motion("casting", meeting.ShowOfHands)
	even.Rule.Base, even.Rule.Ties = tally.Cast, []meeting.Way{meeting.ChairWay}
	o.record(even)
	poll("casting", "casting", "add-")
	o.record(meeting.CastingVoteGiven{Round: "casting", Agreed: true})
	o.declare("casting")
	o.record(motion("voided", meeting.ShowOfHands))
	poll("voided", "voided", "ad-d")
	o.declare("voided")
	o.record(meeting.RoundVoided{Round: "voided", Reason: "miscounted"}, motion("secret", meeting.SecretPapers))
	enter("secret", "a", "d", "b", "a")
	o.declare("secret")
	combined := motion("first", meeting.SecretPapers)
	combined.With = []meeting.RoundOpened{motion("second", meeting.SecretPapers)}
	o.record(combined)
	enter("first", "ad", "ad", "db", "-a")
	o.declare("first")
	o.declare("second")

	o.openElection("award", meeting.Award, rule(meeting.SecretPapers, 2))
	enter("award", "aad", "ada", "daa", "aa-")
	o.declare("award")

	striking := rule(meeting.SecretPapers, 2)
	striking.Strike = true
	o.openElection("strike", meeting.Award, striking)
	enter("strike", "--d", "-d-", "d--", "--d")
	o.declare("strike")

	o.openElection("tie", meeting.Award, rule(meeting.SecretPapers, 1))
	enter("tie", "a--", "-a-", "-a-", "aa-")
	o.declare("tie")
	o.record(meeting.RoundOpened{ID: "run-off", Election: "t-tie", Reason: "a tie"})
	enter("run-off", "a-", "-a", "-a", "aa")
	o.declare("run-off")
	o.record(meeting.RoundSettled{
		ID: "lot", Round: "run-off", Way: meeting.Lot, Chosen: []meeting.ID{"tie2"}, Reason: "agreed", Witnesses: "Dev",
	})
	o.look("settled", story.Show(ui.VoteScreen))

	o.openElection("open", meeting.DeputyOffice, rule(meeting.ShowOfHands, 1))
	poll("open", "open1", "aaad")
	poll("open", "open2", "aad-")
	poll("open", "open3", "ddaa")
	o.declare("open")
	o.record(meeting.SeatDeclined{Round: "open", Nominee: "open1", Then: meeting.NextInVotes})
	o.look("declined", story.Show(ui.VoteScreen))

	o.openElection("totals", meeting.Award, rule(meeting.SecretTotals, 2))
	issue("totals")
	o.record(meeting.TotalsEntered{Round: "totals", Totals: tally.Totals{
		Returned: 4, Valid: 3, Invalid: 1, Votes: &tally.WeightTotals{Returned: 27196, Valid: 23768, Invalid: 3428},
		Names: []tally.Votes{{Agree: 17094, Disagree: 6674}, {Agree: 10261, None: 13507}, {Agree: 6674, None: 17094}},
	}})
	o.declare("totals")

	cumulative := o.preset("Cumulative voting", 2)
	cumulative.Weighted = true
	o.openElection("board", meeting.Award, cumulative)
	issue("board")
	for i, amounts := range [][]meeting.Votes{{20522, 0, 0}, {0, 6833, 3311}, {0, 9999, 0}, {1111, 0, 12237}} {
		votes := meeting.PaperVotes{Card: meeting.CardNumber(i + 1), Votes: cards[i], Amounts: amounts}
		o.record(meeting.PaperSealed{Round: "board", Marks: story.Marks("---"), PaperVotes: votes})
	}
	o.record(meeting.RecountBegun{Round: "board", Teller: "Finn"})
	for i, amounts := range [][]meeting.Votes{{20522, 0, 0}, {0, 6833, 3311}, {0, 9999, 0}, {2222, 0, 11126}} {
		votes := meeting.PaperVotes{Card: meeting.CardNumber(i + 1), Votes: cards[i], Amounts: amounts}
		o.record(meeting.PaperRecounted{Round: "board", Marks: story.Marks("---"), PaperVotes: votes})
	}
	o.record(meeting.RecountEnded{Round: "board"})
	o.look("recounted", story.Show(ui.VoteScreen), "f4", "enter")
	o.record(meeting.DifferenceSettled{
		Round: "board", Paper: 4, Marks: story.Marks("---"), Reason: "read again",
		Card: 4, Votes: cards[3], Amounts: []meeting.Votes{2222, 0, 11126},
	})
	o.declare("board")

	o.record(meeting.ItemBegun{Item: story.ItemID(3)},
		meeting.InterestDeclared{Unit: story.MemberID(3), Item: story.ItemID(3)},
		motion("interest", meeting.ShowOfHands),
		meeting.PollTotalled{
			Round: "interest", Candidate: "interest", Against: 6833, Rest: tally.Agree,
		},
		meeting.ConflictedVotesCounted{
			Round: "interest",
			Held:  3428, For: 3428,
		})
	o.declare("interest")
	hands := motion("hands", meeting.ShowOfHands)
	hands.Rule.Weighted = false
	o.record(meeting.ItemBegun{Item: story.ItemID(2)}, hands,
		meeting.TotalsEntered{Round: "hands", Totals: tally.Totals{
			Returned: 5, Valid: 5, Names: []tally.Votes{{Agree: 2, Disagree: 3}},
		}}, meeting.PollDemanded{Round: "hands", By: "Alma"})
	poll("hands", "hands", "aadd")
	o.declare("hands")
	o.record(motion("inquorate", meeting.ShowOfHands))
	poll("inquorate", "inquorate", "aadd")
	o.record(meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(1), story.MemberID(2)}, Status: meeting.Left})
	o.declare("inquorate")
	o.look("no quorum", story.Show(ui.AttendanceScreen), "f4")
}

// preset returns the ready-made rule with the given English name.
func (o *outputTour) preset(name string, seats int) meeting.Rule {
	i := slices.IndexFunc(ballot.Presets(lang.English), func(p ballot.Preset) bool { return p.Name == name })
	rule := meeting.BallotTypeRulePresets(o.lang)[i].Rule
	rule.Quota = seats
	return rule
}

// holdNumberedBallot holds a vote whose papers have a level or a rank for each
// name.
func (o *outputTour) holdNumberedBallot(id meeting.ID, office meeting.Office, rule meeting.Rule, papers ...string) {
	o.openElection(id, office, rule)
	o.record(meeting.PapersIssued{Round: id, Issued: len(papers)})
	for _, digits := range papers {
		marks := make(tally.Marks, len(digits))
		for i, digit := range digits {
			if digit != '.' {
				marks[i] = tally.MarkForGradeOrRank(int(digit - '0'))
			}
		}
		o.record(meeting.PaperSealed{Round: id, Marks: marks})
	}
	o.declare(id)
}

// wantNo fails the test for each line of an output that matches pattern. It ignores
// the years and fingerprints.
func (o *outputTour) wantNo(pattern string) {
	o.T.Helper()
	unwanted := regexp.MustCompile(pattern)
	harmless := regexp.MustCompile(`\b(2020|2021|[0-9a-f]{4}( [0-9a-f]{4})+)\b`)
	for name, output := range o.outputs {
		for line := range strings.Lines(output) {
			if found := unwanted.FindString(harmless.ReplaceAllString(line, "")); found != "" {
				o.T.Errorf("%s has %q: %s", name, found, strings.TrimSpace(line))
			}
		}
	}
}

func TestOutputs_SuitDecimalWeights(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	for _, l := range seeded.Sample([]lang.Lang{lang.Vietnamese, lang.English}) {
		t.Run(l.String(), func(t *testing.T) {
			t.Parallel()
			o := newOutputTour(t, l)
			o.holdWeightedVotes()
			o.finish()
			o.wantNo(`\b\d{4,}\b|\d[.,]\d{3}\b`) // 136.7 votes as 13670 or 13,670
			o.wantNo(`add up to the number of valid ballot papers|cộng lại phải bằng số phiếu hợp lệ`)
			o.wantNo(`; , `) // a motion without its text
			o.wantNo(`Prize board\t.*(at least 1|ít nhất 1)`)
		})
	}
}

func TestOutputs_SuitGradedAndRankedBallots(t *testing.T) {
	t.Parallel()
	for _, l := range seeded.Sample([]lang.Lang{lang.Vietnamese, lang.English}) {
		t.Run(l.String(), func(t *testing.T) {
			t.Parallel()
			o := newOutputTour(t, l)
			o.record(meeting.UnitsMarked{Units: []meeting.ID{"u5", "u6"}, Status: meeting.Present},
				meeting.ItemBegun{Item: story.ItemID(4)})
			o.holdNumberedBallot("grades", meeting.Award, o.preset("Grading in four levels", 0),
				"112", "112", "123", "113", "114", "224")
			o.holdNumberedBallot("trust", meeting.Award, o.preset("Confidence in three levels", 0),
				"113", "123", "123", "113", "12.", "222")
			o.holdNumberedBallot("points", meeting.Award, o.preset("Scores from 0 to 4", 0),
				"113", "123", "123", "113", "12.", "222")
			o.holdNumberedBallot("irv", meeting.HeadOffice, o.preset("Instant run-off", 1),
				"1..", "1..", "12.", ".1.", ".12", "2.1")
			o.holdNumberedBallot("stv", meeting.Award, o.preset("Scottish STV", 2),
				"1.2", "1.2", "1.2", "1.2", "1.2", ".1.")
			o.finish()
			o.wantNo(`in order of votes|từ cao xuống thấp`) // Cleo wins with no first choices
			o.wantNo(`Prize (grades|trust|points)[^│;]*(elected|chosen|được bầu|được chọn|[Đđ]ề nghị tặng)`)
		})
	}
}
