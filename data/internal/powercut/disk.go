package powercut

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// sectorSize is the number of bytes that a disk writes atomically.
const sectorSize = 512

// A Disk models a folder tree while a trace is replayed. It tracks which
// changes are durable and which are still pending.
type Disk struct {
	root    string
	names   map[string]*node   // by absolute path, as the program sees them
	handles map[string]*handle // by file descriptor
	changes []nameChange       // all name changes, in order
	nodes   []*node            // in order of creation
	applied int                // number of calls applied so far
}

// A node is a file or a folder.
type node struct {
	folder  string // the path if the node is a folder, otherwise ""
	durable []byte // the synced contents
	writes  []pendingWrite
}

// A pendingWrite is an unsynced write to a file, or a change of its size.
type pendingWrite struct {
	call   int // index of the system call
	offset int64
	data   []byte // nil means that the file is resized to offset bytes
}

// A nameChange adds a name to a folder or removes one. A rename does both.
type nameChange struct {
	call                   int
	synced                 bool
	folder, added, removed string // paths; added or removed may be empty
	target                 *node
}

// A handle is an open file and its current offset.
type handle struct {
	node   *node
	offset int64
}

// NewDisk returns a Disk on which root, an absolute path, is an empty folder
// that is already durable.
func NewDisk(root string) *Disk {
	root = filepath.Clean(root)
	return &Disk{root: root, names: map[string]*node{root: {folder: root}}, handles: map[string]*handle{}}
}

// contains reports whether path is below the root folder.
func (d *Disk) contains(path string) bool {
	return strings.HasPrefix(path, d.root+string(filepath.Separator))
}

// Apply replays one system call. It ignores calls that failed or that concern
// files outside the root folder. It returns an error if it cannot model the
// call.
func (d *Disk) Apply(c Call) error {
	defer func() { d.applied++ }()
	if c.result < 0 {
		return nil
	}
	if err := d.dispatch(c); err != nil {
		return fmt.Errorf("call %d, %s: %w", d.applied, c.Name, err)
	}
	return nil
}

// dispatch replays a successful call according to its name.
func (d *Disk) dispatch(c Call) error {
	switch c.Name {
	case "openat":
		return d.applyOpen(c)
	case "lseek", "write", "pwrite64", "copy_file_range", "ftruncate", "fdatasync", "fsync":
		return d.applyFileCall(c)
	case "mkdirat":
		path, err := c.pathArg(1)
		if err == nil && d.contains(path) {
			d.createNode(path, &node{folder: path})
		}
		return err
	case "unlinkat":
		path, err := c.pathArg(1)
		if err == nil && d.contains(path) {
			d.recordNameChange(nameChange{folder: filepath.Dir(path), removed: path})
		}
		return err
	case "renameat", "linkat":
		return d.applyRenameOrLink(c)
	}
	// Other calls are not modelled, which matters only if they touch our files.
	for _, arg := range c.args {
		if d.handles[arg] != nil || d.contains(arg) {
			return fmt.Errorf("is not understood: %.200q", c.args)
		}
	}
	return nil
}

// applyOpen replays openat.
func (d *Disk) applyOpen(c Call) error {
	path, err := c.pathArg(1)
	if err != nil {
		return err
	}
	fd := fmt.Sprint(c.result)
	delete(d.handles, fd)
	if path != d.root && !d.contains(path) {
		return nil
	}
	flags := strings.Split(c.args[2], "|")
	if d.names[path] == nil && slices.Contains(flags, "O_CREAT") {
		d.createNode(path, &node{})
	}
	n := d.names[path]
	if n == nil {
		return fmt.Errorf("%q was there before the record", path)
	}
	if slices.Contains(flags, "O_TRUNC") {
		n.writes = append(n.writes, pendingWrite{call: d.applied})
	}
	d.handles[fd] = &handle{node: n}
	return nil
}

// createNode adds n under the name path.
func (d *Disk) createNode(path string, n *node) {
	d.nodes = append(d.nodes, n)
	d.recordNameChange(nameChange{folder: filepath.Dir(path), added: path, target: n})
}

// applyRenameOrLink replays renameat or linkat. A move to another folder is atomic, as on a file
// system with a journal, and lasts once that folder is synced.
func (d *Disk) applyRenameOrLink(c Call) error {
	from, err := c.pathArg(1)
	if err != nil || !d.contains(from) {
		return err
	}
	to, err := c.pathArg(3)
	if err != nil {
		return err
	}
	change := nameChange{folder: filepath.Dir(to), added: to, target: d.names[from]}
	if c.Name == "renameat" {
		change.removed = from
	}
	if change.target == nil || !d.contains(to) {
		return fmt.Errorf("from %q to %q: not within the disk", from, to)
	}
	d.recordNameChange(change)
	return nil
}

// recordNameChange applies the creation, renaming or removal c to the simulated
// folder tree. It also records c as unsynced, so that a power cut may lose it.
func (d *Disk) recordNameChange(c nameChange) {
	c.call = d.applied
	d.changes = append(d.changes, c)
	c.applyTo(d.names)
}

func (c nameChange) applyTo(names map[string]*node) {
	delete(names, c.removed)
	if c.added != "" {
		names[c.added] = c.target
	}
}

