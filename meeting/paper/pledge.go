package paper

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// pledge says who signed the pledge for the coming year and who has not, under the item that is about it.
func (w *writer) pledge(item meeting.ID) {
	if w.m.Signed() == 0 || w.m.ItemAbout(meeting.Pledging) != item {
		return
	}
	var signed, missing []string
	for _, u := range w.m.Units {
		switch {
		case !u.Signed:
			missing = append(missing, u.Name)
		case u.SignedBy == u.Attendee().Called() || u.SignedBy == "":
			signed = append(signed, u.Name)
		default:
			signed = append(signed, w.in(lang.Text{"%s (%s ký)", "%s (by %s)"}, u.Name, u.SignedBy))
		}
	}
	w.tell("minutes.signed", "số", w.number(len(signed)), "tổng số", w.number(len(w.m.Units)), "năm", strconv.Itoa(w.m.Info.Year+1), "đơn vị", w.names(signed))
	if len(missing) > 0 {
		w.tell("minutes.unsigned", "đơn vị", w.names(missing))
	}
}
