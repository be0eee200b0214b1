package paper

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Proposal gives the Tờ trình that hands the proposed up for their awards (văn bản có tên loại, NĐ 30/2020/NĐ-CP,
// Phụ lục III, Mẫu 1.4), once somebody is proposed. It carries a place and a date, to be filled in when it is signed,
// and is a draft until the meeting is adjourned. Whom it is for, what it is about and who signs it by which authority are
// fields of the meeting; where they are empty there is room to write, the usual subject, and the cluster's head.
func Proposal(m *meeting.Meeting) []Document {
	titles := awards(m)
	if len(titles) == 0 {
		return nil
	}
	w := writerOf(m)
	w.middle(w.phrase("proposal.to", "nơi nhận", cmp.Or(clause(name.Clean(m.Info.Addressee)), strings.Repeat(gap, 10))))
	w.proposes(titles)
	d := w.document(w.in(lang.Text{"to-trinh-de-nghi-khen-thuong", "proposal"}), w.phrase("names.proposal"))
	d.Draft = m.Phase() != meeting.Ended
	d.Letterhead.Number = w.numbered(m.Info.ProposalNumber, proposalSymbol(m.Info))
	d.Letterhead.PlaceDate = w.placeDate(w.proposalDay())
	d.Subject = []string{unbroken(m, w.proposalSubject(titles))}
	d.Signatures = []Signature{w.headSignature()}
	d.Receivers = w.proposalReceivers()
	return []Document{d}
}

// proposalDay is the day on the Tờ trình, or room for it.
func (w *writer) proposalDay() string {
	if day, err := time.ParseInLocation(time.DateOnly, w.m.Info.ProposalDate, w.Zone()); err == nil {
		return w.day(day)
	}
	return w.handDay()
}

// proposalSubject is what the office has the Tờ trình be about, or what it proposes.
func (w *writer) proposalSubject(titles []*meeting.Title) string {
	if own := clause(name.Clean(w.m.Info.Proposal)); own != "" {
		return own
	}
	return w.phrase("proposal.subject", "danh hiệu", w.conjoined(titles), "năm", strconv.Itoa(w.m.Info.Year))
}

// proposalReceivers are whom the Tờ trình is for ("Như trên"), who is not named again, and the meeting's receivers.
func (w *writer) proposalReceivers() []string {
	addressee := name.Fold(clause(name.Clean(w.m.Info.Addressee)))
	others := slices.DeleteFunc(w.receivers(), func(s string) bool {
		return addressee != "" && strings.Contains(name.Fold(s), addressee)
	})
	if !w.vietnamese() {
		return others
	}
	return append([]string{"Như trên"}, others...)
}

// proposalSymbol is the symbol of the Tờ trình; in English its number has none.
func proposalSymbol(info meeting.Info) string {
	if info.Locale.Lang() != lang.Vietnamese {
		return ""
	}
	return symbolOf("TTr", info)
}

// proposes is the proposal in prose: the meeting, whom it proposes for each title, and what is left to the Council.
func (w *writer) proposes(titles []*meeting.Title) {
	info := w.m.Info
	how := "proposal.held-planned"
	came := w.m.Came()
	if came > 0 {
		how = "proposal.held"
	}
	w.tell(how, "ngày", upperFirst(w.day(held(w.m))), "cụm", clause(info.Cluster), "hội nghị", clause(info.Title),
		"số", w.number(came), "tổng số", w.number(len(w.m.Units)))
	w.tell("proposal.grounds", "số biên bản", w.numberOf(info.Number, info.Symbol), "cụm", clause(info.Cluster))
	for i, t := range titles {
		names := meeting.Names(w.m.Winners(t))
		w.say("%d. %s", i+1, w.phrase("proposal.title", "danh hiệu", t.OnPaper(), "số", w.number(len(names)), "loại", w.kindOfTitle(t)))
		w.dashes(names)
	}
	w.forwarded()
	w.tell("proposal.attached")
	w.tell("proposal.asks", "cụm", clause(info.Cluster), "cấp trên", cmp.Or(clause(name.Clean(info.Addressee)), gap+gap))
}

// forwarded tells of the seats that the meeting could not fill and handed on to the Council.
func (w *writer) forwarded() {
	for _, r := range w.m.Rounds {
		if r.State == meeting.Declared && r.Settlement != nil && r.Settlement.Way == meeting.Council && !w.elective(r) {
			w.say("%s%s", w.about(r), w.settlement(r, *r.Settlement))
		}
	}
}

// conjoined are the official names of titles as part of a sentence.
func (s style) conjoined(titles []*meeting.Title) string {
	names := make([]string, len(titles))
	for i, t := range titles {
		names[i] = name.Clean(t.OnPaper())
	}
	if n := len(names); n > 1 {
		return strings.Join(names[:n-1], ", ") + s.in(lang.Text{" và ", " and "}) + names[n-1]
	}
	return strings.Join(names, "")
}
