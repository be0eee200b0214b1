package roster

import (
	"slices"
	"strings"

	"thuky/meeting/lang"
)

// Kind says what is wrong with a cell or a row.
type Kind string

// The kinds of problems.
const (
	NoUnit        Kind = "no-unit"        // somebody or something is listed, but no unit
	MoreCells     Kind = "more-cells"     // Text are in the row of a CSV, Other in its headings
	SameUnit      Kind = "same-unit"      // an earlier row names the unit too: Other is that row
	TooLong       Kind = "too-long"       // Other is how long it may be, in letters
	BadPhone      Kind = "bad-phone"      // no telephone number
	SeveralPeople Kind = "several-people" // a unit sends one representative
	BadPoints     Kind = "bad-points"     // no points (meeting.ParsePoints)
	OverMaximum   Kind = "over-maximum"   // points above the most that may be given, which is Other
	Uncomputed    Kind = "uncomputed"     // a formula without its value
	ErrorValue    Kind = "error-value"    // a formula whose value is an error, such as #REF!
	Formula       Kind = "formula"        // a formula as text, such as a CSV has it
	Unreadable    Kind = "unreadable"     // a letter was lost before the file was written (U+FFFD)
	UnitsFixed    Kind = "units-fixed"    // the meeting has begun and takes no further unit
	Adjourned     Kind = "adjourned"      // the meeting is over and takes nothing
	OnlySum       Kind = "only-sum"       // the list's own total is Text, and there are no points that it adds up
	OtherSum      Kind = "other-sum"      // the list's own total is Text, its columns add up to Other
	OtherTotal    Kind = "other-total"    // a row of totals has Text, the rows above it come to Other
	NoAward       Kind = "no-award"       // the meeting has no award that is called Text
	OthersAward   Kind = "others-award"   // Text is for persons and the member is none, or the other way round
)

// Problem is why a row, or one cell of it, is not taken, and where.
type Problem struct {
	Kind   Kind
	Grid   bool   // the file is a workbook, which names its cells
	Line   int    // within the file or the sheet, from 1
	Column int    // from 1; 0 where the row as a whole is meant
	Text   string // what stands there
	Other  string // see Kind
	Cell   bool   // the rest of the row is taken without this cell
}

// Refuses reports whether nothing of the row is taken.
func (p Problem) Refuses() bool { return !p.Cell }

