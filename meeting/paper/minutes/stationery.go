package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// Stationery returns a document with only the letterhead, the usual signature blocks and the
// recipients of the minutes of m. It lacks the edits of applyStationeryEdits.
func Stationery(m *meeting.Meeting) document.Document {
	w := newMinutesWriter(m, m.MinutesStyle())
	d := w.NewDocument("")
	w.setStationery(&d)
	return d
}

// setStationery sets the letterhead, signature blocks and recipients of the minutes d.
func (w *writer) setStationery(d *document.Document) {
	w.setLetterhead(d)
	d.Signatures = w.minutesSignatures()
	// Minutes need not be sent to anybody. Before the meeting, they are a form with blanks.
	if len(w.M.Info.Receiver) > 0 || w.M.Phase() == meeting.Planned {
		d.Receivers = w.minutesRecipients()
	}
}

// setLetterhead completes the letterhead of the minutes d, or removes it if the secretary
// did. An organisation that she typed in the title of a page is printed once.
func (w *writer) setLetterhead(d *document.Document) {
	d.Letterhead.Number = w.ReferenceLine(w.M.Info.Number, w.M.Info.Symbol)
	d.Letterhead.PlaceDate = w.MinutesPlaceDateLine()
	isIssuer := func(line string) bool { return name.Equal(line, prose.IssuerName(w.M.Info)) }
	isInTitle := w.isTypedOver(entrykey.Title) &&
		slices.ContainsFunc(markup.PlainLines(w.M.Wording(entrykey.Title).Lines), isIssuer)
	switch {
	case w.M.Wording(entrykey.Letterhead).Omit:
		d.Letterhead = document.Letterhead{}
	case !w.M.PrintsAsTyped() || !isInTitle:
	case !w.IsVietnamese() || d.Plain:
		d.Letterhead.Agency = ""
	case isIssuer(d.Heading) && len(d.Subject) > 0: // the official form has a place for it
		d.Heading, d.Subject = d.Subject[0], d.Subject[1:]
	}
}

// isRewordableStationery reports whether key identifies stationery that can be reworded. Such a key
// belongs to no section.
func isRewordableStationery(key meeting.EntryKey) bool {
	return key == entrykey.PlaceDate || key == entrykey.Recipients
}

// applyStationeryEdits rewords or removes the masthead, the place and date, and the recipients of
// the minutes d, as the secretary did. It adds no part that d lacks.
func (w *writer) applyStationeryEdits(d *document.Document) {
	edited := func(key meeting.EntryKey, generated ...string) []string {
		switch wording := w.M.Wording(key); {
		case wording.Omit:
			return nil
		case len(wording.Lines) > 0 && len(generated) > 0 && generated[0] != "":
			return slices.Clone(wording.Lines)
		}
		return generated
	}
	d.Plain = d.Plain || w.M.Wording(entrykey.Masthead).Omit
	d.Letterhead.PlaceDate = strings.Join(edited(entrykey.PlaceDate, d.Letterhead.PlaceDate), " ")
	d.Receivers = edited(entrykey.Recipients, d.Receivers...)
}
