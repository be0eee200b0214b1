package motions

import (
	"slices"
	"strings"
	"sync"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/parse/line"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// This file distinguishes the answers in a Result field from the remarks that the secretary types
// there. It asks her about a line that may be either.

// An interpretation describes the result that the answers in a form imply.
type interpretation struct {
	meaning   string // the result that saving the form would record
	uncounted int    // see [motionInput.uncountedBesideLoneFigure]
}

// interpretResultFunc returns a function that interprets the answers to questions, which are those about
// the result and the rule of initial. It remembers its last answer, because figures need a trial of the meeting.
func interpretResultFunc(c *ui.Context, initial motionInput, questions []motionQuestion) func([]string) interpretation {
	var lastValues []string
	var last interpretation
	return func(values []string) interpretation {
		if slices.Equal(values, lastValues) {
			return last
		}
		x := initial
		x.Question = "?"
		for _, q := range questions {
			if q.Parse(q.Text(values), &x) != nil {
				return interpretation{}
			}
		}
		lastValues, last = values, interpretation{x.describeResult(c), x.uncountedBesideLoneFigure(c)}
		return last
	}
}

// uncountedBesideLoneFigure returns the number of voters whom the result of x leaves out, if it is one
// figure and they are at least as many. The votes against may then decide. Otherwise it returns 0.
func (x motionInput) uncountedBesideLoneFigure(c *ui.Context) int {
	if strings.Trim(x.result.figures, "0123456789") != "" || len(ballot.SplitNumbers(x.result.figures)) != 1 {
		return 0
	}
	_, r, err := x.beginCount(c)
	if err != nil || r.Method == meeting.Poll || r.IsShowOfHandsWithUnknownTurnout() {
		return 0
	}
	votes, err := ParseHands(r, 0, x.result.figures)
	if rest := r.Voters() - votes.Recused - votes.Agree; err == nil && rest >= votes.Agree {
		return rest
	}
	return 0
}

// readResultFunc returns the function that reads the Result field of a motion.
func readResultFunc(
	c *ui.Context, interpret func(values []string) interpretation, mayLackSeconder func(values []string) bool,
) dialog.ReadFunc {
	return func(typed string, values []string) dialog.Reading {
		parsed, _ := parseResult(c, typed) // empty after an error
		r, meant := readingOfResult(c, typed, isResult(c, typed)), interpret(values)

		switch {
		case r.Kind != dialog.SureAnswer && mayDescribeResult(c, typed, r.Kind == dialog.Answer),
			parsed.setAside == meeting.NoDecision && !mayLackSeconder(values):
			r = questionAboutResult(c, typed, mayLackSeconder(values))
		case meant.uncounted > 0 && strings.Trim(typed, "0123456789") == "":
			r.Question, r.Yes = c.T(text.LoneFigure, meant.uncounted), text.NoneAgainst
			r.Choices = []dialog.Option{{Fills: dialog.Offer{Value: typed + " 0"}}}
		}
		r.Meaning, r.TakenBy, r.IsAttempt = meant.meaning, otherResultKey, isAttemptAtResult(typed)
		r.IsTentative = parsed.mayBeCall && r.Kind != dialog.Doubtful
		return r
	}
}

// passingNamesOn returns a function that is like read, but gives a listed name to the first of movers that
// is empty. The secretary hears who proposes and seconds a motion before she hears its result.
func passingNamesOn(c *ui.Context, read dialog.ReadFunc, movers []motionQuestion) dialog.ReadFunc {
	people := sync.OnceValue(func() *who.Directory { return who.New(movers[0].Names.Known) })
	return func(typed string, values []string) dialog.Reading {
		at := slices.IndexFunc(movers, func(q motionQuestion) bool { return q.Text(values) == "" })
		if at < 0 || typed == "" || line.IsSentence(typed) || isResult(c, typed) {
			return read(typed, values)
		}

		m := people().Find(typed)
		isName := m.Fit == who.Sure || m.Fit == who.Likely // not the start of a name, which "no" may be
		if !isName || m.Start > 0 || m.End < len(typed) {
			return read(typed, values)
		}

		label := movers[at].Label
		return dialog.Reading{Kind: dialog.Answer, BelongsTo: label, Meaning: c.T(text.NameGoesTo, c.T(label))}
	}
}

// mayDescribeResult reports whether typed may be a result in the secretary's own words. isRead is true
// if the field could read it but for its punctuation.
func mayDescribeResult(c *ui.Context, typed string, isRead bool) bool {
	const mostWords = 12
	switch {
	case !line.HasWord(typed), strings.HasPrefix(typed, "//"), label.Detail(typed).IsAttendance():
		return false
	case !line.IsSentence(typed), !takesRemarks(c):
		return !isRead
	}
	isStatement := strings.HasSuffix(typed, ".") && !line.IsSentence(strings.TrimRight(typed, "."))
	return isStatement && len(strings.Fields(typed)) <= mostWords && namesOutcome(typed)
}

// takesRemarks reports whether a line in a form can go to the minutes.
func takesRemarks(c *ui.Context) bool { return !c.IsPast && c.Meeting.Phase() == meeting.Running }

// namesOutcome reports whether s has the words for a way in which a motion ends.
func namesOutcome(s string) bool {
	var phrases []string
	for _, e := range decidedEndings {
		names := e.shortName()
		phrases = append(phrases, names[:]...)
	}
	for phrase, r := range resultBySynonym {
		if r.word != "" && !r.mayBeCall {
			phrases = append(phrases, phrase)
		}
	}

	return slices.ContainsFunc(phrases, func(p string) bool {
		accentsDiffer := hasAccents(p) && hasAccents(s) && !strings.Contains(name.Fold(s), name.Fold(p)) // "đã hoàn"
		return name.HasPhrase(name.Search, s, p) && !accentsDiffer
	})
}

func hasAccents(s string) bool {
	return strings.ContainsFunc(s, func(r rune) bool { return r > unicode.MaxASCII && unicode.IsLetter(r) })
}

// decidedEndings lists the answers to the question "What was decided?".
var decidedEndings = []ending{
	{word: meeting.WordCarried},
	{word: meeting.WordLost},
	{state: meeting.PutOff},
	{state: meeting.Dropped},
	{state: meeting.NoDecision},
}

// questionAboutResult returns the reading that asks "What was decided?". Each answer keeps typed
// as the words of the result, except that those of [commonAnswers] which typed names come first.
// No answer is selected, and figures in typed are not counted as votes.
func questionAboutResult(c *ui.Context, typed string, mayLackSeconder bool) dialog.Reading {
	r := dialog.Reading{Kind: dialog.Doubtful, Question: c.T(text.WhatWasDecided), MustChoose: true}
	r.Choices = slices.DeleteFunc(commonAnswers(c, mayLackSeconder), func(o dialog.Option) bool {
		return !name.HasPhrase(name.Search, o.Label, typed)
	})
	// it is not listed twice
	mayLackSeconder = mayLackSeconder && !name.HasPhrase(name.Search, c.T(text.NoSeconder), typed)

	for _, e := range decidedEndings {
		r.Choices = append(r.Choices, answerInWords(c, e.shortName(), typed, e))
	}
	if mayLackSeconder {
		words, at := typed, 0
		if !name.HasPhrase(name.Search, typed, "a second", "no second", "seconder", "seconded", "unseconded",
			"ai tán thành") {
			words, at = strings.TrimRight(typed, ".")+" ("+c.InMeetingLanguage(text.NoSeconder)+")", len(r.Choices)
		}
		fallen := answerInWords(c, text.NoSeconder, words, ending{state: meeting.NoDecision})
		r.Choices = slices.Insert(r.Choices, at, fallen)
	}
	if takesRemarks(c) {
		r.Choices = append(r.Choices, dialog.Option{Label: c.T(text.OnlyRemark)})
	}
	return r
}

// answerInWords returns the answer that gives a result in other words, which mean e.
func answerInWords(c *ui.Context, label lang.Text, words string, e ending) dialog.Option {
	others := map[text.FieldID]string{text.WhatHappenedField: words, text.OutcomeField: c.T(e.name())}
	fills := dialog.Offer{Value: c.T(text.OtherWords), Others: others}
	return dialog.Option{Label: name.Capitalise(c.T(label)), Fills: fills}
}

// commonAnswers returns the results in other words that the secretary need not type.
func commonAnswers(c *ui.Context, mayLackSeconder bool) (answers []dialog.Option) {
	add := func(words lang.Text, e ending) {
		answers = append(answers, answerInWords(c, words, c.InMeetingLanguage(words), e))
	}
	if mayLackSeconder {
		add(text.NoSeconder, ending{state: meeting.NoDecision})
	}
	for _, word := range []meeting.ResultWord{meeting.WordCarried, meeting.WordLost} {
		add(text.OnVoiceVote.With(word.Name()), ending{word: word})
	}
	return answers
}

// isResult reports whether typed is figures, an outcome or a method.
func isResult(c *ui.Context, typed string) bool {
	r, err := parseResult(c, typed)
	return err == nil && (!r.mayBeWords() || fractionPattern().MatchString(typed))
}

// ReadOutcomeFunc returns the function that reads a field for the figures or the outcome of an election.
func ReadOutcomeFunc(c *ui.Context) dialog.ReadFunc {
	return func(typed string, _ []string) dialog.Reading {
		r := readingOfResult(c, typed, IsFiguresOrOutcome(c, typed))
		r.IsAttempt = isAttemptAtResult(typed)
		return r
	}
}

// IsFiguresOrOutcome reports whether typed is figures or an outcome, and not a remark.
func IsFiguresOrOutcome(c *ui.Context, typed string) bool {
	_, isOutcome := ParseOutcome(c, typed)
	_, isCount := parseCount(c, typed)
	isFigures := isFraction(typed) || !line.HasWord(typed)
	return isOutcome || isCount || isFigures
}

// readingOfResult returns the reading of typed, which its field accepts if isAnswer is true.
func readingOfResult(c *ui.Context, typed string, isAnswer bool) dialog.Reading {
	if isSurelyResult(c, typed) {
		return dialog.Reading{Kind: dialog.SureAnswer}
	}
	return dialog.AnswerIf(isAnswer)
}
