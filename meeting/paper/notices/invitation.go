package notices

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/phrase"
)

// writeSubmittedMotions writes the motions that were submitted in advance. They
// follow the agenda, so that members can read them before the meeting.
func (w *writer) writeSubmittedMotions() {
	for _, it := range w.M.Items {
		for _, s := range it.Submissions {
			label := w.Localise(lang.Text{"Biểu quyết ở nội dung %s", "Motion under item %s"},
				w.M.ItemNumberOrQuotedName(it))
			switch text := terms.SplitMotion(s.Question); {
			case text.AsTyped:
				w.WriteLabelled(label, "")
				w.WriteMarkup("", prose.ReplacePastedBullets(s.Question))
			case len(text.Parts) == 0:
				w.WriteAndFormatEmphasis(s.Question, func() {
					w.WriteLabelled(label, prose.UpperFirst(prose.AsSentence(text.Lead)))
				})
			default:
				w.WriteAndFormatEmphasis(s.Question, func() {
					w.WriteLabelled(label, prose.UpperFirst(text.Lead))
					w.WriteNote(strings.Join(text.Parts, "\n"))
				})
			}
			w.WriteParagraph(w.terms.MoverSentence(&meeting.Round{Motion: s.Motion}))
		}
	}
}

// AsInvited returns m as it was before it began, but with its present terms and masthead words,
// and with the corrections that were made after the close.
func AsInvited(m *meeting.Meeting) *meeting.Meeting {
	invited := *m.Prepared()
	invited.HouseStyle.Terms = m.HouseStyle.Terms
	invited.HouseStyle.MastheadText = m.HouseStyle.MastheadText
	if closed := stateBeforeCorrections(m); closed != nil {
		copyCorrections(&invited, closed, m)
	}
	return &invited
}

// stateBeforeCorrections returns m as it was at the close. It returns nil if m has not been held
// and closed, or if its details and agenda items have not changed since.
func stateBeforeCorrections(m *meeting.Meeting) *meeting.Meeting {
	if m.Began().IsZero() || m.Phase() != meeting.Ended {
		return nil
	}
	isCorrected := false
	for _, step := range slices.Backward(m.InForce()) {
		switch step.Body.(type) {
		case meeting.InfoChanged, meeting.ItemChanged:
			isCorrected = true
		case meeting.Closed:
			if !isCorrected {
				return nil
			}
			return m.AsOf(step.Event.Seq)
		}
	}
	return nil
}

// copyCorrections copies to invited each name and detail of m that differs from closed. A change
// before the close is left out, because it may be a change of plan and not a correction.
func copyCorrections(invited, closed, m *meeting.Meeting) {
	correct := func(field *string, atClose, now string) {
		if now != atClose {
			*field = now
		}
	}
	correct(&invited.Info.Organisation, closed.Info.Organisation, m.Info.Organisation)
	correct(&invited.Info.Title, closed.Info.Title, m.Info.Title)
	correct(&invited.Info.Place, closed.Info.Place, m.Info.Place)
	correct(&invited.Info.City, closed.Info.City, m.Info.City)
	correct(&invited.Info.Superior, closed.Info.Superior, m.Info.Superior)
	correct(&invited.Info.Agency, closed.Info.Agency, m.Info.Agency)
	for _, it := range invited.Items {
		if atClose, now := closed.Item(it.ID), m.Item(it.ID); atClose != nil && now != nil {
			correct(&it.Name, atClose.Name, now.Name)
			correct(&it.Who, atClose.Who, now.Who)
		}
	}
}

// Invitation returns the invitation with the agenda (Giấy mời, NĐ
// 30/2020/NĐ-CP, Phụ lục III, Mẫu 1.7), which in English is the notice of the
// meeting. One document serves everyone who is invited.
// It returns nil if there are no items, unless the agenda is left open.
func Invitation(m *meeting.Meeting) []document.Document {
	m = AsInvited(m)
	w := newWriter(m)
	t, _ := w.agendaTable(w.IsVietnamese()) // a Vietnamese invitation must fit on one page
	if len(t.Rows) == 0 && !m.HasOpenAgenda() {
		return nil
	}

	if w.IsVietnamese() {
		w.writeInvitees()
		w.WriteParagraphf("Tới dự %s.", w.MeetingName(m.Info.Title))
		w.OwnPhrases = phrase.Set{"minutes.chairs": prose.ShortChairLabel}
		if !w.MeetingType.IsCongress { // a congress has yet to elect its chairs
			w.WriteField("minutes.chairs",
				prose.AsSentence(prose.TextOrBlankField(w.JoinNames(w.OfficerNames(meeting.Chair)))))
		}
		w.WriteLabelled(w.Localise(prose.TimeColumn), prose.AsSentence(w.FormatDateTime(m.Info.Start)))
		w.WriteField("minutes.place", prose.AsSentence(prose.TextOrBlankField(m.Info.Place)))
	}

	if len(t.Rows) > 0 {
		w.WriteBlocks(prose.WithoutEmptyColumns(t))
	}
	w.writeSubmittedMotions()
	if w.IsVietnamese() {
		w.WriteParagraph("Rất mong được đón tiếp./.")
	}

	d := w.NewDocument(w.Phrase("names.invitation"))
	if w.IsVietnamese() {
		d.Letterhead.Number = w.ReferenceLine("", prose.ReferenceSuffix("GM", m.Info))
		d.Letterhead.PlaceDate = w.PlaceDateLine(w.BlankDate())
		d.Signatures = []document.Signature{w.HeadSignature()}
		d.Receivers, d.Subject = w.invitationRecipients(), w.SubjectLines()[:1] // the first line already names the host
	} else {
		d.Heading, d.Subject = w.englishNoticeHeading(d.Heading)
		d.Signatures = []document.Signature{w.SecretarySignature()}
	}
	return []document.Document{d}
}

// writeInvitees writes the Vietnamese sentence that invites each guest, and the members as a group.
// It leaves a line to fill in if the meeting has no list of members.
func (w *writer) writeInvitees() {
	var invitees []string
	for _, g := range w.M.Guests {
		invitees = append(invitees, w.guestWithOffice(g))
	}
	members := lang.Text{"đại diện các đơn vị thành viên", "the members' representatives"}
	if w.Settings.Persons {
		members = lang.Text{"các đơn vị thành viên", "the members"}
	}
	if len(w.M.Units) > 0 {
		invitees = append(invitees, w.Localise(members)+".")
	}
	w.WriteParagraphf("%s trân trọng kính mời: %s", prose.IssuerName(w.M.Info), strings.Join(invitees, "; "))
	if len(w.M.Units) == 0 {
		w.WriteBlankLine()
	}
}

// invitationRecipients returns the meeting's recipients, with "Như trên" (as above) for those who attend.
func (w *writer) invitationRecipients() []string {
	lines := w.RecipientLines()
	if at := slices.Index(lines, prose.AttendeesRecipient); at >= 0 {
		lines[at] = "Như trên"
	}
	return lines
}

// englishNoticeHeading returns the heading and subject of an English notice,
// which say where and when the meeting will be held. An unknown place becomes a
// blank.
func (w *writer) englishNoticeHeading(documentName string) (heading string, subject []string) {
	info := w.M.Info
	lines := w.SubjectLines()
	return documentName + " of " + w.TitleWithArticle(lines[0]), append(lines[1:],
		"to be held "+w.EnglishDateAndTimePhrase(info.Start), w.PlaceLine(prose.TextOrBlankField(info.Place)))
}