// problems say what is wrong and how to mend it; %[1]s is Text, %[2]s is Other.
var problems = map[Kind]lang.Text{
	NoUnit:        {"thiếu tên đơn vị: ghi tên đơn vị, hoặc xóa dòng này", "the member's name is missing: write it, or delete the row"},
	MoreCells:     {"có %[1]s ô mà chỉ có %[2]s tên cột: số có dấu phẩy thì đặt trong ngoặc kép, như \"97,5\"; cột thừa thì ghi tên", "%[1]s cells, and only %[2]s headings: put a number with a comma in quotes, such as \"97,5\"; name a further column"},
	SameUnit:      {"“%[1]s” đã có ở dòng %[2]s: xóa một dòng, hoặc ghi tên cho khác nhau", "“%[1]s” stands in row %[2]s already: delete one of them, or tell the names apart"},
	TooLong:       {"dài quá %[2]s chữ: viết gọn lại", "longer than %[2]s letters: shorten it"},
	BadPhone:      {"“%[1]s” không phải là số điện thoại: sửa lại, hoặc để trống", "“%[1]s” is no telephone number: mend it, or leave it blank"},
	SeveralPeople: {"“%[1]s” là nhiều người: ghi một người đại diện", "“%[1]s” are several people: name one representative"},
	BadPoints:     {"“%[1]s” không phải là điểm: viết số không âm, nhiều nhất hai chữ số lẻ, như 97,5", "“%[1]s” is no score: write a number from 0 on with two decimals at the most, such as 97.5"},
	OverMaximum:   {"%[1]s điểm vượt mức tối đa %[2]s: sửa điểm, hoặc sửa mức tối đa", "%[1]s points are above the maximum %[2]s: mend the score, or the maximum"},
	Uncomputed:    {"công thức chưa có kết quả: mở bằng Excel, lưu lại, hoặc thay bằng giá trị", "the formula has no value yet: open the file in Excel and save it, or put the value in its place"},
	ErrorValue:    {"công thức báo lỗi %[1]s: sửa công thức, hoặc thay bằng giá trị", "the formula fails with %[1]s: mend it, or put the value in its place"},
	Formula:       {"“%[1]s” là công thức, không phải giá trị: thay bằng giá trị, hoặc xóa dấu ở đầu ô", "“%[1]s” is a formula, not a value: put the value in its place, or take out the sign before it"},
	Unreadable:    {"“%[1]s” có chữ bị mất: gõ lại, hoặc chọn đúng bảng mã bằng --encoding", "“%[1]s” has lost a letter: type it again, or choose the right encoding with --encoding"},
	UnitsFixed:    {"hội nghị đã khai mạc, không thêm đơn vị được nữa: sửa tên cho khớp với đơn vị đã có", "the meeting has begun and takes no further member: write the name of one that it has"},
	Adjourned:     {"hội nghị đã bế mạc, không sửa danh sách được nữa: ghi thành bổ sung, hoặc chọn hội nghị khác", "the meeting is over and its list stays: record a correction, or choose another meeting"},
	OnlySum:       {"chỉ có tổng %[1]s, không có điểm ở các cột: đơn vị chưa có điểm, ghi điểm từng cột", "there is only the total %[1]s, and no points in its columns: no score is taken, fill them in"},
	OtherSum:      {"tổng trong danh sách là %[1]s, cộng các cột được %[2]s: lấy %[2]s", "the total in the list is %[1]s, its columns add up to %[2]s: %[2]s is taken"},
	NoAward:       {"hội nghị chưa có danh hiệu “%[1]s”: thêm ở màn hình 4, hoặc sửa tên cho khớp, rồi đọc lại", "the meeting has no award “%[1]s”: add it on screen 4, or mend its name, and read the list again"},
	OthersAward:   {"“%[1]s” không dành cho chính đơn vị này: ghi tên người, tập thể đăng ký ở phần Đăng ký", "“%[1]s” is not for this member itself: enter who registered by name in the register"},
	OtherTotal:    {"dòng tổng ghi %[1]s, các dòng trên cộng được %[2]s", "the total says %[1]s, the rows above come to %[2]s"},
}

// Words say where, what and how to mend it.
func (p Problem) Words() lang.Text { return lang.Same("%s: %s").With(p.Place(), p.Why()) }

// Place says where the problem is.
func (p Problem) Place() lang.Text { return cellPlace(p.Grid, p.Line, p.Column) }

// Why says what is wrong and how to mend it, without where.
func (p Problem) Why() lang.Text {
	said := problems[p.Kind]
	for l, s := range said {
		what, other := short(p.Text), p.Other
		if lang.Lang(l) == lang.English && slices.Contains([]Kind{OverMaximum, OtherSum, OnlySum, OtherTotal}, p.Kind) { // points
			what, other = strings.Replace(what, ",", ".", 1), strings.Replace(other, ",", ".", 1)
		}
		// Text comes last, because it may contain a placeholder itself.
		said[l] = strings.ReplaceAll(strings.ReplaceAll(s, "%[2]s", other), "%[1]s", what)
	}
	return said
}

// short keeps a text that is quoted to what a line has room for.
func short(s string) string {
	const most = 40
	if r := []rune(s); len(r) > most {
		return string(r[:most-1]) + "…"
	}
	return s
}

// fieldWords name the fields.
var fieldWords = map[Field]lang.Text{
	Unit:           {"đơn vị", "member"},
	Representative: {"người đại diện", "representative"},
	Honorific:      {"danh xưng", "honorific"},
	Office:         {"chức vụ", "office"},
	Phone:          {"điện thoại", "telephone"},
	Score:          {"điểm", "score"},
	Sum:            {"tổng", "total"},
	Number:         {"số thứ tự", "number"},
	Entered:        {"đăng ký", "entered for"},
	Ignored:        {"không lấy", "not taken"},
}

// Words name the field.
func (f Field) Words() lang.Text { return fieldWords[f] }
