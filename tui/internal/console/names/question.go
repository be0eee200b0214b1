package names

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/parse/line"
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

		a.isStraying, a.retyping = false, c.FieldForm(c.T(text.NameMeant), field, submit)
		return ui.OpenDialog{Dialog: a.retyping}
	}
}

// answerWith returns the request that records typed in place of the line of t. If typed may mean several
// things too, the request asks again.
func (a *Asker) answerWith(c *Context, t turn, typed string) request.Request {
	lines := c.NameLines() // the menu may have changed them since the form opened
	at := slices.IndexFunc(lines, func(l meeting.NameLine) bool { return l.Key == t.line.Key })
	switch {
	case at < 0:
		return ui.Remark(c.T(text.NameLineIsGone))
	case lines[at].Entry != "" && lines[at].Text == typed:
		return a.answer(t, false, ui.Record{})
	}

	isChanged := typed != lines[at].Text
	t.line = lines[at]
	t.line.Text, t.line.IsOnlyNames, t.line.IsStray = typed, true, false
	r := readRetyped(c.Context, t.line, lines[at].Text)
	q := a.questionAbout(c, t, r)
	if at := slices.IndexFunc(q.Names, func(o dialog.Option) bool { return o.Label == r.Sure }); at >= 0 {
		return q.Names[at].Result
	}
	if isChanged && r.IsOnlyNames && len(q.Names) == 1 && q.Names[0].IsNewName { // "Pieter van der Merwe"
		return q.Names[0].Result
	}

	// The record has none of these words, so only a name answers for them.
	q.IsJustTyped, q.IsRecorded, q.Remark, q.Delete = false, false, nil, nil
	q.Note, a.question = cmp.Or(r.Prompt, c.T(text.NameMeant)), q
	return ui.OpenDialog{Dialog: q}
}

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
