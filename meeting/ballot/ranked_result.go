package ballot

import (
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/meeting/tally/ranked"
)

// Result returns the result of a ranked vote for display. It has each
// candidate's first-choice votes and outcome, and describes each round of the
// count.
func (ranking) Result(w Wording, v tally.Verdict) Result {
	count, counted := ranked.ResultOf(v)
	words := newRankedResultFormatter(w, count, v)
	result := Result{Columns: []lang.Text{firstChoicesTitle}, Detailed: true}
	for line, n := range v.Names {
		row := Row{Figures: []string{w.Number(n.Agree)}}
		if counted {
			row.Outcome, row.Tone = words.candidateOutcomeLabel(n.Name)
			row.Remark = words.votesByStageSentence(line)
		}
		result.Rows = append(result.Rows, row)
	}
	if !counted {
		return result
	}
	for i := range count.Stages {
		result.Stages = append(result.Stages,
			Stage{Title: words.stageTitle(i), Text: words.explainStage(i), Rows: words.stageRows(i)})
	}
	result.Basis, result.Findings = words.winningRuleSentence(), []ResultSentence{words.countOutcomeSentence()}
	return result
}

// rankedResultFormatter writes the sentences and labels that report a ranked
// count. Its methods identify a stage (one round of the count) by its index.
type rankedResultFormatter struct {
	Wording
	ranked.Result
	verdict tally.Verdict

	// These hold the stage of each candidate's election and exclusion, or -1. A
	// table of all stages would be slow to build if each cell searched for them.
	wonAt, excludedAt []int
}

func newRankedResultFormatter(w Wording, count ranked.Result, v tally.Verdict) rankedResultFormatter {
	f := rankedResultFormatter{Wording: w, Result: count, verdict: v}
	for _, candidate := range count.Candidates {
		f.wonAt = append(f.wonAt, count.StageAtWhichElected(candidate))
		f.excludedAt = append(f.excludedAt, count.StageOfExclusion(candidate))
	}
	return f
}

// formatVotes formats a number of votes with the language's decimal mark.
func (w rankedResultFormatter) formatVotes(v ranked.Value) string {
	_, point := w.Speaks().NumberMarks()
	return strings.Replace(v.String(), ".", point, 1)
}

// isPersonRatherThanReopenOption reports whether the winner of a seat is a real
// candidate. It is false for the option "Re-open nominations", which leaves the
// seat vacant.
func (w rankedResultFormatter) isPersonRatherThanReopenOption(winner string) bool {
	return slices.Contains(w.verdict.Elected, winner)
}

// winningRuleSentence returns a sentence that names the counting method and the
// votes needed to win, such as "Under Scottish STV, the quota is 12 vote(s)."
func (w rankedResultFormatter) winningRuleSentence() string {
	if w.System == ranked.InstantRunOff {
		return w.T(lang.Text{
			"Theo cách %s, cần quá nửa số phiếu còn được tính.",
			"Under %s, the winner needs over half of the continuing votes.",
		}, w.System.Name())
	}
	return w.T(lang.Text{"Theo cách %s, định mức là %s phiếu.", "Under %s, the quota is %s vote(s)."},
		w.System.Name(), w.formatVotes(w.Quota))
}

// countOutcomeSentence returns the sentence that says how the count ended, or why it stopped.
func (w rankedResultFormatter) countOutcomeSentence() ResultSentence {
	if tie := w.Pending; tie != nil {
		text := w.T(lang.Text{
			"Cần bốc thăm vì bằng phiếu ở mọi vòng: %s.", "A lot is needed, as these are tied at every stage: %s.",
		}, strings.Join(tie.Among, "; "))
		return ResultSentence{Text: text + " " + w.T(describeTieBreakDrawEffect(tie.Action)), Tone: Doubtful}
	}
	// The last stage would show an early winner without the surplus that they passed on.
	if winners := w.votesOnWinning(); len(winners) > 1 {
		return ResultSentence{Text: w.T(lang.Text{
			"Kiểm theo cách %s, số phiếu khi được chọn: %s.", "Under %s, the seats were won with these votes: %s.",
		}, w.System.Name(), strings.Join(winners, "; "))}
	}
	last := len(w.Stages) - 1
	var held []string
	for i, v := range w.Stages[last].Votes {
		if w.excludedAt[i] < 0 {
			held = append(held, w.Candidates[i]+" "+w.formatVotes(v))
		}
	}
	return ResultSentence{Text: w.T(lang.Text{
		"Kiểm theo cách %s, số phiếu ở vòng cuối (vòng %d): %s.",
		"The count by %s ended at stage %d with these votes: %s.",
	}, w.System.Name(), last+1, strings.Join(held, "; "))}
}

