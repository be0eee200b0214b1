package docx

import (
	"archive/zip"
	"bytes"
	"cmp"
	"errors"
	"io"
	"path"
	"slices"
	"strings"
)

// An archive reads the parts of a DOCX file, one at a time. After an error, which
// is in its scanner, every part reads as empty.
type archive struct {
	scanner

	files    map[string]*zip.File // by partName
	unpacked int                  // bytes so far
}

func openArchive(in io.ReaderAt, size int64) (*archive, error) {
	z, err := zip.NewReader(in, size)
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // nothing is extracted
		return nil, errors.Join(ErrDamaged, err)
	}
	a := &archive{files: map[string]*zip.File{}}
	for _, f := range z.File {
		a.files[partName(f.Name)] = f
	}
	return a, nil
}

// partName returns name in lower case with forward slashes, because programs
// differ in both.
func partName(name string) string {
	return strings.TrimPrefix(path.Clean(strings.ToLower(strings.ReplaceAll(name, `\`, "/"))), "/")
}

// read calls visit inside the root element of a part, and returns the name of that
// element. It returns "" if there is no such part.
func (a *archive) read(part string, visit func()) (root string) {
	f := a.files[part]
	if f == nil || a.err != nil {
		return ""
	}
	in, err := f.Open()
	if err != nil {
		a.fail(err)
		return ""
	}
	defer func() { a.fail(in.Close()) }()
	a.start(&limitedReader{in: in, unpacked: &a.unpacked})
	for e := range a.children() { // reads to the end, which verifies the checksum
		root = e.name
		visit()
	}
	return root
}

// maxTagBytes bounds one XML tag with the text after it. The decoder needs thirty
// times that size for the attributes.
const maxTagBytes = 4 << 20

// A limitedReader fails with ErrTooLarge beyond MaxUnpacked or maxTagBytes.
type limitedReader struct {
	in       io.Reader
	unpacked *int // bytes read from all parts
	tagBytes int  // since the last read that contained a tag
}

func (r *limitedReader) Read(p []byte) (int, error) {
	n, err := r.in.Read(p)
	*r.unpacked += n
	r.tagBytes += n
	if bytes.IndexByte(p[:n], '<') >= 0 {
		r.tagBytes = 0
	}
	if *r.unpacked > MaxUnpacked || r.tagBytes > maxTagBytes {
		return 0, ErrTooLarge
	}
	return n, err
}

// A relationship leads from one part to another, or to an external address.
type relationship struct {
	kind   string // the last word of its type, such as "styles"
	target string // as written
	part   string // the name of the target, if it is a part
}

// relationships holds the relationships of a part by their IDs.
type relationships map[string]relationship

// relationships returns the relationships of a part. The empty name denotes the
// archive itself.
func (a *archive) relationships(part string) relationships {
	folder, file := path.Split(part)
	all := relationships{}
	a.read(folder+"_rels/"+file+".rels", func() {
		for e := range a.children() {
			r := relationship{kind: path.Base(e.attr("Type")), target: e.attr("Target")}
			r.part = partName(folder + r.target)
			if strings.HasPrefix(r.target, "/") {
				r.part = partName(r.target)
			}
			all[e.attr("Id")] = r
		}
	})
	return all
}

// parts returns the distinct names of the related parts of one kind, sorted.
func (all relationships) parts(kind string) (names []string) {
	for _, r := range all {
		if r.kind == kind {
			names = append(names, r.part)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// part returns the name of the related part of one kind, or "" if there is none.
func (all relationships) part(kind string) string { return cmp.Or(all.parts(kind)...) }
