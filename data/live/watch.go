package live

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/url"
	"time"

	"thuky/data/archive"
	"thuky/meeting"
)

// Watch follows a meeting through the running program, whichever runs at the moment: it goes on when that program is
// started anew, and waits while none runs. Use it from one goroutine.
type Watch struct {
	paths []string // of the databases; the first whose program answers is followed
	want  string
	id    string        // the meeting followed last
	last  meeting.Event // its last event that was told
	body  io.ReadCloser // what the program says; nil while none is heard
	lines *bufio.Reader // of it
	aside string        // "yes": see Aside
}

// NewWatch watches a meeting of the first of the databases at paths that a program has open; without an id, the meeting
// on that program's screen.
func NewWatch(id string, paths ...string) *Watch { return &Watch{paths: paths, want: id} }

// Aside has it not count as a window of the hall's: see Server.Watched.
func (w *Watch) Aside() *Watch {
	w.aside = "yes"
	return w
}

// Seen is one thing that is to be known about the meeting watched.
type Seen struct {
	Fresh bool            // a record begins: forget what was seen
	Event meeting.Event   // the zero Event where there is none
	View  json.RawMessage // see Server.Show; nil where there is none
}

// again is how long to wait before the program is looked for again: a window that waits for it sleeps meanwhile.
const again = time.Second

// Restart has the record told anew, from its beginning.
func (w *Watch) Restart() {
	w.drop()
	w.id = ""
}

// Next waits for the next thing to know. Its only error is that ctx has ended, which is that of all the watching.
func (w *Watch) Next(ctx context.Context) (Seen, error) {
	for {
		for i := 0; i < len(w.paths) && w.body == nil; i++ {
			w.listen(ctx, w.paths[i])
		}
		if w.body != nil {
			if line, err := archive.ReadLine(w.lines, meeting.MaxEventSize); err == nil {
				if seen, ok := w.understand(line); ok {
					return seen, nil
				}
				w.id = "" // another record than before: read from its beginning
			}
			w.drop()
		}
		select {
		case <-ctx.Done():
			return Seen{}, ctx.Err()
		case <-time.After(again):
		}
	}
}

// listen begins to hear the program that holds the database at path, if one does.
func (w *Watch) listen(ctx context.Context, path string) {
	what := fmt.Sprintf("/hall?meeting=%s&seen=%s&after=%d&aside=%s", url.QueryEscape(w.want), w.id, w.last.Seq,
		w.aside)
	if body, err := ask(ctx, path, what); err == nil {
		w.body, w.lines = body, bufio.NewReaderSize(body, 64<<10)
	}
}

func (w *Watch) drop() {
	if w.body != nil {
		_ = w.body.Close() // of a program that has gone, or has nothing more to say
		w.body = nil
	}
}

// understand tells an event, a view, and the header before a record from one another.
func (w *Watch) understand(line []byte) (seen Seen, ok bool) {
	if e, err := meeting.DecodeEvent(line); err == nil {
		if e.Follows(w.last) != nil {
			return Seen{}, false
		}
		w.last = e
		return Seen{Event: e}, true
	}
	var told struct {
		Meeting string          `json:"meeting"`
		View    json.RawMessage `json:"view"`
	}
	if err := json.Unmarshal(line, &told); err != nil || told.View == nil && !archive.ValidID(told.Meeting) {
		return Seen{}, false
	}
	if told.View == nil {
		w.id, w.last = told.Meeting, meeting.Event{}
	}
	return Seen{Fresh: told.View == nil, View: told.View}, true
}
