package minutes

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// MaxRowsInBody is the length of the longest list or table that concise minutes
// print in their main text. A longer one goes into an annex.
const MaxRowsInBody = 20

// ListNeedsAnnex reports whether a list of the given length belongs in an annex.
func (w *writer) ListNeedsAnnex(rows int) bool { return w.concise && rows > MaxRowsInBody }

// AddAnnex adds an annex to the minutes, and calls write to produce its
// content. It returns a reference such as "see the annex".
//
// referringEntry identifies the passage that will contain the reference. If
// that passage is left out, so is the annex. keySuffix distinguishes several
// annexes of the same passage.
func (w *writer) AddAnnex(referringEntry meeting.EntryKey, keySuffix, title string, write func()) (reference string) {
	key := entrykey.Annex + "/" + referringEntry + "/" + meeting.EntryKey(keySuffix)
	w.annexes = append(w.annexes,
		w.newMinutesEntry(key, entrySource{placement: placeFixed, annexOf: referringEntry}, func() {
			w.WriteHeading(1, w.annexHeading(title))
			write()
		}))
	return w.Localise(lang.Text{"xem Phụ lục kèm theo", "see the annex"})
}

// annexHeading returns title with the word "Annex", unless it has such a label of its own.
func (w *writer) annexHeading(title string) string {
	title = prose.UpperFirst(title)
	if markup.HasAnnexLabel(title) {
		return title
	}
	return w.Localise(lang.Text{"Phụ lục: %s", "Annex: %s"}, title)
}

// writeListOrAnnex writes lines as a list. If there are too many, it puts them
// in an annex with the given title, and writes a reference to it instead.
//
// passageKey identifies the passage being written. A passage can have several
// annexes, so annexName tells them apart.
func (w *writer) writeListOrAnnex(passageKey meeting.EntryKey, annexName, title string, lines []string) {
	if !w.ListNeedsAnnex(len(lines)) {
		w.WriteListWithoutCapitals(lines)
		return
	}
	w.WriteParagraphf("(%s.)",
		prose.UpperFirst(w.AddAnnex(passageKey, annexName, title, func() { w.WriteListWithoutCapitals(lines) })))
}

// setAnnexes adds the annexes in the section s to d. Vietnamese annexes have the headings of NĐ
// 30/2020/NĐ-CP, Phụ lục I: a label, the title in capitals, and the document that they belong to.
func (w *writer) setAnnexes(d *document.Document, s Section, documentName string) {
	d.Annexes = groupEntriesIntoAnnexes(s)
	if !w.IsVietnamese() {
		return
	}
	labels := labelAnnexes(d.Annexes)
	for i, annex := range d.Annexes {
		head := w.CaptureBlocks(func() {
			if _, title := cutAnnexLabel(annex.Title); title != "" {
				w.WriteBlocks(prose.Centred(document.Run{Text: strings.ToUpper(title), Bold: true}))
			}
			if !saysWhereItBelongs(annex) {
				w.WriteCentredItalic(w.attachedToLine(documentName, d.Letterhead))
			}
		})
		d.Annexes[i] = document.Annex{Title: labels[i], Body: slices.Concat(head, annex.Body)}
	}
}

// saysWhereItBelongs reports whether annex starts with its own "(Kèm theo …)" line.
func saysWhereItBelongs(annex document.Annex) bool {
	return len(annex.Body) > 0 && strings.HasPrefix(document.RunsText(document.RunsOf(annex.Body[0])), "(Kèm theo")
}

// attachedToLine returns the Vietnamese line that gives the number, date and issuer of the
// document that an annex belongs to.
func (w *writer) attachedToLine(documentName string, head document.Letterhead) string {
	parts := []string{"Kèm theo", documentName}
	if head.Number != "" {
		parts = append(parts, "số", w.ReferenceNumber(w.M.Info.Number, w.M.Info.Symbol))
	}
	parts = append(parts, w.FormatDay(cmp.Or(w.M.ClosedAt, prose.StartTime(w.M))))
	if !w.M.Info.LacksOrganisation() {
		parts = append(parts, "của", w.ShortOrganisationName())
	}
	return "(" + strings.Join(parts, " ") + ")"
}
