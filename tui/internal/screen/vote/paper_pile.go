package vote

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// enterRemainingPapersActions returns an action that enters all remaining
// ballot papers of the vote r at once, with identical marks. The action adds a
// paper for each voter's card that has none yet. The result is nil if this type
// of ballot paper cannot be entered by typing candidates' numbers.
func enterRemainingPapersActions(c *ui.Context, r *meeting.Round) []ui.Action {
	if r.BallotType().KeysForTypingPaper().ByNumber == nil {
		return nil
	}
	check := func() error { _, err := r.PapersForCardsNotYetEntered(); return err }
	return []ui.Action{
		ui.DialogAction([]string{"ctrl+a"}, text.PileEnter, check, func() dialog.Dialog {
			return enterIdenticalPapersForm(c, r)
		}),
	}
}

// enterIdenticalPapersForm returns a form for entering many ballot papers at
// once, all with the same marks. By default, it enters a vote in favour of
// every candidate or motion, for every voting card not yet entered. The user
// can list cards to leave out. If there are several candidates, the user can
// also change the marks.
func enterIdenticalPapersForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	entry, hint := paperKeys(c, r), c.T(text.PileMarksHint)
	switch {
	case entry.Untyped != tally.None:
		hint = c.T(text.PileUntypedHint)
	case r.IsMotion():
		hint = c.T(text.PileMotionsHint)
	}
	type answers struct{ except, marks string }
	initial := answers{marks: typedInputForApprovingEveryone(r)}
	except := ui.TextFieldQuestion(dialog.Field{Label: text.PileExcept, Hint: c.T(text.PileExceptHint), Private: true},
		func(a *answers) *string { return &a.except })
	marking := ui.TextQuestion(lang.Same(name.Capitalise(c.T(entry.Label))), initial.marks, hint,
		func(a *answers) *string { return &a.marks })
	marking.Hidden, marking.SkipInitialFocus, marking.Private = len(r.Candidates) == 1, true, true
	submit := func(a answers) (request.Request, error) {
		pile, err := remainingCardsExcept(r, a.except)
		if err != nil {
			return nil, except.Refuse(err)
		}
		marks, err := parseMarksOfIdenticalPapers(c, r, a.marks)
		if err != nil {
			return nil, marking.Refuse(err)
		}
		return confirmIdenticalPapers(c, r, marks, pile), nil
	}
	title := name.Capitalise(c.T(text.PileEnter.Label))
	return ui.QuestionForm(c.Explain, title, []ui.Question[answers]{except, marking}, initial, submit)
}

// typedInputForApprovingEveryone returns the line numbers, such as "1 2 3",
// that the user types for a ballot paper of r in favour of every candidate. It
// returns "" if an unmarked ballot paper already favours them all.
func typedInputForApprovingEveryone(r *meeting.Round) string {
	if !isUnmarked(r.Whole(meeting.Paper{Marks: make(tally.Marks, len(r.Candidates))})) {
		return ""
	}
	numbers := make([]string, len(r.Standing()))
	for i := range numbers {
		numbers[i] = strconv.Itoa(i + 1)
	}
	return strings.Join(numbers, " ")
}

// remainingCardsExcept returns the voting cards of r whose ballot papers have
// not been entered. It leaves out the cards listed in typedCardNumbers.
func remainingCardsExcept(r *meeting.Round, typedCardNumbers string) ([]meeting.PaperVotes, error) {
	var except []meeting.CardNumber
	for _, field := range splitNumberList(typedCardNumbers) {
		number, err := ui.ParseInt(field)
		if err != nil {
			return nil, err
		}
		except = append(except, meeting.CardNumber(number))
	}
	return r.PapersForCardsNotYetEntered(except...)
}

// splitNumberList splits typed numbers at spaces, commas and semicolons. It does not split at
// a hyphen, so that a range such as 17-23 is refused instead of being misread.
func splitNumberList(typed string) []string {
	return strings.FieldsFunc(typed, func(c rune) bool { return strings.ContainsRune(" ,;", c) })
}

// parseMarksOfIdenticalPapers converts typed line numbers, such as "1 3", to
// the marks on a ballot paper of the vote r. As on a single paper, a key after a
// number gives that line another mark, as in "3-". It returns an error if a paper
// with those marks would be wholly or partly invalid.
func parseMarksOfIdenticalPapers(c *ui.Context, r *meeting.Round, typed string) (tally.Marks, error) {
	entry := paperKeys(c, r)
	p := meeting.Paper{Marks: untypedMarks(entry, len(r.Candidates))}
	marked := map[int]bool{} // a number that is typed twice does not take its mark back
	for _, field := range splitNumberList(typed) {
		key := strings.TrimLeft(field, "0123456789")
		line, err := strconv.Atoi(strings.TrimSuffix(field, key))
		at := slices.IndexFunc(entry.Keys, func(k ballot.Key) bool { return slices.Contains(k.Keys, key) })
		isLine := err == nil && line >= 1 && line <= len(p.Marks)
		if !isLine || (key != "" && at < 0) {
			return nil, &meeting.Refusal{Why: meeting.ErrRange, Details: []any{field}}
		}
		if !marked[line] {
			entry.ByNumber(p.Marks, line-1)
		}
		marked[line] = true
		if at >= 0 {
			entry.Keys[at].Edit(p.Marks, line-1)
		}
	}
	p = r.Whole(p)
	if reason := r.Invalid(p); reason != "" {
		return nil, lang.Errorf(meeting.ErrBallot, text.PileInvalid, text.InvalidPaperReason(c.Lang, reason))
	}
	if part := describeInvalidPart(c, r, p); part != "" {
		return nil, lang.Errorf(meeting.ErrBallot, text.PileInvalid, part)
	}
	return p.Marks, nil
}

// confirmIdenticalPapers returns a request that shows how many ballot papers
// and votes are in a pile with the same marks. If the user confirms, it records
// the pile in the current count or recount of r.
func confirmIdenticalPapers(
	c *ui.Context, r *meeting.Round, marks tally.Marks, pile []meeting.PaperVotes,
) request.Request {
	record := ui.Record{
		Bodies:   []meeting.Body{meeting.PaperSealed{Round: r.ID, Marks: marks, Pile: pile}},
		DraftKey: currentDraftKey(r),
	}
	if r.Recounting() {
		record.Bodies[0] = meeting.PaperRecounted{Round: r.ID, Marks: marks, Pile: pile}
		record.Device = meeting.TellerSeat
	}
	return ui.BuildDialog(func() dialog.Dialog {
		validity := paperValidityLine(c, r, meeting.Paper{Marks: marks})
		departures, advice := pileDepartureWarnings(c, r, marks, pile)
		checks := append([]string{c.T(text.PileCheck)}, advice...)
		lines := slices.Concat([]string{DescribeIdenticalPaperCount(c, r, pile) + ".", validity}, checks, departures)
		return dialog.NewConfirm(c.T(text.PileQuestion), lines, c.T(text.PileRecord), record).
			WithPublicLines(checks...)
	})
}

// DescribeIdenticalPaperCount returns text stating how many ballot papers are in
// pile, and how many votes they carry. pile holds identically marked ballot
// papers of the vote r. It returns "" if pile is empty.
func DescribeIdenticalPaperCount(c *ui.Context, r *meeting.Round, pile []meeting.PaperVotes) string {
	if len(pile) == 0 {
		return ""
	}
	var votes meeting.Votes
	for _, p := range pile {
		votes += p.Votes
	}
	return c.T(text.PileSize, len(pile), formatVotes(c, r, votes))
}
