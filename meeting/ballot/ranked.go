package ballot

import (
	"cmp"
	"iter"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/meeting/tally/ranked"
)

// ranking is the ballot paper on which voters number the candidates in order of
// preference. Package ranked counts such papers.
type ranking struct{ rule tally.Rule }

var _ LotDrawer = ranking{}

var _ = Register(Definition{
	Name:     lang.Text{"xếp thứ tự ưu tiên", "rank the names"},
	Paper:    ranked.Paper,
	New:      func(r tally.Rule) Type { return ranking{r} },
	Check:    checkRankedRule,
	Presets:  rankedPresets,
	Omits:    []Question{AskMajority, AskMarkLimit, AskBlank, AskBoth, AskTies},
	Describe: describeRankedRule,
	Reasons: map[string]Reason{
		ranked.ReasonNoFirst:      {noFirstReason, noFirstReason},
		ranked.ReasonSeveralFirst: {severalFirstReason, severalFirstReason},
	},
	AllowsNobody: true, CountsNobody: true, NeedsPapers: true, HasStages: true,
})

var (
	noFirstReason      = lang.Text{"không có số 1", "no first choice"}
	severalFirstReason = lang.Text{"có nhiều số 1", "more than one first choice"}
	firstChoicesTitle  = lang.Text{"Ưu tiên 1", "First choices"}
)

// rankedPresets returns two ready-made rules for ranked voting: instant run-off
// and Scottish STV (single transferable vote). The run-off rule leaves its
// counting method unset. The method then depends on the number of seats, and
// becomes STV if the user adds more.
func rankedPresets(l lang.Lang) []Preset {
	runOff := tally.Default(tally.Valid)
	runOff.Paper = ranked.Paper
	stv := runOff
	runOff.Quota, stv.Options = 1, tally.MustEncodeObject(ranked.Options{System: ranked.ScottishSTV})
	return []Preset{
		{Name: l.T(lang.Text{"Xếp thứ tự, loại dần", "Instant run-off"}), Rule: runOff},
		{Name: l.T(lang.Text{"Xếp thứ tự, chuyển phiếu (STV)", "Scottish STV"}), Rule: stv},
	}
}

func checkRankedRule(r tally.Rule) error {
	_, err := ranked.SystemOf(r)
	switch {
	case err == nil:
		return nil
	case r.Quota < 1:
		return lang.Errorf(err, lang.Text{
			"Phiếu xếp thứ tự cần có số chỉ tiêu. Hãy ghi số chỉ tiêu, từ 1 trở lên.",
			"A ranked ballot needs a number of seats. Enter 1 or more.",
		})
	}
	return lang.Errorf(err, lang.Text{
		`Cách kiểm phiếu không dùng được cho số chỉ tiêu này. Hãy ghi "system" là "stv", hoặc "irv" nếu chỉ bầu một.`,
		`The counting method cannot fill these seats. Set "system" to "stv", or to "irv" for one seat.`,
	})
}

func describeRankedRule(w Wording, r tally.Rule, _ string) string {
	dependsOnSeats := r.Quota == 0 && r.Options == ""
	r.Quota = max(1, r.Quota)
	system, err := ranked.SystemOf(r)
	if dependsOnSeats || err != nil {
		return w.T(lang.Text{
			"xếp thứ tự ưu tiên, kiểm theo cách %s nếu bầu một, theo cách %s nếu bầu nhiều",
			"ranked ballot, counted by %s for one seat and by %s for several",
		}, ranked.InstantRunOff.Name(), ranked.ScottishSTV.Name())
	}
	return w.T(lang.Text{"xếp thứ tự ưu tiên, kiểm theo cách %s", "ranked ballot, counted by %s"}, system.Name())
}

func (ranking) PrintedPaperLayout(p PrintedPaperWording) Form {
	return Form{
		Boxes: []lang.Text{{"Thứ tự", "Order"}},
		Instruction: p.T(lang.Text{
			"Ghi số 1 cho lựa chọn thứ nhất, số 2 cho lựa chọn thứ hai và cứ thế tiếp tục, đến đâu tùy ý.",
			"Write 1 beside your first choice, 2 beside your second, and so on for as many as you like.",
		}),
		Invalid: []string{p.T(lang.Text{"không có đúng một số 1", "it does not have exactly one 1"})},
		Tallied: []lang.Text{firstChoicesTitle},
		TallyInstruction: lang.Text{
			"Mỗi phiếu hợp lệ ghi số 1 cho tên nào thì %s ở hàng ấy. Các vòng sau cần nhập từng phiếu vào máy.",
			"For each valid ballot paper, %s beside the name with the 1. The later stages need every ballot paper " +
				"to be entered.",
		},
	}
}

