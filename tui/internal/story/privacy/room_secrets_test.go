package privacy_test

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// After random keys, no slide shows a note, an input, the menu, a key hint or
// the totals of a sealed count. TestMirroredMode_KeepsItsPromises checks the
// strip.
func TestRoomView_ShowsNoSecrets(t *testing.T) {
	t.Parallel()
	keys := story.Keys("1 2 3 4 5 6 7 enter enter enter space + - up down left right tab esc esc " +
		"ctrl+s ctrl+n ctrl+e ctrl+o ctrl+r ctrl+k ctrl+x ctrl+z ctrl+y ctrl+t f1 f2 f5 f6 f12 " +
		"delete pgup pgdown ctrl+a")
	keys = append(keys, storytest.Secret, storytest.Secret, storytest.Secret, "2")
	rapid.Check(t, func(rt *rapid.T) {
		g := storytest.NewWatchedSession(t)
		// Some runs start in a sensitive state, such as a sealed count or an
		// unfinished note.
		trail := rapid.SampledFrom([][]string{
			nil,
			{story.Show(ui.AgendaScreen), "space", storytest.Secret},
			{story.Show(ui.SpeakersScreen), "enter", "ctrl+n", storytest.Secret, "ctrl+s"},
			{story.Show(ui.VoteScreen), "enter", "enter", "enter", "5", "enter", "1", "2", "enter", "1", "enter"},
		}).Draw(rt, "begin")
		trail = append(trail, rapid.SliceOfN(rapid.SampledFrom(keys), 1, 25).Draw(rt, "keys")...)
		for i, k := range trail {
			g.Press(k)
			window, slide := g.Pictures()
			m := g.Backend.Replay(t, story.MeetingID)
			for name, frame := range map[string]string{"window": window, "slide": slide} {
				if what := findLeak(m, frame); what != "" {
					rt.Fatalf("after %v the %s shows %s\n%s", trail[:i+1], name, what, frame)
				}
			}
		}
	})
}

// findLeak describes any private content in frame, or returns "" if there is
// none.
func findLeak(m *meeting.Meeting, frame string) string {
	lower := strings.ToLower(frame)
	for what, words := range map[string]string{
		"what was typed": storytest.Secret,
		"a help line":    "f1 ",
		"the undo hint":  "ctrl+z",
		"the menu":       "esc ",
		"overtime":       "(quá",
	} {
		if strings.Contains(lower, words) && !storytest.IsPublic(m, words) {
			return what
		}
	}
	return storytest.FindSealedTotal(m, frame)
}

func TestSingleScreen_HidesNotesAndSpeakerOvertime(t *testing.T) {
	note := "Đại diện phát biểu còn dài dòng"
	bodies := append(story.Begun(13, 12), meeting.ItemNoted{Item: story.ItemID(1), Note: note},
		meeting.SpeechQueued{ID: "s1", Speaker: "Thanh tra Bộ", Seconds: 60},
		meeting.SpeechBegun{Speech: "s1"}, meeting.SpeechNoted{Speech: "s1", Note: note})
	s := story.Open(t, bodies)
	s.Want(note)
	s.WaitMinutes(5)
	s.Show(ui.SpeakersScreen)
	s.Want(note, "quá")
	s.UseOneScreen()
	s.Press("f9") // uncover the console while the timer runs
	s.Want("F1", text.NoteSaved[lang.Vietnamese])
	s.WantNot(note, "quá", "05:1")
	s.Show(ui.AgendaScreen)
	s.WantNot(note)
}

func TestSingleScreen_HidesAgendaOvertime(t *testing.T) {
	s := story.Open(t, story.Begun(13, 12))
	s.WaitMinutes(25)
	s.Press("up")
	s.Want("25:", "chậm")
	s.UseOneScreen()
	s.WantNot("25:", "chậm")
	s.Press("f9").Want("F1")
	s.WantNot("25:", "chậm")
}

// The undo hint must not reveal the text of a correction or its reason.
func TestCorrection_TextIsShownOnlyToSecretary(t *testing.T) {
	letterhead := story.Conference(13).Info.Letterhead
	letterhead.Symbol = "BB-X"
	s := story.Open(t,
		append(story.Begun(13, 12), meeting.Closed{},
			meeting.LetterheadCorrected{Letterhead: letterhead, Reason: "văn thư nhầm", By: "Thư ký"}))
	s.WantNot("văn thư nhầm")
	s = story.Open(t,
		append(story.Begun(13, 12), meeting.FormallyCorrected{
			Text: "Ghi nhầm lời đồng chí Thứ trưởng", Reason: "nghe nhầm", By: "Thư ký",
		}))
	s.Want("Ctrl+Z hoàn tác đính chính")
	s.WantNot("Ghi nhầm")
	s.Press("f3")
	s.Want("Ghi nhầm", "nghe nhầm") // the history is private
	s.Press("esc")
	s.UseOneScreen()
	s.Press("f3", "f9")
	s.Want("đính chính")
	s.WantNot("Ghi nhầm", "nghe nhầm")
}
