package export

import (
	"os"
	"path/filepath"
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// This file protects the files of minutes that were signed without stored text. They may be the
// only copy of the signed wording, so a reprint never replaces them.

// reprintPrefix precedes the name of a reprint in a key of the manifest. The value is the
// reprint's checksum.
const reprintPrefix = "reprint:"

// reprintSuffix is added to the name of a reprint if the files of the signing have its usual name.
var reprintSuffix = lang.Text{"-in-lai", "-reprint"}

// isReprint reports whether the documents of m that have the named type may be worded differently
// from the signed ones.
func isReprint(m *meeting.Meeting, kind string) bool {
	reworded := []string{
		"minutes", paper.ConfidentialKind, "extract", "reading", "full-record", "count", "conclusions", "resolution",
		"proposal",
	}
	return m.IsSignedWithoutText() && slices.Contains(reworded, kind)
}

// beforeSigning returns a view of m whose documents read as those that were signed, and not as reprints.
func beforeSigning(m *meeting.Meeting) *meeting.Meeting {
	unsigned := *m
	unsigned.Signing, unsigned.FormalCorrections = time.Time{}, nil
	return &unsigned
}

// writeReprint is like writeDocument, but gives d another name if the folder has it, in any
// format, from before it was first reprinted.
func (o Office) writeReprint(to *exportFolder, d paper.Document, want []string) error {
	if slices.ContainsFunc(Formats(), func(format string) bool { return to.hasOriginal(d.File + "." + format) }) {
		d.File += reprintSuffix[to.lang]
	}
	earlier := len(to.paths)
	err := o.writeDocument(to, d, want)
	for _, path := range to.paths[earlier:] {
		if name := filepath.Base(path); to.checksums[name] != "" { // otherwise it is an edited file
			to.checksums[reprintPrefix+name] = to.checksums[name]
		}
	}
	return err
}

// hasOriginal reports whether the folder has a file with the given name that was not exported as
// a reprint.
func (f *exportFolder) hasOriginal(name string) bool {
	info, err := os.Lstat(filepath.Join(f.dir, name))
	wasReprinted := f.checksums[name] != "" && f.checksums[name] == f.checksums[reprintPrefix+name]
	return err == nil && !info.IsDir() && !wasReprinted
}
