package voting_test

import (
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// wantInDialog checks that the screen shows a sentence, however a dialog wraps it.
func wantInDialog(s *story.Story, want string) {
	s.T.Helper()
	var words []string
	for line := range strings.Lines(s.Screen()) {
		if cells := strings.Split(line, "│"); len(cells) > 2 {
			words = append(words, strings.Fields(cells[len(cells)-2])...)
		}
	}
	s.Assert(strings.Contains(strings.Join(words, " "), want), "no dialog says %q:\n%s", want, s.Screen())
}

func TestInstructions_AreCheckedHoweverTheVoteIsCounted(t *testing.T) {
	t.Parallel()
	const (
		secret    = "The votes counted departed from the proxy instructions."
		uncounted = "the result goes against some of the proxy instructions (20 against)."
	)
	type events = []meeting.Body
	issue := meeting.PapersIssued{Round: "r1", Issued: 4}
	issueCards := meeting.PapersIssued{Round: "r1", Issued: 3, Votes: 80}
	papers := func(marks ...string) (entered events) {
		for _, m := range marks {
			entered = append(entered, meeting.PaperSealed{Round: "r1", Marks: story.Marks(m)})
		}
		return entered
	}
	card := func(number meeting.CardNumber, votes meeting.Votes, marks string) meeting.Body {
		return meeting.PaperSealed{
			Round: "r1", Marks: story.Marks(marks), Card: number, Votes: votes,
		}
	}
	answers := func(marks ...string) (given events) {
		for i, m := range marks {
			given = append(given, meeting.VoteCast{Round: "r1", Unit: story.MemberID(i + 1), Marks: story.Marks(m)})
		}
		return given
	}
	polled := func(s meeting.Split) events {
		return events{
			meeting.CardVoted{Round: "r1", Candidate: "r1", Card: 1, Split: s},
			meeting.RemainingVotesAssigned{Round: "r1", Candidate: "r1", Side: tally.Disagree},
		}
	}
	pollTotals := func(against meeting.Votes) events {
		s := meeting.Split{For: 80 - against, Against: against}
		return events{meeting.PollTotalled{Round: "r1", Candidate: "r1", Split: s}}
	}
	agreed := func(yes bool) events { return events{meeting.ConsensusAsked{Round: "r1", Agreed: yes}} }
	combined := storytest.RoofMotion(meeting.SecretPapers, true)
	second := storytest.RoofMotion(meeting.SecretPapers, true)
	second.ID, second.Question = "r2", "That the lift be replaced"
	combined.With = []meeting.RoundOpened{second}

	for _, c := range []struct {
		name           string
		open           events
		obeys, departs events
		private, want  string // the details for the secretary alone, and the remark
	}{
		{
			"hands",
			events{storytest.RoofMotion(meeting.ShowOfHands, false)},
			events{storytest.ForAndAgainst(3, 1)},
			events{storytest.ForAndAgainst(4, 0)},
			"", "The hands counted did not reflect the proxy instructions (1 against).",
		},
		{
			"hands judged",
			events{storytest.RoofMotion(meeting.ShowOfHands, false)},
			agreed(false), agreed(true),
			"", uncounted,
		},
		{
			"consensus",
			events{storytest.RoofMotion(meeting.Consensus, false)},
			agreed(false), agreed(true), "",
			uncounted,
		},
		{
			"roll call",
			events{storytest.RoofMotion(meeting.RollCallVote, false)},
			answers("a", "a", "a", "d"), answers("a", "a", "d", "a"),
			"", "The vote of Owner 4 departed from its proxy instructions (1 against). It was recorded as: 1 for.",
		},
		{
			"poll",
			events{storytest.RoofMotion(meeting.ShowOfHands, true)},
			polled(meeting.Split{For: 20, Against: 20}), polled(meeting.Split{For: 40}),
			"", "Card 1 (Owner 1) departed from its proxy instructions (20 against). It was recorded as: 40 for.",
		},
		{
			"poll totals",
			events{storytest.RoofMotion(meeting.ShowOfHands, true)},
			pollTotals(20), pollTotals(19),
			"", "The tellers' totals departed from the proxy instructions (20 against).",
		},
		{
			"secret totals",
			events{storytest.RoofMotion(meeting.SecretTotals, false), issue},
			events{storytest.ForAndAgainst(3, 1)},
			events{storytest.ForAndAgainst(4, 0)},
			"Instructed: 1 against.", secret,
		},
		{
			"secret papers",
			events{storytest.RoofMotion(meeting.SecretPapers, false), issue},
			papers("a", "a", "d", "a"), papers("a", "a", "a", "a"), "Instructed: 1 against.", secret,
		},
		{
			"papers by card",
			events{storytest.RoofMotion(meeting.SecretPapers, true), issueCards, card(2, 20, "d"), card(3, 20, "a")},
			events{card(1, 40, "d")},
			events{card(1, 40, "a")},
			"card 1 (Owner 1) differs", secret,
		},
		{
			"combined paper",
			events{combined, issueCards, card(2, 20, "aa"), card(3, 20, "aa")},
			events{card(1, 40, "dd")},
			events{card(1, 40, "ad")},
			"card 1 (Owner 1) differs", secret,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			s := story.OpenIn(t, lang.English, append(storytest.OwnersWithWholeProxy(c.open...), c.obeys...))
			s.Press("f4").Want("Declare the result?")
			s.Assert(!strings.Contains(s.Screen(), "nstruct"), "a needless warning:\n%s", s.Screen())

			s = story.OpenIn(t, lang.English, append(storytest.OwnersWithWholeProxy(c.open...), c.departs...))
			s.Press("f4")
			wantInDialog(s, c.want)
			wantInDialog(s, c.private)
			s.Declare()
			storytest.WantInBothMinutes(s, c.want)
			for _, d := range append(paper.Counts(s.M()), paper.KindNamed("full-record").Build(s.M())...) {
				storytest.WantInDocument(t, d, c.want)
				tellsHow := strings.Contains(export.Text(d), "proxy instructions (")
				s.Assert(tellsHow == (c.want != secret), "%s reads\n%s", d.Name, export.Text(d))
			}
		})
	}
	t.Run("stated result", func(t *testing.T) {
		t.Parallel()
		s := story.OpenIn(t, lang.English,
			storytest.OwnersWithWholeProxy(storytest.RoofMotion(meeting.ShowOfHands, false)))
		s.Show(ui.VoteScreen).Press("enter").Find("result without")
		s.WantNoEvents(func() { s.Press("=", "enter") })
		wantInDialog(s, uncounted)
		s.Press("enter")
		storytest.WantInBothMinutes(s, uncounted)
	})
}

