package tui_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"pgregory.net/rapid"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// secret is typed into every input. The room view must never show it, saved or
// not.
const secret = "zqx"

// watchedSession is a console and a room window, whose content a test checks
// after every key.
type watchedSession struct {
	*story.Story
	window     *roomview.Window
	publisher  *story.RoomRecorder
	eventsSent int // the number of events sent to window
}

// newWatchedSession starts a meeting with a sealed election and a queued
// speaker.
func newWatchedSession(t testing.TB) *watchedSession {
	t.Helper()
	window := &story.RoomRecorder{Open: true}
	title := story.Conference(5).Titles[0]
	title.Rule.Sealed = true
	s := story.Open(t, append(story.Nominated(5, 5, 3), meeting.TitleChanged{NewTitle: title},
		meeting.SpeechQueued{NewSpeech: meeting.NewSpeech{ID: "s1", Speaker: "Thanh tra Bộ", Seconds: 10}}),
		func(o *tui.Options) { o.RoomPublisher = window })
	s.Resize(120, 40)
	g := &watchedSession{
		Story: s, publisher: window, window: roomview.NewWindow(nil, roomview.WindowOptions{Theme: "dark", Now: s.Now}),
	}
	g.window.Update(tea.WindowSizeMsg{Width: 120, Height: 40})
	return g
}

// pressOrType presses key, or types it if it is secret.
func (g *watchedSession) pressOrType(key string) {
	g.Program.Press(strings.Fields(strings.Replace(key, secret, strings.Join(strings.Split(secret, ""), " "), 1))...)
}

// pictures returns the content of the room window, which browsers also receive,
// and of the slide on this terminal.
func (g *watchedSession) pictures() (window, slide string) {
	events, _ := g.Backend.Events(story.MeetingID)
	for ; g.eventsSent < len(events); g.eventsSent++ {
		g.window.Update(roomview.FeedItem{Event: events[g.eventsSent]})
	}
	if n := len(g.publisher.Views); n > 0 {
		raw, _ := json.Marshal(g.publisher.Views[n-1])
		g.window.Update(roomview.FeedItem{View: raw})
	}
	p, _ := g.App.RoomPicture()
	return fmt.Sprintf("%#v", g.window.Picture()), fmt.Sprintf("%#v", p)
}

// After random keys, no slide shows a note, an input, the palette, a key hint or
// the totals of a sealed count. TestMirroredMode_KeepsItsPromises checks the
// strip.
func TestRoomView_ShowsNoSecrets(t *testing.T) {
	t.Parallel()
	keys := []string{
		"1", "2", "3", "4", "5", "6", "7", "enter", "enter", "enter", "space", "+", "-", "up", "down", "left", "right",
		"tab", "esc", "esc",
		"ctrl+s", "ctrl+n", "ctrl+e", "ctrl+o", "ctrl+r", "ctrl+k", "ctrl+x", "ctrl+z", "ctrl+y", "ctrl+t", "f1", "f2",
		"f5", "f6", "f12",
		"delete", "pgup", "pgdown", "ctrl+a", secret, secret, secret, "2",
	}
	rapid.Check(t, func(rt *rapid.T) {
		g := newWatchedSession(t)
		// Some runs start in a sensitive state, such as a sealed count or an
		// unfinished note.
		trail := rapid.SampledFrom([][]string{
			nil,
			{"1", "space", secret},
			{"3", "enter", "ctrl+n", secret, "ctrl+s"},
			{"5", "enter", "enter", "enter", "5", "enter", "1", "2", "enter", "1", "enter"},
		}).Draw(rt, "begin")
		trail = append(trail, rapid.SliceOfN(rapid.SampledFrom(keys), 1, 25).Draw(rt, "keys")...)
		for i, k := range trail {
			g.pressOrType(k)
			window, slide := g.pictures()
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
		"what was typed": secret,
		"a help line":    "f1 ",
		"the undo hint":  "ctrl+z",
		"the palette":    "esc ",
		"overtime":       "(quá",
	} {
		if strings.Contains(lower, words) && !isPublic(m, words) {
			return what
		}
	}
	return findSealedTotal(m, frame)
}

// findSealedTotal returns a description if frame shows the totals of a sealed
// vote, and "" otherwise.
func findSealedTotal(m *meeting.Meeting, frame string) string {
	for _, r := range m.OpenRounds() {
		if r.Sealed && r.Counted() && strings.Contains(frame, `State:"counting"`) {
			return "a sealed total"
		}
	}
	return ""
}

// isPublic reports whether word is secret and was entered in a public field,
// such as a name, motion or resolution.
func isPublic(m *meeting.Meeting, word string) bool {
	if word != secret {
		return false
	}
	var fields []string
	for _, u := range m.Units {
		fields = append(fields, u.Name)
	}
	for _, it := range m.Items {
		fields = append(fields, it.Name, it.Who)
	}
	for _, s := range m.Speeches {
		fields = append(fields, s.Speaker, s.Topic)
	}
	for _, x := range m.Titles {
		fields = append(fields, x.Name)
		for _, n := range x.Nominees {
			fields = append(fields, m.NomineeName(n))
		}
	}
	for _, r := range m.Rounds {
		fields = append(fields, r.Subject)
		if r.Settlement != nil {
			fields = append(fields, r.Settlement.Reason, r.Settlement.Witnesses)
		}
	}
	for _, d := range m.Decisions {
		fields = append(fields, d.Text)
	}
	if h := m.Heads; h != nil {
		fields = append(fields, h.Head.String(), h.Number)
		for _, p := range h.Deputies {
			fields = append(fields, p.String())
		}
	}
	fields = append(fields, m.Info.Title, m.Info.Cluster, m.Info.Place)
	return strings.Contains(strings.ToLower(strings.Join(fields, "\n")), word)
}

func TestSingleScreen_HidesNotesAndSpeakerOvertime(t *testing.T) {
	note := "Đại diện phát biểu còn dài dòng"
	bodies := append(story.Begun(13, 12), meeting.ItemNoted{Item: story.ItemID(1), Note: note},
		meeting.SpeechQueued{NewSpeech: meeting.NewSpeech{ID: "s1", Speaker: "Thanh tra Bộ", Seconds: 60}},
		meeting.SpeechBegun{Speech: "s1"}, meeting.SpeechNoted{Speech: "s1", Note: note})
	s := story.Open(t, bodies)
	s.Want(note)
	s.WaitMinutes(5)
	s.Press("3")
	s.Want(note, "quá")
	s.UseOneScreen()
	s.Press("f9") // uncover the console while the timer runs
	s.Want("F1", text.NoteSaved[lang.Vietnamese])
	s.WantNot(note, "quá", "05:1")
	s.Press("1")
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
			meeting.LetterheadAmended{Letterhead: letterhead, Reason: "văn thư nhầm", By: "Thư ký"}))
	s.WantNot("văn thư nhầm")
	s = story.Open(t,
		append(story.Begun(13, 12), meeting.Amended{
			Amendment: meeting.Amendment{Text: "Ghi nhầm lời đồng chí Thứ trưởng", Reason: "nghe nhầm", By: "Thư ký"},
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
