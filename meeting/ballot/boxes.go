package ballot

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// tickBoxPaper is the ballot paper with a "for" box and an "against" box beside
// each candidate or motion.
type tickBoxPaper struct{ forAgainst }

var boxesDefinition = Definition{
	Name:         lang.Text{"đánh dấu vào ô", "tick boxes"},
	AllowsNobody: true,
	Weighs:       true,
	Reasons: map[string]Reason{
		tally.ReasonBoth: {
			lang.Text{"đánh cả hai ô", "both boxes marked"},
			lang.Text{"đánh dấu cả hai ô của một tên", "both boxes of a name marked"},
		},
		tally.ReasonOverMarked: {
			lang.Text{"chọn quá số lượng", "too many marks"},
			lang.Text{"đánh dấu quá số lượng", "too many names marked"},
		},
		tally.ReasonBlank: {lang.Text{"phiếu trắng", "blank"}, lang.Text{"không đánh dấu", "blank"}},
	},
	Matches: func(tally.Rule) bool { return true },
	Set:     func(*tally.Rule, bool) {},
	New:     func(r tally.Rule) Type { return tickBoxPaper{forAgainst{r}} },
}

// omitsAgainstBox reports whether the ballot paper has only a "for" box beside
// each name. English papers omit the "against" box if ticking it would count
// the same as ticking nothing. That is so if the most votes win, or if a
// majority of the ballot papers is needed.
func (t tickBoxPaper) omitsAgainstBox(l lang.Lang) bool {
	againstHasNoEffect := t.rule.Threshold.Num == 0 || t.rule.Base == tally.Valid || t.rule.Base == tally.Marked
	return l == lang.English && againstHasNoEffect
}

// PrintedPaperLayout returns the content of the printed ballot paper and tally
// sheet, such as the labels of the tick boxes and the instructions.
func (t tickBoxPaper) PrintedPaperLayout(p PrintedPaperWording) Form {
	if t.omitsAgainstBox(p.Speaks()) {
		return Form{
			Boxes:       []lang.Text{{"Bầu", "Vote"}},
			Instruction: t.oneBoxPerNameInstruction(),
			Invalid:     t.invalidPaperConditions(p),
			Tallied:     []lang.Text{forTitle},
			TallyInstruction: lang.Text{
				"Mỗi phiếu hợp lệ đánh dấu X cho tên nào thì %s ở hàng ấy, từ trái sang phải; cộng khi đã đọc hết phiếu.",
				"For each valid ballot paper, %s beside each name with an X, from left to right. Add up when all " +
					"have been read.",
			},
		}
	}

	check := lang.Text{
		"Đồng ý, không đồng ý và không đánh dấu của mỗi tên cộng lại phải bằng số phiếu hợp lệ.",
		"For each name, the three totals must add up to the number of valid ballot papers.",
	}
	if t.rule.Weighted {
		check = lang.Text{
			"Đồng ý, không đồng ý và không đánh dấu của mỗi tên cộng lại phải bằng số phiếu biểu quyết hợp lệ.",
			"For each name, the three totals must add up to the votes on the valid ballot papers.",
		}
	}

	return Form{
		Boxes:       []lang.Text{forTitle, againstTitle},
		Instruction: t.twoBoxInstruction(p),
		Invalid:     t.invalidPaperConditions(p),
		Tallied:     []lang.Text{forTitle, againstTitle},
		TallyInstruction: lang.Text{
			"Mỗi phiếu hợp lệ được đánh dấu ô nào thì %s ở cột ấy, từ trái sang phải; cộng khi đã đọc hết " +
				"phiếu. " + check[lang.Vietnamese],
			"For each valid ballot paper, %s in the column of the box marked, from left to right. Add up when all " +
				"have been read. " + check[lang.English],
		},
	}
}

// oneBoxPerNameInstruction returns the instruction for a ballot paper with one
// box per name, such as "Put an X beside the name you vote for." The text is in
// English, because only English ballot papers have this layout.
func (t tickBoxPaper) oneBoxPerNameInstruction() string {
	switch t.rule.Marks {
	case 0:
		return "Put an X beside each name you vote for."
	case 1:
		return "Put an X beside the name you vote for."
	}
	return fmt.Sprintf("Vote for up to %d names: put an X beside each.", t.rule.Marks)
}

// twoBoxInstruction returns the instructions for a ballot paper that has two
// boxes on each line. They tell voters how to mark the paper, and which marks
// are ignored.
func (t tickBoxPaper) twoBoxInstruction(p PrintedPaperWording) string {
	text := p.Phrase("ballot.mark", "loại", p.Noun)
	if t.rule.Marks > 0 {
		text = p.Phrase("ballot.mark-limit", "loại", p.Noun, "số", p.Number(t.rule.Marks))
	}
	if t.rule.Both == tally.BothName {
		format := lang.Text{
			" %s bị đánh dấu cả hai ô coi như không đánh dấu.", " %s with both boxes marked counts as unmarked.",
		}
		text += p.T(format, name.Capitalise(p.T(lang.Text{p.Noun, "a name"})))
	}
	return text
}

