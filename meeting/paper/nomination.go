package paper

import (
	"regexp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// nominatedIn is the item under which the nominations for a title are told: the one about them or, where the list was closed
// before that had begun, the one that ran then. It is empty where none was about nominations.
func (w *writer) nominatedIn(t *meeting.Title) meeting.ID {
	item := w.m.ItemAbout(meeting.Nomination)
	if item != "" && t.ClosedIn != "" {
		return t.ClosedIn
	}
	return item
}

// nominations tells, under the item they were held in, how many registered for each title and for all of them, and who
// was nominated freely. Where there was no such item they are told before the title's first round.
func (w *writer) nominations(item meeting.ID) {
	for _, t := range w.m.Titles {
		if w.nominatedIn(t) != item || item == "" && w.firstRound(t) != nil {
			continue
		}
		if item != "" || len(t.Nominees) > 0 || w.m.Phase() == meeting.Ended {
			w.registered(t)
		}
		if t.From == "" {
			w.nominees(t)
		}
	}
	if item != "" && w.m.ItemAbout(meeting.Nomination) == item {
		w.registeredInAll()
	}
}

// listed writes a list after the words that lead to it: a line each, but in English in one paragraph while that is short.
func (w *writer) listed(lead string, lines []string) {
	if s := w.names(lines); !w.vietnamese() && len(s) <= longList {
		w.say("%s %s", lead, sentence(s))
		return
	}
	w.say("%s", lead)
	w.dashes(lines)
}

// firstRound is the first round of a title, or nil.
func (w *writer) firstRound(t *meeting.Title) *meeting.Round {
	if all := w.m.RoundsOn(t); len(all) > 0 {
		return all[0]
	}
	return nil
}

// nominees is the list before the vote: who was put forward, by whom, and who does not stand. What came of it under later items is told
// there.
func (w *writer) nominees(t *meeting.Title) {
	list, closed := listed(t, t.Course[:w.toldAsList(t)])
	gone := map[meeting.ID]bool{} // which was told before
	for i, c := range t.Course {
		if b, ok := c.Body.(meeting.NomineeRuled); ok && i < w.toldAsList(t) {
			gone[b.Nominee] = b.Standing != meeting.Eligible && w.listChangeApart(t, i)
		}
	}
	list = slices.DeleteFunc(list, func(n *meeting.Nominee) bool { return gone[n.ID] })
	if len(list) == 0 {
		return
	}
	called := w.either(t.OnPaper(), bare(t.Office != meeting.Award, t.OnPaper()))
	lead := w.phrase("minutes.nominated", "danh hiệu", called, "số", w.number(len(list)), "loại", w.kindOfTitle(t))
	var lines []string
	for _, n := range list {
		lines = append(lines, w.nominee(n, w.proposer(n)))
	}
	w.listed(lead, lines)
	if closed && w.vietnamese() {
		w.tell("minutes.list-closed", "số", w.number(standing(list)), "loại", w.kindOfTitle(t))
	}
}

// unfilled names, under the item of the elections or without one, the offices on which a meeting that is over has not voted.
func (w *writer) unfilled(item meeting.ID) {
	announced := w.m.Heads != nil // then they are not elected
	if w.m.Phase() != meeting.Ended || announced || item != w.m.ItemAbout(meeting.Balloting) {
		return
	}
	var offices []string
	for _, t := range w.m.Titles {
		if t.Office == meeting.Award || w.m.LastRound(t) != nil {
			continue
		}
		why := lang.Text{"%s (chưa bầu xong)", "%s (no election was completed)"}
		if len(w.m.Candidates(t)) == 0 {
			why = lang.Text{"%s (không có ứng cử viên)", "%s (nobody stood)"}
		}
		offices = append(offices, w.in(why, bare(true, t.OnPaper())))
	}
	if len(offices) > 0 {
		w.say("%s", w.in(lang.Text{"Chức danh còn khuyết: %s.", "Not filled: %s."}, w.names(offices)))
	}
}

// proposer says who put a nominee forward, where that is known.
func (w *writer) proposer(n *meeting.Nominee) string {
	switch who := clause(n.By); {
	case who == "":
		return ""
	case name.Equal(who, w.m.NomineeName(n)):
		return w.in(lang.Text{"tự đăng ký", "self-nominated"})
	case oneself.MatchString(who):
		return lowerFirst(who)
	default:
		return w.in(lang.Text{"%s đề cử", "nominated by %s"}, who)
	}
}

// oneself begins what is said of somebody who came forward: "tự ứng cử", "self-nominated".
var oneself = regexp.MustCompile(`^(?i:tự |self\b)`)

// drawn is the list of a title whose candidates are another's winners.
func (w *writer) drawn(t *meeting.Title, method meeting.Method) {
	source := w.m.Title(t.From)
	if source == nil {
		return
	}
	w.tell("minutes.drawn", "cách biểu quyết", act(method), "loại", w.kindOfTitle(t),
		"mục đích", w.purposeOf(source.Office != meeting.Award, source.OnPaper()))
	var lines []string
	for _, n := range t.Nominees {
		if w.standing(n) != "" {
			lines = append(lines, w.nominee(n, ""))
		}
	}
	w.dashes(lines)
}

// nominee names one with what is said of it: who put it forward, and why it does not stand.
func (w *writer) nominee(n *meeting.Nominee, by string) string {
	s, standing := w.m.NomineeName(n), w.standing(n)
	if !w.vietnamese() && by != "" && standing != "" {
		by, standing = by+"; "+standing, ""
	}
	if by != "" {
		s += " (" + by + ")"
	}
	if standing != "" {
		s += w.in(lang.Text{", %s", " (%s)"}, standing)
	}
	return s
}

// standing says why a nominee does not stand; it is empty for one who does.
func (s style) standing(n *meeting.Nominee) string {
	said := lang.Text{"xin rút", "withdrawn"}
	switch n.Standing {
	case meeting.Withdrawn:
	case meeting.Ineligible:
		said = lang.Text{"không đủ điều kiện", "not eligible"}
	default:
		return ""
	}
	if why := reason(n.Reason); why != "" {
		return s.in(lang.Text{"%s (lý do: %s)", "%s: %s"}, said, why)
	}
	return s.in(said)
}

// What nominees are called: units, persons, or both. In English a vote has candidates, whoever they are.
var (
	units       = lang.Text{"đơn vị", "candidate(s)"}
	persons     = lang.Text{"cá nhân", "candidate(s)"}
	collectives = lang.Text{"tập thể", "candidate(s)"}
	both        = lang.Text{"tập thể, cá nhân", "candidate(s)"}
)

// awarded are who may have an award, where its name tells. That of Bằng khen, Giấy khen, Huân chương and others does not.
var awarded = []struct {
	award *regexp.Regexp
	who   lang.Text
}{
	{regexp.MustCompile(`^(?i:danh hiệu )?(?i:chiến s[ĩỹ] (?:thi đua|tiên tiến)|lao động tiên tiến|cá nhân)`), persons},
	{regexp.MustCompile(`^(?i:danh hiệu )?(?i:cờ thi đua|tập thể|đơn vị)`), collectives},
}

// kindOfTitle is what the nominees for a title are called.
func (s style) kindOfTitle(t *meeting.Title) lang.Text {
	members := 0
	for _, n := range t.Nominees {
		if n.Unit != "" {
			members++
		}
	}
	return s.kindOf(t, members, len(t.Nominees))
}

// kindOf is what names are called of which so many are members. Where these are persons, a name that is none may be that of a unit,
// unless somebody is elected to an office.
func (s style) kindOf(t *meeting.Title, members, all int) lang.Text {
	who := both
	for _, a := range awarded {
		if t.Office == meeting.Award && a.award.MatchString(name.Clean(t.OnPaper())) {
			who = a.who
		}
	}
	switch {
	case who == persons:
		return persons
	case members == all && !s.words.Persons:
		return units
	case who == collectives:
		return collectives
	case s.words.Persons && (t.Office != meeting.Award || members == all), members == 0 && !s.words.Persons:
		return persons
	}
	return both
}
