package paper

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// attendance is who was invited and who came, as the form has it.
func (w *writer) attendance() {
	w.part("minutes.attendance")
	w.guests()
	if w.words.Persons || w.aloud || len(w.m.Units) > mostRows {
		w.members()
	} else {
		w.field("minutes.members", w.atRollCall().sums())
		w.add(w.units())
	}
	if !w.short() {
		w.quorum()
	}
}

// mostRows is how many units stand in a table; more are running text.
const mostRows = 20

func (w *writer) guests() {
	var names []string
	for _, g := range w.m.Guests {
		names = append(names, w.either(upperFirst(g.Person.String()), g.Person.String()))
	}
	if len(names) > 0 {
		w.people(w.phrase("minutes.guests"), names)
	}
}

// unnamed reports whether those of a status are only counted: who stayed away, where the body wants it so.
func (w *writer) unnamed(s meeting.Status) bool {
	return w.words.AbsentUnnamed && (s == meeting.Excused || s == meeting.Absent)
}

// short reports whether the minutes tell only what was concluded, and who has to do what: of a meeting of persons that elects nobody
// and, but for those of a staff (họp giao ban), votes on nothing.
func (w *writer) short() bool {
	return w.words.Persons && w.vietnamese() && len(w.m.Titles) == 0 && (w.words.Concludes() || len(w.m.Rounds) == 0)
}

// sums says how many were invited, came and stayed away.
func (w *writer) sums() string {
	all, came := w.number(len(w.m.Units)), w.number(w.m.Came())
	excused, absent := w.number(w.m.Counted(meeting.Excused)), w.number(w.m.Counted(meeting.Absent))
	switch unmarked := w.m.Counted(meeting.Unmarked); unmarked {
	case len(w.m.Units):
		return w.phrase("minutes.sums-planned", "tổng số", all)
	case 0:
		return w.phrase("minutes.sums", "tổng số", all, "có mặt", came, "có lý do", excused, "không lý do", absent)
	default:
		return w.phrase("minutes.sums-unmarked", "tổng số", all, "chưa điểm danh", w.number(unmarked), "có mặt", came,
			"có lý do", excused, "không lý do", absent)
	}
}

func (w *writer) units() Table {
	t := Table{Columns: []Column{
		{Title: "STT", Width: 3, Align: Center},
		{Title: w.in(unitColumn), Width: 10},
		{Title: "Người dự họp", Width: 11},
		{Title: "Điểm danh", Width: 6},
		{Title: "Ghi chú", Width: 7},
	}}
	byHand := w.m.Counted(meeting.Unmarked) == len(w.m.Units)
	for _, u := range w.m.Units {
		status := statusWords[u.Status]
		if u.Status == meeting.Unmarked && !byHand {
			status = "Chưa điểm danh"
		}
		if !w.unnamed(u.Status) {
			t.Rows = append(t.Rows, []string{
				strconv.Itoa(len(t.Rows) + 1), u.Name, w.attendee(u), status,
				upperFirst(strings.Join(w.remarks(u), "; ")),
			})
		}
	}
	if byHand {
		return t
	}
	return t.filled()
}

var statusWords = map[meeting.Status]string{
	meeting.Unmarked: "",
	meeting.Present:  "Có mặt",
	meeting.Left:     "Có mặt",
	meeting.Excused:  "Vắng có lý do",
	meeting.Absent:   "Vắng không lý do",
}

// attendee is who sits for the unit; nobody where the unit stayed away.
func (w *writer) attendee(u *meeting.Unit) string {
	if u.Status == meeting.Excused || u.Status == meeting.Absent {
		return ""
	}
	return upperFirst(u.Attendee().String())
}

