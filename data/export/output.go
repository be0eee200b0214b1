package export

import (
	"fmt"
	"io"

	"thuky/meeting/paper"
)

// An outputFile is the name of a file to export, and the function that writes
// its content.
type outputFile struct {
	name   string
	render func(io.Writer) error
}

// prefixError prefixes *err with the name of a file format, if *err is not nil.
// It is meant to be deferred.
func prefixError(format string, err *error) {
	if *err != nil {
		*err = fmt.Errorf("%s: %w", format, *err)
	}
}

// singleFileFormat adapts a function that renders a Document, such as [HTML],
// for use in the table of export formats. The format produces one file with the
// given extension.
func singleFileFormat(
	extension string, render func(io.Writer, paper.Document) error,
) func(paper.Document, Office) []outputFile {
	return func(d paper.Document, _ Office) []outputFile {
		return []outputFile{{d.File + "." + extension, func(w io.Writer) error { return render(w, d) }}}
	}
}
