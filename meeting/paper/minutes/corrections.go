package minutes

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// minutesEntriesForCorrections returns an entry for each formal correction
// (đính chính). A correction is listed at the end, and leaves the earlier text
// unchanged.
func (w *writer) minutesEntriesForCorrections() (entries []Entry) {
	for i, a := range w.M.FormalCorrections {
		key := entryKeyWithIndex(entrykey.Correction, i)
		if !w.M.Signing.IsZero() && a.At.After(w.M.Signing) {
			key += "/signed" // a new key, so that wording for an undone correction cannot hide this one
		}
		if len(a.Of) == 0 || slices.ContainsFunc(a.Of, isCorrection) {
			entries = append(entries, w.newEntryWithFixedPosition(key, func() { w.writeCorrection(a) }))
		}
	}
	entries = append(entries, w.minutesEntriesForUnreportedChanges()...)
	if entries == nil {
		return nil
	}
	heading := w.newEntryWithFixedPosition(entrykey.Corrections, func() { w.writeSectionHeading("minutes.amendments") })
	return slices.Insert(entries, 0, heading)
}

// isCorrection reports whether the minutes list the change c. They do not list a number that was
// missing, or a first detail of the award proposal, because those correct nothing that was signed.
func isCorrection(c meeting.Change) bool {
	givenLater := []string{"number", "proposal_number", "proposal_date", "proposal", "addressee"}
	return c.Was != "" || !slices.Contains(givenLater, c.Field)
}

func (w *writer) writeCorrection(a meeting.FormalCorrection) {
	made, when, phrase := w.M.TimeOfCorrection(a), w.BlankDateTime(), w.PhraseForUnknownTime
	if made.TimeKnown {
		when, phrase = w.WithTimesAlwaysPrinted().FormatDateTime(made.Time), w.Phrase
	}
	if a.After {
		when += w.Localise(lang.Text{" (sau khi Hội nghị kết thúc)", " (after the meeting)"})
	}
	w.WriteParagraph(phrase("minutes.amended",
		"giờ", when, "người", prose.AsName(a.By), "nội dung", prose.AsClause(FormalCorrectionText(w.M, a)),
		"lý do", prose.ReasonClause(a.Reason)))
}

// FormalCorrectionText describes a formal correction to the minutes. It lists the
// letterhead fields and phrases that the correction changed. If there are none,
// it returns the correction's own text.
func FormalCorrectionText(m *meeting.Meeting, a meeting.FormalCorrection) string {
	w := newWriter(m)
	var parts []string
	phrases := 0
	for _, c := range a.Of {
		if strings.HasPrefix(c.Field, "phrases.") {
			phrases++
		} else {
			parts = append(parts, w.describeFieldChange(c))
		}
	}
	if phrases > 0 {
		parts = append(parts,
			w.Localise(lang.Text{"câu chữ của các văn bản (%s câu)", "the wording of the papers (%s sentence(s))"},
				w.FormatCount(phrases)))
	}
	if len(parts) == 0 {
		return a.Text
	}
	return prose.JoinSemicolons(parts)
}

// letterheadFieldNames maps the JSON key of each letterhead and signature field
// to its display name.
var letterheadFieldNames = map[string]lang.Text{
	"superior":        {"cơ quan chủ quản", "parent organisation"},
	"agency":          {"cơ quan ban hành", "issuing organisation"},
	"number":          {"số biên bản", "number of the minutes"},
	"symbol":          {"ký hiệu biên bản", "minutes reference"},
	"proposal_number": {"số Tờ trình", "number of the proposal"},
	"proposal_date":   {"ngày của Tờ trình", "date of the proposal"},
	"proposal":        {"trích yếu Tờ trình", "subject of the proposal"},
	"addressee":       {"nơi Tờ trình kính gửi", "addressee of the proposal"},
	"authority":       {"quyền hạn của người ký", "authority of the signatory"},
	"signatory":       {"chức vụ của người ký", "office of the signatory"},
	"signer":          {"họ tên người ký", "name of the signatory"},
	"receiver":        {"nơi nhận", "recipients"},
}

// describeFieldChange describes a change to one letterhead field.
func (w *writer) describeFieldChange(c meeting.Change) string {
	before, after := joinLines(c.Was), joinLines(c.Now)
	if strings.HasSuffix(c.Field, "number") {
		before, after = w.PadDocumentNumber(before), w.PadDocumentNumber(after)
	}
	if c.Field == "agency" { // without one, the organisation that meets issues the documents
		organisation := prose.OrganisationName(w.M.Info)
		before, after = cmp.Or(before, organisation), cmp.Or(after, organisation)
	}
	field := letterheadFieldNames[c.Field]
	switch {
	case before == "":
		return w.Localise(lang.Text{"%s ghi là “%s”", "%s: “%s”"}, field, after)
	case after == "":
		return w.Localise(lang.Text{"%s bỏ “%s”", "%s: “%s” left out"}, field, before)
	default:
		return w.Localise(lang.Text{"%s “%s” sửa thành “%s”", "%s: “%s” changed to “%s”"}, field, before, after)
	}
}
