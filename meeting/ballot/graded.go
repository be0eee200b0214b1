package ballot

import (
	"cmp"
	"iter"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/meeting/tally"
	"thuky/meeting/tally/graded"
)

// gradedPaper is the ballot paper on which each name gets one of several ordered
// levels, such as the grades of an appraisal (xếp loại), levels of confidence
// (phiếu tín nhiệm) or points. Package graded counts such papers.
type gradedPaper struct {
	rule    tally.Rule
	options graded.Options
}

var _ = Register(Definition{
	Name:     lang.Text{"chọn một mức cho mỗi tên", "give each name a level"},
	Paper:    graded.Paper,
	New:      func(r tally.Rule) Type { return gradedPaper{r, gradedOptionsOf(r)} },
	Check:    checkGradedRule,
	Presets:  gradedPresets,
	Options:  gradedOptions,
	Omits:    []Question{AskSeats, AskMarkLimit, AskTies},
	Describe: describeGradedRule,
})

// gradesBestFirst returns every grade that a voter can give, best first.
func (t gradedPaper) gradesBestFirst() []graded.Level {
	levels := make([]graded.Level, len(t.options.Levels))
	for i := range levels {
		levels[i] = graded.Level(i + 1)
	}
	return levels
}

// gradeColumnTitles returns the names of the grades, for use as column titles.
func (t gradedPaper) gradeColumnTitles() []lang.Text {
	return slice.Map(t.options.Levels, lang.Same)
}

// gradeKeysLegend returns a legend of the keys that enter each grade, such as
// "1 Good, 2 Poor". If the grades are points, it lists only the digits.
func (t gradedPaper) gradeKeysLegend() string {
	if t.options.HasPoints() {
		return strings.Join(t.options.Levels, ", ")
	}
	var names []string
	for _, l := range t.gradesBestFirst() {
		names = append(names, t.options.DigitForGrade(l)+" "+t.options.LevelName(l))
	}
	return strings.Join(names, ", ")
}

func (t gradedPaper) PrintedPaperLayout(wording PrintedPaperWording) Form {
	form := Form{
		Boxes:       t.gradeColumnTitles(),
		Instruction: wording.T(lang.Text{"Mỗi dòng chỉ đánh dấu X vào một ô.", "Mark one box in each row."}),
		Tallied:     t.gradeColumnTitles(),
		TallyInstruction: lang.Text{
			"Mỗi phiếu hợp lệ chọn mức nào cho một tên thì %s ở phần của mức ấy, từ trái sang phải; " +
				"cộng khi đã đọc hết phiếu.",
			"For each name on a valid ballot paper, %s against the level marked, from left to right. " +
				"Add up when all have been read.",
		},
	}
	if t.rule.Marks > 0 {
		format := lang.Text{"chọn mức %[1]s cho quá %[2]s tên", "it gives %[1]s to more than %[2]s name(s)"}
		form.Invalid = append(form.Invalid,
			wording.T(format, t.options.LevelName(graded.Top), wording.Number(t.rule.Marks)))
	}
	if t.rule.Both == tally.BothPaper {
		form.Invalid = append(form.Invalid, wording.T(lang.Text{"có dòng đánh dấu nhiều ô", "a row has several marks"}))
	}
	if t.rule.Blank == tally.BlankInvalid {
		form.Invalid = append(form.Invalid, wording.T(lang.Text{"không đánh dấu ô nào", "no box is marked"}))
	}
	return form
}

