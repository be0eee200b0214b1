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
	BadStake      Kind = "bad-stake"      // the text is not a number of shares or the like
	DoubtfulStake Kind = "doubtful-stake" // the text was read as Other, but may mean another number
	DoubtfulScore Kind = "doubtful-score" // the text may be thousands or a decimal; see Roster.ReadingThousands
	OverMaximum   Kind = "over-maximum"   // the score exceeds the maximum Other
	Uncomputed    Kind = "uncomputed"     // a formula has no cached value
	ErrorValue    Kind = "error-value"    // a formula evaluates to an error, such as #REF!
	Formula       Kind = "formula"        // the cell contains a formula as text, as in a CSV file
	Unreadable    Kind = "unreadable"     // the text has U+FFFD in place of a lost character
	UnitsFixed    Kind = "units-fixed"    // the meeting has begun and accepts no new members
	MeetingClosed Kind = "adjourned"      // the meeting is closed and accepts no changes
	OnlySum       Kind = "only-sum"       // the row has the total Text but no scores
	OtherSum      Kind = "other-sum"      // the row has the total Text but its scores add up to Other
	OtherTotal    Kind = "other-total"    // a total row has Text but the rows above add up to Other
	NoAward       Kind = "no-award"       // the meeting has no award named Text
	OthersAward   Kind = "others-award"   // the award Text is for people and the member is not one, or vice versa

	otherMaximum   Kind = "other-maximum"     // the mark is not out of Other, as the rest of its column is
	noStake        Kind = "no-stake"          // the cell for the member's shares or the like is empty
	sharedStake    Kind = "shared-stake"      // that cell is merged with the one above
	splitName      Kind = "split-name"        // the text was split into the name Other and an office
	joinedName     Kind = "joined-name"       // the name Text was joined from several lines or unlabelled columns
	toldApart      Kind = "told-apart"        // the name Text is in row Other too, with another parent body
	oddName        Kind = "odd-name"          // the text is imported as a name, but is not shaped like one
	maybeSurname   Kind = "maybe-surname"     // the text begins with the honorific Other, which may be a surname
	sumOfRowsAbove Kind = "sum-of-rows-above" // a named row has the sums of the rows above it
	sumOfRowsBelow Kind = "sum-of-rows-below" // the first row has the sums of the Other rows below it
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

	skipsScore bool // the skipped cell has a score
}

// Refuses reports whether p prevents the whole row from being imported.
func (p Problem) Refuses() bool { return !p.Cell }

