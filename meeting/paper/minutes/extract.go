package minutes

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// Extracts returns certified extracts of the minutes, one for each decision
// that is in force and not procedural (Bản trích sao, NĐ 30/2020/NĐ-CP, Điều 25
// and Phụ lục I). An extract has the heading of the minutes, the decision under
// its agenda item, and the certification below a line.
func Extracts(m *meeting.Meeting) (extracts []document.Document) {
	decisions := slices.DeleteFunc(slices.Clone(m.Decisions), func(d *meeting.Decision) bool {
		return d.Number == 0 || d.Struck != "" || m.Procedural(d)
	})
	if len(decisions) == 0 {
		return nil
	}

	w := newMinutesWriter(m, m.MinutesStyle())
	passages := w.printedPassagesOnResults()
	for _, d := range decisions {
		if quoted := w.quoteDecision(passages, d); quoted != nil {
			extracts = append(extracts, w.fork(m).buildExtract(d, quoted))
		}
	}

	if _, isStored := m.SignedText(); isStored && extracts == nil { // any stored ones need a certification
		return []document.Document{w.fork(m).buildExtract(decisions[0], nil)}
	}
	return extracts
}

// A resultPassage is a passage of the minutes with its [SubjectOf].
type resultPassage struct {
	*Entry
	section  meeting.SectionID
	position int // among all printed passages
	vote     *meeting.Round
	decision *meeting.Decision
}

// follows reports whether the minutes print p directly after previous.
func (p resultPassage) follows(previous resultPassage) bool {
	return p.section == previous.section && p.position == previous.position+1
}

// printedPassagesOnResults returns, in order, the passages that the minutes print on votes and decisions.
func (w *writer) printedPassagesOnResults() (passages []resultPassage) {
	position := 0
	for _, s := range w.buildSections() {
		for i, e := range s.Entries {
			if e.Printed == nil {
				continue
			}

			position++
			if r, d := SubjectOf(w.M, e.Key); r != nil || d != nil {
				passages = append(passages, resultPassage{&s.Entries[i], s.ID, position, r, d})
			}
		}
	}
	return passages
}

// quoteDecision returns the text of those passages that report d, with "…" for any text between
// them. It returns nil if none of them has its outcome.
func (w *writer) quoteDecision(passages []resultPassage, d *meeting.Decision) (quoted []document.Block) {
	rounds := w.votesBehind(d)
	passages = slices.DeleteFunc(slices.Clone(passages), func(p resultPassage) bool {
		if id := p.Key.DecisionID(); id != "" {
			return id != d.ID
		}
		return p.decision != d && !slices.Contains(rounds, p.vote)
	})
	hasOutcome := func(p resultPassage) bool { return p.vote == nil || (p.round != nil && p.round.Amends == "") }
	if !slices.ContainsFunc(passages, hasOutcome) {
		return nil
	}

	if first := passages[0]; len(passages) > 1 && first.Key == meeting.DecisionKey(d.ID) && !first.isReworded() {
		passages = passages[1:] // the list of decisions has the same words
	}
	for i, p := range passages {
		if i > 0 && !p.follows(passages[i-1]) {
			quoted = append(quoted, document.Text("…"))
		}
		quoted = append(quoted, p.Printed...)
		if len(p.Printed) == 0 { // it is a row of an earlier passage's table
			quoted = append(quoted, prose.BlocksFromMarkup(p.Lines)...)
		}
	}
	return quoted
}

// votesBehind returns the votes whose passages report how d was decided.
func (w *writer) votesBehind(d *meeting.Decision) []*meeting.Round {
	r := w.M.Round(d.Round)
	if r == nil {
		return nil
	}

	rounds := append(w.M.AmendmentsTo(r), r)
	if d.Whole && !r.IsMotion() {
		rounds = append(rounds, w.M.DeclaredOn(w.M.Election(r.Election))...)
	}
	if shared := w.votes.AwardVotesReportedInSameTable(r); shared != nil {
		rounds = append(rounds, shared[0])
	}
	return rounds
}

// buildExtract returns the extract that certifies quoted, the text of the minutes on decision.
func (w *writer) buildExtract(decision *meeting.Decision, quoted []document.Block) document.Document {
	m := w.M
	w.WriteParagraph("…")
	w.writeItemHeadingsOf(decision)
	w.WriteBlocks(quoted...)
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

// extractSeparator is the line between the copied text and its certification.
const extractSeparator = "______________________________________________________________"
