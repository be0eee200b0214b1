package votes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper/prose"
	"thuky/meeting/tally"
)

// This file gives the figures that Luật Doanh nghiệp 2020, Điều 150(1)(g) requires
// of Vietnamese shareholders' minutes. Its percentages are of the votes of those
// attending, whichever total decides the vote.

// attendingSharesSentence returns a sentence with the votes in r that were valid,
// invalid and cast each way, as shares of the votes of those attending. It returns
// "" unless r is a counted vote of shareholders in a Vietnamese meeting.
func (w *Writer) attendingSharesSentence(r *meeting.Round) string {
	isByShares := w.IsVietnamese() && r.Weighting.Measure == meeting.Shares && hasWeightedVoteCounts(r)
	if !isByShares || r.State != meeting.Declared {
		return ""
	}
	attending, invalid := attendingAndInvalidVotes(r)
	if attending <= 0 {
		return ""
	}

	format := w.terms.VoteCountFormatter(r)
	figure := func(label string, votes int, thresholds ...tally.Rule) string {
		share := tally.ShareOf(meeting.Votes(votes), attending, thresholds...)
		return label + " " + format(votes) + " (" + share.Format(w.Lang()) + ")"
	}

	var figures []string
	if r.IsMotion() {
		n := r.Verdict.Names[0]
		figures = []string{
			figure("hợp lệ", n.Agree+n.Disagree+n.None), figure("không hợp lệ", int(invalid)),
			figure("tán thành", n.Agree, r.Rule), figure("không tán thành", n.Disagree),
			figure("không có ý kiến", n.None),
		}
	} else {
		if v := r.Verdict.Votes; v != nil && r.Method.Secret() {
			figures = []string{figure("hợp lệ", int(v.Valid)), figure("không hợp lệ", int(invalid))}
		}
		for _, n := range r.Verdict.Names {
			figures = append(figures, figure(n.Name+" được", n.Agree, r.Rule))
		}
	}

	whose := "cổ đông dự họp"
	if r.InterestedVotes.Held+r.InVotes.Interested > 0 {
		whose += " không có lợi ích liên quan"
	}
	return "Trên tổng số " + format(int(attending)) + " phiếu biểu quyết của " + whose + ": " +
		prose.AsSentence(strings.Join(figures, "; "))
}

// attendingSharesSayAll reports whether attendingSharesSentence has the share that decided the
// motion r. It does not if the majority was of another total, such as the votes cast.
func (w *Writer) attendingSharesSayAll(r *meeting.Round) bool {
	attending, _ := attendingAndInvalidVotes(r)
	return w.attendingSharesSentence(r) != "" && int(attending) == r.Verdict.Names[0].Base
}

// attendingAndInvalidVotes returns the votes of those who attended the vote r, and
// the votes on its invalid ballot papers. Both leave out members with an interest.
func attendingAndInvalidVotes(r *meeting.Round) (attending, invalid meeting.Votes) {
	attending = r.InVotes.Voters
	if v := r.Verdict.Votes; v != nil {
		invalid = v.Invalid
	}
	if len(r.Interested) == 0 { // any votes of members with an interest were counted with the others
		attending, invalid = attending-r.InterestedVotes.Held, max(0, invalid-r.InterestedVotes.Invalid)
	}
	return attending, invalid
}
