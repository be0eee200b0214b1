package screen

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Speakers is the queue of speakers and the clock of the one who has the floor.
type Speakers struct {
	cursor
	spoke meeting.ID // who had the floor when this was looked at last
}

var _ Seeker = (*Speakers)(nil)

// Refresh keeps the cursor on its speaker, and brings it to whoever has got the floor.
func (s *Speakers) Refresh(c *Context) {
	s.grow(c, len(c.M.Speeches), c.speechID)
	if now := c.M.Speaking(); now != nil && now.ID != s.spoke {
		s.Follow(c.M)
		s.spoke = now.ID
	}
}

func (c *Context) speechID(i int) meeting.ID { return c.M.Speeches[i].ID }

// Actions are the speakers' keys.
func (s *Speakers) Actions(c *Context) []Action {
	moves := s.moves(c, len(c.M.Speeches))
	add := open(
		[]string{"+"}, text.SpeechAdd,
		c.May(meeting.SpeechQueued{NewSpeech: meeting.NewSpeech{ID: "probe", Speaker: "?"}}),
		func() dialog.Dialog { return s.pickSpeaker(c) },
	)
	if len(c.M.Speeches) == 0 {
		return append([]Action{add}, moves...)
	}
	sp := c.M.Speeches[s.at]
	return append([]Action{
		s.turn(c, sp), s.pause(c, sp), add,
		open(
			[]string{"ctrl+n"}, text.SpeechNote, c.May(meeting.SpeechNoted{Speech: sp.ID, Note: sp.Note + "."}),
			func() dialog.Dialog { return s.note(c, sp) },
		),
		c.record([]string{"-"}, text.SpeechWithdraw, meeting.SpeechWithdrawn{Speech: sp.ID}),
		open(
			[]string{"ctrl+e"}, text.SpeechEdit, c.May(meeting.SpeechNoted{Speech: sp.ID, Note: sp.Note + "."}),
			func() dialog.Dialog { return s.edit(c, sp.NewSpeech, true) },
		),
	}, append(s.reorder(c, len(c.M.Speeches), c.speechID, func(before meeting.ID) meeting.Body {
		return meeting.SpeechMoved{Speech: sp.ID, Before: before}
	}), moves...)...)
}

// turn gives the floor to the speaker under the cursor, or ends the speech.
func (s *Speakers) turn(c *Context, sp *meeting.Speech) Action {
	if st := sp.State(); st == meeting.SpeechRunning || st == meeting.SpeechHeld {
		end := c.record([]string{"enter"}, text.SpeechEnd, meeting.SpeechEnded{Speech: sp.ID})
		do := end.Do
		end.Do = func() tea.Msg { s.next(c); return do() }
		return end
	}
	return c.record([]string{"enter"}, text.SpeechBegin, meeting.SpeechBegun{Speech: sp.ID})
}

// next puts the cursor on whoever speaks next.
func (s *Speakers) next(c *Context) {
	for i, sp := range c.M.Speeches {
		if sp.State() == meeting.SpeechQueuedUp {
			s.at = i
			return
		}
	}
}

// Follow puts the cursor on whoever has the floor.
func (s *Speakers) Follow(m *meeting.Meeting) {
	s.at = max(0, slices.Index(m.Speeches, m.Speaking()))
}

// pause stops and starts the clock of whoever has the floor.
func (s *Speakers) pause(c *Context, sp *meeting.Speech) Action {
	if now := c.M.Speaking(); now != nil {
		sp = now
	}
	if sp.State() == meeting.SpeechHeld {
		return c.record([]string{"space"}, text.SpeechResume, meeting.SpeechBegun{Speech: sp.ID})
	}
	return c.record([]string{"space"}, text.SpeechPause, meeting.SpeechPaused{Speech: sp.ID})
}