// votesOnWinning returns a phrase such as "Ann 8 (stage 1)" for each winner, in order of election.
func (w rankedResultFormatter) votesOnWinning() (winners []string) {
	for i, stage := range w.Stages {
		for _, winner := range stage.Elected {
			votes := w.formatVotes(stage.Votes[slices.Index(w.Candidates, winner)])
			winners = append(winners, w.T(lang.Text{"%s %s (vòng %d)", "%s %s (stage %d)"}, winner, votes, i+1))
		}
	}
	return winners
}

// candidateOutcomeLabel returns a few words for a candidate's result, such as
// whether they were elected or excluded.
func (w rankedResultFormatter) candidateOutcomeLabel(candidate string) (string, Tone) {
	won, excluded := w.StageAtWhichElected(candidate), w.StageOfExclusion(candidate)
	switch {
	case won >= 0 && w.isPersonRatherThanReopenOption(candidate):
		return w.T(lang.Text{"Được chọn ở vòng %d", "Elected at stage %d"}, won+1), Favourable
	case won >= 0:
		return w.T(lang.Text{"Thắng ở vòng %d", "Won at stage %d"}, won+1), Neutral
	case excluded >= 0:
		return w.T(lang.Text{"Bị loại ở vòng %d", "Excluded at stage %d"}, excluded+1), Neutral
	case w.Pending == nil:
		return w.T(lang.Text{"Không được chọn", "Not elected"}), Neutral
	case slices.Contains(w.Pending.Among, candidate):
		return w.T(lang.Text{"Chờ bốc thăm", "Awaits the lot"}), Doubtful
	}
	return w.T(lang.Text{"Còn trong cuộc", "Still in the count"}), Neutral
}

// votesByStageSentence lists a candidate's votes in each round of a ranked
// count, as in "Votes at each stage: 4; 6; 9." It stops when the candidate is
// excluded. candidateIndex is their position on the ballot paper, counted from
// 0.
func (w rankedResultFormatter) votesByStageSentence(candidateIndex int) string {
	var votes []string
	for i, s := range w.Stages {
		if i == w.excludedAt[candidateIndex] {
			break
		}
		votes = append(votes, w.formatVotes(s.Votes[candidateIndex]))
	}
	return w.T(lang.Text{"Số phiếu qua các vòng: %s.", "Votes at each stage: %s."}, strings.Join(votes, "; "))
}

// stageTitle returns a short heading for one round of a ranked count, such as
// "first choices" or "Ben excluded".
func (w rankedResultFormatter) stageTitle(stage int) string {
	switch s := w.Stages[stage]; {
	case s.Action == ranked.Surplus && s.Lot != nil:
		return w.T(lang.Text{"chuyển phiếu dư của %s theo bốc thăm", "surplus of %s, chosen by lot"}, s.From)
	case s.Action == ranked.Surplus:
		return w.T(lang.Text{"chuyển phiếu dư của %s", "surplus of %s"}, s.From)
	case s.Action == ranked.Exclusion && s.Lot != nil:
		return w.T(lang.Text{"loại %s theo bốc thăm", "%s excluded by lot"}, s.From)
	case s.Action == ranked.Exclusion:
		return w.T(lang.Text{"loại %s", "%s excluded"}, s.From)
	default:
		return w.T(lang.Text{"ưu tiên 1", "first choices"})
	}
}

// explainStage returns the sentences that say what happened at a stage.
func (w rankedResultFormatter) explainStage(stage int) string {
	s := w.Stages[stage]
	sentences := []string{w.transferSentence(stage)}
	if len(s.TiedWith) > 0 {
		sentences = append(sentences, w.tieSentence(s))
	}
	for _, winner := range s.Elected {
		sentences = append(sentences, w.winnerSentence(s, winner))
	}
	return strings.Join(sentences, " ")
}

// tieSentence returns the sentence that says how the tie at the stage s was settled.
func (w rankedResultFormatter) tieSentence(s ranked.Stage) string {
	switch {
	case s.Lot != nil: // an earlier stage may have kept some of s.TiedWith out of the lot
		others := slices.DeleteFunc(slices.Clone(s.Lot.Among), func(name string) bool { return name == s.From })
		return w.T(lang.Text{"Do bằng phiếu với %s, đã bốc thăm.", "The tie with %s was settled by lot."},
			w.joinNames(others))
	case s.DecidedAt > 0:
		return w.T(lang.Text{
			"Do bằng phiếu với %s, đã xét số phiếu ở vòng %d.", "The tie with %s was settled by the votes at stage %d.",
		}, w.joinNames(s.TiedWith), s.DecidedAt)
	}
	return w.T(lang.Text{
		"Không cần bốc thăm với %s, vì mọi tên không có phiếu đều bị loại.",
		"The tie with %s needed no lot, as every name without votes was excluded.",
	}, w.joinNames(s.TiedWith))
}

