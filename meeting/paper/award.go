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
	w, signer := submitting(m)
	w.middle(w.phrase("proposal.to", "nơi nhận",
		cmp.Or(clause(name.Normalize(m.Info.Addressee)), strings.Repeat(gap, 10))))
	w.proposes(titles)
	d := w.document(w.in(lang.Text{"to-trinh-de-nghi-khen-thuong", "proposal"}), w.phrase("names.proposal"))
	d.Draft = m.Phase() != meeting.Ended
	d.Letterhead.Number = w.numbered(m.Info.ProposalNumber, proposalSymbol(w.m.Info))
	d.Letterhead.PlaceDate = w.placeDate(w.proposalDay())
	d.Subject = []string{unbroken(m, w.proposalSubject(titles))}
	d.Signatures = []Signature{signer}
	d.Receivers = w.proposalReceivers()
	return []Document{d}
}

// submitting gives the writer of a Tờ trình, and who signs. A council only advises: its office submits, unless it was said who signs.
func submitting(m *meeting.Meeting) (*writer, Signature) {
	w, own, office := writerOf(m), *m, awarder().ReplaceAllString(issuer(m.Info), "$1")
	named := office != "" && !strings.HasPrefix(name.Fold(office), "hội đồng")
	if !w.council() || !named || m.Info.Authority+m.Info.Signatory+m.Info.Signer != "" {
		return w, w.headSignature()
	}
	if w.m, own.Info.Agency = &own, office; name.Equal(m.Info.Superior, office) {
		own.Info.Superior = ""
	}
	if strings.Contains(m.Info.Symbol, "-HĐ") { // the council's own, which only its minutes keep
		own.Info.Number, own.Info.Symbol = w.numberOf(m.Info.Number, m.Info.Symbol), ""
	}
	for _, chair := range m.With(meeting.Chair) { // other members may head units below the office
		p, _ := w.only(func(p meeting.Person) bool { return name.Equal(p.Name, chair.Person.Name) && outside(p) != "" })
		if head := leading().FindStringSubmatch(plain(outside(p), own.Info)); head != nil && head[3] == "" {
			return w, w.signedBy(head[2], w.holder(head[2]))
		}
	}
	return w, w.signedBy("Thủ trưởng cơ quan", "")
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
	if own := clause(name.Normalize(w.m.Info.Proposal)); own != "" {
		return own
	}
	return w.phrase("proposal.subject", "danh hiệu", w.conjoined(titles), "năm", strconv.Itoa(w.m.Info.Year))
}

// asAttended is among the receivers of minutes. A Tờ trình does not say who attended.
const asAttended = "Như thành phần dự"

