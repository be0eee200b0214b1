package polling

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/votes"
	"thuky/meeting/slice"
)

// GroupByBallotPaper groups the elections and awards that were last voted on
// with the same combined ballot paper. Most groups have one element.
func GroupByBallotPaper(m *meeting.Meeting) [][]*meeting.Election {
	return prose.GroupBy(m.Elections, func(e *meeting.Election) meeting.ID {
		key := e.ID
		for _, r := range m.RoundsOn(e) {
			key = cmp.Or(r.Sheet, key)
		}
		return key
	})
}

// fileNameSubject returns the words that identify the given elections or awards
// in a document's file name.
func (w *writer) fileNameSubject(elections []*meeting.Election) string {
	if len(elections) == 1 {
		return elections[0].OnPaper()
	}
	return w.terms.PurposeOfVotes(elections)
}

// mergeCombinedPapers merges the ballot papers of votes that are printed
// together into one combined ballot paper. It returns the others unchanged.
func mergeCombinedPapers(papers []ballotPaper) (out []ballotPaper) {
	for _, s := range papers {
		s = s.combinedPaper()
		isSame := func(o ballotPaper) bool { return o.parts != nil && o.election == s.election && o.round == s.round }
		if s.parts == nil || !slices.ContainsFunc(out, isSame) {
			out = append(out, s)
		}
	}
	return out
}

// combinedPaper returns the ballot paper on which the vote s is printed
// together with other votes. It returns s if the vote has a ballot paper of its
// own. The candidates of all the votes are numbered continuously, in the order
// in which they are entered.
func (s ballotPaper) combinedPaper() ballotPaper {
	var parts []ballotPaper
	if s.round != nil {
		for _, r := range s.M.OnSheet(s.round) {
			parts = append(parts, ballotPaperForRound(s.M, r))
		}
	}
	for _, e := range s.M.SheetOf(s.election) {
		part, _ := currentBallotPaper(s.M, e)
		parts = append(parts, part)
	}
	if len(parts) < 2 {
		return s
	}
	s = parts[0]
	s.parts, s.names = parts, nil
	for i, part := range parts {
		parts[i].isPart, parts[i].lineOffset, s.final = true, len(s.names), s.final && part.final
		subject := prose.TrimElectionVerb(part.isElection(), part.election.OnPaper())
		s.names = append(s.names, meeting.Lines(subject, part.names)...)
	}
	return s
}

// partsOrSelf returns one ballotPaper for each vote on a combined ballot paper.
// For an ordinary ballot paper, it returns a slice with only that paper.
func (s ballotPaper) partsOrSelf() []ballotPaper {
	if s.parts == nil {
		return []ballotPaper{s}
	}
	return s.parts
}

func (s ballotPaper) electionsAndAwards() []*meeting.Election {
	return slice.Map(s.partsOrSelf(), func(part ballotPaper) *meeting.Election { return part.election })
}

// combinedInstructions explains how to mark a combined ballot paper, and which
// mistakes invalidate one vote on it or all of them.
func (s ballotPaper) combinedInstructions() string {
	sentences := []string{
		prose.AsSentence(prose.AsClause(prose.OrganisationName(s.M.Info))),
		s.Phrase("ballot.mark", "loại", s.Localise(lang.Text{"dòng", "name"})),
	}
	if len(s.form().Boxes) == 1 {
		sentences[1] = "Put an X beside each name you vote for."
	}
	for _, part := range s.parts {
		if part.rule.Marks > 0 {
			limit := lang.Text{"%s: đồng ý không quá %s.", "%s: vote for no more than %s."}
			subject := prose.TrimElectionVerb(part.isElection(), part.election.OnPaper())
			sentences = append(sentences, s.Localise(limit, subject, s.FormatCount(part.rule.Marks)))
		}
	}
	validity := lang.Text{
		"Mỗi nội dung được kiểm riêng: đánh dấu sai ở nội dung nào thì chỉ ảnh hưởng nội dung đó. Cả phiếu không hợp lệ nếu %s.",
		"Each vote is counted separately: a mistake in one does not affect the others. The whole paper is invalid if %s.",
	}
	sentences = append(sentences, s.Localise(validity, s.Phrase("ballot.foreign")), s.M.Info.Notice)
	return strings.TrimSpace(strings.Join(sentences, " "))
}

// writeEachVote calls the given function for each vote on the ballot paper. If
// the paper combines several votes, it first writes blanks for the totals, and
// gives each vote a heading.
func (s ballotPaper) writeEachVote(w *writer, write func(ballotPaper, *writer)) {
	if s.parts == nil {
		write(s, w)
		return
	}
	w.WriteParagraph(w.Localise(votes.CombinedPaperCountsFormat, blank, blank))
	for _, part := range s.parts {
		w.WriteHeading(1, prose.UpperFirst(part.votePurpose()))
		write(part, w)
	}
}
