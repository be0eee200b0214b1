package names

import (
	"cmp"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/parse/line"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/speakers"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A round is a series of questions, in which each answer leads to the next line.
type round struct {
	isAtStep bool             // F4 began it, so the lines that stop F4 come first
	list     meeting.NameList // of the last answer; F4 asks about the other lines of no further list
}

// AskBeforeGoingOn returns the request that asks about the oldest line that is nothing but names.
func (a *Asker) AskBeforeGoingOn() WithContext {
	return func(c *Context) request.Request { return a.askNext(c, round{isAtStep: true}) }
}

// askNext returns the request that opens the next question of r, or nil if there is none.
func (a *Asker) askNext(c *Context, r round) request.Request {
	lines := c.NameLines()
	at := slices.IndexFunc(lines, func(l meeting.NameLine) bool { return l.IsOnlyNames || !r.isAtStep })
	a.isStraying = r.isAtStep && at >= 0
	if at < 0 {
		at = slices.IndexFunc(lines, func(l meeting.NameLine) bool { return l.List == r.list })
	}
	if at < 0 {
		return nil
	}

	r.list = lines[at].List
	return a.ask(c, lines, at, WithContext(func(c *Context) request.Request { return a.askNext(c, r) }))
}

// askAboutNew returns the request that follows the writing of the line with the given key.
func (a *Asker) askAboutNew(c *Context, key meeting.EntryKey, wantsDetails bool) request.Request {
	lines := c.NameLines()
	at := slices.IndexFunc(lines, func(l meeting.NameLine) bool { return l.Key == key })
	if at < 0 || a.isStraying {
		return a.AskBeforeGoingOn()
	}

	open := a.ask(c, lines, at, nil)
	a.wantsDetails = wantsDetails
	return open
}

// AskAgain returns the request that reopens the question after a restart, if its line was the last thing typed.
// Otherwise it returns nil.
func (a *Asker) AskAgain(c *Context) request.Request {
	typed, _ := dialog.LineOf(c.Dialogs.Top(), true)
	for _, l := range c.NameLines() {
		isLast := isParagraph(l) && c.Meeting.WordingHistory(l.Key)[0].Event.Seq == c.Meeting.Head().Seq
		if isLast && typed.Text == "" && l.List == c.Dialogs.Traits().NameBox.List {
			return a.askAboutNew(c, l.Key, false)
		}
	}
	return nil
}

// A turn is the asking about one line, which may take several questions.
type turn struct {
	line     meeting.NameLine
	position string          // of the line among the others
	next     request.Request // follows the answer; nil if the secretary has just typed the line
}

// ask returns the request that opens the question about lines[at]. next follows its answer. It is nil if the
// secretary has just typed the line.
func (a *Asker) ask(c *Context, lines []meeting.NameLine, at int, next request.Request) request.Request {
	t := turn{lines[at], widget.FormatPosition(at, len(lines)), next}
	var q *dialog.NameQuestion
	if t.line.Entry != "" {
		q = a.questionAbout(c, t, readDoubted(c.Context, t.line))
		keep := dialog.Option{
			Label: "“" + t.line.Text + "”", PublicLabel: c.T(text.NameStaysNew), IsNewName: true, Result: q.Remark,
		}
		q.Names, q.Guess = append(q.Names, keep), keep.Label
	} else {
		q = a.questionAbout(c, t, read(c.Context, t.line))
	}

	a.question, a.asked, a.wantsDetails = q, t.line, false
	return ui.OpenDialog{Dialog: q}
}

// questionAbout returns the question that offers r, the readings of the line of t.
func (a *Asker) questionAbout(c *Context, t turn, r dialog.NameReadings) *dialog.NameQuestion {
	l := t.line
	q := &dialog.NameQuestion{
		Title: c.T(titleFor(l)), Position: t.position, Words: l.Text, Place: placeOf(c.Context, l), Note: r.Prompt,
		Remark: a.answer(t, false, ui.Record{}), Delete: a.deletion(c.Context, t), Retype: a.retype(t),
		IsJustTyped: t.next == nil, MustAnswer: a.isStraying, IsRecorded: l.Entry != "",
		IsOnlyName: l.IsOnlyNames && !strings.ContainsAny(l.Text, ",:(–-"),
		Exposure:   func() dialog.Exposure { return c.Exposure(l.Section) },
	}
	if l.IsStray {
		q.Note = c.T(text.NameIsStray)
	}

	if all, exists := readingOfAll(c.Context, l, r.Parts); exists {
		r.Rows, r.Guess = slices.Insert(r.Rows, 0, all), all.Label
	} else if r.Parts != nil {
		r.Guess = ""
	}

	takesRemarks := l.List == meeting.SpeakerList && !l.IsOnlyNames // the debate is typed there too
	for _, o := range r.Rows {
		// Later, the secretary may answer without looking, and a remark must not reach the ballot paper.
		isGuess := o.Label == r.Guess && !l.IsStray && (q.IsJustTyped || l.IsOnlyNames)
		record, isRecord := recordOf(c.Context, o)
		if isRecord && l.Entry != "" {
			record, isRecord = changeOfEntry(c.Context, l, replacing(c.Meeting, l, record.Bodies)...)
		}

		switch {
		case o.Chosen && r.IsOneName && q.Delete != nil:
			o.Label, o.PublicLabel, o.Result = c.T(text.NameIsListed, cmp.Or(o.PublicLabel, o.Label)), "", q.Delete
		case !isRecord:
			continue
		default: // the paragraph stays if the answer has only one of its people
			o.Result = a.answer(t, l.Entry != "" || r.Parts == nil || o.IsNewName || o.Label == r.Guess, record)
		}

		q.Names = append(q.Names, o)
		if isGuess && (!takesRemarks || !o.IsNewName) {
			q.Guess = o.Label
		}
	}
	return q
}

// deletion returns the request that deletes the line of t, or nil if the meeting would refuse that. One key must
// not delete more than the question shows.
func (a *Asker) deletion(c *ui.Context, t turn) request.Request {
	if t.line.Entry == "" {
		return a.answer(t, true, ui.Record{})
	}
	if removal, isValid := changeOfEntry(c, t.line, removalOf(t.line)); isValid && !hasDetails(c.Meeting, t.line) {
		return a.answer(t, true, removal)
	}
	return nil
}

// retype returns the request that asks for the name that the line of t should have been.
func (a *Asker) retype(t turn) WithContext {
	return func(c *Context) request.Request {
		field := dialog.Field{Label: text.BookName, Value: t.line.Text, Private: true}
		submit := func(typed string) (request.Request, error) {
			if !line.HasWord(typed) {
				return nil, &meeting.Refusal{Why: meeting.ErrEmpty}
			}
			return WithContext(func(c *Context) request.Request { return a.answerWith(c, t, typed) }), nil
		}

		a.isStraying, a.retyping = false, c.FieldForm(c.T(text.NameMeant), field, submit).AsOneOff()
		return ui.OpenDialog{Dialog: a.retyping}
	}
}

// answerWith returns the request that records typed in place of the line of t. If its box would not be sure of
// typed either, the request asks again.
func (a *Asker) answerWith(c *Context, t turn, typed string) request.Request {
	lines := c.NameLines() // the menu may have changed them since the form opened
	at := slices.IndexFunc(lines, func(l meeting.NameLine) bool { return l.Key == t.line.Key })
	switch {
	case at < 0:
		return ui.Remark(c.T(text.NameLineIsGone))
	case lines[at].Entry != "" && lines[at].Text == typed:
		return a.answer(t, false, ui.Record{})
	}

	t.line = lines[at]
	t.line.Text, t.line.IsOnlyNames, t.line.IsStray = typed, true, false
	r := read(withoutName(c.Context, t.line), t.line)
	q := a.questionAbout(c, t, r)
	if at := slices.IndexFunc(q.Names, func(o dialog.Option) bool { return o.Label == r.Sure }); at >= 0 {
		return q.Names[at].Result
	}

	// The record has none of these words, so only a name answers for them.
	q.IsJustTyped, q.IsRecorded, q.Remark, q.Delete = false, false, nil, nil
	q.Note, a.question = cmp.Or(r.Prompt, c.T(text.NameMeant)), q
	return ui.OpenDialog{Dialog: q}
}

// recordOf returns the record that choosing o would save, and reports whether there is one.
func recordOf(c *ui.Context, o dialog.Option) (_ ui.Record, exists bool) {
	if o.Chosen || o.DisabledReason != "" {
		return ui.Record{}, false
	}
	if later, ok := o.Result.(ui.WithContext); ok {
		o.Result = later(c)
	}
	record, exists := o.Result.(ui.Record)
	return record, exists
}

// readingOfAll returns the reading of l that records the guess for each of parts, its names. It reports false
// if one has no guess, or if the meeting would refuse them together.
func readingOfAll(c *ui.Context, l meeting.NameLine, parts []string) (all dialog.Option, exists bool) {
	var labels, public []string
	var bodies []meeting.Body
	for _, part := range parts {
		l.Text = part
		r := read(c, l)
		at := slices.IndexFunc(r.Rows, func(o dialog.Option) bool { return o.Label == r.Guess })
		if at < 0 {
			return all, false
		}
		record, isRecord := recordOf(c, r.Rows[at])
		if !isRecord {
			return all, false
		}

		labels, public = append(labels, r.Guess), append(public, cmp.Or(r.Rows[at].PublicLabel, r.Guess))
		bodies, l.At = append(bodies, record.Bodies...), l.At+1
	}
	if bodies == nil {
		return all, false
	}

	all.Label, all.PublicLabel = strings.Join(labels, " + "), strings.Join(public, " + ")
	all.Result = ui.RecordOf(bodies...)
	_, err := c.Preview(bodies...)
	return all, err == nil
}

// pickerFor returns the picker that reads l, which must not be for a guest.
func pickerFor(c *ui.Context, l meeting.NameLine) *dialog.Pick {
	c, e := withListOpen(c, l.List)
	switch {
	case e != nil:
		return nominations.NomineePickerAfter(c.About(e), e, nomineesBefore(c, l))
	case l.List == meeting.TellerList:
		return attendance.TellerPicker(c, isHead(l), l.Text)
	case l.Leads && c.Meeting.RunningItem() != nil:
		return speakers.AddressPicker(c, c.Meeting.RunningItem())
	}
	return speakers.Picker(c)
}

// read returns the names that l may be. If a line among the nominees has other words, or was typed after Tab, it
// may also name the proposer of the nominee before it.
func read(c *ui.Context, l meeting.NameLine) dialog.NameReadings {
	if l.List == meeting.GuestList {
		return attendance.ReadGuests(c, l.Text)
	}

	c, e := withListOpen(c, l.List)
	r := pickerFor(c, l).ReadNames(c.Frame, l.Text)
	if e == nil || (r.IsOneName && !l.IsStray) {
		return r
	}

	for _, row := range nominations.ProposerRows(c.About(e), e, nomineesBefore(c, l), l.Text) {
		if !slices.ContainsFunc(r.Rows, func(o dialog.Option) bool { return o.Label == row.Label }) {
			r.Rows = append(r.Rows, row)
		}
	}
	return r
}

// withListOpen returns c as it would be if list, which may have been closed, were open. It also returns the
// election of list, or nil if it has none.
func withListOpen(c *ui.Context, list meeting.NameList) (*ui.Context, *meeting.Election) {
	e := c.Meeting.Election(meeting.ID(list))
	if e == nil || !e.Closed {
		return c, e
	}
	reopened, err := c.Preview(meeting.NominationsReopened{Election: e.ID})
	if err != nil {
		return c, e
	}
	open := *c
	open.Meeting = reopened
	return &open, reopened.Election(e.ID)
}

// nomineesBefore returns how many nominees precede l, because a proposer belongs to the last of them. It
// returns 0 if a name line lies between, whose proposer that may be.
func nomineesBefore(c *ui.Context, l meeting.NameLine) int {
	for _, other := range c.NameLines() {
		if other.Key == l.Key {
			break
		}
		if isParagraph(other) && other.List == l.List && other.At == l.At {
			return 0
		}
	}
	return l.At
}

// isHead reports whether l was typed for the head teller, and no earlier line has taken that role.
func isHead(l meeting.NameLine) bool { return l.List == meeting.TellerList && l.Leads && l.At == 0 }

func titleFor(l meeting.NameLine) lang.Text {
	switch {
	case l.Entry != "":
		return text.NameAskListed
	case isHead(l):
		return text.NameAskHead
	}
	return cmp.Or(map[meeting.NameList]lang.Text{
		meeting.TellerList: text.NameAskTeller, meeting.SpeakerList: text.NameAskSpeaker,
		meeting.GuestList: text.NameAskGuest,
	}[l.List], text.NameAskNominee)
}

// placeOf says which recorded name precedes l.
func placeOf(c *ui.Context, l meeting.NameLine) string {
	m := c.Meeting
	switch {
	case l.At == 0:
		return c.T(text.NameTypedFirst)
	case l.List == meeting.TellerList:
		return c.T(text.NameTypedAfter, m.With(meeting.HeadTeller, meeting.Teller)[l.At-1].Person.Name)
	case l.List == meeting.SpeakerList:
		return c.T(text.NameTypedAfter, m.Speeches[l.At-1].Speaker)
	case l.List == meeting.GuestList:
		return c.T(text.NameTypedAfter, m.Guests[l.At-1].Person.Name)
	default:
		return c.T(text.NameTypedAfter, m.NomineeName(m.Election(meeting.ID(l.List)).Nominees[l.At-1]))
	}
}

// answer returns the request that records the answer about the line of t as one action. If isTaken is true, the
// paragraph or the entry goes. r, which may be empty, records the entries in its place.
func (a *Asker) answer(t turn, isTaken bool, r ui.Record) WithContext {
	return func(c *Context) request.Request {
		l := t.line
		added := addedBy(r.Bodies)
		answered := meeting.NameLineAnswered{Line: l.Key, IsTaken: isTaken}
		for _, id := range added {
			answered.Names = append(answered.Names, string(id))
		}

		isJoint := func(b meeting.Body) bool { return b == meeting.Body(meeting.EventsJoined{}) }
		bodies := append([]meeting.Body{answered}, slices.DeleteFunc(slices.Clone(r.Bodies), isJoint)...)
		if moves := movesIntoPlace(c.Meeting, l, added); moves != nil {
			if _, err := c.Preview(slices.Concat(bodies, moves)...); err == nil { // a speech may have been made
				bodies = append(bodies, moves...)
			}
		}

		a.isStraying = false
		closeQuestion(c, a.question)
		return ui.RecordOf(meeting.AsOneAction(bodies...)...).AndThen(a.returnToBox(l, r, t.next))
	}
}

// addedBy returns the IDs of the entries that bodies add to a list of names.
func addedBy(bodies []meeting.Body) (ids []meeting.ID) {
	for _, b := range bodies {
		switch b := b.(type) {
		case meeting.Nominated, meeting.OfficerAdded, meeting.SpeechQueued, meeting.GuestAdded:
			ids = append(ids, meeting.FieldID(b, meeting.IDField))
		case meeting.NominatedAll:
			ids = append(ids, slice.Map(b.Nominees, func(n meeting.NewNominee) meeting.ID { return n.ID })...)
		}
	}
	return ids
}

// movesIntoPlace returns the payloads that move added, the new entries for l, to the place of l in its list. It
// returns nil if they belong at the end.
func movesIntoPlace(m *meeting.Meeting, l meeting.NameLine, added []meeting.ID) []meeting.Body {
	entries := m.NamesIn(l.List)
	if len(added) == 0 || l.At >= len(entries) {
		return nil
	}
	if e := m.Election(meeting.ID(l.List)); e != nil {
		return []meeting.Body{meeting.NomineesOrdered{Election: e.ID, Nominees: slices.Insert(entries, l.At, added...)}}
	}

	return slice.Map(added, func(id meeting.ID) meeting.Body {
		switch l.List {
		case meeting.TellerList:
			return meeting.OfficerMoved{Officer: id, Before: entries[l.At]}
		case meeting.SpeakerList:
			return meeting.SpeechMoved{Speech: id, Before: entries[l.At]}
		}
		return meeting.GuestMoved{Guest: id, Before: entries[l.At]}
	})
}

// returnToBox returns the request that brings any open box up to date, once names have been recorded for l.
// It then handles next.
func (a *Asker) returnToBox(l meeting.NameLine, names ui.Record, next request.Request) WithContext {
	return func(c *Context) request.Request {
		top := c.Dialogs.Top()
		switch {
		case names.Bodies == nil || c.Dialogs.Traits().NameBox.List != l.List:
			return next
		case l.List == meeting.TellerList:
			if len(c.Meeting.With(meeting.HeadTeller)) > 0 {
				dialog.FormIn(top).ProposeOption(text.Role, slices.Index(c.Meeting.Roles(), meeting.Teller))
			}
			return next
		}

		c.Dialogs.Close(top)
		if a.wantsDetails && names.Then != nil {
			next = typing.Retype{Input: []tea.Msg{dialog.Key{Name: "tab"}.Press()}}
		}
		return request.Batch{names.Then, next}
	}
}
