// Package live lets other programs of this user read a database while one has it open: its server, and their side.
package live

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"net"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/data/store"
	"thuky/meeting"
)

// Server lets other programs of this user read a Store while this one holds it: by HTTP on a Unix socket that nobody else
// can reach, never on a network. A question that cannot be answered ends with its connection.
//
//	GET /backup   the database, which the commands read as they would the file
//	GET /hall     what the hall's window is to know, without end
type Server struct {
	store *store.Store
	l     net.Listener
	http  http.Server

	mu       sync.Mutex
	views    map[string]json.RawMessage // by meeting
	last     string                     // the meeting that Show was called for last
	watching map[*http.Request]string   // the meeting that each window follows
}

// Serve begins to serve s. It needs a store opened for writing, whose lock keeps a second server away. Close the server
// before the store.
func Serve(s *store.Store) (*Server, error) {
	if s.ReadOnly() {
		return nil, &fault.Error{
			Kind: fault.ErrReadOnly, Path: s.Path(), Cause: errors.New("only its writer serves it"),
		}
	}
	l, err := listen(s.Path())
	if err != nil {
		return nil, err
	}
	srv := &Server{store: s, l: l, views: map[string]json.RawMessage{}, watching: map[*http.Request]string{}}
	mux := http.NewServeMux()
	answer := func(question string, how func(http.ResponseWriter, *http.Request) error) {
		mux.HandleFunc(question, func(w http.ResponseWriter, r *http.Request) {
			if how(w, r) != nil {
				panic(http.ErrAbortHandler) // half an answer must not look like a whole one
			}
		})
	}
	answer("GET /backup", srv.backup)
	answer("GET /hall", srv.hall)
	silent := log.New(io.Discard, "", 0) // standard error is the secretary's screen
	srv.http = http.Server{Handler: mux, ReadHeaderTimeout: patience, ErrorLog: silent}
	go func() { _ = srv.http.Serve(l) }() // until Close
	return srv, nil
}

// Close ends all connections and takes the socket away. Closing twice is no error.
func (srv *Server) Close() error {
	err := srv.http.Close()
	_ = srv.l.Close() // closed with the server, unless that had not begun
	return err
}

// backup sends the database. Who reads too slowly gets no more of it: a transaction waits for it meanwhile.
func (srv *Server) backup(w http.ResponseWriter, _ *http.Request) error {
	if err := http.NewResponseController(w).SetWriteDeadline(time.Now().Add(copying)); err != nil {
		return err
	}
	return srv.store.Backup(w)
}

// longestView leaves room for what stands around a view in its line.
const longestView = meeting.MaxEventSize - 16

// Show tells all who follow a meeting, now and later, what is no event and need not last: what the hall is to see. The
// view is JSON of the caller's own, of almost 4 MiB at most; the newest replaces the one before.
func (srv *Server) Show(id string, view json.RawMessage) error {
	var line bytes.Buffer
	if err := json.Compact(&line, view); err != nil {
		return fmt.Errorf("data: a view is JSON: %w", err)
	}
	if line.Len() > longestView {
		return &fault.Error{Kind: fault.ErrTooLarge, Meeting: id, Cause: fmt.Errorf("a view of %d bytes", line.Len())}
	}
	srv.mu.Lock()
	srv.views[id], srv.last = line.Bytes(), id
	srv.mu.Unlock()
	srv.store.Announce()
	return nil
}

// Watched reports whether anybody follows a meeting now.
func (srv *Server) Watched(id string) bool {
	srv.mu.Lock()
	defer srv.mu.Unlock()
	return slices.Contains(slices.Collect(maps.Values(srv.watching)), id)
}

// shown is the meeting that a window follows, the one shown last unless it wants another, and its view.
func (srv *Server) shown(window *http.Request, want string) (id string, view json.RawMessage) {
	srv.mu.Lock()
	defer srv.mu.Unlock()
	id = cmp.Or(want, srv.last)
	if window.FormValue("aside") == "" {
		srv.watching[window] = id
	}
	return id, srv.views[id]
}

func (srv *Server) gone(window *http.Request) {
	srv.mu.Lock()
	defer srv.mu.Unlock()
	delete(srv.watching, window)
}

// hall sends the lines of an archive that does not end: its header wherever a record begins, each event as soon as it is
// saved, and between them {"view":…} for each Show. It follows the meeting that is asked for, or else the one that is
// shown, and goes on after what the window has seen of it.
func (srv *Server) hall(w http.ResponseWriter, r *http.Request) error {
	want, id := r.FormValue("meeting"), r.FormValue("seen")
	after, err := strconv.ParseUint(r.FormValue("after"), 10, 64)
	if err != nil {
		return err
	}
	if head, err := srv.store.Head(id); err != nil || head.Seq < after {
		id = "" // another record bears that name now
	}
	defer srv.gone(r)
	var sent json.RawMessage
	for {
		changed := srv.store.Changes() // before looking, so that nothing happens between looking and waiting
		now, view := srv.shown(r, want)
		if err := archive.CheckID(now); err != nil { // nothing is shown yet
			return err
		}
		if now != id {
			id, after, sent = now, 0, nil
			if err := archive.WriteHeader(w, id); err != nil {
				return err
			}
		}
		events, err := srv.store.EventsAfter(id, after)
		// A meeting may yet begin, and after a failed save the holder reopens: both are announced.
		if err != nil && !errors.Is(err, fault.ErrNotSaved) && !errors.Is(err, fault.ErrNoMeeting) {
			return err
		}
		for _, e := range events {
			_, _ = fmt.Fprintf(w, "%s\n", e.Encode()) // what fails, Flush reports
			after = e.Seq
		}
		if !bytes.Equal(view, sent) {
			_, _ = fmt.Fprintf(w, "{\"view\":%s}\n", view)
			sent = view
		}
		if err := http.NewResponseController(w).Flush(); err != nil {
			return err
		}
		select {
		case <-changed:
		case <-r.Context().Done():
			return nil
		}
	}
}
