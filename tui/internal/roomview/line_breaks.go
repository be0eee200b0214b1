package roomview

import (
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"thuky/tui/internal/widget"
)

// NoBreak is the no-break space. The terminal and the web page both avoid
// breaking a line at it, so they wrap text alike.
const NoBreak = "\u00a0"

// compoundWords lists two-syllable Vietnamese words that are common in meetings
// and must not be split across lines.
const compoundWords = "hội nghị|hội đồng|đại hội|đơn vị|thi đua|khen thưởng|công tác|tổng kết|sơ kết|giao ước|ký kết|" +
	"chương trình|báo cáo|phương hướng|nhiệm vụ|thông qua|bỏ phiếu|kiểm phiếu|biểu quyết|biên bản|phong trào|" +
	"thảo luận|tham luận|phát biểu|chỉ đạo|công bố|kết quả|giới thiệu|đại biểu|chủ trì|thư ký|tổ chức|điểm danh|" +
	"đề cử|danh sách|quy chế|kế hoạch|bế mạc|khai mạc|thành viên|đề nghị|cờ thi đua|bằng khen|giấy khen|" +
	"danh hiệu|kết luận|bộ trưởng|đại diện|văn phòng|phó trưởng cụm|trưởng cụm"

// numberWords lists the words that belong to the number before them, as in "2 triệu đồng".
var numberWords = []string{"nghìn", "ngàn", "triệu", "tỷ", "tỉ", "đồng", "thousand", "million", "billion"}

// compoundPairs holds each pair of neighbouring syllables in compoundWords.
var compoundPairs = sync.OnceValue(func() map[[2]string]bool {
	pairs := map[[2]string]bool{}
	for word := range strings.SplitSeq(compoundWords, "|") {
		for syllables := strings.Fields(word); len(syllables) > 1; syllables = syllables[1:] {
			pairs[[2]string(syllables)] = true
		}
	}
	return pairs
})

// PreventBadBreaks puts no-break spaces inside compound words and amounts, and before
// numbers and dashes.
func PreventBadBreaks(s string) string {
	var out strings.Builder
	previous, inAmount := "", false
	for i, word := range strings.Split(s, " ") {
		lower := strings.ToLower(word)
		syllable := strings.TrimRightFunc(lower, unicode.IsPunct)
		first, _ := utf8.DecodeRuneInString(word)
		last, _ := utf8.DecodeLastRuneInString(previous)
		followsNumber := unicode.IsDigit(last) || (inAmount && unicode.IsLetter(last))
		inAmount = followsNumber && slices.Contains(numberWords, syllable)
		switch {
		case i == 0:
		case inAmount, strings.ContainsRune("-–—·", first), unicode.IsDigit(first) && last != ',' && last != '·',
			compoundPairs()[[2]string{strings.TrimLeftFunc(previous, unicode.IsPunct), syllable}]:
			out.WriteString(NoBreak)
		default:
			out.WriteByte(' ')
		}
		out.WriteString(word)
		previous = lower
	}
	return out.String()
}

// keepPartsWhole inserts no-break spaces into a postal address, so that it
// wraps at commas and not within a name such as Hà Nội. A part that might not
// fit on a line can still break.
func keepPartsWhole(address string) string {
	const maxWidth = 24
	parts := strings.Split(address, ", ")
	for i, part := range parts {
		if widget.Width(part) <= maxWidth {
			parts[i] = WithNoBreakSpaces(part)
		}
	}
	return strings.Join(parts, ", ")
}

// WithNoBreakSpaces replaces every space in name with a no-break space, to keep
// the name on one line.
func WithNoBreakSpaces(name string) string { return strings.ReplaceAll(name, " ", NoBreak) }

// WithPlainSpaces replaces every no-break space in s with an ordinary one.
func WithPlainSpaces(s string) string { return strings.ReplaceAll(s, NoBreak, " ") }
