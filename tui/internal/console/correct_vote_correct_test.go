package console_test

import (
	"bytes"
	"reflect"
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
	"thuky/tui/internal/text"
)

// fourOwners returns a meeting at which four owners vote in person, after the given events.
func fourOwners(events ...meeting.Body) []meeting.Body {
	return append(storytest.OwnersWithWholeProxy(storytest.Present(4, 4)), events...)
}

// declareAndCorrect declares the open vote, and starts to correct its count.
func declareAndCorrect(s *story.Story, keys ...string) {
	s.Press("f4").Declare().Press("ctrl+k", "enter").Press(keys...)
}

func TestCorrection_OfEveryMethodIsDisclosed(t *testing.T) {
	t.Parallel()
	type events = []meeting.Body
	issue := meeting.PapersIssued{Round: "r1", Issued: 4}
	paperWith := func(marks string) meeting.Body { return meeting.PaperSealed{Round: "r1", Marks: story.Marks(marks)} }
	answer := func(member int, marks string) meeting.Body {
		return meeting.VoteCast{Round: "r1", Unit: story.MemberID(member), Marks: story.Marks(marks)}
	}
	for _, c := range []struct {
		name  string
		count events
		keys  []string
		want  string
	}{
		{
			"papers",
			events{
				storytest.RoofMotion(meeting.SecretPapers, false), issue,
				paperWith("a"), paperWith("a"), paperWith("a"), paperWith("d"),
			},
			[]string{"2", "enter", "-", "enter"},
			"was corrected. Reason: misread. The earlier figures were: for 3, against 1",
		},
		{
			"totals",
			events{storytest.RoofMotion(meeting.SecretTotals, false), issue, storytest.ForAndAgainst(3, 1)},
			[]string{"shift+tab", "1 3", "ctrl+s"},
			"The earlier figures were: for 3, against 1",
		},
		{
			"hands",
			events{storytest.RoofMotion(meeting.ShowOfHands, false), storytest.ForAndAgainst(3, 1)},
			[]string{"1 3", "ctrl+s"},
			"The earlier figures were: for 3, against 1",
		},
		{
			"roll call",
			events{
				storytest.RoofMotion(meeting.RollCallVote, false), answer(1, "a"), answer(2, "a"), answer(3, "a"),
				answer(4, "d"),
			},
			[]string{"down", "-", "enter", "f4"},
			"The earlier figures were: for 3, against 1",
		},
		{
			"poll",
			events{
				storytest.RoofMotion(meeting.ShowOfHands, true),
				meeting.CardVoted{Round: "r1", Candidate: "r1", Card: 4, Against: 20},
				meeting.RemainingVotesAssigned{Round: "r1", Candidate: "r1", Side: tally.Agree},
			},
			[]string{"2", "-", "enter", "f4"},
			"The earlier figures were: for 60, against 20",
		},
		{
			"consensus",
			events{storytest.RoofMotion(meeting.Consensus, false), meeting.ConsensusAsked{Round: "r1", Agreed: true}},
			[]string{"-"},
			"was corrected. Reason: misread.",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			const replaced = "The outcome declared earlier (carried) no longer applies."
			s := story.OpenIn(t, lang.English, fourOwners(c.count...))
			declareAndCorrect(s, c.keys...)
			s.Want("What will change", "Was:", "Now:")
			s.Press("enter", "misread", "enter")
			m := s.M()
			r := m.Round("r1")
			s.Assert(len(m.Rounds) == 1 && r.State == meeting.Declared && !r.Carried(), "%+v", r)
			storytest.WantInBothMinutes(s, c.want, replaced)
			for _, report := range paper.Counts(m) {
				storytest.WantInDocument(t, report, c.want, replaced)
			}
		})
	}
}

// countedAward returns a meeting in which five ballot papers give an award to two members.
func countedAward() []meeting.Body { return story.Counting(6, 5, 3, "aa-", "aa-", "aa-", "aa-", "a--") }

func TestCorrection_WithSameOutcomeNeedsNoDeclaration(t *testing.T) {
	t.Parallel()
	s, room := story.OpenWithRoom(t, countedAward())
	wantInRoom := func(want lang.Text) {
		t.Helper()
		details := strings.ReplaceAll(strings.Join(room().Details, " "), "\u00a0", " ")
		s.Assert(strings.Contains(details, want[lang.Vietnamese]), "the room sees %+v", room())
	}
	s.Press("f4", "enter", "f4", "f4", "f4")
	before := room()
	s.Press("ctrl+k", "enter", "5", "enter", "12", "enter").WantText(text.ReviewSame)
	s.Assert(reflect.DeepEqual(room().Details, before.Details), "the room sees %+v", room())
	s.Press("enter")
	wantInRoom(text.RoomCorrected)
	report := export.Text(paper.Counts(s.M())[0])
	s.Assert(!strings.Contains(report, "Khi nhập phiếu"), "the report says it was corrected during entry:\n%s", report)
	const want = "đã được đính chính. Số liệu trước khi sửa:"
	storytest.WantInDocument(t, paper.KindNamed("full-record").Build(s.M())[0], want, "Kết quả chung không thay đổi.")
	storytest.WantInDocument(t, paper.Counts(s.M())[0], want)

	var data bytes.Buffer
	s.Assert(export.JSON(&data, s.M()) == nil, "the export failed")
	s.Assert(strings.Contains(data.String(), `"changed_outcome": false`), "the export lacks the correction")
}