// remarks are what is out of the ordinary about a unit that came.
func (w *writer) remarks(u *meeting.Unit) []string {
	moves, out := stay(u), w.passage(u.Joined)
	if len(moves) > 0 && !u.Substitute.IsZero() {
		s := w.in(lang.Text{"được ủy quyền", "substitute"})
		switch sent := addressed(u.Sent().Called()); {
		case w.words.Persons:
			s = w.either("dự thay "+sent, s)
		case u.Representative.Name != "":
			s = w.in(lang.Text{"dự thay %s, được ủy quyền", "for %s"}, sent)
		}
		if u.Authority != "" {
			s += w.in(lang.Text{" theo %s", ", by %s"}, w.authority(u.Authority))
		}
		out = append(out, s)
	}
	called, before := w.rollCalled(), meeting.Unmarked
	for _, mv := range moves {
		switch {
		case u.Joined != nil && mv.At.Equal(u.Joined.At), u.Resigned != nil && mv.At.Equal(u.Resigned.At): // which is said
		case mv.Status == meeting.Left:
			out = append(out, w.in(lang.Text{"ra về lúc %s", "left at %s"}, w.clock(mv.At)))
		case mv.Status == meeting.Present && before == meeting.Left:
			out = append(out, w.in(lang.Text{"trở lại lúc %s", "returned at %s"}, w.clock(mv.At)))
		case mv.Status == meeting.Present && mv.At.After(called):
			out = append(out, w.in(lang.Text{"đến lúc %s", "joined at %s"}, w.clock(mv.At)))
		}
		before = mv.Status
	}
	return append(out, w.passage(u.Resigned)...)
}

// stay is the unit's Stay as minutes tell it: who leaves and is back within a minute was marked by mistake.
func stay(u *meeting.Unit) []meeting.Move {
	var out []meeting.Move
	for _, mv := range u.Stay() {
		if last := len(out) - 1; last > 0 && mv.Status == meeting.Present && out[last].Status == meeting.Left && mv.At.Sub(out[last].At) < time.Minute {
			out = out[:last]
			continue
		}
		out = append(out, mv)
	}
	return out
}

// authority is the paper by which a substitute is authorised. Where only its number was typed, as the field asks for, it
// is named, and its date written as papers do; words of the office's own stay as they are.
func (s style) authority(typed string) string {
	typed = clause(typed)
	number := numberOnly().FindStringSubmatch(typed)
	switch {
	case number == nil:
		return typed
	case !s.vietnamese():
		return "letter of authority " + typed
	}
	said := "Giấy ủy quyền số " + number[1]
	if day, err := time.ParseInLocation("2/1/2006", number[2], s.Zone()); err == nil {
		said += " " + s.day(day)
	} else if number[2] != "" {
		said += " ngày " + number[2]
	}
	return said
}

// numberOnly is the number of a paper, which has a digit in it, and perhaps its date.
var numberOnly = lazy.Regexp(`^(?:(?i:số)[\s:]*)?([^\s,]*\d[^\s,]*)(?:,?\s+(?i:ngày)\s+(\S.*))?$`)

// roll names who came, who sent apologies, and who did neither: persons with their offices.
func (w *writer) roll() {
	by := map[meeting.Status][]string{}
	for _, u := range w.chairsFirst() {
		status := u.Status
		if status == meeting.Left {
			status = meeting.Present
		}
		by[status] = append(by[status], w.member(u))
	}
	if len(by[meeting.Present]) == 0 && w.m.Counted(meeting.Unmarked) == 0 {
		by[meeting.Present] = []string{w.in(lang.Text{"không có ai", "none"})}
	}
	if present := by[meeting.Present]; w.aloud {
		w.say("%s.", strings.NewReplacer(" (", ": ", ")", "").Replace(w.presentLabel()))
	} else if w.congress() && w.m.Came() > 0 {
		w.label(w.presentLabel(), "có danh sách kèm theo.")
	} else if w.words.Persons && len(present) > mostListed {
		w.label(w.presentLabel(), w.in(lang.Text{"có danh sách ký tên kèm theo.", "see the attendance sheet."}))
	} else {
		w.people(w.presentLabel(), present)
	}
	excused := lang.Text{"Vắng có lý do", "Apologies"}
	if w.American() {
		excused[lang.English] = "Excused"
	}
	for _, away := range []struct {
		status meeting.Status
		label  lang.Text
	}{{meeting.Excused, excused}, {meeting.Absent, lang.Text{"Vắng không lý do", "Absent"}}, {
		meeting.Unmarked, uncalled,
	}} {
		switch names := by[away.status]; {
		case len(names) == 0, away.status == meeting.Unmarked && len(names) == len(w.m.Units):
		case w.unnamed(away.status), w.aloud && len(names) > mostLines,
			away.status == meeting.Unmarked && len(names) > mostListed:
			w.label(w.in(away.label), w.in(lang.Text{"%s đơn vị.", "%s member(s)."}, w.number(len(names))))
		default:
			w.people(w.in(away.label), names)
		}
	}
}

