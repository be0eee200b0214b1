package ballot

import (
	"cmp"
	"strconv"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// cumulative is the type of ballot paper on which a voter divides their votes
// among the candidates (bầu dồn phiếu). The voter writes a number of votes for
// each candidate instead of ticking boxes. Package tally does the counting; see
// [tally.Cumulative].
type cumulative struct{ forAgainst }

var _ = Register(Definition{
	Name:    lang.Text{"ghi số phiếu bầu (bầu dồn phiếu)", "divide their votes (cumulative voting)"},
	Note:    lang.Text{"bầu dồn phiếu", "cumulative voting"},
	Paper:   tally.Cumulative,
	New:     func(r tally.Rule) Type { return cumulative{forAgainst{r}} },
	Omits:   []Question{AskBoth},
	Presets: cumulativePresets,
	Weighs:  true,
	Reasons: map[string]Reason{
		tally.ReasonOverGiven: {
			lang.Text{"bầu quá tổng số phiếu", "too many votes given"},
			lang.Text{"vượt tổng số phiếu bầu", "more votes given than held"},
		},
	},
})

// cumulativePresets returns the one predefined rule for cumulative voting, in
// which voters divide their votes among the candidates. The candidates with the
// most votes win. Percentages are based on the votes held by those present.
func cumulativePresets(l lang.Lang) []Preset {
	rule := tally.Default(tally.Present)
	rule.Paper, rule.Threshold = tally.Cumulative, tally.Fraction{Num: 0, Den: 1}
	source := "" // outside Vietnam, the by-laws decide
	if l == lang.Vietnamese {
		source = "Luật Doanh nghiệp 2020, Điều 148"
	}
	return []Preset{{Name: lang.Text{"Bầu dồn phiếu", "Cumulative voting"}[l], Rule: rule, Source: source}}
}

var votesGivenTitle = lang.Text{"Số phiếu bầu", "Votes given"}

func (t cumulative) PrintedPaperLayout(p PrintedPaperWording) Form {
	invalid := []string{p.T(lang.Text{"bầu quá tổng số phiếu bầu", "it gives more votes than it has"})}
	if t.rule.Marks > 0 && t.rule.Marks < p.Lines {
		format := lang.Text{"bầu cho quá %s tên", "it gives votes to more than %s name(s)"}
		invalid = append(invalid, p.T(format, p.Number(t.rule.Marks)))
	}
	if t.rule.Blank == tally.BlankInvalid {
		invalid = append(invalid, p.T(lang.Text{"không bầu cho ai", "it gives no votes"}))
	}
	return Form{
		Boxes: []lang.Text{votesGivenTitle},
		Instruction: p.T(lang.Text{
			"Ghi số phiếu bầu bên cạnh tên; có thể dồn cho một người hoặc chia cho nhiều người.",
			"Write a number of votes beside each name you support. You may give them all to one name.",
		}),
		Invalid: invalid,
		Tallied: []lang.Text{votesGivenTitle},
		TallyInstruction: lang.Text{
			"Mỗi phiếu hợp lệ bầu cho tên nào thì %s dành cho tên ấy vào hàng ấy; cộng khi đã đọc hết phiếu.",
			"For each valid ballot paper, %s for each name into that row. Add up when all have been read.",
		},
	}
}

func (t cumulative) Rules(w Wording) []string {
	clauses := []string{w.T(lang.Text{
		"bầu dồn phiếu, tổng số phiếu bầu của mỗi người bằng số phiếu biểu quyết nhân với số người được bầu",
		"voting is cumulative, so each voter may divide their votes times the number of seats",
	})}
	if t.rule.Marks > 0 {
		format := lang.Text{"mỗi phiếu bầu cho không quá %s tên", "at most %s name(s) on a ballot paper"}
		clauses = append(clauses, w.T(format, w.Number(t.rule.Marks)))
	}
	return clauses
}

func (cumulative) Choices(int) []Choice {
	return []Choice{{Mark: tally.None, Name: lang.Text{"không bầu", "no votes"}, Abbreviation: lang.Same("–")}}
}

func (cumulative) Legend(lang.Lang) lang.Text {
	return lang.Text{"con số là số phiếu bầu; – là không bầu", "A number is the votes given; –: no votes"}
}

// KeysForTypingPaper returns the label and prompts that the user sees while
// typing in a cumulative ballot paper. On such a paper, each candidate gets a
// number of votes.
func (cumulative) KeysForTypingPaper() Entry {
	return Entry{
		Amounts: true,
		Label:   lang.Text{"số phiếu bầu", "votes given"},
		Hint:    lang.Text{"Space để ghi số phiếu bầu, rồi Enter", "press Space to type the votes, then Enter"},
		Prompt: lang.Text{
			"Phiếu số %d: bấm Space để ghi số phiếu bầu, rồi Enter.",
			"Ballot paper %d: press Space to type the votes given, then press Enter.",
		},
		AskUnmarked: lang.Text{
			"Phiếu số %d không bầu cho ai. Ghi là phiếu trắng?", "Ballot paper %d gives no votes. Record it as blank?",
		},
	}
}

func (cumulative) FillImpliedMarks(p tally.Paper) tally.Marks { return make(tally.Marks, len(p.Marks)) }

// Format lists the candidates who get votes on the ballot paper p, by line
// number, as in "1 3". It omits the numbers of votes, because formatting them
// needs the meeting's settings.
func (cumulative) Format(p tally.Paper) string {
	var lines []string
	for i, amount := range p.Amounts {
		if amount > 0 {
			lines = append(lines, strconv.Itoa(i+1))
		}
	}
	return strings.Join(lines, " ")
}

func (cumulative) Summary(l lang.Speaker, _ tally.Paper) string {
	return l.T(lang.Text{"hợp lệ", "valid"})
}

func (t cumulative) DescribeMarksForComparison(l lang.Speaker, p, _ tally.Paper) string {
	return cmp.Or(t.Format(p), l.T(lang.Text{"không bầu cho ai", "no votes given"}))
}

// ParserForTypedTotals asks for one number for each candidate: the sum of the
// votes that the ballot papers gave them. It is stored as their votes in
// favour.
func (cumulative) ParserForTypedTotals() TotalsEntry {
	return TotalsEntry{
		Hint:  lang.Text{"Tổng số phiếu bầu cho tên này.", "The total of the votes given to this name."},
		Blank: true,
		Parse: func(typed string, _ int) (tally.Votes, error) {
			n, err := strconv.Atoi(typed)
			if err != nil || n < 0 {
				return tally.Votes{}, lang.Errorf(tally.ErrTotals, notANumber, typed)
			}
			return tally.Votes{Agree: n}, nil
		},
		Format: func(v tally.Votes) string { return strconv.Itoa(v.Agree) },
		Describe: func(l lang.Speaker, v tally.Votes) string {
			return l.T(lang.Text{"%d phiếu bầu", "%d vote(s)"}, v.Agree)
		},
	}
}

func (cumulative) Result(w Wording, v tally.Verdict) Result {
	return forAndAgainstResultTable(w, v, func(tally.NameResult) string { return "" }, votesGivenTitle)
}
