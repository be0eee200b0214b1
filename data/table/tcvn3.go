package table

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// tcvn3Letters contains the characters that TCVN 5712:1993 assigns to the codes
// 0xA0 to 0xFF. The ABC fonts (.VnTime) implement its subset VN3. The combining
// tones from 0xB0 and the toned capitals of the larger set VN1 are included
// too.
const tcvn3Letters = "\u00a0ĂÂÊÔƠƯĐăâêôơưđẰ" +
	"\u0300\u0309\u0303\u0301\u0323àảãáạẲằẳẵắẴ" +
	"ẮẦẨẪẤỀặầẩẫấậèỂẻẽ" +
	"éẹềểễếệìỉỄẾỒĩíịò" +
	"Ổỏõóọồổỗốộờởỡớợù" +
	"ỖủũúụừửữứựỳỷỹýỵỐ"

var tcvn3Table = []rune(tcvn3Letters)

// decodeTCVN3 converts TCVN3 text that was decoded as Windows-1252 to Unicode.
func decodeTCVN3(western string) string {
	var b strings.Builder
	b.Grow(len(western) + len(western)/2)
	for _, r := range western {
		if r >= 0xa0 && r <= 0xff {
			r = tcvn3Table[r-0xa0]
		}
		b.WriteRune(r)
	}
	return restoreCapitals(norm.NFC.String(b.String()))
}

// restoreCapitals corrects the case of toned letters in decoded TCVN3 text.
// TCVN3 stores them only in lower case and relies on all-capital fonts such as
// .VnTimeH, so "CéNG HßA" decodes to "CộNG HòA". Only the letters without a
// tone have a reliable case. The rules are:
//   - A word with at least two such letters, all capitals, is made upper case.
//   - If cell has such a word and no reliably lower-case letter, all its words
//     are made upper case, even short ones such as "Bà".
//   - A word that starts with a toned letter is capitalised if the other words
//     are, as in "Nguyễn Thị Ánh Tuyết".
func restoreCapitals(cell string) string {
	if !strings.ContainsFunc(cell, isTonedLower) {
		return cell
	}

	hasUpperWord, hasLower, capitalised, others := false, false, 0, 0
	for word := range strings.FieldsFuncSeq(cell, notLetter) {
		cased, upper := countUntonedLetters(word)
		isUpperWord := upper >= 2 && cased == upper
		hasUpperWord = hasUpperWord || isUpperWord
		hasLower = hasLower || cased > upper
		switch first, _ := utf8.DecodeRuneInString(word); {
		case unicode.IsUpper(first):
			capitalised++
		case !isTonedLower(first):
			others++
		}
	}

	var b strings.Builder
	for rest := cell; rest != ""; {
		end := strings.IndexFunc(rest, notLetter)
		if end < 0 {
			end = len(rest)
		}
		word := rest[:end]
		cased, upper := countUntonedLetters(word)
		switch first, n := utf8.DecodeRuneInString(word); {
		case hasUpperWord && !hasLower, upper >= 2 && cased == upper:
			b.WriteString(strings.ToUpper(word))
		case isTonedLower(first) && capitalised >= 2 && others == 0:
			b.WriteString(string(unicode.ToUpper(first)) + word[n:])
		default:
			b.WriteString(word)
		}

		_, n := utf8.DecodeRuneInString(rest[end:])
		b.WriteString(rest[end : end+n])
		rest = rest[end+n:]
	}
	return b.String()
}

func notLetter(r rune) bool { return !unicode.IsLetter(r) }

// countUntonedLetters returns the number of letters in word whose case TCVN3
// preserves, and how many of those are capitals.
func countUntonedLetters(word string) (cased, upper int) {
	for _, r := range word {
		if !isTonedLower(r) {
			cased++
			if unicode.IsUpper(r) {
				upper++
			}
		}
	}
	return cased, upper
}

// isTonedLower reports whether r is a lower-case letter with a tone mark. TCVN3
// has no capitals for these.
func isTonedLower(r rune) bool {
	_, tone := splitTone(r)
	return tone != toneLevel && unicode.IsLower(r)
}
