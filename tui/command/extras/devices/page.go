package devices

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	_ "embed" // the page
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/theme"
)

// PageOptions say how the page looks until the program has told it more.
type PageOptions struct {
	Lang     lang.Lang
	Theme    theme.Name
	NoMotion bool
	Now      func() time.Time
}

// page shows what the hall sees in any browser: all of them are sent the same picture, and set it for their own screens.
type page struct {
	html    []byte
	policy  string // what a browser may load for it: nothing but the picture
	viewers chan struct{}

	mu      sync.Mutex
	told    []byte        // the last message
	changed chan struct{} // closed with the next
	others  bool          // a browser on another device than this has shown it
}

// message is what a browser is sent.
type message struct {
	Picture roomview.Picture `json:"picture"`
	Theme   theme.Name       `json:"theme"`
	Lang    string           `json:"lang"`
	Motion  bool             `json:"motion,omitempty"`
}

const (
	mostViewers = 250
	mostLinks   = 2 * mostViewers       // browsers open a second one before they need it
	frame       = 40 * time.Millisecond // between two pictures for one browser
	breath      = 2 * time.Second       // after which a browser hears that the program still runs
)

//go:embed page.html
var source string

func newPage(source string) *page {
	source = strings.ReplaceAll(source, "\r\n", "\n") // as a browser does before it compares the hashes
	hash := func(part string) string {
		_, inner, _ := strings.Cut(source, "<"+part+">")
		inner, _, _ = strings.Cut(inner, "</"+part+">")
		sum := sha256.Sum256([]byte(inner))
		return part + "-src 'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'; "
	}
	return &page{
		html:    []byte(source),
		viewers: make(chan struct{}, mostViewers),
		told:    []byte(`{"picture":{"foot":{}}}`),
		changed: make(chan struct{}),
		policy: "default-src 'none'; connect-src 'self'; " + hash("style") + hash("script") +
			"frame-ancestors 'none'; base-uri 'none'; form-action 'none'",
	}
}

// follow has the page show what the hall's window would, until the feed ends.
func (p *page) follow(ctx context.Context, feed roomview.Feed, opts PageOptions) {
	var mu sync.Mutex
	var f roomview.Follower
	learnt := make(chan struct{}, 1) // a long record comes faster than pictures are made of it
	go func() {
		for again := false; ; {
			news, err := feed(again)
			if err != nil {
				return
			}
			mu.Lock()
			again = f.Apply(news)
			mu.Unlock()
			select {
			case learnt <- struct{}{}:
			default:
			}
		}
	}()
	for second := time.Tick(time.Second); ; {
		mu.Lock()
		l := f.Lang(opts.Lang)
		p.show(message{f.Picture(l, opts.Now()), cmp.Or(f.ViewState.Theme, opts.Theme), l.String(), !opts.NoMotion})
		mu.Unlock()
		select {
		case <-ctx.Done():
			return
		case <-learnt:
		case <-second:
		}
	}
}

// show has all browsers see a picture.
func (p *page) show(m message) {
	told, _ := json.Marshal(m) // texts and numbers
	p.mu.Lock()
	defer p.mu.Unlock()
	if !bytes.Equal(told, p.told) {
		close(p.changed)
		p.told, p.changed = told, make(chan struct{})
	}
}

// last is the last message, and what is closed with the next.
func (p *page) last() ([]byte, <-chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.told, p.changed
}

func (p *page) serve(w http.ResponseWriter, r *http.Request) {
	if here, ok := r.Context().Value(http.LocalAddrContextKey).(net.Addr); ok && hostOf(here.String()) != hostOf(r.RemoteAddr) {
		p.mu.Lock()
		p.others = true
		p.mu.Unlock()
	}
	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Security-Policy", p.policy)
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Cache-Control", "no-store")
	_, _ = w.Write(p.html) // who has gone needs none
}

// seen is how many browsers show the page now, and whether one on another device has asked for it.
func (p *page) seen() (now int, others bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.viewers), p.others
}

// stream sends a browser the newest picture, as long as it listens.
func (p *page) stream(w http.ResponseWriter, r *http.Request) {
	select {
	case p.viewers <- struct{}{}:
		defer func() { <-p.viewers }()
	default:
		http.Error(w, "", http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	w.Header().Set("Cache-Control", "no-store")
	for out := http.NewResponseController(w); ; {
		told, next := p.last()
		_ = out.SetWriteDeadline(time.Now().Add(5 * breath)) // it can be set on every connection
		if _, err := fmt.Fprintf(w, "data: %s\n\n", told); err != nil || out.Flush() != nil {
			return
		}
		select {
		case <-r.Context().Done():
			return
		case <-time.After(frame):
		}
		select {
		case <-r.Context().Done():
			return
		case <-next:
		case <-time.After(breath):
		}
	}
}
