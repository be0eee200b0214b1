package who

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// postSeparator matches the comma, colon, dash or bracket between a name and a post, with any label of the post.
var postSeparator = lazy.Regexp(`(?i)(?:, ?|: | [-–—] | \()(?:chức vụ:? )?`)

// CutPost divides text into a person's name, with any title, and the post after its first comma, colon, dash
// or bracket. It returns text and "" if no person precedes that mark, as in "Vụ Thi đua - Khen thưởng", or if
// the rest is a name too, as in "Ann Lee, Jr" and "Ann Lee - Bo Day".
func CutPost(text string) (called, post string) {
	text = strings.TrimSpace(text)
	at := postSeparator().FindStringIndex(text)
	if at == nil {
		return text, ""
	}

	called, post = strings.TrimSpace(text[:at[0]]), strings.TrimSpace(text[at[1]:])
	if strings.Contains(text[at[0]:at[1]], "(") {
		inner, after, _ := strings.Cut(post, ")")
		if after != "" && !strings.HasPrefix(after, ",") { // "Martin (Marty) Sorel"
			return text, ""
		}
		post = inner + after
	}

	next, _, _ := strings.Cut(post, ",")
	if !isNameWithAnyTitle(called) || !mayBePost(next) {
		return text, ""
	}
	return called, post
}

// IsOnlyNames reports whether line has the shape of names, listed or not, with any titles or a post. "ông Tám"
// and "Mrs Quill, Head Teacher" do, but "Gus declined" and "Teller: Zed" do not.
func (d *Directory) IsOnlyNames(line string) bool {
	called, post := CutPost(line)
	isOffice := post != "" && (roster.IsOffice(post) || roster.NamesParty(name.Capitalise(post)))
	switch {
	case post != "" && endsInRemark(post):
		return false
	case post != "" && d.Find(called).Fit >= Likely:
		// A listed person needs no introduction, so "Ông Bo, Chủ tịch điều hành bầu cử" is a remark about him.
		const longestPost = 4 // words
		return isOffice && name.IsCapitalised(post) && len(strings.Fields(post)) <= longestPost
	case post != "":
		return isOffice || name.IsCapitalised(post)
	}

	return !strings.Contains(line, ":") && !slices.ContainsFunc(d.Split(line), func(m Match) bool {
		return (m.Fit == None || m.hasAside) && !isNameWithAnyTitle(line[m.Start:m.End])
	})
}

// endsInRemark reports whether post ends in more words without a capital than a post usually has, as "Chủ tịch xã tặng
// hoa" and "Treasurer, stood down" do.
func endsInRemark(post string) bool {
	words, most := strings.Fields(post), 4 // "cán bộ nông nghiệp"
	for i, word := range slices.Backward(words) {
		if name.IsCapitalised(word) {
			words, most = words[i+1:], 2 // "Hội Phụ nữ xã"
			break
		}
	}
	_, afterComma, hasComma := strings.CutLast(post, ", ")
	return (len(words) > most || (hasComma && !name.IsCapitalised(afterComma))) && !roster.IsOnlyOffice(post)
}

// mayBePost reports whether the text after a name is neither another name nor the rest of that one.
func mayBePost(text string) bool {
	if slices.Contains([]string{"", "jr", "sr", "ii", "iii", "ltd", "inc"}, name.Search(text)) {
		return false
	}
	return roster.IsOffice(text) || !isNameWithAnyTitle(text)
}

// isNameWithAnyTitle reports whether text is the name of a person, perhaps after a title or a rank, as in "ông Bo"
// and "Đại tá Lê Văn Ổi".
func isNameWithAnyTitle(text string) bool {
	if honorific, rest := anyHonorific.Cut(text); honorific != "" && rest != "" {
		if !slices.ContainsFunc(split(rest), lacksCapital) {
			return true
		}
		text = rest
	}
	if roster.IsPersonName(text) {
		return true
	}

	words := split(text)
	rank := militaryRanks().lengthAtStart(words)
	return rank > 0 && rank < len(words) && roster.IsPersonName(text[words[rank].start:])
}

// IsPupil reports whether a post describes a pupil or a parent, who may have the name of a listed teacher.
func IsPupil(post string) bool {
	return name.HasPhrase(name.Search, post, "học sinh", "hs", "sinh viên", "phụ huynh", "lớp", "pupil", "student")
}

// Person divides line into an honorific, a name and an office, as [roster.Person] does. A dash may also
// precede the office. A name that m lists stays whole, because its first word may be a surname that
// looks like an honorific, as in Ông Văn Bốn.
func Person(m *meeting.Meeting, line string) meeting.Person {
	line = name.Normalize(line)
	listed := func(called string) bool {
		return slices.ContainsFunc(peopleOf(m), func(p meeting.Person) bool { return name.Equal(p.Name, called) })
	}
	if divided := WithCommaBeforePost(line); divided != line && !listed(line) {
		line = divided
	}

	parsed := roster.Person(line)
	if called, office, _ := strings.Cut(line, ","); parsed.Honorific != "" && listed(called) {
		return meeting.Person{Name: called, Office: name.Normalize(office)}
	}
	return parsed
}

// WithCommaBeforePost returns "Ann Lee, Treasurer" for "Ann Lee - Treasurer". It returns any other text
// unchanged, such as "Ann Lee - to follow".
func WithCommaBeforePost(text string) string {
	called, post := CutPost(text)
	mark := strings.TrimLeft(strings.TrimPrefix(strings.TrimSpace(text), called), " ")
	if post == "" || strings.ContainsAny(mark[:1], ",:(") || !IsPost(post) {
		return text
	}
	return text[:strings.Index(text, called)] + called + ", " + post
}

// IsPost reports whether text is an office or an organisation, and not a remark.
func IsPost(text string) bool {
	first, _, _ := strings.Cut(text, ",")
	if words := split(first); words == nil || !words[0].hasCapital() {
		return false
	}
	return roster.IsOffice(first) || (roster.Person(first).Name == "" && roster.NamesParty(first))
}
