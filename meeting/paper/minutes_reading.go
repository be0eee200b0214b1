package paper

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Reading gives the minutes at the length in which they are read aloud: how many came, what was noted and decided, and who has to do
// what. Lists of names, hours, speeches, rules and tables are in the full ones, which alone are signed.
func Reading(m *meeting.Meeting) []Document {
	if m.Began().IsZero() {
		return nil
	}
	w := writerOf(m)
	w.aloud = true
	d := w.minutes()
	d.File += w.in(lang.Text{"-ban-doc", "-to-read"})
	d.Subject = append(d.Subject, w.in(lang.Text{"(Bản rút gọn để đọc)", "(shortened for reading aloud)"}))
	d.Signatures, d.Receivers = nil, nil
	return []Document{d}
}

// briefly tells what came of a vote that was declared, with its figures. English motions are that short already.
func (w *writer) briefly(r *meeting.Round) {
	switch v := r.Verdict; {
	case r.Title == "":
		said := w.motionText(r)
		if it := w.m.Item(w.m.VotedUnder(r)); it != nil && name.Equal(clause(said), it.Name) { // its heading has just been read
			said = w.acting().in(lang.Text{"Hội nghị thông qua.", "Carried."})
		}
		w.note(said)
		if r.Consensus == nil {
			w.say("Đồng ý: %s; %s.", w.number(v.Names[0].Agree), w.others(r, v.Names[0]))
		}
	case len(v.Elected) == 0:
		w.say("%s%s%s", w.about(r), upperFirst(w.nobody(r)), w.openSeats(r))
	case r.Method == meeting.Consensus:
		w.say("%s%s%s", w.about(r), w.elected(r, v.Elected), w.openSeats(r))
	default:
		w.say("%s%s%s", w.about(r), w.elected(r, w.withVotes(r)), w.openSeats(r))
	}
	w.settled(r)
	w.total(r)
	if !w.concluded(r) { // else the conclusions say it
		w.assignments(r)
	}
}

// speakers says how many spoke in an item.
func (w *writer) speakers(speeches []*meeting.Speech) []happening {
	switch len(speeches) {
	case 0:
		return nil
	case 1: // an address, or a report
		return []happening{{speeches[0].Spans[0].From, func() { w.speech(speeches[0], false) }}}
	}
	said := w.in(lang.Text{"Có %s ý kiến phát biểu.", "There were %s contributions."}, w.number(len(speeches)))
	return []happening{{speeches[0].Spans[0].From, func() { w.say("%s", said) }}}
}
