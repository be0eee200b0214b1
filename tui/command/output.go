package command

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
	"unicode"

	"github.com/charmbracelet/colorprofile"

	"thuky/meeting/lang"
)

// output is standard output, which keeps the first error of writing: none of the commands need look.
type output struct {
	to      io.Writer
	err     error
	profile *colorprofile.Profile // nil until red has detected it, which is slow
}

func (o *output) Write(p []byte) (int, error) {
	if o.err != nil {
		return 0, o.err
	}
	n, err := o.to.Write(p)
	if err != nil {
		e := lang.Errorf(nil, lang.Text{
			"Chưa ghi hết được ra đầu ra chuẩn (%v): kiểm tra nơi nhận.",
			"The answer could not be written to standard output (%v): look at where it is redirected to.",
		}, err)
		e.Cause, o.err = err, e
	}
	return n, o.err
}

// red writes a line in red where the terminal has colours and NO_COLOR is not set, plainly elsewhere.
func (o *output) red(line string) {
	if o.profile == nil {
		o.profile = new(colorprofile.Detect(o.to, os.Environ()))
	}
	w := colorprofile.Writer{Forward: o, Profile: *o.profile}
	_, _ = fmt.Fprintf(&w, "\x1b[31m%s\x1b[m\n", line) // err keeps it
}

// line writes a line of fields, such as the path of what was written: a name may hold what moves the cursor of a terminal,
// of which only a question mark is shown.
func (o *output) line(fields ...string) {
	visible := func(r rune) rune {
		if unicode.IsControl(r) {
			return '?'
		}
		return r
	}
	for i, field := range fields {
		fields[i] = strings.Map(visible, field)
	}
	_, _ = io.WriteString(o, strings.Join(fields, "\t")+"\n") // err keeps it
}

// json writes v for programs, and for people who look.
func (o *output) json(v any) error {
	enc := json.NewEncoder(o)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(v)
}