// Rules returns clauses for the minutes that say when a ranked ballot paper is
// valid, which of its choices count, and how a tie is settled.
func (ranking) Rules(w Wording) []string {
	return []string{
		w.T(lang.Text{"phiếu hợp lệ phải có đúng một số 1", "a valid ballot paper has exactly one first choice"}),
		w.T(lang.Text{
			"các lựa chọn được tính đến khi gặp số bị thiếu hoặc trùng",
			"choices count until a number is missing or repeated",
		}),
		w.T(lang.Text{
			"nếu bằng phiếu thì xét vòng gần nhất có số phiếu khác nhau, không có thì bốc thăm",
			"a tie is settled by the latest stage at which the votes differed, or else by lot",
		}),
	}
}

func (ranking) Choices(lines int) (choices []Choice) {
	for rank := 1; rank <= min(lines, tally.MaxNumber); rank++ {
		number := strconv.Itoa(rank)
		name := lang.Text{"ưu tiên %d", "choice %d"}.With(rank)
		choices = append(choices, Choice{tally.MarkForGradeOrRank(rank), name, lang.Same(number), number, Favourable})
	}
	return append(choices, Choice{tally.None, lang.Text{"không xếp", "not ranked"}, lang.Same("–"), "", Neutral})
}

func (ranking) Legend(lang.Lang) lang.Text {
	return lang.Text{
		"1 là lựa chọn thứ nhất, 2 là lựa chọn thứ hai, v.v.; – là không xếp",
		"1: first choice, 2: second choice, and so on; –: not ranked",
	}
}

func (ranking) KeysForTypingPaper() Entry {
	return Entry{
		Keys: []Key{
			{
				Keys: []string{"backspace"},
				Name: lang.Text{"bỏ lựa chọn cuối", "remove last choice"},
				Edit: clearLastPreference,
			},
			{
				Keys: []string{"+"},
				Name: lang.Text{"xếp tiếp tên này", "rank this name next"},
				Edit: assignOrClearRank,
				Rare: true,
			},
		},
		ByNumber:  assignOrClearRank,
		NoRepeats: true,
		Spaced:    true,
		Label:     lang.Text{"thứ tự", "order"},
		Hint:      lang.Text{"gõ số các tên theo thứ tự ưu tiên: 3 1 2 Enter", "type the numbers, first choice first: 3 1 2 Enter"},
		Prompt: lang.Text{
			"Phiếu số %d: gõ số của các tên theo thứ tự ưu tiên, cách nhau bằng phím Space, rồi Enter.",
			"Ballot paper %d: type the candidates' numbers in order of preference, with spaces, then press Enter.",
		},
		AskUnmarked: lang.Text{
			"Phiếu số %d không xếp tên nào. Ghi là phiếu trắng, không hợp lệ?",
			"Ballot paper %d ranks nobody. Record it as blank and invalid?",
		},
	}
}

// assignOrClearRank assigns the next unused rank to the candidate on the given
// line of a ranked ballot paper. If the candidate is already ranked, that rank
// is cleared instead, and the later choices move up. The result is always nil,
// because the user has no alternatives to choose from.
func assignOrClearRank(marks tally.Marks, candidateLine int) []Alternative {
	removed := marks[candidateLine]
	if removed == tally.None {
		marks[candidateLine] = tally.MarkForGradeOrRank(min(slices.Max(marks).LevelOrRank()+1, tally.MaxNumber))
		return nil
	}
	marks[candidateLine] = tally.None
	for i, m := range marks {
		if m.LevelOrRank() > max(1, removed.LevelOrRank()) {
			marks[i] = tally.MarkForGradeOrRank(m.LevelOrRank() - 1)
		}
	}
	return nil
}

// clearLastPreference clears the voter's last choice on a ranked ballot paper,
// whichever line is selected. It always returns nil.
func clearLastPreference(marks tally.Marks, _ int) []Alternative {
	marks[slices.Index(marks, slices.Max(marks))] = tally.None
	return nil
}

