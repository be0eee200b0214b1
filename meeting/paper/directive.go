package paper

import (
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// directives are what this meeting was directed to do, as far as it is to be told here.
func (w *writer) directives(here func(*meeting.Directive) bool) {
	for _, group := range w.directivesBy(here) {
		w.directed(group)
	}
}

// directivesBy are those in groups, each of one person.
func (w *writer) directivesBy(here func(*meeting.Directive) bool) [][]*meeting.Directive {
	var groups [][]*meeting.Directive
	for _, d := range w.m.Directives {
		if !d.Own() || !here(d) {
			continue
		}
		if last := len(groups) - 1; last >= 0 && groups[last][0].By == d.By {
			groups[last] = append(groups[last], d)
		} else {
			groups = append(groups, []*meeting.Directive{d})
		}
	}
	return groups
}

// directed tells the directives of one person: who must do what by when. What all have in common is said once.
func (w *writer) directed(group []*meeting.Directive) {
	if by := clause(group[0].By); by != "" {
		w.tell("minutes.directed-by", "người", addressed(by))
	} else {
		w.tell("minutes.directed")
	}
	common := len(group) > 1
	for _, d := range group {
		common = common && w.task(d) == w.task(group[0])
	}
	var lines []string
	for _, d := range group {
		if common {
			lines = append(lines, name.CleanText(d.Text))
		} else {
			lines = append(lines, w.withTask(d))
		}
	}
	w.dashes(lines)
	if common {
		w.say("%s", w.in(lang.Text{"%s", "For all of these: %s"}, sentence(upperFirst(w.task(group[0])))))
	}
}

// withTask is what must be done, with who must do it and by when. It may lead to a list.
func (s style) withTask(d *meeting.Directive) string {
	said, list, more := strings.Cut(name.CleanText(d.Text), "\n")
	said = clause(said)
	if t := s.task(d); t != "" {
		said += " (" + t + ")"
	}
	if more {
		said += "\n" + list
	}
	return said
}

// task says who must do it and by when: "thực hiện: các đơn vị; thời hạn: ngày 31 tháng 01 năm 2021".
func (s style) task(d *meeting.Directive) string {
	var parts []string
	if owner := clause(d.Owner); owner != "" {
		parts = append(parts, s.in(lang.Text{"thực hiện: %s", "%s"}, owner))
	}
	if with := clause(d.With); with != "" {
		parts = append(parts, s.in(lang.Text{"phối hợp: %s", "with %s"}, with))
	}
	if due, err := time.ParseInLocation(time.DateOnly, d.Due, s.Zone()); err == nil {
		parts = append(parts, s.in(lang.Text{"thời hạn: %s", "by %s"}, s.day(due)))
	} else if words := clause(d.Due); words != "" {
		parts = append(parts, s.in(lang.Text{"thời hạn: %s", "%s"}, words))
	}
	return strings.Join(parts, s.in(lang.Text{"; ", ", "}))
}