// pickSpeaker offers the units and the guests, and in the place of a person who stands in for her; any other name can be typed.
func (s *Speakers) pickSpeaker(c *Context) dialog.Dialog {
	const usual = 300 // seconds: five minutes, the usual limit of a contribution
	var opts []dialog.Option
	option := func(label, also string, n meeting.NewSpeech) {
		out := Build(func() dialog.Dialog { return s.edit(c, n, false) })
		opts = append(opts, dialog.Option{Label: label, Also: also, Detail: also, Out: out})
	}
	for _, u := range c.M.Units {
		n, also := meeting.NewSpeech{ID: c.NewID(), Unit: u.ID, Speaker: u.Name, Seconds: usual}, ""
		switch who := u.Attendee(); {
		case !c.Form.Persons:
			also = who.Called()
		case u.Substitute.IsZero():
			also = c.namesake(u)
		default:
			n.Speaker, also = who.Called(), c.T(text.ByAuthority)+" "+u.Name
		}
		option(n.Speaker, also, n)
	}
	for _, g := range c.M.Guests {
		option(g.Person.Called(), g.Person.Office, meeting.NewSpeech{ID: c.NewID(), Speaker: g.Person.String()})
	}
	return dialog.NewPick(c.T(text.SpeechAdd), opts, func(typed string) tea.Msg {
		n := meeting.NewSpeech{ID: c.NewID(), Speaker: typed, Seconds: usual}
		if c.M.GuestCalled(typed) != nil { // nobody times a guest
			n.Seconds = 0
		}
		return Open{s.edit(c, n, false)}
	}).OfMembers()
}

// pickGuest asks which guest speaks at an item, and gives him the floor. Nobody times a guest.
func (c *Context) pickGuest(it *meeting.Item, guests []meeting.Guest) dialog.Dialog {
	var opts []dialog.Option
	for _, g := range guests {
		n := meeting.NewSpeech{ID: c.NewID(), Speaker: g.Person.String(), Topic: it.Name}
		speaks := RecordAll{
			Bodies: []meeting.Body{meeting.SpeechQueued{NewSpeech: n}, meeting.SpeechBegun{Speech: n.ID}},
		}
		opts = append(opts, dialog.Option{Label: text.Capital(g.Person.String()), Out: speaks})
	}
	return dialog.NewPick(c.T(text.GuestWho), opts, nil)
}

func (s *Speakers) edit(c *Context, n meeting.NewSpeech, known bool) dialog.Dialog {
	title := text.SpeechAdd
	if known {
		title = text.SpeechEdit
	}
	return c.form(c.T(title), []dialog.Field{
		c.known(dialog.Field{Label: text.Speaker, Value: n.Speaker}),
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
		n.Unit = c.speaksFor(n, v[0])
		n.Speaker, n.Topic, n.Seconds = v[0], v[1], int(math.Round(limit*60))
		if known {
			return meeting.SpeechChanged{NewSpeech: n}, nil
		}
		return meeting.SpeechQueued{NewSpeech: n}, nil
	})
}

// speaksFor is the unit for which a speaker speaks who is called by another name now: that unit, or whoever sits for it, or a
// guest, who speaks for none. Anybody else is of the unit that had the floor.
func (c *Context) speaksFor(was meeting.NewSpeech, speaker string) meeting.ID {
	if speaker == was.Speaker {
		return was.Unit
	}
	if u := sitsFor(c.M, speaker); u != nil {
		return u.ID
	}
	for _, g := range c.M.Guests {
		if name.Equal(g.Person.Called(), speaker) || name.Equal(g.Person.String(), speaker) {
			return ""
		}
	}
	return was.Unit
}