var uncalled = lang.Text{"Chưa điểm danh", "Not marked"}

// mostListed is how many persons the minutes name: of a congress they are on the sheet that they signed.
const mostListed = 50

// presentLabel leads to those who came, with how many they are of how many.
func (w *writer) presentLabel() string {
	if w.vietnamese() {
		came := w.number(w.m.Came())
		if w.m.Counted(meeting.Unmarked) == len(w.m.Units) { // to be filled in by hand
			came = gap
		}
		return w.in(lang.Text{"Có mặt %s trên %s đơn vị", "Present, %s of %s member(s)"}, came,
			w.number(len(w.m.Units)))
	}
	sums := w.sums()
	if w.words.Persons && !w.American() {
		sums += fmt.Sprintf("; quorum %d", w.calledQuorum().Needed)
	}
	return w.phrase("minutes.members") + " (" + sums + ")"
}

// chairsFirst are the members in their order; among persons those who chair come first.
func (w *writer) chairsFirst() []*meeting.Unit {
	if !w.words.Persons {
		return w.m.Units
	}
	chairs := w.m.With(meeting.Chair)
	var first, others []*meeting.Unit
	for _, u := range w.m.Units {
		if who := u.Attendee().Name; slices.ContainsFunc(chairs, func(o meeting.Officer) bool { return o.Person.Name != "" && name.Equal(o.Person.Name, who) }) {
			first = append(first, u)
		} else {
			others = append(others, u)
		}
	}
	return append(first, others...)
}

// member is a member with who came for it where that is another, and what was out of the ordinary. A person has her office
// behind her name.
func (w *writer) member(u *meeting.Unit) string {
	away := u.Status != meeting.Present && u.Status != meeting.Left
	if w.vietnamese() && w.words.Persons {
		if away {
			return w.bracketing(u, upperFirst(u.Sent().String()), w.remarks(u))
		}
		return w.bracketing(u, upperFirst(u.Attendee().String()), w.remarks(u))
	}
	if away {
		return w.bracketing(u, u.Name, w.remarks(u))
	}
	var about []string
	who := u.Attendee()
	if who.Office = post(who, u.Name); name.Tells(u.Name, who.Office) {
		who.Office = ""
	}
	if name.Equal(who.Name, u.Name) {
		who.Name = ""
	}
	if !who.IsZero() {
		about = append(about, who.String())
	}
	return w.bracketing(u, u.Name, append(about, w.remarks(u)...))
}

// bracketing puts what is said of somebody behind the name, in one bracket with what tells two persons of one name apart.
func (w *writer) bracketing(u *meeting.Unit, who string, about []string) string {
	if len(about) == 0 {
		return who
	}
	told := name.Tells(u.Name, u.Representative.Office) || numberedApart().MatchString(u.Name)
	if told && w.words.Persons && strings.HasSuffix(who, u.Name) {
		return strings.TrimSuffix(who, ")") + "; " + strings.Join(about, "; ") + ")"
	}
	return who + " (" + strings.Join(about, "; ") + ")"
}

var numberedApart = lazy.Regexp(` \(\d\d?\)$`)

// ran says who had a role. Among persons it is not said again of who is named with that office, or by it, nor who chaired where an
// American meeting's first sentence has it.
func (w *writer) ran(key string, role meeting.Role) {
	called, all := w.phrase(key), w.m.With(role)
	others := slices.DeleteFunc(slices.Clone(all), func(o meeting.Officer) bool {
		return slices.ContainsFunc(w.m.Units, func(u *meeting.Unit) bool {
			who := u.Attendee()
			return name.Equal(who.Name, o.Person.Name) && (name.Equal(who.Office, called) || name.Equal(who.Name, called))
		})
	})
	opened := role == meeting.Chair && w.American() && !w.m.Began().IsZero()
	if !w.words.Persons || !opened && (len(all) == 0 || len(others) > 0 || w.aloud) { // aloud, members are only counted
		w.people(called, w.named(role))
	}
}

