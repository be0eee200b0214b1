package live

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"os"
	"time"

	"thuky/data/backup"
	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/data/store"
)

var _ store.Source = emptySource{}

// OpenSource opens the database at path for reading. If a running program has
// it open, OpenSource fetches a snapshot from that program. It never creates or
// changes a database, and treats an empty file as having no meetings. The
// caller must close the returned Closer.
//
// It returns fault.ErrInUse if the program does not answer within a second,
// which allows for one that is starting or exiting. Other errors are those of
// store.OpenReadOnly.
func OpenSource(path string) (store.Source, io.Closer, error) {
	const retryDelay, timeout = 50 * time.Millisecond, time.Second
	for deadline := time.Now().Add(timeout); ; time.Sleep(retryDelay) {
		s, err := store.OpenWith(path, store.Options{ReadOnly: true, Wait: time.Millisecond, Newest: backup.Newest})
		if err == nil {
			return s, s, nil
		}
		faultErr, ok := errors.AsType[*fault.Error](err)
		if ok && errors.Is(err, store.ErrBlank) {
			empty := emptySource{faultErr.Path}
			return empty, empty, nil
		}
		if !errors.Is(err, fault.ErrInUse) {
			return nil, nil, err
		}
		snap, err := fetchSnapshot(faultErr.Path)
		if err == nil {
			return snap.Store, snap, nil
		}
		if time.Now().After(deadline) {
			return nil, nil, err
		}
	}
}

// A snapshot is a temporary copy of a database that another program has open.
type snapshot struct {
	*store.Store
	file string
}

// Close closes the snapshot and deletes its file.
func (f snapshot) Close() error {
	err := f.Store.Close()
	_ = disk.Remove(f.file) // needed only on Windows; elsewhere it is already unlinked
	return err
}

// responseTimeout limits the wait for headers, because the other program may be
// suspended. A test lengthens it.
var responseTimeout = 10 * time.Second

// transferTimeout limits the download of a whole database.
const transferTimeout = time.Minute

// fetchSnapshot downloads the database at path from the program that has it
// open.
func fetchSnapshot(path string) (f snapshot, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), transferTimeout)
	defer cancel()
	body, err := httpGet(ctx, path, "/backup")
	if err != nil {
		return f, &fault.Error{Kind: fault.ErrInUse, Path: path, Cause: err}
	}
	defer func() { _ = body.Close() }()
	file, err := os.CreateTemp("", "thuky-*.tmp") // 0600
	if err != nil {
		return f, fault.Writing(os.TempDir(), err)
	}
	f.file = file.Name()
	defer func() { _ = os.Remove(f.file) }() // unlink now, so that a killed command leaves nothing
	_, err = io.Copy(file, body)
	if err := errors.Join(err, file.Close()); err != nil {
		return f, fault.Writing(f.file, err)
	}
	f.Store, err = store.OpenWith(f.file, store.Options{ReadOnly: true, CopyOf: path})
	if faultErr, ok := errors.AsType[*fault.Error](err); ok {
		faultErr.Path = path
	}
	return f, err
}

// Dial checks that a running program serves the database at path. It returns
// fault.ErrNotRunning if none does, or fault.ErrNoSockets if the system has no
// Unix sockets.
func Dial(path string) error {
	conn, err := connect(context.Background(), path)
	if err != nil {
		return err
	}
	return conn.Close()
}

// httpGet sends a GET request to the running program that has the database at
// path open, and returns the response body. The target argument is the URL
// path. Cancelling ctx ends the response.
func httpGet(ctx context.Context, path, target string) (io.ReadCloser, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://thuky"+target, nil)
	if err != nil {
		return nil, err
	}
	transport := http.Transport{
		DisableKeepAlives: true, ResponseHeaderTimeout: responseTimeout,
		DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) { return connect(ctx, path) },
	}
	response, err := transport.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	if response.StatusCode != http.StatusOK {
		err := errors.New("the running program is of another version: " + response.Status)
		return nil, errors.Join(err, response.Body.Close())
	}
	return response.Body, nil
}
