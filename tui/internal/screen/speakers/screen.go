package speakers

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// Screen is the speakers screen. It shows the queue and times the current
// speaker.
type Screen struct {
	cursor ui.Cursor
	spoke  meeting.ID // who had the floor when this was looked at last
}

var _ ui.Seeker = (*Screen)(nil)

// Refresh updates the cursor after the queue has changed.
func (s *Screen) Refresh(c *ui.Context) {
	s.cursor.SyncGrowing(c, len(c.Meeting.Speeches), func(i int) meeting.ID { return speechID(c, i) })
	if now := c.Meeting.Speaking(); now != nil && now.ID != s.spoke {
		s.SelectCurrent(c.Meeting)
		s.spoke = now.ID
	}
}

func speechID(c *ui.Context, i int) meeting.ID { return c.Meeting.Speeches[i].ID }

// Actions returns the actions for the queue and the selected speaker.
func (s *Screen) Actions(c *ui.Context) []ui.Action {
	moves := s.cursor.MoveActions(c, len(c.Meeting.Speeches))
	add := ui.DialogAction(
		[]string{"+"}, text.SpeechAdd,
		c.CheckFunc(meeting.SpeechQueued{NewSpeech: meeting.NewSpeech{ID: "probe", Speaker: "?"}}),
		func() dialog.Dialog { return Picker(c) },
	)
	if len(c.Meeting.Speeches) == 0 {
		return append([]ui.Action{add}, moves...)
	}
	sp := c.Meeting.Speeches[s.cursor.Index]
	return append([]ui.Action{
		s.turn(c, sp), s.pause(c, sp), add,
		ui.DialogAction(
			[]string{"ctrl+n"}, text.SpeechNote, c.CheckFunc(meeting.SpeechNoted{Speech: sp.ID, Note: sp.Note + "."}),
			func() dialog.Dialog { return NoteForm(c, sp) },
		),
		c.RecordAction([]string{"-"}, text.SpeechWithdraw, meeting.SpeechWithdrawn{Speech: sp.ID}),
		ui.DialogAction(
			[]string{"ctrl+e"}, text.SpeechEdit, c.CheckFunc(meeting.SpeechNoted{Speech: sp.ID, Note: sp.Note + "."}),
			func() dialog.Dialog { return speechForm(c, sp.NewSpeech, true) },
		),
	},
		append(s.cursor.ReorderActions(c, len(c.Meeting.Speeches), func(i int) meeting.ID { return speechID(c, i) },
			func(before meeting.ID) meeting.Body {
				return meeting.SpeechMoved{Speech: sp.ID, Before: before}
			}), moves...)...)
}

// turn gives the floor to the speaker under the cursor, or ends the speech.
func (s *Screen) turn(c *ui.Context, sp *meeting.Speech) ui.Action {
	if st := sp.State(); st == meeting.SpeechRunning || st == meeting.SpeechHeld {
		end := c.RecordAction([]string{"enter"}, text.SpeechEnd, meeting.SpeechEnded{Speech: sp.ID})
		do := end.Do
		end.Do = func() request.Request { s.next(c); return do() }
		return end
	}
	return c.RecordAction([]string{"enter"}, text.SpeechBegin, meeting.SpeechBegun{Speech: sp.ID})
}

// next puts the cursor on whoever speaks next.
func (s *Screen) next(c *ui.Context) {
	for i, sp := range c.Meeting.Speeches {
		if sp.State() == meeting.SpeechQueuedUp {
			s.cursor.Index = i
			return
		}
	}
}

// SelectCurrent moves the cursor to the current speaker, or to the first row if
// nobody is speaking.
func (s *Screen) SelectCurrent(m *meeting.Meeting) {
	s.cursor.Index = max(0, slices.Index(m.Speeches, m.Speaking()))
}

// pause stops and starts the clock of whoever has the floor.
func (s *Screen) pause(c *ui.Context, sp *meeting.Speech) ui.Action {
	if now := c.Meeting.Speaking(); now != nil {
		sp = now
	}
	if sp.State() == meeting.SpeechHeld {
		return c.RecordAction([]string{"space"}, text.SpeechResume, meeting.SpeechBegun{Speech: sp.ID})
	}
	return c.RecordAction([]string{"space"}, text.SpeechPause, meeting.SpeechPaused{Speech: sp.ID})
}

