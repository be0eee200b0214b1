package minutes

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/attendance"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// Delegates returns the list of delegates that is attached to the minutes of a
// congress, and to the concise minutes of a Vietnamese conference of
// organisations. It has remarks on those who attended only part of the meeting.
// It returns nil for other meetings, and if nobody came.
func Delegates(m *meeting.Meeting) []document.Document {
	if !newMinutesWriter(m, m.MinutesStyle()).suitsDelegateList() {
		return nil
	}

	w := newWriter(m)
	t := w.NumberedTable(4,
		document.Column{Title: w.WithTerms("Đơn vị"), Width: 11},
		w.Column(prose.NameColumn, 11),
		w.Column(prose.OfficeColumn, 12),
		w.Column(prose.RemarkColumn, 10),
	)
	inFull := t // for a spreadsheet, which has only the members
	for _, u := range m.Units {
		if !prose.HasAttended(u) {
			continue
		}

		p, remarks := u.Attendee(), w.attendanceRemarks(u)
		if listed := m.WithOrganisationInJobTitle(u.Participant()); p.Office == "" && listed.Office != u.Name {
			p = listed // only the list of officers has the job title
		}
		if !m.HasVote(u) { // the total in the minutes leaves them out
			remarks = append(remarks, w.Localise(attendance.NoVoteRemark))
		}

		member, office, remark := u.Name, prose.OfficeWithoutMemberName(p, u.Name), prose.JoinSemicolons(remarks)
		if w.Settings.Persons {
			member, office = "", p.Office
		}
		prose.AddNumberedRow(&t, member, p.Name, office, prose.UpperFirst(remark))
		prose.AddNumberedRow(&inFull, member, p.Name, p.Office, prose.UpperFirst(remark))
	}
	if !w.Settings.Persons {
		t = w.withGuestsFirst(t)
		t.Data = new(prose.WithoutEmptyColumns(inFull))
	}

	if w.attachesOwnDocuments() {
		w.WriteCentredItalic("(Kèm theo Biên bản số " + w.ReferenceNumber(m.Info.Number, m.Info.Symbol) + " " +
			w.FormatDate(prose.MeetingDay(m)) + ")")
	}
	w.WriteBlocks(prose.WithoutEmptyColumns(t))

	d := w.NewDocument(prose.NormaliseUpper(w.delegateListTitle()))
	d.Subject, d.Draft = w.SubjectLines(), m.Phase() != meeting.Ended
	d.Signatures = []document.Signature{w.SecretarySignature()}
	return []document.Document{d}
}

// delegateListTitle returns the title of the list of delegates, by which the minutes also cite it.
func (w *writer) delegateListTitle() string {
	if w.MeetingType.IsCongress {
		return w.Localise(lang.Text{"Danh sách đơn vị có mặt", "Members present"})
	}
	return w.WithTerms("Danh sách đại biểu")
}

// withGuestsFirst returns the table of delegates with any guests above the members.
func (w *writer) withGuestsFirst(t document.Table) document.Table {
	guests := prose.WithoutMembers(w.M, w.M.GuestsAttending())
	if len(guests) == 0 {
		return t
	}
	rows := [][]string{{"I", w.WithTerms("Đại biểu, khách mời"), "", "", ""}}
	for i, g := range guests {
		rows = append(rows, []string{strconv.Itoa(i + 1), "", g.Person.Name, g.Person.Office, ""})
	}
	t.Headings = []int{0, len(rows)}
	t.Rows = append(append(rows, []string{"II", w.Phrase("minutes.members"), "", "", ""}), t.Rows...)
	return t
}
