package ballot

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally/graded"
)

// resultSentences returns the sentences that report a vote in which candidates
// are given grades, such as Excellent. For each group of candidates, they say
// who got which grade, and mention any limit on the highest grade. The last
// sentences say what happens to candidates with too many votes for the lowest
// grade.
func (g gradedResult) resultSentences() (sentences []ResultSentence) {
	for _, group := range g.counted.Groups {
		heading := group.Name
		if heading == "" && len(g.counted.Groups) > 1 {
			heading = g.w.T(lang.Text{"Các trường hợp khác", "Others"})
		}
		for i, sentence := range g.resultSentencesForGroup(group) {
			// A finding that the table does not repeat may be shown without the others.
			if heading != "" && (i == 0 || sentence.Tone != Favourable) {
				sentence.Text = heading + ". " + sentence.Text
			}
			sentences = append(sentences, sentence)
		}
	}
	for i, line := range g.counted.Lines {
		if g.options.LowestGradeConsequence(line) != "" {
			sentences = append(sentences, ResultSentence{Text: g.describeLowGradeConsequence(i), Tone: Doubtful})
		}
	}
	return sentences
}

// resultSentencesForGroup returns the sentences that report a graded vote for one
// group of candidates, such as "Excellent: Ann; Ben."
func (g gradedResult) resultSentencesForGroup(group graded.Group) (sentences []ResultSentence) {
	if !g.options.AssignsGrades() {
		for _, i := range group.Lines {
			sentences = append(sentences,
				ResultSentence{Text: g.names[i].Name + ": " + g.describePointsOrVotes(i), InTable: true})
		}
		return sentences
	}

	add := func(tone Tone, text string) {
		if text != "" {
			sentences = append(sentences, ResultSentence{Text: text, Tone: tone})
		}
	}

	var counts []string
	for _, l := range g.gradesBestFirst() {
		lines := slices.DeleteFunc(slices.Clone(group.Lines), func(i int) bool {
			return g.finalGradeOfCandidate(i) != l
		})
		grade := fullGradeName(g.options, l)
		switch {
		case len(lines) == 0:
		case g.w.Noun != "":
			counts = append(counts, g.w.T(lang.Text{"%s/%s %s", "%s of %s %s"},
				g.w.Number(len(lines)), g.w.Number(len(group.Lines)), g.afterNoun(grade)))
		default:
			names := g.joinMatchingNames(group, func(i int) bool { return slices.Contains(lines, i) })
			add(Favourable, g.w.T(lang.Text{"Mức %s: %s.", "%s: %s."}, grade, names))
		}
	}

	add(Neutral, g.describeTopGradeLimitEffect(group))
	add(g.describeTopGradeTie(group))
	if excess := g.describeTooManyTopGrades(group); excess != "" {
		sentences = append(sentences, ResultSentence{Text: excess, Tone: Doubtful, BreaksRule: true})
	}

	hasNoLevel := func(i int) bool {
		return g.finalGradeOfCandidate(i) == graded.NoLevel && !slices.Contains(group.Tied, i)
	}
	if names := g.joinMatchingNames(group, hasNoLevel); names != "" {
		add(Doubtful, g.w.T(lang.Text{
			"Không mức nào đủ phiếu, Hội nghị chưa quyết định: %s.",
			"No level had enough votes, and the meeting has not decided, for: %s.",
		}, names))
	}

	if counts != nil {
		add(Favourable, g.w.T(lang.Text{"Kết quả: %s.", "Result: %s."}, strings.Join(counts, "; ")))
	}
	return sentences
}

// afterNoun returns s, after the word for the candidates if the language needs one behind a number.
func (g gradedResult) afterNoun(s string) string {
	if g.w.Speaks() != lang.Vietnamese {
		return s
	}
	return cmp.Or(g.w.Noun, "trường hợp") + " " + s
}

// joinMatchingNames returns the names of the candidates in group for whom
// condition is true, as in "An; Ben". condition receives each candidate's
// index. The result is "" if none matches.
func (g gradedResult) joinMatchingNames(group graded.Group, condition func(i int) bool) string {
	var names []string
	for _, i := range group.Lines {
		if condition(i) {
			names = append(names, g.address(g.names[i].Name))
		}
	}
	return strings.Join(names, "; ")
}

// address puts "đồng chí" before a name without an honorific, if that is the noun for the candidates.
func (g gradedResult) address(candidate string) string {
	if honorific, _ := name.VietnameseHonorifics.Cut(candidate); g.w.Noun == "đồng chí" && honorific == "" {
		return g.w.Noun + " " + candidate
	}
	return candidate
}

