package randomtest

import (
	"bytes"
	"slices"
	"strings"

	"thuky/data/export"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// A document is one file that the closed meeting exports.
type parsedDocument struct {
	kind   string
	public bool
	text   string
	paper.Document
}

// writeDocuments builds every document of the meeting, and its JSON export.
func (s *session) writeDocuments() {
	for _, kind := range paper.Kinds() {
		for _, built := range kind.Build(s.record) {
			d := parsedDocument{kind.Name, kind.Name != paper.ConfidentialKind, plainText(built), built}
			s.documents = append(s.documents, d)
			if *onlySeed != 0 && *meetingCount == 0 {
				s.T.Logf("%s:\n%s", d.kind, d.text)
			}
		}
	}
	var data bytes.Buffer
	err := export.JSON(&data, s.record)
	s.require(err == nil, rightResults, "the JSON export fails: %v", err)
	s.documents = append(s.documents, parsedDocument{kind: "JSON", public: true, text: data.String()})
}

// plainText returns the text of d, with ordinary spaces and a final line break.
func plainText(d paper.Document) string {
	return strings.ReplaceAll(export.Text(d), "\u00a0", " ") + "\n"
}

// isAboutOneVote reports whether d is a tellers' report or a record of ballot
// papers.
func (d parsedDocument) isAboutOneVote() bool { return d.kind == "count" || d.kind == "log" }

// prose returns the lines of d that are not table rows. It returns "" for the JSON.
func (d parsedDocument) prose() string {
	if d.kind == "JSON" {
		return ""
	}
	return strings.Join(filter(slices.Collect(strings.Lines(d.text)), func(l string) bool {
		return !strings.Contains(l, "\t")
	}), "")
}

// tables returns the tables of d and its annexes.
func (d parsedDocument) tables() (tables []document.Table) {
	blocks := slices.Clone(d.Body)
	for _, annex := range d.Annexes {
		blocks = append(blocks, annex.Body...)
	}
	for _, b := range blocks {
		if t, ok := b.(document.Table); ok {
			tables = append(tables, t)
		}
	}
	return tables
}
