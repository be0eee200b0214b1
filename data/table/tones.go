package table

// tone is one of the six Vietnamese tones, named for its mark.
type tone int

const (
	toneLevel    tone = iota // ngang; unmarked
	toneGrave                // huyền
	toneHook                 // hỏi
	toneTilde                // ngã
	toneAcute                // sắc
	toneDotBelow             // nặng
)

// vowels contains one row per Vietnamese vowel, indexed by tone.
var vowels = [][]rune{
	[]rune("aàảãáạ"), []rune("ăằẳẵắặ"), []rune("âầẩẫấậ"), []rune("eèẻẽéẹ"), []rune("êềểễếệ"), []rune("iìỉĩíị"),
	[]rune("oòỏõóọ"), []rune("ôồổỗốộ"), []rune("ơờởỡớợ"), []rune("uùủũúụ"), []rune("ưừửữứự"), []rune("yỳỷỹýỵ"),
	[]rune("AÀẢÃÁẠ"), []rune("ĂẰẲẴẮẶ"), []rune("ÂẦẨẪẤẬ"), []rune("EÈẺẼÉẸ"), []rune("ÊỀỂỄẾỆ"), []rune("IÌỈĨÍỊ"),
	[]rune("OÒỎÕÓỌ"), []rune("ÔỒỔỖỐỘ"), []rune("ƠỜỞỠỚỢ"), []rune("UÙỦŨÚỤ"), []rune("ƯỪỬỮỨỰ"), []rune("YỲỶỸÝỴ"),
}

// tonedVowel is a letter split into its base vowel and its tone.
type tonedVowel struct {
	vowel rune
	tone  tone
}

// tonedVowels maps each vowel with a tone mark to its components.
var tonedVowels = func() map[rune]tonedVowel {
	all := map[rune]tonedVowel{}
	for _, row := range vowels {
		for t, r := range row[1:] {
			all[r] = tonedVowel{row[0], tone(t + 1)}
		}
	}
	return all
}()

// splitTone returns r without its tone mark, and the tone.
func splitTone(r rune) (rune, tone) {
	if s, ok := tonedVowels[r]; ok {
		return s.vowel, s.tone
	}
	return r, toneLevel
}

// addTone returns vowel with the tone t. It returns any other letter unchanged.
func addTone(vowel rune, t tone) rune {
	for _, row := range vowels {
		if row[0] == vowel {
			return row[t]
		}
	}
	return vowel
}
