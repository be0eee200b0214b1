package paper

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/phrase"
)

// Minutes gives the minutes of the meeting as it stands (Biên bản hội nghị, NĐ 30/2020/NĐ-CP, Phụ lục III, Mẫu 1.9):
// a draft until the meeting is adjourned. Fields to be filled in by hand are printed as gaps; narrative of which
// nothing is known is left out.
func Minutes(m *meeting.Meeting) Document { return writerOf(m).minutes() }

func (w *writer) minutes() Document {
	m := w.m
	if w.minuted = true; w.vietnamese() {
		w.form()
		if w.short() {
			w.under(w.phrase("minutes.course")+":", w.course)
			w.under(w.in(lang.Same("Kết luận, giao nhiệm vụ:")), w.conclusions)
		} else {
			w.part("minutes.course")
			w.course()
			if !w.aloud { // each was heard under its item
				w.decisions()
			}
		}
		w.amendments()
		w.attached()
		w.end()
	} else {
		w.opening()
		w.course()
		w.end()
		w.attached()
		w.amendments()
	}
	d := w.document(slug(w.in(lang.Text{"biên bản Hội nghị", "minutes"})), w.phrase("names.minutes"))
	d.Draft = m.Phase() != meeting.Ended
	d.Letterhead.Number = w.numbered(m.Info.Number, m.Info.Symbol)
	d.Subject = w.subject()
	if w.short() {
		d.Subject = w.briefSubject()
	}
	if !w.vietnamese() {
		d.Heading, d.Subject = w.heldAs(d.Heading)
	}
	d.Signatures = w.signatures()
	d.Receivers = w.receivers()
	return d
}

// Draft gives the minutes to be read before they are signed: headed as a draft, in a file of their own.
func Draft(m *meeting.Meeting) []Document {
	if m.Began().IsZero() || !m.Signing.IsZero() {
		return nil
	}
	d := Minutes(m)
	d.File += styleOf(m).in(lang.Text{"-du-thao", "-draft"})
	d.Draft = true
	return []Document{d}
}

// form is the head of the Vietnamese form: when and where, who came, and who runs the meeting.
func (w *writer) form() {
	w.whenAndWhere()
	w.attendance()
	w.officers()
}

// conclusions are what short minutes are for: what was decided, by a vote or without one, and what somebody has to do, whenever it
// was entered. What was said to conclude stands before it, and what was said of it, as it was read out, behind.
func (w *writer) conclusions() {
	w.concluding(meeting.Directing)
	for _, d := range slices.DeleteFunc(slices.Clone(w.m.Decisions), w.approval) {
		number := w.cited(d)
		if r := w.m.Round(d.Round); r != nil && d.Struck == "" {
			start := len(w.body)
			w.round(r)
			if p, ok := w.body[start].(Paragraph); ok {
				p.Runs[0].Text = number + p.Runs[0].Text
			}
			w.say("%s", strings.TrimSpace(w.assigned(d)))
		} else if d.Number > 0 {
			w.decision(number, d)
		}
	}
	w.directives(func(*meeting.Directive) bool { return true })
	w.concluding(meeting.Closing)
}

// concluding tells what was said in the items of that part, without their names.
func (w *writer) concluding(part meeting.Part) {
	for _, it := range inOrder(w.m.Items) {
		if it.Part == part && len(it.Spans) > 0 {
			w.during(it.ID)
		}
	}
}

// concluded reports whether short minutes tell of a vote among the conclusions, and not under its item.
func (w *writer) concluded(r *meeting.Round) bool {
	return w.short() && slices.ContainsFunc(w.m.Decisions, func(d *meeting.Decision) bool {
		return d.Round == r.ID && d.Number > 0 && d.Struck == "" && !w.approval(d)
	})
}

func (w *writer) whenAndWhere() {
	begun := w.handClock() + ", " + w.day(w.m.Info.Start)
	if t := w.m.Began(); !t.IsZero() {
		begun = w.moment(t)
	}
	w.field("minutes.begun", sentence(begun))
	w.field("minutes.place", sentence(orGap(w.m.Info.Place)))
}

// officers are who run the meeting. There may be no tellers where nothing is voted on by ballot.
func (w *writer) officers() {
	w.field("minutes.chairs", sentence(orGap(list(w.named(meeting.Chair)))))
	w.presided()
	w.field("minutes.secretaries", sentence(orGap(list(w.named(meeting.Secretary)))))
	if panel := w.named(meeting.Credentials); len(panel) > 0 {
		w.label("Ban thẩm tra tư cách đại biểu", sentence(list(panel)))
	}
	if tellers := w.tellers(); len(tellers) > 0 {
		w.field("minutes.tellers", sentence(list(tellers)))
	}
}

