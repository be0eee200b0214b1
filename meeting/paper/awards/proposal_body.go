package awards

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/paper/prose"
)

// writeAwardProposalBody writes the text of the award proposal, the letter that asks
// a higher authority to grant the awards in titles. It covers the legal basis,
// the meeting, each award's winners, any choices left to a higher council, and
// the attachments.
func (w *Writer) writeAwardProposalBody(elections []*meeting.Election) {
	w.writeLegalBasis()
	w.writeMeetingDateAndAttendance(elections)
	w.writeSentenceAskingForAwards()
	for i, e := range elections {
		var names []string
		for _, c := range w.M.Winners(e) {
			names = append(names, w.CandidateWithOffice(c).String())
		}
		w.WriteParagraphf("%d. %s", i+1, prose.UpperFirst(w.awardRequestLine(e)))
		w.WriteList(names)
		w.WriteParagraph(w.votes.QuorumRemark(w.M.Wins(e)...))
	}
	w.writeAwardMotions()
	w.writeSeatsReferredToCouncil()
	w.WritePhrase("proposal.attached", "danh sách", w.JoinNames(w.enclosureNames()))
	w.WritePhrase(w.proposalClosingPhraseKey(), "cụm", w.proposalSubmitter(), "cấp trên", w.proposalAddressee())
}

// awardMotions returns the decision of each carried motion that proposes an award.
func (w *Writer) awardMotions() []*meeting.Decision {
	return slices.DeleteFunc(slices.Clone(w.M.Decisions), func(d *meeting.Decision) bool {
		r := w.M.Round(d.Round)
		return r == nil || !r.ProposesAward || !r.Carried() || d.Struck != ""
	})
}

// writeAwardMotions quotes each of the [Writer.awardMotions] in a sentence of its own, because the secretary's
// words need not continue the sentence that introduces the other awards.
func (w *Writer) writeAwardMotions() {
	lead := lang.Text{"Hội nghị cũng đã thông qua nội dung sau%s:", "The meeting also carried this motion%s:"}
	for _, d := range w.awardMotions() {
		w.WriteParagraph(w.StyleForDecisions().Localise(lead, w.votes.SupportInBrackets(w.M.Round(d.Round))))
		w.WriteMarkup("", w.votes.ListedDecisionText(d))
	}
}

// writeLegalBasis cites the laws and regulations in the organisation's house
// style. It writes nothing if there are none.
func (w *Writer) writeLegalBasis() {
	var laws []string
	for _, law := range w.M.HouseStyle.LegalBasis {
		law = prose.BulletPattern().ReplaceAllString(law, "")
		law = prose.WithoutRepeat("Căn cứ:", prose.WithoutRepeat("Căn cứ", law))
		laws = append(laws, prose.AsClause(law))
	}
	switch {
	case len(laws) == 0:
	case w.IsVietnamese():
		for i, law := range laws {
			end := ";"
			if i == len(laws)-1 {
				end = "."
			}
			w.WriteParagraph("Căn cứ " + law + end)
		}
	default:
		w.WriteParagraphf("This proposal is made under %s.", w.JoinNames(laws))
	}
}

// writeMeetingDateAndAttendance writes when the meeting was held and how many
// members attended.
func (w *Writer) writeMeetingDateAndAttendance(awards []*meeting.Election) {
	info, t := w.M.Info, w.attendance.TurnoutAtRollCall()
	key := "proposal.held-planned"
	if t.Present > 0 && !t.Unknown.Any() {
		key = "proposal.held"
	}
	meetingName := w.ChooseByLanguage(w.MeetingName(info.Title), prose.AsClause(info.Title))
	if w.MeetingType.IsCouncil {
		purpose := "xét tặng "
		if w.awardProposalSubjectLine(awards) != "" {
			purpose = "xét "
		}
		meetingName = w.WithTerms(cmp.Or(w.Settings.MeetingNoun, "phiên họp")) + " " + purpose +
			w.AwardAsObject(key, w.joinAwardNames(awards)) + " năm " + info.YearName(info.Year)
	}

	held := w.Phrase(key,
		"ngày", prose.UpperFirst(w.FormatDate(prose.MeetingDay(w.M))), "cụm", prose.AsClause(prose.OrganisationName(info)),
		"hội nghị", meetingName, "số", w.FormatCount(t.Present),
		"tổng số", w.FormatCount(t.Members))
	if remark := w.attendance.VotersRemark(); remark != "" && key == "proposal.held" && !w.HasCustomPhrase(key) {
		held = prose.AsSentence(prose.AsClause(held) + remark)
	}
	w.WriteParagraph(held)
}

// writeSentenceAskingForAwards writes the sentence of the award proposal that
// asks the addressee to grant the awards. If the addressee only advises, as an
// awards council does, it is asked to pass the request on instead.
func (w *Writer) writeSentenceAskingForAwards() {
	key, submitter, decider := "proposal.grounds", w.proposalSubmitter(), w.finalAwardDecisionMaker()
	switch {
	case w.HasCustomPhrase(key):
		submitter = prose.AsClause(prose.OrganisationName(w.M.Info))
	case decider != "":
		key = "proposal.grounds-onward"
	}
	w.WritePhrase(key, "số biên bản", w.ReferenceNumber(w.M.Info.Number, w.M.Info.Symbol), "cụm", submitter,
		"cấp trên", w.proposalAddressee(), "người", decider)
}

