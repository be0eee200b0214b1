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

// maxSocketPath is the longest socket path. macOS allows 104 bytes including
// the terminator.
const maxSocketPath = 103

// socketPaths returns the possible socket paths for the database at path, best
// first. The server uses the first that works. Clients try all of them, since
// their environment may differ. The file name is a hash, because the database
// path may be too long for a socket.
func socketPaths(path string) (paths []string) {
	if abs, err := filepath.Abs(path); err == nil {
		path = abs
	}
	if real, err := filepath.EvalSymlinks(path); err == nil {
		path = real
	}
	sum := sha256.Sum256([]byte(path))
	cache, _ := os.UserCacheDir() // empty if there is no home folder
	for _, dir := range []string{
		filepath.Join(os.Getenv("XDG_RUNTIME_DIR"), "thuky"),
		filepath.Join(cache, "thuky"),
		filepath.Join(os.TempDir(), "thuky-"+strconv.Itoa(os.Geteuid())),
	} {
		socketPath := filepath.Join(dir, hex.EncodeToString(sum[:8])+".sock")
		if filepath.IsAbs(socketPath) && len(socketPath) <= maxSocketPath {
			paths = append(paths, socketPath)
		}
	}
	return paths
}

// listen creates the socket for a database that this process has locked. It
// replaces a socket left by a killed process.
func listen(path string) (net.Listener, error) {
	var errs []error
	for _, socketPath := range socketPaths(path) {
		l, err := listenAt(socketPath)
		if err == nil {
			return l, nil
		}
		errs = append(errs, err)
	}
	return nil, fmt.Errorf("data: no socket: %w", errors.Join(errs...))
}

// listenAt listens on socketPath. It first makes sure that the folder is
// private, so that no other user can ever connect.
func listenAt(socketPath string) (net.Listener, error) {
	dir := filepath.Dir(socketPath)
	if err := disk.MakeFolder(dir); err != nil {
		return nil, err
	}
	if err := checkPrivate(dir); err != nil {
		return nil, err
	}
	removeStaleSockets(dir, time.Now())
	if err := os.Remove(socketPath); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	l, err := net.Listen("unix", socketPath)
	if err != nil {
		return nil, err
	}
	if err := os.Chmod(socketPath, 0o600); err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}

var socketNamePattern = lazy.Regexp(`^[0-9a-f]{16}\.sock$`)

// removeStaleSockets deletes the sockets that killed processes left in dir.
// Those of databases that are never reopened would otherwise stay for ever. It
// skips new sockets, whose process may not be listening yet, and ignores
// errors.
func removeStaleSockets(dir string, now time.Time) {
	const minAge = time.Minute
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		info, err := e.Info()
		if err != nil || e.Type() != fs.ModeSocket || !socketNamePattern().MatchString(e.Name()) {
			continue
		}
		if now.Sub(info.ModTime()) < minAge {
			continue
		}
		socketPath := filepath.Join(dir, e.Name())
		conn, err := net.DialTimeout("unix", socketPath, time.Second)
		if err == nil {
			_ = conn.Close() // still in use
		} else if errors.Is(err, syscall.ECONNREFUSED) {
			_ = os.Remove(socketPath)
		}
	}
}

// connect connects to the program that serves the database at path. It returns
// fault.ErrNotRunning if none answers, or fault.ErrNoSockets if the system has
// no Unix sockets.
func connect(ctx context.Context, path string) (net.Conn, error) {
	var errs []error
	for _, socketPath := range socketPaths(path) {
		if err := checkPrivate(filepath.Dir(socketPath)); err != nil {
			errs = append(errs, err)
			continue
		}
		conn, err := (&net.Dialer{Timeout: time.Second}).DialContext(ctx, "unix", socketPath)
		if err == nil {
			return conn, nil
		}
		errs = append(errs, err)
	}
	return nil, connectError(path, errors.Join(errs...))
}

// connectError classifies a failure to connect as fault.ErrNoSockets or
// fault.ErrNotRunning.
func connectError(path string, err error) error {
	if errors.Is(err, errNoUnixSockets) {
		return &fault.Error{Kind: fault.ErrNoSockets, Path: path, Cause: err}
	}
	return &fault.Error{Kind: fault.ErrNotRunning, Path: path, Cause: err}
}
