package vote_test

import (
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// This file defines types of ballot paper that exist only in these tests, which
// have their own binary so that other tests are not offered them.

// levels is a ballot paper that rates each name as high, medium or low. An
// unmarked name is medium, and only one name may be high.
type levels struct{ rule tally.Rule }

// The marks mean something else on the real papers, so any code that interprets
// them gives a wrong result.
const (
	high   = tally.BothBoxes
	medium = tally.Disagree
	low    = tally.Agree
)

var (
	levelTitles  = []lang.Text{{"Cao", "High"}, {"Vừa", "Medium"}, {"Thấp", "Low"}}
	levelMarks   = []tally.Mark{high, medium, low}
	twoHighs     = lang.Text{"hai tên mức cao", "two names rated high"}
	levelsOnTest = registerByThreshold(lang.Text{"theo ba mức", "three levels"}, 501,
		func(r tally.Rule) ballot.Type { return levels{r} })
	ranksOnTest = registerByThreshold(lang.Text{"theo thứ tự", "in order"}, 502,
		func(r tally.Rule) ballot.Type { return ranks{levels{r}} })
)

var stagedOnTest = func() *ballot.Definition {
	d := registerByThreshold(lang.Text{"theo vòng", "in stages"}, 503,
		func(r tally.Rule) ballot.Type { return staged{levels{r}} })
	d.Describe = func(w ballot.Wording, _ tally.Rule, majority string) string {
		return w.T(lang.Text{"kiểm hai vòng, cần %s", "two stages, and %s"}, majority)
	}
	return d
}()

// registerByThreshold registers a type for the rules that need the given number
// of thousandths, because a stored rule has no field for a test's types.
func registerByThreshold(name lang.Text, thousandths int64, create func(tally.Rule) ballot.Type) *ballot.Definition {
	threshold := tally.Fraction{Num: thousandths, Den: 1000}
	return ballot.Register(ballot.Definition{
		Name:    name,
		Note:    name,
		Reasons: map[string]ballot.Reason{"two-highs": {Short: twoHighs, Full: twoHighs}},
		Matches: func(r tally.Rule) bool { return r.Threshold == threshold },
		Set: func(r *tally.Rule, on bool) {
			r.Threshold = tally.Fraction{Num: 1, Den: 2}
			if on {
				r.Threshold = threshold
			}
		},
		New: create,
	})
}

func (levels) Form(p ballot.Printing) ballot.Form {
	return ballot.Form{
		Boxes:            levelTitles,
		Instruction:      p.T(lang.Text{"Mỗi dòng chọn một mức.", "Choose one level in each row."}),
		Invalid:          []string{p.T(twoHighs)},
		Tallied:          levelTitles,
		TallyInstruction: lang.Text{"Mỗi mức được chọn thì %s.", "For each level chosen, %s."},
	}
}

func (levels) Rules(w ballot.Wording) []string {
	return []string{w.T(lang.Text{"tên để trống tính mức vừa", "an unmarked name is medium"})}
}

func (levels) Choices(int) []ballot.Choice {
	choices := []ballot.Choice{{Mark: tally.None, Name: lang.Same("–"), Abbreviation: lang.Same("–")}}
	for i, mark := range levelMarks {
		digit := strconv.Itoa(i + 1)
		choices = append(choices,
			ballot.Choice{Mark: mark, Name: levelTitles[i], Abbreviation: lang.Same("L" + digit), Symbol: digit})
	}
	return choices
}

func (levels) Legend(lang.Lang) lang.Text { return lang.Text{"L1 là mức cao", "L1: high"} }

func (levels) Entry() ballot.Entry {
	entry := ballot.Entry{
		Label:       lang.Text{"các mức", "levels"},
		Hint:        lang.Text{"gõ mức của từng tên", "type a level for each name"},
		Prompt:      lang.Text{"Phiếu số %d: gõ các mức.", "Ballot paper %d: type the levels."},
		AskUnmarked: lang.Text{"Phiếu số %d toàn mức vừa?", "Is ballot paper %d all medium?"},
	}
	for i, mark := range levelMarks {
		entry.Keys = append(entry.Keys, ballot.Key{
			Keys: []string{strconv.Itoa(i + 1)}, Name: levelTitles[i], Edit: ballot.Toggle(mark), Advance: true,
		})
	}
	return entry
}

func (levels) Complete(p tally.Paper) tally.Marks {
	marks := slices.Clone(p.Marks)
	for i, mark := range marks {
		if mark == tally.None {
			marks[i] = medium
		}
	}
	return marks
}

func (levels) Judge(p tally.Paper) string {
	if first := slices.Index(p.Marks, high); p.Invalid == "" && slices.Contains(p.Marks[first+1:], high) {
		return "two-highs"
	}
	return p.Invalid
}

func (levels) Format(p tally.Paper) string {
	var digits strings.Builder
	for _, mark := range p.Marks {
		digits.WriteByte(".123"[slices.Index(levelMarks, mark)+1])
	}
	return digits.String()
}

func (t levels) Summary(l lang.Speaker, p tally.Paper) string {
	return l.T(lang.Text{"hợp lệ, các mức %s", "valid, levels %s"}, t.Format(p))
}

func (t levels) Contrast(_ lang.Speaker, p, _ tally.Paper) string { return t.Format(p) }

// Totals stores the votes for high, medium and low as Agree, None and Disagree.
func (levels) Totals() ballot.TotalsEntry {
	hint := lang.Text{"Số phiếu cao, vừa và thấp.", "High, medium and low."}
	return ballot.TotalsEntry{
		Hint: hint,
		Parse: func(typed string, _ int) (v tally.Votes, err error) {
			if _, err := fmt.Sscan(typed, &v.Agree, &v.None, &v.Disagree); err != nil {
				return v, lang.Errorf(err, hint)
			}
			return v, nil
		},
		Format: func(v tally.Votes) string { return fmt.Sprint(v.Agree, v.None, v.Disagree) },
		Describe: func(l lang.Speaker, v tally.Votes) string {
			return l.T(lang.Text{"%d cao, %d vừa, %d thấp", "%d high, %d medium, %d low"}, v.Agree, v.None, v.Disagree)
		},
	}
}

func (t levels) Count(v ballot.Vote, papers iter.Seq[tally.Paper]) (tally.Verdict, error) {
	totals := tally.Totals{Reasons: map[string]int{}, Names: make([]tally.Votes, len(v.Names))}
	for p := range papers {
		totals.Returned++
		if reason := t.Judge(p); reason != "" {
			totals.Invalid++
			totals.Reasons[reason]++
			continue
		}
		totals.Valid++
		for i, mark := range p.Marks {
			n := &totals.Names[i]
			*map[tally.Mark]*int{high: &n.Agree, medium: &n.None, low: &n.Disagree}[mark]++
		}
	}
	return t.CountTotals(v, totals)
}

func (t levels) CountTotals(v ballot.Vote, totals tally.Totals) (tally.Verdict, error) {
	return tally.OfTotals(v.Subject, t.rule, v.Heads, v.Names, totals)
}

func (levels) Result(w ballot.Wording, v tally.Verdict) ballot.Result {
	result := ballot.Result{Columns: levelTitles, Detailed: true}
	for _, n := range v.Names {
		outcome := lang.Text{"Giữ chức", "Stays"}
		if n.Disagree > n.Agree+n.None {
			outcome = lang.Text{"Xem xét lại", "Review"}
		}
		result.Rows = append(result.Rows, ballot.Row{
			Figures: []string{w.Number(n.Agree), w.Number(n.None), w.Number(n.Disagree)},
			Remark:  w.T(lang.Text{"Mức thấp: %d.", "Low: %d."}, n.Disagree),
			Outcome: w.T(outcome),
		})
	}
	return result
}

// ranks is like levels, but is entered as a list of candidate numbers: the first
// is high, the second medium and the third low.
type ranks struct{ levels }

func (t ranks) Entry() ballot.Entry {
	entry := t.levels.Entry()
	entry.Keys = nil
	entry.ByNumber = func(marks tally.Marks, line int) []ballot.Alternative {
		if i := slices.IndexFunc(levelMarks, func(m tally.Mark) bool { return !slices.Contains(marks, m) }); i >= 0 {
			marks[line] = levelMarks[i]
		}
		return nil
	}
	return entry
}

// staged is like levels, but reports two stages: the high votes, and then those
// with the medium votes added.
type staged struct{ levels }

func (t staged) Result(w ballot.Wording, v tally.Verdict) ballot.Result {
	result := t.levels.Result(w, v)
	result.Basis, result.Findings = "Định mức là 3.", []ballot.Finding{{Text: "Không ai bị loại."}}
	result.Stages = []ballot.Stage{{Title: "mức cao", Text: "Đếm mức cao."}, {Title: "mức vừa", Text: "Cộng mức vừa."}}
	for _, n := range v.Names {
		first, second := &result.Stages[0], &result.Stages[1]
		first.Rows = append(first.Rows, ballot.StageRow{Name: n.Name, Figure: strconv.Itoa(n.Agree)})
		second.Rows = append(second.Rows,
			ballot.StageRow{Name: n.Name, Figure: strconv.Itoa(n.Agree + n.None), Change: "+" + strconv.Itoa(n.None)})
	}
	return result
}
