package paper

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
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
		lines = append(lines, w.nominee(n, w.proposer(t, n)))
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
func (w *writer) proposer(t *meeting.Title, n *meeting.Nominee) string {
	switch who := clause(n.By); {
	case who == "":
		return ""
	case name.Equal(who, w.m.NomineeName(n)) && t.Office != meeting.Award:
		return w.in(lang.Text{"tự ứng cử", "self-nominated"})
	case name.Equal(who, w.m.NomineeName(n)):
		return w.in(lang.Text{"tự đăng ký", "self-nominated"})
	case oneself().MatchString(who):
		return lowerFirst(who)
	default:
		return w.in(lang.Text{"%s đề cử", "nominated by %s"}, who)
	}
}

// oneself begins what is said of somebody who came forward: "tự ứng cử", "self-nominated".
var oneself = lazy.Regexp(`^(?i:tự |self\b)`)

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
	comrades    = lang.Text{"đồng chí", "candidate(s)"}
	collectives = lang.Text{"tập thể", "candidate(s)"}
	both        = lang.Text{"tập thể, cá nhân", "candidate(s)"}
)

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
	switch who := t.Recipients(); {
	case s.congress() && s.words.Persons && t.Office != meeting.Award:
		return comrades
	case who == meeting.Individuals:
		return persons
	case members == all && !s.words.Persons:
		return units
	case who == meeting.Collectives:
		return collectives
	case s.words.Persons && (t.Office != meeting.Award || members == all), members == 0 && !s.words.Persons:
		return persons
	}
	return both
}

// toldAsList is how many of the changes of a list of nominees are told where the list is: up to its being reopened, or to the first
// under an item that began after that. A list that has no item of its own is told at its vote, as it stood then.
func (w *writer) toldAsList(t *meeting.Title) int {
	listedIn, vote := w.m.Item(w.nominatedIn(t)), w.firstRound(t)
	later := slices.IndexFunc(t.Course, func(c meeting.ListChange) bool {
		if since := vote != nil && c.At.After(vote.Opened); since || listedIn == nil {
			return since
		}
		_, reopened := c.Body.(meeting.NominationsReopened)
		it := w.m.Item(c.Item)
		return reopened || it != nil && it.Spans[0].From.After(listedIn.Spans[0].From)
	})
	if later < 0 {
		return len(t.Course)
	}
	return later
}

// listChangeApart reports whether a change is told under its item, not with the list. Where the list is told at the vote, that is what was
// said of a nominee under an item before.
func (w *writer) listChangeApart(t *meeting.Title, at int) bool {
	if at >= w.toldAsList(t) {
		return true
	}
	c, vote := t.Course[at], w.firstRound(t)
	_, ruled := c.Body.(meeting.NomineeRuled)
	return ruled && w.nominatedIn(t) == "" && c.Item != "" && (vote == nil || vote.Item != c.Item)
}

// listed is a list of nominees after some of its changes, as it was set right since, and whether it was closed.
func listed(t *meeting.Title, course []meeting.ListChange) (list []*meeting.Nominee, closed bool) {
	find := func(list []*meeting.Nominee, id meeting.ID) *meeting.Nominee {
		return list[slices.IndexFunc(list, func(n *meeting.Nominee) bool { return n.ID == id })]
	}
	for _, c := range course {
		switch b := c.Body.(type) {
		case meeting.Nominated:
			n := *find(t.Nominees, b.ID)
			n.Standing = meeting.Eligible
			list = append(list, &n)
		case meeting.NomineeRuled:
			n := find(list, b.Nominee)
			n.Standing, n.Reason = b.Standing, b.Reason
		case meeting.NominationsClosed:
			closed = true
		case meeting.NominationsReopened:
			closed = false
		}
	}
	return list, closed
}

// standing is how many of a list stand.
func standing(list []*meeting.Nominee) int {
	n := 0
	for _, x := range list {
		if x.Standing == meeting.Eligible {
			n++
		}
	}
	return n
}

// listChanges are those that are told under the item in which they happened.
func (w *writer) listChanges(item meeting.ID) []happening {
	var all []happening
	for _, t := range w.m.Titles {
		if t.From != "" {
			continue
		}
		for i := range t.Course {
			if t.Course[i].Item == item && w.listChangeApart(t, i) {
				all = append(all, happening{t.Course[i].At, func() { w.listChange(t, i) }})
			}
		}
	}
	return all
}

func (w *writer) listChange(t *meeting.Title, at int) {
	list, _ := listed(t, t.Course[:at+1])
	said := ""
	switch b := t.Course[at].Body.(type) {
	case meeting.Nominated:
		n := list[len(list)-1]
		said = w.in(lang.Text{"giới thiệu thêm %s", "%s was also nominated"}, w.nominee(n, w.proposer(t, n)))
	case meeting.NomineeRuled:
		n := list[slices.IndexFunc(list, func(n *meeting.Nominee) bool { return n.ID == b.Nominee })]
		said = w.nominee(n, "")
		if n.Standing == meeting.Eligible {
			said = w.in(lang.Text{"%s ở lại danh sách", "%s was restored to the list"}, said)
		}
	case meeting.NominationsClosed:
		if held := w.m.DeclaredOn(t); len(held) > 0 && held[0].Opened.Before(t.Course[at].At) {
			return // a new election says who stood: not those of the list who were elected before
		}
		said = w.phrase("minutes.list-closed", "số", w.number(standing(list)), "loại", w.kindOfTitle(t))
	case meeting.NominationsReopened:
		said = w.in(lang.Text{"mở lại danh sách", "nominations were reopened"})
	}
	w.label(t.OnPaper(), sentence(upperFirst(said)))
}

