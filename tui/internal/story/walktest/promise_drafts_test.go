package walktest_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/console/history"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/scores"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/retrace"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// marker is the text that the secretary leaves unfinished. A cell takes only its figures.
const marker, markerFigures = "quokka", "7,25"

// checkDrafts enters something at every spot. It checks that each draft names its item, and that a
// restart brings the input back, or says that it could not. The second restart is in the other
// language, so that the same keys do not lead back to the dialog.
func (v visit) checkDrafts(t *testing.T, spots []spot) {
	for _, changesLanguage := range []bool{false, true} {
		s := v.again(t)
		if !enterEverywhere(s, spots) {
			return
		}
		checkDraftKeys(s)

		box, typed := drawing(s), entered(s)
		v.restart(s, changesLanguage)
		isBack := top(s) != nil && entered(s) == typed && (typed != "" || top(s).Describe().HasUndraftedInput)
		if typed == "" && !changesLanguage { // ticks and previews can be compared only as they are drawn
			isBack = top(s) != nil && drawing(s) == box
		}
		isSaved := strings.Contains(recorded(s)+s.App.Controls().Gathered()+privateNotes(s), marker)
		notices := []lang.Text{
			text.AnswerNotRestored, text.DraftKept, text.ListNotRestored, text.StartScreenUnfinished, text.AgendaKept,
		}
		isQuoted := !strings.Contains(typed, marker) || strings.Contains(s.Screen()+s.App.Controls().Message(), marker)
		isTold := shows(s.Screen(), text.CorrectionLeft) ||
			(isQuoted && slices.ContainsFunc(notices, func(notice lang.Text) bool { return shows(s.Screen(), notice) }))
		s.Assert(isBack || isTold || (isSaved && strings.Count(typed, marker) <= 1), "a restart loses\n%s", box)
	}
}

// enterEverywhere changes each field of the open form, or the last spot of any other dialog. It reports
// false if the dialog takes no input, or only searches.
func enterEverywhere(s *story.Story, spots []spot) bool {
	d, last := top(s), spots[len(spots)-1]
	if dialog.FormIn(d) != nil {
		for _, f := range spots {
			if at, _ := f.focus(s).Focused(); at == f.index && f.Choice.Options == nil { // text may have hidden it
				s.Paste(marker)
			}
		}
		if entered(s) == "" { // it has only choices
			s.Press("right")
		}
		return true
	}

	before := drawing(s.Press(last.keys...))
	switch d := d.(type) {
	case *dialog.Grid:
		s.Press(markerFigures)
	case *dialog.Checks:
		s.Press("space")
	case *dialog.Pick:
		if !dialog.TraitsOf(d).TakesFreeText {
			return false
		}
		s.Paste(marker)
	case *dialog.Confirm:
		if !dialog.TraitsOf(d).TakesText() {
			return false
		}
		s.Paste(marker)
	case *editor.NoteDialog, *dialog.PrivateNote:
		s.Paste(marker)
	case *dialog.Reader, *dialog.Preview, *history.Dialog:
		return false
	default: // in the preview of a file, leave a row out
		if d.Traits().RecordsAtOnce != nil {
			return false
		}
		s.Press("home", "down", story.Sign("-"))
	}
	return top(s) == d && drawing(s) != before
}

// sharedDrafts holds the keys of the drafts that belong to the whole meeting, or say where they belong.
var sharedDrafts = slices.Concat(scores.DraftKeys(), []string{
	retrace.DraftKey, typing.DraftKey, ui.MembersDraftKey, ui.PledgeDraftKey, ui.MinutesDraftKey,
	ui.PrivateNotesDraftKey,
})

// checkDraftKeys checks that the key of any draft that has the marker names its item, speech or vote.
func checkDraftKeys(s *story.Story) {
	for key, draft := range s.Backend.Drafts {
		if !strings.Contains(string(draft), marker) {
			continue
		}

		id, key, _ := strings.Cut(key, "/")
		m := s.Backend.Replay(s.T, id)
		subject := meeting.ID(key[strings.LastIndex(key, "/")+1:])
		isSpeech := slices.ContainsFunc(m.Speeches, func(x *meeting.Speech) bool { return x.ID == subject })
		isBeforeFirstItem := subject == "" && m.CurrentItem() == nil
		isPlaced := m.Item(subject) != nil || m.Round(subject) != nil || isSpeech || isBeforeFirstItem
		s.Assert(isPlaced || slices.Contains(sharedDrafts, key), "the draft %q has no item", key)
	}
}

func privateNotes(s *story.Story) string {
	return string(s.Backend.Drafts[story.MeetingID+"/"+ui.PrivateNotesDraftKey])
}

// restart starts the program again where v was, in the last meeting or on the start screen.
func (v visit) restart(s *story.Story, changesLanguage bool) {
	language := s.App.Controls().Frame().Lang
	if changesLanguage {
		language = map[lang.Lang]lang.Lang{lang.English: lang.Vietnamese, lang.Vietnamese: lang.English}[language]
	}

	s.Restart(func(o *tui.Options) {
		o.Lang, o.MeetingID = language, ""
		if v.isInMeeting {
			ids := s.MeetingIDs()
			o.MeetingID = ids[len(ids)-1]
		}
		if v.option != nil {
			v.option(o)
		}
	})
}
