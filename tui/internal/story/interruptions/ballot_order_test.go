package interruptions_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// ballotWords are in the sentence that says how an election was held.
var ballotWords = lang.Text{"chọn 01 trong 02", "for 1 seat"}

// showCount shows the vote with the given ID.
func showCount(s *story.Story, round meeting.ID) *story.Story {
	s.Send(ui.GoTo{Screen: ui.VoteScreen, Round: round})
	return s
}

// countedBallot returns a meeting that shows the finished count of the election under its second item.
func countedBallot(t *testing.T, l lang.Lang) *story.Story {
	t.Helper()
	h := storytest.ElectionAgenda(t, l).Begin(1, 2).Nominate(1)
	round := h.Count(1, 9)
	return showCount(h.Open(), round)
}

// publicMinutesWithout returns the text of the public minutes once the item with the given number is confidential.
func publicMinutesWithout(t *testing.T, m *meeting.Meeting, item int) string {
	t.Helper()
	h := (&storytest.Sitting{T: t, M: m}).Copy()
	it := h.M.Items[item-1]
	sections := minutes.Sections(h.M, h.M.MinutesStyle())
	if edit := minutes.MoveResultsIntoConfidentialItem(h.M, sections, it); edit.Orders != nil {
		h.Record(edit)
	}
	h.Record(meeting.ConfidentialitySet{Item: it.ID, Confidential: true})
	return storytest.PlainText(paper.Minutes(h.M))
}

func TestBallot_StaysAboveRemarkAndIsHiddenWithItsItem(t *testing.T) {
	t.Parallel()
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		s := countedBallot(t, l).Press("The tellers asked for quiet.", "enter", "f4", "enter")
		storytest.WantPassagesInOrder(s, "ballot/", "The tellers asked for quiet.", "vote/")

		minutes := storytest.PlainText(paper.Minutes(s.M()))
		s.Assert(strings.Count(minutes, ballotWords[l]) == 1, "the ballot is not described once:\n%s", minutes)
		storytest.WantText(t, publicMinutesWithout(t, s.M(), 2), "!"+ballotWords[l], "!quiet")
	}
}

func TestBallot_ResultPassesHandoverSpeechAndTypedAction(t *testing.T) {
	t.Parallel()
	h := storytest.ElectionAgenda(t, lang.English).Begin(1, 2).Nominate(1)
	round := h.Count(1, 9)
	h.Record(meeting.SpeechQueued{ID: "s1", Speaker: "Gus Pike", Topic: "The count"},
		meeting.SpeechBegun{Speech: "s1"}, meeting.SpeechEnded{Speech: "s1"})

	s := showCount(h.Open(), round).Press("Action: Gus Pike to shred the papers.", "enter")
	handoverToCleo.record(s).Press("f4", "enter")
	storytest.WantPassagesInOrder(s, "ballot/", "speech/", "action/", "chair/", "vote/")
}

func TestBallot_HasNoPassageIfUndisturbed(t *testing.T) {
	t.Parallel()
	s := countedBallot(t, lang.English).Press("f4", "enter")
	r := s.M().Rounds[0]
	s.Assert(r.State == meeting.Declared && s.M().SectionOf(meeting.BallotKey(r.ID)) == "", "the vote was split")
}

// resultsUnderFourthItem returns a meeting at its third item, whose two elections have Result rows under the next.
func resultsUnderFourthItem(t *testing.T, l lang.Lang) *storytest.Sitting {
	t.Helper()
	h := storytest.ElectionAgenda(t, l)
	var rows []meeting.PlanRow
	for _, n := range []int{2, 3} {
		rows = append(rows,
			meeting.PlanRow{Type: meeting.Announcing, Election: h.Election(n).ID, Item: h.M.Items[3].ID})
	}
	return h.Record(h.M.EventsToReplaceRows(nil, rows, nil, nil)...).Begin(1, 3)
}

func TestBallot_TwoWaitForOneResultRow(t *testing.T) {
	t.Parallel()
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		h := resultsUnderFourthItem(t, l)
		first := h.Nominate(2).Count(2, 9)
		second := h.Write(3, "One was counted.").Nominate(3).Count(3, 8)

		s := h.Write(3, "Two was counted.").Begin(4).Open()
		showCount(s, first).Declare().Press("Three came between.", "enter", "esc")
		showCount(s, second).Declare()
		storytest.WantPassagesInOrder(s,
			"nominations/", string(meeting.BallotKey(first)), "One was counted.",
			"nominations/", string(meeting.BallotKey(second)), "Two was counted.",
			string(meeting.HeadingKey(h.Section(4))),
			string(meeting.VoteKey(first)), "Three came between.", string(meeting.VoteKey(second)))

		result := lang.Text{"trúng cử", "was elected"}[l]
		storytest.WantText(t, storytest.PlainText(paper.Minutes(s.M())), ballotWords[l], result)
		for _, item := range []int{3, 4} {
			storytest.WantText(t, publicMinutesWithout(t, s.M(), item), "!"+ballotWords[l], "!"+result)
		}
	}
}

func TestBallot_UnderLaterItemGathersUnderItsEnglishElection(t *testing.T) {
	t.Parallel()
	h := storytest.ElectionAgenda(t, lang.English).Begin(1, 2).Nominate(1).Begin(5)
	round := h.Write(5, "The ballot was then held, with this result:").Count(1, 9)
	s := showCount(h.Open(), round).Declare().Press("The tellers were thanked.", "enter", "esc")

	storytest.WantText(t, storytest.TextUnder(s.M(), paper.Minutes(s.M()), 2), "Votes:", "was elected")
	storytest.WantText(t, publicMinutesWithout(t, s.M(), 2), "!Votes:", "!was elected", "!for 1 seat")
}
