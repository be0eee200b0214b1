package interruptions_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A minutedEvent is a command that adds a passage to the minutes.
type minutedEvent struct {
	passage string // the start of its key
	search  string
	answers []string
}

var (
	handoverToCleo  = minutedEvent{"chair/", "hand over", []string{"cleo", "enter", "enter"}}
	interestOfFarid = minutedEvent{"interest/", "interest", []string{"farid", "enter", "f4"}}
)

func (e minutedEvent) record(s *story.Story) *story.Story {
	s.T.Helper()
	s.Find(e.search)
	return s.Press(e.answers...)
}

// An interruptedSentence is the sentence "Two costs approx. ten." with an event after its first bytes.
type interruptedSentence struct {
	language meeting.Language
	event    minutedEvent
	typed    string // the part of the sentence before the event
	isInLine bool   // it is typed during a roll call, and not in the editor
}

func interruptedSentences() (all []interruptedSentence) {
	for _, typed := range []string{"Two co", "Two costs approx.", "Two costs approx. ten.", ""} {
		for _, language := range []meeting.Language{meeting.Britain, meeting.Vietnam} {
			for _, event := range []minutedEvent{handoverToCleo, interestOfFarid} {
				all = append(all, interruptedSentence{language, event, typed, false},
					interruptedSentence{language, event, typed, true})
			}
		}
	}
	return all
}

func TestOrder_SentencesStayWholeAroundAnyEvent(t *testing.T) {
	t.Parallel()
	const sentence = "Two costs approx. ten."
	for _, c := range seeded.Sample(interruptedSentences()) {
		t.Run(fmt.Sprintf("%s/%s/%s/line=%t", c.language, c.event.search, c.typed, c.isInLine), func(t *testing.T) {
			events := story.WithSetup(clubAt(fieldItem), func(s *meeting.Setup) { s.Info.Locale.Language = c.language })
			var opening []string
			if c.isInLine {
				events, opening = append(events, rollCallMotion()), []string{"f4", "f4"}
			}

			s := story.OpenIn(t, lang.English, events).Press(opening...).Press("One came first.", "enter")
			s.Type(c.typed)
			c.event.record(s).Type(strings.TrimPrefix(sentence, c.typed))
			s.Press("enter", "Three came last.", "enter", "esc")

			if c.isInLine || c.typed == "" { // the line has no place until Enter
				storytest.WantPassagesInOrder(s, "One came first.", c.event.passage, sentence, "Three came last.")
			} else {
				storytest.WantPassagesInOrder(s, "One came first.", sentence, c.event.passage, "Three came last.")
			}
		})
	}
}

func TestOrder_WithdrawalKeepsSentenceWhole(t *testing.T) {
	s := openClub(t, fieldItem).Press("f5", "That we paint the shed", "f4", "Quotes were")
	s.Choose(text.MotionLeave).Press("down", "f4", "enter")
	s.Press(" sought.", "enter", "Tea was served.", "esc")

	s.Assert(s.M().Rounds[0].IsSetAside(), "the motion is not withdrawn")
	storytest.WantPassagesInOrder(s, "motion/", "Quotes were sought.", "vote/", "Tea was served.")
}

func TestOrder_ResultPassesHandoverWithoutText(t *testing.T) {
	s := handoverToCleo.record(callingRoll(t)).Press("*", "enter", "enter")
	storytest.WantPassagesInOrder(s, "motion/", "chair/", "vote/")
}

func TestOrder_ResultPassesInterestInDebate(t *testing.T) {
	s := interestOfFarid.record(callingRoll(t).Press("Cleo spoke.", "enter")).Press("*", "enter", "enter")
	storytest.WantPassagesInOrder(s, "motion/", "Cleo spoke.", "interest/", "vote/")
}

func TestOrder_EnterDoesNotPassLaterText(t *testing.T) {
	s := openClub(t, fieldItem).Press("One was", "enter", "Three came last.", "up", "end")
	handoverToCleo.record(s).Press(" first.", "enter", "Two was forgotten.", "esc")
	storytest.WantPassagesInOrder(s, "One was first.", "Two was forgotten.", "Three came last.", "chair/")
}

func TestOrder_InterruptedListKeepsItsLabel(t *testing.T) {
	s := openClub(t, fieldItem).Press("Actions:", "enter", "- Dev Shah to ring")
	handoverToCleo.record(s).Press(" the bank.", "enter", "Hugo Lund to write to the county.", "enter", "enter")

	s.Press("Resolved:", "enter", "1. To buy a")
	interestOfFarid.record(s).Press(" bench.", "enter", "To sell the van.", "enter", "esc")

	actions, decisions := len(s.M().Actions), len(s.M().Decisions)
	s.Assert(actions == 2 && decisions == 2, "there are %d actions and %d decisions", actions, decisions)
}
