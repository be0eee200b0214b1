package paper

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// congress reports whether the papers are those of a đại hội, which are Vietnamese.
func (s style) congress() bool { return s.words.Congress() && s.vietnamese() }

// Resolution gives what a congress has decided and whom it has elected (Nghị quyết đại hội), without how it ran. It is a draft until
// the congress has ended, and stays one where the last vote on it was lost.
func Resolution(m *meeting.Meeting) []Document {
	w := writerOf(m)
	if !w.congress() {
		return nil
	}
	w.preamble()
	var adoption *meeting.Round // of the resolution itself
	n, lost := 0, false
	late := func(at time.Time) bool { return adoption != nil && !lost && at.After(adoption.Ended) } // nobody voted on it with the rest
	next := func() string { n++; return strconv.Itoa(n) + ". " }
	for _, d := range m.Decisions {
		r, about := m.Round(d.Round), d.Text
		if r != nil {
			about = r.Subject
		}
		switch failed := r != nil && !r.Carried(); {
		case d.Struck != "" || r != nil && r.Title != "":
		case ownResolution().MatchString(name.Search(about)):
			lost, adoption = failed, r
		case !failed && !late(d.At) && !w.procedural(d):
			w.decision(next(), d)
		}
	}
	for _, t := range m.Titles {
		var names []string
		for _, c := range m.Winners(t) {
			names = append(names, w.proposed(c).String())
		}
		if len(names) > 0 {
			w.say("%s%s:", next(), upperFirst(w.elects(m.LastRound(t), len(names))))
			w.dashes(names)
			if left := t.Rule.Quota - len(names); left > 0 {
				w.tell("votes.seats-left", "số chỗ", w.seats(m.LastRound(t), left))
			}
		}
	}
	for _, d := range m.Directives {
		if w.ofCongress(d) && !late(d.At) {
			said, more, _ := strings.Cut(w.withTask(d), "\n")
			w.point(next(), own(said), more)
		}
	}
	if n == 0 {
		return nil
	}
	if adoption != nil && !lost {
		w.say("Nghị quyết này đã được Đại hội biểu quyết thông qua lúc %s./.", w.clock(adoption.Opened))
	} else {
		w.stop()
	}
	d := w.document("nghi-quyet-dai-hoi", "NGHỊ QUYẾT")
	d.Letterhead.Number, d.Letterhead.PlaceDate = w.numbered("", "NQ-ĐH"), w.placeDate(w.day(held(m)))
	d.Letterhead.Agency = cmp.Or(w.congressHead(), d.Letterhead.Agency)
	d.Subject, d.Signatures, d.Receivers = w.subject(), w.chairSignatures(), w.receivers()
	d.Draft = m.Phase() != meeting.Ended || lost
	return []Document{d}
}

// procedural reports whether a decision is only about how the meeting ran: a congress elects its panels too.
func (w *writer) procedural(d *meeting.Decision) bool {
	about := d.Text
	if r := w.m.Round(d.Round); r != nil {
		about = r.Subject
	}
	return w.m.Procedural(d) || w.congress() && ownPanels().MatchString(name.Search(about))
}

// stop ends what was written as a Vietnamese paper ends, with "./.".
func (w *writing) stop() {
	var runs []Run
	switch last := w.body[len(w.body)-1].(type) {
	case Paragraph:
		runs = last.Runs
	case Item:
		runs = last.Runs
	}
	if n := len(runs); n > 0 && strings.HasSuffix(runs[n-1].Text, ".") {
		runs[n-1].Text += "/."
	}
}

// preamble leads to what a congress resolves: when it met, how many came, and what it heard.
func (w *writer) preamble() {
	w.say("%s họp %s,%s %s.", apposed(clause(w.m.Info.Title)), w.day(held(w.m)), w.atPlace(),
		w.in(lang.Text{"có mặt %s trên %s đơn vị", "%s of %s member(s) attended"}, w.number(w.m.Came()),
			w.number(len(w.m.Units))))
	var reports []string
	for _, it := range w.taken(meeting.Report) {
		if strings.HasPrefix(it.Name, "Báo cáo ") { // the others are named for what is done with one
			reports = append(reports, clause(it.Name))
		}
	}
	if after := w.after(list(reports)); after != "" {
		w.say("%sĐại hội", after)
		w.add(Paragraph{Runs: []Run{{Text: "QUYẾT NGHỊ:", Bold: true}}, Center: true})
	} else {
		w.add(Paragraph{Runs: []Run{{Text: "ĐẠI HỘI QUYẾT NGHỊ:", Bold: true}}, Center: true})
	}
}

// congressHead is the congress as who issues its resolution: "ĐẠI HỘI CÔNG ĐOÀN … / LẦN THỨ V, NHIỆM KỲ 2025 - 2030". It is empty where
// the title does not say whose congress it is, and which.
func (w *writer) congressHead() string {
	part := numberedCongress().FindStringSubmatch(name.Normalize(w.m.Info.Title))
	if part == nil || !strings.Contains(name.Fold(part[1]), name.Fold(w.m.Info.Cluster)) {
		return ""
	}
	whole := func(s string) string { return strings.ReplaceAll(capitals(s), " ", noBreakSpace) }
	return strings.TrimSpace(w.headed(part[1]) + " " + whole(part[2]) + " " + whole(part[3]))
}

