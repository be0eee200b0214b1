package paper

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Register gives the list of who registered for which title, with who was struck out and why (Danh sách đăng ký thi đua),
// where anybody has. Its form is custom, not regulation.
func Register(m *meeting.Meeting) []Document {
	if len(m.Register) == 0 {
		return nil
	}
	w := writerOf(m)
	t := Table{Columns: []Column{
		{Title: w.in(numberColumn), Width: 3, Align: Center},
		{Title: w.namesColumn(registrants(m.Register)), Width: 18},
		{Title: w.in(lang.Text{"Danh hiệu đăng ký", "Entered for"}), Width: 13},
		{Title: w.in(lang.Text{"Kết quả xét", "Result"}), Width: 11},
		{Title: w.in(lang.Text{"Lý do không đủ điều kiện", "Why not eligible"}), Width: 13},
	}}
	for _, title := range m.Titles {
		for _, r := range m.Registrations(title.ID) {
			standing, reason := w.in(lang.Text{"Đủ điều kiện", "Eligible"}), ""
			if r.Struck {
				standing, reason = w.in(lang.Text{"Không đủ điều kiện", "Not eligible"}), upperFirst(clause(name.Clean(r.Reason)))
			}
			t.Rows = append(t.Rows, []string{strconv.Itoa(len(t.Rows) + 1), m.RegisteredName(r), title.OnPaper(), standing, reason})
		}
	}
	w.add(t.filled())
	for _, title := range m.Titles {
		w.funnel(title)
	}
	w.registeredInAll()
	d := w.document(w.in(lang.Text{"danh-sach-dang-ky-thi-dua", "register"}), w.phrase("names.register"))
	d.Subject = w.yearly(m.Info.Year)
	d.Signatures = []Signature{w.secretarySignature(), w.headSignature()}
	d.Landscape = true
	return []Document{d}
}

// registered tells of a title's register how many registered, how many of them remain, and who was struck out and why:
// before the nominations, under their item. Where there was none it is told before the title's first round.
func (w *writer) registered(t *meeting.Title) {
	w.funnel(t)
	var lines []string
	for _, r := range w.m.Funnel(t.ID).Reasons {
		var names []string
		for _, x := range r.Struck {
			names = append(names, w.m.RegisteredName(x))
		}
		lines = append(lines, upperFirst(clause(name.Clean(r.Reason)))+": "+list(names))
	}
	w.dashes(lines)
}

// registrants says what kind of thing has registered for any title.
func registrants(lines []*meeting.Registration) lang.Text {
	if slices.ContainsFunc(lines, func(r *meeting.Registration) bool { return r.Name != "" }) {
		return both
	}
	return units
}

// funnel tells how many registered for a title, how many of them were struck out and why, and how many remain.
func (w *writer) funnel(t *meeting.Title) {
	f := w.m.Funnel(t.ID)
	if f.Registered == 0 {
		return
	}
	members := 0
	for _, r := range w.m.Registrations(t.ID) {
		if r.Name == "" {
			members++
		}
	}
	kind := w.kindOf(t, members, f.Registered)
	if f.Struck == 0 {
		w.tell("minutes.registered", "danh hiệu", t.OnPaper(), "số", w.number(f.Registered), "loại", kind)
		return
	}
	w.tell("minutes.registered-struck", "danh hiệu", t.OnPaper(), "số", w.number(f.Registered), "loại", kind,
		"số không đủ", w.number(f.Struck), "lý do", w.struckReasons(f), "số còn lại", w.number(f.Remaining))
}

// registeredInAll tells the register of all titles together, where there is more than one.
func (w *writer) registeredInAll() {
	titles := 0
	for _, t := range w.m.Titles {
		if w.m.Funnel(t.ID).Registered > 0 {
			titles++
		}
	}
	if f := w.m.WholeFunnel(); titles > 1 {
		w.tell("minutes.registered-all", "số danh hiệu", w.number(titles), "số", w.number(f.Registered), "số không đủ", w.number(f.Struck), "số còn lại", w.number(f.Remaining))
	}
}

// struckReasons lists why registrations were struck out and how many: "chưa đủ hồ sơ: 10; chậm báo cáo: 06". Where all
// were for one reason it stands alone.
func (s style) struckReasons(f meeting.Funnel) string {
	var parts []string
	for _, r := range f.Reasons {
		reason := lowerFirst(clause(name.Clean(r.Reason)))
		if len(f.Reasons) > 1 {
			reason += ": " + s.number(len(r.Struck))
		}
		parts = append(parts, reason)
	}
	return list(parts)
}
