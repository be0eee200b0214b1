package console_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/seeded"
	"thuky/tui/internal/console/correct"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// withoutFacts lists the kinds of generated passage that print nothing which the record could correct.
var withoutFacts = []string{
	entrykey.Masthead,    // the national motto
	entrykey.Heading,     // of a part of the minutes; the title and the items' headings have longer keys
	entrykey.Proceedings, // a heading
	entrykey.Corrections, // a heading
	entrykey.Correction,  // a formal correction, which is final
	entrykey.CarriedFrom, // the name of another meeting
	entrykey.Annex,       // it has the facts of the passage that refers to it
}

func TestPassages_HaveFactsOrAreListedWithout(t *testing.T) {
	t.Parallel()
	for _, key := range entrykey.All() {
		if correct.HasFacts(meeting.EntryKey(key)) == slices.Contains(withoutFacts, key) {
			t.Errorf("%s must be in either factsByKind or withoutFacts", key)
		}
	}

	for _, change := range []meeting.Passage{meeting.Joined, meeting.CoOpted, meeting.Admitted, meeting.Resigned} {
		if !correct.HasFacts(meeting.EntryKey(change)) {
			t.Errorf("%s must be in factsByKind", change)
		}
	}
}

// passagesWithFacts returns the generated passages of m that the editor shows, and that have facts.
func passagesWithFacts(m *meeting.Meeting) (passages []minutes.Entry) {
	for _, section := range editor.WithStationery(m, paper.MinutesSections(m)) {
		for _, e := range section.Entries {
			if e.Printed != nil && len(e.GeneratedLines) > 0 && correct.HasFacts(e.Key) {
				passages = append(passages, e)
			}
		}
	}
	return passages
}

// askAbout opens the list for the end of the first line of a passage.
func (s closedMeeting) askAbout(e minutes.Entry) closedMeeting {
	s.T.Helper()
	s.find(strings.Trim(strings.ReplaceAll(e.GeneratedLines[0], "**", ""), "#- ")).Press("ctrl+e")
	return s
}

func TestPassages_EveryAnswerLeadsToFormOrScreen(t *testing.T) {
	inBothMeetings(t, func(t *testing.T, l lang.Lang) {
		passages, tried := passagesWithFacts(openClosed(t, l).M()), map[string]bool{}
		for _, key := range []meeting.EntryKey{"head/proxies", meeting.VacancyKey(story.GovernmentAward), "vote/m2"} {
			if !slices.ContainsFunc(passages, func(e minutes.Entry) bool { return e.Key == key }) {
				t.Errorf("the minutes lack %s", key)
			}
		}

		for _, e := range seeded.Sample(passages) {
			t.Run(string(e.Key), func(t *testing.T) {
				s := openClosed(t, l).askAbout(e)
				s.Want("What is wrong?")
				general := []string{text.WrongForgotten[lang.English], text.WrongElse[lang.English]}
				isGeneral := func(o dialog.Option) bool { return slices.Contains(general, o.Label) }
				s.Assert(slices.IndexFunc(s.answers(), isGeneral) > 0, "the passage has no answer of its own")
				tryAnswers(func() closedMeeting { return openClosed(t, l).askAbout(e) }, s.answers(), tried)
			})
		}
	})
}

// tryAnswers chooses each of the answers that has not been tried, and those to which it leads. open
// returns a new story that shows them. A quick run tries only the first of each list.
func tryAnswers(open func() closedMeeting, answers []dialog.Option, tried map[string]bool) {
	for i, o := range answers {
		if tried[o.Label] || (i > 0 && !seeded.Exhaustive()) {
			continue
		}
		tried[o.Label] = true

		choose := func() closedMeeting {
			s := open()
			s.App.Controls().Dialog().(*dialog.Pick).StartAt(i)
			s.Press("enter")
			return s
		}
		s := choose()
		controls, isCorrecting := s.App.Controls(), strings.Contains(s.Screen(), "Not saved yet")
		_, shows := o.Result.(ui.ShowText)
		leadsOn := controls.Dialog() != nil || isCorrecting || (shows && controls.Message() != text.ShowTextNone[1])
		_, goes := o.Result.(ui.GoTo)
		isDone := s.M().Head().At.Equal(s.Now()) || (goes && !controls.IsInEditor())
		if (!leadsOn && !isDone) || o.DisabledReason+controls.Refusal() != "" {
			s.T.Errorf("%q is refused\n%s", o.Label, s.Screen())
		}

		if _, isList := o.Result.(ui.WithContext); isList && !isCorrecting && o.Label != text.WrongEntry[1] {
			tryAnswers(choose, s.answers(), tried)
		}
	}
}

func TestPassages_MirroredListsShowNoSecret(t *testing.T) {
	inBothMeetings(t, func(t *testing.T, l lang.Lang) {
		for _, e := range seeded.Sample(passagesWithFacts(openClosed(t, l).M())) {
			for _, views := range [][]string{{"f9"}, {"f9", "f9"}} {
				s := openClosed(t, l)
				s.UseOneScreen()
				s.Restart(withEnglishScreens)
				s.Press(views...).GoTo(ui.MinutesScreen).Press("ctrl+n", "ctrl+f")
				s.Paste(story.Truncate(markup.PlainLines(e.GeneratedLines)[0], 12))
				for _, key := range []string{"ctrl+e", "something else", "enter", "pay", "enter", "enter"} {
					s.Assert(!storytest.HasMarker(s.Press(key).Screen()),
						"%s: the room reads a secret after %s", e.Key, key)
				}
			}
		}
	})
}

func TestClosedMinutes_SayHowToEdit(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.GoTo(ui.MinutesScreen).Want("Ctrl+E edit the minutes")
	s.Assert(s.Press("ctrl+e").App.Controls().IsInEditor(), "Ctrl+E did not start editing")
	s.find("Red Barn").Want("Ctrl+E correct this")
	s.find("nine holes").WantNot("Ctrl+E correct this")
}

func TestSignedMinutes_OfferNoCorrection(t *testing.T) {
	inBothMeetings(t, func(t *testing.T, l lang.Lang) {
		s := openClosed(t, l, paper.Sign(openClosed(t, l).M())...)
		s.WantNoEvents(func() {
			s.GoTo(ui.MinutesScreen).WantNot("Ctrl+E edit")
			s.Press("ctrl+e", "ctrl+n", "ctrl+e").WantNot("What is wrong?")
		})
	})
}
