package paper

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// DecisionText says a decision in one or more sentences, as the minutes and the screen do. A result proposes an award
// ("đề nghị tặng"): the award itself is another body's decision.
func DecisionText(m *meeting.Meeting, d *meeting.Decision) string {
	w := writerOf(m)
	switch {
	case d.Heads:
		return w.appointment(d)
	case d.Round == "":
		return w.agreed(d.Text)
	}
	r := m.Round(d.Round)
	if r == nil {
		return ""
	}
	if r.Title == "" {
		return w.motionText(r)
	}
	v, t := r.Verdict, m.Title(r.Title)
	switch {
	case d.Whole && d.Struck == "" && len(m.DeclaredOn(t)) > 0:
		return w.about(r) + w.outright(t)
	case d.Settles:
		return w.about(r) + w.settlement(r, *cmp.Or(r.Settlement, d.Settlement))
	case len(v.Elected) == 0:
		return w.about(r) + upperFirst(w.nobody(r)) + w.openSeats(r)
	}
	return w.about(r) + w.elected(r, v.Elected) + w.openSeats(r)
}

// outright is what all rounds of a title come to: everybody who was chosen, at once, in a further round or when a tie was
// settled, and which places nobody has.
func (w *writer) outright(t *meeting.Title) string {
	declared := w.m.DeclaredOn(t)
	last := declared[len(declared)-1]
	names := meeting.Names(w.m.Winners(t))
	said := w.declined(declared...)
	if len(names) > 0 {
		said = strings.TrimSpace(w.elected(last, names) + " " + said)
	}
	said = cmp.Or(said, upperFirst(w.nobody(last)))
	switch s := last.Settlement; {
	case s == nil:
		return said + w.openSeats(last)
	case len(s.Names) == 0:
		return said + " " + w.settlement(last, *s)
	}
	return said
}

// agreed is a decision in the secretary's own words, which may lead to a list.
func (s style) agreed(text string) string {
	text, list, more := strings.Cut(name.NormalizeText(text), "\n")
	text = own(text)
	if !s.vietnamese() && strings.HasPrefix(text, "That ") {
		text = "RESOLVED: " + text
	}
	if more {
		text += "\n" + list
	}
	return text
}

// appointment says who will head the cluster. What is not known of the Decision is left to be filled in by hand, and all of it left
// out where nothing is known; in English what is not known is left out.
func (w *writer) appointment(d *meeting.Decision) string {
	h, info := w.m.Heads, w.m.Info
	if h == nil || h.ID != d.ID { // struck: only the last announcement is kept
		return w.in(lang.Text{"Công bố Quyết định cử %s, %s.", "The appointment of %s and %s was announced."},
			info.Head, info.Deputy)
	}
	date := strings.TrimPrefix(h.Date, "ngày ")
	if w.vietnamese() && clause(h.Number+date+h.Signer) == "" {
		return w.announced(h)
	}
	heads := []string{w.becomes(h.Head, info.Head)}
	for _, p := range h.Deputies {
		heads = append(heads, w.becomes(p, info.Deputy))
	}
	said := w.phrase("minutes.heads", "số", orGap(h.Number), "ngày", orGap(date), "cơ quan", orGap(h.Signer),
		"danh sách", list(heads), "năm", strconv.Itoa(h.Year))
	if w.vietnamese() {
		return said
	}
	var known []string
	for _, s := range [][2]string{{"", h.Signer}, {"decision ", h.Number}, {"", date}} {
		if said := name.Normalize(s[1]); said != "" {
			known = append(known, s[0]+said)
		}
	}
	if len(known) > 0 {
		said = clause(said) + " (" + strings.Join(known, ", ") + ")."
	}
	return said
}

// announced says who will head the cluster, where no Decision is known.
func (w *writer) announced(h *meeting.Heads) string {
	said := fmt.Sprintf("Công bố %s năm %d: %s", w.m.Info.Head, h.Year, addressed(h.Head.String()))
	if len(h.Deputies) > 0 {
		deputies := make([]string, len(h.Deputies))
		for i, p := range h.Deputies {
			deputies[i] = addressed(p.String())
		}
		said += fmt.Sprintf("; %s năm %d: %s", w.m.Info.Deputy, h.Year, list(deputies))
	}
	return sentence(said)
}

