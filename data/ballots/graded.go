package ballots

import (
	"cmp"
	"errors"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/meeting/tally/graded"
)

// gradedSystem counts ballot papers that give each name one of several levels.
var gradedSystem = system{
	paper: graded.Paper, names: []string{string(graded.Paper)}, key: "levels",
	prepareRule: configureGradedRuleParsing, start: startGradedCount,
}

// configureGradedRuleParsing makes the rule file f accept the JSON fields of a graded
// vote, such as "levels". Call finish after parsing, to check their values and
// store them in the rule.
func configureGradedRuleParsing(f *ruleFile) (finish func() fieldProblem) {
	var o graded.Options
	f.setters["levels"] = newJSONListReader(stringSetter(func(level string) lang.Text {
		o.Levels = append(o.Levels, level)
		return noProblem
	}))
	f.setters["decide"] = jsonStringSetterFor(&o.Decide)
	f.setters["cap"] = fractionSetter(&o.Cap)
	f.setters["cap_of"] = jsonStringSetterFor(&o.CapOf)
	f.setters["cap_round"] = jsonStringSetterFor(&o.CapRound)
	f.setters["alerts"] = newJSONListReader(func(v any) lang.Text {
		a := graded.Alert{Strict: true}
		problem := nestedObjectParser(map[string]setter{
			"text":      jsonStringSetterFor(&a.Text),
			"threshold": fractionSetter(&a.Threshold),
			"strict":    boolSetter(&a.Strict),
		})(v)
		o.Alerts = append(o.Alerts, a)
		return problem
	})
	return func() fieldProblem {
		var err error
		f.rule, err = o.ApplyToRule(f.rule)
		if invalid, ok := errors.AsType[*graded.OptionError](err); ok {
			return invalidFieldProblem(invalid.Field, invalid.Remedy)
		}
		return fieldProblem{}
	}
}

// gradedCounter counts ballot papers on which voters rate each candidate, for
// example as Good or Poor.
type gradedCounter struct {
	markReader
	count   *graded.Count
	options graded.Options
	seats   int
}

func startGradedCount(v vote, h header) (counter, error) {
	options, err := graded.OptionsOf(v.rule)
	if err != nil {
		return nil, err
	}
	count, err := graded.New(graded.Vote{Title: v.title, Rule: v.rule, Heads: v.heads, Names: h.names})
	if err != nil {
		return nil, err
	}
	reader := markReader{
		parseCell: newLevelParser(options),
		describeBadCell: func(cell string) lang.Text {
			return unknownLevelText.With(cell, formatGradeKeysAndNames(options))
		},
		countPaper: count.Add,
	}
	return &gradedCounter{reader, count, options, v.rule.Quota}, nil
}

// newLevelParser returns a function that converts a table cell to a ballot
// mark. The cell gives a grade, either by its name or by its digit. An empty
// cell means no mark, and "*" means that several boxes were marked. The
// function reports false if there is no such grade.
func newLevelParser(o graded.Options) func(cell string) (m tally.Mark, ok bool) {
	usualSpellings := map[string]tally.Mark{"": tally.None, "*": tally.BothBoxes} // these need no case folding
	for i, levelName := range o.Levels {
		l := graded.Level(i + 1)
		usualSpellings[o.DigitForGrade(l)], usualSpellings[levelName] = l.Mark(), l.Mark()
	}
	return func(cell string) (tally.Mark, bool) {
		if m, ok := usualSpellings[cell]; ok {
			return m, true
		}
		l := cmp.Or(o.FindGradeByKeyOrName(cell), o.FindGradeByKeyOrName(trimZeroDecimals(cell)))
		return l.Mark(), l != graded.NoLevel
	}
}

var unknownLevelText = lang.Text{
	"%q không phải là một mức. Hãy ghi một trong các mức %s; ghi * nếu đánh dấu nhiều ô; để trống nếu không đánh dấu",
	"%q is not a level. Use one of %s; * for several boxes; or leave the cell empty",
}

// formatGradeKeysAndNames lists every grade with the key that enters it, as in
// "1 (Good), 2 (Poor)". If the grades are points, it lists only the keys.
func formatGradeKeysAndNames(o graded.Options) string {
	levels := make([]string, len(o.Levels))
	for i, levelName := range o.Levels {
		levels[i] = o.DigitForGrade(graded.Level(i + 1))
		if !o.HasPoints() {
			levels[i] += " (" + name.Normalize(levelName) + ")"
		}
	}
	return strings.Join(levels, ", ")
}

func (c *gradedCounter) result() (Result, error) {
	verdict := c.count.Verdict()
	detail, err := graded.DecodeCandidateGrades(verdict)
	return Result{Verdict: verdict, Seats: c.seats, report: gradedReport{verdict, detail, c.options}}, err
}