// note asks what was said. What somebody else has noted of it meanwhile stays, and this is added.
func (s *Speakers) note(c *Context, sp *meeting.Speech) dialog.Dialog {
	id, was, typed := sp.ID, sp.Note, ""
	noted := func(m *meeting.Meeting) meeting.Body {
		b := meeting.SpeechNoted{Speech: id, Note: typed}
		if at := slices.IndexFunc(m.Speeches, func(x *meeting.Speech) bool { return x.ID == id && x.Note != was }); at >= 0 {
			b.Note = bothNotes(was, m.Speeches[at].Note, typed)
		}
		return b
	}
	return c.note(sp.Speaker, id, dialog.Field{Value: was}, func(s string) (meeting.Body, error) {
		typed = s
		return noted(c.M), nil
	}).Asking(func(decided tea.Msg) tea.Msg {
		r, _ := decided.(Record)
		r.Anew = func(m *meeting.Meeting) (meeting.Body, error) { return noted(m), nil }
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

// Page says how long whoever has the floor may still speak, and who is next.
func (s *Speakers) Page(c *Context) widget.Page {
	switch {
	case len(c.M.Speeches) > 0:
	case c.Seat != "": // who only notes what is said
		return c.empty(widget.Page{}, text.SpeechesWait)
	default:
		return c.empty(widget.Page{}, text.SpeechesNone)
	}
	var rows []widget.Row
	var next *meeting.Speech
	for i, sp := range c.M.Speeches {
		state, long := sp.State(), ""
		if len(sp.Spans) > 0 {
			long = Spoken(c, sp)
		} else if sp.Seconds > 0 && !honoured(c, sp) {
			long = text.Clock(sp.Limit())
		}
		if next == nil && state == meeting.SpeechQueuedUp {
			next = sp
		}
		rows = append(rows, widget.Row{
			Cells: []string{strconv.Itoa(i + 1), sp.Speaker, c.T(text.SpeechStates[state]), long}, Under: sp.Topic,
			Dim: state == meeting.SpeechOver || state == meeting.SpeechDropped,
		})
	}
	sp, columns := c.M.Speeches[s.at], []widget.Column{ordinal(len(rows)), {}, {Width: 12}, {Width: 7, Right: true}}
	p := widget.Page{List: widget.Listed(columns, rows, s.at), Name: sp.Speaker, Below: 2}
	p.List.Opens, p.Detail = true, []widget.Passage{c.noted(sp.Note)}
	if next != nil {
		p.Detail = append(p.Detail, c.cue(paper.Cue(c.M, meeting.Due{Duty: meeting.InviteSpeaker, Speech: next})))
	}
	if now := c.M.Speaking(); now != nil {
		p.Head = []widget.Passage{c.speaking(now)}
	}
	return p
}

// speaking is who has the floor, beside the time that is left or, without a limit, taken. At the limit the clock stands at zero: by how
// much it was passed is for the secretary alone.
func (c *Context) speaking(sp *meeting.Speech) widget.Passage {
	p := widget.Told(widget.Strong.Say(sp.Speaker), widget.Faint.Say(sp.Topic))
	if honoured(c, sp) {
		return p
	}
	limit, shown, word, tone := sp.Limit(), sp.Elapsed(c.Now), c.T(text.ClockUp), widget.Strong
	if limit > 0 {
		shown, word = limit-shown, c.T(text.ClockLeft)
	}
	switch {
	case sp.State() == meeting.SpeechHeld:
		word = c.T(text.ClockHeld)
	case limit > 0 && shown <= 0:
		if word, tone = c.T(text.ClockDone), widget.Bad; !c.Public && shown < 0 {
			word += "  " + c.T(text.ClockOver, text.Clock(-shown))
		}
	case limit > 0 && shown <= min(time.Minute, limit/5):
		word, tone = c.T(text.ClockWarn), widget.Lacks
	}
	p.Figure, p.Lines = widget.Styled(c.Style(tone), widget.Digits(text.Clock(shown), 1+min(1, c.H/17))), append(p.Lines,
		tone.Say(word))
	return p
}

// Spoken says how long a speaker has spoken, as this screen may show it: where the hall sees it, no longer than the limit,
// and nothing of a guest.
func Spoken(c *Context, sp *meeting.Speech) string {
	took := sp.Elapsed(c.Now)
	switch limit := sp.Limit(); {
	case honoured(c, sp):
		return ""
	case c.Public && limit > 0:
		took = min(took, limit)
	}
	return text.Clock(took)
}

// honoured reports whether a speaker is not to be timed on this screen: a guest, where the hall sees it.
func honoured(c *Context, sp *meeting.Speech) bool {
	return c.Public && c.M.GuestCalled(sp.Speaker) != nil
}
