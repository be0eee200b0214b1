package paper

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// round is one vote, from its rule to its result.
func (w *writer) round(r *meeting.Round) {
	if w.aloud && r.State == meeting.Declared && (r.Title != "" || w.vietnamese()) {
		w.briefly(r)
		return
	}
	w.sheet(r)
	switch {
	case r.Title == "" && w.vietnamese():
		if !w.inParts(r) {
			w.motion(r)
		}
		return
	case r.Title == "":
		if !w.inParts(r) {
			w.voted(r)
		}
		w.assignments(r)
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
		s = w.acting().in(lang.Text{
			"chủ trì hỏi ý kiến chung của Hội nghị, không đếm số", "general consent, without a count",
		})
	case r.Method.Secret():
		s = w.in(lang.Text{"%s khi số phiếu đồng ý %s", "%s with %s"}, w.wins(r),
			RuleWords(w, r.Method, r.Rule, w.number))
		s += "; " + MarkWords(w, r.Rule, w.number)
	default:
		s = w.in(lang.Text{"%s khi số đồng ý %s", "%s with %s"}, w.wins(r), RuleWords(w, r.Method, r.Rule, w.number))
	}
	if r.Nobody != "" {
		s += w.in(lang.Text{"; phải nhiều phiếu hơn dòng “%s”", "; a name needs more votes than “%s”"}, r.Nobody.Name())
	}
	if r.Recuse {
		s += w.in(lang.Text{
			"; đơn vị không biểu quyết về chính đơn vị mình", "; no member votes on their own candidacy",
		})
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
	if w.elective(r) && w.congress() {
		return lang.Text{"trúng cử", "elected"}
	}
	if w.elective(r) {
		return lang.Text{"được bầu", "elected"}
	}
	return lang.Text{"được chọn", "chosen"}
}

// electorate is the base as it was frozen when the round opened.
func (w *writer) electorate(r *meeting.Round) string {
	if w.toldSheet(r) {
		return ""
	}
	members, present, doing := w.number(membership(r)), w.number(r.Present), w.in(act(r.Method))
	if r.Written == 0 {
		return w.phrase("votes.electorate", "thành viên", members, "cách biểu quyết", doing, "có mặt", present) +
			w.outOfRoom(r) + w.notCounting(r)
	}
	what := w.in(lang.Text{"ý kiến", "votes"})
	if r.Method.Secret() {
		what = w.in(lang.Text{"phiếu", "papers"})
	}
	return w.phrase("votes.electorate-written", "thành viên", members, "cách biểu quyết", doing, "có mặt", present,
		"hình thức", what, "số gửi", w.number(r.Written), "tham gia", w.number(r.Voters())) + w.outOfRoom(r) +
		w.notCounting(r)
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
		return s.in(lang.Text{"Lần %s này bị hủy trước khi công bố kết quả", "This %s was called off"}, act(r.Method))
	}
	return s.in(lang.Text{"Kết quả lần này bị hủy", "This result was declared void"})
}

// election is a vote on candidates in English minutes: who stood, the papers, each one's votes, and who was elected.
func (w *writer) election(r *meeting.Round) {
	title := upperFirst(w.purpose(r))
	if r.Number > 1 {
		title += ", " + w.nth(r.Number)
	}
	if it := w.m.Item(r.Item); it == nil || !name.Equal(it.Name, title) { // else it stands there already
		w.heading(3, title)
	}
	w.stood(r)
	w.again(r)
	if s := w.unfinished(r); s != "" {
		w.say("%s %s", w.electorate(r), s)
		return
	}
	switch {
	case r.Method != meeting.Consensus:
		how := upperFirst(w.in(methodWords(r.Method)))
		if before, _ := w.before(r); before == nil && r.Rule.Quota > 0 {
			how += " for " + w.seats(r, r.Rule.Quota)
		}
		w.say("%s at %s. %s %s", how, w.clock(votedAt(r)), w.electorate(r), w.papers(r))
		w.irregular(r)
		w.called(r)
		w.say("Votes: %s.", w.ranking(r))
		if r.Rule.Base == tally.Cast && r.Rule.Threshold.Num > 0 { // another number for each
			w.say("Needed: %s.", portion(w, r.Rule.Threshold, r.Rule.Strict, baseWords[tally.Cast], w.number))
		} else {
			w.needed(r)
		}
	case !passed(r):
		w.consensus(r)
	}
	w.chosen(r)
	w.settled(r)
	w.total(r)
}

