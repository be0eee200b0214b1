package minutes

import (
	"thuky/meeting"
	"thuky/meeting/paper/document"
)

// The external tests use these private names.

var BlocksToMarkup = blocksToMarkup

const (
	EndMark            = endMark
	MaxListedAttendees = maxListedAttendees
	MaxRowsInBody      = maxRowsInBody
)

var (
	NewMinutesWriter = newMinutesWriter
	NewTestWriter    = newWriter
	PrintedBlocks    = printedBlocks
)

const ProceedingsHeadingKey = proceedingsHeadingKey

var (
	SectionByID         = sectionByID
	SkippedItemEntryKey = skippedItemEntryKey
)

func (s Section) EntriesAfterHeading() []Entry { return s.entriesAfterHeading() }

func (s Section) KeysAfterHeading() []meeting.EntryKey { return s.keysAfterHeading() }

func (w *writer) BuildMinutes() document.Document { return w.buildMinutes() }

func (w *writer) NominatorClause(t *meeting.Title, n *meeting.Nominee) string {
	return w.nominatorClause(t, n)
}

var NewWordingEdit = newWordingEdit
