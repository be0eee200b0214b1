package who

import (
	"slices"
	"strings"

	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// A Division is one way to divide a text into a person's name and the words after it.
type Division struct{ Name, Rest string }

// CutName divides text that starts with a person's name and goes on without any mark, as "Imogen Sallow
// volunteered" and "Hồ Thị Mơ tổ Toán" do. It returns nil for any other text. It returns two divisions, the
// shorter name first, if the last capital may start a Vietnamese word, as in "Lê Văn Sơn Bảo vệ".
func (d *Directory) CutName(text string) []Division {
	words := split(text)
	if words == nil {
		return nil
	}
	start := titleAtStart(words, false).length
	end := start + slices.IndexFunc(words[start:], lacksCapital)
	shortest := max(2, start+1) // "Zoe Quill", "Mrs Quill"
	if end < shortest || !mayEndName(words, end) || startsWithOffice(words[start:]) {
		return nil
	}

	divideAt := func(ends ...int) (all []Division) {
		for _, at := range ends {
			if called := text[:words[at-1].end]; at >= shortest && isNameWithAnyTitle(called) {
				all = append(all, Division{called, text[words[at].start:]})
			}
		}
		return all
	}
	for at := shortest; at < end; at++ {
		if startsWithOffice(words[at:]) { // "Trần Thị Lệ Phó Hiệu trưởng"
			return divideAt(at)
		}
	}
	if !d.isVietnamese && endsNameOfOrganisation(text[:words[end].start], words[end]) {
		return nil
	}
	if !d.isVietnamese || endsVietnameseName(words, start, end) {
		return divideAt(end)
	}
	if both := divideAt(end-1, end); len(both) == 2 {
		return both
	}
	return nil
}

// particles are the words in lower case within a name, as in "Mary Ann de Wit" and "Tansy Brothers of Hull".
var particles = strings.Fields("de da di du del della van von der den la le bin al of and the va")

// mayEndName reports whether words[:end] may be all of a name. They are not in "Ann Lee's son" or "Lê Lợi 2".
func mayEndName(words []word, end int) bool {
	last, next := words[end-1], words[end]
	isPossessive := strings.HasSuffix(last.text, "'s") || strings.HasSuffix(last.text, "’s")
	goesOn := isPossessive || next.isNumber() || slices.Contains(particles, next.key)
	return !goesOn && !slices.ContainsFunc(words[:end+1], word.isApart)
}

// endsNameOfOrganisation reports whether next makes an organisation of the name called, as in "Elm Farm club".
func endsNameOfOrganisation(called string, next word) bool {
	return !isNameWithAnyTitle(called+name.Capitalise(next.text)) && !roster.IsOffice(next.text)
}

// endsVietnameseName reports whether the last of the capitalised words[start:end] belongs to the name. It may
// instead be the first syllable of a word, which has the only capital.
func endsVietnameseName(words []word, start, end int) bool {
	const usualLength = 3
	called, rest := words[start:end], words[end:]
	switch {
	case len(called) == usualLength && sexOfMiddleName(called) != unknownSex: // a given name must follow Thị or Văn
		return true
	case startsWithTerm(rest): // "Hồ Thị Mỹ Linh tổ Toán", but not "Hồ Thị Mơ Tổ văn phòng"
		return !startsWithTerm(words[end-1 : end])
	case isPassive(rest[0]):
		return true
	}

	// "thầy Tùng xung phong" and "Lê Minh Tùng xung phong" have no word to spare.
	isShort := len(called) == 1 || (start == 0 && len(called) == usualLength)
	return isShort && len(rest) > 1
}