// awardRequestLine returns the line in which the award proposal document
// requests the award e. The line normally asks the document's recipient to
// grant the award. For a State award, it asks them to forward the request to a
// higher authority.
func (w *Writer) awardRequestLine(e *meeting.Election) string {
	grantor, award := w.higherAwardingAuthority(e), e.OnPaper()
	winners := meeting.Names(w.M.Winners(e))
	count, noun := w.FormatCount(len(winners)), w.terms.WinnersNoun(w.M.LastRound(e), winners)
	switch {
	case w.asksAddressee(e): // the introduction names the grantor
		return w.Phrase("proposal.title", "danh hiệu", w.AwardAsObject("proposal.title", award),
			"số", count, "loại", noun)
	case e.VerbForAwardResult() != "" && w.IsVietnamese():
		request := w.terms.VietnameseAwardRecommendationPhrase(w.M.LastRound(e), winners)
		if namesGrantor(e) { // without its first words, the request would read as a fact
			return prose.UpperFirst(request) + ":"
		}
		return prose.UpperFirst(prose.WithoutRepeat("kính đề nghị", request)) + ":" // the introduction has these words
	case e.VerbForAwardResult() != "":
		return w.Localise(lang.Text{"%s: %s", "For %s, the meeting %s:"}, award, e.VerbForAwardResult())
	case grantor == "":
		return w.Phrase("proposal.title", "danh hiệu", w.AwardAsObject("proposal.title", award),
			"số", count, "loại", noun)
	}
	const key = "proposal.title-higher"
	return w.Phrase(key, "cấp trên", grantor, "danh hiệu", w.AwardAsObject(key, award), "số", count, "loại", noun)
}

// grantorInVerb returns the name in a verb such as "đề nghị Bộ trưởng tặng", or "" if the verb of e has none.
func grantorInVerb(e *meeting.Election) string {
	request, isRequest := strings.CutPrefix(e.VerbForAwardResult(), "đề nghị ")
	grantor, _, gives := strings.Cut(request, " tặng")
	if !isRequest || !gives || !name.IsCapitalised(grantor) {
		return ""
	}
	return grantor
}

// namesGrantor reports whether the verb of the award e has a name.
func namesGrantor(e *meeting.Election) bool { return grantorInVerb(e) != "" }

// asksAddressee reports whether the verb of the award e names the recipient of the proposal.
func (w *Writer) asksAddressee(e *meeting.Election) bool {
	return namesGrantor(e) && strings.HasPrefix(w.proposalAddressee(), grantorInVerb(e))
}

// higherAwardingAuthority returns the higher authority that must grant the
// award e, such as the Prime Minister. The meeting sends its award proposal to
// an addressee, who forwards it to this authority. The result is "" if the
// addressee can grant the award. Requests for the President's awards go through
// the Prime Minister.
func (w *Writer) higherAwardingAuthority(e *meeting.Election) string {
	primeMinister := w.ChooseByLanguage("Thủ tướng Chính phủ", "the Prime Minister")
	switch e.GrantedBy() {
	case meeting.ByPresident:
		return primeMinister + w.ChooseByLanguage(" để trình Chủ tịch nước", " and the President")
	case meeting.ByPrimeMinister:
		return primeMinister
	}
	return ""
}

// proposalSubmitter returns the name of the organisation that submits the award
// proposal. If the group that meets is a council (Hội đồng), it returns the
// name in the letterhead. Otherwise it returns the organisation's short name.
func (w *Writer) proposalSubmitter() string {
	if w.MeetingType.IsCouncil {
		return prose.AsClause(prose.IssuerName(w.M.Info))
	}
	return w.ShortOrganisationName()
}

// proposalAddressee returns to whom the award proposal is addressed, for a sentence. It omits the
// office through which the proposal is sent. It returns a blank if there is no addressee.
func (w *Writer) proposalAddressee() string {
	addressee := routingPattern().ReplaceAllString(prose.AsClause(name.Normalize(w.M.Info.Addressee)), "")
	return cmp.Or(addressee, prose.BlankField+prose.BlankField)
}

// routingPattern matches the office through which a document is sent, such as " (qua Vụ Tổ chức)".
var routingPattern = lazy.Regexp(`(?i) ?\((?:thông )?qua [^)]*\)|, (?:thông )?qua [^;]*`)

// finalAwardDecisionMaker returns the authority that has the last word on
// awards. A proposal for awards may be addressed to a council that only
// forwards it to this authority. The result is "" if the addressee makes the
// decision itself.
func (w *Writer) finalAwardDecisionMaker() string {
	return prose.AsClause(w.M.AwardDecider())
}

// proposalClosingPhraseKey returns the lookup key for the last sentence of a
// document that proposes awards. The usual sentence asks the recipient to
// decide on the awards. If the decision belongs to another authority, a
// different sentence asks the recipient only to consider the proposal. However,
// if the organisation has reworded the usual sentence, its wording is always
// used.
func (w *Writer) proposalClosingPhraseKey() string {
	if w.finalAwardDecisionMaker() == "" || w.HasCustomPhrase("proposal.asks") {
		return "proposal.asks"
	}
	return "proposal.asks-onward"
}
