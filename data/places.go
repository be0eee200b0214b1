package data

import (
	"io"
	"strings"

	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// Place is where databases lie that are no file, such as on a cluster.
type Place struct {
	Scheme string                               // begins an address there
	Usage  lang.Text                            // for the help of --db
	Keep   func(address string) (Keeper, error) // opens one for the screen
	Open   func(address string) (Shelf, error)  // opens one for a command
	Copy   func(address string) (string, error) // is where its copy lies on this machine, which the running program serves to others
	Meant  func(path string) error              // asks where the name of a new file looks like an address without the Scheme
}

// Shelf is a database from which a command reads records, and into which it puts them.
type Shelf interface {
	Source
	Import(id string, events []meeting.Event) error
	io.Closer
}

// Places are those that the program was built with: see tui/command/extras.
var Places []Place

// placeOf is the place of an address, and nil for a file. An address of no place is refused: a folder of that name would be made.
func placeOf(path string) (*Place, error) {
	for i, at := range Places {
		if strings.HasPrefix(path, at.Scheme) {
			return &Places[i], nil
		}
	}
	if scheme, _, _ := strings.Cut(path, "://"); scheme == "etcd" && scheme != path {
		return nil, lang.Errorf(fault.ErrAddress, lang.Text{
			"Bản chương trình này không mở được %s: hãy dùng bản có phần etcd.",
			"This build of the program cannot open %s: use one with etcd.",
		}, scheme+"://…")
	}
	return nil, nil
}

// LocalPath is where a database lies on this machine.
func LocalPath(path string) (string, error) {
	at, err := placeOf(path)
	if at == nil {
		return path, err
	}
	return at.Copy(path)
}
