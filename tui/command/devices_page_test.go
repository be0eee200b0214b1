package command

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"image/png"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/data/live"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui"
	"thuky/tui/command/extras/devices"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/story/teadriver"
	"thuky/tui/internal/widget/theme"
)

// In every state, the page shows all the text of the room view, legibly and
// within the viewport.
func TestRoomPage_ShowsEveryState(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	news := make(chan roomview.FeedItem)
	server := devices.New(devices.Options{
		KeyFile: filepath.Join(t.TempDir(), "key"), Page: devices.PageOptions{Now: time.Now, NoMotion: true},
		Feed: func(ctx context.Context, _ string) roomview.Feed {
			return func(bool) (roomview.FeedItem, error) {
				select {
				case n := <-news:
					return n, nil
				case <-ctx.Done():
					return roomview.FeedItem{}, ctx.Err()
				}
			}
		},
	})
	if err := server.Open(netip.MustParseAddrPort("127.0.0.1:0"), story.MeetingID, ""); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { <-server.Close() })
	b := openBrowser(t, server.PageURL())
	for i, v := range append(seeded.Sample(story.RoomScenarios(t)), longTextScenario()) {
		languages := []lang.Lang{lang.Vietnamese, lang.English}
		for j, l := range story.Cases(languages[i%2:][:1], languages) {
			// The Auto theme covers the ceremony theme too, because it is the
			// default for Vietnamese slides.
			window, themeName := &story.RoomRecorder{}, theme.Names()[(i+j)%4]
			s := v.Open(t, l, func(o *tui.Options) { o.RoomPublisher, o.Theme = window, themeName })
			events, _ := s.Backend.Events(story.MeetingID)
			news <- roomview.FeedItem{Reset: true}
			for _, e := range events {
				news <- roomview.FeedItem{Event: e}
			}
			view := window.Views[len(window.Views)-1]
			view.Now, view.SentAt = s.Now(), time.Now()
			raw, _ := json.Marshal(view)
			news <- roomview.FeedItem{View: raw}
			p, _ := s.App.RoomPicture()
			sizes := story.Cases(viewports[i/4%3:][:1], viewports)
			if v.Name == "text" {
				sizes = viewports
				s.WantRoom("text", "Kết quả")
			}
			for _, w := range sizes {
				b.wantPicture(w, p)
				b.saveScreenshot(fmt.Sprintf("%s-%s-%v.png", v.Name, l, w.width))
			}
		}
	}
}

// longTextScenario returns a page of a report, above a footer that is too long for
// one line.
func longTextScenario() story.Scenario {
	bodies := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Info.Title = "Hội nghị tổng kết công tác thi đua, khen thưởng năm 2020 và ký kết giao ước thi đua " +
			"năm 2021 của các đơn vị xây dựng pháp luật"
	})
	keys := []string{
		toAgenda, "## Kết quả", "enter", "- Hoàn thành kế hoạch", "enter", strings.Repeat("Vượt chỉ tiêu. ", 20),
		"esc", "f2", "dua bao cao", "enter", "enter", "enter",
	}
	return story.Scenario{Name: "text", Events: bodies, Keys: keys}
}

// wantPicture checks that the page shows p legibly in the viewport w.
func (b *browser) wantPicture(w viewport, p roomview.Picture) {
	b.t.Helper()
	const onFirstPage = 6
	p.Clock, p.Rows = "", p.Rows[:min(len(p.Rows), onFirstPage)] // the clock keeps changing
	words := strings.FieldsFunc(strings.ToLower(p.String()), func(r rune) bool {
		return unicode.IsSpace(r) || unicode.IsPunct(r)
	})
	seen := b.await(w, p.String(), func(s pageState) bool {
		shown := strings.ToLower(s.String())
		return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(shown, word) })
	})
	for _, t := range seen.Texts {
		within := t.Left >= 0 && t.Right <= w.width && t.Top >= 0 && t.Bottom <= w.height
		if !within || t.Size < max(11, w.width/64) || t.Contrast < 7 {
			b.t.Errorf("%s at %v has %+v", p.State, w, t)
		}
	}
}

