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

var _ store.Source = blank{}

// OpenSource opens the database at path for reading: the file where nobody writes to it, else what the program that holds
// it sends of it at this moment. It never creates or changes a database; an empty file has no meetings. ErrInUse means
// that the holder does not answer, even after a second in which it might have ended or begun to; the other errors are
// those of OpenReadOnly. Close the Closer in the end.
func OpenSource(path string) (store.Source, io.Closer, error) {
	const attempt, enough = 50 * time.Millisecond, time.Second
	for deadline := time.Now().Add(enough); ; time.Sleep(attempt) {
		s, err := store.OpenWith(path, store.Options{ReadOnly: true, Wait: time.Millisecond, Newest: backup.Newest})
		if err == nil {
			return s, s, nil
		}
		known, ok := errors.AsType[*fault.Error](err)
		if ok && errors.Is(err, store.ErrBlank) {
			empty := blank{known.Path}
			return empty, empty, nil
		}
		if !errors.Is(err, fault.ErrInUse) {
			return nil, nil, err
		}
		sent, err := fetch(known.Path)
		if err == nil {
			return sent.Store, sent, nil
		}
		if time.Now().After(deadline) {
			return nil, nil, err
		}
	}
}

// fetched is a copy of a database that another program holds, in a file of its own until it is closed.
type fetched struct {
	*store.Store
	file string
}

func (f fetched) Close() error {
	err := f.Store.Close()
	_ = disk.Remove(f.file) // gone before, but on Windows
	return err
}

const (
	patience = 10 * time.Second // with a program that says nothing: it may have been stopped
	copying  = time.Minute      // for a whole database
)

// fetch has the program that holds the database at path send it.
func fetch(path string) (f fetched, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), copying)
	defer cancel()
	body, err := ask(ctx, path, "/backup")
	if err != nil {
		return f, &fault.Error{Kind: fault.ErrInUse, Path: path, Cause: err}
	}
	defer func() { _ = body.Close() }()
	file, err := os.CreateTemp("", "thuky-*.tmp") // 0600
	if err != nil {
		return f, fault.Writing(os.TempDir(), err)
	}
	f.file = file.Name()
	defer func() { _ = os.Remove(f.file) }() // so that a command that is killed leaves nothing
	_, err = io.Copy(file, body)
	if err := errors.Join(err, file.Close()); err != nil {
		return f, fault.Writing(f.file, err)
	}
	f.Store, err = store.OpenWith(f.file, store.Options{ReadOnly: true, CopyOf: path})
	if known, ok := errors.AsType[*fault.Error](err); ok {
		known.Path = path
	}
	return f, err
}

// Dial reports as an error that no running program has the database at path open (ErrNotRunning), or that the system does
// not let one answer (ErrNoSockets).
func Dial(path string) error {
	conn, err := connect(context.Background(), path)
	if err != nil {
		return err
	}
	return conn.Close()
}

// ask asks the program that holds the database at path. Its answer ends with ctx.
func ask(ctx context.Context, path, what string) (io.ReadCloser, error) {
	question, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://thuky"+what, nil)
	if err != nil {
		return nil, err
	}
	socket := http.Transport{
		DisableKeepAlives: true, ResponseHeaderTimeout: patience,
		DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) { return connect(ctx, path) },
	}
	answer, err := socket.RoundTrip(question)
	if err != nil {
		return nil, err
	}
	if answer.StatusCode != http.StatusOK {
		return nil,
			errors.Join(errors.New("the running program is of another version: "+answer.Status), answer.Body.Close())
	}
	return answer.Body, nil
}
