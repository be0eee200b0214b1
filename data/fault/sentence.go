package fault

import (
	"errors"
	"path/filepath"
	"strconv"
	"strings"

	"thuky/meeting/lang"
)

// Sentence says the error as one sentence for a person: what is wrong, where, and what to do.
func (e *Error) Sentence() lang.Text {
	k, told := errors.AsType[*kind](e.Kind)
	if !told {
		return lang.Same(OneLine(e.Error()))
	}
	said := k.said
	for _, v := range k.variants {
		if v.fits(e) {
			said = v.said
		}
	}
	for l, where := range e.Where() {
		facts := strings.NewReplacer("%s", where, "%m", e.Meeting, "%t", brief(OneLine(e.Typed)), "%l",
			strconv.Itoa(e.Line))
		said[l] = facts.Replace(said[l])
	}
	return said
}

// Where names the file, and the event in it.
func (e *Error) Where() lang.Text {
	where := lang.Same(shortened(OneLine(e.Path)))
	if e.Path == "" {
		where = lang.Text{"tệp", "the file"}
	}
	if e.Seq != 0 && e.Line == 0 {
		where = lang.Text{"%s (hội nghị %s, bản ghi %d)", "%s (meeting %s, event %d)"}.With(where, e.Meeting, e.Seq)
	}
	return where
}

// longestName is the longest name of a file or folder that a file system takes, in letters.
const longestName = 255

// shortened leaves out the end of names in a path that no file has.
func shortened(path string) string {
	names := strings.Split(path, string(filepath.Separator))
	for i, name := range names {
		names[i] = brief(name)
	}
	return strings.Join(names, string(filepath.Separator))
}

// brief leaves out the end of what is longer than a name of a file.
func brief(name string) string {
	if letters := []rune(name); len(letters) > longestName {
		return string(letters[:longestName/4]) + "…"
	}
	return name
}
