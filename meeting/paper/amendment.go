package paper

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// amendments are what was set right by saying so (đính chính): what was recorded before stays as it is. A line of a
// paper's head that was left open and is filled in now sets nothing right: it is read where it stands.
func (w *writer) amendments() {
	all := slices.Clone(w.m.Amendments)
	all = slices.DeleteFunc(all, func(a meeting.Amendment) bool {
		return len(a.Of) > 0 && !slices.ContainsFunc(a.Of, func(c meeting.Change) bool { return c.Was != "" || changedWords[c.Field] == (lang.Text{}) })
	})
	if len(all) == 0 {
		return
	}
	w.part("minutes.amendments")
	for _, a := range all {
		when := w.moment(a.At)
		if a.After {
			when += w.in(lang.Text{" (sau khi Hội nghị kết thúc)", " (after the meeting)"})
		}
		w.tell("minutes.amended", "giờ", when, "người", clause(a.By), "nội dung", clause(AmendmentText(w.m, a)), "lý do", reason(a.Reason))
	}
}

// AmendmentText says what an amendment sets right: its own words, or what it changed on the papers.
func AmendmentText(m *meeting.Meeting, a meeting.Amendment) string {
	s := styleOf(m)
	var parts []string
	phrases := 0
	for _, c := range a.Of {
		if strings.HasPrefix(c.Field, "phrases.") {
			phrases++
		} else {
			parts = append(parts, s.change(c))
		}
	}
	if phrases > 0 {
		parts = append(parts, s.in(lang.Text{"câu chữ của các văn bản (%s câu)", "the wording of the papers (%s sentence(s))"}, s.number(phrases)))
	}
	if len(parts) == 0 {
		return a.Text
	}
	return list(parts)
}

// changedWords name what papers are headed and signed with.
var changedWords = map[string]lang.Text{
	"superior":        {"cơ quan chủ quản", "parent body"},
	"agency":          {"cơ quan ban hành", "issuing body"},
	"number":          {"số biên bản", "number of the minutes"},
	"symbol":          {"ký hiệu biên bản", "reference of the minutes"},
	"proposal_number": {"số Tờ trình", "number of the proposal"},
	"proposal_date":   {"ngày của Tờ trình", "date of the proposal"},
	"proposal":        {"trích yếu Tờ trình", "subject of the proposal"},
	"addressee":       {"nơi Tờ trình kính gửi", "addressee of the proposal"},
	"authority":       {"quyền hạn của người ký", "authority of the signatory"},
	"signatory":       {"chức vụ của người ký", "office of the signatory"},
	"signer":          {"họ tên người ký", "name of the signatory"},
	"receiver":        {"nơi nhận", "recipients"},
}

func (s style) change(c meeting.Change) string {
	was, now := inOneLine(c.Was), inOneLine(c.Now)
	if strings.HasSuffix(c.Field, "number") {
		was, now = s.figures(was), s.figures(now)
	}
	switch what := changedWords[c.Field]; {
	case was == "":
		return s.in(lang.Text{"%s ghi là “%s”", "%s: “%s”"}, what, now)
	case now == "":
		return s.in(lang.Text{"%s bỏ “%s”", "%s: “%s” left out"}, what, was)
	default:
		return s.in(lang.Text{"%s “%s” sửa thành “%s”", "%s: “%s” changed to “%s”"}, what, was, now)
	}
}

// inOneLine joins lines by semicolons.
func inOneLine(s string) string {
	lines := strings.Split(s, "\n")
	for i, line := range lines {
		lines[i] = strings.TrimRight(name.Clean(line), ";, ")
	}
	return list(lines)
}
