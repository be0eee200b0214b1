package meeting

import (
	"slices"
	"strings"
	"unicode/utf8"

	"thuky/meeting/lang"
)

// The limits of a page header or footer, which must leave most of the page for
// the document.
const maxPageTextLines, maxPageTextLength = 4, 300

var errPageText = newUserError("the page header or footer is too long", lang.Text{
	"Đầu trang hoặc chân trang quá dài. Mỗi phần dùng tối đa %v dòng và %v ký tự.",
	"The header or footer is too long. Use up to %v lines and %v characters for each.",
})

// checkPageText returns an error if the lines of a page header or footer exceed
// the limits, or if one of them is blank.
func checkPageText(lines []string) error {
	tooLong := len(lines) > maxPageTextLines || utf8.RuneCountInString(strings.Join(lines, "")) > maxPageTextLength
	return firstError(
		refuseIf(tooLong || slices.ContainsFunc(lines, hasLineBreak), errPageText, maxPageTextLines, maxPageTextLength),
		checkNotBlank(lines...),
	)
}