func (ranking) FillImpliedMarks(p tally.Paper) tally.Marks { return slices.Clone(p.Marks) }

func (ranking) InvalidReason(p tally.Paper) (reason string) { return ranked.InvalidReason(p) }

// Format returns the candidates' numbers in the voter's order of preference,
// such as "3 1 2". This is also how the user types them.
func (ranking) Format(p tally.Paper) string {
	var numbers []string
	for _, line := range ranked.CandidatesByPreference(p.Marks) {
		numbers = append(numbers, strconv.Itoa(line+1))
	}
	return strings.Join(numbers, " ")
}

func (t ranking) Summary(l lang.Speaker, p tally.Paper) string {
	return l.T(lang.Text{"hợp lệ, thứ tự %s", "valid, in the order %s"}, t.Format(p))
}

func (t ranking) DescribeMarksForComparison(l lang.Speaker, p, _ tally.Paper) string {
	return cmp.Or(t.Format(p), l.T(noFirstReason))
}

// ParserForTypedTotals returns the settings of the form for typing in vote
// totals. They match those for tick-box ballot papers, except that a blank
// paper is never valid.
//
// A ranked vote cannot be counted from totals, so CountTotals rejects any
// totals that are typed in.
func (ranking) ParserForTypedTotals() TotalsEntry {
	entry := tickBoxPaper{}.ParserForTypedTotals()
	entry.Blank = false
	return entry
}

func (ranking) CountTotals(Vote, tally.Totals) (tally.Verdict, error) {
	return tally.Verdict{}, lang.Errorf(tally.ErrTotals, lang.Text{
		"Phiếu xếp thứ tự không tính được từ số tổng. Hãy nhập từng phiếu.",
		"A ranked ballot cannot be counted from totals. Enter each ballot paper.",
	})
}

func (t ranking) Count(v Vote, papers iter.Seq[tally.Paper]) (tally.Verdict, error) {
	vote := ranked.Vote{Title: v.Subject, Rule: t.rule, Heads: v.Heads, Names: v.Names}
	if v.Nobody {
		vote.Reopen = v.Names[len(v.Names)-1]
	}
	count, err := ranked.New(vote)
	if err != nil {
		return tally.Verdict{}, err
	}
	if err := addPapers(count.Add, papers); err != nil {
		return tally.Verdict{}, err
	}
	var lots []ranked.Lot
	for _, lot := range v.Lots {
		tie := ranked.Tie{Action: ranked.Action(lot.Purpose), Among: lot.Among}
		lots = append(lots, ranked.Lot{Tie: tie, Drawn: lot.Drawn})
	}
	return count.Verdict(lots), nil
}

func (ranking) Draws(v tally.Verdict) (used []Lot, pending *Draw) {
	result, _ := ranked.ResultOf(v)
	for _, s := range result.Stages {
		if s.Lot != nil {
			used = append(used, Lot{Draw{string(s.Lot.Action), s.Lot.Among}, s.Lot.Drawn})
		}
	}
	if tie := result.Pending; tie != nil {
		pending = &Draw{string(tie.Action), tie.Among}
	}
	return used, pending
}

func (ranking) DescribeDrawEffect(d Draw) lang.Text {
	return describeTieBreakDrawEffect(ranked.Action(d.Purpose))
}

func (ranking) DescribeLotOutcome(l lang.Speaker, lot Lot) string {
	if ranked.Action(lot.Purpose) == ranked.Surplus {
		format := lang.Text{"Phiếu dư của %s được chuyển trước.", "The surplus of %s was transferred first."}
		return l.T(format, lot.Drawn)
	}
	return l.T(lang.Text{"%s bị loại.", "%s was excluded."}, lot.Drawn)
}

// describeTieBreakDrawEffect returns a sentence that says what happens to the
// candidate whose name is drawn to break a tie, such as "The name drawn is
// excluded."
func describeTieBreakDrawEffect(action ranked.Action) lang.Text {
	if action == ranked.Surplus {
		return lang.Text{
			"Phiếu dư của tên bốc được sẽ chuyển trước.", "The surplus of the name drawn is transferred first.",
		}
	}
	return lang.Text{"Tên bốc được sẽ bị loại.", "The name drawn is excluded."}
}
