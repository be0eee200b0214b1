package data

import (
	"io"
	"strings"

	"thuky/data/fault"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// A Place is a kind of storage for databases other than a local file, such as
// an etcd cluster.
type Place struct {
	Scheme string    // the prefix of its addresses, such as "etcd://"
	Usage  lang.Text // added to the help for --db
	// Keep opens a database for the user interface.
	Keep func(address string) (Keeper, error)
	// Open opens a database for a command.
	Open func(address string) (Shelf, error)
	// Copy returns the path of the local copy, which the running program serves
	// to other processes.
	Copy func(address string) (string, error)
	// Meant returns an error if the path of a new file looks like an address
	// that lacks Scheme.
	Meant func(path string) error
}

// A Shelf is a database that a command has opened to read and import records.
type Shelf interface {
	store.Source
	Import(id string, events []meeting.Event) error
	io.Closer
}

// Places lists the kinds of storage in this build. Optional packages such as
// data/etcd add to it: see tui/command/extras.
var Places []Place

// placeForAddress returns the type of storage whose scheme, such as "etcd://",
// begins path. It returns nil if path names a file. In a build without etcd it
// rejects an etcd address, which would otherwise create a folder of that name.
func placeForAddress(path string) (*Place, error) {
	for i, storage := range Places {
		if strings.HasPrefix(path, storage.Scheme) {
			return &Places[i], nil
		}
	}
	if scheme, _, _ := strings.Cut(path, "://"); scheme == "etcd" && scheme != path {
		return nil, lang.Errorf(fault.ErrAddress, lang.Text{
			"Bản thuky này không mở được %s. Hãy dùng bản có hỗ trợ etcd.",
			"This build of thuky cannot open %s. Use a build that supports etcd.",
		}, scheme+"://…")
	}
	return nil, nil
}

// LocalPath returns the path of a database on this machine: path itself for a
// file, or the local copy for an address.
func LocalPath(path string) (string, error) {
	storage, err := placeForAddress(path)
	if storage == nil {
		return path, err
	}
	return storage.Copy(path)
}
