package names

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/parse/line"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Key asks about every name line. It works in a dialog too.
const Key = "shift+f4"

// A Context describes the application to an [Asker].
type Context struct {
	*ui.Context
	Dialogs *dialog.Stack
	// IsRetracing is true while a restart repeats keys, whose paragraphs were written the first time.
	IsRetracing bool
	// Place returns the section that takes typed text, and whether a speech's note takes it instead. It
	// returns an error if the minutes cannot be written.
	Place func() (_ meeting.SectionID, isInSpeech bool, _ error)
	// Exposure returns what the audience may read of a line in the given section.
	Exposure func(meeting.SectionID) dialog.Exposure
}

// WithContext is a request to call the function with the current Context, and to handle its result.
type WithContext func(*Context) request.Request

// IsRequest implements [request.Request].
func (WithContext) IsRequest() {}

// An Asker writes name lines, and asks about them. The record holds all that must last. The zero value is
// ready to use.
type Asker struct {
	question *dialog.NameQuestion // the latest, which may have closed
	asked    meeting.NameLine     // its line
	retyping dialog.Dialog        // the form to which it led, which may have closed; or nil
	// wantsDetails is true if Tab ended that line, so that its answer leads to the proposer.
	wantsDetails bool
	// isStraying is true if the secretary may believe that she is in another box or field. No name is then sure.
	isStraying bool
	lastKey    string // the last key, if the question had it
}

// Handle offers a key or a paste to a, before the secretary's line sees it. If a has used msg, the caller
// carries out the request instead.
func (a *Asker) Handle(c *Context, msg tea.Msg) (_ request.Request, used bool) {
	key, _ := msg.(tea.KeyPressMsg)
	top, pressed, last := c.Dialogs.Top(), key.String(), a.lastKey
	if a.isAsking(c) {
		a.lastKey = pressed
		return a.handleInQuestion(c, msg, pressed)
	}

	a.lastKey = ""
	if pressed == last && (pressed == "delete" || pressed == dialog.YesKey) {
		a.lastKey = last
		return nil, true // one answer too many must not remove or replace a name
	}

	if c.Meeting.Phase() != meeting.Running { // there are no minutes to take a line
		return nil, false
	}

	box := c.Dialogs.Traits().NameBox
	if pressed == "ctrl+z" && last != "" && box.List == meeting.TellerList { // its field has nothing to undo
		c.Dialogs.Close(top)
		return request.Batch{request.ForwardKey{Key: key}, ui.OpenDialog{Dialog: top}}, true
	}
	leadsToField := pressed == "tab" && box.List == meeting.TellerList // the form keeps the line
	if box.List == "" || !endsLine(pressed) || leadsToField {
		return nil, false
	}
	typed, reads := dialog.LineOf(top, true)
	switch {
	case !reads:
		return nil, false
	case pressed == "esc":
		a.isStraying = false
		discardName(c, box, typed)
	case typed.Text != "":
		return a.endLine(c, box, typed, pressed)
	case isStepKey(pressed) && !dialog.HasChosenRow(top) && MustAnswer(c.Context) && !c.IsRetracing:
		return a.AskBeforeGoingOn(), true
	}
	return nil, false
}

func (a *Asker) isAsking(c *Context) bool { return a.question != nil && c.Dialogs.Top() == a.question }

// BehindQuestion returns the top dialog other than the question, or nil if there is none. A restart returns to it.
func (a *Asker) BehindQuestion(dialogs *dialog.Stack) dialog.Dialog {
	behind := dialogs.Clone()
	behind.Close(a.question)
	return behind.Top()
}

func isStepKey(key string) bool {
	return key == dialog.SkipKey || slices.Contains(dialog.DefaultKeys, key)
}

func endsLine(key string) bool {
	return isStepKey(key) || slices.Contains([]string{"enter", "tab", "esc", dialog.YesKey}, key)
}

// discardName clears typed, the line of the top dialog, if it is nothing but names. Esc would otherwise minute it
// as a sentence.
func discardName(c *Context, box meeting.NameBox, typed dialog.Line) {
	if mayBeName(typed) && holdsOnlyNames(c, meeting.NameLine{NameBox: box, Text: typed.Text}) {
		dialog.ClearLine(c.Dialogs.Top())
	}
}

// holdsOnlyNames reports whether l, the line of the top dialog, seems to be nothing but names.
func holdsOnlyNames(c *Context, l meeting.NameLine) bool {
	if holds, isKnown := dialog.HoldsOnlyNames(c.Dialogs.Top()); isKnown {
		return holds
	}
	return read(c.Context, l).IsOnlyNames
}

// mayBeName reports whether typed has a word, and is neither a finished sentence nor a note.
func mayBeName(typed dialog.Line) bool {
	isFinished := line.IsSentence(typed.Text) && !line.EndsInInitial(typed.Text)
	isSentence := isFinished || label.Detail(typed.Text).IsAttendance()
	return line.HasWord(typed.Text) && !label.IsPrivate(typed.Text) && (typed.IsInDoubt || !isSentence)
}

