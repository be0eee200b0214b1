package ballot

import (
	"cmp"
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// strikeOutPaper is a ballot paper that lists names without tick boxes (phiếu
// gạch tên). A voter crosses out a name to vote against that candidate. A name
// that is not crossed out counts as a vote in favour.
type strikeOutPaper struct{ forAgainst }

var _ = Register(Definition{
	Name:   lang.Text{"gạch tên người không chọn", "strike out names"},
	Note:   lang.Text{"phiếu gạch tên", "names are struck out"},
	Omits:  []Question{AskBlank, AskBoth},
	Weighs: true,
	Reasons: map[string]Reason{
		tally.ReasonOverLeft:  {overLeftReason, overLeftReason},
		tally.ReasonAllStruck: {allStruckReason, allStruckReason},
	},
	Matches: func(r tally.Rule) bool { return r.Strike },
	Set:     func(r *tally.Rule, on bool) { r.Strike = on },
	New:     func(r tally.Rule) Type { return strikeOutPaper{forAgainst{r}} },
})

var (
	overLeftReason  = lang.Text{"để lại quá số lượng", "too many names left"}
	allStruckReason = lang.Text{"gạch hết các tên", "all names struck out"}
)

func (t strikeOutPaper) PrintedPaperLayout(wording PrintedPaperWording) Form {
	check := lang.Text{
		"Hai số của mỗi tên cộng lại phải bằng số phiếu hợp lệ.",
		"For each name, the two totals must add up to the number of valid ballot papers.",
	}
	if t.rule.Weighted {
		check = lang.Text{
			"Hai số của mỗi tên cộng lại phải bằng số phiếu biểu quyết hợp lệ.",
			"For each name, the two totals must add up to the votes on the valid ballot papers.",
		}
	}
	return Form{
		Instruction: wording.T(lang.Text{
			"Không chọn ai thì gạch ngang cả họ và tên người đó.", "Strike out each name you do not vote for.",
		}),
		Invalid: t.invalidPaperConditions(wording),
		Tallied: []lang.Text{forTitle, againstTitle},
		TallyInstruction: lang.Text{
			"Trên mỗi phiếu hợp lệ, tên còn để lại là Đồng ý, tên bị gạch là Không đồng ý: %s ở cột ấy, " +
				"từ trái sang phải. " + check[lang.Vietnamese],
			"A name that is left is For, and one struck out is Against. For each valid ballot paper, %s in that column, " +
				"from left to right. " + check[lang.English],
		},
	}
}

// invalidPaperConditions returns phrases, such as "all names are struck out",
// that tell voters what makes a ballot paper invalid. Some of them, such as an
// added name or sign, are for the people counting the votes to judge.
func (t strikeOutPaper) invalidPaperConditions(p PrintedPaperWording) (clauses []string) {
	if t.rule.Marks > 0 && t.rule.Marks < p.Lines {
		clauses = append(clauses,
			p.T(lang.Text{"để lại quá %s tên", "it leaves more than %s name(s)"}, p.Number(t.rule.Marks)))
	}
	if p.Lines > 1 {
		clauses = append(clauses, p.T(lang.Text{"gạch hết các tên", "all names are struck out"}))
	}
	return append(clauses, p.T(lang.Text{"ghi thêm tên hoặc ký hiệu riêng", "a name or a sign is added"}),
		p.T(lang.Text{"rách hoặc gạch không rõ", "it is torn or unclear"}))
}

func (t strikeOutPaper) Rules(w Wording) []string {
	clauses := []string{
		w.T(lang.Text{"tên không bị gạch tính là đồng ý", "a name that is not struck out counts as a vote for it"}),
	}
	if t.rule.Marks > 0 {
		format := lang.Text{"mỗi phiếu để lại không quá %s tên", "at most %s name(s) left on a ballot paper"}
		clauses = append(clauses, w.T(format, w.Number(t.rule.Marks)))
	}
	return clauses
}

func (strikeOutPaper) Legend(lang.Lang) lang.Text {
	return lang.Text{
		"Đ là đồng ý (tên để lại); K là không đồng ý (tên bị gạch); – là không kiểm",
		"F: for (left); A: against (struck out); –: not read",
	}
}

// KeysForTypingPaper returns the keys and prompts for typing in a ballot paper
// on which voters strike out names.
func (strikeOutPaper) KeysForTypingPaper() Entry {
	label := lang.Text{"gạch tên", "strike out"}
	return Entry{
		Keys:     []Key{{Keys: []string{"space", "-"}, Name: label, Edit: toggleMarkHandler(tally.Disagree)}},
		ByNumber: toggleMarkHandler(tally.Disagree), // tellers read out the names that were struck out
		Rest:     tally.Agree,
		RestName: lang.Text{"không gạch tên nào nữa", "keep all other names"},
		Label:    label,
		Hint:     lang.Text{"gõ số các tên BỊ GẠCH, rồi Enter", "type the numbers STRUCK OUT, then Enter"},
		Remind:   true, // typing the names that were left would reverse the vote
		Prompt: lang.Text{
			"Phiếu số %d: gõ số của các tên BỊ GẠCH, rồi Enter.",
			"Ballot paper %d: type the numbers STRUCK OUT, then Enter.",
		},
		PromptMany: lang.Text{
			"Phiếu số %d: gõ số của từng tên BỊ GẠCH, cách nhau bằng phím Space, rồi Enter.",
			"Ballot paper %d: type the numbers STRUCK OUT, separated by spaces, then press Enter.",
		},
		AskUnmarked: lang.Text{
			"Phiếu số %d không gạch tên nào. Ghi là để lại tất cả?",
			"Ballot paper %d has no name struck out. Record it anyway?",
		},
	}
}

// FillImpliedMarks returns the marks of the ballot paper p, with a vote in
// favour for every name that is not struck out. If the vote counters rejected
// the paper, those names get no vote instead.
func (strikeOutPaper) FillImpliedMarks(p tally.Paper) tally.Marks {
	left := tally.Agree
	if p.Invalid != "" {
		left = tally.None
	}
	marks := slices.Clone(p.Marks)
	for i, m := range marks {
		if m != tally.Disagree {
			marks[i] = left
		}
	}
	return marks
}

func (strikeOutPaper) Format(p tally.Paper) string {
	return listBallotLinesWithMark("", p.Marks, tally.Disagree)
}

func (strikeOutPaper) Summary(l lang.Speaker, p tally.Paper) string {
	left := countMarks(p.Marks, tally.Agree)
	return l.T(lang.Text{"hợp lệ, gạch %d, để lại %d", "valid, %d struck out, %d left"}, len(p.Marks)-left, left)
}

// DescribeMarksForComparison lists the lines that are struck out on the ballot
// paper p, or says that none is. The text is used to compare two counts of the
// same paper.
func (strikeOutPaper) DescribeMarksForComparison(l lang.Speaker, p, _ tally.Paper) string {
	struck := listBallotLinesWithMark(l.T(lang.Text{"gạch ", "struck out: "}), p.Marks, tally.Disagree)
	return cmp.Or(struck, l.T(lang.Text{"không gạch tên nào", "no name struck out"}))
}

func (strikeOutPaper) ParserForTypedTotals() TotalsEntry {
	return TotalsEntry{
		Hint: lang.Text{
			"Số phiếu hợp lệ không gạch tên này.", "Valid ballot papers on which this name is not struck out.",
		},
		Parse:    parseVotesWithoutAbstentions,
		Format:   FormatVotes,
		Describe: describeVotes,
	}
}

// parseVotesWithoutAbstentions parses one candidate's totals, such as "9 3":
// how many ballot papers kept the name, and how many struck it out. If only the
// first number is typed, the remaining valid papers count as struck out. It
// accepts the same input as [ParseVotes], but returns an error for abstentions.
func parseVotesWithoutAbstentions(typed string, validPapers int) (tally.Votes, error) {
	v, err := ParseVotes(typed, validPapers, 0)
	if err != nil {
		return v, err
	}
	if len(SplitNumbers(typed)) == 1 {
		v.Disagree, v.None, v.Computed = v.None, 0, tally.Disagree
	}
	if v.None > 0 {
		return v, lang.Errorf(tally.ErrTotals, lang.Text{
			"Để lại và bị gạch cộng lại là %v, phải bằng %v phiếu hợp lệ.",
			"Kept and struck out add up to %v, but should equal %v valid ballot paper(s).",
		}, v.Agree+v.Disagree, v.Agree+v.Disagree+v.None)
	}
	return v, nil
}

// Result returns a table of the votes for and against each name in v. It
// includes a column for unmarked names only if the totals contain some.
func (strikeOutPaper) Result(w Wording, v tally.Verdict) Result {
	remark := func(n tally.NameResult) string {
		if n.None > 0 || v.Votes != nil { // the sentence below counts papers
			return describeAgainstAndUnmarked(w, n)
		}
		return w.T(lang.Text{"Bị gạch trên %d phiếu hợp lệ.", "Struck out on %d valid ballot paper(s)."}, n.Disagree)
	}
	if hasAbstentions(v) {
		return forAndAgainstResultTable(w, v, remark, forTitle, againstTitle, noMarkTitle)
	}
	return forAndAgainstResultTable(w, v, remark, forTitle, againstTitle)
}
