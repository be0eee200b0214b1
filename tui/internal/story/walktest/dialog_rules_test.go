package walktest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// outcome returns the types of the events in the record of s, and its screen.
func outcome(s *story.Story) string {
	var kinds []string
	for _, e := range s.Backend.Records[story.MeetingID] {
		kinds = append(kinds, e.Kind)
	}
	if s.Ended() {
		return fmt.Sprint(kinds)
	}
	return fmt.Sprint(kinds, "\n", s.Screen())
}

func isInDialog(s *story.Story) bool { return !s.Ended() && s.App.Controls().Dialog() != nil }

// checkButtons checks that the footer names the highlighted button, and that a click on a button
// equals its key.
func (v visit) checkButtons(t *testing.T) {
	s := v.again(t)
	c := s.App.Controls()
	_, isInStrip := c.RoomState()
	s.Assert(len(c.Buttons()) > 0, "the dialog has no buttons")

	first := c.Buttons()[0]
	_, offered, offersF4 := strings.Cut(s.Footer(), "F4  ")
	if isInStrip && !offersF4 { // the strip does not repeat a button's key
		_, offered, offersF4 = strings.Cut(s.Strip(), "[ F4 ")
	}
	s.Assert(offersF4 == (first.Name == dialog.DefaultKey), "the footer disagrees with the buttons %v", c.Buttons())
	label := story.Truncate(name.Capitalise(c.Frame().T(first.Description)), 12)
	isRedacted := isInStrip && s.M().HasClosedSession()
	s.Assert(!offersF4 || isRedacted || strings.HasPrefix(offered, label), "the footer does not name %q", label)

	if s.App.View().MouseMode == tea.MouseModeNone { // the walk has turned the mouse off
		return
	}
	for _, b := range c.Buttons() {
		start := "[ " + c.KeyName(b.Name) + " "
		if isInStrip && !strings.Contains(s.Strip(), start) { // below a slide, only a question has space for buttons
			continue
		}

		clicked := v.again(t)
		storytest.ClickText(clicked, start)
		want := outcome(v.again(t).Press(story.Keys(b.Name)...))
		clicked.Assert(outcome(clicked) == want, "a click differs from %s, which gives\n%s", b.Name, want)
	}
}

// checkEnter checks that Enter does what F4 does, or records nothing.
func (v visit) checkEnter(t *testing.T) {
	s := v.again(t)
	isSentence, before := s.App.Controls().Buttons()[0].Description == text.LineWriteAnyway, s.Backend.EventCount()
	if isSentence || s.Press("enter").Backend.EventCount() == before {
		return
	}

	want := outcome(v.again(t).Press("f4"))
	s.Assert(outcome(s) == want, "Enter differs from F4, which gives\n%s", want)
}

// checkAcceptingKeys checks that F4, Enter and Esc give no guarded answer, and choose nobody in the
// dialog of a step.
func (v visit) checkAcceptingKeys(t *testing.T) {
	for _, keys := range []string{"f4 f4 enter f4", "enter enter enter esc f4"} {
		s := v.again(t)
		before, hasAudience := s.M(), s.App.Controls().HasProjector()
		for key := range strings.FieldsSeq(keys) {
			if isInDialog(s) {
				s.Press(key)
			}
		}

		after := s.M()
		s.Assert(after.Signing.IsZero() || !before.Signing.IsZero(), "%s signs the minutes", keys)
		for _, r := range before.OpenRounds() {
			now := after.Round(r.ID)
			isDeclared := now != nil && now.State == meeting.Declared && now.Stated == nil && r.Reopened == nil
			isPremature := isDeclared && (lacksVotes(now) || (now.Sealed && hasAudience))
			s.Assert(!isPremature, "%s declares %s", keys, r.Subject)
		}

		chosen := storytest.ChosenPeople(after)
		s.Assert(v.step == "" || slices.Equal(chosen, storytest.ChosenPeople(before)), "%s gives %q", keys, chosen)
	}
}

// lacksVotes reports whether fewer ballot papers or answers were entered for r than were due.
func lacksVotes(r *meeting.Round) bool {
	switch r.Method {
	case meeting.SecretPapers:
		return r.Issued != nil && len(r.Papers) < *r.Issued
	case meeting.RollCallVote:
		return r.Unanswered() > 0
	}
	return r.MaxCardsYetToVote() > 0
}

// checkNextStep checks that Esc keeps the step whose dialog is open, and that undo brings it back after
// Skip or an answer.
func (v visit) checkNextStep(t *testing.T) {
	if v.step == "" {
		return
	}

	for _, key := range []string{"esc", dialog.SkipKey, dialog.DefaultKey} {
		s := v.again(t)
		c, before := s.App.Controls(), s.Backend.EventCount()
		skips := key == dialog.SkipKey && c.CanSkip()
		s.Press(key)
		hasRecorded := s.Backend.EventCount() > before
		if key != "esc" && !skips && !hasRecorded {
			continue
		}
		if hasRecorded && v.step == c.Frame().T(text.CorrectingReview.Label) {
			continue // undo takes back the whole correction, and returns to the meeting's own steps
		}

		for n := 0; isInDialog(s) && n < 3; n++ {
			s.Press("esc")
		}
		if key != "esc" {
			s.Press("ctrl+z")
		}
		s.Assert(c.NextStep() == v.step, "after %s, the next step is %q instead of %q", key, c.NextStep(), v.step)
	}
}

// checkSentence checks that F4 on a sentence records only that sentence. In the field for a motion,
// where F4 takes it as the motion, it checks Enter instead.
func (v visit) checkSentence(t *testing.T) {
	const sentence = "The kettle has boiled over."
	s := v.again(t)
	c, before := s.App.Controls(), s.M()
	if typed, _ := s.Press(sentence).App.Controls().Line(); typed != sentence || !isInDialog(s) {
		return // the dialog keeps what she types, or has given way
	}

	key := "enter"
	if l, _ := dialog.LineOf(c.Dialog(), true); !l.IsProse {
		key = dialog.DefaultKey
		want := []dialog.Key{{Name: key, Description: text.LineWriteAnyway}}
		s.Assert(slices.Equal(c.Buttons(), want), "the buttons are %v", c.Buttons())
	}

	added := s.Press(key).M().Trail()[len(before.Trail()):]
	s.Assert(len(added) > 0 || c.Refusal() != "", "the sentence is neither written nor refused")
	for _, step := range added {
		s.Assert(strings.Contains(fmt.Sprint(step.Body), "boiled over"), "%s also records %s", key, step.Event.Kind)
	}
}
