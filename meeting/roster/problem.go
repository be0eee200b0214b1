package roster

import (
	"slices"
	"strings"

	"thuky/meeting/lang"
)

// Kind identifies the type of a Problem.
type Kind string

// The types of problem. Text and Other refer to the fields of Problem.
const (
	NoUnit        Kind = "no-unit"        // the row has data but no member name
	MoreCells     Kind = "more-cells"     // a CSV row has Text cells but the header has Other
	SameUnit      Kind = "same-unit"      // the member is already listed in row Other
	TooLong       Kind = "too-long"       // the text is longer than Other characters
	BadPhone      Kind = "bad-phone"      // the text is not a telephone number
	SeveralPeople Kind = "several-people" // the cell names more than one representative
	BadPoints     Kind = "bad-points"     // the text is not a score; see meeting.ParsePoints
	OverMaximum   Kind = "over-maximum"   // the score exceeds the maximum Other
	Uncomputed    Kind = "uncomputed"     // a formula has no cached value
	ErrorValue    Kind = "error-value"    // a formula evaluates to an error, such as #REF!
	Formula       Kind = "formula"        // the cell contains a formula as text, as in a CSV file
	Unreadable    Kind = "unreadable"     // the text has U+FFFD in place of a lost character
	UnitsFixed    Kind = "units-fixed"    // the meeting has begun and accepts no new members
	Adjourned     Kind = "adjourned"      // the meeting is closed and accepts no changes
	OnlySum       Kind = "only-sum"       // the row has the total Text but no scores
	OtherSum      Kind = "other-sum"      // the row has the total Text but its scores add up to Other
	OtherTotal    Kind = "other-total"    // a total row has Text but the rows above add up to Other
	NoAward       Kind = "no-award"       // the meeting has no award named Text
	OthersAward   Kind = "others-award"   // the award Text is for people and the member is not one, or vice versa
)

// Problem describes an error in a row or cell, and its location.
type Problem struct {
	Kind   Kind
	Grid   bool   // the file is a workbook, so cells have references such as B3
	Line   int    // line number, from 1
	Column int    // column number, from 1; 0 for the whole row
	Text   string // the offending text
	Other  string // a second value, which depends on Kind
	Cell   bool   // only this cell is skipped; the rest of the row is imported
}

// Refuses reports whether p prevents the whole row from being imported.
func (p Problem) Refuses() bool { return !p.Cell }

// problemTexts contains the message for each Kind. %[1]s stands for
// Problem.Text and %[2]s for Problem.Other.
var problemTexts = map[Kind]lang.Text{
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

// Words returns the full message for the user: the location, the problem and
// the remedy.
func (p Problem) Words() lang.Text { return lang.Same("%s: %s").With(p.Place(), p.Why()) }

// Place returns the location of the problem, such as "cell B3".
func (p Problem) Place() lang.Text { return describeCell(p.Grid, p.Line, p.Column) }

// Why returns the problem and its remedy, without the location.
func (p Problem) Why() lang.Text {
	message := problemTexts[p.Kind]
	quotesPoints := slices.Contains([]Kind{OverMaximum, OtherSum, OnlySum, OtherTotal}, p.Kind)
	for l, s := range message {
		text, other := truncate(p.Text), p.Other
		if lang.Lang(l) == lang.English && quotesPoints {
			text, other = strings.Replace(text, ",", ".", 1), strings.Replace(other, ",", ".", 1)
		}
		// Text comes last, because it may contain a placeholder itself.
		message[l] = strings.ReplaceAll(strings.ReplaceAll(s, "%[2]s", other), "%[1]s", text)
	}
	return message
}

// truncate shortens s to at most 40 runes, so that it can be quoted in a
// one-line message.
func truncate(s string) string {
	const maxRunes = 40
	if r := []rune(s); len(r) > maxRunes {
		return string(r[:maxRunes-1]) + "…"
	}
	return s
}

var fieldTexts = map[Field]lang.Text{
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

// Words returns the name of the field for the user.
func (f Field) Words() lang.Text { return fieldTexts[f] }
