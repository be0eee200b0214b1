package paper

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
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
	v := r.Verdict
	switch {
	case d.Whole && d.Struck == "":
		return w.about(r) + w.outright(w.m.Title(r.Title))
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
	said := upperFirst(w.nobody(last))
	if len(names) > 0 {
		said = w.elected(last, names)
	}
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
	text, list, more := strings.Cut(name.CleanText(text), "\n")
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
		return w.in(lang.Text{"Công bố Quyết định cử %s, %s.", "The appointment of %s and %s was announced."}, info.Head, info.Deputy)
	}
	date := strings.TrimPrefix(h.Date, "ngày ")
	if w.vietnamese() && clause(h.Number+date+h.Signer) == "" {
		return w.announced(h)
	}
	heads := []string{w.becomes(h.Head, info.Head)}
	for _, p := range h.Deputies {
		heads = append(heads, w.becomes(p, info.Deputy))
	}
	said := w.phrase("minutes.heads", "số", orGap(h.Number), "ngày", orGap(date), "cơ quan", orGap(h.Signer), "danh sách", list(heads), "năm", strconv.Itoa(h.Year))
	if w.vietnamese() {
		return said
	}
	var known []string
	for _, s := range [][2]string{{"", h.Signer}, {"decision ", h.Number}, {"", date}} {
		if said := name.Clean(s[1]); said != "" {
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
	w.say("%s%s", number, text)
	w.note(list)
	w.note(strings.TrimSpace(task))
}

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
	if slices.ContainsFunc(w.m.Decisions, func(d *meeting.Decision) bool { return d.Number > 0 }) {
		w.part("minutes.decisions")
		w.numberedDecisions()
	}
}

func (w *writer) numberedDecisions() {
	for _, d := range w.m.Decisions {
		if d.Number > 0 {
			w.decision(strconv.Itoa(d.Number)+". ", d)
		}
	}
}

func (s style) struck(d *meeting.Decision) string {
	number, replaced := strings.CutPrefix(d.Struck, meeting.Superseded+" ")
	switch {
	case d.Struck == "":
		return ""
	case d.Struck == meeting.Superseded:
		return s.in(lang.Text{" (Không còn hiệu lực, đã được công bố lại.)", " (Void: announced anew.)"})
	case replaced:
		return s.in(lang.Text{" (Không còn hiệu lực, được thay bằng mục %s.)", " (Void: replaced by decision %s.)"}, number)
	case reason(d.Struck) == "":
		return s.in(lang.Text{" (Không còn hiệu lực.)", " (Void.)"})
	}
	return s.in(lang.Text{" (Không còn hiệu lực. Lý do: %s.)", " (Void: %s.)"}, reason(d.Struck))
}

// becomes says who takes which post: "ông Bạch Quốc An, Vụ trưởng Vụ Pháp luật quốc tế, làm Trưởng Cụm".
func (s style) becomes(p meeting.Person, post string) string {
	who := addressed(p.String())
	if p.Name != "" && p.Office != "" {
		return s.in(lang.Text{"%s, làm %s", "%s, as %s"}, who, post)
	}
	return s.in(lang.Text{"%s làm %s", "%s as %s"}, who, post)
}
