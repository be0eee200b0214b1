package paper

import (
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
)

// Document is the content of one document, from its letterhead to its list of
// recipients, independent of any file format. All text is in NFC and has no
// control characters.
//
// Package [document] describes its fields, and those of the other types of its
// content.
type Document = document.Document

// An Annex is an attachment to a document, printed in full after it.
type Annex = document.Annex

// Letterhead is the top of an official document (Thể thức văn bản, NĐ
// 30/2020/NĐ-CP, Phụ lục I). An English letterhead has the organisation's name
// and only those other fields that the user filled in.
type Letterhead = document.Letterhead

// The text at the top right of a Vietnamese document. The State's masthead has
// its name and motto, and the Party's has only its name.
const (
	StateName  = document.StateName
	StateMotto = document.StateMotto
	PartyName  = document.PartyName
)

// DraftMark is printed at the top of a document that is not ready to be signed.
var DraftMark = lang.Text{"DỰ THẢO", "DRAFT"}

// Block is a part of a Document's body: Heading, Paragraph, Item, Table, Sheet,
// Plate or Break.
type Block = document.Block

// Heading is the title of a section. Level is from 1 to [MaxHeadingLevel]. In
// Vietnamese, level 1 is usually numbered "I." and level 2 "1."
type Heading = document.Heading

// MaxHeadingLevel is the deepest level of a [Heading]. Minutes use level 1 for
// their parts, 2 to 4 for the agenda, and one more for a typed sub-heading.
const MaxHeadingLevel = document.MaxHeadingLevel

// Paragraph is justified text with an indented first line. If Center is set, it
// is a centred line, such as "Kính gửi".
type Paragraph = document.Paragraph

// Item is a list item.
type Item = document.Item

// Run is a stretch of text in one style.
type Run = document.Run

// Table is a grid whose header row repeats on every page. Every row has one
// cell per column.
type Table = document.Table

// Column is one column of a Table.
type Column = document.Column

// Sheet is a printed page that is cut into identical pieces, such as ballot
// papers. The pieces divide the page evenly, so that a stack of pages can be
// cut at once, and the cutting lines are printed. A Document that contains a
// Sheet has margins of SheetEdge.
type Sheet = document.Sheet

const (
	// SheetEdge is the margin of each piece of a Sheet, in millimetres.
	SheetEdge = document.SheetEdge
	// MostPapers is the maximum value of Sheet.Across and Sheet.Down.
	MostPapers = document.MostPapers
)

// Plate is a name plate: a page that is folded lengthwise like a tent and shows
// a name on both sides. A Document that contains a Plate contains only Plates.
type Plate = document.Plate

// Break begins a new page.
type Break = document.Break

// Align is the horizontal alignment of the text in a table cell.
type Align = document.Align

// The alignments of a cell.
const (
	Left   = document.Left
	Center = document.Center
	Right  = document.Right
)

// Signature is the space for one signature at the end of a Document.
type Signature = document.Signature

// Text returns a Paragraph of plain text.
func Text(s string) Paragraph {
	return document.Text(s)
}

// Dash returns a list Item of plain text.
func Dash(s string) Item {
	return document.Dash(s)
}
