package ballots

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strconv"

	"thuky/data/internal/blt"
	"thuky/data/table"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/meeting/tally/ranked"
)

// rankedSystem counts ballot papers that rank the names in order of preference.
var rankedSystem = system{
	paper: ranked.Paper, names: []string{string(ranked.InstantRunOff), string(ranked.ScottishSTV)},
	prepareRule: configureRuleFileForRankedVote, start: startRankedCount, weighs: true,
	extension: ".blt", recognises: blt.HasHeader, countFile: countBLT,
}

// configureRuleFileForRankedVote sets up f to parse the rule file of a ranked vote.
// Fields such as "threshold" are then rejected, because the counting method
// alone decides who wins and which ballot papers are valid. After parsing, call
// finish to complete and check the rule.
func configureRuleFileForRankedVote(f *ruleFile) (finish func() fieldProblem) {
	for _, field := range []string{"threshold", "strict", "marks", "blank", "both"} {
		delete(f.setters, field)
	}
	f.rule.Base = tally.Valid
	return func() fieldProblem {
		system := ranked.System(f.system)
		f.rule.Options = tally.MustEncodeObject(ranked.Options{System: system})
		if system == ranked.InstantRunOff && !f.has("quota") {
			f.rule.Quota = 1
		}
		switch {
		case f.rule.Base != tally.Valid:
			return invalidFieldProblem("base", lang.Text{
				"Phiếu xếp thứ tự luôn tính trên số phiếu hợp lệ. Hãy xóa mục này",
				"A ranked count is always based on the valid ballot papers. Remove the field",
			})
		case f.rule.Quota == 0:
			return fieldProblem{"quota", lang.Text{
				"phải ghi số chỉ tiêu, từ 1 trở lên", "must give the number of seats, which is at least 1",
			}}
		case system == ranked.InstantRunOff && f.rule.Quota > 1:
			return invalidFieldProblem("quota", lang.Text{
				`Cách loại dần chỉ bầu một người. Để bầu nhiều người, hãy ghi "system": "stv"`,
				`An instant run-off fills one seat. For several, use "system": "stv"`,
			})
		}
		return fieldProblem{}
	}
}

// toRankedVote builds the input for counting a ranked vote. It combines v, the
// settings from the voting rule file, with the candidates' names.
func toRankedVote(v vote, names []string) ranked.Vote {
	rv := ranked.Vote{Title: v.title, Rule: v.rule, Heads: v.heads, Names: names}
	for _, n := range names {
		if classifyOption(n) == rejectionOption {
			rv.Reopen = n
		}
	}
	return rv
}

// rankedCounter adds up ballot papers that rank the candidates in order of
// preference.
type rankedCounter struct {
	markReader
	count *ranked.Count
	rule  tally.Rule
}

func startRankedCount(v vote, h header) (counter, error) {
	if len(h.names) > tally.MaxNumber {
		return nil, lang.Errorf(ErrInput, lang.Text{
			"Bảng phiếu xếp thứ tự chỉ được có tối đa %d ứng viên. Hãy dùng tệp BLT.",
			"A table of ranked ballot papers can have at most %d candidates. Use a BLT file.",
		}, tally.MaxNumber)
	}
	count, err := ranked.New(toRankedVote(v, h.names))
	if err != nil {
		return nil, err
	}
	reader := markReader{
		parseCell:       newRankParser(),
		describeBadCell: func(cell string) lang.Text { return notRankText.With(cell) },
		countPaper:      count.Add,
	}
	return &rankedCounter{reader, count, v.rule}, nil
}

var notRankText = lang.Text{
	"%q không phải là thứ tự ưu tiên. Hãy ghi 1 cho lựa chọn thứ nhất, 2 cho lựa chọn thứ hai, v.v., hoặc để trống",
	"%q is not a rank. Use 1 for the first choice, 2 for the second and so on, or leave the cell empty",
}

