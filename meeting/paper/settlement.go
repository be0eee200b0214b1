package paper

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// openSeats says which seats nobody has: for a tie, or since too few passed.
func (w *writer) openSeats(r *meeting.Round) string {
	v := r.Verdict
	switch unfilled := r.Vacant(); {
	case v.Status == tally.Tied:
		return w.tied(r, v.Tied)
	case unfilled > 0 && (r.Method == meeting.Consensus || v.Status == tally.Decided): // nobody else stood
		return " " + w.phrase("votes.seats-left", "số chỗ", w.seats(r, unfilled))
	case v.Status == tally.Short && !w.vietnamese() && len(deadlocked(v)) > 0:
		return w.tied(r, deadlocked(v))
	case v.Status == tally.Short:
		return " " + w.phrase("votes.seats-short", "số chỗ", w.seats(r, unfilled), "loại", w.kind(r))
	}
	return ""
}

// tied says that these have as many votes as each other for the open seats.
func (w *writer) tied(r *meeting.Round, names []string) string {
	votes := 0
	for _, n := range r.Verdict.Names {
		if n.Name == names[0] {
			votes = n.Agree
		}
	}
	return " " + w.phrase("votes.tied", "số", w.number(len(names)), "loại", w.kind(r), "bằng phiếu", level(r.Method),
		"số phiếu", w.in(lang.Same("%s %s"), w.number(votes), voices(r.Method)),
		"số chỗ", w.seats(r, r.Vacant()), "tên", w.names(names))
}

// deadlocked are more candidates than there are open seats who lead with as many votes as each other, though none has enough. In
// English that is a tie too.
func deadlocked(v tally.Verdict) []string {
	most := 1
	var names []string
	for _, n := range v.Names {
		switch {
		case n.Elected || n.Agree < most:
		case n.Agree > most:
			most, names = n.Agree, []string{n.Name}
		default:
			names = append(names, n.Name)
		}
	}
	if len(names) <= v.Open {
		return nil
	}
	return names
}

// settled tells how the seats that a round left open were dealt with, other than by a further round.
func (w *writer) settled(r *meeting.Round) {
	s := r.Settlement
	if s == nil {
		return
	}
	label := w.phrase("votes.settling", "giờ", w.clock(s.At))
	if r.Verdict.Status == tally.Tied {
		label = w.phrase("votes.settling-tie", "bằng phiếu", level(r.Method), "giờ", w.clock(s.At))
	}
	w.label(label, w.settlement(r, *s))
}

// settlement says how open seats were dealt with: the way, who got them, why, and who saw the lot drawn.
func (w *writer) settlement(r *meeting.Round, s meeting.Settlement) string {
	purpose := w.purpose(r)
	if w.elective(r) {
		purpose = w.title(r)
	}
	seats, chosen, why := w.seats(r, r.Vacant()), w.elects(r, len(s.Names)), reason(s.Reason)
	kind, tied, names := w.kind(r), w.in(level(r.Method)), w.names(s.Names)
	said := ""
	switch s.Way {
	case meeting.Council:
		said = w.phrase("votes.settled-council", "số chỗ", seats, "mục đích", purpose, "loại", kind, "bằng phiếu", tied, "tên", w.names(r.Verdict.Tied), "lý do", why)
	case meeting.HigherScore:
		said = w.phrase("votes.settled-score", "kết quả", chosen, "loại", kind, "bằng phiếu", tied, "tên", names, "lý do", why)
	case meeting.Lot:
		said = w.phrase("votes.settled-lot", "kết quả", chosen, "loại", kind, "bằng phiếu", tied, "tên", names, "người chứng kiến", clause(s.Witnesses), "lý do", why)
	case meeting.ChairWay:
		said = w.phrase("votes.settled-chair", "kết quả", chosen, "loại", kind, "bằng phiếu", tied, "tên", names, "lý do", why)
	case meeting.HeadsWay:
		head, deputy := w.m.Info.Head, w.m.Info.Deputy
		said = w.phrase("votes.settled-heads", "kết quả", chosen, "trưởng", head, "phó", deputy, "loại", kind, "bằng phiếu", tied, "tên", names, "lý do", why)
	case meeting.ChairVote:
		said = w.phrase("votes.settled-vote", "kết quả", chosen, "loại", kind, "bằng phiếu", tied, "tên", names, "lý do", why)
	default:
		said = w.phrase("votes.settled-open", "số chỗ", seats, "mục đích", purpose, "lý do", why)
	}
	return upperFirst(said)
}

// chosenBy says how somebody got one of the places for which several had tied.
var chosenBy = map[meeting.Way]lang.Text{
	meeting.HigherScore: {"lấy điểm cao hơn", "higher score"},
	meeting.Lot:         {"bốc thăm", "drawn by lot"},
	meeting.ChairWay:    {"theo kết luận của chủ tọa", "decided by the Chair"},
	meeting.HeadsWay:    {"người đứng đầu và cấp phó quyết định", "decided by the head and deputies"},
	meeting.ChairVote:   {"theo phiếu của chủ tọa", "by the Chair's vote"},
}
