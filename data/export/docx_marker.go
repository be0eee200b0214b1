package export

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/paper"
)

// A markerStyle tells Word how to print the markers of one level of a list.
type markerStyle struct {
	depth  int    // the level of nesting, from 0
	format string // value of w:numFmt, such as "lowerLetter"
	text   string // the marker, with %1 for the number at depth 0, and so on
	tabbed bool   // a tab follows the marker instead of a space
}

// A markerReading is a style and a number from which Word prints a marker. The
// number is 0 if the style does not count.
type markerReading struct {
	markerStyle

	number int
}

// counts reports whether the markers of s change from one item to the next.
func (s markerStyle) counts() bool { return strings.Contains(s.text, "%") }

// markerReadings returns the ways in which Word can print exactly the marker of
// a list item, the most likely first. For example, "i)" is the first Roman
// numeral or the ninth letter. The result is nil if Word cannot hold the marker.
func markerReadings(it paper.Item, l itemLayout) (readings []markerReading) {
	const maxMarkerBytes = 60
	marker := strings.TrimSpace(l.marker)
	if strings.Contains(marker, "%") || len(marker) > maxMarkerBytes {
		return nil
	}
	fixed := markerStyle{listItemLevel(it) - 1, "decimal", marker, !strings.HasSuffix(l.marker, " ")}
	if isBulletItem(it) {
		fixed.format = "bullet"
		return []markerReading{{markerStyle: fixed}}
	}
	end := len(strings.TrimRight(marker, ".)/"))
	start := strings.LastIndexAny(marker[:end], "(. ") + 1
	for _, n := range labelNumbers(marker[start:end]) {
		style := fixed
		style.format, style.text = n.format, marker[:start]+"%"+strconv.Itoa(style.depth+1)+marker[end:]
		readings = append(readings, markerReading{style, n.value})
	}
	if readings == nil { // Word does not count in such labels as "đ"
		return []markerReading{{markerStyle: fixed}}
	}
	return readings
}

// A wordNumber is a number in one of Word's formats.
type wordNumber struct {
	format string
	value  int
}

// labelNumbers returns the numbers that Word prints as label, the most likely
// first.
func labelNumbers(label string) (numbers []wordNumber) {
	const maxNumber = 9999
	n, _ := strconv.Atoi(label)
	switch {
	case n < 0 || n > maxNumber:
		return nil
	case label == strconv.Itoa(n):
		return []wordNumber{{"decimal", n}}
	case label == "0"+strconv.Itoa(n) && n < 10:
		return []wordNumber{{"decimalZero", n}}
	}
	letters, letterCase := strings.ToLower(label), "lower"
	if label != letters {
		letterCase = "upper"
	}
	if label != letters && label != strings.ToUpper(letters) {
		return nil
	}
	if len(letters) == 1 && letters >= "a" && letters <= "z" {
		numbers = append(numbers, wordNumber{letterCase + "Letter", int(letters[0]-'a') + 1})
	}
	if value := romanValue(letters); value > 0 {
		numbers = append(numbers, wordNumber{letterCase + "Roman", value})
	}
	if letters == "i" {
		slices.Reverse(numbers)
	}
	return numbers
}

// romanValue returns the value of a lower-case Roman numeral below 40, or 0 if s
// is not such a numeral.
func romanValue(s string) int {
	rest := strings.TrimLeft(s, "x")
	tens := len(s) - len(rest)
	ones := slices.Index([]string{"", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"}, rest)
	if ones < 0 || tens > 3 {
		return 0
	}
	return 10*tens + ones
}
