// Package live lets other processes of the same user read a database while the
// main program has it locked.
//
// The main program runs a [Server] on a private Unix socket. Commands read a
// snapshot through [OpenSource], and the room view follows a meeting through a
// [Watch].
//
// The package may import packages under meeting, and archive, backup, disk,
// fault and store under data.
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

// A Server serves an open Store to other processes of the same user. It speaks
// HTTP on a private Unix socket, never on a network. If a request fails, it
// closes the connection.
//
//	GET /backup   a snapshot of the database file
//	GET /hall     an endless stream of events and views, for the room view
type Server struct {
	store    *store.Store
	listener net.Listener
	http     http.Server

	mu        sync.Mutex
	views     map[string]json.RawMessage // by meeting ID
	lastShown string                     // the meeting in the latest call of Show
	watching  map[*http.Request]string   // the meeting that each room view follows
}

// Serve starts a Server for s. The store must be open for writing, because its
// lock prevents a second server. Close the server before the store.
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
	srv := &Server{store: s, listener: l, views: map[string]json.RawMessage{}, watching: map[*http.Request]string{}}
	mux := http.NewServeMux()
	handle := func(pattern string, handler func(http.ResponseWriter, *http.Request) error) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			if handler(w, r) != nil {
				panic(http.ErrAbortHandler) // a partial response must not look complete
			}
		})
	}
	handle("GET /backup", srv.handleBackup)
	handle("GET /hall", srv.handleWatch)
	silent := log.New(io.Discard, "", 0) // standard error is the user's screen
	srv.http = http.Server{Handler: mux, ReadHeaderTimeout: responseTimeout, ErrorLog: silent}
	go func() { _ = srv.http.Serve(l) }() // runs until Close
	return srv, nil
}

// Close closes all connections and removes the socket. It may be called more
// than once.
func (srv *Server) Close() error {
	err := srv.http.Close()
	_ = srv.listener.Close() // in case the HTTP server had not started yet
	return err
}

// handleBackup sends the database. It cuts off a slow client, because a
// transaction stays open meanwhile.
func (srv *Server) handleBackup(w http.ResponseWriter, _ *http.Request) error {
	if err := http.NewResponseController(w).SetWriteDeadline(time.Now().Add(transferTimeout)); err != nil {
		return err
	}
	return srv.store.Backup(w)
}

// maxViewSize is the size limit in bytes for the display state passed to Show.
// It leaves space for the JSON that wraps the state when it is sent.
const maxViewSize = meeting.MaxEventSize - 16

// Show sends a slide to every room view (the display for the audience) of the
// meeting id. The slide replaces the previous one, and is also sent to displays
// that connect later. It is not saved. It is JSON in a format of the caller's
// choice, limited to just under 4 MiB.
func (srv *Server) Show(id string, view json.RawMessage) error {
	var line bytes.Buffer
	if err := json.Compact(&line, view); err != nil {
		return fmt.Errorf("data: a view is JSON: %w", err)
	}
	if line.Len() > maxViewSize {
		return &fault.Error{Kind: fault.ErrTooLarge, Meeting: id, Cause: fmt.Errorf("a view of %d bytes", line.Len())}
	}
	srv.mu.Lock()
	srv.views[id], srv.lastShown = line.Bytes(), id
	srv.mu.Unlock()
	srv.store.Announce()
	return nil
}

// Watched reports whether a room view, the display for the audience, is
// following the meeting id.
func (srv *Server) Watched(id string) bool {
	srv.mu.Lock()
	defer srv.mu.Unlock()
	return slices.Contains(slices.Collect(maps.Values(srv.watching)), id)
}

// trackWatcher records that a client is displaying a meeting, so that Watched
// reports it, unless the client opted out. It returns the meeting's ID. If the
// requested ID is empty, it uses the meeting last passed to Show.
func (srv *Server) trackWatcher(request *http.Request, want string) (id string) {
	srv.mu.Lock()
	defer srv.mu.Unlock()
	id = cmp.Or(want, srv.lastShown)
	if request.FormValue("aside") == "" {
		srv.watching[request] = id
	}
	return id
}

// viewOf returns the view that was last passed to Show for the meeting id, or nil.
func (srv *Server) viewOf(id string) json.RawMessage {
	srv.mu.Lock()
	defer srv.mu.Unlock()
	return srv.views[id]
}

// forgetWatcher removes a finished request from the watchers.
func (srv *Server) forgetWatcher(request *http.Request) {
	srv.mu.Lock()
	defer srv.mu.Unlock()
	delete(srv.watching, request)
}

// handleWatch streams a meeting to a client as JSON Lines, in the archive
// format but without an end. It sends a header when a record starts, each event
// as soon as it is saved, and {"view":…} for each call of Show.
//
// The "meeting" query parameter selects the meeting; the default is the one
// last passed to Show. To resume, a client passes the ID of the meeting that it
// has in "seen", and its number of events in "after". If it sets "batches",
// {"batch":n} precedes each group of n lines that bring it up to date.
func (srv *Server) handleWatch(w http.ResponseWriter, r *http.Request) error {
	want, id := r.FormValue("meeting"), r.FormValue("seen")
	after, err := strconv.ParseUint(r.FormValue("after"), 10, 64)
	if err != nil {
		return err
	}
	if head, err := srv.store.Head(id); err != nil || head.Seq < after {
		id = "" // the ID now belongs to a different record
	}

	defer srv.forgetWatcher(r)
	var sent json.RawMessage
	for {
		changed := srv.store.Changes() // subscribe before reading, so that no change is missed
		current := srv.trackWatcher(r, want)
		if err := archive.CheckID(current); err != nil { // nothing is shown yet
			return err
		}
		isNew := current != id
		if isNew {
			id, after, sent = current, 0, nil
		}

		events, err := srv.store.EventsAfter(id, after)
		// The meeting may still be created, and the store is reopened after a
		// failed save. Both signal a change.
		if err != nil && !errors.Is(err, fault.ErrNotSaved) && !errors.Is(err, fault.ErrNoMeeting) {
			return err
		}
		// A view may restrict what an event shows, so it must not be older than the events.
		view := srv.viewOf(id)
		hasView := !bytes.Equal(view, sent)

		if n := len(events) + countTrue(isNew, hasView); n > 0 && r.FormValue("batches") != "" {
			_, _ = fmt.Fprintf(w, "{\"batch\":%d}\n", n) // Flush reports any error
		}
		if isNew {
			if err := archive.WriteHeader(w, id); err != nil {
				return err
			}
		}
		for _, e := range events {
			_, _ = fmt.Fprintf(w, "%s\n", e.Encode())
			after = e.Seq
		}
		if hasView {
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

// countTrue returns how many of the conditions are true.
func countTrue(conditions ...bool) (n int) {
	for _, isTrue := range conditions {
		if isTrue {
			n++
		}
	}
	return n
}
