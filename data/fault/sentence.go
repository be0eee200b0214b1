package fault

import (
	"errors"
	"path/filepath"
	"strconv"
	"strings"

	"thuky/meeting/lang"
)

// Sentence returns the error message for the user, in each language. It states
// the problem, its location and the remedy. If Kind has no message, Sentence
// returns the text of [Error.Error].
func (e *Error) Sentence() lang.Text {
	k, isSentinel := errors.AsType[*sentinel](e.Kind)
	if !isSentinel {
		return lang.Same(OneLine(e.Error()))
	}
	message := k.message
	for _, v := range k.variants {
		if v.applies(e) {
			message = v.message
		}
	}
	for l, where := range e.Where() {
		facts := strings.NewReplacer(
			"%s", where, "%m", e.Meeting, "%t", abbreviateName(OneLine(e.Typed)), "%l", strconv.Itoa(e.Line),
		)
		message[l] = facts.Replace(message[l])
	}
	return message
}

// Where returns the location of the error for use in a message: the file and,
// in a database, the meeting and event.
func (e *Error) Where() lang.Text {
	where := lang.Same(abbreviatePath(OneLine(e.Path)))
	if e.Path == "" {
		where = lang.Text{"tệp", "the file"}
	}
	if e.Seq != 0 && e.Line == 0 {
		where = lang.Text{"%s (hội nghị %s, bản ghi %d)", "%s (meeting %s, event %d)"}.With(where, e.Meeting, e.Seq)
	}
	return where
}

// maxNameLength is the longest file or folder name that file systems accept, in
// characters.
const maxNameLength = 255

// abbreviatePath abbreviates each element of path that is too long to be a real
// file name.
func abbreviatePath(path string) string {
	names := strings.Split(path, string(filepath.Separator))
	for i, name := range names {
		names[i] = abbreviateName(name)
	}
	return strings.Join(names, string(filepath.Separator))
}

// abbreviateName shortens name and adds an ellipsis if it exceeds
// maxNameLength.
func abbreviateName(name string) string {
	if letters := []rune(name); len(letters) > maxNameLength {
		return string(letters[:maxNameLength/4]) + "…"
	}
	return name
}
