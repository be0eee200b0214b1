package correct

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/tally"
	"thuky/tui/internal/console/cascade"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/countview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// preview returns a request that shows what plan would change, and offers to save it. The room
// may read only the public results.
func (s *Session) preview(c *ui.Context, plan *cascade.Plan, onSave request.Request) request.Request {
	private, public := s.previewLines(c, plan), resultLines(c, c.Meeting.Public(), plan.After.Public())
	reader := dialog.NewReader(c.T(text.ReviewTitle), func(f widget.Frame) []string {
		if f.HidesNotes {
			return wrapSpans(f, append(slices.Clip(public), widget.Faint.Span(c.T(text.ReviewHidden))))
		}
		return wrapSpans(f, private)
	})
	return open(dialog.NewPreview(reader, text.ReviewSave, onSave).WithPublicLines(public...))
}

func wrapSpans(f widget.Frame, spans []widget.Span) (lines []string) {
	for _, span := range spans {
		for _, line := range widget.Wrap(span.Text, f.W) {
			lines = append(lines, f.RenderTone(span.Tone, line))
		}
	}
	return lines
}

// previewLines returns the changed results, then what the secretary must check herself, and then the
// changed lines of the lists and the minutes.
func (s *Session) previewLines(c *ui.Context, plan *cascade.Plan) []widget.Span {
	after := plan.After
	lines := append(resultLines(c, c.Meeting, after), unweighedLines(c, after)...)
	changed, touchesRewording := minutesDiff(minutesBefore(c, plan), paper.MinutesSections(after))

	warnIf := func(applies bool, warning lang.Text, args ...any) {
		if applies {
			lines = append(lines, widget.Warning.Span("! "+c.T(warning, args...)))
		}
	}
	for _, warning := range slices.Concat(revise.Warnings(c, after, s.draft.Renames)...) {
		lines = append(lines, widget.Warning.Span("! "+warning))
	}
	for _, u := range after.Units {
		neverCame := wasMarkedPresent(c.Meeting.Unit(u.ID)) && !wasMarkedPresent(u)
		warnIf(neverCame && len(after.Rounds) > 0, text.ReviewNeverCame, u.Name)
		warnIf(neverCame && u.Signed, text.ReviewAbsentSigner, u.Name)
	}
	warnIf(touchesRewording, text.ReviewReworded)
	warnIf(after.Info.Year != c.Meeting.Info.Year, text.ReviewYearStays)
	warnIf(s.HasLaterMeeting, text.ReviewLaterMeeting)

	if listed := listsDiff(c.Meeting, after); listed != nil {
		lines = slices.Concat(lines, []widget.Span{{}, widget.Strong.Span(c.T(text.ReviewLists))}, listed)
	}
	if changed == nil {
		return append(lines, widget.Plain.Span(c.T(text.ReviewUnchanged)))
	}
	return slices.Concat(lines, []widget.Span{{}, widget.Strong.Span(c.T(text.ReviewMinutes))}, changed)
}

// minutesBefore returns the present minutes without the rewordings that plan removes. Those have the
// new values already, and would hide the change.
func minutesBefore(c *ui.Context, plan *cascade.Plan) []paper.Section {
	if plan.Restored.Entries != nil {
		if m, err := c.Preview(plan.Restored); err == nil {
			return paper.MinutesSections(m)
		}
	}
	return c.Entries()
}

// listsDiff returns the old and new line of each member whose attendee has another office, and of each
// agenda item that has another presenter. The minutes need not print those.
func listsDiff(before, after *meeting.Meeting) (lines []widget.Span) {
	add := func(was, now string) {
		lines = append(lines, widget.Faint.Span("- "+was), widget.Plain.Span("+ "+now))
	}
	for _, u := range after.Units {
		if was := before.Unit(u.ID); was != nil && was.Attendee().Office != u.Attendee().Office {
			add(describeAttendee(was), describeAttendee(u))
		}
	}
	for _, it := range after.Items {
		if was := before.Item(it.ID); was != nil && was.Who != it.Who {
			add(was.Heading()+": "+was.Who, it.Heading()+": "+it.Who)
		}
	}
	return lines
}

// describeAttendee returns the name of u, and that of its attendee if it differs, followed by the office.
func describeAttendee(u *meeting.Unit) string {
	if u.Attendee().Name == u.Name {
		return u.Name + ": " + u.Attendee().Office
	}
	return u.Name + ": " + u.Attendee().String()
}

// wasMarkedPresent reports whether u, which may be nil, was marked present at any time.
func wasMarkedPresent(u *meeting.Unit) bool {
	return u != nil && slices.ContainsFunc(u.Moves, func(m meeting.Move) bool { return m.Status == meeting.Present })
}

// changeHeading returns the name of the vote that has changed. The room does not see the changed lines
// of the minutes, so for its screen the name has any public totals, as in "Treasurer: Ada 3, Ben 2".
func changeHeading(c *ui.Context, change meeting.ResultChange) string {
	heading, r := roomview.VoteHeading(c.Frame, change.Vote()), change.After
	if !c.VisibleToRoom || r == nil || !hasPublicTotals(r) {
		return heading
	}
	if r.IsMotion() {
		return heading + ": " + countview.MotionVotesLine(c.Frame, r, r.Verdict)
	}

	total := func(n tally.NameResult) string { return n.Name + " " + r.FormatVotes(c.Lang, n.Agree) }
	return heading + ": " + ui.JoinNames(r.Verdict.Names, total)
}

// hasPublicTotals reports whether the room may see the corrected totals of r. If it did not watch the
// count, their change would give away a ballot paper.
func hasPublicTotals(r *meeting.Round) bool {
	wasCountedUnseen := r.Sealed || (r.Rule.Weighted && r.Method.Secret())
	return r.State == meeting.Declared && !r.Uncounted() && len(r.Verdict.Names) > 0 && !wasCountedUnseen
}