// Register gives the list of who registered for which title, with who was struck out and why (Danh sách đăng ký thi đua),
// where anybody has. Its form is custom, not regulation.
func Register(m *meeting.Meeting) []Document {
	if len(m.Register) == 0 {
		return nil
	}
	w := writerOf(m)
	t := Table{Columns: []Column{
		{Title: w.in(numberColumn), Width: 3, Align: Center},
		{Title: w.namesColumn(registrants(m.Register)), Width: 18},
		{Title: w.in(lang.Text{"Danh hiệu đăng ký", "Entered for"}), Width: 13},
		{Title: w.in(lang.Text{"Kết quả xét", "Result"}), Width: 11},
		{Title: w.in(lang.Text{"Lý do không đủ điều kiện", "Why not eligible"}), Width: 13},
	}}
	for _, title := range m.Titles {
		for _, r := range m.Registrations(title.ID) {
			standing, reason := w.in(lang.Text{"Đủ điều kiện", "Eligible"}), ""
			if r.Struck {
				standing, reason = w.in(lang.Text{"Không đủ điều kiện", "Not eligible"}), upperFirst(clause(name.Normalize(r.Reason)))
			}
			t.Rows = append(t.Rows,
				[]string{strconv.Itoa(len(t.Rows) + 1), m.RegisteredName(r), title.OnPaper(), standing, reason})
		}
	}
	w.add(t.filled())
	for _, title := range m.Titles {
		w.funnel(title)
	}
	w.registeredInAll()
	d := w.document(w.in(lang.Text{"danh-sach-dang-ky-thi-dua", "register"}), w.phrase("names.register"))
	d.Subject = w.yearly(m.Info.Year)
	d.Signatures = []Signature{w.secretarySignature(), w.headSignature()}
	d.Landscape = true
	return []Document{d}
}

// registered tells of a title's register how many registered, how many of them remain, and who was struck out and why:
// before the nominations, under their item. Where there was none it is told before the title's first round.
func (w *writer) registered(t *meeting.Title) {
	w.funnel(t)
	var lines []string
	for _, r := range w.m.Funnel(t.ID).Reasons {
		var names []string
		for _, x := range r.Struck {
			names = append(names, w.m.RegisteredName(x))
		}
		lines = append(lines, upperFirst(clause(name.Normalize(r.Reason)))+": "+list(names))
	}
	w.dashes(lines)
}

// registrants says what kind of thing has registered for any title.
func registrants(lines []*meeting.Registration) lang.Text {
	if slices.ContainsFunc(lines, func(r *meeting.Registration) bool { return r.Name != "" }) {
		return both
	}
	return units
}

// funnel tells how many registered for a title, how many of them were struck out and why, and how many remain.
func (w *writer) funnel(t *meeting.Title) {
	f := w.m.Funnel(t.ID)
	if f.Registered == 0 {
		return
	}
	members := 0
	for _, r := range w.m.Registrations(t.ID) {
		if r.Name == "" {
			members++
		}
	}
	kind := w.kindOf(t, members, f.Registered)
	if f.Struck == 0 {
		w.tell("minutes.registered", "danh hiệu", t.OnPaper(), "số", w.number(f.Registered), "loại", kind)
		return
	}
	w.tell("minutes.registered-struck", "danh hiệu", t.OnPaper(), "số", w.number(f.Registered), "loại", kind,
		"số không đủ", w.number(f.Struck), "lý do", w.struckReasons(f), "số còn lại", w.number(f.Remaining))
}

// registeredInAll tells the register of all titles together, where there is more than one.
func (w *writer) registeredInAll() {
	titles := 0
	for _, t := range w.m.Titles {
		if w.m.Funnel(t.ID).Registered > 0 {
			titles++
		}
	}
	switch f := w.m.WholeFunnel(); {
	case titles <= 1:
	case f.Struck == 0 && w.vietnamese() && w.m.Phrases["minutes.registered-all"] == "":
		w.say("Tính chung %s danh hiệu: có %s lượt đăng ký, đều đủ điều kiện.", w.number(titles),
			w.number(f.Registered))
	default:
		w.tell("minutes.registered-all", "số danh hiệu", w.number(titles), "số", w.number(f.Registered), "số không đủ",
			w.number(f.Struck), "số còn lại", w.number(f.Remaining))
	}
}

// struckReasons lists why registrations were struck out and how many: "chưa đủ hồ sơ: 10; chậm báo cáo: 06". Where all
// were for one reason it stands alone.
func (s style) struckReasons(f meeting.Funnel) string {
	var parts []string
	for _, r := range f.Reasons {
		reason := lowerFirst(clause(name.Normalize(r.Reason)))
		if len(f.Reasons) > 1 {
			reason += ": " + s.number(len(r.Struck))
		}
		parts = append(parts, reason)
	}
	return list(parts)
}