// problemTexts contains the message for each Kind. %[1]s stands for
// Problem.Text and %[2]s for Problem.Other.
var problemTexts = map[Kind]lang.Text{
	NoUnit: {
		"thiếu tên đơn vị: hãy ghi tên hoặc xóa dòng này", "the member's name is missing: enter it or delete the row",
	},
	MoreCells: {
		`có %[1]s ô nhưng chỉ có %[2]s tên cột: hãy đặt số có dấu phẩy trong ngoặc kép, như "97,5", ` +
			"hoặc ghi tên cho cột thừa",
		`%[1]s cells but only %[2]s headings: quote any number with a comma, such as "97,5", or add a heading`,
	},
	SameUnit: {
		"“%[1]s” đã có ở dòng %[2]s: hãy xóa một dòng hoặc sửa để phân biệt hai tên",
		"“%[1]s” is already in row %[2]s: delete one row or make the names distinct",
	},
	TooLong: {"dài quá %[2]s ký tự: hãy viết gọn lại", "longer than %[2]s characters: shorten it"},
	BadPhone: {
		"“%[1]s” không phải là số điện thoại: hãy sửa lại hoặc để trống",
		"“%[1]s” is not a phone number: correct it or leave it blank",
	},
	SeveralPeople: {
		"“%[1]s” gồm nhiều người: hãy ghi một người đại diện", "“%[1]s” names several people: enter one representative",
	},
	BadPoints: {
		"“%[1]s” không phải là điểm: hãy ghi số không âm, tối đa hai chữ số thập phân, như 97,5",
		"“%[1]s” is not a score: enter 0 or more, with up to two decimal places, such as 97.5",
	},
	BadStake: {
		"không đọc được số “%[1]s”: hãy ghi một số như 30.000 hoặc 68,35",
		"cannot read the number “%[1]s”: enter one such as 30,000 or 68.35",
	},
	DoubtfulStake: {
		"“%[1]s” được đọc là %[2]s, khác xa các dòng khác: hãy bỏ dấu phân cách hàng nghìn, hoặc thêm số 0 vào cuối phần thập phân",
		"“%[1]s” is read as %[2]s, unlike the other rows: remove the thousands separator, or add a 0 after the decimals",
	},
	noStake: {
		"ô này trống nên không có phiếu biểu quyết: hãy ghi số, hoặc ghi 0",
		"the cell is empty, so the member has no votes: enter the number, or 0",
	},
	sharedStake: {
		"ô “%[1]s” gộp với dòng trên và được tính cho từng dòng: hãy ghi số riêng của mỗi dòng",
		"“%[1]s” is merged with the row above, and counts for each row: give each row its own number",
	},
	splitName: {
		"“%[1]s” được tách thành tên “%[2]s” và chức vụ: nếu cả ô là tên, hãy giữ nguyên tên khi xem trước, hoặc sửa sau",
		"“%[1]s” is read as the name “%[2]s” and an office: if it is all one name, keep it whole in the preview or correct it later",
	},
	joinedName: {
		"“%[1]s” được ghép từ nhiều dòng hoặc nhiều cột: nếu là nhiều người, hãy ghi mỗi người một dòng",
		"“%[1]s” is joined from several lines or columns: if these are several people, give each a row",
	},
	toldApart: {
		"“%[1]s” cũng có ở dòng %[2]s nên tên được ghi thêm để phân biệt: nếu là một đơn vị, hãy bỏ dòng này",
		"“%[1]s” is in row %[2]s too, so the names are extended: if they are one member, skip or delete the row",
	},
	DoubtfulScore: {
		"“%[1]s” có thể là số hàng nghìn hoặc số thập phân: hãy bỏ dấu phân cách, hoặc ghi tối đa hai chữ số thập phân",
		"“%[1]s” may be in thousands or have decimals: remove the separator, or give at most two decimal places",
	},
	oddName: {
		"“%[1]s” không giống một cái tên: nếu không phải thành viên, hãy bỏ dòng này",
		"“%[1]s” does not look like a name: if it is not a member, skip or delete the row",
	},
	maybeSurname: {
		"“%[2]s” trong “%[1]s” được hiểu là danh xưng: nếu đó là họ, hãy sửa tên sau",
		"“%[2]s” in “%[1]s” is read as an honorific: if it is a surname, correct the name after the import",
	},
	sumOfRowsAbove: {
		"“%[1]s” bằng tổng các dòng bên trên: nếu là dòng tổng, hãy bỏ dòng này",
		"“%[1]s” equals the sum of the rows above: if it is a total, skip or delete the row",
	},
	sumOfRowsBelow: {
		"“%[1]s” bằng tổng %[2]s dòng bên dưới: nếu là dòng tổng, hãy bỏ dòng này",
		"“%[1]s” equals the sum of the %[2]s rows below: if it is a total, skip or delete the row",
	},
	otherMaximum: {
		"“%[1]s” không theo thang điểm %[2]s của cột này: hãy quy đổi điểm",
		"“%[1]s” is not out of %[2]s, as its column is: convert the score",
	},
	OverMaximum: {
		"%[1]s điểm vượt mức tối đa %[2]s: hãy sửa điểm hoặc mức tối đa",
		"the score %[1]s is above the maximum of %[2]s: correct the score or the maximum",
	},
	Uncomputed: {
		"công thức chưa có kết quả: hãy mở bằng Excel rồi lưu lại, hoặc thay bằng giá trị",
		"the formula has no value yet: open the file in Excel and save it, or enter the value",
	},
	ErrorValue: {
		"công thức báo lỗi %[1]s: hãy sửa công thức, hoặc thay bằng giá trị",
		"the formula gives the error %[1]s: correct it or enter the value",
	},
	Formula: {
		"“%[1]s” là công thức, không phải giá trị: hãy thay bằng giá trị, hoặc xóa dấu ở đầu ô",
		"“%[1]s” is a formula, not a value: enter the value or remove the leading sign",
	},
	Unreadable: {
		"“%[1]s” có chữ bị mất: hãy gõ lại, hoặc chọn đúng bảng mã bằng --encoding",
		"“%[1]s” has a missing letter: retype it or choose the right encoding with --encoding",
	},
	UnitsFixed: {
		"hội nghị đã khai mạc, không thêm đơn vị được nữa: hãy sửa tên cho khớp với đơn vị đã có",
		"members cannot be added after the meeting has opened: use the name of an existing member",
	},
	MeetingClosed: {
		"hội nghị đã bế mạc, không sửa danh sách được nữa: hãy ghi thành bổ sung, hoặc chọn hội nghị khác",
		"the list cannot change after the meeting has closed: record a correction or choose another meeting",
	},
	OnlySum: {
		"chỉ có tổng %[1]s, không có điểm từng cột nên chưa lấy điểm: hãy ghi điểm từng cột",
		"there is only a total of %[1]s, so no score is imported: fill in the score columns",
	},
	OtherSum: {
		"tổng trong danh sách là %[1]s, nhưng cộng các cột được %[2]s: phần mềm lấy %[2]s",
		"the total is %[1]s, but the columns add up to %[2]s: using %[2]s",
	},
	NoAward: {
		"hội nghị chưa có danh hiệu “%[1]s”: hãy thêm danh hiệu này hoặc sửa tên cho khớp",
		"the meeting has no award “%[1]s”: add it or correct its name",
	},
	OthersAward: {
		"“%[1]s” không dành cho chính đơn vị này: hãy ghi tên cá nhân, tập thể ở phần Đăng ký",
		"this member cannot enter for “%[1]s” itself: add the entrants by name in the register",
	},
	OtherTotal: {
		"dòng tổng ghi %[1]s, các dòng trên cộng được %[2]s", "the total is %[1]s, but the rows above add up to %[2]s",
	},
}

