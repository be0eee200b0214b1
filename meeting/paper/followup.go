package paper

import (
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// FollowUps gives the list by which the cluster follows up what it was told to do and what it pledged, what is open
// first (Danh mục theo dõi thực hiện ý kiến chỉ đạo, giao ước), where there is anything. Its form is custom, not
// regulation.
func FollowUps(m *meeting.Meeting) []Document {
	all := m.FollowUps()
	if len(all) == 0 {
		return nil
	}
	w := writerOf(m)
	t := Table{Columns: []Column{
		{Title: w.in(numberColumn), Width: 3, Align: Center},
		{Title: w.in(lang.Text{"Nội dung", "Action"}), Width: 20},
		{Title: w.in(lang.Text{"Người giao, nguồn", "Source"}), Width: 14},
		{Title: w.in(whoColumn), Width: 9},
		{Title: w.in(lang.Text{"Thời hạn", "Due"}), Width: 6, Align: Center},
		{Title: w.in(lang.Text{"Trạng thái", "State"}), Width: 6, Align: Center},
	}}
	for i, d := range all {
		t.Rows = append(t.Rows, []string{
			strconv.Itoa(i + 1), upperFirst(clause(name.NormalizeText(d.Text))), w.source(d), upperFirst(w.owner(d)),
			w.due(d.Due), upperFirst(w.in(stateOf(d))),
		})
	}
	w.add(t.filled())
	d := w.document(w.in(lang.Text{"theo-doi-y-kien-chi-dao", "action-list"}), w.phrase("names.follow-ups"))
	d.Subject = w.subject()
	d.Signatures = []Signature{w.secretarySignature(), w.headSignature()}
	if name.Equal(d.Signatures[0].Name, d.Signatures[1].Name) && d.Signatures[0].Name != "" { // nobody signs twice
		d.Signatures = d.Signatures[1:]
	}
	d.Landscape = true
	return []Document{d}
}

// owner is who must do it, and who helps.
func (s style) owner(d *meeting.Directive) string {
	owner, with := clause(name.Normalize(d.Owner)), clause(name.Normalize(d.With))
	if with == "" {
		return owner
	}
	return strings.Trim(s.in(lang.Text{"%s; phối hợp: %s", "%s, with %s"}, owner, with), "; ,")
}

// source is who gave it and, where that was not this meeting, which meeting it is from.
func (w *writer) source(d *meeting.Directive) string {
	var parts []string
	if by := clause(name.Normalize(d.By)); by != "" {
		parts = append(parts, by)
	}
	switch {
	case d.Pledge && d.Origin == "":
		parts = append(parts, w.in(lang.Text{"giao ước thi đua năm %d", "pledge for %d"}, w.m.Info.Year+1))
	case d.Pledge:
		parts = append(parts, w.in(lang.Text{"giao ước thi đua", "pledge"}))
	}
	if origin := clause(name.Normalize(d.Origin)); origin != "" {
		parts = append(parts, origin)
	}
	return upperFirst(list(parts))
}

// due is a day as short as a cell has it, or the words it was given in.
func (s style) due(due string) string {
	t, err := time.ParseInLocation(time.DateOnly, due, s.Zone())
	switch {
	case err != nil:
		return clause(name.Normalize(due))
	case s.vietnamese():
		return t.Format("02/01/2006")
	}
	return s.day(t)
}

func stateOf(d *meeting.Directive) lang.Text {
	if d.Done {
		return lang.Text{"đã thực hiện", "done"}
	}
	return lang.Text{"chưa hoàn thành", "open"}
}

// followedUp tells, under the item that went through them, what earlier meetings left to do, who had to do it, and
// whether it is done: one meeting after the other.
func (w *writer) followedUp(item meeting.ID) {
	if item == "" || w.m.ItemAbout(meeting.FollowUp) != item {
		return
	}
	var origins []string
	by := map[string][]*meeting.Directive{}
	for _, d := range w.m.Directives {
		if d.Origin == "" {
			continue
		}
		if by[d.Origin] == nil {
			origins = append(origins, d.Origin)
		}
		by[d.Origin] = append(by[d.Origin], d)
	}
	for _, origin := range origins {
		var lines []string
		done := 0
		for _, d := range by[origin] {
			if d.Done {
				done++
			}
			lines = append(lines, name.Normalize(w.withTask(d))+": "+w.in(stateOf(d)))
		}
		from := clause(name.Normalize(origin))
		w.tell("minutes.followed-up", "số", w.number(len(lines)), "hội nghị", w.either(occasion(from), the(from)),
			"số xong", w.number(done), "số chưa xong", w.number(len(lines)-done))
		w.dashes(lines)
	}
}

// commitments are what this meeting pledges that somebody must keep by some day, under the item about the pledge. Until
// that has begun they are told nowhere, unless units sign without one.
func (w *writer) commitments(item meeting.ID) {
	if w.m.ItemAbout(meeting.Pledging) != item || item == "" && w.m.Signed() == 0 {
		return
	}
	var lines []string
	for _, d := range w.m.Directives {
		if d.Pledge && d.Origin == "" {
			lines = append(lines, w.withTask(d))
		}
	}
	if len(lines) > 0 {
		w.tell("minutes.committed", "năm", strconv.Itoa(w.m.Info.Year+1))
		w.dashes(lines)
	}
}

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
			lines = append(lines, name.NormalizeText(d.Text))
		} else {
			lines = append(lines, w.withTask(d))
		}
	}
	w.dashes(lines)
	if common {
		w.say("%s", w.in(lang.Text{"%s", "Responsible for all of these: %s"}, sentence(upperFirst(w.task(group[0])))))
	}
}

