package numbering

import (
	"fmt"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/slice"
)

const digits = "0123456789"

// CutHeading splits a heading into its number, such as "4.", "II." or "24/117", and its
// name. A plain figure is part of the name, as in "2027 budget". The number is empty if
// there is none, or if nothing follows it.
func CutHeading(heading string) (number, name string) {
	number, name, _ = strings.Cut(heading, " ")
	if name == "" || !IsHeadingNumber(number) {
		return "", heading
	}
	return number, name
}

// IsHeadingNumber reports whether word is a list's number or a minute's reference.
func IsHeadingNumber(word string) bool {
	marker, _ := markup.CutMarker(word + " Item")
	return len(word) <= meeting.MaxLabel && ((marker != "" && !marker.IsBullet()) || isReference(word))
}

// isReference reports whether word is like "24/117" or "FC/24/117.". A financial year,
// such as "2026/27", is not.
func isReference(word string) bool {
	parts := strings.Split(strings.TrimRight(word, ".:"), "/")
	serial, err := strconv.Atoi(parts[len(parts)-1])
	year, _ := strconv.Atoi(parts[0]) // 0 for a committee's letters
	isFinancialYear := len(parts) == 2 && year > 1900 && (serial == year+1 || serial == (year+1)%100)
	hasSerial := len(parts) > 1 && parts[0] != "" && err == nil
	return hasSerial && !isFinancialYear && word == strings.ToUpper(word)
}

// NextHeading returns the number that follows the given numbers of headings, or "" if there
// is none or it cannot be worked out.
func NextHeading(l lang.Lang, numbers []string) string {
	if len(numbers) == 0 {
		return ""
	}
	if last := numbers[len(numbers)-1]; isReference(last) {
		return nextReference(numbers[max(0, len(numbers)-2)], last)
	}
	lines := slice.Map(numbers, func(number string) string { return number + " Item" })
	return string(Next(l, lines))
}

// nextReference counts on from last, in its last part. It counts in the first part if only
// that differs from previous, as in "117/24" and "118/24".
func nextReference(previous, last string) string {
	was, parts := strings.Split(previous, "/"), strings.Split(last, "/")
	at := len(parts) - 1
	if len(was) == len(parts) && was[0] != parts[0] && was[at] == parts[at] {
		at = 0
	}
	suffix := strings.TrimLeft(parts[at], digits)
	figure := strings.TrimSuffix(parts[at], suffix)
	serial, err := strconv.Atoi(figure)
	if err != nil {
		return ""
	}
	parts[at] = fmt.Sprintf("%0*d%s", len(figure), serial+1, suffix)
	return strings.Join(parts, "/")
}
