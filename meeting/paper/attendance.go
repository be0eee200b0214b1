package paper

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// attendance is who was invited and who came, as the form has it.
func (w *writer) attendance() {
	w.part("minutes.attendance")
	switch guests := w.m.Guests; len(guests) {
	case 0:
	case 1:
		w.field("minutes.guests", sentence(upperFirst(guests[0].Person.String())))
	default:
		w.field("minutes.guests", "")
		lines := make([]string, len(guests))
		for i, g := range guests {
			lines[i] = g.Person.String()
		}
		w.dashes(lines)
	}
	if w.words.Persons {
		w.members()
	} else {
		w.field("minutes.members", w.sums())
		w.add(w.units())
	}
	if !w.short() {
		w.quorum()
	}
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
		return w.phrase("minutes.sums-unmarked", "tổng số", all, "chưa điểm danh", w.number(unmarked), "có mặt", came, "có lý do", excused, "không lý do", absent)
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
	for i, u := range w.m.Units {
		t.Rows = append(t.Rows, []string{
			strconv.Itoa(i + 1), u.Name, w.attendee(u), statusWords[u.Status], upperFirst(strings.Join(w.remarks(u), "; ")),
		})
	}
	if !slices.ContainsFunc(w.m.Units, func(u *meeting.Unit) bool { return u.Status != meeting.Unmarked }) {
		return t // to be filled in by hand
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
	moves := stay(u)
	if len(moves) == 0 {
		return nil
	}
	var out []string
	if !u.Substitute.IsZero() {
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
		case mv.Status == meeting.Left:
			out = append(out, w.in(lang.Text{"ra về lúc %s", "left at %s"}, w.clock(mv.At)))
		case mv.Status == meeting.Present && before == meeting.Left:
			out = append(out, w.in(lang.Text{"trở lại lúc %s", "returned at %s"}, w.clock(mv.At)))
		case mv.Status == meeting.Present && mv.At.After(called):
			out = append(out, w.in(lang.Text{"đến lúc %s", "joined at %s"}, w.clock(mv.At)))
		}
		before = mv.Status
	}
	return out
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
	number := numberOnly.FindStringSubmatch(typed)
	switch {
	case number == nil:
		return typed
	case !s.vietnamese():
		return "letter " + typed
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
var numberOnly = regexp.MustCompile(`^(?:(?i:số)[\s:]*)?([^\s,]*\d[^\s,]*)(?:,?\s+(?i:ngày)\s+(\S.*))?$`)