// applyFileCall replays a call on an open file descriptor.
func (d *Disk) applyFileCall(c Call) error {
	h := d.handles[c.args[0]]
	if c.Name == "copy_file_range" {
		h = d.handles[c.args[2]]
	}
	if h == nil {
		return nil
	}

	n := h.node
	switch c.Name {
	case "lseek":
		h.offset = c.result
	case "write":
		n.writes = append(n.writes, pendingWrite{d.applied, h.offset, []byte(c.args[1][:c.result])})
		h.offset += c.result
	case "copy_file_range":
		source := d.handles[c.args[0]]
		if source == nil || c.args[1] != "NULL" || c.args[3] != "NULL" {
			return fmt.Errorf("is not understood: %q", c.args)
		}
		data := source.node.visibleContents()
		data = data[source.offset:min(source.offset+c.result, int64(len(data)))]
		n.writes = append(n.writes, pendingWrite{d.applied, h.offset, data})
		source.offset, h.offset = source.offset+c.result, h.offset+c.result
	case "pwrite64":
		at, err := c.intArg(3)
		n.writes = append(n.writes, pendingWrite{d.applied, at, []byte(c.args[1][:c.result])})
		return err
	case "ftruncate":
		size, err := c.intArg(1)
		n.writes = append(n.writes, pendingWrite{call: d.applied, offset: size})
		return err
	default:
		d.sync(n, c.callsBefore)
	}
	return nil
}

// sync simulates fsync on the file or folder n. It makes durable only the
// changes from system calls that had finished when the fsync began. callsBefore
// is the number of those calls.
func (d *Disk) sync(n *node, callsBefore int) {
	if n.folder == "" {
		first := slices.IndexFunc(n.writes, func(w pendingWrite) bool { return w.call >= callsBefore })
		if first < 0 {
			first = len(n.writes)
		}
		for _, w := range n.writes[:first] {
			n.durable = w.applyTo(n.durable, func(int) int { return sectorSize })
		}
		n.writes = n.writes[first:]
		return
	}
	for i, c := range d.changes {
		if c.folder == n.folder && c.call < callsBefore {
			d.changes[i].synced = true
		}
	}
}

// visibleContents returns the file as the program sees it, including pending
// writes.
func (n *node) visibleContents() []byte {
	b := slices.Clone(n.durable)
	for _, w := range n.writes {
		b = w.applyTo(b, func(int) int { return sectorSize })
	}
	return b
}

// applyTo applies the write w to the file contents b, and returns the result.
// The keep function says how many bytes of each sector reach the disk. Sector 0
// is the first that w touches.
func (w pendingWrite) applyTo(b []byte, keep func(sector int) int) []byte {
	if w.data == nil {
		if keep(0) < sectorSize {
			return b
		}
		if grow := int(w.offset) - len(b); grow > 0 {
			return append(b, make([]byte, grow)...)
		}
		return b[:w.offset]
	}
	for done := 0; done < len(w.data); {
		begin := int(w.offset) + done
		length := min(sectorSize-begin%sectorSize, len(w.data)-done)
		if n := min(keep((int(w.offset)%sectorSize+done)/sectorSize), length); n > 0 {
			if grow := begin + n - len(b); grow > 0 {
				b = append(b, make([]byte, grow)...)
			}
			copy(b[begin:], w.data[done:done+n])
		}
		done += length
	}
	return b
}

// Pending returns the number of changes that a power cut could lose now:
// writes, resizes and name changes.
func (d *Disk) Pending() int {
	count := 0
	for _, n := range d.nodes {
		count += len(n.writes)
	}
	for _, c := range d.changes {
		if !c.synced {
			count++
		}
	}
	return count
}

// A KeepFunc decides how much of an unsynced change survives a simulated power
// cut. It returns the number of bytes, from 0 to 512, that reach the disk in
// one sector of the change. Changes are numbered from 0 to Pending()-1. A name
// change or resize has only sector 0, and survives only if the result is 512.
type KeepFunc func(change, sector int) int

// FilesAfterCut returns the files that a power cut would leave now, keyed by
// their paths relative to the root. The path of a folder ends in "/". Surviving
// name changes are applied in their original order.
func (d *Disk) FilesAfterCut(keep KeepFunc) map[string][]byte {
	number := 0
	contents := map[*node][]byte{}
	for _, n := range d.nodes {
		b := slices.Clone(n.durable)
		for _, w := range n.writes {
			b = w.applyTo(b, func(sector int) int { return keep(number, sector) })
			number++
		}
		contents[n] = b
	}

	names := map[string]*node{}
	for _, c := range d.changes {
		kept := c.synced
		if !kept {
			kept = keep(number, 0) == sectorSize
			number++
		}
		if kept {
			c.applyTo(names)
		}
	}

	files := map[string][]byte{}
	for path, n := range names {
		folder := filepath.Dir(path)
		for folder != d.root && names[folder] != nil {
			folder = filepath.Dir(folder)
		}
		if folder != d.root {
			continue // a parent folder was lost
		}
		path = strings.TrimPrefix(path, d.root+string(filepath.Separator))
		if n.folder != "" {
			path += "/"
		}
		files[path] = contents[n]
	}
	return files
}

// WriteFiles writes the result of [Disk.FilesAfterCut] into an empty folder.
func WriteFiles(folder string, files map[string][]byte) error {
	for path, b := range files {
		target := filepath.Join(folder, path)
		if err := os.MkdirAll(filepath.Dir(target), 0o700); err != nil {
			return err
		}
		if strings.HasSuffix(path, "/") {
			if err := os.MkdirAll(target, 0o700); err != nil {
				return err
			}
			continue
		}
		if err := os.WriteFile(target, b, fs.FileMode(0o600)); err != nil {
			return err
		}
	}
	return nil
}
