package paper

import (
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// round is one vote, from its rule to its result.
func (w *writer) round(r *meeting.Round) {
	switch {
	case r.Title == "" && w.vietnamese():
		w.motion(r)
		return
	case r.Title == "":
		w.voted(r)
		for _, d := range w.m.Decisions {
			if task := w.assigned(d); d.Round == r.ID && task != "" {
				w.say("%s", strings.TrimSpace(task))
			}
		}
		return
	case !w.vietnamese():
		w.election(r)
		return
	}
	w.heading(3, upperFirst(w.ballotName(r)))
	w.stood(r)
	w.again(r)
	w.say("%s", w.rule(r))
	if s := w.unfinished(r); s != "" {
		w.say("%s %s", w.electorate(r), s)
		return
	}
	w.say("%s %s", w.electorate(r), w.papers(r))
	w.counted(r)
}

// stood tells before the first round of a title who stood, where no item did.
func (w *writer) stood(r *meeting.Round) {
	t := w.m.Title(r.Title)
	if t == nil || w.firstRound(t) != r {
		return
	}
	held := w.m.ItemAbout(meeting.Nomination) != ""
	if !held {
		w.registered(t)
	}
	switch {
	case t.From != "":
		w.drawn(t, r.Method)
	case !held:
		w.nominees(t)
	}
}

// counted is what was counted in a round and what came of it.
func (w *writer) counted(r *meeting.Round) {
	w.irregular(r)
	w.checked(r)
	if r.Method == meeting.Consensus {
		w.consensus(r)
	} else {
		w.called(r)
		w.result(r)
	}
	w.conclusion(r)
	w.settled(r)
	w.total(r)
}

// ballotName says what the round is: "bỏ phiếu kín đề nghị tặng Cờ thi đua Ngành Tư pháp, lần 2".
func (w *writer) ballotName(r *meeting.Round) string {
	if r.Title == "" {
		return w.in(methodWords(r.Method)) + ": " + clause(r.Subject)
	}
	s := w.in(lang.Text{"%[1]s %[2]s", "%[2]s, %[1]s"}, methodWords(r.Method), w.purpose(r))
	if r.Number > 1 {
		s += ", " + w.nth(r.Number)
	}
	return s
}

// nth tells a further round of a title from the first.
func (s style) nth(round int) string { return s.in(lang.Text{"lần %d", "round %d"}, round) }

// rule says when the round was opened and how it is decided; a rule that did not change is told once.
func (w *writer) rule(r *meeting.Round) string {
	opened := w.phrase("votes.opened", "giờ", w.clock(r.Opened))
	rule := w.ruleOf(r)
	for _, x := range w.m.Rounds {
		if x.Title == r.Title && x.Number == r.Number-1 && w.ruleOf(x) == rule {
			return opened + " " + w.phrase("votes.rule-as-before", "lần", strconv.Itoa(x.Number))
		}
	}
	return opened + " " + rule
}

// ruleOf says how a round is decided, as frozen when it opened.
func (w *writer) ruleOf(r *meeting.Round) string {
	var s string
	switch {
	case r.Method == meeting.Consensus:
		s = w.in(lang.Text{"chủ trì hỏi ý kiến chung của Hội nghị, không đếm số", "the Chair asks whether all agree, and nobody is counted"})
	case r.Method.Secret():
		s = w.in(lang.Text{"%s khi số phiếu đồng ý %s; %s", "%s with %s; %s"}, w.wins(r), RuleWords(w, r.Method, r.Rule, w.number), MarkWords(w, r.Rule, w.number))
	default:
		s = w.in(lang.Text{"%s khi số đồng ý %s", "%s with %s"}, w.wins(r), RuleWords(w, r.Method, r.Rule, w.number))
	}
	if r.Recuse {
		s += w.in(lang.Text{"; đơn vị không biểu quyết về chính đơn vị mình", "; no member votes on itself"})
	}
	if len(r.Ties) > 0 && r.Method != meeting.Consensus {
		var ways []string
		for _, way := range r.Ties {
			ways = append(ways, w.wayWords(way, r.Method))
		}
		s += w.in(lang.Text{". Khi %s: %s", ". If %s: %s"}, level(r.Method), list(ways))
	}
	if t := w.m.Title(r.Title); t != nil && clause(t.Rule.Source) != "" && !meeting.Outlived(t.Rule.Source, r.Opened.In(w.Zone())) {
		s += w.in(lang.Text{". Căn cứ: %s", ". Source: %s"}, clause(t.Rule.Source))
	}
	return w.phrase("votes.rule", "thể lệ", s)
}

// wins is what becomes of a name that has enough votes.
func (w *writer) wins(r *meeting.Round) lang.Text {
	if r.Title == "" {
		return lang.Text{"được thông qua", "carried"}
	}
	if w.elective(r) {
		return lang.Text{"được bầu", "elected"}
	}
	return lang.Text{"được chọn", "chosen"}
}

// electorate is the base as it was frozen when the round opened.
func (w *writer) electorate(r *meeting.Round) string {
	members, present, doing := w.number(r.Members), w.number(r.Present), w.in(act(r.Method))
	if r.Written == 0 {
		return w.phrase("votes.electorate", "thành viên", members, "cách biểu quyết", doing, "có mặt", present)
	}
	what := w.in(lang.Text{"ý kiến", "votes"})
	if r.Method.Secret() {
		what = w.in(lang.Text{"phiếu", "papers"})
	}
	return w.phrase("votes.electorate-written", "thành viên", members, "cách biểu quyết", doing, "có mặt", present,
		"hình thức", what, "số gửi", w.number(r.Written), "tham gia", w.number(r.Voters()))
}

// unfinished tells of a round that has no result to show; it is empty for one that has.
func (w *writer) unfinished(r *meeting.Round) string {
	switch {
	case left(r):
		return w.leaving(r)
	case r.State == meeting.Open && r.Method.Secret():
		return w.phrase("votes.counting")
	case r.State == meeting.Open:
		return w.phrase("votes.voting")
	case len(r.Verdict.Names) == 0:
		return w.voided(r) + w.handsBefore(r)
	}
	return ""
}

// handsBefore says what hands had been counted when a vote was called off: those in the room have seen them.
func (w *writer) handsBefore(r *meeting.Round) string {
	v, err := r.Count()
	if err != nil || r.Title != "" || r.Totals == nil || r.Method.Secret() {
		return ""
	}
	n := v.Names[0]
	if w.vietnamese() {
		return " Trước đó đã đếm: đồng ý: " + w.number(n.Agree) + "; " + w.others(r, n) + "."
	}
	return " The hands counted were " + w.sides(n, true) + "."
}

// voided says that a round does not hold: before its result was announced, or afterwards.
func (w *writer) voided(r *meeting.Round) string {
	return w.because(w.cancelled(r)+w.in(lang.Text{" (lúc %s)", " at %s"}, w.clock(r.Voided)), r.VoidReason)
}

// because says what was done and, where that is known, why.
func (s style) because(done, why string) string {
	if why = reason(why); why == "" {
		return done + "."
	}
	return s.in(lang.Text{"%s. Lý do: %s.", "%s. Reason: %s."}, done, why)
}

func (s style) cancelled(r *meeting.Round) string {
	if len(r.Verdict.Names) == 0 {
		return s.in(lang.Text{"Lần %s này bị hủy trước khi công bố kết quả", "Before its result this %s was declared void"}, act(r.Method))
	}
	return s.in(lang.Text{"Kết quả lần này bị hủy", "This result was declared void"})
}
