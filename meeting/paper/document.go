package paper

import (
	"slices"

	"thuky/meeting/lang"
)

// Document is one paper, from its letterhead to its list of receivers. All text is NFC, without control characters.
type Document struct {
	File       string      // name of the file without extension: ASCII, lower case, "bien-ban-hoi-nghi", "minutes"
	Draft      bool        // headed DraftMark: nobody may take it for the signed paper; the papers of a Sheet say so themselves
	Letterhead Letterhead  // the two blocks at the top; the zero value leaves them out
	Heading    string      // name of the paper: "BIÊN BẢN", "Minutes of the Annual General Meeting"
	Name       string      // of a paper without a heading: what it is, for those who have the file
	Subject    []string    // what it is about, one centred line each
	Notice     string      // a remark under the subject, such as "Số liệu minh họa"; may be empty
	Body       []Block     // in reading order
	Signatures []Signature // from left to right, three to a row
	Receivers  []string    // "Nơi nhận", one line each, without dashes; empty leaves the block out
	Landscape  bool        // for wide tables
	Blank      bool        // names are to be written in: it is printed before they are known
	Unpaged    bool        // no page numbers: papers of a secret ballot must not be told apart
	Lang       lang.Lang   // of all that stands on it
	Letter     bool        // on American Letter instead of A4

	// What whoever prints it adds.
	Logo    []byte // a PNG, above the letterhead; nil for none
	Compact bool   // in smaller type, which saves a page
}

// Letterhead is the head of an official paper (Thể thức văn bản, NĐ 30/2020/NĐ-CP, Phụ lục I); in English it is the name of
// the body, and what of the rest the office gave.
type Letterhead struct {
	Superior  string // cơ quan chủ quản, parent body: capitals
	Agency    string // cơ quan ban hành, the body itself: capitals
	Number    string // "Số: 05/BB-CTĐ1", or "Số: ……/BB-CTĐ1" to be filled in by hand; "No. 5"
	PlaceDate string // "Hà Nội, ngày 18 tháng 12 năm 2020"; empty for minutes, which carry none
}

// DraftMark heads what is not to be signed yet.
var DraftMark = lang.Text{"DỰ THẢO", "DRAFT"}

// Block is a part of a Document's body: Heading, Paragraph, Item, Table, Sheet, Plate or Break.
type Block interface{ block() }

// Heading is the title of a part. Level 1 is "I. …", level 2 "1. …".
type Heading struct {
	Level int
	Text  string
}

// Paragraph is running text, justified, its first line indented; or a line in the middle, such as "Kính gửi".
type Paragraph struct {
	Runs   []Run
	Center bool
}

// Item is a line of a list, given with a leading dash.
type Item struct{ Runs []Run }

// Run is a stretch of text in one style.
type Run struct {
	Text         string
	Bold, Italic bool
}

// Table is a grid with a head that repeats on every page. Every row has as many cells as there are columns.
type Table struct {
	Caption string // centred above the table; may be empty
	Name    string // of a table without a caption: what it is about, for those who have it without its paper; may be empty
	Columns []Column
	Rows    [][]string
	Tall    float64 // room in each row, in lines of text, for signatures and the like; 0 for what the text takes
	Data    *Table  // what spreadsheets get in its place, since programs rely on their columns; nil for the table itself
}

// Column is one column of a Table.
type Column struct {
	Title string
	Width int   // relative to the other columns, at least 1
	Align Align // of the cells; the head is always centred
}

// Sheet is a page to be cut into papers that are all alike, such as ballot papers. They are of one size, that of the page
// shared out evenly: a stack of sheets is cut in one go. Their lines to cut along are printed. A Document with a Sheet has
// SheetEdge for its margins.
type Sheet struct {
	Across, Down int     // papers side by side and one below the other, each from 1 to MostPapers
	Paper        []Block // what stands on each; no Sheet and no Break
}

// SheetEdge is the room in millimetres between what stands on a paper of a Sheet and its edge, and MostPapers how many
// papers of a Sheet stand side by side or one below the other at most.
const (
	SheetEdge  = 10
	MostPapers = 8
)

// Plate is a page that is folded lengthwise and stands on a table like a tent, with a name on both of its sides. It has a page of
// its own, and a Document with a Plate has nothing but these.
type Plate struct {
	Name  string // large enough to be read across a hall
	Below string // smaller; may be empty
}

// Break begins a new page.
type Break struct{}

// Align says how text stands in its cell.
type Align int

// The alignments of a cell.
const (
	Left Align = iota
	Center
	Right
)

// Signature is one signatory's place at the end of a Document.
type Signature struct {
	Authority string // by which the office signs, a line above it: "KT. TRƯỞNG CỤM"; mostly empty
	Office    string // "THƯ KÝ", "Secretary"
	Hint      string // how to sign: "(Ký, ghi rõ họ tên)", where the name is to be written; "(Signature and date)"
	Post      string // held outside the body that is signed for, a line above the name; mostly empty
	Name      string // printed under the room for the signature; empty to be written by hand
}

func (Heading) block()   {}
func (Paragraph) block() {}
func (Item) block()      {}
func (Table) block()     {}
func (Sheet) block()     {}
func (Plate) block()     {}
func (Break) block()     {}

// Text makes a Paragraph of plain text.
func Text(s string) Paragraph { return Paragraph{Runs: []Run{{Text: s}}} }

// Dash makes an Item of plain text.
func Dash(s string) Item { return Item{Runs: []Run{{Text: s}}} }

// filled is the table without the columns in which no row says anything, but for those to be filled in by hand. A table
// without rows stays as it is.
func (t Table) filled(byHand ...string) Table {
	if len(t.Rows) == 0 {
		return t
	}
	keep := make([]bool, len(t.Columns))
	for i, c := range t.Columns {
		keep[i] = slices.Contains(byHand, c.Title) || slices.ContainsFunc(t.Rows, func(row []string) bool { return row[i] != "" })
	}
	t.Columns = kept(t.Columns, keep)
	rows := make([][]string, len(t.Rows))
	for i, row := range t.Rows {
		rows[i] = kept(row, keep)
	}
	t.Rows = rows
	return t
}

func kept[T any](all []T, keep []bool) []T {
	var out []T
	for i, x := range all {
		if keep[i] {
			out = append(out, x)
		}
	}
	return out
}