// Picker returns a dialog that adds a speaker to the queue. It offers the
// members, or their substitutes, and the guests, and accepts any typed name.
func Picker(c *ui.Context) dialog.Dialog {
	const usual = 300 // seconds: five minutes, the usual limit of a contribution
	var opts []dialog.Option
	option := func(label, also string, n meeting.NewSpeech) {
		out := ui.BuildDialog(func() dialog.Dialog { return speechForm(c, n, false) })
		opts = append(opts, dialog.Option{Label: label, Also: also, Detail: also, Out: out})
	}
	for _, u := range c.Meeting.Units {
		n, also := meeting.NewSpeech{ID: c.NewID(), Unit: u.ID, Speaker: u.Name, Seconds: usual}, ""
		switch who := u.Attendee(); {
		case !c.Form.Persons:
			also = who.Called()
		case u.Substitute.IsZero():
			also = people.NamesakeDetail(c, u)
		default:
			n.Speaker, also = who.Called(), c.T(text.ByAuthority)+" "+u.Name
		}
		option(n.Speaker, also, n)
	}
	for _, g := range c.Meeting.Guests {
		option(g.Person.Called(), g.Person.Office, meeting.NewSpeech{ID: c.NewID(), Speaker: g.Person.String()})
	}
	return dialog.NewPick(c.T(text.SpeechAdd), opts, func(typed string) request.Request {
		n := meeting.NewSpeech{ID: c.NewID(), Speaker: typed, Seconds: usual}
		if c.Meeting.GuestCalled(typed) != nil { // nobody times a guest
			n.Seconds = 0
		}
		return ui.OpenDialog{Dialog: speechForm(c, n, false)}
	}).OfMembers()
}

// GuestPicker returns a dialog that gives the floor to one of guests during the
// item it. Guests have no time limit.
func GuestPicker(c *ui.Context, it *meeting.Item, guests []meeting.Guest) dialog.Dialog {
	var opts []dialog.Option
	for _, g := range guests {
		n := meeting.NewSpeech{ID: c.NewID(), Speaker: g.Person.String(), Topic: it.Name}
		speaks := ui.RecordAll{
			Bodies: []meeting.Body{meeting.SpeechQueued{NewSpeech: n}, meeting.SpeechBegun{Speech: n.ID}},
		}
		opts = append(opts, dialog.Option{Label: text.Capitalise(g.Person.String()), Out: speaks})
	}
	return dialog.NewPick(c.T(text.GuestWho), opts, nil)
}

func speechForm(c *ui.Context, n meeting.NewSpeech, known bool) dialog.Dialog {
	title := text.SpeechAdd
	if known {
		title = text.SpeechEdit
	}
	return c.NewForm(c.T(title), []dialog.Field{
		people.KnownNameField(c, dialog.Field{Label: text.Speaker, Value: n.Speaker}),
		{Label: text.Topic, Value: n.Topic},
		{
			Label: text.LimitMinutes,
			Value: strconv.FormatFloat(float64(n.Seconds)/60, 'g', -1, 64),
			Hint:  c.T(text.LimitHint),
		},
	}, func(v []string) (meeting.Body, error) {
		limit, err := strconv.ParseFloat(strings.Replace(v[2], ",", ".", 1), 64)
		if err != nil {
			return nil, &meeting.Refusal{Why: text.ErrNumber, Details: []any{v[2]}}
		}
		n.Unit = speaksFor(c, n, v[0])
		n.Speaker, n.Topic, n.Seconds = v[0], v[1], int(math.Round(limit*60))
		if known {
			return meeting.SpeechChanged{NewSpeech: n}, nil
		}
		return meeting.SpeechQueued{NewSpeech: n}, nil
	})
}

// speaksFor is the unit for which a speaker speaks who is called by another name now: that unit, or whoever sits for it, or a
// guest, who speaks for none. Anybody else is of the unit that had the floor.
func speaksFor(c *ui.Context, was meeting.NewSpeech, speaker string) meeting.ID {
	if speaker == was.Speaker {
		return was.Unit
	}
	if u := people.MemberByName(c.Meeting, speaker); u != nil {
		return u.ID
	}
	for _, g := range c.Meeting.Guests {
		if name.Equal(g.Person.Called(), speaker) || name.Equal(g.Person.String(), speaker) {
			return ""
		}
	}
	return was.Unit
}

// NoteForm returns a form that edits the note of the speech sp. If someone else
// edits the note meanwhile, both texts are kept.
func NoteForm(c *ui.Context, sp *meeting.Speech) dialog.Dialog {
	id, was, typed := sp.ID, sp.Note, ""
	noted := func(m *meeting.Meeting) meeting.Body {
		b := meeting.SpeechNoted{Speech: id, Note: typed}
		if at := slices.IndexFunc(m.Speeches, func(x *meeting.Speech) bool { return x.ID == id && x.Note != was }); at >= 0 {
			b.Note = bothNotes(was, m.Speeches[at].Note, typed)
		}
		return b
	}
	return c.NewNoteForm(sp.Speaker, id, dialog.Field{Value: was}, func(s string) (meeting.Body, error) {
		typed = s
		return noted(c.Meeting), nil
	}).Asking(func(decided request.Request) request.Request {
		r, _ := decided.(ui.Record)
		r.Rebuild = func(m *meeting.Meeting) (meeting.Body, error) { return noted(m), nil }
		return r
	})
}