// decided tells of a decision that is not the result of a vote, in its place. In Vietnamese the list of decisions says of one
// why it no longer holds.
func (w *writer) decided(d *meeting.Decision) {
	if d.Struck == "" || !w.vietnamese() {
		w.decision("", d)
	}
}

// decision writes a decision behind its number, and why it no longer holds.
func (w *writer) decision(number string, d *meeting.Decision) {
	text, list, _ := strings.Cut(DecisionText(w.m, d)+w.struck(d), "\n")
	task := w.assigned(d)
	if list == "" {
		text, task = text+task, ""
	}
	w.point(number, text, list)
	w.note(strings.TrimSpace(task))
}

// point writes a text behind its number, and the list that it leads to. Clauses with numbers of their own get that one before them,
// "7.1.", or they would be taken for the next points. In English "RESOLVED" tells those.
func (w *writer) point(number, text, list string) {
	if w.vietnamese() {
		list = numberedClause().ReplaceAllString(list, strings.TrimSpace(number)+"$1")
	}
	w.say("%s%s", number, text)
	w.note(list)
}

var numberedClause = lazy.Regexp(`(?m)^(\d+\. )`)

// assigned is who carries a decision out, as a sentence behind it; empty where nobody was told to.
func (w *writer) assigned(d *meeting.Decision) string {
	t := w.m.Task(d.ID)
	if t == nil {
		return ""
	}
	return " " + w.in(lang.Text{"%s", "Action: %s"}, sentence(upperFirst(w.task(t))))
}

// decisions is the list at the end, by number, of what the meeting decided itself: not of what it was only told. A number
// once given stays, with why it no longer holds.
func (w *writer) decisions() {
	listed := slices.DeleteFunc(slices.Clone(w.m.Decisions), func(d *meeting.Decision) bool { return d.Number == 0 || w.approval(d) })
	if len(listed) > 0 {
		w.part("minutes.decisions")
	}
	for _, d := range listed {
		w.decision(w.cited(d), d)
	}
}

// cited is the number before a decision in the minutes, where it has one. English minutes number their items alone.
func (w *writer) cited(d *meeting.Decision) string {
	if d.Number > 0 && w.vietnamese() {
		return strconv.Itoa(d.Number) + ". "
	}
	return ""
}

// assignments say who carries out what a round decided.
func (w *writer) assignments(r *meeting.Round) {
	for _, d := range w.m.Decisions {
		if d.Round == r.ID {
			w.say("%s", strings.TrimSpace(w.assigned(d)))
		}
	}
}

// approval reports whether a decision does no more than approve minutes, these or the last: it is told under its item, and is in no list
// of decisions.
func (w *writer) approval(d *meeting.Decision) bool {
	part := w.m.Procedure(d)
	return (part == meeting.Closing || part == meeting.LastTime) && d.Struck == "" && w.m.Task(d.ID) == nil
}

func (w *writer) struck(d *meeting.Decision) string {
	number, replaced := strings.CutPrefix(d.Struck, meeting.Superseded+" ")
	switch {
	case d.Struck == "":
		return ""
	case d.Struck == meeting.Superseded:
		return w.in(lang.Text{" (Không còn hiệu lực, đã được công bố lại.)", " (Superseded by a later announcement.)"})
	case replaced:
		return w.in(lang.Text{" (Không còn hiệu lực, được thay bằng mục %s.)", " (Void: replaced by decision %s.)"},
			number)
	case reason(d.Struck) == "":
		return w.in(lang.Text{" (Không còn hiệu lực.)", " (Void.)"})
	}
	return w.in(lang.Text{" (Không còn hiệu lực. Lý do: %s.)", " (Void: %s.)"}, reason(d.Struck))
}

// becomes says who takes which post: "ông Bạch Quốc An, Vụ trưởng Vụ Pháp luật quốc tế, làm Trưởng Cụm".
func (s style) becomes(p meeting.Person, post string) string {
	who := addressed(p.String())
	if p.Name != "" && p.Office != "" {
		return s.in(lang.Text{"%s, làm %s", "%s, as %s"}, who, post)
	}
	return s.in(lang.Text{"%s làm %s", "%s as %s"}, who, post)
}

