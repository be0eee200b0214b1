package polling

import (
	"slices"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/tally"
)

// This file has the ballot paper for a motion that is decided by secret ballot.

// motionBallotPapers returns printable ballot papers for the motions that are
// decided by secret vote. Until the meeting ends, this includes submitted
// motions that are still waiting for their vote.
func motionBallotPapers(m *meeting.Meeting, fileNames prose.FileNamer) (out []document.Document) {
	for _, r := range m.Rounds {
		onPaper := m.OnSheet(r)
		stands := slices.ContainsFunc(onPaper, func(x *meeting.Round) bool {
			return x.State == meeting.Open || x.State == meeting.Declared
		})
		switch {
		case !r.IsMotion() || !r.Method.Secret() || !stands || r != onPaper[0]:
			continue
		case r.Rule.Weighted || r.IsMotionOnCombinedPaper():
			out = append(out,
				newWriter(m).buildMultiMotionBallot(r, r.Rule, meeting.Names(m.Pile(r).Candidates), fileNames))
		default:
			out = append(out, newWriter(m).buildMotionBallot(r.Subject, fileNames))
		}
		d := &out[len(out)-1]
		for _, motion := range onPaper {
			d.Decides = append(d.Decides, string(motion.ID))
		}
	}
	if m.Phase() == meeting.Ended {
		return out
	}
	return append(out, ballotPapersForPendingMotions(m, fileNames)...)
}

// ballotPapersForPendingMotions returns the ballot papers for the motions that
// await a secret ballot. Motions on which members have different numbers of
// votes share one paper, as they do at a shareholders' meeting.
func ballotPapersForPendingMotions(m *meeting.Meeting, fileNames prose.FileNamer) (out []document.Document) {
	var weighted []string
	for _, it := range m.Items {
		for _, s := range m.Waiting(it) {
			switch {
			case !s.Rule.Method.Secret():
			case s.Rule.Weighted:
				weighted = append(weighted, s.Question)
			default:
				out = append(out, newWriter(m).buildMotionBallot(s.Question, fileNames))
			}
		}
	}
	if weighted == nil {
		return out
	}
	return append(out, newWriter(m).buildMultiMotionBallot(nil, tally.Rule{Weighted: true}, weighted, fileNames))
}

// buildMotionBallot returns a printable document of ballot papers for voting on
// a motion. It has a ballot paper for every member, plus one spare page. If the
// motion is short, each page holds four ballot papers.
func (w *writer) buildMotionBallot(motion string, fileNames prose.FileNamer) document.Document {
	const maxShortMotion, boxLines = 300, 2
	instructions := w.Localise(lang.Text{"Đánh dấu X vào một trong hai ô.", "Put a cross in one of the two boxes."})
	w.WriteBlocks(w.ballotPaperHead(w.Localise(motionBallotHeading), instructions))
	w.WriteMarkup("", prose.ReplacePastedBullets(motion))
	w.WriteBlocks(document.Table{
		Columns: []document.Column{
			w.CentredColumn(prose.AgreeColumn, 1),
			w.CentredColumn(prose.AgainstColumn, 1),
		},
		Rows: [][]string{make([]string, 2)}, Tall: boxLines,
	})
	grid := pageGrid{across: 2, down: 2}
	if prose.IsMultiline(motion) || utf8.RuneCountInString(motion) > maxShortMotion {
		grid = wholePage
	}
	return w.ballotPapersAsDocument(motion, fileNames, w.pagesForAllMembers(w.Body, grid))
}

// buildMultiMotionBallot returns ballot papers that list one or more motions,
// each with boxes for For, Against and Abstain. r is the vote on the first
// motion, or nil if voting has not opened.
func (w *writer) buildMultiMotionBallot(
	r *meeting.Round, rule tally.Rule, motions []string, fileNames prose.FileNamer,
) document.Document {
	const boxLines = 2
	instructions := w.Localise(lang.Text{
		"Mỗi dòng đánh dấu X vào một ô. Dòng đánh dấu nhiều ô là không hợp lệ; các dòng khác vẫn được tính.",
		"Put a cross in one box on each line. A line with several crosses is invalid, but the other lines still count.",
	})
	lines := w.NumberedTable(4,
		w.Column(lang.Text{"Nội dung", "Motion"}, 24),
		w.CentredColumn(lang.Text{"Tán thành", "For"}, 7),
		w.CentredColumn(lang.Text{"Không tán thành", "Against"}, 7),
		w.CentredColumn(lang.Text{"Không ý kiến", "Abstain"}, 7),
	)
	lines.Tall = boxLines
	for _, motion := range motions {
		prose.AddNumberedRow(&lines, motion)
	}
	head := w.ballotPaperHead(w.Localise(motionBallotHeading),
		prose.AsSentence(prose.AsClause(prose.OrganisationName(w.M.Info)))+" "+instructions)
	one := []document.Block{head, lines}
	if rule.Weighted {
		return w.ballotPapersAsDocument(motions[0], fileNames, ballotPagesForVotingCards(w.M, r, rule, one))
	}
	return w.ballotPapersAsDocument(motions[0], fileNames, w.pagesForAllMembers(one, wholePage))
}

var motionBallotHeading = lang.Text{"PHIẾU BIỂU QUYẾT", "BALLOT PAPER"}

// ballotPapersAsDocument wraps pages of ballot papers in a document. The
// document's file name is based on the motion, and FileNames makes it unique.
func (w *writer) ballotPapersAsDocument(
	motion string, fileNames prose.FileNamer, pages []document.Block,
) document.Document {
	d := w.NewCutOuts(w.Localise(motionBallotHeading), pages)
	d.File = fileNames.UniqueName(w.LocaliseFileName(lang.Text{"phieu-bieu-quyet", "ballot-paper"}), motion)
	return d
}