func (c *rankedCounter) result() (Result, error) {
	recount := func(lots []ranked.Lot) (tally.Verdict, error) { return c.count.Verdict(lots), nil }
	return rankedReport{rule: c.rule, recount: recount}.countUsingDrawnLots()
}

// countBLT counts the ranked ballot papers in a BLT file, a common text format
// for elections (see package blt). v holds the settings from a rule file, or is
// nil if there is none. Those settings can override the BLT file's title and
// number of seats, and the default counting method.
func countBLT(path string, in io.Reader, v *vote) (Result, error) {
	if v != nil && (v.rule.Paper != ranked.Paper || v.rule.Weighted) {
		return Result{}, lang.Errorf(ErrInput, lang.Text{
			`%s chứa phiếu xếp thứ tự. Hãy bỏ --rule, hoặc ghi "system": "irv" hay "stv" và bỏ "weighted".`,
			`%s contains ranked ballot papers. Omit --rule, or use an unweighted "irv" or "stv" rule.`,
		}, table.FileName(path))
	}

	file, err := blt.Read(in)
	if malformed, ok := errors.AsType[*blt.Error](err); ok {
		return Result{}, lang.Errorf(ErrInput, lang.Text{"%s, dòng %d: %s.", "%s, line %d: %s."},
			table.FileName(path), malformed.Line, malformed.Problem)
	}
	if err != nil {
		return Result{}, table.Unread(path, err)
	}
	if first, second, found := findTwins(file.Names); found {
		return Result{}, lang.Errorf(ErrInput, lang.Text{
			"%s: tên của ứng viên %d và %d trông giống nhau (%q). Hãy sửa để phân biệt hai tên.",
			"%s: the names of candidates %d and %d look the same (%q). Make them distinct.",
		}, table.FileName(path), first+1, second+1, file.Names[second])
	}

	if v == nil {
		v = &vote{rule: tally.Rule{Paper: ranked.Paper, Quota: file.Seats}}
	}
	v.title = cmp.Or(v.title, file.Title)

	recount := func(lots []ranked.Lot) (tally.Verdict, error) {
		return ranked.CountBallotPapers(toRankedVote(*v, file.Names), &file.Pile, file.Invalid, lots)
	}
	return rankedReport{rule: v.rule, recount: recount, withdrawn: file.Withdrawn}.countUsingDrawnLots()
}

// ContinueAfterLot continues a ranked count that stopped at a tie, once lots have been
// drawn. drawnCandidate is the name of the candidate who was drawn, or their
// number in the result table. An error wraps ErrInput.
func (r Result) ContinueAfterLot(drawnCandidate string) (Result, error) {
	report, _ := r.report.(rankedReport)
	tie := report.stages.Pending
	if tie == nil {
		return Result{}, lang.Errorf(ErrInput, lang.Text{
			"Không cần bốc thăm nữa. Hãy bỏ “--lot %s”.", "No further lot is needed. Remove “--lot %s”.",
		}, drawnCandidate)
	}
	i := slices.IndexFunc(tie.Among, func(n string) bool { return name.Equal(n, drawnCandidate) })
	if i < 0 {
		i = slices.IndexFunc(tie.Among, func(n string) bool {
			return drawnCandidate == strconv.Itoa(1+slices.Index(report.stages.Candidates, n))
		})
	}
	if i < 0 {
		return Result{}, lang.Errorf(ErrInput, lang.Text{
			"“%s” không có trong lần bốc thăm này. Hãy ghi một trong các tên: %s.",
			"“%s” is not in this lot. Give one of these names: %s.",
		}, drawnCandidate, joinNames(tie.Among))
	}
	report.lots = append(slices.Clip(report.lots), ranked.Lot{Tie: *tie, Drawn: tie.Among[i]})
	next, err := report.countUsingDrawnLots()
	next.Total, next.Reading = r.Total, r.Reading
	return next, err
}
