package ballot

import (
	"cmp"
	"strings"
	"unicode"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/meeting/tally/graded"
)

// gradedOptionsOf returns the grades and other settings of the graded voting
// rule r. It does not check them, because a rule that is being edited may be
// incomplete. It returns the zero value if they cannot be decoded.
func gradedOptionsOf(r tally.Rule) (o graded.Options) {
	if r.Options.Decode(&o) != nil {
		return graded.Options{}
	}
	return o
}

// checkGradedRule checks r, the rule for a vote in which voters grade each
// candidate. It returns an error if the grades or other options are invalid or
// contain control characters.
func checkGradedRule(r tally.Rule) error {
	o, err := graded.OptionsOf(r)
	// The options are stored as JSON, whose escapes can hide control characters.
	if err == nil && strings.ContainsFunc(strings.Join(o.Levels, "")+formatLowestGradeWarnings(r), unicode.IsControl) {
		return lang.Errorf(tally.ErrRule, lang.Text{
			"Tên mức hoặc lưu ý có ký tự không in được. Hãy gõ lại.",
			"A level or an alert has characters that cannot be printed. Type it again.",
		})
	}
	return err
}

// standardGrades lists the levels of the standard grading, as they head columns.
var standardGrades = lang.Text{
	"Xuất sắc; Tốt; Hoàn thành; Không hoàn thành", "Excellent; Good; Satisfactory; Unsatisfactory",
}

// fullGradeName returns the name of the grade l. If o uses the standard
// Vietnamese grades, it returns the long official name instead of the short
// one.
func fullGradeName(o graded.Options, l graded.Level) string {
	if strings.Join(o.Levels, "; ") == standardGrades[lang.Vietnamese] {
		o.Levels = []string{
			"Hoàn thành xuất sắc nhiệm vụ", "Hoàn thành tốt nhiệm vụ", "Hoàn thành nhiệm vụ",
			"Không hoàn thành nhiệm vụ",
		}
	}
	return o.LevelName(l)
}

// gradedPresets returns the ready-made rules for grading, for a vote of
// confidence and for scoring, with their levels in the language l.
func gradedPresets(l lang.Lang) []Preset {
	levels := func(list lang.Text) []string { return splitAtSemicolonsOrCommas(list.In(l)) }
	rule := func(base tally.Base, o graded.Options) tally.Rule {
		r := tally.Default(base)
		r.Paper, r.Options, r.Both = graded.Paper, tally.MustEncodeObject(o), tally.BothName
		return r
	}

	grading := Preset{
		Name: l.T(lang.Text{"Xếp loại bốn mức", "Grading in four levels"}),
		Rule: rule(tally.Present, graded.Options{
			Levels: levels(standardGrades),
			Cap:    tally.Fraction{Num: 1, Den: 5},
		}),
		Proposal: true,
	}

	mayResign := lang.Text{"có thể xin từ chức", "may resign"}
	dismissal := lang.Text{"xem xét miễn nhiệm", "dismissal is to be considered"}
	confidence := Preset{
		Name: l.T(lang.Text{"Lấy phiếu tín nhiệm", "Confidence in three levels"}),
		Rule: rule(tally.Returned, graded.Options{
			Levels: levels(lang.Text{
				"Tín nhiệm cao; Tín nhiệm; Tín nhiệm thấp", "High confidence; Confidence; Low confidence",
			}),
			Decide: graded.None,
			Alerts: []graded.Alert{
				{Text: l.T(mayResign), Threshold: tally.Fraction{Num: 1, Den: 2}, Strict: true},
				{Text: l.T(dismissal), Threshold: tally.Fraction{Num: 2, Den: 3}},
			},
		}),
	}
	confidence.Rule.Blank = tally.BlankInvalid
	if l == lang.Vietnamese { // the resolution binds no meeting abroad
		confidence.Source = "Nghị quyết 96/2023/QH15, Điều 12, 18 và 19"
	}

	scores := Preset{
		Name: l.T(lang.Text{"Chấm điểm từ 0 đến 4", "Scores from 0 to 4"}),
		Rule: rule(tally.Cast, graded.Options{Levels: splitAtSemicolonsOrCommas("4; 3; 2; 1; 0"), Decide: graded.Sum}),
	}
	return []Preset{grading, confidence, scores}
}