func TestInstructions_HandsThatWereNotCountedMayBeAgainst(t *testing.T) {
	t.Parallel()
	hands := storytest.ForAndAgainst(3, 1)
	hands.Totals.Names[0] = tally.Votes{Agree: 3, Uncounted: 1}
	m := story.OpenIn(t, lang.English,
		storytest.OwnersWithWholeProxy(storytest.RoofMotion(meeting.ShowOfHands, false), hands)).M()
	if check := m.CheckInstructions(m.Round("r1")); check.Unmet || check.Instructed.Against != 1 {
		t.Errorf("%+v", check)
	}
}

func TestInstructions_SayThatMotionWasAmended(t *testing.T) {
	t.Parallel()
	const want = "The motion was amended after the proxy instructions had been given."
	amendment := meeting.ResultStated{
		ID: "a1", Question: "Add “with slate”",
		Amends: "r1", Reads: storytest.Roof + " with slate",
		Word: meeting.WordCarried,
	}
	s := story.OpenIn(t, lang.English,
		storytest.OwnersWithWholeProxy(storytest.RoofMotion(meeting.ShowOfHands, true), amendment,
			meeting.RemainingVotesAssigned{Round: "r1", Candidate: "r1", Side: tally.Agree}))
	s.Press("f4")
	wantInDialog(s, want)
	s.Declare()
	storytest.WantInBothMinutes(s, want)
}

func TestPile_WarnsOfCardWithOtherInstructions(t *testing.T) {
	t.Parallel()
	bodies := storytest.OwnersWithWholeProxy(storytest.RoofMotion(meeting.SecretPapers, true),
		meeting.PapersIssued{Round: "r1", Issued: 3, Votes: 80})
	s := story.OpenIn(t, lang.English, bodies)
	s.Show(ui.VoteScreen).Press("enter", "ctrl+a", "ctrl+s")
	wantInDialog(s, "Card 1 (Owner 1) has other proxy instructions on “"+storytest.Roof+"”: 20 against.")
	s.Press("esc", "ctrl+a", "1", "ctrl+s").Want("2 ballot papers")
	s.Assert(!strings.Contains(s.Screen(), "nstruct"), "a needless warning:\n%s", s.Screen())
}
