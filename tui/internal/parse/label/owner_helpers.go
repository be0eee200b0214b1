package label

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

var (
	// groupKinds may precede a name, as in "các sở Tư pháp, Nội vụ".
	groupKinds = strings.Split("các,một số,có,sở,ban,phòng,vụ,cục,tổ,trường,xã,phường,huyện,đồng chí,đ/c,thầy cô,"+
		"giáo viên,cá nhân,bên", ",")
	// groupEnds close the description of a group whose members have no names.
	groupEnds = strings.Split("liên quan,có liên quan,khác,còn lại,chức năng,chuyên môn,trực thuộc,thành viên,đơn vị,"+
		"cơ quan,ngành,bộ phận,địa phương,trong cụm,trong khối,thuộc bộ,thuộc sở", ",")
	// englishHelpers are such groups in English.
	englishHelpers = strings.Split("others,other members,helpers,volunteers,team,the team,her team,his team", ",")
)

// cutUnnamedHelpers returns the task that follows words such as "và các đơn vị liên quan" or "and others".
// rest is the text after a name. found is false if it starts otherwise, or may name a further owner.
func cutUnnamedHelpers(rest string) (task string, found bool) {
	task, isJoined := cutConjunction(rest)
	if after, isEnglish := cutPhrase(task, englishHelpers); isEnglish {
		return after, isJoined && startsWithPhrase(after, assigningWords...)
	}
	if !isJoined || !startsWithPhrase(task, "các", "một số", "đơn vị liên quan", "đơn vị có liên quan") {
		return "", false
	}
	if startsWithPhrase(rest, ",") && !strings.Contains(task, "liên quan") { // "Sở Tư pháp, các huyện" are equals
		return "", false
	}

	hasEnded := false
	for !startsWithTaskVerb(task) {
		if after, ok := cutPhrase(task, groupEnds); ok {
			task, hasEnded = after, true
		} else if after, ok := cutPhrase(task, conjunctions); ok {
			task, hasEnded = after, false
		} else if after, ok := cutPhrase(task, groupKinds); ok && !hasEnded {
			task = after
		} else {
			first, _ := utf8.DecodeRuneInString(task)
			return task, hasEnded && unicode.IsLower(first) && !startsWithPhrase(task, "gồm", "như", "là")
		}
	}
	return task, hasEnded || !startsWithPhrase(rest, ",")
}