// chosen says who was elected or chosen.
func (w *writer) chosen(r *meeting.Round) {
	v := r.Verdict
	switch {
	case r.State == meeting.Void:
		w.say("%s", w.voided(r))
	case len(v.Elected) == 0:
		w.say("%s%s", upperFirst(w.nobody(r)), w.openSeats(r))
	case r.Method == meeting.Consensus:
		unopposed := w.phrase("votes.concluded-unanimous", "kết quả", w.elects(r, len(v.Elected)), "tên",
			w.names(v.Elected))
		w.say("%s%s %s", upperFirst(unopposed), w.openSeats(r), w.room(r))
	default:
		w.say("%s%s", w.elected(r, v.Elected), w.openSeats(r))
	}
}

// ranking lists the candidates by their votes: "Member A 8, Member B 7" or, where that would be unclear, "Member A: 8 for, 1
// against; …", "Branch 1: 8; …".
func (w *writer) ranking(r *meeting.Round) string {
	all := slices.Clone(r.Verdict.Names)
	slices.SortStableFunc(all, func(a, b tally.NameResult) int { return b.Agree - a.Agree })
	against := r.Rule.Threshold.Num > 0 && slices.ContainsFunc(all, func(n tally.NameResult) bool {
		return n.Disagree > 0
	})
	is, sep := " ", ", "
	if against || slices.ContainsFunc(all, func(n tally.NameResult) bool { return unclear().MatchString(n.Name) }) {
		is, sep = ": ", "; "
	}
	lines := make([]string, len(all))
	for i, n := range all {
		lines[i] = fmt.Sprintf("%s%s%d", n.Name, is, n.Agree)
		switch {
		case !against:
		case n.Uncounted > 0:
			lines[i] += " for"
		default:
			lines[i] += fmt.Sprintf(" for, %d against", n.Disagree)
		}
	}
	return strings.Join(lines, sep)
}

// unclear is a name that a number cannot stand behind: it has a comma, or ends with a number itself.
var unclear = lazy.Regexp(`,|\d$`)

// again says why a title is voted on once more: for which seats, among whom, and which voided round this one replaces.
func (w *writer) again(r *meeting.Round) {
	before, voided := w.before(r)
	if before != nil {
		doing, seats, number := upperFirst(w.in(act(r.Method))), w.seats(r, r.Rule.Quota), w.number(len(r.Standing()))
		said, names := "", w.names(meeting.Names(r.Standing()))
		switch {
		case before.Renominates():
			said = w.in(lang.Text{"Bầu lại %s, danh sách gồm: %s.", "A new election was held for %s. Standing: %s."},
				seats, names)
		case before.Verdict.Status == tally.Tied:
			said = w.phrase("votes.again-tied", "cách biểu quyết", doing, "số chỗ", seats, "số", number, "loại",
				w.kind(r),
				"bằng phiếu", level(before.Method), "lần", strconv.Itoa(before.Number), "tên", names)
		default:
			said = w.phrase("votes.again-short", "cách biểu quyết", doing, "số chỗ", seats, "số", number, "loại",
				w.kind(r),
				"lần", strconv.Itoa(before.Number), "tên", names)
		}
		if why := reason(r.Again); why != "" && !onlyTied().MatchString(why) {
			said += " " + w.phrase("votes.again-why", "lý do", why)
		}
		w.say("%s", said)
	}
	if voided != nil {
		w.tell("votes.replaces", "lần", strconv.Itoa(voided.Number))
	}
}

// before is the round of the same title that r goes on from, and the last one after it that had been voided when r
// was opened; nil where there is none.
func (w *writer) before(r *meeting.Round) (stood, voided *meeting.Round) {
	for _, x := range w.m.Rounds {
		switch {
		case x == r:
			return stood, voided
		case x.Title != r.Title:
		case x.State == meeting.Void && !x.Voided.After(r.Opened):
			voided = x
		default:
			stood, voided = x, nil
		}
	}
	return stood, voided
}

// candidates are the names of a round, in ballot order. What is answered to a motion has no name of its own.
func (s style) candidates(r *meeting.Round) []string {
	if r.Title == "" {
		return []string{s.in(lang.Text{"Ý kiến", "The motion"})}
	}
	return meeting.Names(r.Candidates)
}

