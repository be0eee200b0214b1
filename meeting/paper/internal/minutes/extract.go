package minutes

import (
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/prose"
)

// Extracts implements [thuky/meeting/paper.Extracts].
func Extracts(m *meeting.Meeting) []document.Document {
	var out []document.Document
	for _, d := range m.Decisions {
		if d.Number > 0 && d.Struck == "" && !m.Procedural(d) {
			out = append(out, buildExtract(m, d))
		}
	}
	return out
}

func buildExtract(m *meeting.Meeting, decision *meeting.Decision) document.Document {
	w := newMinutesWriter(m, m.MinutesStyle()) // the decision has its number in the minutes
	w.isExtract = true
	w.WriteParagraph("…")
	w.writeItemHeadingsOf(decision)
	copied := w.CaptureBlocks(func() { w.writeDecisionAsWordedInMinutes(decision) })
	w.WriteBlocks(copied...)
	w.writeCountCorrectionsMissingFrom(BlocksToMarkup(copied), decision)
	w.WriteParagraph("…")
	w.WriteCentred(extractSeparator)
	if w.IsVietnamese() {
		w.WriteBlocks(prose.Centred(document.Run{Text: prose.NormaliseUpper(prose.IssuerName(m.Info)), Bold: true}))
		w.WriteCentred(w.ReferenceLine("", prose.ReferenceSuffix("TrS", m.Info)))
	}
	w.WriteBlocks(prose.Centred(document.Run{Text: w.Phrase("names.extract"), Bold: true}))
	if w.IsVietnamese() {
		w.WriteParagraphf("Trích từ Biên bản số %s, %s.", w.ReferenceNumber(m.Info.Number, m.Info.Symbol),
			w.FormatDate(prose.MeetingDay(m)))
		w.WriteCentredItalic(w.PlaceDateLine(w.BlankDate()))
	} else {
		w.WriteParagraph("Certified as a true extract from the minutes.")
	}
	d := w.newPartOfMinutes(w.Phrase("names.minutes"))
	d.File = w.LocaliseFileName(lang.Text{"trich-bien-ban", "extract"}) + "-" + strconv.Itoa(m.PrintedNumber(decision))
	d.Letterhead.Number = w.ReferenceLine(m.Info.Number, m.Info.Symbol)
	if title := m.Wording(meeting.HeadingKey(meeting.HeadSection)).Lines; len(title) > 0 {
		setTitleFromBlocks(&d, blocksWithFirstLineAsHeading(title, 1))
	}
	d.Draft = m.Signing.IsZero() // only signed minutes can be certified
	d.Signatures = []document.Signature{w.SecretarySignature()}
	if w.IsVietnamese() {
		d.Signatures = []document.Signature{w.HeadSignature()}
	}
	return d
}

// writeDecisionAsWordedInMinutes writes d in the secretary's own words, if she reworded
// it in the minutes.
func (w *writer) writeDecisionAsWordedInMinutes(d *meeting.Decision) {
	number, underItem := w.decisionNumberPrefix(d), meeting.DecisionKey(d.ID)
	isListed := w.hasDecisionList() ||
		(w.M.SectionOf(meeting.DecisionsListingKey) != "" && !w.M.Wording(meeting.DecisionsListingKey).Omit)
	if !isListed {
		number = ""
	}
	onlyInVote := w.decisionNumberInMinutes(d) == 0 || (w.IsVietnamese() && !isListed)
	if r := w.M.Round(d.Round); r != nil && r.Title == "" { // one round of an election may not decide it
		underItem = meeting.VoteKey(r.ID)
	}
	switch listed, own := w.M.Wording(meeting.DecisionListEntryKey(d.ID)).Lines, w.M.Wording(underItem).Lines; {
	case len(listed) > 0:
		w.WriteBlocks(prose.BlocksFromMarkup(listed)...)
	case len(own) > 0:
		w.WriteMarkup(number, strings.Join(own, "\n"))
	case underItem == meeting.VoteKey(d.Round) && onlyInVote:
		w.votes.WriteVote(w.M.Round(d.Round))
	default:
		w.writeDecision(number, d)
	}
}

// extractSeparator is the line between the copied text and its certification.
const extractSeparator = "______________________________________________________________"
