package votes

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// Texts about a combined ballot paper and each vote on it.
var (
	combinedPaperFormat = lang.Text{
		"Hội nghị bỏ phiếu chung trên một phiếu cho %s nội dung: %s. Mỗi nội dung được kiểm riêng.",
		"One ballot paper was used for %s votes, each counted separately: %s.",
	}
	CombinedPaperCountsFormat = lang.Text{"Số phiếu phát ra: %s; thu về: %s.", "Papers issued %s, returned %s."}
	PartPaperCountsFormat     = lang.Text{
		"Ở nội dung này, số phiếu hợp lệ: %s; không hợp lệ: %s.", "Papers for this vote: valid %s, invalid %s.",
	}
)

// WriteCombinedPaperNote writes that the vote r shared a ballot paper with
// other votes, with the numbers of voters and of ballot papers. It does so once
// per document. For motions, writeCombinedBallotResultsTable does so instead.
func (w *Writer) WriteCombinedPaperNote(r *meeting.Round) {
	if r.Sheet == "" || r.IsMotionOnCombinedPaper() || w.hasDescribedCombinedPaper(r) {
		return
	}
	var titles []string
	papers := "" // stays empty until a result is declared
	for _, part := range w.M.OnSheet(r) {
		titles = append(titles, w.terms.OfficeOrAwardName(part))
		papers = cmp.Or(w.describePapersIssuedAndReturned(part), papers)
	}
	w.WriteParagraphf("%s %s %s",
		w.StyleForDecisions().Localise(combinedPaperFormat, w.FormatCount(len(titles)), prose.JoinSemicolons(titles)),
		w.attendanceAtVoteSentences(r), papers)
	w.describedSheets = append(w.describedSheets, r.Sheet)
}

func (w *Writer) hasDescribedCombinedPaper(r *meeting.Round) bool {
	return slices.Contains(w.describedSheets, r.Sheet)
}
