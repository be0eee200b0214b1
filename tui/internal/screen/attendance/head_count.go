package attendance

import (
	"cmp"
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// HeadCountForm returns a form for entering attendance as numbers, for use when
// the member list is partial or empty. If only one group of members counts
// towards the quorum, the form also takes that group's numbers. It takes the number
// of proxies too.
func HeadCountForm(c *ui.Context) dialog.Dialog {
	counts := HeadCountQuestions(c.Frame, c.Meeting.HeadCount(), c.Meeting.Info.QuorumRule())
	if c.Meeting.HeadCount().Present > 0 && c.Meeting.Phase() != meeting.Planned && !c.IsPast {
		counts[0].Hint = c.T(text.CountAgainHint)
	}

	questions := ui.NestQuestions(counts, func(a *headCountAnswers) *meeting.HeadCount { return &a.HeadCount })
	if !c.Meeting.IsWeighted() && !c.IsPast { // weights need names, and a correction has its own step for proxies
		questions = withProxiesQuestion(c, questions)
	}

	title := name.Capitalise(c.T(text.HeadCountName.Label))
	initial := headCountAnswers{proxies: countedProxies(c.Meeting)}
	return ui.QuestionForm(c.Explain, title, questions, initial, func(a headCountAnswers) (request.Request, error) {
		return c.RecordTogether(a.events(c), ui.WithContext(askIfProxiesCount))
	})
}

// headCountAnswers holds the answers of the [HeadCountForm].
type headCountAnswers struct {
	meeting.HeadCount
	proxies int // see countedProxies
}

// events returns the event payloads that record whatever a changes.
func (a headCountAnswers) events(c *ui.Context) []meeting.Body {
	if a.Group == "" {
		a.GroupPresent, a.GroupSize = 0, 0
	}

	withdrawn, given := eventsToCountProxies(c, a.proxies)
	if a.HeadCount == c.Meeting.HeadCount() {
		return append(withdrawn, given...)
	}
	return slices.Concat(withdrawn, []meeting.Body{meeting.AttendanceCounted{HeadCount: a.HeadCount}}, given)
}

// HeadCountQuestions returns the form questions for attendance that is given as
// numbers: how many are present, how many members there are, and whether there
// is a quorum. h holds the initial answers.
func HeadCountQuestions(f widget.Frame, h meeting.HeadCount, rule meeting.QuorumRule) []ui.Question[meeting.HeadCount] {
	type count = meeting.HeadCount
	group := ui.TextQuestion(text.CountGroupLabel, h.Group, f.T(text.CountGroupHint),
		func(h *count) *string { return &h.Group }).WithNotPrinted(text.PrintedWithCounts)
	inGroup := func(label lang.Text, field func(*count) *int) ui.Question[count] {
		q := optionalNumberQuestion(label, f.T(text.CountGroupNumberHint), h, field)
		q.ShowIf = func(v []string) bool { return group.Text(v) != "" }
		return q
	}
	findings := []meeting.QuorumFinding{meeting.NoFinding, meeting.FoundQuorum, meeting.FoundNoQuorum}
	sheetLabels := map[bool]lang.Text{false: text.CountSheetNo, true: text.CountSheetYes}
	return []ui.Question[count]{
		optionalNumberQuestion(text.CountPresentLabel, f.T(text.CountPresentHint), h,
			func(h *count) *int { return &h.Present }),
		ui.ChoiceQuestion(text.CountSheetLabel, "", ui.BoolChoices, h.Sheet,
			func(sheet bool) string { return f.T(sheetLabels[sheet]) }, func(h *count, sheet bool) { h.Sheet = sheet }),
		optionalNumberQuestion(text.CountMembersLabel, f.T(text.CountMembersHint), h,
			func(h *count) *int { return &h.Members }),
		group,
		inGroup(text.CountGroupPresentLabel, func(h *count) *int { return &h.GroupPresent }),
		inGroup(text.CountGroupSizeLabel, func(h *count) *int { return &h.GroupSize }),
		ui.ChoiceQuestion(text.FindingLabel, f.T(text.FindingHint, cmp.Or(rule.Words(), text.NotStated)), findings,
			h.Finding,
			func(x meeting.QuorumFinding) string { return f.T(text.QuorumFindings[x]) },
			func(h *count, x meeting.QuorumFinding) { h.Finding = x }),
	}
}

// optionalNumberQuestion returns a form question for one attendance number,
// such as how many members are present. An empty answer is stored as 0, which
// means that the number is not known.
func optionalNumberQuestion(
	label lang.Text, hint string, h meeting.HeadCount, field func(*meeting.HeadCount) *int,
) ui.Question[meeting.HeadCount] {
	value := ""
	if n := *field(&h); n > 0 {
		value = strconv.Itoa(n)
	}
	return ui.ParsedQuestion(label, value, hint, func(h *meeting.HeadCount, s string) (err error) {
		if s != "" {
			*field(h), err = ui.ParseInt(s)
		}
		return err
	}).AsFigure()
}

// headCountAction returns a command that opens the form for entering attendance
// as numbers instead of names. keys are its keyboard shortcuts. If there are
// none, the command is available only in the menu.
func headCountAction(c *ui.Context, keys ...string) ui.Action {
	return ui.DialogAction(keys, text.HeadCountName, canChangeAttendanceFunc(c), func() dialog.Dialog {
		return HeadCountForm(c)
	})
}

// enterTotalMembersHint returns a hint on how to enter the total number of
// members. The hint appears if the members are individuals and all came or
// sent apologies, because the list may then be a sign-in list.
//
// The result is empty in other cases, and once attendance has been entered as
// numbers. It is also empty for a staff meeting, which has no quorum, or if
// attendance cannot be changed.
func enterTotalMembersHint(c *ui.Context) widget.Passage {
	m := c.Meeting
	mayBePartial := c.Settings.Persons && len(m.HeadCounts) == 0 && m.Came()+m.Counted(meeting.Excused) == len(m.Units)
	if !mayBePartial || c.Settings.Concludes() || headCountAction(c).Err() != nil {
		return widget.Passage{}
	}
	return widget.NewPassage(widget.Faint.Span(c.T(text.TotalMembersTip)))
}

// editHeadCountOnEnterActions returns an action for the Enter key. The action
// opens a form to edit the attendance numbers, such as "25 present". It is used
// when the meeting has only these numbers and no list of members. The result is
// nil if no numbers were entered.
func editHeadCountOnEnterActions(c *ui.Context) []ui.Action {
	if len(c.Meeting.HeadCounts) == 0 {
		return nil
	}
	return []ui.Action{
		ui.DialogAction([]string{"enter"}, text.HeadCountName, nil, func() dialog.Dialog { return HeadCountForm(c) }),
	}
}

// headCountSummary returns a summary of attendance, such as "Present: 25 of
// 40". The summary also says whether the quorum q is met.
//
// Use it if the quorum is not a simple count of the members present. For
// example, the quorum may count only one group, or include postal votes and
// proxies. Also use it if a number is unknown, or if the secretary stated
// whether there is a quorum without counting.
func headCountSummary(c *ui.Context, q meeting.Quorum) widget.Summary {
	summary := widget.Summary{Text: c.T(text.DescribeTurnout(c.Meeting.Turnout()))}
	if c.Meeting.HeadCount().UnknownTotals().Present {
		summary.Text = c.T(text.PresentOnSheet)
	}
	switch {
	case q.Group == "" || q.Unknown.Present:
	case q.Unknown.Members:
		summary.Extra = c.T(text.GroupCounted, q.Group, q.Present)
	default:
		summary.Extra = c.T(text.GroupOfTotal, q.Group, q.Present, q.Members)
	}
	summary.Extra = ui.JoinParts(summary.Extra, postalAndProxyCountsLabel(c))
	summary.Outcome = quorumStatusLabel(c, q)
	return summary
}

// quorumStatusLabel returns a label for whether the quorum q is met, such as
// "No quorum". It is empty for a staff meeting, and until attendance is taken.
func quorumStatusLabel(c *ui.Context, q meeting.Quorum) widget.Span {
	switch {
	case c.Settings.Concludes():
		return widget.Span{}
	case q.Undecided && q.Basis == meeting.VotesCast:
		return widget.Faint.Span(c.T(text.QuorumByVotes))
	case q.Met:
		return widget.Good.Span(c.T(text.QuorumMet))
	case q.Undecided:
		return widget.Faint.Span(c.T(text.QuorumUndecided))
	case !IsTaken(c.Meeting):
		return widget.Span{}
	}
	return widget.Warning.Span(c.T(text.QuorumLacking))
}
