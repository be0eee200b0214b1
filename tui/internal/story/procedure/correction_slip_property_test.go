package procedure_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
	"thuky/meeting/tally/ranked"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// A countedVote is one way for twelve members to decide the vote "v".
type countedVote struct {
	name string
	open func(*storytest.Sitting)

	// count returns the entries by which the given number of members support the motion or the first
	// candidate. It always returns equally many.
	count func(supporters int) []meeting.Body
}

func countedVotes() []countedVote {
	const papers, totals = meeting.SecretPapers, meeting.SecretTotals
	const hands, rollCall = meeting.ShowOfHands, meeting.RollCallVote
	marks := story.Marks
	first, second, third := tally.MarkForGradeOrRank(1), tally.MarkForGradeOrRank(2), tally.MarkForGradeOrRank(3)
	by := func(method meeting.Method) func(*storytest.Sitting) {
		return electionWith(func(r *meeting.Rule) { r.Method = method })
	}
	onPaper := func(kind tally.PaperType) func(*storytest.Sitting) {
		return electionWith(func(r *meeting.Rule) {
			r.Rule = ballot.DefinitionNamed(kind).ConvertRuleToThisBallotType(lang.English, r.Rule)
		})
	}
	poll := func(h *storytest.Sitting) { motionBy(hands)(h); h.Record(meeting.PollDemanded{Round: "v"}) }
	confidence, _ := meeting.FindRule("Confidence in three levels", nil)

	return []countedVote{
		{"motion/hands", motionBy(hands), totalsFor(1)},
		{"motion/papers", motionBy(papers), papersMarked(marks("a"), marks("d"))},
		{"motion/totals", motionBy(totals), totalsFor(1)},
		{"motion/roll call", motionBy(rollCall), answersGiven(marks("a"), marks("d"))},
		{"motion/poll", poll, cardsVoted},
		{"election/hands", by(hands), totalsFor(2)},
		{"election/papers", by(papers), papersMarked(marks("ad"), marks("da"))},
		{"election/totals", by(totals), totalsFor(2)},
		{"election/roll call", by(rollCall), answersGiven(marks("ad"), marks("da"))},
		{"election/cumulative", onPaper(tally.Cumulative), votesDivided},
		{
			"election/ranked", onPaper(ranked.Paper),
			papersMarked(tally.Marks{first, second}, tally.Marks{second, first}),
		},
		{
			"confidence", electionWith(func(r *meeting.Rule) { *r = confidence.Rule }),
			papersMarked(tally.Marks{first, first}, tally.Marks{third, first}),
		},
	}
}

func motionBy(method meeting.Method) func(*storytest.Sitting) {
	return func(h *storytest.Sitting) {
		rule := meeting.MotionRule()
		rule.Method = method
		h.Record(meeting.RoundOpened{ID: "v", Question: "Wicks", Rule: &rule})
	}
}

func electionWith(change func(*meeting.Rule)) func(*storytest.Sitting) {
	return func(h *storytest.Sitting) {
		election := h.Election(1).NewElection
		change(&election.Rule)
		if !reflect.DeepEqual(election.Rule, h.Election(1).Rule) {
			h.Record(meeting.ElectionChanged{NewElection: election})
		}
		h.Nominate(1).Record(meeting.RoundOpened{ID: "v", Election: election.ID})
	}
}

// entryPerMember returns the entry of each of the twelve members, with the choice of their side.
func entryPerMember[T any](supporters int, yes, no T, entry func(member int, choice T) meeting.Body) []meeting.Body {
	var entries []meeting.Body
	for i, choice := range append(slices.Repeat([]T{yes}, supporters), slices.Repeat([]T{no}, 12-supporters)...) {
		entries = append(entries, entry(i+1, choice))
	}
	return entries
}

func totalsFor(candidates int) func(int) []meeting.Body {
	return func(n int) []meeting.Body {
		votes := []tally.Votes{{Agree: n, Disagree: 12 - n}, {Agree: 12 - n, Disagree: n}}
		totals := tally.Totals{Returned: 12, Valid: 12, Names: votes[:candidates]}
		return []meeting.Body{meeting.TotalsEntered{Round: "v", Totals: totals}}
	}
}

