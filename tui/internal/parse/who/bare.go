package who

import (
	"slices"
	"strings"

	"thuky/meeting/capital"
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
		isOffice := roster.IsOffice(post) || roster.NamesParty(capital.First(post))
		if d.Find(called).Fit < Likely {
			return isOffice || capital.Starts(post)
		}

		// A listed person needs no introduction, so "Ông Bo, Chủ tịch điều hành bầu cử" is a remark about him.
		const longestPost = 4 // words
		return isOffice && capital.Starts(post) && len(strings.Fields(post)) <= longestPost
	}

	return !slices.ContainsFunc(d.Split(line), func(m Match) bool {
		return (m.Fit == None || m.hasAside) && !isPersonName(line[m.Start:m.End])
	})
}

// hasRemarkWord reports whether line has one of the remarkWords, or an English verb such as "welcomed".
func hasRemarkWord(line string) bool {
	spaced := " " + strings.NewReplacer(",", " ", ")", " ", "(", " ").Replace(line) + " "
	isPastTense := func(w string) bool { return strings.HasSuffix(w, "ed") && !capital.Starts(w) }
	return slices.ContainsFunc(strings.Fields(spaced), isPastTense) ||
		slices.ContainsFunc(remarkWords, func(w string) bool { return strings.Contains(spaced, " "+w+" ") })
}
