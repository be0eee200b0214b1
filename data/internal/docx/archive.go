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

// An archive reads the XML files (parts) inside a DOCX file, one at a time. Its
// scanner records the first error, after which every part reads as empty.
type archive struct {
	scanner

	files    map[string]*zip.File // by normaliseArchivePath
	unpacked int                  // bytes so far
}

func openArchive(in io.ReaderAt, size int64) (*archive, error) {
	z, err := zip.NewReader(in, size)
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // nothing is extracted
		return nil, errors.Join(ErrDamaged, err)
	}
	a := &archive{files: map[string]*zip.File{}}
	for _, f := range z.File {
		a.files[normaliseArchivePath(f.Name)] = f
	}
	return a, nil
}

// normaliseArchivePath normalises the name of a file inside a DOCX archive to lower case
// with forward slashes, because programs differ in case and in slashes.
func normaliseArchivePath(name string) string {
	return strings.TrimPrefix(path.Clean(strings.ToLower(strings.ReplaceAll(name, `\`, "/"))), "/")
}

// readXMLFile opens an XML file in the DOCX archive, and calls visit with the scanner
// just inside its root element. It returns the name of that element, or "" if
// there is no such file.
func (a *archive) readXMLFile(fileName string, visit func()) (rootElementName string) {
	f := a.files[fileName]
	if f == nil || a.err != nil {
		return ""
	}
	in, err := f.Open()
	if err != nil {
		a.recordFirstError(err)
		return ""
	}
	defer func() { a.recordFirstError(in.Close()) }()
	a.start(&limitedReader{in: in, unpacked: &a.unpacked})
	for e := range a.children() { // reads to the end, which verifies the checksum
		rootElementName = e.name
		visit()
	}
	return rootElementName
}

// maxTagBytes is the size limit for one XML tag and the text after it. The
// decoder needs thirty times as much memory to parse a tag's attributes.
const maxTagBytes = 4 << 20

// A limitedReader reads a file in a DOCX archive. It fails with ErrTooLarge if
// all files together exceed MaxUnpacked, or with ErrTooComplex if one XML tag
// exceeds maxTagBytes.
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
	switch {
	case *r.unpacked > MaxUnpacked:
		return 0, ErrTooLarge
	case r.tagBytes > maxTagBytes:
		return 0, ErrTooComplex
	}
	return n, err
}

// A relationship is a link from one file in a DOCX archive to another, or to an
// external address.
type relationship struct {
	kind   string // the last word of its type, such as "styles"
	target string // as written
	part   string // the name of the target, if it is a part
}

// relationships holds the links from one file in a DOCX archive, keyed by their
// IDs.
type relationships map[string]relationship

// linksFrom returns the links from the named file in the DOCX archive to
// other files and addresses. An empty name selects the links of the archive
// itself.
func (a *archive) linksFrom(fileName string) relationships {
	folder, file := path.Split(fileName)
	all := relationships{}
	a.readXMLFile(folder+"_rels/"+file+".rels", func() {
		for e := range a.children() {
			r := relationship{kind: path.Base(e.attr("Type")), target: e.attr("Target")}
			r.part = normaliseArchivePath(folder + r.target)
			if strings.HasPrefix(r.target, "/") {
				r.part = normaliseArchivePath(r.target)
			}
			all[e.attr("Id")] = r
		}
	})
	return all
}

// linkedFileNames returns the names of the linked files of one kind, such as "header",
// sorted and without duplicates.
func (all relationships) linkedFileNames(kind string) (names []string) {
	for _, r := range all {
		if r.kind == kind {
			names = append(names, r.part)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// linkedFileName returns the name of the file in the DOCX archive that a link
// of the given kind, such as "styles", points to. It returns "" if there is no
// such link.
func (all relationships) linkedFileName(kind string) string {
	return cmp.Or(all.linkedFileNames(kind)...)
}
