package paper

import (
	"regexp"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// title is the official name of what a round is held on, as it was when the round opened.
func (w *writer) title(r *meeting.Round) string {
	name := r.Subject
	if t := w.m.Title(r.Title); t != nil && t.Name == r.Subject {
		name = t.OnPaper()
	}
	return bare(w.elective(r), name)
}

// bare is the name of what is voted on without the verb that the sentences say themselves.
func bare(elective bool, name string) string {
	if elective {
		for _, verb := range []string{"Bầu ", "bầu ", "Election of ", "election of ", "Elect "} {
			name = strings.TrimPrefix(name, verb)
		}
	}
	return name
}

// titlePurpose is what a title is voted on for, with its official name, before any round of it and after.
func (w *writer) titlePurpose(t *meeting.Title) string {
	elective := t.Office != meeting.Award
	return w.purposeOf(elective, bare(elective, t.OnPaper()))
}

// elective reports whether a round elects to an office instead of proposing an award.
func (w *writer) elective(r *meeting.Round) bool {
	t := w.m.Title(r.Title)
	return t != nil && t.Office != meeting.Award
}

// purpose is what a round of a title is for: "đề nghị tặng Cờ thi đua của Chính phủ", "bầu Trưởng Cụm năm 2021".
func (w *writer) purpose(r *meeting.Round) string { return w.purposeOf(w.elective(r), w.title(r)) }

func (w *writer) purposeOf(elective bool, title string) string {
	if elective {
		return w.phrase("votes.purpose-office", "chức vụ", title)
	}
	return w.phrase("votes.purpose", "danh hiệu", title)
}

// elects is what was come to, without the names: "đề nghị tặng Cờ thi đua Ngành Tư pháp cho 04 đơn vị", "was elected".
func (w *writer) elects(r *meeting.Round, n int) string {
	said := w.phrase("votes.result", "danh hiệu", w.title(r), "số", w.number(n), "loại", w.kind(r))
	if w.elective(r) {
		said = w.phrase("votes.result-office", "số", w.number(n), "loại", w.kind(r), "chức vụ", seat(w.title(r)))
	}
	switch {
	case w.vietnamese():
		return said
	case n == 1:
		return "was " + said
	}
	return "were " + said
}

// seat is what somebody becomes who is elected: of a committee, a member.
func seat(office string) string {
	if committee.MatchString(office) {
		return "thành viên " + office
	}
	return office
}

var committee = regexp.MustCompile(`^(?:Ban|[UỦ][yỷ] ban|Hội đồng|Đoàn|Tổ) `)

// about names what a decision is about where its words do not.
func (w *writer) about(r *meeting.Round) string {
	if w.vietnamese() {
		return ""
	}
	return upperFirst(w.purpose(r)) + ": "
}

// elected says who was come to: "Đề nghị tặng Cờ thi đua Ngành Tư pháp cho 04 đơn vị: …", "Member A was elected."
func (w *writer) elected(r *meeting.Round, names []string) string {
	result, who := w.elects(r, len(names)), w.names(names)
	if w.vietnamese() {
		return upperFirst(result) + ": " + who + "."
	}
	if strings.Contains(who, ";") { // a long list
		return w.phrase("votes.concluded-order", "kết quả", result, "tên", who)
	}
	return upperFirst(w.phrase("votes.concluded", "kết quả", result, "tên", who))
}

// nobody says that the round elected nobody.
func (w *writer) nobody(r *meeting.Round) string {
	if w.elective(r) {
		return w.phrase("votes.nobody-office", "chức vụ", w.title(r))
	}
	return w.phrase("votes.nobody", "loại", w.kind(r), "mục đích", w.purpose(r))
}

// seats are places to be filled: "01 chỉ tiêu", or "01 vị trí" of an office.
func (w *writer) seats(r *meeting.Round, n int) string {
	if w.elective(r) {
		return w.in(lang.Text{"%s vị trí", "%s place(s)"}, w.number(n))
	}
	return w.in(lang.Text{"%s chỉ tiêu", "%s place(s)"}, w.number(n))
}

// kind is what the candidates of a round are called.
func (w *writer) kind(r *meeting.Round) lang.Text {
	if t := w.m.Title(r.Title); t != nil {
		return w.kindOfTitle(t)
	}
	return units
}