func describeGradedRule(w Wording, r tally.Rule, majority string) string {
	o := gradedOptionsOf(r)
	var clauses []string
	add := func(text lang.Text, args ...any) { clauses = append(clauses, w.T(text, args...)) }

	levels := strings.Join(o.Levels, ", ")
	switch o.Method() {
	case graded.Cumulative:
		add(lang.Text{
			"mỗi tên được xếp ở mức cao nhất mà số phiếu từ mức ấy trở lên đạt %s",
			"each name gets the best level that, with those above it, has the votes of %s",
		}, majority)
	case graded.Most:
		add(lang.Text{
			"mỗi tên được xếp ở mức có nhiều phiếu nhất, nếu số phiếu ấy đạt %s",
			"each name gets the level with most votes, if it has those of %s",
		}, majority)
	case graded.Sum:
		add(lang.Text{
			"chấm mỗi tên một trong các điểm %s; điểm trung bình không tính dòng để trống",
			"each name scores one of %s; the mean leaves out blank rows",
		}, levels)
	case graded.None:
		add(lang.Text{"công bố số phiếu của từng tên ở các mức %s", "each name's votes are announced for %s"}, levels)
	}

	if limit := describeTopGradeLimit(w, r, o); limit != "" {
		clauses = append(clauses, limit)
	}
	for _, a := range o.Alerts {
		add(lang.Text{"số phiếu mức %s %s: %s", "%s from %s: %s"},
			o.LevelName(graded.Level(len(o.Levels))), describeAlertThreshold(a), a.Text)
	}
	return strings.Join(clauses, "; ")
}

// describeAlertThreshold returns the threshold of the alert a in words, such as
// "more than 1/2". The alert applies to a candidate who gets the lowest grade
// from that share of the votes.
func describeAlertThreshold(a graded.Alert) lang.Text {
	if a.Strict {
		return lang.Text{"trên %v", "more than %v"}.With(a.Threshold)
	}
	return lang.Text{"từ %v trở lên", "at least %v"}.With(a.Threshold)
}

// describeTopGradeLimit returns a phrase that says how many candidates may
// receive the highest grade. It returns "" if there is no limit.
func describeTopGradeLimit(w Wording, r tally.Rule, o graded.Options) string {
	top := o.LevelName(graded.Top)
	if !o.LimitsTopGradeShare() {
		if r.Quota == 0 || !o.AssignsGrades() {
			return ""
		}
		return w.T(lang.Text{"mức %s không quá %s tên", "%s is limited to %s name(s)"}, top, w.Number(r.Quota))
	}
	format := map[graded.CapBase]lang.Text{
		graded.OfSecond: {"mức %[1]s không quá %[2]s số tên ở mức %[3]s", "%[1]s is limited to %[2]s of those rated %[3]s"},
		graded.OfTopTwo: {
			"mức %[1]s không quá %[2]s số tên từ mức %[3]s trở lên",
			"%[1]s is limited to %[2]s of those rated %[3]s or better",
		},
		graded.OfNames: {"mức %[1]s không quá %[2]s tổng số tên", "%[1]s is limited to %[2]s of all names"},
	}[cmp.Or(o.CapOf, graded.OfSecond)]
	rounding := lang.Text{", phần lẻ từ 0,5 được làm tròn lên", ", with a half rounded up"}
	if o.CapRound == graded.Down {
		rounding = lang.Text{", làm tròn xuống", ", rounded down"}
	}
	return w.T(format, top, formatAsPercentOrFraction(o.Cap), o.LevelName(graded.Second)) + w.T(rounding)
}
