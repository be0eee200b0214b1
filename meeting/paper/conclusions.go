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

// Conclusions give what was decided, with what is to be done by whom, to those who were not there (Thông báo kết luận, NĐ 30/2020/NĐ-CP,
// Phụ lục III, Mẫu 1.4), once there is anything. The office in charge signs them, often not who was in the chair.
func Conclusions(m *meeting.Meeting) []Document {
	w := writerOf(m)
	decisions := slices.DeleteFunc(slices.Clone(m.Decisions), func(d *meeting.Decision) bool { return d.Struck != "" || w.procedural(d) })
	if w.vietnamese() {
		w.conclusionsAndTasks(decisions)
	} else {
		for i, d := range decisions {
			w.decision(strconv.Itoa(i+1)+". ", d)
		}
		w.directives(func(*meeting.Directive) bool { return true })
	}
	if len(w.body) == 0 {
		return nil
	}
	d := w.document(w.in(lang.Text{"thong-bao-ket-luan", "resolutions"}), w.phrase("names.conclusions"))
	d.Draft = m.Phase() != meeting.Ended
	d.Signatures = []Signature{w.headSignature()}
	if w.vietnamese() {
		w.asNotice(&d)
	} else {
		w.body = nil
		w.attended()
		d.Body = append(w.body, d.Body...)
		d.Heading, d.Subject = w.heldAs(d.Heading)
	}
	return []Document{d}
}

// asNotice puts the Vietnamese form around who came and what was concluded. At a giao ban who chairs concludes, elsewhere the meeting.
func (w *writer) asNotice(d *Document) {
	info, day := w.m.Info, held(w.m)
	var chairs []string
	for _, o := range w.m.With(meeting.Chair) {
		chairs = append(chairs, comrade(o.Person))
	}
	what, who := occasion(info.Title), orGap(list(chairs))
	opening := upperFirst(w.day(day)) + "," + w.atPlace() + " " + apposed(who) + " chủ trì " + what + "."
	if came := list(w.attendees()); came != "" && w.m.Came() > 0 { // else nobody called the roll
		opening += " Tham dự có " + came + "."
	}
	if !strings.ContainsAny(what, "0123456789") { // nothing else tells it from the one of last week
		what += " ngày " + w.Date(day)
	}
	subject, concludes := "Kết luận của "+what, w.acting().
		in(lang.Text{"Hội nghị thống nhất như sau:", "The meeting agreed:"})
	if w.words.Concludes() {
		reports := ""
		if len(w.taken(meeting.Report)) > 0 {
			reports = "báo cáo"
		}
		subject, concludes = "Kết luận của "+apposed(who)+" tại "+what, w.concluder(w.after(reports))+
			" kết luận như sau:"
		day = cmp.Or(w.m.Adjourned, day)
	}
	signed := w.handDay()
	if given, err := time.ParseInLocation(time.DateOnly, info.Conclusions.Date, w.Zone()); err == nil {
		signed = w.day(given)
	} else if w.words.Concludes() {
		signed = w.day(day)
	}
	closing := clause(name.Normalize(info.Cluster)) + " thông báo để biết, thực hiện./."
	d.Body = slices.Concat([]Block{Text(opening), Text(concludes)}, d.Body, []Block{Text(closing)})
	d.Letterhead.Number, d.Letterhead.PlaceDate = w.numbered(info.Conclusions.Number, symbolOf("TB", info)), w.placeDate(signed)
	d.Subject, d.Receivers = []string{unbroken(w.m, subject)}, w.receivers()
	tasks := slices.ContainsFunc(d.Body, func(b Block) bool { _, ok := b.(Table); return ok })
	if i := slices.Index(d.Receivers, asAttended); i >= 0 && tasks { // not all who have a task came
		d.Receivers = slices.Insert(d.Receivers, i+1, "Các tập thể, cá nhân được giao nhiệm vụ")
	}
}

// attendees are who came beside the chair. More members than a few lines take are counted.
func (w *writer) attendees() (all []string) {
	const mostNamed = 15
	for _, u := range w.m.Units {
		chairs := slices.ContainsFunc(w.m.With(meeting.Chair), func(o meeting.Officer) bool {
			return name.Equal(o.Person.Name, u.Name)
		})
		if came := u.Status == meeting.Present || u.Status == meeting.Left; came && !w.words.Persons {
			all = append(all, u.Name)
		} else if came && !chairs {
			all = append(all, comrade(u.Attendee()))
		}
	}
	switch {
	case len(all) > mostNamed:
		all = []string{
			w.in(lang.Text{"%s trên %s đơn vị", "%s of %s member(s)"}, w.number(w.m.Came()), w.number(len(w.m.Units))),
		}
	case len(all) > 0 && !w.words.Persons:
		all[0] = w.in(lang.Same("đại diện các đơn vị: %s"), all[0])
	}
	var guests []string
	for _, g := range w.m.Guests {
		guests = append(guests, comrade(g.Person))
	}
	if w.words.Concludes() { // the guests of an office's own staff are no superiors
		return append(all, guests...)
	}
	return append(guests, all...)
}

// atPlace is the place behind the day in a sentence; nothing where it is not known.
func (w *writer) atPlace() string {
	if place := clause(name.Normalize(w.m.Info.Place)); place != "" {
		return " tại " + place + ","
	}
	return ""
}

// taken are the items of a part that were held, as the minutes have them.
func (w *writer) taken(part meeting.Part) []*meeting.Item {
	return slices.DeleteFunc(slices.Clone(w.m.Items), func(it *meeting.Item) bool {
		return it.Part != part || it.Skipped || len(it.Spans) == 0 || w.leftOut(it)
	})
}

