package paper

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// Counts gives the records of counting (Biên bản kiểm phiếu), one for each title voted on by secret ballot, with every
// round of it that has ended. It is a draft while a further round is open.
func Counts(m *meeting.Meeting) []Document {
	var out []Document
	used := files{}
	for _, t := range m.Titles {
		all := m.RoundsOn(t)
		ended := slices.DeleteFunc(slices.Clone(all), func(r *meeting.Round) bool { return r.State == meeting.Open })
		if !slices.ContainsFunc(ended, func(r *meeting.Round) bool { return r.Method.Secret() }) {
			continue
		}
		w := writerOf(m)
		d := w.count(t, ended, used.name(w.in(lang.Text{"bien-ban-kiem-phieu", "tellers-report"}), t.OnPaper()))
		d.Draft = len(ended) < len(all)
		out = append(out, d)
	}
	return out
}

func (w *writer) count(t *meeting.Title, rounds []*meeting.Round, file string) Document {
	w.field("minutes.begun", sentence(w.moment(rounds[0].Opened)))
	w.field("minutes.place", sentence(orGap(w.m.Info.Place)))
	w.field("minutes.tellers", sentence(orGap(w.names(w.tellers()))))
	for _, r := range rounds {
		w.pile(r, len(rounds) > 1)
	}
	last := rounds[len(rounds)-1]
	ended := last.Ended
	if ended.IsZero() {
		ended = last.Voided
	}
	end := w.moment(ended)
	if last.Settlement != nil { // it is told above, with its later hour
		end += w.in(lang.Text{", trước khi giải quyết số còn lại", ", before the open places were settled"})
	}
	w.tell("count.ended", "thời gian", end)
	return w.tellersPaper(file, "names.count", upperFirst(w.titlePurpose(t)))
}

// tellersPaper is a paper that the tellers sign, with room for its number in Vietnamese.
func (w *writer) tellersPaper(file, heading, about string) Document {
	d := w.document(file, w.phrase(heading))
	d.Letterhead.Number = w.numbered("", w.m.Info.Symbol)
	d.Subject = append([]string{unbroken(w.m, about)}, w.subject()...)
	d.Signatures = w.tellersSignatures()
	return d
}

// quotaWords says how many may be chosen.
func (s style) quotaWords(r tally.Rule) string {
	if r.Quota > 0 {
		return s.number(r.Quota)
	}
	return s.in(lang.Text{"không hạn chế", "no limit"})
}

// pile is one round as the Tổ kiểm phiếu records it.
func (w *writer) pile(r *meeting.Round, several bool) {
	if several {
		w.heading(1, w.in(lang.Text{"Lần %d:", "Round %d"}, r.Number))
	}
	w.again(r)
	members, present, away := w.number(r.Members), w.number(r.Present), w.number(r.Members-r.Present)
	called := w.phrase("count.called", "triệu tập", members, "có mặt", present, "vắng mặt", away)
	if r.Written > 0 {
		called = w.phrase("count.called-written", "triệu tập", members, "có mặt", present, "vắng mặt", away, "gửi văn bản", w.number(r.Written))
	}
	w.field("count.units", called)
	w.field("count.quota", w.quotaWords(r.Rule)+".")
	w.field("count.list", w.names(w.candidates(r))+".")
	if several {
		w.say("%s", w.rule(r))
	} else {
		w.say("%s", w.ruleOf(r)) // its time is that of the whole
	}
	if len(r.Verdict.Names) == 0 {
		w.say("%s", w.voided(r))
		return
	}
	w.say("%s", w.papers(r))
	w.counted(r)
}