// endLine handles the named key, which ends typed in the top dialog.
func (a *Asker) endLine(c *Context, box meeting.NameBox, typed dialog.Line, key string) (_ request.Request, used bool) {
	top := c.Dialogs.Top()
	section, isInSpeech, err := c.Place()
	a.isStraying = a.isStraying && slices.ContainsFunc(c.NameLines(), isParagraph)
	isSure := key == dialog.YesKey || dialog.IsSureName(top, typed, key != "tab")
	isSure = isSure && (box.List != meeting.GuestList || !attendance.MayBeMember(c.Context, typed.Text))
	if err != nil || !mayBeName(typed) || (isSure && !a.isStraying) {
		return nil, false
	}

	l := meeting.NameLine{NameBox: box, Text: typed.Text}
	l.IsOnlyNames = holdsOnlyNames(c, l)
	isListed := func(o dialog.Option) bool { return !o.IsNewName }
	belongsToSpeech := isInSpeech && !l.IsOnlyNames && !slices.ContainsFunc(read(c.Context, l).Rows, isListed)
	if label.Read(typed.Text).Kind != label.Text || belongsToSpeech {
		return typing.Retype{Input: []tea.Msg{dialog.Key{Name: dialog.WriteKey}.Press()}}, true
	}
	if c.IsRetracing {
		dialog.ClearLine(top)
		return nil, true
	}

	l.IsStray = a.isStraying
	l.Key = l.NameMark.Key(c.NewID())
	ask := WithContext(func(c *Context) request.Request {
		dialog.ClearLine(top)
		return a.askAboutNew(c, l.Key, key == "tab")
	})
	edit := minutes.AppendText(c.Entries(), section, l.Key, l.Text)
	return ui.Record{Bodies: []meeting.Body{edit}, Then: ask, TypedIn: section, DraftKey: typing.DraftKey}, true
}

// handleInQuestion handles msg, the named key, while the question is open. Typing leaves the mark, and starts
// the next line. Straight after Enter, a full stop or Backspace takes the line back into its box.
func (a *Asker) handleInQuestion(c *Context, msg tea.Msg, key string) (_ request.Request, used bool) {
	q := a.question
	resumes := slices.Contains([]string{"backspace", "ctrl+w", "ctrl+u", "ctrl+a", ".", "!", "?"}, key)

	switch {
	case key == "esc":
		a.isStraying = false
		closeQuestion(c, q)
		return nil, true
	case key == "tab" && (q.HasSelection() || q.ShowsGuess()):
		a.wantsDetails = true
		return typing.Deliver{Key: dialog.Key{Name: dialog.YesKey}.Press()}, true
	case key == "tab", q.Uses(key):
		return nil, false
	case resumes && q.IsJustTyped && !q.HasSelection():
		c.Dialogs.Close(q)
		remove := meeting.MinutesEdited{Entries: []meeting.EntryEdit{{Key: a.asked.Key}}}
		again := typing.Retype{Input: append(typing.KeysThatType(a.asked.Text), msg)}
		return ui.Record{Bodies: []meeting.Body{remove}, TypedIn: c.Meeting.SectionOf(a.asked.Key), Then: again}, true
	}

	a.isStraying = a.isStraying || a.wantsDetails // the next line may be the proposer
	closeQuestion(c, q)
	return typing.Retype{Input: []tea.Msg{msg}}, true
}

// closeQuestion closes q, and any box behind it that would close after a sure name.
func closeQuestion(c *Context, q dialog.Dialog) {
	c.Dialogs.Close(q)
	box := c.Dialogs.Traits().NameBox
	if (box.List == meeting.SpeakerList || box.List == meeting.GuestList) && !box.Leads {
		c.Dialogs.Close(c.Dialogs.Top())
	}
}

// Notice returns the reminder for the focus. It always lists the lines of a list that stops F4. It lists any others
// in their own box, and in a dialog that would end the chance to answer for the election with the given ID.
func (a *Asker) Notice(c *Context, election meeting.ID) (n typing.NameNotice) {
	top, box := c.Dialogs.Top(), c.Dialogs.Traits().NameBox
	if a.isAsking(c) || (top != nil && top == a.retyping) {
		return n
	}

	lines := c.NameLines()
	isDue := map[meeting.NameList]bool{meeting.NameList(election): true, meeting.TellerList: election != ""}
	isDue[box.List] = true
	for _, l := range lines {
		isDue[l.List] = isDue[l.List] || l.IsOnlyNames
		n.StopsF4 = n.StopsF4 || (l.IsOnlyNames && box.List != "" && !dialog.HasChosenRow(top))
	}

	for _, l := range lines {
		if isDue[l.List] {
			n.Lines = append(n.Lines, l.Text)
		}
	}
	return n
}

// MustAnswer reports whether a line stops the meeting from going on.
func MustAnswer(c *ui.Context) bool { return slices.ContainsFunc(c.NameLines(), isOnlyNames) }

func isParagraph(l meeting.NameLine) bool { return l.Entry == "" }

func isOnlyNames(l meeting.NameLine) bool { return l.IsOnlyNames }

// NextStep returns the action of F4, which has the given keys, and reports whether a line must be answered first.
// A speech may end meanwhile.
func (a *Asker) NextStep(c *ui.Context, keys []string) (_ ui.Action, isDue bool) {
	if !MustAnswer(c) || c.Meeting.Speaking() != nil {
		return ui.Action{}, false
	}
	return ui.RequestAction(text.AdHoc(text.LineRecall), a.AskBeforeGoingOn(), keys...), true
}

// Actions returns the action that asks about every line, or nil if there is none.
func (a *Asker) Actions(c *ui.Context) []ui.Action {
	if len(c.NameLines()) == 0 {
		return nil
	}
	ask := WithContext(func(c *Context) request.Request { return a.askNext(c, round{}) })
	return []ui.Action{ui.RequestAction(text.AnswerNameLines, ask, Key)}
}