// Extracts give each decision that holds as a certified extract of the minutes (Bản trích sao, NĐ 30/2020/NĐ-CP, Điều 25 and Phụ lục
// I): the head of the minutes, the one part that is needed, and under a rule who certifies it.
func Extracts(m *meeting.Meeting) []Document {
	var out []Document
	for _, d := range m.Decisions {
		if d.Number > 0 && d.Struck == "" && !m.Procedural(d) {
			out = append(out, extract(m, d))
		}
	}
	return out
}

func extract(m *meeting.Meeting, decision *meeting.Decision) Document {
	w := writerOf(m)
	w.say("…")
	w.decision(w.cited(decision), decision)
	w.say("…")
	w.middle(copied)
	if w.vietnamese() {
		w.add(Paragraph{Runs: []Run{{Text: capitals(issuer(m.Info)), Bold: true}}, Center: true})
		w.middle("Số: " + w.numberOf("", symbolOf("TrS", m.Info)))
	}
	w.add(Paragraph{Runs: []Run{{Text: w.phrase("names.extract"), Bold: true}}, Center: true})
	if w.vietnamese() {
		w.say("Trích từ Biên bản số %s, %s.", w.numberOf(m.Info.Number, m.Info.Symbol), w.day(held(m)))
		w.middleAside(w.placeDate(w.handDay()))
	} else {
		w.say("Certified as a true extract from the minutes.")
	}
	d := w.document(w.in(lang.Text{"trich-bien-ban", "extract"})+"-"+strconv.Itoa(decision.Number),
		w.phrase("names.minutes"))
	d.Letterhead.Number = w.numbered(m.Info.Number, m.Info.Symbol)
	d.Subject = w.subject()
	if !w.vietnamese() {
		d.Heading, d.Subject = w.heldAs(d.Heading)
	}
	d.Draft = m.Signing.IsZero() // only what was signed is certified
	d.Signatures = []Signature{w.secretarySignature()}
	if w.vietnamese() {
		d.Signatures = []Signature{w.headSignature()}
	}
	return d
}

// copied parts what was copied from who certifies it.
const copied = "______________________________________________________________"

// News gives a few sentences on the meeting, ready to paste into a site or a letter, once it has begun. They name nobody who lost.
func News(m *meeting.Meeting) []Document {
	if m.Began().IsZero() {
		return nil
	}
	w := writerOf(m)
	day, title, cluster := w.day(held(m)), name.Normalize(m.Info.Title), name.Normalize(m.Info.Cluster)
	if w.vietnamese() {
		w.say("%s,%s %s tổ chức %s.", upperFirst(day), w.atPlace(), cluster, occasion(title))
	} else {
		w.say("%s held %s on %s.", cluster, the(title), day)
	}
	w.attended()
	if len(m.Guests) > 0 {
		var guests []string
		for _, g := range m.Guests {
			guests = append(guests, addressed(g.Person.String()))
		}
		w.say("%s", w.in(lang.Text{"Tới dự Hội nghị có %s.", "Also present: %s."}, w.names(guests)))
	}
	for _, t := range m.Titles {
		names := meeting.Names(m.Winners(t))
		if r := m.LastRound(t); len(names) > 0 {
			said := w.elected(r, names)
			if w.vietnamese() {
				said = w.acting().in(lang.Text{"Hội nghị %s", "%s"}, lowerFirst(said))
			}
			w.say("%s%s", w.about(r), said)
		}
	}
	for _, d := range m.Decisions {
		if r := m.Round(d.Round); d.Struck == "" && !w.procedural(d) && (r == nil || r.Title == "" && r.Carried()) {
			w.note(reported.Replace(DecisionText(m, d)))
		}
	}
	d := w.document(w.in(lang.Text{"tin-ngan", "news"}), name.Normalize(m.Info.Title))
	d.Letterhead = Letterhead{}
	d.Name = w.in(lang.Text{"Tin ngắn", "News item"})
	return []Document{d}
}

// reported is a resolution as news tell it.
var reported = strings.NewReplacer("RESOLVED: That ", "The meeting resolved that ", "RESOLVED:\n",
	"The meeting resolved:\n")
