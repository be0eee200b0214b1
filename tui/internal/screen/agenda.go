package screen

import (
	"cmp"
	"slices"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
)

// Agenda is the agenda (chương trình): what runs, what comes next, how late it is.
type Agenda struct{ cursor }

// Follow puts the cursor on the running item, or on the next one.
func (a *Agenda) Follow(m *meeting.Meeting) {
	it := m.RunningItem()
	if it == nil {
		it = m.NextItem()
	}
	for i, x := range m.Items {
		if x == it {
			a.at = i
		}
	}
}

// Follows reports whether the cursor is where Follow would put it.
func (a *Agenda) Follows(m *meeting.Meeting) bool {
	then := *a
	then.Follow(m)
	return then.at == a.at
}

// Refresh keeps the cursor on its item.
func (a *Agenda) Refresh(c *Context) { a.stay(len(c.M.Items), c.itemID) }

func (c *Context) itemID(i int) meeting.ID { return c.M.Items[i].ID }

// Actions are the agenda's keys.
func (a *Agenda) Actions(c *Context) []Action {
	moves := a.moves(c, len(c.M.Items))
	insert := open([]string{"+"}, text.ItemInsert, c.May(meeting.ItemInserted{NewItem: probe}), func() dialog.Dialog {
		return a.insert(c)
	})
	if len(c.M.Items) == 0 {
		return append([]Action{insert}, moves...)
	}
	if c.M.Phase() == meeting.Planned {
		moves = append(moves, Action{Name: text.AgendaList, Do: func() tea.Msg { return Open{c.AgendaForm()} }})
	}
	it := c.M.Items[a.at]
	moves = append(moves, c.submissions(it)...)
	begin := c.record([]string{"enter"}, text.ItemBegin, meeting.ItemBegun{Item: it.ID})
	if it.State() == meeting.ItemRunning {
		begin = c.record([]string{"enter"}, text.ItemFinish, meeting.ItemFinished{Item: it.ID})
		if next := c.M.NextItem(); next != nil {
			begin.Do = func() tea.Msg { return Record{Body: meeting.ItemFinished{Item: it.ID}, Then: FollowAgenda{}} }
		}
	} else if c.M.Phase() == meeting.Planned {
		begin = c.openMeeting()
	}
	begin.Do = c.endSpeech(begin.Do)
	removed := meeting.ItemRemoved{Item: it.ID}
	remove := c.record([]string{"delete"}, text.ItemRemove, removed)
	remove.Do = func() tea.Msg { return c.confirmItemRemoval([]*meeting.Item{it}, Record{Body: removed}) }
	return append([]Action{
		begin,
		open(
			[]string{"space", "ctrl+n"}, text.ItemNote, c.May(meeting.ItemNoted{Item: it.ID, Note: it.Note + "."}),
			func() dialog.Dialog { return a.note(c, it) },
		),
		insert,
		open([]string{"-"}, text.ItemSkip, c.May(meeting.ItemSkipped{Item: it.ID}), func() dialog.Dialog {
			return a.skip(c, it)
		}),
		open([]string{"ctrl+e"}, text.ItemEdit, c.May(meeting.ItemNoted{Item: it.ID, Note: it.Note + "."}),
			func() dialog.Dialog { return a.edit(c, it) }),
		remove,
	}, append(a.reorder(c, len(c.M.Items), c.itemID, func(before meeting.ID) meeting.Body {
		return meeting.ItemMoved{Item: it.ID, Before: before}
	}), moves...)...)
}

// endSpeech has whoever has the floor in the running item end with it.
func (c *Context) endSpeech(do func() tea.Msg) func() tea.Msg {
	it, speech := c.M.RunningItem(), c.M.Speaking()
	if it == nil || speech == nil || speech.Item != it.ID {
		return do
	}
	return func() tea.Msg { return Record{Body: meeting.SpeechEnded{Speech: speech.ID}, Then: do()} }
}

// openMeeting begins the first item, wherever the cursor is.
func (c *Context) openMeeting() Action {
	first := c.M.Items[0]
	if next := c.M.NextItem(); next != nil { // nil: all are skipped
		first = next
	}
	a := c.record([]string{"enter"}, text.MeetingOpen, meeting.ItemBegun{Item: first.ID})
	opened := Record{Body: meeting.ItemBegun{Item: first.ID}, Then: FollowAgenda{}}
	a.Do = func() tea.Msg { return c.withTodaysOffset(opened) }
	return a
}