func papersMarked(yes, no tally.Marks) func(int) []meeting.Body {
	return func(n int) []meeting.Body {
		return entryPerMember(n, yes, no, func(_ int, marks tally.Marks) meeting.Body {
			return meeting.PaperSealed{Round: "v", Marks: marks}
		})
	}
}

func answersGiven(yes, no tally.Marks) func(int) []meeting.Body {
	return func(n int) []meeting.Body {
		return entryPerMember(n, yes, no, func(member int, marks tally.Marks) meeting.Body {
			return meeting.VoteCast{Round: "v", Unit: story.MemberID(member), Marks: marks}
		})
	}
}

func cardsVoted(n int) []meeting.Body {
	yes, no := meeting.Split{For: 1}, meeting.Split{Against: 1}
	return entryPerMember(n, yes, no, func(member int, split meeting.Split) meeting.Body {
		return meeting.CardVoted{Round: "v", Candidate: "v", Card: meeting.CardNumber(member), Split: split}
	})
}

func votesDivided(n int) []meeting.Body {
	yes, no := []meeting.Votes{1, 0}, []meeting.Votes{0, 1}
	return entryPerMember(n, yes, no, func(_ int, amounts []meeting.Votes) meeting.Body {
		p := meeting.PaperSealed{
			Round: "v", Marks: make(tally.Marks, 2),
			Amounts: amounts,
		}
		return p
	})
}

// hold returns a copy of planned that has declared v under its second item, and has closed.
func (v countedVote) hold(planned *storytest.Sitting, supporters int) *storytest.Sitting {
	h := planned.Copy().Begin(1, 2)
	v.open(h)
	if h.M.Round("v").Method.Secret() {
		h.Record(meeting.PapersIssued{Round: "v", Issued: 12})
	}
	h.Record(v.count(supporters)...).Declare("v")
	return h.Record(meeting.Closed{Draft: true})
}

// correct gives v other figures in h, and reports whether that needed a reason.
func (v countedVote) correct(h *storytest.Sitting, supporters int) (neededReason bool) {
	draft, entries := revise.New(h.M, ""), v.count(supporters)
	end := draft.First(revise.Is[meeting.RoundDeclared])
	for i, b := range entries {
		draft.Entries[end-len(entries)+i].Body = b
	}
	return saveWithReasonIfNeeded(h, draft)
}

func saveWithReasonIfNeeded(h *storytest.Sitting, draft *revise.Draft) (neededReason bool) {
	h.T.Helper()
	revised, err := draft.Build()
	fixture.Must(h.T, err)
	if errors.Is(h.M.Check(revised, h.M.Head().At), meeting.ErrReason) {
		revised.Reason = "Misheard"
	}
	h.Record(revised)
	return revised.Reason != ""
}

// forEachVote runs test in both languages for each of the votes, with a planned meeting and seeded numbers.
func forEachVote(t *testing.T, votes []countedVote, test func(*storytest.Sitting, countedVote, *rand.Rand)) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		planned := storytest.ElectionAgenda(t, l)
		for i, v := range votes {
			for seed := range story.Repeats(1, 10) {
				t.Run(fmt.Sprint(v.name, "/seed=", seed), func(t *testing.T) {
					test(&storytest.Sitting{T: t, M: planned.M}, v, rand.New(rand.NewPCG(seed, uint64(i))))
				})
			}
		}
	})
}

func conciseText(m *meeting.Meeting) string { return storytest.PlainText(paper.Minutes(m)) }

func TestSlip_CorrectedGivesMinutesOfRightEntry(t *testing.T) {
	forEachVote(t, countedVotes(), func(planned *storytest.Sitting, v countedVote, random *rand.Rand) {
		t, beyondMajority := planned.T, random.Perm(6)
		wrong, right := 7+beyondMajority[0], 7+beyondMajority[1]
		h, twin := v.hold(planned, wrong), v.hold(planned, right)
		if v.correct(h, right) {
			t.Error("the slip needed a reason")
		}
		wantSameText(t, conciseText(h.M)+"\n", conciseText(twin.M)+"\n")

		h.Record(paper.Sign(h.M)...)
		if hasNote(paper.Minutes(h.M)) {
			t.Error("signing added a note")
		}
		for _, d := range append(paper.KindNamed("full-record").Build(h.M), paper.Counts(h.M)...) {
			if !hasNote(d) {
				t.Errorf("%s hides the correction", d.File)
			}
		}
	})
}

