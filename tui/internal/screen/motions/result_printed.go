package motions

import (
	"fmt"
	"strconv"
	"strings"
	"sync"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/paper/votes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// This file reads the words that the minutes print around an outcome and its figures.

// englishSubject starts a sentence that gives the result of a motion.
const englishSubject = "the motion was "

// These patterns match in a result of [name.Search].
var (
	amendedPattern = lazy.Regexp(` (as amended|sau khi sua doi|co sua doi)\b`)
	castingPattern = lazy.Regexp(` (on|by|with) (the )?(\w+ ?s )?casting vote$`)
)

// parseOutcomeSentence reads a whole outcome, such as "the motion was carried unanimously as amended" or
// "nhất trí thông qua". words is a result of [name.Search].
func parseOutcomeSentence(c *ui.Context, words string) (r result, ok bool) {
	words = withoutSubject(c, words)
	bare := amendedPattern().ReplaceAllString(words, "")
	r, ok = outcomeByWords()[bare]
	r.isAmended = bare != words
	return r, ok && (r.word != "" || !r.isAmended)
}

// withoutSubject returns words, a result of [name.Search], without a leading "the motion was" or "hội nghị".
func withoutSubject(c *ui.Context, words string) string {
	gathering := c.Settings.Substitute(lang.Vietnamese, lang.Text{"Hội nghị", "The meeting"})
	for _, subject := range []string{englishSubject, gathering, c.Settings.DecidingBody} {
		if rest, found := strings.CutPrefix(words, name.Search(subject)+" "); found {
			return rest
		}
	}
	return words
}

// outcomeByWords returns the meaning of each whole outcome, in the form that [name.Search] gives.
var outcomeByWords = sync.OnceValue(func() map[string]result {
	all := map[string]result{
		"postponed": {setAside: meeting.PutOff}, "withdrawn": {setAside: meeting.Dropped},
		"no second": {setAside: meeting.NoDecision}, "no seconder": {setAside: meeting.NoDecision},

		"all agreed":            {word: meeting.WordAgreed, assent: meeting.Unanimous},
		"carried by voice":      {word: meeting.WordCarried, ownWords: "Carried by voice"},
		"carried by voice vote": {word: meeting.WordCarried, ownWords: "Carried by voice vote"},
	}
	for words, r := range resultBySynonym {
		if r.isUncounted() {
			all[words] = r
		}
		if r.word != "" {
			addSupport(all, words, r.word)
		}
	}

	for _, word := range meeting.OutcomesWithoutVoteCounts() {
		for _, words := range word.Name() {
			addSupport(all, name.Search(words), word)
		}
		addPrintedOutcomes(all, word)
	}

	for assent, names := range supportWords {
		for _, support := range names { // the support alone means that the motion was agreed
			all[name.Search(support)] = result{word: meeting.WordAgreed, assent: assent}
		}
	}
	return all
})

// supportWords holds the words for the support that an outcome had.
var supportWords = map[meeting.Assent][]string{
	meeting.Unanimous:     new(text.Assents[meeting.Unanimous])[:],
	meeting.NobodyAgainst: new(text.Assents[meeting.NobodyAgainst])[:],
}

// addSupport adds each way of saying outcome, which means word, with the support that it had.
func addSupport(all map[string]result, outcome string, word meeting.ResultWord) {
	for assent, names := range supportWords {
		for _, support := range names {
			r := result{word: word, assent: assent}
			all[outcome+" "+name.Search(support)], all[name.Search(support)+" "+outcome] = r, r
		}
	}
	if word != meeting.WordLost {
		all[outcome+" without objection"] = result{word: word, assent: meeting.NobodyAgainst}
	}
}

// addPrintedOutcomes adds each clause in which the minutes give word as an outcome without figures.
func addPrintedOutcomes(all map[string]result, word meeting.ResultWord) {
	for _, assent := range []meeting.Assent{"", meeting.NobodyAgainst, meeting.Unanimous} {
		for _, by := range []meeting.StatedMethod{"", meeting.ByHands, meeting.ByVote} {
			s := meeting.Statement{Word: word, Assent: assent, By: by}
			for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
				all[name.Search(votes.DescribeUncountedOutcome(l, s))] = result{word: word, assent: assent, by: by}
			}
		}
	}
}

// cutHowDecided splits the words before the figures of a count, a result of [name.Search], into the outcome
// and what they claim about the vote.
func cutHowDecided(words string) (outcome string, how claim) {
	words, how.isPoll = strings.CutSuffix(words, " on a poll")
	outcome = castingPattern().ReplaceAllString(words, "")
	how.isCast = outcome != words
	return outcome, how
}

// These patterns match in lower case.
var (
	// "9-2, 1 abstaining"
	pairPattern = lazy.Regexp(`^(\D*)(\d{1,3}) ?[-–] ?(\d{1,3})[ ,(]+(?:with |and )?(\d+ \pL)`)
	// "không ý kiến: 01; 01 không biểu quyết"
	nonVotersPattern = lazy.Regexp(`(: \d+); (\d+) (?:có mặt nhưng )?không biểu quyết`)
	// "9 for, the others not counted; 75% voted for it"
	othersPattern = lazy.Regexp(`(\d+) for, the others not counted(?:; (\S+%) voted for it)?`)
	// "đồng ý: 09, tỷ lệ 75%; không đếm: 03"
	uncountedPattern = lazy.Regexp(`^đồng ý: (\d+)(?:, tỷ lệ (\S+%))?; không đếm: (\d+)\.?$`)
)

// withPlainLabels returns the count typed in lower case. It rewrites the printed forms in which the figures
// are not all labelled alike.
func withPlainLabels(c *ui.Context, typed string) string {
	s := strings.ReplaceAll(strings.ToLower(typed), "none ", "0 ")
	if match := uncountedPattern().FindStringSubmatch(s); match != nil {
		inFavour, _ := strconv.Atoi(match[1]) // the pattern allows only digits
		others, _ := strconv.Atoi(match[3])
		return fmt.Sprintf("%d/%d đồng ý %s", inFavour, inFavour+others, match[2])
	}
	if othersPattern().MatchString(s) {
		turnout := c.AtCursor().TurnoutIfVoteOpenedNow() // see IsNumberOfMembers
		return othersPattern().ReplaceAllString(s, fmt.Sprintf("$1/%d for $2", max(turnout.Members, turnout.Present)))
	}

	s = nonVotersPattern().ReplaceAllString(s, "$1; không biểu quyết: $2")
	return pairPattern().ReplaceAllString(s, "${1}${2} for, ${3} against, ${4}")
}
