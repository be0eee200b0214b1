package projector_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestRoomWindow_ReloadsAfterMissingEvent(t *testing.T) {
	d, now := story.NewBackend(), &story.Clock{}
	d.Record(t, story.MeetingID, now, story.Begun(5, 5)...)
	events, _ := d.Events(story.MeetingID)
	asked := make(chan bool, 10)
	x := render.NewWindow(func(again bool) (roomview.FeedItem, error) {
		asked <- again
		return roomview.FeedItem{}, nil
	},
		render.WindowOptions{Theme: "dark", Now: now.Now})
	run := func(n roomview.FeedItem) bool {
		_, cmd := x.Update(n)
		for _, c := range batchedCommands(cmd) {
			c()
		}
		return <-asked
	}
	if run(roomview.FeedItem{Event: events[0]}) {
		t.Error("the first event caused a reload")
	}
	if !run(roomview.FeedItem{Event: events[2]}) {
		t.Error("a gap in the events caused no reload")
	}
	if run(roomview.FeedItem{Reset: true}) || run(roomview.FeedItem{View: json.RawMessage(`{}`)}) {
		t.Error("a reset or a view state caused a reload")
	}
}

// batchedCommands runs cmd and returns the commands in its batch, or nil if it
// is not a batch.
func batchedCommands(cmd tea.Cmd) []tea.Cmd {
	if cmd == nil {
		return nil
	}
	if many, ok := cmd().(tea.BatchMsg); ok {
		return many
	}
	return nil
}

func TestRoomWindow_FollowsConsole(t *testing.T) {
	h := &story.RoomRecorder{Open: true}
	s := story.Open(t, story.Begun(13, 12), func(o *tui.Options) { o.RoomPublisher = h }).Press("f12")
	s.Want("F1") // with a room window, the console stays visible
	last := h.Views[len(h.Views)-1]
	s.Assert(last.ForceSlide, "the window received %+v", last)
	s.Press("f12")
	s.Find("dien tap")
	last = h.Views[len(h.Views)-1]
	s.Assert(last.Rehearsal && !last.ForceSlide, "in a rehearsal the window received %+v", last)
}

func TestRoomWindow_ShowsRehearsal(t *testing.T) {
	s, sees := story.OpenWithRoom(t, story.Begun(5, 5))
	s.Find("dien tap")
	s.Show(ui.AgendaScreen).Press("down", "enter") // the report begins
	rehearsed := func(state string) bool {
		return sees().State == state && sees().Footer.Notice == text.Rehearsal[lang.Vietnamese]
	}
	s.Assert(rehearsed("item") && strings.Contains(sees().String(), "Báo cáo tổng kết"),
		"in a rehearsal the room view shows\n%s", sees())
	s.Press("f12")
	s.Assert(rehearsed("title"), "behind the slide the room view shows\n%s", sees())
	s.Press("f12")
	s.Find("danh sach hoi nghi")
	s.Press("enter")
	s.Assert(sees().State == "roll" && sees().Footer.Notice == "", "after the rehearsal the room view shows\n%s",
		sees())
}

func TestRoomWindow_ShowsItsFeed(t *testing.T) {
	d, now := story.NewBackend(), &story.Clock{}
	d.Record(t, story.MeetingID, now, story.Begun(13, 12)...)
	events, _ := d.Events(story.MeetingID)
	feed := make(chan roomview.FeedItem)
	x := render.NewWindow(func(bool) (roomview.FeedItem, error) { return <-feed, nil },
		render.WindowOptions{Theme: "dark", Now: now.Now})
	send := func(n roomview.FeedItem) { x.Update(n) }
	x.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	shows := func(want string) {
		t.Helper()
		if got := x.Picture().String(); !strings.Contains(got, want) {
			t.Fatalf("the window does not show %q\n%s", want, got)
		}
	}
	shows(text.RoomDisconnected[lang.Vietnamese])
	for _, e := range events {
		send(roomview.FeedItem{Event: e})
	}
	shows("12/13")
	raw, err := json.Marshal(roomview.ViewState{Lang: "en", Now: now.Now().Add(-time.Hour), SentAt: now.Now()})
	if err != nil {
		t.Fatal(err)
	}
	send(roomview.FeedItem{View: raw})
	shows("Attendance")
	send(roomview.FeedItem{View: []byte(`"of a later version"`)})
	shows("Attendance")
	send(roomview.FeedItem{Event: events[1]}) // out of sequence
	shows("12 of 13")
	send(roomview.FeedItem{Reset: true})
	shows(text.RoomDisconnected[lang.English])
	named := render.NewWindow(nil, render.WindowOptions{
		Theme: "dark", Now: now.Now, Lang: lang.Vietnamese, KeepLang: true, AwaitedFile: "khac.db",
	})
	named.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	x = named
	shows("khac.db")
	for _, e := range events {
		send(roomview.FeedItem{Event: e})
	}
	send(roomview.FeedItem{View: raw})
	shows(text.RoomRoll[lang.Vietnamese]) // KeepLang overrides the view state
}

func TestFollower_DrawsNothingUntilItHasCaughtUp(t *testing.T) {
	s := story.Open(t, storytest.ClosedSessionEvents())
	var f roomview.Follower
	f.Apply(roomview.FeedItem{Reset: true, More: true})
	for _, e := range s.Backend.Records[story.MeetingID] {
		f.Apply(roomview.FeedItem{Event: e, More: true})
		s.Assert(f.Picture(lang.Vietnamese, s.Now()).State == "waiting", "event %d is drawn", e.Seq)
	}
	f.Apply(roomview.FeedItem{View: json.RawMessage(`{}`)})
	want, _ := s.App.RoomPicture()
	got := f.Picture(lang.Vietnamese, s.Now())
	s.Assert(got.State == want.State, "the room sees\n%s", got)
}
