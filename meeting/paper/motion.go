package paper

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// motion is a motion in Vietnamese minutes: what was moved and what became of each amendment, where there were any, then the
// vote on the text as it stood in the end.
func (w *writer) motion(r *meeting.Round) {
	amendments := w.m.AmendmentsTo(r)
	if len(amendments) == 0 && !left(r) {
		w.division(r, w.proposition(r, clause(r.Subject))+" "+w.movers(r))
		return
	}
	opening := w.in(lang.Text{"Nội dung đưa ra Hội nghị: “%s”.", "Put to the meeting: “%s”."}, clause(r.AsMoved))
	if w.takenUp(r) {
		opening = w.in(lang.Text{"Hội nghị xem xét tiếp nội dung đã hoãn.", "The postponed motion was taken up."})
	}
	w.say("%s %s", opening, w.movers(r))
	for _, a := range amendments {
		opening := w.in(lang.Text{"Lúc %s, Hội nghị %s về đề nghị sửa đổi: %s.", "At %s, %s on an amendment: %s."}, w.clock(a.Opened), methodWords(a.Method), lowerFirst(clause(a.Subject)))
		w.division(a, opening+" "+w.movers(a))
	}
	if left(r) {
		w.say("%s", w.leaving(r))
		return
	}
	w.division(r, w.proposition(r, clause(r.Subject)))
}

// takenUp reports whether a motion that was put off is decided in the item that is called after it, and so says its text.
func (w *writer) takenUp(r *meeting.Round) bool {
	it := w.m.Item(r.Item)
	return it != nil && name.Equal(it.Motion(), r.AsMoved)
}

// division is a vote on a question: one paragraph behind what was put to it, and the units' answers where they were called by
// name.
func (w *writer) division(r *meeting.Round, opening string) {
	if s := w.unfinished(r); s != "" {
		w.say("%s %s %s", opening, w.electorate(r), s)
		return
	}
	switch n := r.Verdict.Names[0]; {
	case r.Method == meeting.Consensus:
		w.say("%s %s %s", opening, w.electorate(r), w.unanimity(r))
	case r.Consensus != nil:
		w.say("%s %s Chủ tọa kết luận theo số giơ tay, không đếm. %s", opening, w.electorate(r), w.answer(r))
	default:
		why := Arithmetic(w, r.Method, r.Rule, n, w.number)
		if r.Cast != nil && r.Casting() {
			why = "Hai bên bằng nhau; chủ tọa biểu quyết quyết định: " + lowerFirst(w.in(answerWords[castMark(*r.Cast)])) + "."
		}
		w.say("%s %s %s Đồng ý: %s; %s. %s %s %s", opening, w.electorate(r), w.papers(r),
			w.number(n.Agree), w.others(r, n), w.computed(n.Computed), why, w.answer(r))
	}
	w.irregular(r)
	w.checked(r)
	w.called(r)
	if r.State == meeting.Void {
		w.say("%s", w.voided(r))
	}
}

// others tells of a motion in Vietnamese how those voted who were not in favour, as far as that is known.
func (w *writer) others(r *meeting.Round, n tally.NameResult) string {
	if n.Uncounted > 0 {
		return "không đếm: " + w.number(n.Uncounted)
	}
	return "không đồng ý: " + w.number(n.Disagree) + "; " + lowerFirst(w.in(unmarked(r.Method))) + ": " + w.number(n.None)
}

func castMark(agreed bool) tally.Mark {
	if agreed {
		return tally.Agree
	}
	return tally.Disagree
}

// movers says who moved a motion and who seconded it, as far as that is known.
func (w *writer) movers(r *meeting.Round) string {
	mover, seconder := clause(r.Mover), clause(r.Seconder)
	switch {
	case mover == "" && seconder == "":
		return ""
	case seconder == "":
		return w.in(lang.Text{"Người đề xuất: %s.", "Proposed %s."}, mover)
	case mover == "":
		return w.in(lang.Text{"Người tán thành: %s.", "Seconded %s."}, seconder)
	}
	return w.in(lang.Text{"Người đề xuất: %s; người tán thành: %s.", "Proposed %s, seconded %s."}, mover, seconder)
}

// left reports whether a motion was withdrawn or put off.
func left(r *meeting.Round) bool { return r.State == meeting.Dropped || r.State == meeting.PutOff }

// leaving says what became of a motion that was.
func (w *writer) leaving(r *meeting.Round) string {
	if r.State == meeting.Dropped {
		return w.in(lang.Text{"Người đề xuất đã rút nội dung này.", "Withdrawn."})
	}
	said := lang.Text{"Hội nghị hoãn nội dung này", "Adjourned"}
	switch {
	case w.American() && r.Amends != "":
		said[lang.English] = "The amendment was postponed"
	case w.American():
		said[lang.English] = "The motion was postponed"
	}
	if until := clause(r.Until); until != "" {
		return w.in(lang.Text{"%s đến %s.", "%s to %s."}, said, until)
	}
	return w.in(said) + "."
}

// proposition says what was put to the vote, or what the chair asked the hall.
func (w *writer) proposition(r *meeting.Round, text string) string {
	put := r.Opened
	for _, a := range w.m.AmendmentsTo(r) { // which were voted on first
		if a.Ended.After(put) {
			put = a.Ended
		}
	}
	if r.Method == meeting.Consensus {
		return w.phrase("votes.asked", "giờ", w.clock(put), "nội dung", text)
	}
	return w.phrase("votes.motion", "giờ", w.clock(put), "cách biểu quyết", methodWords(r.Method), "nội dung", text)
}

// answer is what the meeting said to a motion that stands.
func (w *writer) answer(r *meeting.Round) string {
	if r.State == meeting.Void {
		return ""
	}
	return w.outcome(r)
}

func (w *writer) outcome(r *meeting.Round) string {
	if passed(r) {
		return w.phrase("votes.passed")
	}
	return w.phrase("votes.failed")
}

func passed(r *meeting.Round) bool { return len(r.Verdict.Names) > 0 && r.Verdict.Names[0].Passes }

// motionText says a motion as a decision, whether or not it was worded with "Thông qua" at its head.
func (w *writer) motionText(r *meeting.Round) string {
	if !w.vietnamese() {
		return w.resolution(r)
	}
	const pass = "thông qua"
	subject := name.Clean(r.Subject)
	sep := ": "
	if strings.HasPrefix(strings.ToLower(subject), pass+" ") {
		subject, sep = strings.TrimSpace(subject[len(pass):]), " "
	}
	word := "Không " + pass
	if passed(r) {
		word = upperFirst(pass)
	}
	return word + sep + sentence(subject)
}