// withTask is what must be done, with who must do it and by when. It may lead to a list.
func (s style) withTask(d *meeting.Directive) string {
	said, list, more := strings.Cut(name.NormalizeText(d.Text), "\n")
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

// Pledge gives the pledge for the coming year (Bản giao ước thi đua) with a place for every unit to sign, where its
// text is known. Its form is custom, not regulation: the text, then the units, then the chair and
// the leader who attends.
func Pledge(m *meeting.Meeting) []Document {
	if name.Normalize(m.Info.Pledge) == "" {
		return nil
	}
	w := writerOf(m)
	w.note(m.Info.Pledge)
	w.cells()
	d := w.document(w.in(lang.Text{"ban-giao-uoc-thi-dua", "pledge"}), w.phrase("names.pledge"))
	d.Letterhead.PlaceDate = w.placeDate(w.day(held(m)))
	d.Subject = w.yearly(m.Info.Year + 1)
	d.Signatures = append(w.witness(), w.chairSignatures()...)
	return []Document{d}
}

// cells are the units' places, some to a row: a table a row, so that each unit's name heads its own place and never
// parts from it.
func (w *writer) cells() {
	const most, tall = 3, 5
	caption := w.phrase("signatures.units")
	units := w.m.Signatories()
	for rows := (len(units) + most - 1) / most; rows > 0; rows-- {
		across := (len(units) + rows - 1) / rows // dealt out evenly: no unit has a row for itself
		t := Table{Caption: caption, Rows: [][]string{make([]string, across)}, Tall: tall}
		for _, u := range units[:across] {
			t.Columns = append(t.Columns, Column{Title: w.bracketing(u, u.Name, pledger(u)), Width: 1, Align: Center})
		}
		w.add(t)
		units, caption = units[across:], ""
	}
}

// witness is the signature of the leader who attends, if one does: the first of the guests in protocol order.
func (w *writer) witness() []Signature {
	if len(w.m.Guests) == 0 {
		return nil
	}
	return []Signature{w.signature("signatures.witness", meeting.Officer{Person: w.m.Guests[0].Person})}
}

// pledger is who has signed for a unit or, until then, who is to; nobody for one that stays away, or is a person and heads her place.
func pledger(u *meeting.Unit) []string {
	switch who := u.Attendee(); {
	case u.Signed && u.SignedBy != who.Called() && u.SignedBy != "":
		return []string{u.SignedBy}
	case !u.Signed && (u.Status == meeting.Excused || u.Status == meeting.Absent), who.Name == "", name.Equal(who.Name, u.Name):
		return nil
	default:
		return []string{who.Called()}
	}
}

// pledge says who signed the pledge for the coming year and who has not, under the item that is about it.
func (w *writer) pledge(item meeting.ID) {
	if w.m.Signed() == 0 || w.m.ItemAbout(meeting.Pledging) != item {
		return
	}
	var signed, missing []string
	for _, u := range w.m.Signatories() {
		switch {
		case !u.Signed:
			missing = append(missing, u.Name)
		case u.SignedBy == u.Attendee().Called() || u.SignedBy == "":
			signed = append(signed, u.Name)
		default:
			signed = append(signed, w.in(lang.Text{"%s (%s ký)", "%s (by %s)"}, u.Name, u.SignedBy))
		}
	}
	w.tell("minutes.signed", "số", w.number(len(signed)), "tổng số", w.number(len(signed)+len(missing)),
		"năm", strconv.Itoa(w.m.Info.Year+1), "đơn vị", w.names(signed))
	if len(missing) > 0 {
		w.tell("minutes.unsigned", "đơn vị", w.names(missing))
	}
}