// withTodaysOffset returns opening, which begins the meeting. If the clocks have
// changed since the planned date, it first records today's UTC offset. The
// planned time of day stays as it was typed.
func (c *Context) withTodaysOffset(opening Record) Record {
	info, today := c.M.Info, c.M.Info.LocaleOn(c.Now)
	if c.M.Phase() != meeting.Planned || today == info.Locale {
		return opening
	}
	info.Start, info.Locale = meeting.StartIn(info.Start.In(info.Locale.Zone()), today.Language, today.Zone())
	return Record{Body: meeting.InfoChanged{Info: info}, Then: opening}
}

// FollowAgenda asks the agenda to go to the item that is next.
type FollowAgenda struct{}

// probe stands for something not yet typed, to ask whether it may be added at all.
var probe = meeting.NewItem{ID: "probe", Name: "?", Part: meeting.Other}

func (a *Agenda) note(c *Context, it *meeting.Item) dialog.Dialog {
	usual := ""
	if it.Part == meeting.LastTime {
		usual = text.Approved(c.Locale, it.Name)
	}
	return c.itemNote(it, usual)
}

// itemNote asks for what the minutes are to say of an item; where nothing is said yet, usual is proposed.
func (c *Context) itemNote(it *meeting.Item, usual string) dialog.Dialog {
	said := dialog.Field{Value: cmp.Or(it.Note, usual), Usual: it.Note == ""}
	return c.note(it.Name, it.ID, said, func(s string) (meeting.Body, error) {
		return meeting.ItemNoted{Item: it.ID, Note: s}, nil
	})
}

// skip passes over an item. The cursor goes on to the next that is still to come.
func (a *Agenda) skip(c *Context, it *meeting.Item) dialog.Dialog {
	on := func() tea.Cmd {
		next := slices.IndexFunc(c.M.Items[a.at:], func(x *meeting.Item) bool {
			return x.State() == meeting.ItemPending && x.ID != it.ID
		})
		a.at += max(0, next)
		return nil
	}
	return c.form(c.T(text.ItemSkip)+": "+it.Name, []dialog.Field{{Label: text.Reason}},
		func(v []string) (meeting.Body, error) { return meeting.ItemSkipped{Item: it.ID, Reason: v[0]}, nil }, on)
}

func (a *Agenda) fields(c *Context, n meeting.NewItem) []dialog.Field {
	var parts []string
	chosen := ""
	for _, p := range c.parts(n.Part) {
		parts = append(parts, c.T(p.Name()))
		if p == n.Part {
			chosen = parts[len(parts)-1]
		}
	}
	return []dialog.Field{
		{Label: text.ItemNameLabel, Value: n.Name},
		{Label: text.Who, Value: n.Who},
		{Label: text.PlannedMinutes, Value: strconv.Itoa(n.Minutes)},
		{Label: text.ItemPart, Value: chosen, Choices: parts, Hint: c.T(text.ItemPartHint)},
	}
}

func (a *Agenda) read(c *Context, n meeting.NewItem, v []string) (meeting.NewItem, error) {
	var err error
	n.Name, n.Who = v[0], v[1]
	if n.Minutes, err = number(v[2]); err != nil {
		return n, err
	}
	for _, p := range meeting.Parts() {
		if c.T(p.Name()) == v[3] {
			n.Part = p
		}
	}
	n.Part = partOf(n)
	return n, nil
}

func (a *Agenda) edit(c *Context, it *meeting.Item) dialog.Dialog {
	return c.form(c.T(text.ItemEdit), a.fields(c, it.NewItem), func(v []string) (meeting.Body, error) {
		n, err := a.read(c, it.NewItem, v)
		return meeting.ItemChanged{NewItem: n}, err
	})
}

// insert returns a form that adds an item after the selected one. During the
// meeting it goes behind the items that were added there before and are still
// waiting, so that 4b follows 4a.
func (a *Agenda) insert(c *Context) dialog.Dialog {
	n := meeting.NewItem{ID: c.NewID(), Part: meeting.Other, Minutes: 10}
	before := meeting.ID("")
	for _, it := range c.M.Items[min(a.at+1, len(c.M.Items)):] {
		if !it.Inserted || it.State() != meeting.ItemPending {
			before = it.ID
			break
		}
	}
	planned := c.M.Phase() == meeting.Planned
	return c.form(c.T(text.ItemInsert), a.fields(c, n), func(v []string) (meeting.Body, error) {
		n, err := a.read(c, n, v)
		return meeting.ItemInserted{NewItem: n, Before: before, Planned: planned}, err
	})
}

// number reads a whole number that was typed.
func number(s string) (int, error) {
	n, err := strconv.Atoi(s)
	if err != nil {
		return 0, &meeting.Refusal{Why: text.ErrNumber, Details: []any{s}}
	}
	return n, nil
}
