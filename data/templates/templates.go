// Package templates reads and writes the plain files in which an office keeps what its meetings have in common. What is standard is
// for package meeting to say; this one tells what is wrong in a file, and on which line. It knows no database.
package templates

import (
	"embed"
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// File is one of the files that a user may edit.
type File struct {
	Name    string
	Content []byte // what is standard
}

// comments stand at the beginning of each file and explain it, down to what each word means.
//
//go:embed comments
var comments embed.FS

// Files lists the files of templates in a language, as they are before anybody edits them: they say what holds without them
// by the clock that now is told by. They are read the same way whatever their language.
func Files(l lang.Lang, now time.Time) []File {
	return []File{
		{AgendaFile, explained(AgendaFile, l, meeting.StandardAgendas(meeting.LanguageIn(l, now)))},
		{RulesFile, explained(RulesFile, l, meeting.StandardRules(l))},
		{PhrasesFile, StandardPhrases(l)},
	}
}

// explained is a file that begins with its comments.
func explained(name string, l lang.Lang, content []byte) []byte {
	head, _ := comments.ReadFile("comments/" + l.String() + "/" + name) // which is in the program
	return slices.Concat(head, []byte("\n"), content)
}
