package paper

import (
	"fmt"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// members names who came, who sent apologies, and who did neither: persons with their offices.
func (w *writer) members() {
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
	if present := by[meeting.Present]; w.words.Persons && len(present) > mostListed {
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
	}{{meeting.Excused, excused}, {meeting.Absent, lang.Text{"Vắng không lý do", "Absent"}}} {
		if len(by[away.status]) > 0 {
			w.people(w.in(away.label), by[away.status])
		}
	}
}

// mostListed is how many persons the minutes name: of a congress they are on the sheet that they signed.
const mostListed = 50

// presentLabel leads to those who came, with how many they are of how many.
func (w *writer) presentLabel() string {
	if w.vietnamese() {
		came := w.number(w.m.Came())
		if w.m.Counted(meeting.Unmarked) == len(w.m.Units) { // to be filled in by hand
			came = gap
		}
		return w.in(lang.Text{"Có mặt %s trên %s đơn vị", "Present, %s of %s member(s)"}, came, w.number(len(w.m.Units)))
	}
	sums := w.sums()
	if w.words.Persons && !w.American() {
		sums += fmt.Sprintf("; quorum %d", w.m.Quorum().Needed)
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
	if w.vietnamese() {
		if away {
			return upperFirst(u.Sent().String())
		}
		return bracketing(upperFirst(u.Attendee().String()), w.remarks(u))
	}
	if away {
		return u.Name
	}
	var about []string
	who := u.Attendee()
	who.Office = post(who, u.Name)
	if name.Equal(who.Name, u.Name) {
		who.Name = ""
	}
	if !who.IsZero() {
		about = append(about, who.String())
	}
	return bracketing(u.Name, append(about, w.remarks(u)...))
}

// bracketing puts what is said of somebody behind the name.
func bracketing(who string, about []string) string {
	if len(about) == 0 {
		return who
	}
	return who + " (" + strings.Join(about, "; ") + ")"
}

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
	if !w.words.Persons || !opened && (len(all) == 0 || len(others) > 0) {
		w.people(called, w.named(role))
	}
}