// total tells who declined, and sums up a title after its last round:
// who was elected over several, and who heads the cluster next year. That
// the proposed may be more than a share set by somebody is for the hall to know, not for a paper that is signed: such a
// share counts the whole ministry (shown on screen, never a bar).
func (w *writer) total(r *meeting.Round) {
	w.say("%s", w.declined(r))
	t := w.m.Title(r.Title)
	if t == nil || r.State != meeting.Declared || w.m.LastRound(t) != r {
		return
	}
	winners := meeting.Names(w.m.Winners(t))
	told := r.Verdict.Elected
	if s := r.Settlement; s != nil && len(s.Names) > 0 {
		told = s.Names
	}
	changed := len(winners) > 1 && len(r.Declined) > 0 && (w.vietnamese() || len(w.m.DeclaredOn(t)) > 1)
	if len(winners) > len(told) || changed {
		w.tell("votes.total", "kết quả", w.elects(r, len(winners)), "tên", w.names(winners))
	}
	w.nextHeads(r)
}

// nextHeads sums up, after the last round that elects to an office, who heads the cluster next year where both the head
// and deputies were elected. Heads that were announced are a decision of their own. In English, and among persons, who is elected takes
// office by the body's own rules: no year is said.
func (w *writer) nextHeads(r *meeting.Round) {
	last := slices.Index(w.m.Rounds, r)
	later := slices.ContainsFunc(w.m.Rounds[last+1:], func(x *meeting.Round) bool {
		return x.State == meeting.Declared && w.elective(x)
	})
	h := w.m.NextHeads()
	if !w.vietnamese() || w.words.Persons || !w.elective(r) || later || w.m.Heads != nil || h == nil || h.Head.IsZero() || len(h.Deputies) == 0 {
		return
	}
	deputies := make([]string, len(h.Deputies))
	for i, p := range h.Deputies {
		deputies[i] = upperFirst(p.String())
	}
	w.say("%s năm %d: %s. %s năm %d: %s.", w.m.Info.Head, h.Year, upperFirst(h.Head.String()), w.m.Info.Deputy, h.Year,
		list(deputies))
}

// title is the official name of what a round is held on, as it was when the round opened.
func (w *writer) title(r *meeting.Round) string { return w.votedOn(w.elective(r), w.officialName(r)) }

// officialName is what a round is on, as papers call it.
func (w *writer) officialName(r *meeting.Round) string {
	if t := w.m.Title(r.Title); t != nil && t.Name == r.Subject {
		return t.OnPaper()
	}
	return r.Subject
}

// votedOn is the bare name of an award, or of an office with its term.
func (w *writer) votedOn(elective bool, name string) string {
	if elective {
		return w.termed(bare(elective, name))
	}
	return name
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
	return w.purposeOf(elective, w.votedOn(elective, t.OnPaper()))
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
	return w.phrase("votes.purpose", "danh hiệu", w.award(title))
}

// elects is what was come to, without the names: "đề nghị tặng Cờ thi đua Ngành Tư pháp cho 04 đơn vị", "was elected".
func (w *writer) elects(r *meeting.Round, n int) string {
	said := w.phrase("votes.result", "danh hiệu", w.award(w.title(r)), "số", w.number(n), "loại", w.kind(r))
	if w.elective(r) {
		said = w.phrase("votes.result-office", "số", w.number(n), "loại", w.kind(r), "chức vụ", w.seat(w.title(r)))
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
func (s style) seat(office string) string {
	switch {
	case !committee().MatchString(office):
		return strings.Replace(office, "Đại biểu ", "đại biểu ", 1)
	case s.congress():
		return "ủy viên " + office
	}
	return "thành viên " + office
}

var committee = lazy.Regexp(`^(?:Ban|[UỦ][yỷ] ban|Hội đồng|Đoàn|Tổ) `)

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

// consensus tells what the chair asked the hall about a title, and its answer. Nobody was counted.
func (w *writer) consensus(r *meeting.Round) {
	w.say("%s", w.in(lang.Text{"Chủ trì hỏi: %s %s", "The Chair asked: “%s” %s"}, Question(w.m, r), w.unanimity(r)))
}

// Question is what the chair asks the hall where all are to agree (nhất trí): about a title, or the motion itself.
func Question(m *meeting.Meeting, r *meeting.Round) string {
	if r.Title == "" {
		return r.Subject
	}
	w := writerOf(m)
	return w.phrase("votes.question", "kết quả", w.elects(r, len(r.Candidates)), "tên", w.names(w.candidates(r)))
}

// unanimity is the hall's answer to the chair.
func (w *writer) unanimity(r *meeting.Round) string {
	if passed(r) {
		return w.phrase("votes.unanimous")
	}
	return w.phrase("votes.not-unanimous")
}

// onlyTied is a reason for a run-off that says what the sentence before it has said.
var onlyTied = lazy.Regexp(`^(?:Bằng phiếu cho \d+ chỉ tiêu còn lại|A tie for \d+ seats?)$`)