func (w *writer) named(role meeting.Role) []string {
	bare := w.words.Persons && w.vietnamese() && slices.ContainsFunc(w.m.With(meeting.Chair, meeting.Secretary),
		func(o meeting.Officer) bool {
			return o.Person.Honorific == "" && o.Person.Name != ""
		})
	var names []string
	for _, o := range w.m.With(role) {
		if bare { // "Bà" stands before all who run the meeting, or before none
			o.Person.Honorific = ""
		}
		names = append(names, upperFirst(o.Person.String()))
	}
	return names
}

// end is the last sentence of the form.
func (w *writer) end() {
	ended := w.either(w.handMoment(), w.handClock())
	if t := w.m.Adjourned; !t.IsZero() {
		ended = w.either(w.moment(t), w.clock(t))
	}
	w.tell("minutes.ended", "thời gian", ended)
}

// Minutes in English are no form to be filled in. They are headed by what was held where and when; then come those who
// were there, and the business in short sentences.

// american are the phrases that are worded otherwise in the United States.
var american = phrase.Set{
	"minutes.ended":             "The meeting was adjourned at {moment}.",
	"votes.passed":              "Adopted.",
	"votes.concluded-unanimous": "{names} {result} by acclamation.",
}

// heldAs is the head of minutes: "Minutes of the Annual General Meeting", "held at the Village Hall on Tuesday 3 March 2026
// at 7.30 pm". American ones tell the hour in their first sentence.
func (w *writer) heldAs(minutes string) (heading string, subject []string) {
	lines := w.subject()
	at := name.Normalize(w.m.Info.Place)
	if at != "" && !located().MatchString(at) {
		at = "at " + at
	}
	day := held(w.m)
	when := "on " + day.In(w.Zone()).Format("Monday ") + w.day(day) + " at " + w.style.clock(day)
	if w.American() {
		when = "on " + w.day(day)
	}
	return minutes + " of " + the(lines[0]), append(lines[1:], name.Normalize("held "+at+" "+when))
}

// the puts the article before a name that may have one already.
func the(name string) string { return "the " + articled().ReplaceAllString(name, "") }

var articled = lazy.Regexp(`^(?i:the) `)

// located is a place that says itself how it stands in a sentence: "in the Village Hall", "online".
var located = lazy.Regexp(`^((?i:at|in|on|by|via) |online\b|Online$)`)

// opening tells who ran the meeting, who came, who sent apologies, and whether that was a quorum.
func (w *writer) opening() {
	if w.American() && !w.m.Began().IsZero() {
		w.calledToOrder()
	}
	w.ran("minutes.chairs", meeting.Chair)
	w.presided()
	w.ran("minutes.secretaries", meeting.Secretary)
	w.members()
	w.guests()
	unneeded := w.m.Phase() == meeting.Ended && len(w.m.Rounds) == 0
	if tellers := w.tellers(); len(tellers) > 0 && !unneeded && w.m.ItemAbout(meeting.Tellers) == "" { // else their item names them
		w.people(w.phrase("minutes.tellers"), tellers)
	}
	if w.words.Persons {
		w.quorate()
	} else {
		w.quorum()
	}
}

func (w *writer) calledToOrder() {
	presiding := ""
	if chairs := w.m.With(meeting.Chair); len(chairs) > 0 {
		who := chairs[0].Person.Called()
		if chairs[0].Person.Name == "" || officeAlone().MatchString(who) {
			who = the(who)
		}
		presiding = ", " + who + " presiding"
	}
	w.say("The meeting was called to order at %s%s.", w.clock(w.m.Began()), presiding)
}

// officeAlone is a person who is known by her office alone, whatever field that was typed into.
var officeAlone = lazy.Regexp(`^(?i:(?:vice[- ]?)?(?:president|chair(?:man|woman|person)?)|secretary|treasurer|convenor|moderator)$`)

// people names those who are meant by a word: in one paragraph while that is short, else in a line each, unless those would
// fill the page.
func (w *writer) people(word string, names []string) {
	const few = 3 // names in Vietnamese, each with its office
	running := len(names) <= few || !w.vietnamese() || w.short()
	if s := sentence(orGap(w.names(names))); len(names) > mostLines || len(s) <= longList && running {
		w.label(word, s)
		return
	}
	w.label(word, "")
	w.dashes(names)
}

// longList is how many letters a list may have to stand in a paragraph.
const longList = 240

// mostLines is how many names may have a line each.
const mostLines = 10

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
		w.tell("minutes.amended", "giờ", when, "người", clause(a.By), "nội dung", clause(AmendmentText(w.m, a)),
			"lý do", reason(a.Reason))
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
		parts = append(parts,
			s.in(lang.Text{"câu chữ của các văn bản (%s câu)", "the wording of the papers (%s sentence(s))"},
				s.number(phrases)))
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
		lines[i] = strings.TrimRight(name.Normalize(line), ";, ")
	}
	return list(lines)
}
