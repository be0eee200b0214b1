// Package templates reads and writes the files in which an organisation
// customises its meetings: meeting types, voting rules, document phrases, a
// logo and blank member lists.
//
// [Agendas], [Rules] and [Phrases] parse the TOML files, and report errors with
// their line numbers. [OwnAgendas], [OwnRules], [OwnPhrases] and [OwnLogo] load
// an organisation's files from a folder. [Files], [List] and [Write] produce
// the default files for the user to edit. Package meeting defines the defaults.
//
// The package may import the meeting packages, data/ballots and the file
// helpers under data. It never uses the database.
package templates

import (
	"embed"
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// File is a template file that the user can edit.
type File struct {
	Name    string
	Content []byte // the default content
}

// comments holds the header of each template file, which explains every key and
// value.
//
//go:embed comments
var comments embed.FS

// Files returns the default agenda, rules and phrases files in language l. They
// describe the behaviour that applies if the files do not exist. The time zone
// of the given time selects British or American English. Files in any language
// are parsed in the same way.
func Files(l lang.Lang, now time.Time) []File {
	return []File{
		{AgendaFile, withHeaderComments(AgendaFile, l, meeting.StandardAgendas(meeting.LanguageIn(l, now)))},
		{RulesFile, withHeaderComments(RulesFile, l, meeting.StandardRules(l))},
		{PhrasesFile, standardPhrases(l)},
	}
}

// withHeaderComments returns content preceded by the explanatory comments for
// the file name.
func withHeaderComments(name string, l lang.Lang, content []byte) []byte {
	head, _ := comments.ReadFile("comments/" + l.String() + "/" + name) // embedded, so it cannot fail
	return slices.Concat(head, []byte("\n"), content)
}