func TestCorrection_AfterTheCloseComesBeforeSigning(t *testing.T) {
	t.Parallel()
	bodies := fourOwners(storytest.RoofMotion(meeting.ShowOfHands, false), storytest.ForAndAgainst(3, 1))
	counted := story.OpenIn(t, lang.English, bodies).M()
	declared, err := counted.Declare(counted.Round("r1"), "")
	if err != nil {
		t.Fatal(err)
	}
	secretary := meeting.Officer{ID: "sec", Role: meeting.Secretary, Person: meeting.Person{Name: "Sam Scribe"}}
	s := story.OpenIn(t, lang.English, append(bodies, declared, meeting.OfficerAdded{Officer: secretary},
		meeting.TaskGiven{ID: "task", Decision: "r1", Owner: "Owner 2"}, meeting.Closed{Draft: true}))
	s.Show(ui.VoteScreen).Press("ctrl+k", "enter", "1 3", "ctrl+s").Want("No longer fits")
	s.Press("strike", "enter", "enter", "misread", "enter")
	s.Assert(len(s.M().Actions) == 0, "a lost motion has an action")
	storytest.WantInBothMinutes(s, "After the meeting closed, the result on")
}

func TestCorrection_OfAmendmentChangesTheMotion(t *testing.T) {
	t.Parallel()
	amendment := storytest.RoofMotion(meeting.ShowOfHands, false)
	amendment.ID, amendment.Question = "a1", "Add “with slate”"
	amendment.Motion = meeting.Motion{Amends: "r1", Reads: storytest.Roof + " with slate"}
	hands := storytest.ForAndAgainst(3, 1)
	hands.Round = "a1"
	s := story.OpenIn(t, lang.English, fourOwners(storytest.RoofMotion(meeting.ShowOfHands, false), amendment, hands))
	s.Press("f4", "enter", "enter", "3 1", "enter", "f4", "enter", "esc", "down")
	s.WantNoEvents(func() {
		s.Press("ctrl+k", "enter", "1 3", "ctrl+s").Want("Now: That the roof be replaced", "+ The motion was carried,")
	})
}

func TestCorrection_LeavesResultAboveLaterText(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English,
		fourOwners(storytest.RoofMotion(meeting.ShowOfHands, false), storytest.ForAndAgainst(3, 1)))
	s.Press("f4", "enter")
	later := meeting.TypedTextKey("later")
	order := meeting.SectionOrder{
		Section: meeting.ItemSection(story.ItemID(2)), Keys: []meeting.EntryKey{meeting.VoteKey("r1"), later},
	}
	typed := meeting.EntryEdit{Key: later, Lines: []string{"Thanks to all."}}
	s.Backend.Record(t, story.MeetingID, s.Clock,
		meeting.MinutesEdited{Entries: []meeting.EntryEdit{typed}, Orders: []meeting.SectionOrder{order}})
	s.Restart()
	s.Show(ui.VoteScreen).Press("ctrl+k", "enter", "4 0", "ctrl+s", "enter")
	_, after, _ := strings.Cut(plainText(paper.Minutes(s.M())), "unanimously")
	s.Assert(strings.Contains(after, "Thanks to all."), "after the correction come only %q", after)
}

func TestCorrection_OfCombinedPaperDoesNotNameTraceablePaper(t *testing.T) {
	t.Parallel()
	combined, second := storytest.RoofMotion(meeting.SecretPapers, true),
		storytest.RoofMotion(meeting.SecretPapers, true)
	second.ID, second.Question = "r2", "That the lift be replaced"
	combined.With = []meeting.RoundOpened{second}
	pile := meeting.PaperSealed{Round: "r1", Marks: story.Marks("aa")}
	for card := range meeting.CardNumber(4) {
		pile.Pile = append(pile.Pile, meeting.PaperVotes{Card: card + 1, Votes: 20})
	}
	s := story.OpenIn(t, lang.English,
		fourOwners(combined, meeting.PapersIssued{Round: "r1", Issued: 4, Votes: 80}, pile))
	s.Press("f4", "enter")
	declareAndCorrect(s, "3", "enter", "down", "-", "enter", "enter")
	m := s.M()
	lift := m.Round("r2")
	s.Assert(len(m.ResultChanges()) == 1 && lift.Verdict.Names[0].Disagree == 20, "%+v", lift)
	const want = "was corrected. The earlier figures were: for 80"
	storytest.WantInDocument(t, paper.KindNamed("full-record").Build(m)[0], want)
	storytest.WantInDocument(t, paper.Counts(m)[0], want)
}
