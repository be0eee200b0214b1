package live

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/meeting/lazy"
)

// longestSocket is how long a socket's path may be: 104 bytes on macOS, with the end mark.
const longestSocket = 103

// socketPaths lists where the socket of a database may be, best first. The holder takes the first that works, and
// whoever looks for it tries them all: the two may have been started in different environments. The name is a
// digest, for a path may be longer than the system lets a socket's be.
func socketPaths(path string) (all []string) {
	if abs, err := filepath.Abs(path); err == nil {
		path = abs
	}
	if real, err := filepath.EvalSymlinks(path); err == nil {
		path = real
	}
	sum := sha256.Sum256([]byte(path))
	cache, _ := os.UserCacheDir() // none where there is no home
	for _, dir := range []string{
		filepath.Join(os.Getenv("XDG_RUNTIME_DIR"), "thuky"),
		filepath.Join(cache, "thuky"),
		filepath.Join(os.TempDir(), "thuky-"+strconv.Itoa(os.Geteuid())),
	} {
		if at := filepath.Join(dir, hex.EncodeToString(sum[:8])+".sock"); filepath.IsAbs(at) && len(at) <= longestSocket {
			all = append(all, at)
		}
	}
	return all
}

// listen makes the socket of a database that this process holds; what a killed program left there is replaced.
func listen(path string) (net.Listener, error) {
	var errs []error
	for _, at := range socketPaths(path) {
		l, err := listenAt(at)
		if err == nil {
			return l, nil
		}
		errs = append(errs, err)
	}
	return nil, fmt.Errorf("data: no socket: %w", errors.Join(errs...))
}

// listenAt closes the folder to others before the socket is there, so that at no moment anyone else can connect.
func listenAt(at string) (net.Listener, error) {
	dir := filepath.Dir(at)
	if err := disk.MakeFolder(dir); err != nil {
		return nil, err
	}
	if err := checkPrivate(dir); err != nil {
		return nil, err
	}
	removeDead(dir, time.Now())
	if err := os.Remove(at); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	l, err := net.Listen("unix", at)
	if err != nil {
		return nil, err
	}
	if err := os.Chmod(at, 0o600); err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}

var socketName = lazy.Regexp(`^[0-9a-f]{16}\.sock$`)

// removeDead takes away the sockets that killed programs left in a folder: databases that are never opened again would leave
// theirs for ever. A socket that has just been made is let be: its program may not listen yet. Whatever fails only stays.
func removeDead(dir string, now time.Time) {
	const young = time.Minute
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		info, err := e.Info()
		if err != nil || e.Type() != fs.ModeSocket || !socketName().MatchString(e.Name()) || now.Sub(info.ModTime()) < young {
			continue
		}
		at := filepath.Join(dir, e.Name())
		conn, err := net.DialTimeout("unix", at, time.Second)
		if err == nil {
			_ = conn.Close() // somebody lives there
		} else if errors.Is(err, syscall.ECONNREFUSED) {
			_ = os.Remove(at)
		}
	}
}

// connect reaches the program that holds a database; ErrNotRunning means that none answers, ErrNoSockets that none can.
func connect(ctx context.Context, path string) (net.Conn, error) {
	var errs []error
	for _, at := range socketPaths(path) {
		if err := checkPrivate(filepath.Dir(at)); err != nil {
			errs = append(errs, err)
			continue
		}
		conn, err := (&net.Dialer{Timeout: time.Second}).DialContext(ctx, "unix", at)
		if err == nil {
			return conn, nil
		}
		errs = append(errs, err)
	}
	return nil, unanswered(path, errors.Join(errs...))
}

func unanswered(path string, err error) error {
	if errors.Is(err, noSockets) {
		return &fault.Error{Kind: fault.ErrNoSockets, Path: path, Cause: err}
	}
	return &fault.Error{Kind: fault.ErrNotRunning, Path: path, Cause: err}
}