func (t gradedPaper) Rules(w Wording) (clauses []string) {
	add := func(text lang.Text, args ...any) { clauses = append(clauses, w.T(text, args...)) }
	if t.rule.Marks > 0 {
		add(lang.Text{
			"mỗi phiếu chọn mức %[1]s cho không quá %[2]s tên", "a ballot paper gives %[1]s to at most %[2]s name(s)",
		}, t.options.LevelName(graded.Top), w.Number(t.rule.Marks))
	}
	if t.rule.Both == tally.BothPaper {
		add(lang.Text{
			"phiếu có dòng đánh dấu nhiều ô là không hợp lệ", "a ballot paper with several marks in a row is invalid",
		})
	} else {
		add(lang.Text{"dòng đánh dấu nhiều ô coi như để trống", "a row with several marks counts as unmarked"})
	}
	if t.rule.Blank == tally.BlankInvalid {
		add(lang.Text{"phiếu không đánh dấu là không hợp lệ", "a blank ballot paper is invalid"})
	}
	return clauses
}

var (
	severalBoxesName = lang.Text{"đánh dấu nhiều ô", "several boxes"}
	blankLineName    = lang.Text{"để trống", "left blank"}
)

func (t gradedPaper) Choices(int) (choices []Choice) {
	for _, l := range t.gradesBestFirst() {
		key := t.options.DigitForGrade(l)
		choices = append(choices, Choice{l.Mark(), lang.Same(t.options.LevelName(l)), lang.Same(key), key, Neutral})
	}
	return append(choices,
		Choice{tally.BothBoxes, severalBoxesName, lang.Same("*"), "✱", Doubtful},
		Choice{tally.None, blankLineName, lang.Same("–"), "", Neutral})
}

func (t gradedPaper) Legend(lang.Lang) lang.Text {
	return lang.Text{
		"chữ số là mức được chọn (%s); * là đánh dấu nhiều ô; – là để trống",
		"A digit is the level marked (%s); *: several boxes; –: left blank",
	}.With(t.gradeKeysLegend())
}

func (t gradedPaper) KeysForTypingPaper() Entry {
	entry := Entry{
		InOrder: true,
		Label:   lang.Text{"các mức", "levels"},
		Hint:    lang.Text{"gõ một chữ số cho mỗi tên, rồi Enter", "type one digit for each name, then Enter"},
		Prompt: lang.Text{
			"Phiếu số %d: gõ một chữ số cho mỗi tên, dấu chấm nếu để trống, rồi Enter.",
			"Ballot paper %d: type one digit for each name, or a full stop for a blank row, then press Enter.",
		},
		AskUnmarked: askRecordAsBlank,
	}
	for _, choice := range t.Choices(0) {
		entry.Keys = append(entry.Keys, Key{
			Keys:    []string{t.typedCharacter(choice.Mark)},
			Name:    choice.Name,
			Edit:    HandlerThatSetsMark(choice.Mark),
			Advance: true,
			Rare:    choice.Mark == tally.BothBoxes,
		})
	}
	return entry
}

// typedCharacter returns the character that the user types to enter the mark m
// for a candidate. Each grade has a digit. "*" means that the voter ticked
// several boxes, and "." means that the voter ticked none.
func (t gradedPaper) typedCharacter(m tally.Mark) string {
	if l := graded.GradeFromBallotMark(m); l != graded.NoLevel {
		return t.options.DigitForGrade(l)
	}
	return m.String()
}

func (gradedPaper) FillImpliedMarks(p tally.Paper) tally.Marks { return slices.Clone(p.Marks) }

func (t gradedPaper) InvalidReason(p tally.Paper) (reason string) {
	return graded.InvalidReason(t.rule, p)
}

// Format returns the ballot paper p as the user would type it, with one
// character per candidate. For example, "12.3" means grade 1, grade 2, no grade
// and grade 3. It returns "" if no candidate is marked.
func (t gradedPaper) Format(p tally.Paper) string {
	if countMarks(p.Marks, tally.None) == len(p.Marks) {
		return ""
	}
	var typed strings.Builder
	for _, m := range p.Marks {
		typed.WriteString(t.typedCharacter(m))
	}
	return typed.String()
}

func (gradedPaper) Summary(l lang.Speaker, p tally.Paper) string {
	rated := len(p.Marks) - countMarks(p.Marks, tally.None) - countMarks(p.Marks, tally.BothBoxes)
	return l.T(lang.Text{"hợp lệ, %d/%d tên có mức", "valid, %d of %d rated"}, rated, len(p.Marks))
}