// isDoubt reports whether p marks a cell that is imported but may have been misread.
func (p Problem) isDoubt() bool {
	doubts := []Kind{
		noStake, sharedStake, splitName, joinedName, oddName, toldApart, maybeSurname, sumOfRowsAbove, sumOfRowsBelow,
	}
	return slices.Contains(doubts, p.Kind)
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
		if quotesPoints {
			text, other = lang.Decimal(text)[l], lang.Decimal(other)[l]
		}
		if p.Kind == DoubtfulStake {
			other = lang.Decimal(other)[l]
		}
		// Text comes last, because it may contain a placeholder itself.
		message[l] = strings.ReplaceAll(strings.ReplaceAll(s, "%[2]s", other), "%[1]s", text)
	}
	return message
}

// truncate shortens s to at most 40 runes, so that it can be quoted in a
// one-line message.
func truncate(s string) string { return truncateTo(s, 40) }

// truncateTo shortens s to at most maxRunes runes, of which the last is then an ellipsis.
func truncateTo(s string, maxRunes int) string {
	if r := []rune(s); len(r) > maxRunes {
		return string(r[:maxRunes-1]) + "…"
	}
	return s
}

var fieldTexts = map[Field]lang.Text{
	Unit:           {"đơn vị", "member"},
	Representative: {"người đại diện", "representative"},
	Honorific:      {"danh xưng", "honorific"},
	Office:         {"chức vụ", "position"},
	Phone:          {"điện thoại", "phone"},
	Score:          {"điểm", "score"},
	Sum:            {"tổng", "total"},
	Number:         {"số thứ tự", "number"},
	Entered:        {"đăng ký", "entered for"},
	Stake:          {"số phiếu", "votes"},
	Ignored:        {"không lấy", "not imported"},
}

// Words returns the name of the field for the user.
func (f Field) Words() lang.Text { return fieldTexts[f] }