// rollCalled is when the roll had been called; who comes later is late. While it has not, that is the distant future.
func (w *writer) rollCalled() time.Time {
	if called := w.m.RollCalled(); !called.IsZero() {
		return called
	}
	return time.Unix(1<<40, 0)
}

// quorum says how many must come, and how the number present went from the roll call on: votes are counted on it.
func (w *writer) quorum() {
	q := w.calledQuorum()
	s := w.phrase("minutes.quorum", "tỷ lệ", w.quorumWords(w.m.QuorumRuleAt(w.rollCalled())),
		"số cần", w.number(q.Needed), "tổng số", w.number(q.Members))
	if w.m.Phase() != meeting.Planned {
		s += " " + w.phrase("minutes.came", "số", w.number(q.Present)) + w.quorumTurns(!w.aloud)
	}
	w.say("%s", s)
}

// quorate says whether there was a quorum where nothing else does: British minutes give its number beside who came, and the item
// about the roll call says it. When it was lost or reached later is always said.
func (w *writer) quorate() {
	if w.m.Phase() == meeting.Planned {
		return
	}
	said := ""
	switch {
	case w.m.ItemAbout(meeting.RollCall) != "":
	case !w.calledQuorum().Met:
		said = "There was no quorum."
	case w.American():
		said = "A quorum was present."
	}
	w.say("%s%s", said, w.quorumTurns(false))
}

// rollCall gives the result of the roll call under its item.
func (w *writer) rollCall(item meeting.ID) {
	if item == "" || w.short() || w.m.ItemAbout(meeting.RollCall) != item || w.m.Item(item).Spans[0].To.IsZero() {
		return
	}
	enough, q := "minutes.not-enough", w.calledQuorum()
	if q.Met {
		enough = "minutes.enough"
	}
	w.tell(enough, "số", w.number(q.Present), "tổng số", w.number(q.Members))
}

// headCount is how many units are present from a time on.
type headCount struct {
	at      time.Time
	present int
	met     bool // the quorum as it was then; not known of the first

	came, went []string // who did at that time
}

// presence gives the count at the roll call, which is of those who had come by then, whoever left before it was over; and each
// later one, at which somebody came or went or the quorum changed.
func (w *writer) presence() []headCount {
	type move struct {
		at    time.Time
		delta int
		who   string
	}
	out := []headCount{{at: w.rollCalled()}}
	var moves []move
	for _, u := range w.m.Units {
		here := 0
		for i, mv := range stay(u) {
			now := 0
			if mv.Status == meeting.Present {
				now = 1
			}
			if i == 0 && !mv.At.After(out[0].at) {
				out[0].present += now
			} else {
				moves = append(moves, move{mv.At, now - here, u.Name})
			}
			here = now
		}
		for _, c := range []*meeting.Membership{u.Joined, u.Resigned} {
			if c != nil && c.At.After(out[0].at) {
				moves = append(moves, move{at: c.At})
			}
		}
	}
	for _, c := range w.m.QuorumChanges {
		if c.At.After(out[0].at) {
			moves = append(moves, move{at: c.At})
		}
	}
	slices.SortStableFunc(moves, func(a, b move) int { return a.at.Compare(b.at) })
	for i, mv := range moves {
		if last := out[len(out)-1]; len(out) == 1 || w.moment(mv.at) != w.moment(last.at) {
			out = append(out, headCount{at: mv.at, present: last.present})
		}
		last := &out[len(out)-1]
		if mv.delta > 0 {
			last.came = append(last.came, mv.who)
		} else if mv.delta < 0 {
			last.went = append(last.went, mv.who)
		}
		if last.present += mv.delta; i+1 == len(moves) || w.moment(moves[i+1].at) != w.moment(mv.at) {
			last.met = w.m.QuorumAt(mv.at, "").MetBy(last.present)
		}
	}
	return out
}
