package prose

import (
	"slices"
	"strconv"

	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/slice"
)

// WithoutEmptyColumns returns t without the columns whose cells are all empty.
// byHand lists the titles of columns to keep anyway, because they are filled in
// by hand. A table without rows is returned unchanged.
func WithoutEmptyColumns(t document.Table, byHand ...string) document.Table {
	if len(t.Rows) == 0 {
		return t
	}
	keep := make([]bool, len(t.Columns))
	for i, c := range t.Columns {
		hasText := func(row []string) bool { return row[i] != "" }
		keep[i] = slices.Contains(byHand, c.Title) || slices.ContainsFunc(t.Rows, hasText)
	}
	return WithColumns(t, keep)
}

// WithColumns returns a copy of t with only the columns i for which keep[i] is true.
func WithColumns(t document.Table, keep []bool) document.Table {
	t.Columns = FilterByMask(t.Columns, keep)
	rows := slice.Map(t.Rows, func(row []string) []string { return FilterByMask(row, keep) })
	t.Rows = rows
	return t
}

// FilterByMask returns each values[i] for which keep[i] is true.
func FilterByMask[T any](values []T, keep []bool) []T {
	var out []T
	for i, x := range values {
		if keep[i] {
			out = append(out, x)
		}
	}
	return out
}

// GroupBy groups the values that have the same key, in the order in which the keys first occur.
func GroupBy[T any, K comparable](values []T, key func(T) K) (groups [][]T) {
	index := map[K]int{}
	for _, v := range values {
		k := key(v)
		if _, known := index[k]; !known {
			index[k], groups = len(groups), append(groups, nil)
		}
		groups[index[k]] = append(groups[index[k]], v)
	}
	return groups
}

// Column titles that several documents share.
var (
	NumberColumn      = lang.Text{"STT", "No."}
	MemberColumn      = lang.Text{"Đơn vị", "Member"}
	NameColumn        = lang.Text{"Họ và tên", "Name"}
	OfficeColumn      = lang.Text{"Chức vụ", "Office"}
	CandidateColumn   = lang.Text{"Danh sách", "Candidate"}
	OptionColumn      = lang.Text{"Phương án", "Option"}
	AgreeColumn       = lang.Text{"Đồng ý", "For"}
	AgainstColumn     = lang.Text{"Không đồng ý", "Against"}
	NoMarkColumn      = lang.Text{"Không đánh dấu", "No mark"}
	TotalColumn       = lang.Text{"Cộng", "Total"}
	ShareColumn       = lang.Text{"Tỷ lệ", "Share"}
	RecusedColumn     = lang.Text{"Không biểu quyết", "Did not vote"}
	ResultColumn      = lang.Text{"Kết quả", "Result"}
	RemarkColumn      = lang.Text{"Ghi chú", "Remarks"}
	TimeColumn        = lang.Text{"Thời gian", "Time"}
	ItemColumn        = lang.Text{"Nội dung", "Item"}
	SignatureColumn   = lang.Text{"Ký tên", "Signature"}
	ResponsibleColumn = lang.Text{"Thực hiện", "Who"}
)

// NamesColumnTitle returns the title of a table column of names. A Vietnamese
// title is the given noun, which describes those who are listed.
func (s Formatter) NamesColumnTitle(noun lang.Text) string {
	if noun == OptionsNoun {
		return s.Localise(OptionColumn)
	}
	if noun == NeutralNoun {
		noun = MixedNoun
	}
	return UpperFirst(s.Localise(lang.Text{noun[lang.Vietnamese], "Name"}))
}

// SignatureRowHeight is the height, in lines, of a table row that people sign
// in.
const SignatureRowHeight = 2

// OfficeColumnTitle returns the title of a column with the members' offices. If
// votes are weighted, the members may be owners, whose flats are in that column.
func (w *Writer) OfficeColumnTitle() string {
	if w.M.IsWeighted() {
		return w.Localise(lang.Text{"Chức vụ, địa chỉ", "Office or address"})
	}
	return w.Localise(OfficeColumn)
}

// Column returns a left-aligned column with the given title and relative width.
func (s Formatter) Column(title lang.Text, width int) document.Column {
	return document.Column{Title: s.Localise(title), Width: width}
}

// CentredColumn is like Column, but centres the cells.
func (s Formatter) CentredColumn(title lang.Text, width int) document.Column {
	return document.Column{Title: s.Localise(title), Width: width, Align: document.Center}
}

// NumberedTable returns a table with a column for row numbers before the given columns.
func (s Formatter) NumberedTable(numberWidth int, columns ...document.Column) document.Table {
	return document.Table{Columns: slices.Insert(columns, 0, s.CentredColumn(NumberColumn, numberWidth))}
}

// AddNumberedRow appends a row with the next number to t. Any cells after those given are empty.
func AddNumberedRow(t *document.Table, cells ...string) {
	row := make([]string, len(t.Columns))
	copy(row, append([]string{strconv.Itoa(len(t.Rows) + 1)}, cells...))
	t.Rows = append(t.Rows, row)
}
