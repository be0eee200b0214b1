package command

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui"
	"thuky/tui/command/extras/devices"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/story"
	"thuky/tui/internal/theme"
)

var pictures = flag.String("pictures", "", "a folder for pictures of the page in every state: to be looked at")

// In every state a person reads on the page what the hall is told: all of it, in its order, within the screen, what is largest largest.
func TestABrowserShowsEveryState(t *testing.T) {
	t.Parallel()
	news := make(chan roomview.FeedItem)
	server := devices.New(devices.Options{
		Key: filepath.Join(t.TempDir(), "key"), Page: devices.PageOptions{Now: time.Now, NoMotion: true},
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
	if err := server.Open(netip.MustParseAddrPort("127.0.0.1:0"), story.ID, ""); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { <-server.Close() })
	b := browse(t, server.Address())
	for i, v := range story.HallSights(t) {
		languages := []lang.Lang{lang.Vietnamese, lang.English}
		for j, l := range story.Unless(languages[i%2:][:1], languages) {
			window, look := &story.HallWindow{}, theme.Names()[1+(i+j)%3]
			s := v.See(t, l, func(o *tui.Options) { o.Hall, o.Theme = window, look })
			events, _ := s.Desk.Events(story.ID)
			news <- roomview.FeedItem{Reset: true}
			for _, e := range events {
				news <- roomview.FeedItem{Event: e}
			}
			told := window.Views[len(window.Views)-1]
			told.Now, told.SentAt = s.Now(), time.Now()
			raw, _ := json.Marshal(told)
			news <- roomview.FeedItem{View: raw}
			p, _ := s.App.Picture()
			for _, w := range story.Unless(windows[i/4%3:][:1], windows) {
				b.shows(w, p)
				b.picture(fmt.Sprintf("%s-%s-%v.png", v.Name, l, w.width))
			}
		}
	}
}

// shows wants a picture read on the page.
func (b *browser) shows(w window, p roomview.Picture) {
	b.t.Helper()
	p.Clock = "" // which runs
	seen := b.reads(w, strings.Join(strings.Fields(p.String()), " "))
	largest, size := append(slices.Clone(p.Names), p.Sentence), 0.0
	for _, r := range p.Rows {
		if p.Names == nil {
			largest = append(largest, r.Name)
		}
	}
	for _, t := range seen.Texts {
		if slices.Contains(largest, t.Text) {
			size = t.Size
		}
	}
	least, above := w.height/32, 0.0
	if w.phone {
		least = 14
	}
	for _, t := range seen.Texts {
		within := t.Left >= 0 && t.Right <= w.width && t.Top >= 0 && t.Bottom <= w.height
		if !within || t.Top < above-t.Size/4 || t.Size < least || t.Size > size && p.Tone != roomview.Urgent || t.Contrast < 7 {
			b.t.Errorf("%s at %v has %+v, where what is largest has %v px", p.State, w, t, size)
		}
		above = t.Top
	}
}

func (b *browser) picture(name string) {
	if *pictures == "" {
		return
	}
	var shot struct{ Data []byte }
	b.ask("Page.captureScreenshot", nil, &shot)
	if err := os.WriteFile(filepath.Join(*pictures, name), shot.Data, 0o600); err != nil {
		b.t.Fatal(err)
	}
}

// taken is a port of this machine that somebody has, below those that the system gives out.
func taken(t *testing.T, from int) net.Listener {
	t.Helper()
	for port := from; ; port++ {
		if l, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", port)); err == nil {
			t.Cleanup(func() { _ = l.Close() })
			return l
		}
	}
}

// letInAt starts the program on a meeting into which others were let at a port.
func (s *secretary) letInAt(l net.Listener) *devices.Server {
	s.t.Helper()
	if err := s.store.SaveDraft(demo.ID, "host", []byte(l.Addr().String())); err != nil {
		s.t.Fatal(err)
	}
	return s.couldInvite(backup.Keep(s.store), nil)
}

// The page follows the secretary's keys and keeps its screen lit. It turns pale while another meeting is let in, which answers it with an
// error, and comes back by itself with the program.
func TestThePageComesBackByItself(t *testing.T) {
	if !*seeded.Long {
		t.Skip("it waits for the browser to try again: -long")
	}
	t.Parallel()
	s, w, port := atTheTable(t, 14, 0), windows[1], taken(t, 17880)
	s.key = filepath.Join(t.TempDir(), "key")
	_ = port.Close()
	server := s.letInAt(port)
	b := browse(t, server.Address())
	s.begin("Ổn định tổ chức")
	s.press("2", "home")
	s.times(7, "space")
	b.reads(w, "Có mặt 7 trên 13")
	b.await(w, "a film that plays", func(s sight) bool { return s.Awake })
	again := s.killedAndStartedAgain()
	at, _ := server.At()
	if err := server.Open(at, "another", ""); err != nil {
		t.Fatal(err)
	}
	b.await(w, "pale", func(s sight) bool { return s.Pale })
	<-server.Close()
	again.key = s.key
	again.couldInvite(backup.Keep(again.store), nil)
	again.press("2", "ctrl+a")
	b.reads(w, "Có mặt 13 trên 13")
}

func TestAPortThatIsTakenIsTold(t *testing.T) {
	t.Parallel()
	s, port := atTheTable(t, 14, 0), taken(t, 18880)
	server := s.letInAt(port)
	s.term.Want("đang bị chương trình khác dùng", server.Address())
}