// describeTopGradeLimitEffect returns a sentence that says how many candidates
// in the group may get the highest grade, and who was moved down a grade as a
// result. It returns "" if the limit affected nobody.
func (g gradedResult) describeTopGradeLimitEffect(group graded.Group) string {
	capped := g.joinMatchingNames(group, func(i int) bool { return g.counted.Lines[i].IsDemotedByTopGradeLimit() })
	if capped == "" || group.Allowed == nil {
		return ""
	}
	return g.w.T(lang.Text{
		"Do mức %[1]s chỉ lấy %[2]s %[5]s, %[4]s xếp loại %[3]s.",
		"Only the %[2]s %[5]s could be %[1]s, so the count graded %[4]s as %[3]s.",
	}, g.options.LevelName(graded.Top), g.w.Number(*group.Allowed), g.options.LevelName(graded.Second), capped,
		g.afterNoun(g.w.T(lang.Text{"có số phiếu cao nhất", "with most votes"})))
}

// describeTopGradeTie returns a sentence that names the candidates in group who
// are tied for the last available places in the top grade. If the meeting has
// not yet broken the tie, the text says so. The sentence is "" if there is no
// tie.
func (g gradedResult) describeTopGradeTie(group graded.Group) (tone Tone, sentence string) {
	if len(group.Tied) == 0 {
		return Neutral, ""
	}
	format := lang.Text{
		"%[4]s cùng được %[1]s phiếu mức %[2]s, nhưng chỉ có %[3]s chỉ tiêu.",
		"Tied with %[1]s vote(s) each for %[3]s seat(s) at %[2]s: %[4]s.",
	}
	if group.Allowed != nil && group.Open < *group.Allowed {
		format[lang.Vietnamese] = "%[4]s cùng được %[1]s phiếu mức %[2]s, nhưng chỉ còn %[3]s chỉ tiêu."
	}
	var names []string
	for _, i := range group.Tied {
		names = append(names, g.names[i].Name)
	}
	sentence = g.w.T(format, g.w.Number(g.names[group.Tied[0]].Agree), g.options.LevelName(graded.Top),
		g.w.Number(group.Open), g.w.joinNames(names))
	if slices.ContainsFunc(group.Tied, func(i int) bool { return g.finalGradeOfCandidate(i) == graded.NoLevel }) {
		return Doubtful, sentence + " " + g.w.T(lang.Text{"Hội nghị chưa quyết định.", "The meeting has not decided."})
	}
	return Neutral, sentence
}

// describeTooManyTopGrades returns a warning if more candidates in the group
// have the highest grade than the voting rule allows. It counts final grades,
// including any that the meeting decided after the vote. It returns "" if the
// limit is respected, or if there is no limit.
func (g gradedResult) describeTooManyTopGrades(group graded.Group) string {
	lines, top := slices.Clone(g.counted.Lines), 0
	for _, i := range group.Lines {
		if g.decided[i] != graded.NoLevel {
			lines[i].Voted = g.decided[i]
		}
		if g.finalGradeOfCandidate(i) == graded.Top {
			top++
		}
	}
	allowed := g.options.MaxCandidatesWithTopGrade(g.rule.Quota, group, lines)
	if allowed == nil || top <= *allowed {
		return ""
	}
	return g.w.T(lang.Text{
		"Theo quyết định của Hội nghị, mức %s có %s trường hợp, vượt giới hạn %s của thể lệ.",
		"By the meeting's decision, %s has %s name(s), above the rule's limit of %s.",
	}, g.options.LevelName(graded.Top), g.w.Number(top), g.w.Number(*allowed))
}

// describeLowGradeConsequence returns a sentence about a candidate who got too
// many votes for the lowest grade. It gives those votes and the consequence,
// such as that the person may resign.
func (g gradedResult) describeLowGradeConsequence(candidateIndex int) string {
	line, lowest := g.counted.Lines[candidateIndex], graded.Level(len(g.options.Levels))
	alert, votes := g.options.Alerts[line.Alert-1], line.Counts[lowest-1]
	return g.w.T(lang.Text{"%s có %s/%s phiếu mức %s (%s), %s: %s.", "%s had %s of %s votes for %s (%s), %s: %s."},
		g.names[candidateIndex].Name, g.w.Number(votes), g.w.Number(g.names[candidateIndex].Base),
		g.options.LevelName(lowest),
		g.formatVotePercentage(candidateIndex, lowest),
		describeAlertThreshold(alert), alert.Text)
}
