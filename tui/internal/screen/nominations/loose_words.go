package nominations

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/parse/who"
)

// This file judges the words that are left over around a listed name. They may exclude that person, as in
// "tất cả trừ Khoát", so a reading is selected only if they are known to be harmless.

// nominatingWords say no more than that somebody is put forward.
var nominatingWords = strings.Fields("accepted accepts again agreed also and as be by chair continue election for " +
	"forward happy has herself himself is nominate nominated nomination nominee offered propose proposed put re " +
	"reelection self serve stand standing stands the to volunteered volunteers was will willing " +
	"bằng bầu cho chọn cờ cử cụm dẫn danh đầu đề được giấy giới khen khối nghị nhận phong sách suy tái tặng thêm " +
	"thiệu thưởng tôn tự ứng và vào xin xung")

// wordsAround returns names without the listed names that it mentions, or "" if it mentions none.
func wordsAround(names string, mentions []who.Match) (others string) {
	for _, m := range slices.Backward(mentions) {
		names = names[:m.Start] + " " + names[m.End:]
		others = strings.Trim(names, " ,-–()")
	}
	return others
}

// onlyNominate reports whether the words around mentions, the listed names in names, are a short post or put
// those names forward. A member's own position counts as a post.
func (r lineReader) onlyNominate(names string, mentions []who.Match) bool {
	others := wordsAround(names, mentions)
	const longestPost = 3 // words
	words := strings.FieldsFunc(name.Fold(others), func(r rune) bool { return !unicode.IsLetter(r) })
	known := slices.Concat(nominatingWords, strings.Fields(name.Fold(r.election.Name)))
	for _, m := range mentions {
		if len(m.Entries) == 1 && m.Entries[0].Member != "" {
			known = append(known, strings.Fields(name.Fold(r.Meeting.Unit(m.Entries[0].Member).Attendee().Office))...)
		}
	}
	isKnown := func(w string) bool {
		return slices.ContainsFunc(known, func(k string) bool { return w == k || w == name.Search(k) })
	}

	post := name.Capitalise(others)
	return every(words, isKnown) || (len(words) <= longestPost && (roster.IsOffice(post) || roster.NamesParty(post)))
}

// isSentenceAround reports whether the words around mentions, the listed names in names, cannot make another name
// of them. Those of "Phòng Tham mưu Công an tỉnh" and "wife of Ben Holt" can.
func (r lineReader) isSentenceAround(names string, mentions []who.Match) bool {
	if len(mentions) == 0 {
		return false
	}
	others := wordsAround(names, mentions)
	if name.HasPhrase(name.Search, others, "đề nghị", "tặng", "khen", "biểu dương", "nhất trí", "trừ", "không",
		"except", "not") {
		return true
	}

	before, oneWord := names[:mentions[0].Start], 1
	if r.Locale.Lang() == lang.Vietnamese {
		oneWord = 2 // "mầm non"
	}
	loose := slices.DeleteFunc(strings.Fields(before), func(w string) bool {
		return name.IsCapitalised(w) || slices.Contains([]string{"of", "from", "the"}, w)
	})
	return len(loose) > oneWord && !roster.NamesParty(name.Capitalise(before))
}