// invalidPaperConditions returns the conditions that make the paper invalid.
func (t tickBoxPaper) invalidPaperConditions(p PrintedPaperWording) (clauses []string) {
	if t.rule.Marks > 0 {
		format := lang.Text{"đồng ý quá %s %s", "it votes for more than %s %s(s)"}
		clauses = append(clauses, p.T(format, p.Number(t.rule.Marks), p.Noun))
	}
	if t.rule.Both == tally.BothPaper && !t.omitsAgainstBox(p.Speaks()) {
		format := lang.Text{"đánh dấu cả hai ô của một %s", "both boxes beside a %s are marked"}
		clauses = append(clauses, p.T(format, p.Noun))
	}
	if t.rule.Blank == tally.BlankInvalid {
		clauses = append(clauses, p.T(lang.Text{"không đánh dấu ô nào", "no box is marked"}))
	}
	return clauses
}

func (t tickBoxPaper) Rules(w Wording) (clauses []string) {
	add := func(text lang.Text, args ...any) { clauses = append(clauses, w.T(text, args...)) }
	if t.rule.Marks > 0 {
		add(lang.Text{"mỗi phiếu đồng ý không quá %s tên", "at most %s name(s) marked on a ballot paper"},
			w.Number(t.rule.Marks))
	}
	switch {
	case t.omitsAgainstBox(w.Speaks()):
	case t.rule.Both == tally.BothPaper:
		add(lang.Text{
			"phiếu đánh dấu cả hai ô của một tên là không hợp lệ",
			"a ballot paper with both boxes of a name marked is invalid",
		})
	default:
		add(lang.Text{
			"tên bị đánh dấu cả hai ô coi như không đánh dấu", "both boxes of a name marked count as no mark",
		})
	}
	if t.rule.Blank == tally.BlankInvalid {
		add(lang.Text{"phiếu không đánh dấu là không hợp lệ", "a blank ballot paper is invalid"})
	} else {
		add(lang.Text{
			"phiếu không đánh dấu vẫn hợp lệ, không tính là đồng ý",
			"a blank ballot paper is valid but not a vote in favour",
		})
	}
	return clauses
}

func (t tickBoxPaper) Legend(l lang.Lang) lang.Text {
	if t.omitsAgainstBox(l) {
		return lang.Text{"Đ là đồng ý; – là không đánh dấu", "F: for; –: no mark"}
	}
	return lang.Text{
		"Đ là đồng ý; K là không đồng ý; ĐK là đánh dấu cả hai ô; – là không đánh dấu",
		"F: for; A: against; FA: both boxes marked; –: no mark",
	}
}

// againstLabel labels the key that marks a vote against.
var againstLabel = lang.Text{"không đồng ý", "against"}

var againstShort = lang.Text{"không", "against"}

var (
	inFavourLabel  = lang.Text{"đồng ý", "in favour"}
	bothBoxesLabel = lang.Text{"đánh cả hai ô", "both boxes"}
)

// KeysForTypingPaper returns the keys and prompts for typing in a ballot paper
// on which voters tick boxes.
func (tickBoxPaper) KeysForTypingPaper() Entry {
	return Entry{
		Keys: []Key{
			{Keys: []string{"space", "+"}, Name: inFavourLabel, Edit: toggleForOrSuggestMarks},
			{Keys: []string{"-"}, Name: againstLabel, Short: againstShort, Edit: toggleMarkHandler(tally.Disagree)},
			{Keys: []string{"*"}, Name: bothBoxesLabel, Edit: toggleMarkHandler(tally.BothBoxes), Rare: true},
		},
		ByNumber: toggleForOrSuggestMarks,
		// Voters often tick "against" for everyone whom they did not choose.
		Rest:     tally.Disagree,
		RestName: lang.Text{"các tên còn lại không đồng ý", "all other names against"},
		Label:    inFavourLabel,
		Hint:     lang.Text{"gõ số các tên được đồng ý, rồi Enter", "type the numbers marked, then Enter"},
		Prompt: lang.Text{
			"Phiếu số %d: gõ số của các tên được đồng ý, rồi Enter.",
			"Ballot paper %d: type the numbers marked, then press Enter.",
		},
		PromptMany: lang.Text{
			"Phiếu số %d: gõ số của từng tên được đồng ý, cách nhau bằng phím Space, rồi Enter.",
			"Ballot paper %d: type the numbers marked, separated by spaces, then press Enter.",
		},
		AskUnmarked: askRecordAsBlank,
	}
}

