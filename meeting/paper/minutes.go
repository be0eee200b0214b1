package paper

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/phrase"
)

// Minutes gives the minutes of the meeting as it stands (Biên bản hội nghị, NĐ 30/2020/NĐ-CP, Phụ lục III, Mẫu 1.9):
// a draft until the meeting is adjourned. Fields to be filled in by hand are printed as gaps; narrative of which
// nothing is known is left out.
func Minutes(m *meeting.Meeting) Document {
	w := writerOf(m)
	if w.vietnamese() {
		w.form()
		if w.short() {
			w.under(w.phrase("minutes.course")+":", w.course)
			w.under(w.in(lang.Same("Kết luận, giao nhiệm vụ:")), w.conclusions)
		} else {
			w.part("minutes.course")
			w.course()
			w.decisions()
		}
		w.amendments()
		w.end()
	} else {
		w.opening()
		w.course()
		w.end()
		w.amendments()
	}
	d := w.document(slug(w.in(lang.Text{"biên bản Hội nghị", "minutes"})), w.phrase("names.minutes"))
	d.Draft = m.Phase() != meeting.Ended
	d.Letterhead.Number = w.numbered(m.Info.Number, m.Info.Symbol)
	d.Subject = w.subject()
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
	for _, d := range w.m.Decisions {
		number := strconv.Itoa(d.Number) + ". "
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
	return w.short() && slices.ContainsFunc(w.m.Decisions, func(d *meeting.Decision) bool { return d.Round == r.ID && d.Number > 0 && d.Struck == "" })
}

// under puts a heading over what is told, where anything is.
func (w *writer) under(heading string, tell func()) {
	start := len(w.body)
	if tell(); len(w.body) > start {
		w.body = slices.Insert(w.body, start, Block(Heading{Level: 1, Text: heading}))
	}
}

// writer writes one paper of a meeting, of whatever kind.
type writer struct {
	writing
	m *meeting.Meeting
}

func writerOf(m *meeting.Meeting) *writer {
	return &writer{writing: writing{style: styleOf(m)}, m: m}
}

// phrase gives a standard sentence, or the office's own in its place, with what the record tells in its placeholders.
func (w *writer) phrase(key string, pairs ...any) string {
	text := w.m.Phrases[key]
	if text == "" {
		standard := phrase.Text(key)
		if in, ok := american[key]; ok && w.American() {
			standard[lang.English] = in
		}
		text = w.in(standard)
	}
	return phrase.Fill(w.Lang(), text, w.words.Worded(w.Lang(), pairs)...)
}

// tell writes one as a paragraph.
func (w *writer) tell(key string, pairs ...any) { w.say("%s", w.phrase(key, pairs...)) }

// part writes one as the heading of a part; English minutes have no parts, but items alone.
func (w *writer) part(key string) {
	if w.vietnamese() {
		w.heading(1, w.phrase(key)+":")
	} else {
		w.heading(2, w.phrase(key))
	}
}

// field writes a line of the form, its name a phrase.
func (w *writer) field(key, s string) { w.label(w.phrase(key), s) }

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
	w.field("minutes.secretaries", sentence(orGap(list(w.named(meeting.Secretary)))))
	if tellers := w.tellers(); len(tellers) > 0 {
		w.field("minutes.tellers", sentence(list(tellers)))
	}
}

func (w *writer) named(role meeting.Role) []string {
	bare := w.words.Persons && w.vietnamese() && slices.ContainsFunc(w.m.With(meeting.Chair, meeting.Secretary), func(o meeting.Officer) bool {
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

// clock writes an hour, with its date where the meeting goes on for more than a day.
func (w *writer) clock(t time.Time) string {
	if w.day(t) != w.day(w.m.Began()) {
		return w.moment(t)
	}
	return w.style.clock(t)
}