// voteByConsensus has no figures, so only its outcome can be corrected.
var voteByConsensus = countedVote{"motion/consensus", motionBy(meeting.Consensus), func(n int) []meeting.Body {
	return []meeting.Body{meeting.ConsensusAsked{Round: "v", Agreed: n > 6}}
}}

// editsOfEveryPassage returns the edits that reword, strip of notes or delete every passage on the vote "v".
func editsOfEveryPassage(m *meeting.Meeting) []meeting.MinutesEdited {
	edits := make([]meeting.MinutesEdited, 3)
	for _, s := range paper.MinutesSections(m) {
		for _, e := range s.Entries {
			if !slices.Contains(strings.Split(string(e.Key), "/"), "v") {
				continue
			}
			stripped := append(slices.DeleteFunc(slices.Clone(e.GeneratedLines), notePattern.MatchString), "Noted.")
			for i, wording := range []meeting.EntryWording{
				{Lines: []string{"Noted."}, Was: e.GeneratedLines},
				{Lines: stripped, Was: e.GeneratedLines},
				{Omit: true},
			} {
				edits[i].Entries = append(edits[i].Entries, meeting.EntryEdit{Key: e.Key, EntryWording: wording})
			}
		}
	}
	return edits
}

// wantNoteAfterEveryEdit fails the test if an edit removes the note on the vote "v" from one of the named
// documents, or from the question before signing.
func wantNoteAfterEveryEdit(corrected *storytest.Sitting, documents ...string) {
	corrected.T.Helper()
	for i, edit := range editsOfEveryPassage(corrected.M) {
		h := corrected.Copy().Record(edit)
		storytest.TryToRecord(h.M, editsOfEveryPassage(h.M)[i]) // and any passage that the edit brought up
		for _, name := range documents {
			if printed := textOf(h.M, name); !notePattern.MatchString(printed) {
				h.T.Errorf("edit %d leaves no note in %s:\n%s", i, name, printed)
			}
		}

		s := h.Open().Press("f8")
		s.Assert(notePattern.MatchString(s.ScreenAsProse()), "edit %d hides the correction from the signer", i)
	}
}

func TestSlip_NoEditHidesItFromFullRecord(t *testing.T) {
	forEachVote(t, seeded.Sample(countedVotes()), func(planned *storytest.Sitting, v countedVote, random *rand.Rand) {
		h := v.hold(planned, 7)
		v.correct(h, 8+random.IntN(5))
		wantNoteAfterEveryEdit(h, "full-record")
	})
}

func TestChangedOutcome_NeedsReasonAndNoEditHidesIt(t *testing.T) {
	votes := seeded.Sample(append(countedVotes(), voteByConsensus))
	forEachVote(t, votes, func(planned *storytest.Sitting, v countedVote, random *rand.Rand) {
		h := v.hold(planned, 7+random.IntN(6))
		if !v.correct(h, random.IntN(6)) {
			h.T.Error("the outcome changed without a reason")
		}
		wantNoteAfterEveryEdit(h, "minutes", "full-record")
	})
}

func TestConfidentialSlip_NoEditHidesItFromConfidentialMinutes(t *testing.T) {
	forEachVote(t, seeded.Sample(countedVotes()), func(planned *storytest.Sitting, v countedVote, random *rand.Rand) {
		hide := meeting.ConfidentialitySet{Item: planned.M.Items[1].ID, Confidential: true}
		hiddenFirst, hiddenLater := v.hold(planned, 7).Record(hide), v.hold(planned, 7)
		if !v.correct(hiddenFirst, 8+random.IntN(5)) {
			planned.T.Error("a confidential vote changed without a reason")
		}
		v.correct(hiddenLater, 8+random.IntN(5))

		for _, h := range []*storytest.Sitting{hiddenFirst, hiddenLater.Record(hide)} {
			if public := textOf(h.M, "minutes", "full-record"); notePattern.MatchString(public) {
				h.T.Errorf("a public document has the note:\n%s", public)
			}
			wantNoteAfterEveryEdit(h, paper.ConfidentialKind)
		}
	})
}
