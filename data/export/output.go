package export

import (
	"fmt"
	"io"

	"thuky/meeting/paper"
)

// output is a file to be written: its name, and what writes it.
type output struct {
	name   string
	render func(io.Writer) error
}

// in puts the name of a format before an error of writing in it.
func in(format string, err *error) {
	if *err != nil {
		*err = fmt.Errorf("%s: %w", format, *err)
	}
}

// whole makes a Document one file, named after it.
func whole(extension string, render func(io.Writer, paper.Document) error) func(paper.Document, Office) []output {
	return func(d paper.Document, _ Office) []output {
		return []output{{d.File + "." + extension, func(w io.Writer) error { return render(w, d) }}}
	}
}
