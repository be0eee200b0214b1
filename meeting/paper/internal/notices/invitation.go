package notices

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/prose"
	"thuky/meeting/paper/internal/terms"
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

// AsInvited returns m as it was before it began, but with its present terms and masthead words. It
// also has the names and details that were changed after the close, which can only be corrections.
func AsInvited(m *meeting.Meeting) *meeting.Meeting {
	invited := *m.Prepared()
	invited.HouseStyle.Terms = m.HouseStyle.Terms
	invited.HouseStyle.MastheadText = m.HouseStyle.MastheadText
	if m.Began().IsZero() || m.Phase() != meeting.Ended {
		return &invited
	}
	for _, step := range slices.Backward(m.InForce()) {
		switch b := step.Body.(type) {
		case meeting.Closed:
			return &invited
		case meeting.InfoChanged:
			was, now := &invited.Info, m.Info
			was.Title, was.Place, was.City = now.Title, now.Place, now.City
			was.Superior, was.Agency = now.Superior, now.Agency
		case meeting.ItemChanged:
			if was, now := invited.Item(b.ID), m.Item(b.ID); was != nil && now != nil {
				was.Name, was.Who = now.Name, now.Who
			}
		}
	}
	return &invited
}

// Invitation implements [thuky/meeting/paper.Invitation].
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
	return documentName + " of " + prose.WithDefiniteArticle(lines[0]), append(lines[1:],
		"to be held "+w.EnglishDateAndTimePhrase(info.Start), w.PlaceLine(prose.TextOrBlankField(info.Place)))
}