// toggleForOrSuggestMarks ticks or unticks "for" beside one candidate on a ballot
// paper.
//
// An unticked candidate gets the same mark as the others whom the voter did not
// choose. For example, if those are all marked "against", this candidate is
// too. If there is no such shared mark, the candidate is left unmarked, and the
// function returns the marks that the user may have meant. Otherwise it returns
// nil.
func toggleForOrSuggestMarks(marks tally.Marks, candidateIndex int) []Alternative {
	if marks[candidateIndex] != tally.Agree {
		marks[candidateIndex] = tally.Agree
		return nil
	}
	common, known := commonMarkOfRejectedCandidates(marks)
	marks[candidateIndex] = common
	if known {
		return nil
	}
	return []Alternative{{tally.Disagree, againstLabel}, {tally.None, lang.Text{"không đánh dấu", "no mark"}}}
}

// commonMarkOfRejectedCandidates returns the mark that a voter gave to all the
// candidates whom they did not vote for, such as "against". It returns
// tally.None and false if those marks differ, or if any line has both boxes
// ticked. It does the same if the voter voted for everyone.
func commonMarkOfRejectedCandidates(marks tally.Marks) (common tally.Mark, ok bool) {
	for _, mark := range marks {
		switch {
		case mark == tally.Agree:
		case mark == tally.BothBoxes, ok && mark != common:
			return tally.None, false
		default:
			common, ok = mark, true
		}
	}
	return common, ok
}

func (tickBoxPaper) FillImpliedMarks(p tally.Paper) tally.Marks { return slices.Clone(p.Marks) }

// Format returns the numbers of the candidates marked on the ballot paper p, as
// in "1 3 · – 2 · ✱ 4". Here the voter is for candidates 1 and 3, is against 2,
// and ticked both boxes for 4.
func (tickBoxPaper) Format(p tally.Paper) string {
	groups := []string{
		listBallotLinesWithMark("", p.Marks, tally.Agree),
		listBallotLinesWithMark("– ", p.Marks, tally.Disagree),
		listBallotLinesWithMark("✱ ", p.Marks, tally.BothBoxes),
	}
	return strings.Join(slices.DeleteFunc(groups, func(s string) bool { return s == "" }), " · ")
}

func (t tickBoxPaper) Summary(l lang.Speaker, p tally.Paper) string {
	marked := countMarks(p.Marks, tally.Agree)
	summary := l.T(lang.Text{"hợp lệ, đã chọn %d", "valid, %d marked"}, marked)
	if t.rule.Marks > 0 {
		format := lang.Text{"hợp lệ, đã chọn %d trên tối đa %d", "valid, %d marked (limit %d)"}
		summary = l.T(format, marked, t.rule.Marks)
	}
	if against := countMarks(p.Marks, tally.Disagree); against > 0 {
		summary += l.T(lang.Text{", không đồng ý %d", ", %d against"}, against)
	}
	return summary
}

// DescribeMarksForComparison formats the marks on the ballot paper p, so that the
// user can compare it with other, a second entry of the same paper. It normally
// lists all marks. For brevity, it lists only the votes in favour if every
// other mark in both entries is identical, such as all "against".
func (t tickBoxPaper) DescribeMarksForComparison(l lang.Speaker, p, other tally.Paper) string {
	marks := t.Format(p)
	rest, uniform := commonMarkOfRejectedCandidates(p.Marks)
	otherRest, otherUniform := commonMarkOfRejectedCandidates(other.Marks)
	if uniform && otherUniform && rest == otherRest {
		marks = listBallotLinesWithMark("", p.Marks, tally.Agree)
	}
	return cmp.Or(marks, l.T(noNameMarked))
}

func (tickBoxPaper) ParserForTypedTotals() TotalsEntry {
	return TotalsEntry{
		Hint: lang.Text{
			"Gõ số đồng ý, không đồng ý, không ý kiến, như 9 3 hoặc 9 3 1. Dấu * là tất cả số còn lại, như * 2.",
			"Type the votes for, against and abstaining, such as 9 3 or 9 3 1. Use * for everyone else, as in * 2.",
		},
		Blank:    true,
		Parse:    func(typed string, valid int) (tally.Votes, error) { return ParseVotes(typed, valid, 0) },
		Format:   FormatVotes,
		Describe: describeVotes,
	}
}

func (t tickBoxPaper) Result(w Wording, v tally.Verdict) Result {
	remark := func(n tally.NameResult) string { return describeAgainstAndUnmarked(w, n) }
	if t.omitsAgainstBox(w.Speaks()) {
		return forAndAgainstResultTable(w, v, remark, forTitle)
	}
	return forAndAgainstResultTable(w, v, remark, forTitle, againstTitle, noMarkTitle)
}
