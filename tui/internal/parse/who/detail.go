package who

import (
	"slices"
	"strings"
)

// A detail is a listed post or flat of one person.
type detail struct {
	words    []word
	from, to int // the range of Directory.spellings that has the person's names
}

// hitsWithOwnDetail returns the hits for a person's name followed by their own detail, as in "Hùng kế toán" and
// "Hùng 301". words must be all of line, so "Hùng 3 lần vắng" has none.
func (d *Directory) hitsWithOwnDetail(line string, words []word) (found []hit) {
	last := words[len(words)-1]
	details := d.details[last.key]
	if details == nil || (!last.hasDigit() && isNameWithAnyTitle(line)) { // "Ben North" is not Ben of the ward North
		return nil
	}

	holders := make([][]spelling, len(words)) // by the index of the word that starts their detail
	for _, x := range details {
		if at := x.startIn(words); at > 0 && !strings.ContainsAny(words[at].gap, ":+") { // "Hùng: 3" is a count
			holders[at] = append(holders[at], d.spellings[x.from:x.to]...)
		}
	}

	for at, names := range holders {
		if names == nil {
			continue
		}
		among := Directory{isVietnamese: d.isVietnamese, isBuilt: true, spellings: names}
		for _, h := range among.hitsOfAll(words[:at]) {
			if h.rank > asCalled {
				continue
			}
			if h.fit >= Possible {
				h.fit = Sure
			}
			h.titleLength += len(words) - at
			found = append(found, h)
		}
	}
	return found
}

// startIn returns the index from which typed has the words of x, or 0 if typed does not end in them.
// A detail that ends in a number may lack its start, as "301" does for "Căn hộ 301". No other may, because
// "Hùng trực" does not mean "Ủy viên thường trực".
func (x detail) startIn(typed []word) int {
	at := len(typed)
	for _, listed := range slices.Backward(x.words) {
		if at == 1 || !typed[at-1].is(listed.term) {
			break
		}
		at--
	}

	length := len(typed) - at
	if length == len(x.words) || (length > 0 && typed[len(typed)-1].hasDigit()) {
		return at
	}
	return 0
}
