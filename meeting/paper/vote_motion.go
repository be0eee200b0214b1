package paper

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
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
	w.amending(amendments)
	if left(r) {
		w.say("%s", w.leaving(r))
		return
	}
	w.division(r, w.proposition(r, clause(r.Subject)))
}

// amending tells what became of each amendment.
func (w *writer) amending(amendments []*meeting.Round) {
	for _, a := range amendments {
		switch {
		case w.vietnamese():
			opening := w.acting().in(lang.Text{
				"Lúc %s, Hội nghị %s về đề nghị sửa đổi: %s.", "At %s, %s on an amendment: %s.",
			},
				w.clock(a.Opened), methodWords(a.Method), lowerFirst(clause(a.Subject)))
			w.division(a, opening+" "+w.movers(a))
		case !w.narrates():
			w.poll(a, "AMENDMENT: "+w.worded(a.Subject)+" "+w.movers(a), "")
		case a.State != meeting.Dropped:
			w.poll(a, moving(a, lowerFirst(sentence(a.Subject))), "The amendment was")
		}
	}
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
		why = strings.TrimSuffix(strings.TrimSuffix(why, " Đạt."), " Không đạt.") // the answer says it
		if r.Cast != nil && r.Casting() {
			why = "Số ý kiến ngang nhau nên quyết định theo ý kiến của chủ tọa: " +
				lowerFirst(w.in(answerWords[castMark(*r.Cast)])) + "."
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
	return "không đồng ý: " + w.number(n.Disagree) + "; " + lowerFirst(w.in(unmarked(r.Method))) + ": " +
		w.number(n.None)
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
	case mover == "" && seconder == "", w.ofDivided(r):
		return ""
	case seconder == "":
		return w.in(lang.Text{"Người đề xuất: %s.", "Proposed %s."}, mover)
	case mover == "":
		return w.in(lang.Text{"Người tán thành: %s.", "Seconded %s."}, seconder)
	}
	return w.in(lang.Text{"Người đề xuất: %s; người tán thành: %s.", "Proposed %s, seconded %s."}, mover, seconder)
}

// ofDivided reports whether a motion is a clause of one that was divided, with which its mover and seconder have been named.
func (w *writer) ofDivided(r *meeting.Round) bool {
	return slices.ContainsFunc(w.m.Rounds, func(whole *meeting.Round) bool {
		return whole.Item == r.Item && whole.Mover == r.Mover && whole.Seconder == r.Seconder &&
			slices.ContainsFunc(whole.Division.Clauses, func(s meeting.Submission) bool {
				return s.Question == r.AsMoved
			})
	})
}

// left reports whether a motion was withdrawn, put off or divided.
func left(r *meeting.Round) bool {
	return r.State == meeting.Dropped || r.State == meeting.PutOff || r.State == meeting.Divided
}

// leaving says what became of a motion that was.
func (w *writer) leaving(r *meeting.Round) string {
	if r.State == meeting.Divided {
		return w.divided(r)
	}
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
	if text = bullet().ReplaceAllString(text, ""); r.Method == meeting.Consensus {
		return w.phrase("votes.asked", "giờ", w.clock(w.put(r)), "nội dung", text)
	}
	return w.phrase("votes.motion", "giờ", w.clock(w.put(r)), "cách biểu quyết", methodWords(r.Method), "nội dung",
		text)
}

