package paper

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
)

// inParts tells of a motion that has clauses, or of several in one vote: each stands on a line of its own, and the vote behind them. It
// reports whether the motion is such a one.
func (w *writer) inParts(r *meeting.Round) bool {
	lead, parts := r.Lines()
	switch {
	case len(parts) == 0, w.narrates() && r.State == meeting.Dropped:
		return false
	case r.Division.Out != "": // the others are told at their vote
		w.say("%s", w.leaving(r))
		return true
	}
	movers := w.movers(r)
	if w.narrates() {
		movers = ""
	}
	for i, s := range r.Together {
		by := clause(w.movers(&meeting.Round{Motion: s.Motion}))
		if w.narrates() {
			by = strings.NewReplacer("Proposed ", "moved by ", "seconded ", "seconded by ", "Seconded ", "seconded by ").
				Replace(by)
		}
		if by != "" {
			parts[i] = clause(parts[i]) + " (" + lowerFirst(by) + ")"
		}
	}
	opening := w.putting(r, resolved(r))
	if amendments := w.m.AmendmentsTo(r); len(amendments) > 0 {
		was, clauses := meeting.Clauses(r.AsMoved)
		w.setOut(w.putting(r, false), was, clauses)
		w.say("%s", movers)
		w.amending(amendments)
		if movers = ""; w.vietnamese() || w.narrates() {
			opening = w.in(lang.Text{"Nội dung đưa ra biểu quyết:", "The motion then read:"})
		}
	}
	w.setOut(opening, lead, parts)
	switch {
	case left(r):
		w.say("%s %s", movers, w.leaving(r))
	case w.vietnamese():
		put := w.acting().in(lang.Text{"Lúc %s, Hội nghị %s về nội dung trên.", "At %s, %s."}, w.clock(w.put(r)),
			methodWords(r.Method))
		w.division(r, movers+" "+put)
	case w.narrates() && len(r.Together) > 0:
		w.poll(r, "", "The consent agenda was")
	case w.narrates():
		w.poll(r, "", "The motion was")
	default:
		w.poll(r, movers, "")
	}
	return true
}

// putting are the words that lead to such a motion.
func (w *writer) putting(r *meeting.Round, resolved bool) string {
	together, word := len(r.Together) > 0, "MOTION"
	if resolved {
		word = "RESOLVED"
	}
	switch {
	case w.narrates() && together:
		return "The following were taken up as a consent agenda:"
	case w.narrates():
		return moving(r, "the following:")
	case together:
		return w.in(lang.Text{"Các nội dung đưa ra Hội nghị để biểu quyết chung một lần:", word + ", in one vote:"})
	}
	return w.in(lang.Text{"Nội dung đưa ra Hội nghị:", word + ":"})
}

func (w *writer) setOut(opening, lead string, parts []string) {
	w.say("%s %s", opening, upperFirst(lead))
	w.note(strings.Join(parts, "\n"))
}

// listedMotion is a motion of parts that was carried as a decision: a line for each. It is empty for any other, but for several that
// were lost in Vietnamese: in one sentence, all but the first "Thông qua" would read as carried.
func (w *writer) listedMotion(r *meeting.Round) string {
	lead, parts := r.Lines()
	if len(r.Together) > 0 && w.vietnamese() && !passed(r) {
		return "Không thông qua các nội dung biểu quyết chung sau:\n" + strings.Join(parts, "\n")
	}
	if len(parts) == 0 || !resolved(r) {
		return ""
	}
	opening := strings.TrimSpace("RESOLVED: " + upperFirst(lead))
	switch {
	case w.vietnamese() && lead == "": // the word is said once, not again in each line
		return "Thông qua các nội dung sau:\n" + adoptedLine().
			ReplaceAllStringFunc(strings.Join(parts, "\n"), func(s string) string {
				part := adoptedLine().FindStringSubmatch(s)
				return part[1] + upperFirst(part[2])
			})
	case w.vietnamese():
		opening = adopting(true, lead)
	}
	return opening + "\n" + strings.Join(parts, "\n")
}

var adoptedLine = lazy.Regexp(`(?m)^(\S{1,2} )?[Tt]hông qua (.+)`)

// divided says that a motion was, and who asked for it.
func (w *writer) divided(r *meeting.Round) string {
	said := w.acting().in(lang.Text{"Hội nghị biểu quyết riêng từng khoản", "The clauses were voted on separately"})
	if at := slices.IndexFunc(r.Together, func(s *meeting.Submission) bool { return s.ID == r.Division.Out }); at >= 0 {
		out := lang.Text{"Nội dung “%s” được tách ra để biểu quyết riêng", "“%s” was taken out for a separate vote"}
		if w.narrates() {
			out[lang.English] = "“%s” was removed from the consent agenda"
		}
		said = w.in(out, clause(r.Together[at].Question))
	}
	if by := clause(r.Division.By); by != "" {
		said += w.in(lang.Text{" theo đề nghị của %s", " at the request of %s"}, by)
	}
	return said + "."
}

// unput names the motions that were handed in for an item, and never put.
func (w *writer) unput(it *meeting.Item) {
	if it == nil || w.m.Phase() != meeting.Ended {
		return
	}
	for _, s := range w.m.Waiting(it) {
		w.say("%s", w.in(lang.Text{"Chưa đưa ra biểu quyết: “%s”.", "Not put to the vote: “%s”."}, clause(s.Question)))
	}
}

// notice gives the motions that were handed in, below the agenda: members are to read them before they come.
func (w *writer) notice() {
	for _, it := range w.m.Items {
		for _, s := range it.Submissions {
			lead, clauses := meeting.Clauses(s.Question)
			if len(clauses) == 0 {
				lead = sentence(lead)
			}
			w.label(w.in(lang.Text{"Biểu quyết ở nội dung %s", "Motion under item %s"}, it.Number), upperFirst(lead))
			w.note(strings.Join(clauses, "\n"))
			w.say("%s", w.movers(&meeting.Round{Motion: s.Motion}))
		}
	}
}
