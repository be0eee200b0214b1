package minutebook

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/search"
	"thuky/tui/internal/text"
)

// Tables returns a document with the actions, decisions and attendance of b, in the
// language of its latest meeting.
func (b *Book) Tables() paper.Document {
	locale := b.Meetings[len(b.Meetings)-1].Locale
	l := locale.Lang()
	d := paper.Document{
		File: text.BookFile[l], Heading: text.BookHeading[l], Lang: l, Landscape: true, Plain: true,
		Letter: locale.American(),
	}
	if b.Name != "" {
		d.Subject = []string{b.Name}
	}
	for _, t := range []document.Table{b.actionTable(locale), b.decisionTable(l), b.attendanceTable(l)} {
		d.Body = append(d.Body, t)
	}
	return d
}

func newTable(l lang.Lang, caption lang.Text, titles ...lang.Text) document.Table {
	t := document.Table{Caption: caption[l]}
	for _, title := range titles {
		t.Columns = append(t.Columns, document.Column{Title: name.Capitalise(title[l])})
	}
	return t
}

func (b *Book) actionTable(locale meeting.Locale) document.Table {
	l := locale.Lang()
	t := newTable(l, text.ActionsName, text.BookWording, text.ActionOwner, text.ActionDue, text.BookOrigin,
		text.BookState)
	for _, a := range b.Actions {
		t.Rows = append(t.Rows, []string{
			text.PlainTextOnOneLine(a.Text), name.Normalize(a.Owner), text.FormatISODate(locale, a.Due),
			name.Normalize(a.Origin), text.Outcomes[a.Outcome()][l],
		})
	}
	return t
}

func (b *Book) decisionTable(l lang.Lang) document.Table {
	t := newTable(l, text.DecisionsName, text.BookOrigin, text.BookWording, text.BookRemark)
	for _, p := range b.Decisions {
		remark := ""
		if p.Corrects != nil {
			remark = text.BookCorrects.In(l, p.Corrects.origin)
		} else if p.Outcome == search.StruckOut {
			remark = text.Outcomes[p.Outcome][l]
		}
		t.Rows = append(t.Rows, []string{p.In.origin, p.Text, remark})
	}
	return t
}

// attendanceTable counts each person's meetings by status. A spreadsheet also gets a column
// for each meeting.
func (b *Book) attendanceTable(l lang.Lang) document.Table {
	titles, held := []lang.Text{text.BookName}, b.Held()
	statuses := []meeting.Status{meeting.Present, meeting.Left, meeting.Excused, meeting.Absent, meeting.Unmarked}
	for _, status := range statuses {
		titles = append(titles, text.Statuses[status])
	}
	t, full := newTable(l, text.BookAttendance, titles...), newTable(l, text.BookAttendance, titles...)
	for _, m := range held {
		full.Columns = append(full.Columns, document.Column{Title: m.origin})
	}
	for _, p := range b.People {
		counts, marks, row := map[meeting.Status]int{}, make([]string, len(held)), []string{p.Name}
		for i, m := range held {
			if u := p.In(m); u != nil {
				counts[u.Status]++
				marks[i] = text.Statuses[u.Status][l]
			}
		}
		for _, status := range statuses {
			row = append(row, strconv.Itoa(counts[status]))
		}
		t.Rows, full.Rows = append(t.Rows, row), append(full.Rows, slices.Concat(row, marks))
	}
	t.Data = &full
	return t
}