// partedAtNumber is a title that is parted, if at all, before it says which congress it is: "… / lần thứ V, nhiệm kỳ 2025 - 2030".
func partedAtNumber(title string) string {
	at := numberedCongress().FindStringSubmatchIndex(title)
	if at == nil {
		return title
	}
	whose, which := strings.TrimSpace(title[:at[4]]), title[at[4]:]
	if utf8.RuneCountInString(whose) <= longestUnbroken {
		whose = strings.ReplaceAll(whose, " ", noBreakSpace)
	}
	return whose + " " + strings.ReplaceAll(which, " ", noBreakSpace)
}

// How the title of a congress says which one it is, and for which term it elects.
var (
	numberedCongress = lazy.Regexp(`^(?i)(đại hội .+?),? (lần thứ \S+) ?(nhiệm kỳ [\d –-]+)?$`)
	termOfOffice     = lazy.Regexp(`(?i)nhiệm kỳ \(?(\d{4}) ?[-–] ?(\d{4})`)
)

// termed is an office with the term that the title of the congress names. One that ends this year is the term that it looks back on.
func (w *writer) termed(office string) string {
	terms := termOfOffice().FindAllStringSubmatch(name.Normalize(w.m.Info.Title), -1)
	ahead := len(terms) == 1 && terms[0][2] > strconv.Itoa(held(w.m).In(w.Zone()).Year())
	if !w.congress() || !ahead || takesNoTerm().MatchString(name.Search(office)) {
		return office
	}
	return office + " nhiệm kỳ " + terms[0][1] + " - " + terms[0][2]
}

// takesNoTerm is what name.Search makes of an office that names its own, of delegates to a higher congress, and of this one's panels.
var takesNoTerm = lazy.Regexp(`nhiem ky|dai bieu|doan chu tich|^(?:doan )?thu ky|kiem phieu|bau cu`)

// ofCongress reports whether a task is one that a congress gave itself, and not its superior, who speaks under an item of her own.
func (w *writer) ofCongress(d *meeting.Directive) bool {
	if it := w.m.Item(d.Item); !w.congress() || !d.Own() || it != nil && it.Part == meeting.Directing {
		return false
	}
	return w.giver(*d) == "" || name.Equal(d.By, "Đại hội") || name.Equal(d.By, "Đoàn Chủ tịch")
}

// What name.Search makes of motions that adopt the resolution itself, and of those by which a congress constitutes itself.
var (
	ownResolution = lazy.Regexp(`^(?:dai hoi |nhat tri )*thong qua (?:du thao |toan van )?nghi quyet(?: (?:cua )?dai hoi.*)?$`)
	ownPanels     = lazy.Regexp(`^(?:dai hoi |nhat tri )*(?:bau|thong qua) (?:danh sach )?` +
		`(?:doan chu tich|(?:doan )?thu ky|(?:ban|bao cao) tham tra tu cach|quy che (?:dai hoi|lam viec cua dai hoi|bau cu))`)
)

// Delegates gives the list that is attached to the minutes of a congress: who came, and who of them late or for a part of it.
func Delegates(m *meeting.Meeting) []Document {
	w := writerOf(m)
	if !w.congress() || m.Came() == 0 {
		return nil
	}
	t := Table{Columns: []Column{
		{Title: w.in(numberColumn), Width: 3, Align: Center},
		{Title: "Đơn vị", Width: 11},
		{Title: w.in(nameColumn), Width: 11},
		{Title: w.in(officeColumn), Width: 12},
		{Title: w.in(remarkColumn), Width: 10},
	}}
	for _, u := range m.Units {
		if p := u.Attendee(); u.Status == meeting.Present || u.Status == meeting.Left {
			unit := u.Name
			if w.words.Persons {
				unit = ""
			}
			t.Rows = append(t.Rows,
				[]string{strconv.Itoa(len(t.Rows) + 1), unit, p.Name, p.Office, upperFirst(list(w.remarks(u)))})
		}
	}
	w.middleAside("(Kèm theo Biên bản số " + w.numberOf(m.Info.Number, m.Info.Symbol) + " " + w.day(held(m)) + ")")
	w.add(t.filled())
	d := w.document("danh-sach-dai-bieu", capitals(w.in(lang.Text{"Danh sách đơn vị có mặt", "Members present"})))
	d.Subject, d.Signatures, d.Draft = w.subject(), []Signature{w.secretarySignature()}, m.Phase() != meeting.Ended
	return []Document{d}
}

// returned announces whom a congress has elected in a round; it is empty for any other round, and where the office has words of its own.
func (w *writer) returned(r *meeting.Round) string {
	own := slices.ContainsFunc([]string{"concluded", "concluded-order", "concluded-order-open", "result-office"},
		func(key string) bool {
			return w.m.Phrases["votes."+key] != ""
		})
	if own || !w.congress() || !w.elective(r) {
		return ""
	}
	who := "Đồng chí trúng cử "
	if len(r.Verdict.Elected) > 1 {
		who = "Các đồng chí trúng cử "
	}
	return who + strings.Replace(w.title(r), "Đại biểu ", "đại biểu ", 1) + ": " + w.names(w.withVotes(r)) + "."
}

// admitted explains why a round has more members than the roll call had; it is empty where it has not.
func (w *writer) admitted(r *meeting.Round) string {
	var names []string
	later := w.joinedLater()
	for _, u := range w.m.Units {
		if later(u) && (!u.Joined.At.After(r.Opened) || slices.Contains(r.Electorate, u.ID)) {
			names = append(names, w.bracketing(u, u.Name, w.passage(u.Joined)))
		}
	}
	if names == nil {
		return ""
	}
	return w.in(lang.Text{
		" Đã tính %s đơn vị bổ sung sau khi điểm danh: %s.", " This includes %s who joined after the roll call: %s.",
	},
		w.number(len(names)), w.names(names))
}