// proposalReceivers are whom the Tờ trình is for ("Như trên"), who is not named again, and the meeting's receivers.
func (w *writer) proposalReceivers() []string {
	addressee := name.Fold(clause(name.Normalize(w.m.Info.Addressee)))
	others := slices.DeleteFunc(w.receivers(), func(s string) bool {
		return s == asAttended || addressee != "" && strings.Contains(name.Fold(s), addressee)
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

// proposes is the proposal in prose: a council's law, the meeting, whom it proposes for each title, and what is left to the Council.
func (w *writer) proposes(titles []*meeting.Title) {
	const law = "Căn cứ Luật Thi đua, khen thưởng số 06/2022/QH15"
	info := w.m.Info
	switch day := held(w.m).In(w.Zone()).Format(time.DateOnly); {
	case !w.council() || !awarder().MatchString(info.Cluster) || strings.Contains(w.m.Phrases["proposal.grounds"], "Luật"):
	case day >= "2026-10-01":
		w.say(law + ", được sửa đổi, bổ sung bởi Luật số 06/2026/QH16.")
	case day >= "2024-01-01":
		w.say(law + ".")
	}
	how := "proposal.held-planned"
	called := w.atRollCall().m
	came := called.Came()
	if came > 0 {
		how = "proposal.held"
	}
	what := w.either(occasion(info.Title), clause(info.Title))
	if w.council() {
		what = "phiên họp xét tặng " + w.conjoined(titles) + " năm " + strconv.Itoa(info.Year)
	}
	w.tell(how, "ngày", upperFirst(w.day(held(w.m))), "cụm", clause(info.Cluster), "hội nghị", what,
		"số", w.number(came), "tổng số", w.number(len(called.Units)))
	w.tell("proposal.grounds", "số biên bản", w.numberOf(info.Number, info.Symbol), "cụm", clause(info.Cluster))
	for i, t := range titles {
		var names []string
		for _, c := range w.m.Winners(t) {
			names = append(names, w.proposed(c).String())
		}
		what := upperFirst(w.award(t.OnPaper()))
		w.say("%d. %s", i+1,
			w.phrase("proposal.title", "danh hiệu", what, "số", w.number(len(names)), "loại", w.kindOfTitle(t)))
		w.dashes(names)
	}
	w.forwarded()
	w.tell("proposal.attached")
	who := info.Cluster
	if w.council() {
		who = issuer(info)
	}
	w.tell("proposal.asks", "cụm", clause(who), "cấp trên", cmp.Or(clause(name.Normalize(info.Addressee)), gap+gap))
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
		names[i] = s.award(name.Normalize(t.OnPaper()))
	}
	if n := len(names); n > 1 {
		return strings.Join(names[:n-1], ", ") + s.in(lang.Text{" và ", " and "}) + names[n-1]
	}
	return strings.Join(names, "")
}

// AwardList gives the list that goes with the Tờ trình (Danh sách đề nghị khen thưởng): every proposed name with its
// title, votes and share. It is an attached paper (NĐ 30/2020/NĐ-CP, Phụ lục I: phụ lục kèm theo văn bản): it has no
// number of its own and says which Tờ trình it belongs to.
func AwardList(m *meeting.Meeting) []Document {
	titles := awards(m)
	if len(titles) == 0 {
		return nil
	}
	w, signer := submitting(m)
	w.middleAside(w.phrase("list.attached", "số tờ trình", w.numberOf(m.Info.ProposalNumber, proposalSymbol(w.m.Info)),
		"ngày", w.proposalDay(), "cơ quan", issuer(w.m.Info)))
	w.add(w.awardTable(titles))
	w.bases(titles)
	d := w.document(w.in(lang.Text{"danh-sach-de-nghi-khen-thuong", "proposed-awards"}), w.phrase("names.list"))
	d.Draft = m.Phase() != meeting.Ended
	d.Subject = []string{w.year(m.Info.Year)}
	d.Signatures = []Signature{signer}
	d.Landscape = true
	return []Document{d}
}

// awardTable is every proposed name. It has no column for scores where none are known, and none for remarks where
// nothing is out of the ordinary.
func (w *writer) awardTable(titles []*meeting.Title) Table {
	kind := w.kindOfTitle(titles[0])
	if slices.ContainsFunc(titles, func(t *meeting.Title) bool { return w.kindOfTitle(t) != kind }) {
		kind = both
	}
	t := Table{Columns: []Column{
		{Title: w.in(numberColumn), Width: 3, Align: Center},
		{Title: w.namesColumn(kind), Width: 15},
		{Title: w.in(lang.Text{"Chức vụ, đơn vị", "Office"}), Width: 13},
		{Title: w.in(lang.Text{"Danh hiệu, hình thức khen thưởng", "Award"}), Width: 15},
		{Title: w.votesColumn(titles), Width: 5, Align: Center},
		{Title: w.in(shareColumn), Width: 5, Align: Center},
		{Title: w.in(lang.Text{"Điểm", "Score"}), Width: 5, Align: Center},
		{Title: w.in(remarkColumn), Width: 9},
	}}
	var kinds []lang.Text
	for _, title := range titles {
		for _, x := range w.m.Wins(title) {
			kinds = append(kinds, w.kindOf(title, min(1, len(x.Unit)), 1))
			t.Rows = append(t.Rows, []string{
				strconv.Itoa(len(t.Rows) + 1), x.Name, w.proposed(x.Candidate).Office, title.OnPaper(), w.votes(x),
				percent(w.Lang(), x.Result),
				w.points(w.m.Total(x.Unit)), w.wonBy(x),
			})
		}
	}
	if w.council() {
		return w.grouped(t, kinds)
	}
	return t.filled()
}

// grouped is a council's list: with room for merits, and collectives apart from persons as far as the record tells them apart.
func (w *writer) grouped(all Table, kinds []lang.Text) Table {
	merits, at, letter := Column{Title: "Tóm tắt thành tích", Width: 16}, len(all.Columns)-1, 'A'
	t := Table{Columns: slices.Insert(slices.Clone(all.Columns), at, merits), Data: new(all.filled())}
	t.Columns[0].Width++
	for _, kind := range []lang.Text{collectives, persons, both} {
		var rows [][]string
		for i, row := range all.Rows {
			if kinds[i] == kind {
				rows = append(rows,
					slices.Concat([]string{strconv.Itoa(len(rows) + 1)}, row[1:at], []string{""}, row[at:]))
			}
		}
		if rows != nil { // of the last group nobody said which they are
			head := append([]string{string(letter) + ".", capitals(w.in(kind)) + ": " + w.number(len(rows))},
				make([]string, at)...)
			t.Rows, letter = slices.Concat(t.Rows, [][]string{head}, rows), letter+1
		}
	}
	return t.filled(merits.Title)
}

// votesColumn heads the column of votes: papers, or those who agreed where hands were counted, or both.
func (w *writer) votesColumn(titles []*meeting.Title) string {
	var heads []string
	for _, t := range titles {
		for _, x := range w.m.Wins(t) {
			if head := w.in(agreements(x.Round.Method)); !slices.Contains(heads, head) {
				heads = append(heads, head)
			}
		}
	}
	return upperFirst(strings.Join(heads, ", "))
}

// bases says what the shares are shares of: once where all are of the same, else title by title.
func (w *writer) bases(titles []*meeting.Title) {
	var all, by []string
	for _, t := range titles {
		var own []string
		for _, x := range w.m.Wins(t) {
			if s := w.baseOf(x); s != "" && !slices.Contains(own, s) {
				own = append(own, s)
			}
		}
		if len(own) > 0 {
			all, by = append(all, own...), append(by, t.OnPaper()+": "+list(own))
		}
	}
	all = slices.Compact(all)
	switch len(all) {
	case 0:
	case 1:
		w.say("%s", w.in(lang.Text{"Tỷ lệ tính trên %s.", "Percentages are of %s."}, all[0]))
	default:
		w.say("%s",
			w.in(lang.Text{
				"Tỷ lệ tính trên tổng số, theo từng danh hiệu: %s.", "Percentages, award by award, are of: %s.",
			},
				list(by)))
	}
}

// awards are the titles of which somebody is proposed: awards only, since an office is not proposed but elected to.
func awards(m *meeting.Meeting) []*meeting.Title {
	return slices.DeleteFunc(slices.Clone(m.Titles), func(t *meeting.Title) bool {
		return t.Office != meeting.Award || len(m.Winners(t)) == 0
	})
}

// votes are those of a winner.
func (s style) votes(x meeting.Win) string {
	if x.Round.Method == meeting.Consensus {
		return s.in(lang.Text{"Nhất trí", "Unopposed"})
	}
	return strconv.Itoa(x.Result.Agree)
}

// wonBy says how a tie was settled, and which further round the votes are from.
func (s style) wonBy(x meeting.Win) string {
	switch {
	case x.Settled:
		return s.in(lang.Text{"%s, %s", "%s; %s"}, upperFirst(s.in(level(x.Round.Method))),
			chosenBy[x.Round.Settlement.Way])
	case x.Round.Number > 1:
		return s.in(lang.Text{"Kết quả lần %d", "Result of round %d"}, x.Round.Number)
	}
	return ""
}

// baseOf says what a winner's share is a share of: "13 đơn vị thành viên".
func (s style) baseOf(x meeting.Win) string {
	n := x.Result
	if n.Percent == "" {
		return ""
	}
	return s.in(lang.Same("%s %s"), s.number(n.Base), basesOf(x.Round.Method)[x.Round.Rule.Base])
}
