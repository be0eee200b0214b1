package history

import (
	"cmp"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A describer formats events as text. Each event has a short summary of its
// type and subject, which anyone may read, and a full description.
type describer struct {
	widget.Frame
	m       *meeting.Meeting        // the state in which IDs are looked up
	before  func() *meeting.Meeting // returns the state before the event
	applied bool                    // m includes the event, and perhaps later ones
	current *meeting.Meeting        // the latest state
	private bool                    // only the secretary reads the text
	inStrip bool                    // the audience may read the text in the control strip
	brief   bool                    // shorten lists to their first names
	quoted  bool                    // quote the event's name, because it follows a verb such as "undo"
}

// A describedEvent is an event with its descriptions.
type describedEvent struct {
	meeting.Step
	short string // the summary, such as "attendance, present: North Ward"
	full  string // the summary plus old and new values, reasons and marks
}

// describeAllEvents describes every event in the meeting record, oldest first.
// It uses the state of the meeting at each event, so that things that were
// later removed still have their names.
func describeAllEvents(c *ui.Snapshot) []describedEvent {
	rows := make([]describedEvent, 0, len(c.Meeting.Trail()))
	c.Meeting.Replay(func(before *meeting.Meeting, s meeting.Step) {
		d := describer{
			Frame:   c.Frame,
			m:       before,
			before:  func() *meeting.Meeting { return before },
			current: c.Meeting,
			private: !c.VisibleToRoom,
			brief:   true,
		}
		row := describedEvent{Step: s, short: d.summarise(s)}
		d.brief = false
		details := d.detailsOf(s)
		row.full = d.formatSummary(s.Body, details)
		if details.targetSeq > 0 && details.targetSeq <= uint64(len(rows)) { // sequence numbers start at 1
			row.short = d.T(text.About, row.short, rows[details.targetSeq-1].short)
			row.full = d.T(text.About, row.full, rows[details.targetSeq-1].full)
		}
		if details.extra != nil {
			row.full = ui.JoinParts(row.full, text.WithoutEmphasis(details.extra()))
		}
		rows = append(rows, row)
	})
	return rows
}

// openWithEvents returns a request that describes all events, and then opens the dialog that build returns.
// It describes them in the background, because that replays the whole record.
func openWithEvents(build func(*ui.Context, []describedEvent) dialog.Dialog) ui.Calculate {
	return func(c *ui.Snapshot) request.Request {
		events := describeAllEvents(c)
		return ui.WithContext(func(c *ui.Context) request.Request { return ui.OpenDialog{Dialog: build(c, events)} })
	}
}

// DescribeEvent returns a short description of an event, followed by its time.
// The event is identified by its sequence number.
func DescribeEvent(f widget.Frame, m *meeting.Meeting, event int) string {
	if event < 1 || event > len(m.Trail()) {
		return ""
	}

	f = f.ForMeeting(m) // the meeting's time format may differ from the start screen's
	s, before := m.Trail()[event-1], m.AsOf(uint64(event-1))
	d := describer{Frame: f, m: before, before: func() *meeting.Meeting { return before }, current: m}
	return ui.JoinParts(name.Capitalise(d.summarise(s)), f.WithRealTimes().FormatTime(listedTime(m, s.Event)))
}

// listedTime returns the time that a list of events shows for e: when it
// happened or, if the meeting m is written up, when it was entered.
func listedTime(m *meeting.Meeting, e meeting.Event) time.Time {
	if m.IsEnteredAfterMeeting() {
		return e.At
	}
	return e.Occurred
}

// describeUndo returns a summary of the event s that can follow the verb
// "undo". s must not have been undone. The before function returns the meeting
// as it would be without s.
func describeUndo(c *ui.Context, s *meeting.Step, before func() *meeting.Meeting) string {
	d := newActionDescriber(c, before)
	d.quoted = true
	return d.summariseAction(s)
}

// newActionDescriber returns a describer for a user action that is in force.
// The before function returns the meeting as it would be without that action.
func newActionDescriber(c *ui.Context, before func() *meeting.Meeting) describer {
	return describer{
		Frame: c.Frame, m: c.Meeting, before: before, applied: true, current: c.Meeting, brief: true,
		inStrip: c.VisibleToRoom,
	}
}

// summariseAction returns the summary of the user action that starts with the
// event s.
func (d describer) summariseAction(s *meeting.Step) string {
	if _, begins := s.Body.(meeting.ItemBegun); begins {
		if together := d.m.Together(s); len(together) > 1 && d.m.StartsBusiness(together[1].Body) {
			return d.summarise(together[1]) // the item was resumed only for this business
		}
	}
	if n := countAnswers(d.m, s); n > 1 {
		return d.T(text.HistoryAnswers, n)
	}

	details, trail := d.detailsOf(*s), d.m.Trail()
	if details.targetSeq > 0 && details.targetSeq <= uint64(len(trail)) { // s undoes, redoes or retimes an event
		target := trail[details.targetSeq-1]
		details.subject = d.eventName(target.Body)
		if isUndoOrRedo(s.Body) {
			details.subject = d.summarise(target)
		} else if _, startsItem := target.Body.(meeting.ItemBegun); startsItem {
			details.subject = d.defaultSubject(target.Body)
		}
		return d.formatSummary(s.Body, details)
	}
	if _, isCorrection := s.Body.(meeting.Revised); isCorrection && d.quoted {
		details.subject = cmp.Or(d.correctedNames(), details.subject)
	}
	summary := d.formatSummary(s.Body, details)
	for _, companion := range d.m.Together(s)[1:] { // these are undone with s
		if !isPartOfOther(companion.Body) {
			summary += ", " + d.eventName(companion.Body)
		}
	}
	return summary
}

// countAnswers returns the number of answers in a roll call or poll that were recorded as one user action,
// starting with the event s. That action may have been undone.
func countAnswers(m *meeting.Meeting, s *meeting.Step) (n int) {
	trail := m.Trail()
	for at := int(s.Event.Seq) - 1; at >= 0 && at < len(trail); at += 2 {
		switch trail[at].Body.(type) {
		case meeting.AnswerGiven, meeting.CardVoted:
			n++
		default:
			return n
		}
		if at+1 == len(trail) || trail[at+1].Body != meeting.Body(meeting.EventsJoined{}) {
			break
		}
	}
	return n
}

// describeRedo returns a summary of the undone event s that can follow the
// verb "redo".
func describeRedo(c *ui.Context, s *meeting.Step) string {
	if n := countAnswers(c.Meeting, s); n > 1 {
		return c.T(text.HistoryAnswers, n)
	}

	d := describer{
		Frame:   c.Frame,
		m:       c.Meeting,
		before:  func() *meeting.Meeting { return c.Meeting },
		current: c.Meeting,
		brief:   true,
		quoted:  true,
		inStrip: c.VisibleToRoom,
	}
	return d.summarise(*s)
}

// summarise returns the summary of s, such as "attendance, present: North
// Ward".
func (d describer) summarise(s meeting.Step) string { return d.formatSummary(s.Body, d.detailsOf(s)) }

// formatSummary returns the summary of the event payload b, given its details.
func (d describer) formatSummary(b meeting.Body, details eventDetails) string {
	summary := d.eventName(b)
	if details.paperNumber > 0 {
		summary = d.T(text.DetailPaper, summary, details.paperNumber)
	}
	if details.qualifier != "" {
		summary += ", " + details.qualifier
	}
	if details.paperNumber > 0 && d.brief {
		return summary // during a count, the number identifies the ballot paper
	}
	if d.quoted {
		summary = d.T(text.QuotedEvent, summary)
	}
	if details.subject != "" && (!d.inStrip || !quotesAction(b)) {
		return d.T(text.About, summary, text.PlainTextOnOneLine(details.subject))
	}
	return summary
}

// quotesAction reports whether the description of the event payload b quotes a
// task that was assigned to someone. Such text is hidden from the audience,
// like the secretary's notes.
func quotesAction(b meeting.Body) bool {
	switch b.(type) {
	case meeting.ActionGiven, meeting.ActionChanged, meeting.ActionDone, meeting.ActionStruck,
		meeting.PledgeGiven, meeting.FollowUpsCarried, meeting.ActionTicked, meeting.CarriedRevised:
		return true
	}
	return false
}

// hidesVotes reports whether descriptions must omit the marks and totals of the
// vote with the given ID. They must if anyone but the secretary may read them,
// or if the vote's totals are still hidden.
func (d describer) hidesVotes(id meeting.ID) bool {
	if !d.private {
		return true
	}
	r := d.current.Round(id)
	return r != nil && roomview.TotalsHidden(r)
}

// formatLabelled returns "label: value" on one line, or "" if value is empty.
func (d describer) formatLabelled(label lang.Text, value string) string {
	if value == "" {
		return ""
	}
	return d.T(text.About, d.T(label), strings.ReplaceAll(value, "\n", " "))
}

// formatFieldChange returns "label: from → to", or "" if the values are equal.
func (d describer) formatFieldChange(label lang.Text, from, to string) string {
	if from == to {
		return ""
	}
	return d.formatLabelled(label, d.formatOldAndNew(from, to))
}

// formatOldAndNew returns "from → to", with a dash in place of an empty value.
func (d describer) formatOldAndNew(from, to string) string {
	return cmp.Or(from, "–") + " → " + cmp.Or(to, "–")
}

// DescribeLatest returns a short description of the latest change and of who
// made it, for users on other devices.
func DescribeLatest(c *ui.Context) string {
	trail := c.Meeting.Trail()
	i := len(trail) - 1
	d := newActionDescriber(c, c.Meeting.WithoutLast)
	_, ticks := trail[i].Body.(meeting.ActionTicked)
	if _, revises := trail[i].Body.(meeting.CarriedRevised); revises || ticks || isMinutesEdit(trail[i].Body) {
		// it is not part of a user action
		return name.Capitalise(text.EnteredBy(c.Frame, trail[i].Event)) + ": " + d.summarise(trail[i])
	}
	// Go back to the first event of the latest user action.
	for i > 0 && !isUndoOrRedo(trail[i].Body) && len(c.Meeting.Together(&trail[i])) == 0 {
		i--
	}
	return name.Capitalise(text.EnteredBy(c.Frame, trail[i].Event)) + ": " + d.summariseAction(&trail[i])
}

// isPartOfOther reports whether b only joins two other events, marks a name or stores the text of a signing,
// and so has nothing to describe.
func isPartOfOther(b meeting.Body) bool {
	switch b.(type) {
	case meeting.EventsJoined, meeting.SignedTextStored, meeting.NameDoubted:
		return true
	}
	return false
}