func (t gradedPaper) DescribeMarksForComparison(l lang.Speaker, ballotPaper, _ tally.Paper) string {
	return cmp.Or(t.Format(ballotPaper), l.T(noNameMarked))
}

func (t gradedPaper) ParserForTypedTotals() TotalsEntry {
	return TotalsEntry{
		Hint: lang.Text{
			"Số phiếu của từng mức, cách nhau bằng dấu cách: %s.", "The votes for each level, with spaces between: %s.",
		}.With(strings.Join(t.options.Levels, ", ")),
		Blank: true,
		Figures: &FiguresEntry{
			Parse: t.parseVotesPerLevel, Describe: t.describeVotesPerLevel, DescribeDoubt: describeUngradedPapers,
		},
	}
}

// parseVotesPerLevel parses a candidate's votes for each grade, such as "6 2 0
// 0". Their sum must not exceed the number of valid ballot papers.
func (t gradedPaper) parseVotesPerLevel(typed string, validPaperCount int) ([]int, error) {
	fields := SplitNumbers(typed)
	if len(fields) != len(t.options.Levels) {
		return nil, lang.Errorf(tally.ErrTotals, lang.Text{
			"Hãy gõ %d số, mỗi mức một số, kể cả số 0.", "Type %d numbers, one for each level, including any zeros.",
		}, len(t.options.Levels))
	}
	counts := make([]int, len(fields))
	for i, field := range fields {
		n, err := strconv.Atoi(field)
		if err != nil {
			return nil, lang.Errorf(tally.ErrTotals, notANumber, field)
		}
		if n > validPaperCount {
			return nil, lang.Errorf(tally.ErrTotals, tooManyVotes, n, validPaperCount)
		}
		counts[i] = n
	}
	if rest := graded.GradeCountsToForAgainst(counts, validPaperCount).None; rest < 0 {
		return nil, lang.Errorf(tally.ErrTotals, tooManyVotes, validPaperCount-rest, validPaperCount)
	}
	return counts, nil
}

// describeVotesPerLevel lists the number of votes for each grade, as in "Good:
// 2, Poor: 0".
func (t gradedPaper) describeVotesPerLevel(_ lang.Speaker, counts []int) string {
	parts := make([]string, len(counts))
	for i, n := range counts {
		parts[i] = t.options.LevelName(graded.Level(i+1)) + ": " + strconv.Itoa(n)
	}
	return strings.Join(parts, ", ")
}

// describeUngradedPapers returns a note on how many valid ballot papers gave a
// candidate no grade, or "" if there are none. votesPerGrade holds that
// candidate's votes for each grade.
func describeUngradedPapers(l lang.Speaker, votesPerGrade []int, validPapers int) string {
	rest := graded.GradeCountsToForAgainst(votesPerGrade, validPapers).None
	if rest == 0 {
		return ""
	}
	return l.T(lang.Text{"%d phiếu hợp lệ không ghi mức", "%d valid ballot paper(s) gave no level"}, rest)
}

func (t gradedPaper) toGradedVote(v Vote) graded.Vote {
	return graded.Vote{Title: v.Subject, Rule: t.rule, Heads: v.Heads, Names: v.Names, Groups: v.Groups}
}

func (t gradedPaper) Count(v Vote, papers iter.Seq[tally.Paper]) (tally.Verdict, error) {
	count, err := graded.New(t.toGradedVote(v))
	if err != nil {
		return tally.Verdict{}, err
	}
	if err := addPapers(count.Add, papers); err != nil {
		return tally.Verdict{}, err
	}
	return count.Verdict(), nil
}

func (t gradedPaper) CountTotals(v Vote, totals tally.Totals) (tally.Verdict, error) {
	return graded.VerdictFromTotals(t.toGradedVote(v), totals)
}