// saveScreenshot writes a screenshot to the folder that -pictures names, if
// any.
func (b *browser) saveScreenshot(name string) {
	if *storytest.PicturesDir == "" {
		return
	}
	var shot struct{ Data []byte }
	b.call("Page.captureScreenshot", nil, &shot)
	if err := os.WriteFile(filepath.Join(*storytest.PicturesDir, name), shot.Data, 0o600); err != nil {
		b.t.Fatal(err)
	}
}

// listenOnFreePort listens on the first free loopback port at or above from,
// which should be below the range of ephemeral ports.
func listenOnFreePort(t *testing.T, from int) net.Listener {
	t.Helper()
	for port := from; ; port++ {
		if l, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", port)); err == nil {
			t.Cleanup(func() { _ = l.Close() })
			return l
		}
	}
}

// restartWithSavedAddress starts the program as if it had earlier shared the
// meeting at the address of l.
func (s *secretary) restartWithSavedAddress(l net.Listener) *devices.Server {
	s.t.Helper()
	if err := s.store.SaveDraft(demo.ID, "host", []byte(l.Addr().String())); err != nil {
		s.t.Fatal(err)
	}
	return s.startDeviceServer(backup.NewKeeper(s.store), nil)
}

// The page follows the secretary's keys and keeps the display on. It fades
// while the server shares another meeting and answers it with an error. It
// reconnects by itself when the program returns.
func TestRoomPage_ReconnectsAfterRestart(t *testing.T) {
	fixture.Slow(t, "it waits for the browser to try again")
	t.Parallel()
	s, w, port := newSecretary(t, 14, 0), viewports[1], listenOnFreePort(t, 17880)
	s.hostKeyFile = filepath.Join(t.TempDir(), "key")
	_ = port.Close()
	server := s.restartWithSavedAddress(port)
	b := openBrowser(t, server.PageURL())
	s.beginItem("Ổn định tổ chức")
	s.press(toPeople, "home")
	s.pressTimes(7, "space")
	b.awaitText(w, "Có mặt 7/13")
	b.await(w, "a playing video", func(s pageState) bool { return s.Awake })
	again := s.crashAndRestart()
	at, _ := server.PageAddr()
	if err := server.Open(at, "another", ""); err != nil {
		t.Fatal(err)
	}
	b.await(w, "pale", func(s pageState) bool { return s.Pale })
	<-server.Close()
	again.hostKeyFile = s.hostKeyFile
	again.startDeviceServer(backup.NewKeeper(again.store), nil)
	again.press(toPeople, "ctrl+a")
	b.awaitText(w, "Có mặt 13/13")
}

func TestDevices_BusyPortIsReported(t *testing.T) {
	t.Parallel()
	s, port := newSecretary(t, 14, 0), listenOnFreePort(t, 18880)
	server := s.restartWithSavedAddress(port)
	s.term.Want("đang bị phần mềm khác dùng", server.PageURL())
}

// One command puts the meeting, in red and gold and with the logo, in a browser.
func TestSecondScreen_ShowsMeetingInBrowser(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newSecretary(t, 14, 0)
	var logo bytes.Buffer
	err := png.Encode(&logo, image.NewGray(image.Rect(0, 0, 40, 40)))
	err = errors.Join(err, os.WriteFile(filepath.Join(filepath.Dir(s.store.Path()), "logo.png"), logo.Bytes(), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	liveServer, err := live.Serve(s.store)
	if err != nil {
		t.Skip("this system has no sockets: ", err)
	}
	t.Cleanup(func() { _ = liveServer.Close() })
	backend := fakeOpener{data.Backend{Keeper: backup.NewKeeper(s.store)}, make(chan string, 1)}
	opts := tui.Options{MeetingID: demo.ID, Now: s.now, RoomPublisher: liveServer}
	t.Cleanup(devices.ServeLocally(backend.Backend, &opts).Close)
	app, err := tui.New(backend, opts)
	if err != nil {
		t.Fatal(err)
	}
	s.app, s.term = app, teadriver.Start(t, app, 80, 24)
	s.pickFromList("f2", "man hinh thu hai")
	s.press("enter")
	s.term.Await("http://127.0.0.1:")

	b := openBrowser(t, <-backend.opened)
	b.await(viewports[1], "the logo on red", func(p pageState) bool { return p.Logo && p.Paper == "rgb(135, 0, 0)" })
	s.press("esc")
	s.beginItem("Ổn định tổ chức")
	s.press(toPeople, "ctrl+a")
	b.awaitText(viewports[1], "Có mặt 13/13")
}