// after leads to a conclusion with what went before it: these reports, and the discussion if there was one.
func (w *writer) after(reports string) string {
	switch discussed := len(w.taken(meeting.Discussion)) > 0; {
	case reports != "" && discussed:
		return "Sau khi nghe " + reports + " và ý kiến thảo luận, "
	case reports != "":
		return "Sau khi nghe " + reports + ", "
	case discussed:
		return "Sau khi nghe ý kiến thảo luận, "
	}
	return ""
}

// concluder is who concludes, behind what leads to it: by the office where one chairs and has one.
func (w *writer) concluder(after string) string {
	if chairs := w.m.With(meeting.Chair); len(chairs) == 1 && clause(chairs[0].Person.Office) != "" {
		return after + upperFirst(clause(chairs[0].Person.Office))
	}
	return upperFirst(after + "chủ trì cuộc họp")
}

// conclusionsAndTasks are the two parts of a notice. What who chairs said for nobody in particular to do is a conclusion, no task.
func (w *writer) conclusionsAndTasks(decisions []*meeting.Decision) {
	var said []string
	var tasks []meeting.Directive
	for i, d := range decisions {
		said = append(said, DecisionText(w.m, d))
		if t := w.m.Task(d.ID); t != nil {
			tasks = append(tasks, *t)
			tasks[len(tasks)-1].Text = "Thực hiện kết luận số " + strconv.Itoa(i+1)
		}
	}
	for _, d := range w.m.Directives {
		switch {
		case !d.Own():
		case d.Owner+d.With+d.Due+w.giver(*d) == "":
			said = append(said, w.agreed(d.Text))
		default:
			tasks = append(tasks, *d)
		}
	}
	for _, it := range w.m.Items {
		if it.Part == meeting.Directing && w.words.Concludes() {
			w.note(it.Note)
		}
	}
	for i, s := range said {
		s, more, _ := strings.Cut(s, "\n")
		w.point(strconv.Itoa(i+1)+". ", s, more)
	}
	heading := "Nhiệm vụ cụ thể:"
	if giver := w.soleGiver(tasks); giver != "" { // said once, and not in each row
		heading = "Nhiệm vụ do " + addressed(giver) + ":"
		for i := range tasks {
			tasks[i].By = ""
		}
	}
	w.under(heading, func() { w.taskTable(tasks) })
}

// soleGiver is the giver of every row of a table of several tasks; empty where they differ, or earlier meetings add rows.
func (w *writer) soleGiver(tasks []meeting.Directive) string {
	if len(tasks) < 2 || len(w.m.Carried()) > 0 || slices.ContainsFunc(tasks, func(t meeting.Directive) bool { return t.By != tasks[0].By }) {
		return ""
	}
	return w.giver(tasks[0])
}

// taskTable is who must do what by when: these tasks, then what is left of earlier meetings at a giao ban, or has got a new deadline.
func (w *writer) taskTable(tasks []meeting.Directive) {
	t := Table{Columns: []Column{
		{Title: w.in(numberColumn), Width: 4, Align: Center},
		{Title: "Nội dung", Width: 18},
		{Title: "Chủ trì", Width: 10},
		{Title: "Phối hợp", Width: 8},
		{Title: "Thời hạn", Width: 8, Align: Center},
		{Title: "Ghi chú", Width: 9},
	}}
	row := func(d meeting.Directive, remark string) {
		owner, with, _ := strings.Cut(w.owner(&d), "phối hợp: ") // as a task is carried over
		task := upperFirst(clause(name.NormalizeText(d.Text)))
		t.Rows = append(t.Rows, []string{
			strconv.Itoa(len(t.Rows) + 1), task, w.inFull(owner), w.inFull(with), w.due(d.Due), remark,
		})
	}
	for _, d := range tasks {
		row(d, w.giver(d))
	}
	if carried := w.m.Carried(); len(carried) > 0 {
		was := map[meeting.ID]string{}
		for _, d := range w.m.Prepared().Carried() {
			was[d.ID] = d.Due
		}
		for _, d := range carried {
			switch due, known := was[d.ID]; {
			case d.Done:
			case known && due != d.Due:
				row(*d, "Thời hạn mới; hạn cũ: "+cmp.Or(w.due(due), "chưa có"))
			case w.words.Concludes():
				row(*d, "Đã giao tại "+occasion(d.Origin))
			}
		}
	}
	if len(t.Rows) > 0 {
		w.add(t.filled())
	}
}

// giver says who gave a task, where that was not who chairs.
func (w *writer) giver(d meeting.Directive) string {
	by := w.inFull(d.By)
	if by == "" || slices.ContainsFunc(w.m.With(meeting.Chair), func(o meeting.Officer) bool {
		return o.Person.Name != "" && strings.Contains(by, o.Person.Name) || name.Equal(by, o.Person.Office)
	}) {
		return ""
	}
	return apposed(by) + " giao"
}

// inFull names those who were noted in haste, "chị Hạnh, Văn phòng", by name and office, where only one at the meeting is called so.
func (w *writer) inFull(noted string) string {
	var said string
	var last meeting.Person
	for s := range strings.SplitSeq(clause(name.Normalize(noted)), ", ") {
		called := " " + name.Fold(familiar().ReplaceAllString(s, ""))
		switch p, ok := w.only(func(p meeting.Person) bool { return s != "" && strings.HasSuffix(" "+name.Fold(p.Name), called) }); {
		case ok:
			said, last = said+"; "+upperFirst(comrade(p)), p
		case last.IsZero(): // the name of a unit may have commas
			said += ", " + s
		case !name.Equal(s, last.Office):
			said, last = said+"; "+s, meeting.Person{}
		}
	}
	return upperFirst(strings.TrimLeft(said, ";, "))
}

// comrade names somebody as a notice does.
func comrade(p meeting.Person) string {
	p.Honorific = "đồng chí"
	return p.String()
}