// transferSentence returns a sentence that explains one stage of counting a
// ranked vote. For example, it says that a candidate was excluded and that
// their votes passed to the voters' next choices. For stage 0, it says that
// each ballot paper counted for its first choice.
func (w rankedResultFormatter) transferSentence(stage int) string {
	s := w.Stages[stage]
	from := slices.Index(w.Candidates, s.From)
	if stage == 0 || from < 0 {
		return w.T(lang.Text{
			"Mỗi phiếu hợp lệ được tính cho lựa chọn thứ nhất.",
			"Each valid ballot paper counted for its first choice.",
		})
	}
	moved := w.formatVotes(w.Stages[stage-1].Votes[from] - s.Votes[from])
	switch {
	case w.Stages[stage-1].Votes[from] == 0:
		return w.T(lang.Text{"%s không có phiếu nào nên bị loại.", "%s had no votes and was excluded."}, s.From)
	case s.Action == ranked.Surplus:
		return w.T(lang.Text{
			"%s dư %s phiếu so với định mức; số dư chuyển cho các lựa chọn tiếp theo.",
			"%s had a surplus of %s vote(s), which passed to the next choices.",
		}, s.From, moved)
	}
	return w.T(lang.Text{
		"%s ít phiếu nhất (%s) nên bị loại; các phiếu đó chuyển cho lựa chọn tiếp theo.",
		"%s had the fewest votes (%s) and was excluded, so those votes passed to the next choices.",
	}, s.From, moved)
}

// winnerSentence returns the reason why a candidate won a seat at the stage s.
func (w rankedResultFormatter) winnerSentence(s ranked.Stage, winner string) string {
	i := slices.Index(w.Candidates, winner)
	switch {
	case i < 0 || !w.isPersonRatherThanReopenOption(winner):
		return w.T(lang.Text{"“%s” thắng nên một chỉ tiêu để trống.", "“%s” won a seat, which stays vacant."}, winner)
	case w.System == ranked.InstantRunOff:
		return w.T(lang.Text{
			"%s có %s trong %s phiếu còn được tính nên được chọn.",
			"%s had %s of the %s continuing vote(s) and was elected.",
		}, winner, w.formatVotes(s.Votes[i]), w.formatVotes(s.VotesHeldByCandidates()))
	case s.Votes[i] >= w.Quota:
		return w.T(lang.Text{"%s đạt định mức nên được chọn.", "%s reached the quota and was elected."}, winner)
	}
	return w.T(lang.Text{
		"%s được chọn vì số ứng viên còn lại không nhiều hơn số chỉ tiêu còn lại.",
		"%s was elected, as there was a seat for every remaining candidate.",
	}, winner)
}

// stageRows returns the result table for one stage of a ranked count. Each
// candidate has a row with their votes after that stage. A last row has the
// votes that could not be transferred to anyone.
func (w rankedResultFormatter) stageRows(stageIndex int) (rows []StageRow) {
	s, before := w.Stages[stageIndex], w.Stages[max(0, stageIndex-1)]
	rows = make([]StageRow, 0, len(w.Candidates)+1)
	for i, candidate := range w.Candidates {
		row := StageRow{
			Name: candidate, Figure: w.formatVotes(s.Votes[i]), Change: w.formatVoteChange(before.Votes[i], s.Votes[i]),
		}
		won, excluded := w.wonAt[i], w.excludedAt[i]
		switch {
		case won >= 0 && won <= stageIndex && w.isPersonRatherThanReopenOption(candidate):
			row.Tone = Favourable
			if won == stageIndex {
				row.Outcome = w.T(lang.Text{"được chọn", "elected"})
			}
		case won == stageIndex:
			row.Outcome = w.T(lang.Text{"để trống chỉ tiêu", "seat left vacant"})
		case excluded >= 0 && excluded <= stageIndex:
			row.Figure, row.Tone = "–", Unfavourable
			if excluded == stageIndex {
				row.Outcome = w.T(lang.Text{"bị loại", "excluded"})
			}
		}
		rows = append(rows, row)
	}

	rest := lang.Text{"Không chuyển được", "Not transferable"}
	if w.System == ranked.InstantRunOff {
		rest = lang.Text{"Hết lựa chọn", "Exhausted"}
	}
	return append(rows, StageRow{
		Name:   w.T(rest),
		Figure: w.formatVotes(s.NonTransferable),
		Change: w.formatVoteChange(before.NonTransferable, s.NonTransferable),
	})
}

// formatVoteChange returns the difference between two numbers of votes with its sign, or "" if
// they are equal.
func (w rankedResultFormatter) formatVoteChange(before, after ranked.Value) string {
	switch {
	case after > before:
		return "+" + w.formatVotes(after-before)
	case after < before:
		return "-" + w.formatVotes(before-after)
	}
	return ""
}