// resultLines describes the declared results that differ between two states of the meeting.
// Those with other winners come first.
func resultLines(c *ui.Context, before, after *meeting.Meeting) []widget.Span {
	changes := after.ResultChangesSince(before)
	for _, r := range after.Rounds {
		if r.State == meeting.Declared && ui.OrZero(before.Round(r.ID)).Verdict.Names == nil {
			changes = append(changes, meeting.ResultChange{After: r})
		}
	}

	reworded := append(rewordedLines(c, before, after), headsLines(c, before, after)...)
	if changes == nil && reworded == nil {
		return []widget.Span{widget.Good.Span(c.T(text.ReviewNoResult))}
	}

	outcome := func(m *meeting.Meeting, r *meeting.Round) string {
		if r == nil || r.State != meeting.Declared {
			return c.T(text.ReviewNone)
		}
		return text.PlainTextOnOneLine(countview.OutcomeText(c.Frame, m, r, r.Verdict))
	}

	var outcomes, figures []widget.Span
	for _, change := range changes {
		heading, now := widget.Strong.Span(changeHeading(c, change)), outcome(after, change.After)
		switch {
		case change.OnlyRenames(): // rewordedLines reports the new name
		case change.ChangesOutcome():
			was := widget.Plain.Span(c.T(text.ReviewWas, outcome(before, change.Before)))
			outcomes = append(outcomes, heading, was, widget.Warning.Span(c.T(text.ReviewNow, now)))
		default:
			figures = append(figures, heading, widget.Good.Span(c.T(text.ReviewSame)))
		}
	}
	return slices.Concat(outcomes, reworded, figures)
}

// rewordedLines describes the results whose motion, office or winners' names differ between two
// states of the meeting.
func rewordedLines(c *ui.Context, before, after *meeting.Meeting) (lines []widget.Span) {
	for _, now := range after.Rounds {
		was := before.Round(now.ID)
		if was == nil || was.State != meeting.Declared {
			continue
		}
		add := func(old, corrected string) {
			if old != corrected {
				lines = append(lines, widget.Strong.Span(roomview.VoteHeading(c.Frame, now)),
					widget.Plain.Span(c.T(text.ReviewWas, text.PlainTextOnOneLine(old))),
					widget.Warning.Span(c.T(text.ReviewNow, text.PlainTextOnOneLine(corrected))))
			}
		}
		add(was.Subject, now.Subject)
		if e := after.Election(now.Election); e != nil {
			add(before.Election(was.Election).Official, e.Official)
		}
		change := meeting.ResultChange{Before: was, After: now}
		for i, old := range was.Candidates {
			if line := change.LineAfter(i); line >= 0 && change.OnlyRenames() {
				add(old.Name, now.Candidates[line].Name)
			}
		}
	}
	return lines
}

// headsLines describes how next year's heads differ between two states of the meeting, if either has a show of
// hands on them.
func headsLines(c *ui.Context, before, after *meeting.Meeting) []widget.Span {
	was, now := ui.OrZero(before.Heads), ui.OrZero(after.Heads)
	names := func(h meeting.Heads) string {
		all := ui.JoinNames(append([]meeting.Person{h.Head}, h.Deputies...), meeting.Person.Called)
		return cmp.Or(all, c.T(text.ReviewNone))
	}

	heading := widget.Strong.Span(ui.JoinParts(after.Info.Head, text.HandsForHeads(c, now.Hands)))
	switch {
	case was.Hands == nil && now.Hands == nil:
	case names(was) != names(now):
		old := widget.Plain.Span(c.T(text.ReviewWas, names(was)))
		return []widget.Span{heading, old, widget.Warning.Span(c.T(text.ReviewNow, names(now)))}
	case ui.OrZero(was.Hands) != ui.OrZero(now.Hands):
		return []widget.Span{heading, widget.Good.Span(c.T(text.ReviewSame))}
	}
	return nil
}

// printedLines returns the lines that the minutes print for e.
func printedLines(e minutes.Entry) []string {
	switch {
	case e.Printed == nil:
		return nil
	case len(e.Lines) > 0:
		return e.Lines
	}
	return e.GeneratedLines
}

// minutesDiff returns the printed lines that only one version of the minutes has, passage by
// passage. It also reports whether the facts have changed behind a passage that the secretary reworded.
func minutesDiff(before, after []paper.Section) (lines []widget.Span, touchesRewording bool) {
	var keys []meeting.EntryKey
	index := func(sections []paper.Section) map[meeting.EntryKey]minutes.Entry {
		entries := map[meeting.EntryKey]minutes.Entry{}
		for _, s := range sections {
			for _, e := range s.Entries {
				keys, entries[e.Key] = append(keys, e.Key), e
			}
		}
		return entries
	}
	add := func(tone widget.Tone, sign string, e, other minutes.Entry) {
		for _, line := range printedLines(e) {
			if line != "" && !slices.Contains(printedLines(other), line) {
				lines = append(lines, tone.Span(sign+text.PlainTextOnOneLine(strings.Trim(line, `-#|\ `))))
			}
		}
	}
	now, was := index(after), index(before)
	for _, key := range keys {
		if e := was[key]; e.Kind != minutes.TextEntry && len(e.Lines) > 0 && e.Printed != nil {
			touchesRewording = touchesRewording || !slices.Equal(e.GeneratedLines, now[key].GeneratedLines)
		}
		add(widget.Faint, "- ", was[key], now[key])
		add(widget.Plain, "+ ", now[key], was[key])
		delete(was, key)
		delete(now, key)
	}
	return lines, touchesRewording
}
