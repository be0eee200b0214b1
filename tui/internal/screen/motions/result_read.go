package motions

import (
	"thuky/tui/internal/parse/line"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
)

// This file tells the answers in a Result field from the remarks that the secretary types there.

// readResultFunc returns the function that reads the Result field of a motion.
func readResultFunc(c *ui.Context) dialog.ReadFunc {
	return func(typed string, _ []string) dialog.Reading {
		parsed, _ := parseResult(c, typed) // empty after an error
		r := readingOfResult(c, typed, isResult(c, typed))
		r.IsTentative, r.TakenBy = parsed.mayBeCall, otherResultKey
		return r
	}
}

// isResult reports whether typed is figures, an outcome or a method.
func isResult(c *ui.Context, typed string) bool {
	r, err := parseResult(c, typed)
	return err == nil && (!r.mayBeWords() || fractionPattern().MatchString(typed))
}

// ReadOutcomeFunc returns the function that reads a field for the figures or the outcome of an election.
func ReadOutcomeFunc(c *ui.Context) dialog.ReadFunc {
	return func(typed string, _ []string) dialog.Reading {
		return readingOfResult(c, typed, IsFiguresOrOutcome(c, typed))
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
