package paper

import (
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// FollowUps gives the list by which the cluster follows up what it was told to do and what it pledged, what is open
// first (Danh mục theo dõi thực hiện ý kiến chỉ đạo, giao ước), where there is anything. Its form is custom, not
// regulation.
func FollowUps(m *meeting.Meeting) []Document {
	all := m.FollowUps()
	if len(all) == 0 {
		return nil
	}
	w := writerOf(m)
	t := Table{Columns: []Column{
		{Title: w.in(numberColumn), Width: 3, Align: Center},
		{Title: w.in(lang.Text{"Nội dung", "Action"}), Width: 20},
		{Title: w.in(lang.Text{"Người giao, nguồn", "Source"}), Width: 14},
		{Title: w.in(whoColumn), Width: 9},
		{Title: w.in(lang.Text{"Thời hạn", "Due"}), Width: 6, Align: Center},
		{Title: w.in(lang.Text{"Trạng thái", "State"}), Width: 6, Align: Center},
	}}
	for i, d := range all {
		t.Rows = append(t.Rows, []string{
			strconv.Itoa(i + 1), upperFirst(clause(name.CleanText(d.Text))), w.source(d), upperFirst(w.owner(d)), w.due(d.Due), upperFirst(w.in(stateOf(d))),
		})
	}
	w.add(t.filled())
	d := w.document(w.in(lang.Text{"theo-doi-y-kien-chi-dao", "action-list"}), w.phrase("names.follow-ups"))
	d.Subject = w.subject()
	d.Signatures = []Signature{w.secretarySignature(), w.headSignature()}
	d.Landscape = true
	return []Document{d}
}

// owner is who must do it, and who helps.
func (s style) owner(d *meeting.Directive) string {
	owner, with := clause(name.Clean(d.Owner)), clause(name.Clean(d.With))
	if with == "" {
		return owner
	}
	return strings.Trim(s.in(lang.Text{"%s; phối hợp: %s", "%s, with %s"}, owner, with), "; ,")
}

// source is who gave it and, where that was not this meeting, which meeting it is from.
func (w *writer) source(d *meeting.Directive) string {
	var parts []string
	if by := clause(name.Clean(d.By)); by != "" {
		parts = append(parts, by)
	}
	switch {
	case d.Pledge && d.Origin == "":
		parts = append(parts, w.in(lang.Text{"giao ước thi đua năm %d", "pledge for %d"}, w.m.Info.Year+1))
	case d.Pledge:
		parts = append(parts, w.in(lang.Text{"giao ước thi đua", "pledge"}))
	}
	if origin := clause(name.Clean(d.Origin)); origin != "" {
		parts = append(parts, origin)
	}
	return upperFirst(list(parts))
}

// due is a day as short as a cell has it, or the words it was given in.
func (s style) due(due string) string {
	t, err := time.ParseInLocation(time.DateOnly, due, s.Zone())
	switch {
	case err != nil:
		return clause(name.Clean(due))
	case s.vietnamese():
		return t.Format("02/01/2006")
	}
	return s.day(t)
}

func stateOf(d *meeting.Directive) lang.Text {
	if d.Done {
		return lang.Text{"đã thực hiện", "done"}
	}
	return lang.Text{"chưa hoàn thành", "open"}
}

// followedUp tells, under the item that went through them, what earlier meetings left to do, who had to do it, and
// whether it is done: one meeting after the other.
func (w *writer) followedUp(item meeting.ID) {
	if item == "" || w.m.ItemAbout(meeting.FollowUp) != item {
		return
	}
	var origins []string
	by := map[string][]*meeting.Directive{}
	for _, d := range w.m.Directives {
		if d.Origin == "" {
			continue
		}
		if by[d.Origin] == nil {
			origins = append(origins, d.Origin)
		}
		by[d.Origin] = append(by[d.Origin], d)
	}
	for _, origin := range origins {
		var lines []string
		done := 0
		for _, d := range by[origin] {
			if d.Done {
				done++
			}
			lines = append(lines, name.Clean(w.withTask(d))+": "+w.in(stateOf(d)))
		}
		from := clause(name.Clean(origin))
		w.tell("minutes.followed-up", "số", w.number(len(lines)), "hội nghị", w.either(from, the(from)), "số xong", w.number(done), "số chưa xong", w.number(len(lines)-done))
		w.dashes(lines)
	}
}

// commitments are what this meeting pledges that somebody must keep by some day, under the item about the pledge. Until
// that has begun they are told nowhere, unless units sign without one.
func (w *writer) commitments(item meeting.ID) {
	if w.m.ItemAbout(meeting.Pledging) != item || item == "" && w.m.Signed() == 0 {
		return
	}
	var lines []string
	for _, d := range w.m.Directives {
		if d.Pledge && d.Origin == "" {
			lines = append(lines, w.withTask(d))
		}
	}
	if len(lines) > 0 {
		w.tell("minutes.committed", "năm", strconv.Itoa(w.m.Info.Year+1))
		w.dashes(lines)
	}
}
