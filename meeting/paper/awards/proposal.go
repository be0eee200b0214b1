package awards

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/slice"
)

// Proposal implements [thuky/meeting/paper.Proposal].
func Proposal(m *meeting.Meeting) []document.Document {
	elections := proposedAwards(m)
	if len(elections) == 0 {
		return nil
	}
	w, signer := newProposalWriter(m)
	w.WriteCentred(w.Phrase("proposal.to",
		"nơi nhận", cmp.Or(prose.AsClause(name.Normalize(m.Info.Addressee)), strings.Repeat(prose.BlankField, 10))))
	w.writeAwardProposalBody(elections)
	d := w.NewDocument(w.Phrase("names.proposal"))
	d.Draft = m.Phase() != meeting.Ended
	d.Letterhead.Number = w.ReferenceLine(m.Info.ProposalNumber, proposalReferenceSuffix(w.M.Info))
	d.Letterhead.PlaceDate = w.PlaceDateLine(w.FormatISODate(m.Info.ProposalDate, w.BlankDate()))
	d.Subject = []string{prose.KeepNamesTogether(m, w.proposalSubject(elections))}
	d.Signatures = []document.Signature{signer}
	d.Receivers = w.proposalRecipients()
	return []document.Document{d}
}

// Submitter returns the meeting under whose letterhead the award proposal and
// its list are issued. That is m itself, unless m is a council whose parent
// organisation submits them. The result is then a copy of m with the parent's details.
func Submitter(m *meeting.Meeting) *meeting.Meeting {
	f, parent := prose.NewFormatter(m), m.Info.AwardSubmitter()
	if parent == "" {
		return m
	}
	submitter := *m
	submitter.Info.Agency = parent
	if name.Equal(m.Info.Superior, parent) {
		submitter.Info.Superior = ""
	}
	if strings.Contains(m.Info.Symbol, "-HĐ") { // only the minutes use the council's own symbol
		submitter.Info.Number, submitter.Info.Symbol = f.ReferenceNumber(m.Info.Number, m.Info.Symbol), ""
	}
	return &submitter
}

// newProposalWriter returns a writer and the usual signature block for the award
// proposal or its attached list of winners. Both are those of the [Submitter].
func newProposalWriter(m *meeting.Meeting) (*Writer, document.Signature) {
	submitter := Submitter(m)
	w := NewWriter(prose.NewWriter(m).Fork(submitter))
	if submitter == m || m.Info.Authority+m.Info.Signatory+m.Info.Signer != "" {
		return w, w.HeadSignature()
	}
	return w, w.ProposedParentSignature()
}

// ProposalSignature returns the usual signature block of the award proposal.
func ProposalSignature(m *meeting.Meeting) document.Signature {
	_, signature := newProposalWriter(m)
	return signature
}

// proposalSubject returns the subject that the user set for the proposal, or
// else one that names the awards.
func (w *Writer) proposalSubject(elections []*meeting.Election) string {
	if custom := prose.AsClause(name.Normalize(w.M.Info.Proposal)); custom != "" {
		return custom
	}
	if subject := w.awardProposalSubjectLine(elections); subject != "" {
		return subject
	}
	awards := w.AwardAsObject("proposal.subject", w.joinAwardNames(elections))
	return w.Phrase("proposal.subject", "danh hiệu", awards, "năm", w.M.Info.YearName(w.M.Info.Year))
}

// proposalRecipients returns the recipients of the proposal: the addressee as
// "Như trên" (as above), followed by the meeting's other recipients.
func (w *Writer) proposalRecipients() []string {
	addressee := w.proposalAddressee()
	others := slices.DeleteFunc(w.RecipientLines(), func(s string) bool {
		line := prose.AsClause(s)
		namesAddressee := name.Equal(line, addressee) || name.Equal(line, prose.AsClause(w.M.Info.Addressee)) ||
			name.Equal(name.Bare(line), addressee)
		return s == prose.AttendeesRecipient || namesAddressee
	})
	if !w.IsVietnamese() {
		return others
	}
	return append([]string{"Như trên"}, others...)
}

// proposalReferenceSuffix returns the letters that follow the number in the
// award proposal's reference, such as "TTr-CTĐ1". It returns "" in English.
func proposalReferenceSuffix(info meeting.Info) string {
	if info.Locale.Lang() != lang.Vietnamese {
		return ""
	}
	return prose.ReferenceSuffix("TTr", info)
}

// writeSeatsReferredToCouncil writes the award seats that the meeting could not
// fill and referred to the awards council.
func (w *Writer) writeSeatsReferredToCouncil() {
	for _, r := range w.M.Rounds {
		referred := r.Settlement != nil && r.Settlement.Way == meeting.Council
		if r.State == meeting.Declared && referred && !w.terms.IsElection(r) {
			w.WriteParagraphf("%s%s", w.terms.VotePurposePrefix(r),
				w.votes.DescribeDecisionOnUnfilledSeats(r, *r.Settlement))
		}
	}
}

// joinAwardNames joins the official names of awards for use in a sentence.
func (w *Writer) joinAwardNames(elections []*meeting.Election) string {
	names := slice.Map(elections, func(e *meeting.Election) string { return name.Normalize(e.OnPaper()) })
	return prose.JoinWithAnd(w.Lang(), names)
}

// proposedAwards returns the awards that have at least one winner. It excludes
// elections and whatever else the meeting decides itself, which need no proposal.
func proposedAwards(m *meeting.Meeting) []*meeting.Election {
	return slices.DeleteFunc(slices.Clone(m.Elections), func(e *meeting.Election) bool {
		return !e.WinnersNeedOutsideApproval() || len(m.Winners(e)) == 0
	})
}

// awardProposalSubjectLine returns the subject line of the letter that asks a
// higher authority to grant the awards in titles. The line is in Vietnamese,
// "Về việc …" (Regarding …), and lists each request.
//
// It returns "" if the standard subject line will do. A special line is needed
// only if an award grades its candidates or uses a custom verb, such as "công
// nhận" (recognise).
func (w *Writer) awardProposalSubjectLine(elections []*meeting.Election) string {
	hasOwnPurpose := func(e *meeting.Election) bool {
		return w.terms.PurposeOfGradedOrRewordedAward(e) != "" && !w.asksAddressee(e)
	}
	if !slices.ContainsFunc(elections, hasOwnPurpose) {
		return ""
	}
	var purposes []string
	for i, e := range elections {
		if i > 0 && namesGrantor(e) && e.VerbForAwardResult() == elections[i-1].VerbForAwardResult() {
			purposes[len(purposes)-1] += ", " + prose.AsClause(e.OnPaper())
			continue
		}
		purposes = append(purposes, w.terms.ElectionOrAwardPurpose(e))
	}
	subject, year := "Về việc "+prose.JoinSemicolons(purposes), " năm "+w.M.Info.YearName(w.M.Info.Year)
	return strings.TrimSuffix(subject, year) + year
}
