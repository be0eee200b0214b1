package storytest

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/story"
)

// SecondItemHidden makes the second agenda item confidential.
var SecondItemHidden = meeting.ConfidentialitySet{Item: story.ItemID(2), Confidential: true}

// SecretMarker marks confidential text, so that a test can find it in any
// output.
const SecretMarker = "zqx"

// ClosedSessionEvents returns a meeting whose fourth item is running. Everything
// under it is marked: a sub-item, text, a speech, a decision, an action, a motion
// and a nominee. A public decision precedes it.
func ClosedSessionEvents() []meeting.Body {
	item, key := story.ItemID(4), meeting.TypedTextKey("t1")
	outline := meeting.OutlineSet{}
	for _, id := range []meeting.ID{"i1", "i2", "i3", item, "sub", "i5"} {
		outline.Items = append(outline.Items, meeting.OutlineItem{Item: id, Level: 1})
	}
	outline.Items[4].Level = 2
	return append(story.Begun(5, 5),
		meeting.DecisionMade{ID: "d1", Text: "Mua bàn"},
		meeting.ItemInserted{ID: "sub", Name: "zqx mục", Type: meeting.Other, Before: "i5"},
		outline, meeting.ItemBegun{Item: item},
		meeting.MinutesEdited{
			Entries: []meeting.EntryEdit{{Key: key, Lines: []string{"zqx ghi"}}},
			Orders:  []meeting.SectionOrder{{Section: meeting.ItemSection(item), Keys: []meeting.EntryKey{key}}},
		},
		meeting.ItemBegun{Item: "sub"},
		meeting.SpeechQueued{ID: "s1", Speaker: "zqx Lan", Topic: "zqx ý"},
		meeting.SpeechBegun{Speech: "s1"}, meeting.SpeechEnded{Speech: "s1"},
		meeting.DecisionMade{ID: "d2", Text: "zqx khiển trách"},
		meeting.ActionGiven{ID: "a1", By: "zqx", Text: "zqx gửi", Owner: "zqx"},
		meeting.Nominated{Election: story.MinistryAward, ID: "n1", Name: "zqx An"},
		meeting.RoundOpened{ID: "r1", Question: "zqx hỏi", Rule: story.HandsRule()},
		meeting.MotionLeft{Round: "r1", State: meeting.PutOff},
	)
}

// AfterClosedSession returns the events of ClosedSessionEvents with the item made
// confidential, followed by the next item and a public decision.
func AfterClosedSession() []meeting.Body {
	session := meeting.ClosedSession{Ground: "Công tác cán bộ", Outcome: "Đã xem xét"}
	return append(ClosedSessionEvents(),
		meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true, ClosedSession: session},
		meeting.ItemBegun{Item: story.ItemID(5)}, meeting.DecisionMade{ID: "d3", Text: "Mua ghế"})
}

// HasMarker reports whether s contains the marker of confidential text, in any
// case.
func HasMarker(s string) bool { return strings.Contains(strings.ToLower(s), SecretMarker) }

// PressWatched presses each of the [story.Keys], and fails if the terminal or the picture
// for the room window and browsers then has the marker.
func PressWatched(s *story.Story, keys string) {
	s.T.Helper()
	for _, key := range story.Keys(keys) {
		s.Press(key)
		picture, _ := s.App.RoomPicture()
		s.Assert(!HasMarker(s.View().Content+fmt.Sprint(picture)), "the marker appears after %s of %q", key, keys)
	}
}

// Secret is typed into every input. The room view must never show it, saved or
// not.
const Secret = "zqx"

// WatchedSession is a console and a room window, whose content a test checks
// after every key.
type WatchedSession struct {
	*story.Story
	window     *render.Window
	publisher  *story.RoomRecorder
	eventsSent int // the number of events sent to window
}

// NewWatchedSession starts a meeting with a sealed election and a queued
// speaker.
func NewWatchedSession(t testing.TB) *WatchedSession {
	t.Helper()
	window := &story.RoomRecorder{Open: true}
	election := story.Conference(5).Elections[0]
	election.Rule.Sealed = true
	s := story.Open(t, append(story.Nominated(5, 5, 3), meeting.ElectionChanged{NewElection: election},
		meeting.SpeechQueued{ID: "s1", Speaker: "Thanh tra Bộ", Seconds: 10}),
		func(o *tui.Options) { o.RoomPublisher = window })
	s.Resize(120, 40)
	g := &WatchedSession{
		Story: s, publisher: window, window: render.NewWindow(nil, render.WindowOptions{Theme: "dark", Now: s.Now}),
	}
	g.window.Update(tea.WindowSizeMsg{Width: 120, Height: 40})
	return g
}

// Pictures returns the content of the room window, which browsers also receive,
// and of the slide on this terminal.
func (g *WatchedSession) Pictures() (window, slide string) {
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

// FindSealedTotal returns a description if frame shows the totals of a sealed
// vote, and "" otherwise.
func FindSealedTotal(m *meeting.Meeting, frame string) string {
	for _, r := range m.OpenRounds() {
		if r.Sealed && r.Counted() && strings.Contains(frame, `State:"counting"`) {
			return "a sealed total"
		}
	}
	return ""
}

// IsPublic reports whether word is secret and was entered in a public field,
// such as a name, motion or resolution.
func IsPublic(m *meeting.Meeting, word string) bool {
	if word != Secret {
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
	for _, x := range m.Elections {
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

	fields = append(fields, m.Info.Title, m.Info.Organisation, m.Info.Place)
	return strings.Contains(strings.ToLower(strings.Join(fields, "\n")), word)
}