// bothNotes are two that were written at once, each beginning with what stood there: theirs, then the lines that mine adds.
func bothNotes(was, theirs, mine string) string {
	if added, goesOn := strings.CutPrefix(mine, was); goesOn && strings.IndexAny(added, " \n") == 0 {
		mine = strings.TrimSpace(added)
	}
	known := strings.Split(was+"\n"+theirs, "\n")
	own := slices.DeleteFunc(strings.Split(mine, "\n"), func(line string) bool { return slices.Contains(known, line) })
	return strings.TrimSpace(theirs + "\n" + strings.Join(own, "\n"))
}

// Page returns the queue and the current speaker's time.
func (s *Screen) Page(c *ui.Context) widget.Page {
	switch {
	case len(c.Meeting.Speeches) > 0:
	case c.Station != "": // who only notes what is said
		return c.EmptyPage(widget.Page{}, text.SpeechesWait)
	default:
		return c.EmptyPage(widget.Page{}, text.SpeechesNone)
	}
	var rows []widget.Row
	var next *meeting.Speech
	for i, sp := range c.Meeting.Speeches {
		state, long := sp.State(), ""
		if len(sp.Spans) > 0 {
			long = ElapsedText(c, sp)
		} else if sp.Seconds > 0 && !honoured(c, sp) {
			long = text.FormatDuration(sp.Limit())
		}
		if next == nil && state == meeting.SpeechQueuedUp {
			next = sp
		}
		rows = append(rows, widget.Row{
			Cells: []string{strconv.Itoa(i + 1), sp.Speaker, c.T(text.SpeechStates[state]), long}, SecondLine: sp.Topic,
			Dim: state == meeting.SpeechOver || state == meeting.SpeechDropped,
		})
	}
	sp, columns := c.Meeting.Speeches[s.cursor.Index], []widget.Column{
		ui.NumberColumn(len(rows)), {}, {Width: 12}, {Width: 7, AlignRight: true},
	}
	p := widget.Page{List: widget.NewTable(columns, rows, s.cursor.Index), RowName: sp.Speaker, DetailHeight: 2}
	p.List.ExpandCursorRow, p.Detail = true, []widget.Passage{c.NotePassage(sp.Note)}
	if next != nil {
		p.Detail = append(p.Detail,
			c.ChairScript(paper.Cue(c.Meeting, meeting.Due{Duty: meeting.InviteSpeaker, Speech: next})))
	}
	if now := c.Meeting.Speaking(); now != nil {
		p.Intro = []widget.Passage{speaking(c, now)}
	}
	return p
}

// speaking is who has the floor, beside the time that is left or, without a limit, taken. At the limit the clock stands at zero: by how
// much it was passed is for the secretary alone.
func speaking(c *ui.Context, sp *meeting.Speech) widget.Passage {
	p := widget.NewPassage(widget.Strong.Span(sp.Speaker), widget.Faint.Span(sp.Topic))
	if honoured(c, sp) {
		return p
	}
	limit, shown, word, tone := sp.Limit(), sp.Elapsed(c.Now), c.T(text.ClockUp), widget.Strong
	if limit > 0 {
		shown, word = limit-shown, c.T(text.ClockLeft)
	}
	switch {
	case sp.State() == meeting.SpeechHeld:
		word = c.T(text.ClockPaused)
	case limit > 0 && shown <= 0:
		if word, tone = c.T(text.ClockDone), widget.Bad; !c.VisibleToRoom && shown < 0 {
			word += "  " + c.T(text.ClockOver, text.FormatDuration(-shown))
		}
	case limit > 0 && shown <= min(time.Minute, limit/5):
		word, tone = c.T(text.ClockWarn), widget.Warning
	}
	p.Figure, p.Lines = widget.StyleLines(c.Style(tone), widget.BigDigits(text.FormatDuration(shown), 1+min(1, c.H/17))), append(p.Lines,
		tone.Span(word))
	return p
}

// ElapsedText formats how long the speech sp has lasted. If the room can see
// this screen, the time stops at the limit. It returns "" for a guest of
// honour.
func ElapsedText(c *ui.Context, sp *meeting.Speech) string {
	took := sp.Elapsed(c.Now)
	switch limit := sp.Limit(); {
	case honoured(c, sp):
		return ""
	case c.VisibleToRoom && limit > 0:
		took = min(took, limit)
	}
	return text.FormatDuration(took)
}

// honoured reports whether a speaker is not to be timed on this screen: a guest, where the hall sees it.
func honoured(c *ui.Context, sp *meeting.Speech) bool {
	return c.VisibleToRoom && c.Meeting.GuestCalled(sp.Speaker) != nil
}

// Seek moves the cursor to the search result f.
func (s *Screen) Seek(m *meeting.Meeting, f meeting.Finding) {
	ui.SeekID(&s.cursor, m.Speeches, func(x *meeting.Speech) meeting.ID { return x.ID }, f.ID)
}