// put is when a motion was put to the vote: after its amendments.
func (w *writer) put(r *meeting.Round) time.Time {
	put := r.Opened
	for _, a := range w.m.AmendmentsTo(r) {
		if a.Ended.After(put) {
			put = a.Ended
		}
	}
	return put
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

// motionText says a motion as a decision.
func (w *writer) motionText(r *meeting.Round) string {
	switch listed := w.listedMotion(r); {
	case listed != "":
		return listed
	case !w.vietnamese():
		return w.resolution(r)
	}
	return sentence(adopting(passed(r), r.Subject))
}

// adopting says in Vietnamese that a motion was carried or not. One that is worded as a decision ("Bầu …", "Thông qua …") says so itself.
func adopting(passed bool, subject string) string {
	subject = bullet().ReplaceAllString(name.Normalize(subject), "")
	switch verb := deciding().FindString(subject); {
	case verb == "" && passed:
		return "Thông qua: " + subject
	case verb == "":
		return "Không thông qua: " + subject
	case passed:
		return upperFirst(subject)
	case agreeing().MatchString(verb):
		return "Không " + strings.ToLower(verb) + subject[len(verb):]
	}
	return "Không thông qua việc " + lowerFirst(subject)
}

// The verbs by which a meeting decides, and those of them that say no more than yes.
var (
	deciding = lazy.Regexp(`^(?i:` + yes + `|bầu|cử|giao (?:cho|ông|bà|đồng chí)|đề nghị|công nhận|bổ nhiệm|miễn nhiệm|kết nạp)[ :]`)
	agreeing = lazy.Regexp(`^(?i:` + yes + `)`)
)

const yes = `thông qua|nhất trí|thống nhất|đồng ý|tán thành|chấp thuận|phê duyệt`

// moved is a motion as minutes word it: "RESOLVED: That the accounts be approved." once it has been carried, else "MOTION:
// That …".
func (w *writer) moved(r *meeting.Round) string {
	text := w.worded(r.Subject)
	if resolved(r) {
		return "RESOLVED: " + text
	}
	return w.proposition(r, text)
}

// worded is the text of a motion as a sentence.
func (w *writer) worded(text string) string {
	return w.clean(sentence(upperFirst(name.Normalize(text))))
}

// resolved reports whether a motion was carried, and stands. A question is not resolved, but answered.
func resolved(r *meeting.Round) bool {
	return passed(r) && r.State != meeting.Void && !strings.HasSuffix(name.Normalize(r.Subject), "?")
}

// resolution is a motion with its outcome alone.
func (w *writer) resolution(r *meeting.Round) string {
	if resolved(r) {
		return w.moved(r)
	}
	return w.moved(r) + " " + w.outcome(r)
}

// voted is a motion in English minutes: who moved it, what became of each amendment, and what was resolved by which votes.
func (w *writer) voted(r *meeting.Round) {
	amendments := w.m.AmendmentsTo(r)
	if w.narrates() {
		w.narrated(r, amendments)
		return
	}
	if len(amendments) == 0 {
		w.poll(r, w.moved(r)+" "+w.movers(r), "")
		return
	}
	w.say("%s %s", w.proposition(r, w.worded(r.AsMoved)), w.movers(r))
	w.amending(amendments)
	w.poll(r, w.moved(r), "")
}

// narrates reports whether motions are told in whole sentences, as minutes in the United States do, where the office has no
// words of its own for an outcome.
func (w *writer) narrates() bool {
	return w.American() && w.m.Phrases["votes.passed"] == "" && w.m.Phrases["votes.failed"] == ""
}

// narrated is such a motion: “Member A moved “That …” The motion was adopted, 5-1.” One that was withdrawn is left out.
func (w *writer) narrated(r *meeting.Round, amendments []*meeting.Round) {
	if r.State == meeting.Dropped {
		return
	}
	opening, it := moving(r, "“"+w.worded(r.AsMoved)+"”"), "The motion was"
	if w.ofDivided(r) {
		opening, it = "The question was put on “"+w.worded(r.AsMoved)+"”", "The clause was"
	}
	if w.takenUp(r) {
		motion := "The postponed motion"
		if who := clause(r.Mover); who != "" {
			motion += " of " + who
		}
		opening, it = motion+" was taken up.", motion+" was taken up and"
		if len(amendments) == 0 {
			opening = ""
		}
	}
	if len(amendments) == 0 {
		w.poll(r, opening, it)
		return
	}
	w.say("%s", opening)
	w.amending(amendments)
	if r.Subject == r.AsMoved {
		w.poll(r, "", "The motion was")
	} else {
		w.poll(r, "", "The motion as amended, “"+clause(r.Subject)+"”, was")
	}
}

// moving says who moved something, where that is known.
func moving(r *meeting.Round, what string) string {
	switch who, second := clause(r.Mover), clause(r.Seconder); {
	case who != "" && second != "":
		return who + ", seconded by " + second + ", moved " + what
	case who != "":
		return who + " moved " + what
	case second != "":
		return "It was moved, and seconded by " + second + ", " + what
	}
	return "It was moved " + what
}

// poll is the vote on a motion behind what was put to it; it begins the sentence with its outcome where motions are narrated.
func (w *writer) poll(r *meeting.Round, motion, it string) {
	if s := w.unfinished(r); s != "" {
		w.say("%s %s", motion, s)
		return
	}
	if r.Method.Secret() {
		motion += " " + upperFirst(w.in(methodWords(r.Method))) + ". " + w.papers(r)
	}
	w.say("%s %s %s", motion, w.carried(r, it), w.room(r))
	w.irregular(r)
	w.answers(r)
	if r.State == meeting.Void {
		w.say("%s", w.voided(r))
	}
}

// carried says how a motion was voted on: "Carried, 9 for, 2 against.", "The motion was adopted, 9-2." What was needed is said
// where the votes alone do not explain the result.
func (w *writer) carried(r *meeting.Round, it string) string {
	n, outcome := r.Verdict.Names[0], clause(w.outcome(r))
	if it != "" {
		outcome = it + " " + lowerFirst(outcome)
	}
	casting := r.Cast != nil && r.Casting()
	switch {
	case r.Method == meeting.Consensus && it == "":
		return w.unanimity(r)
	case r.Method == meeting.Consensus && n.Passes:
		return outcome + " without objection."
	case r.Method == meeting.Consensus:
		return outcome + "."
	case r.Consensus != nil:
		return outcome + " on a show of hands."
	case n.Passes && n.Disagree+n.None+n.Recused+n.Uncounted == 0 && n.Computed == tally.None:
		return w.in(lang.Same("%s unanimously (%d vote(s))."), outcome, n.Agree)
	case n.Passes && n.Disagree+n.Uncounted == 0 && r.Rule.Base == tally.Cast && it == "": // who abstains takes no part
		return fmt.Sprintf("%s nem. con. (%d for, %d abstaining). %s", outcome, n.Agree, n.None, w.computed(n.Computed))
	case casting:
		outcome += " on the Chair's casting vote"
	}
	said := outcome + ", " + w.sides(n, it == "")
	switch {
	case n.None == 0:
	case r.Method.Secret():
		said += fmt.Sprintf(", %d blank", n.None)
	case !w.American(): // whose minutes leave abstentions out
		said += fmt.Sprintf(", %d abstaining", n.None)
	}
	said += ". " + w.computed(n.Computed)
	plain := r.Rule.Threshold == tally.Fraction{Num: 1, Den: 2} && n.Passes == (n.Agree > n.Disagree)
	if !casting && !plain && n.Needed > 0 {
		said += " " + Needed(w, r.Method, r.Rule, n, w.number)
	}
	return said
}

// sides are the votes for a motion and against it: "9 for, 2 against", or "9-2".
func (w *writer) sides(n tally.NameResult, inWords bool) string {
	switch {
	case n.Uncounted > 0:
		return fmt.Sprintf("%d for, the others not counted", n.Agree)
	case !inWords:
		return fmt.Sprintf("%d-%d", n.Agree, n.Disagree)
	case n.Disagree == 0:
		return fmt.Sprintf("%d for, none against", n.Agree)
	}
	return fmt.Sprintf("%d for, %d against", n.Agree, n.Disagree)
}

// answers lists who answered what when the roll was called on a motion.
func (w *writer) answers(r *meeting.Round) {
	if r.Method != meeting.RollCallVote {
		return
	}
	by := map[lang.Text][]string{}
	for _, id := range r.Electorate {
		answer := unanswered[false]
		if r.Answered(id, 0) {
			answer = answerWords[r.Vote(id).Marks[0]]
		}
		by[answer] = append(by[answer], w.unitName(id))
	}
	var said []string
	for _, answer := range []lang.Text{
		answerWords[tally.Agree], answerWords[tally.Disagree], answerWords[tally.None], unanswered[false],
	} {
		if len(by[answer]) > 0 {
			said = append(said,
				strings.Replace(w.in(answer), "No answer", "No answer, counted as abstaining", 1)+": "+
					w.names(by[answer])+".")
		}
	}
	w.say("%s", strings.Join(said, " "))
}

// edit is what an amendment does to a text at one place: some words go, others come, behind one that stays.
type edit struct{ behind, was, is string }

// Difference words an amendment by the texts before and after it: “to replace “two” with “three” and “2” with “3””. Where it
// leaves little of a text, it gives the new one. It is empty where nothing changes.
func Difference(l lang.Lang, was, is string) string {
	old, now := phrases(l, was), phrases(l, is)
	if slices.Equal(old, now) {
		return ""
	}
	const most, long = 3, 1000 // places, phrases
	var all []edit
	kept := 0
	if max(len(old), len(now)) <= long {
		all, kept = edits(old, now)
	}
	if len(all) > most || 2*kept < len(old) {
		return lang.Text{"thay toàn bộ bằng “%s”", "to replace the text with “%s”"}.In(l, strings.Join(now, " "))
	}
	var said []string
	for i, c := range all {
		replaces := lang.Text{"thay “%s” bằng “%s”", "replace “%s” with “%s”"}
		if i > 0 && all[i-1].was != "" && all[i-1].is != "" { // the verb has been said
			replaces = lang.Text{"“%s” bằng “%s”", "“%s” with “%s”"}
		}
		switch {
		case c.is == "":
			said = append(said, lang.Text{"bỏ “%s”", "delete “%s”"}.In(l, c.was))
		case c.was != "":
			said = append(said, replaces.In(l, c.was, c.is))
		case c.behind == "":
			said = append(said, lang.Text{"thêm “%s” vào đầu", "begin with “%s”"}.In(l, c.is))
		default:
			said = append(said, lang.Text{"thêm “%s” sau “%s”", "insert “%s” after “%s”"}.In(l, c.is, c.behind))
		}
	}
	last := len(said) - 1
	words := strings.Join(said[:last], ", ")
	if last > 0 {
		words += lang.Text{" và ", " and "}.In(l)
	}
	return lang.Text{"%s", "to %s"}.In(l, words+said[last])
}

// phrases cuts a text where an amendment may be quoted from: never within “May 14”, “Ann Lee” or “Chi cục Kiểm lâm”. In Vietnamese, where a
// word is several syllables, that is at a small word between two phrases, at a mark, and before a number.
func phrases(l lang.Lang, text string) []string {
	var all []string
	before := ""
	for i, word := range strings.Fields(clause(name.Normalize(text))) {
		named := i > 1 && proper().MatchString(before+" "+word)
		worded := i > 0 && l == lang.Vietnamese && !between().MatchString(before) && !between().MatchString(word) && !figure().
			MatchString(word)
		if (named || worded) && !punctuated().MatchString(before) {
			all[len(all)-1] += " " + word
		} else {
			all = append(all, word)
		}
		before = word
	}
	return all
}

// What tells where a phrase ends.
var (
	proper     = lazy.Regexp(`^(?:\p{Lu}\S* [\p{Lu}\d]|\d\S* \p{Lu})`)
	figure     = lazy.Regexp(`^\d`)
	punctuated = lazy.Regexp(`[.,;:!?)”]$`)
	between    = lazy.Regexp(`^(?i:cho|của|và|hoặc|với|tại|ở|vào|trong|trước|sau|đến|về|để|do|theo|gồm|là|thành|tặng|không|được)$`)
)

// edits compares two texts phrase by phrase, by the longest sequence of those that stay, and says how many they are.
func edits(old, now []string) (all []edit, kept int) {
	longest := make([][]int, len(old)+1) // sequence in what is left of both texts
	longest[len(old)] = make([]int, len(now)+1)
	for i := range slices.Backward(old) {
		longest[i] = make([]int, len(now)+1)
		for j := range slices.Backward(now) {
			longest[i][j] = max(longest[i+1][j], longest[i][j+1])
			if old[i] == now[j] {
				longest[i][j] = longest[i+1][j+1] + 1
			}
		}
	}
	behind := ""
	for i, j := 0, 0; i < len(old) || j < len(now); i, j = i+1, j+1 {
		from, to := i, j
		for (i < len(old) || j < len(now)) && (i == len(old) || j == len(now) || old[i] != now[j]) {
			if j == len(now) || i < len(old) && longest[i+1][j] >= longest[i][j+1] {
				i++
			} else {
				j++
			}
		}
		if from < i || to < j {
			all = append(all,
				edit{behind, clause(strings.Join(old[from:i], " ")), clause(strings.Join(now[to:j], " "))})
		}
		if i < len(old) {
			behind = clause(old[i])
		}
	}
	return all, longest[0][0]
}
