package paper

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// What is said of a ballot paper on which several titles stand, and of each title's part of it.
var (
	oneSheet = lang.Text{
		"Hội nghị bỏ phiếu kín chung trên một phiếu cho %s nội dung: %s. Mỗi nội dung được kiểm riêng.",
		"One ballot paper was used for %s votes, each counted separately: %s.",
	}
	sheetPapers = lang.Text{"Số phiếu phát ra: %s; thu về: %s.", "Papers issued %s, returned %s."}
	partPapers  = lang.Text{
		"Ở nội dung này, số phiếu hợp lệ: %s; không hợp lệ: %s.", "Papers for this vote: valid %s, invalid %s.",
	}
)

// sheet says once in a document that a round shared its ballot paper, who voted, and how many papers there were.
func (w *writer) sheet(r *meeting.Round) {
	if r.Sheet == "" || w.toldSheet(r) {
		return
	}
	var titles []string
	papers := "" // until a result rests on them
	for _, part := range w.m.OnSheet(r) {
		if titles = append(titles, w.title(part)); part.Verdict.Issued != nil {
			papers = w.in(sheetPapers, w.number(*part.Verdict.Issued), w.number(part.Verdict.Returned))
		}
	}
	w.say("%s %s %s", w.acting().in(oneSheet, w.number(len(titles)), list(titles)), w.electorate(r), papers)
	w.sheets = append(w.sheets, r.Sheet)
}

func (w *writer) toldSheet(r *meeting.Round) bool { return slices.Contains(w.sheets, r.Sheet) }

// bySheet groups the titles by the ballot paper that they shared last; most are alone.
func bySheet(m *meeting.Meeting) (groups [][]*meeting.Title) {
	at := map[meeting.ID]int{}
	for _, t := range m.Titles {
		key := t.ID
		for _, r := range m.RoundsOn(t) {
			if r.Sheet != "" {
				key = r.Sheet
			}
		}
		if _, known := at[key]; !known {
			at[key], groups = len(groups), append(groups, nil)
		}
		groups[at[key]] = append(groups[at[key]], t)
	}
	return groups
}

// purposes is what titles are voted on for together. Their names stand below it.
func (w *writer) purposes(titles []*meeting.Title) string {
	switch {
	case len(titles) == 1:
		return w.titlePurpose(titles[0])
	case !slices.ContainsFunc(titles, func(t *meeting.Title) bool { return t.Office != meeting.Award }):
		return w.in(lang.Text{"thi đua, khen thưởng", "awards"})
	case !slices.ContainsFunc(titles, func(t *meeting.Title) bool { return t.Office == meeting.Award }):
		return w.in(lang.Text{"bầu cử", "elections"})
	}
	return w.in(lang.Text{"bầu cử và khen thưởng", "elections and awards"})
}

// filed is what the file of a paper about titles is named after.
func (w *writer) filed(titles []*meeting.Title) string {
	if len(titles) == 1 {
		return titles[0].OnPaper()
	}
	return w.purposes(titles)
}

// together puts one slip in the place of those that share a paper.
func together(slips []slip) (out []slip) {
	for _, s := range slips {
		if s = s.whole(); s.parts == nil || !slices.ContainsFunc(out, func(o slip) bool {
			return o.parts != nil && o.title == s.title && o.round == s.round
		}) {
			out = append(out, s)
		}
	}
	return out
}

// whole is the paper on which a slip stands, its lines numbered through as they are entered.
func (s slip) whole() slip {
	var parts []slip
	if s.round != nil {
		for _, r := range s.m.OnSheet(s.round) {
			parts = append(parts, slipIn(s.m, r))
		}
	}
	for _, t := range s.m.SheetOf(s.title) {
		part, _ := slipOf(s.m, t)
		parts = append(parts, part)
	}
	if len(parts) < 2 {
		return s
	}
	s = parts[0]
	s.parts, s.names = parts, nil
	for i, part := range parts {
		parts[i].shared, parts[i].before, s.final = true, len(s.names), s.final && part.final
		s.names = append(s.names, meeting.Lines(bare(part.elective(), part.title.OnPaper()), part.names)...)
	}
	return s
}

// each is what stands on a paper, title by title.
func (s slip) each() []slip {
	if s.parts == nil {
		return []slip{s}
	}
	return s.parts
}

func (s slip) titles() (all []*meeting.Title) {
	for _, part := range s.each() {
		all = append(all, part.title)
	}
	return all
}

// sheetGuide says how a paper with several titles is marked, and what spoils a part of it.
func (s slip) sheetGuide() string {
	w := s.writer()
	said := []string{
		sentence(clause(s.m.Info.Cluster)), w.phrase("ballot.mark", "loại", s.in(lang.Text{"dòng", "name"})),
	}
	if s.single() {
		said[1] = "Put an X beside each name you vote for."
	}
	for _, part := range s.parts {
		if part.rule.Marks > 0 {
			limit := lang.Text{"%s: đồng ý không quá %s.", "%s: vote for no more than %s."}
			said = append(said, s.in(limit, bare(part.elective(), part.title.OnPaper()), s.count(part.rule.Marks)))
		}
	}
	apart := lang.Text{
		"Mỗi nội dung được kiểm riêng: đánh dấu sai ở nội dung nào thì chỉ ảnh hưởng nội dung đó. Cả phiếu không hợp lệ nếu %s.",
		"Each vote is counted separately: a mistake in one does not affect the others. The whole paper is invalid if %s.",
	}
	return strings.TrimSpace(strings.Join(append(said, s.in(apart, w.phrase("ballot.foreign")), s.m.Info.Notice), " "))
}

// eachPart writes what the tellers fill in for each title of a paper: of several under its name, after the papers of all.
func (s slip) eachPart(w *writer, write func(slip, *writer)) {
	if s.parts == nil {
		write(s, w)
		return
	}
	w.say("%s", w.in(sheetPapers, gap, gap))
	for _, part := range s.parts {
		w.heading(1, upperFirst(part.about()))
		write(part, w)
	}
}
