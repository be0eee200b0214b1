package who

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// remarkWords turn a name or a post into a remark, as in "Ông Bo, Chủ tịch xã phát biểu".
var remarkWords = strings.Split("phát biểu,đề nghị,báo cáo,cho biết,trình bày,ý kiến,xin,đã,đến,sẽ,không,vắng,"+
	"khai mạc,tặng,chúc,dự và,nêu,đọc,rút,said,gave,spoke,took,thanks,left,is,was,will,not", ",")

// HasNoRemark reports whether line has only names, listed or not, with any titles or a post. "ông Tám" and
// "Mrs Quill, Head Teacher" do, but "Gus declined" does not.
func (d *Directory) HasNoRemark(line string) bool {
	label, _, hasColon := strings.Cut(line, ":")
	isLabelled := hasColon && !strings.HasSuffix(label, "chức vụ") // "Teller: Zed", or a speaker's words
	if isLabelled || hasRemarkWord(line) {
		return false
	}
	if called, post := CutPost(line); post != "" {
		isOffice := roster.IsOffice(post) || roster.NamesParty(name.Capitalise(post))
		if !endsWithPost(post) {
			return false
		}
		if d.Find(called).Fit < Likely {
			return isOffice || name.IsCapitalised(post)
		}

		// A listed person needs no introduction, so "Ông Bo, Chủ tịch điều hành bầu cử" is a remark about him.
		const longestPost = 4 // words
		return isOffice && name.IsCapitalised(post) && len(strings.Fields(post)) <= longestPost
	}

	return !slices.ContainsFunc(d.Split(line), func(m Match) bool {
		return (m.Fit == None || m.hasAside) && !isNameWithAnyTitle(line[m.Start:m.End])
	})
}

// smallPostWords are the words of a post that have no capital, as in "Mayor of Slate" and "Chủ tịch xã Mây".
var smallPostWords = strings.Fields("of the and for teacher và xã phường huyện quận tỉnh thành phố thôn ấp khu tổ " +
	"dân nhân thường trực trường lớp khối số phòng ban chi bộ đoàn hội cơ sở quân sự phụ huynh cha mẹ học sinh")

// endsWithPost reports whether post, the text after a name, is only a post. "Chủ tịch xã trao giấy khen" and
// "Treasurer, stood down" continue with a remark. A post without capitals, such as "cán bộ xã", must be short.
func endsWithPost(post string) bool {
	const longestPlainPost = 4 // words
	words := strings.Fields(post)
	if !name.IsCapitalised(post) {
		return len(words) <= longestPlainPost && !strings.Contains(post, ",")
	}

	isVietnamese := utf8.RuneCountInString(post) < len(post)
	for i, word := range words {
		word = strings.Trim(word, ",()")
		first, _ := utf8.DecodeRuneInString(word)
		if !unicode.IsLower(first) || slices.Contains(smallPostWords, word) {
			continue
		}
		// "Giáo viên" is one word, and "Head teacher" one office.
		endsCompound := isVietnamese && name.IsCapitalised(words[i-1]) && !strings.HasSuffix(words[i-1], ",")
		if !endsCompound && (isVietnamese || !roster.IsOffice(name.Capitalise(word))) {
			return false
		}
	}
	return true
}

// hasRemarkWord reports whether line has one of the remarkWords, or an English verb such as "welcomed".
func hasRemarkWord(line string) bool {
	unpunctuated := strings.NewReplacer(",", " ", ")", " ", "(", " ").Replace
	isPastTense := func(w string) bool { return strings.HasSuffix(w, "ed") && !name.IsCapitalised(w) }
	return slices.ContainsFunc(strings.Fields(unpunctuated(line)), isPastTense) ||
		name.HasPhrase(unpunctuated, line, remarkWords...)
}
