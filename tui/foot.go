package tui

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/nextstep"
	"thuky/tui/internal/screen/speakers"
	"thuky/tui/internal/text"
	"thuky/tui/internal/theme"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// All that can be done stands together under the body: what was just said, what runs now, what comes next, and the keys.

// noteLines are what was last said to the user, and what Ctrl+Z would take back: what is done is named before it is done. What has no
// room beside that takes a line of the body.
func (a *App) noteLines(c *ui.Context) []string {
	style, said := a.said()
	hint := a.undoHint(c)
	if said == "" {
		if style, said = a.Theme.Warn, a.warnings(c); said != "" { // it may stay for an hour, and takes no line
			hint = widget.Truncate(hint, max(a.W/3, a.W-widget.Width(said)-8))
			said = widget.Truncate(said, a.W-widget.Width(hint)-8)
		}
	}
	whole, rule := widget.Wrap(said, a.W-2), widget.DividerRight(a.frame(), hint)
	switch long := widget.Width(said) + 2; {
	case said == "":
		return []string{rule}
	case len(whole) > 1:
		return []string{
			" " + style.Render(whole[0]), " " + style.Render(widget.Truncate(strings.Join(whole[1:], " "), a.W-2)),
		}
	case hint != "" && long+widget.Width(hint)+6 > a.W:
		return []string{" " + style.Render(said), rule}
	default:
		return []string{" " + style.Render(said) + " " + widget.DividerRight(a.frame().WithSize(a.W-long, 1), hint)}
	}
}

// said is what is said to the user now; empty where there is nothing.
func (a *App) said() (theme.Style, string) {
	switch {
	case a.saving != nil && a.saving.slow:
		return a.Theme.Warn, a.t(text.Saving)
	case a.note.text != "" && a.note.bad:
		return a.Theme.Bad, "! " + a.note.text
	case a.note.text != "":
		return a.Theme.Text, a.note.text
	}
	if a.others.away != nil && !a.alone() {
		return a.Theme.Bad, "! " + a.explain(a.others.away)
	}
	for _, said := range []string{a.papers.Progress(a.frame()), a.clock.warning(a.frame()), a.clockOff()} {
		if said != "" {
			return a.Theme.Warn, said
		}
	}
	if a.opts.Seat != nil && a.ledger.M.Phase() == meeting.Ended {
		return a.Theme.Warn, a.t(text.StationEnding, a.frame().FormatTime(a.ledger.M.Adjourned.Add(LastWords)))
	}
	if a.opts.Behind != nil {
		if since := a.opts.Behind(); !since.IsZero() {
			return a.Theme.Warn, a.t(text.StandbyBehind, a.frame().FormatTime(since))
		}
	}
	if a.unbacked {
		return a.Theme.Warn, a.t(text.Unbacked)
	}
	return a.Theme.Text, a.introduction()
}

// undoHint says what Ctrl+Z would take back; empty where it would take back nothing, or a dialog has the keys. It tells
// no more than the hall may read.
func (a *App) undoHint(c *ui.Context) string {
	if a.dialogs.Top() != nil || !a.inMeeting() {
		return ""
	}
	if act := a.undo.Action(c, a.vote, a.at == ui.VoteScreen); act.Err() == nil {
		return keyName(act.Keys[0]) + " " + name.Normalize(a.t(act.Name)) // on one line, whatever was written
	}
	return ""
}

// warnings is what needs attention on whatever screen: a speaker's time, an open vote, a quorum that is lost, that the meeting is late.
func (a *App) warnings(c *ui.Context) string {
	if !a.inMeeting() {
		return ""
	}
	var all []string
	if s := c.Meeting.Speaking(); s != nil && a.at != ui.SpeakersScreen && speakers.ElapsedText(c, s) != "" {
		all = append(all, a.t(text.StatusSpeech, speakers.ElapsedText(c, s)))
	}
	if n := len(c.Meeting.Piles()); n > 1 || n > 0 && a.at != ui.VoteScreen {
		all = append(all, a.t(text.StatusRounds, n))
	}
	if q := c.Meeting.Quorum(); !q.Met && c.Meeting.Phase() == meeting.Running && !c.Meeting.RollCalled().IsZero() && !c.Form.Concludes() && a.at != ui.AttendanceScreen {
		all = append(all, a.t(text.StatusQuorum, q.Present, q.Members))
	}
	if late := agenda.DelayText(c); late != "" {
		all = append(all, late)
	}
	if a.alone() {
		all = append(all, a.t(text.StatusAlone))
	}
	if all == nil {
		return ""
	}
	return "! " + strings.Join(all, " · ")
}

// foot is what stands under the note.
func (a *App) foot(c *ui.Context) []string {
	if !a.inMeeting() {
		actions := a.homeActions()
		next, _ := ui.FindAction(actions, nextstep.Keys[0])
		return append(a.banded(a.nextLine(next.Name)), a.keyLines(c, actions)...)
	}
	var next string
	if s := a.opts.Seat; s != nil {
		next = widget.JoinLeftRight(" "+a.Theme.Strong.Render(a.seatLine()),
			a.Theme.Text.Render(a.t(text.StationReturn, s.Code))+" ", a.W)
	} else {
		next = a.nextLine(a.onward(c).Name)
	}
	return append(a.banded(a.nowLine(c), next), a.keyLines(c, a.screens[a.at].Actions(c))...)
}

// nowLine says what runs, for how long of how long, and what the room sees.
func (a *App) nowLine(c *ui.Context) string {
	const bar = 8 // cells
	left, took, sees := a.Theme.Dim.Render(a.t(text.StatusNoItem)), "", ""
	if it := c.Meeting.RunningItem(); it != nil {
		if elapsed, planned := it.Elapsed(c.Now), time.Duration(it.Minutes)*time.Minute; elapsed <= planned || !c.VisibleToRoom { // overtime is not for the hall
			done := min(bar, int(elapsed*bar/max(1, planned)))
			took = " " + a.Theme.Bar.Render(strings.Repeat("━", done)) +
				a.Theme.Rule.Render(strings.Repeat("─", bar-done)) + " " +
				a.Theme.Text.Render(text.FormatDuration(elapsed)+" / "+text.FormatDuration(planned))
		}
		left = a.Theme.Strong.Render("▶ ") + a.Theme.Text.Render(it.Number+" · "+it.Name)
	} else if c.Meeting.Phase() == meeting.Ended {
		if left = a.Theme.Strong.Render(a.t(text.StatusEnded, c.FormatTime(c.Meeting.Adjourned))); c.Meeting.Finishing() {
			left += a.Theme.Warn.Render(" · " + a.t(text.StatusDraft))
		}
	}
	const least = 12 // cells of the item's name, which gives way first: its time is what the secretary looks for
	room := a.W - widget.Width(took) - 4
	if a.opts.Seat == nil {
		if sees = a.hallSees(); !a.privacy.SingleScreen { // else the hall reads it
			sees = widget.Truncate(sees, a.W*2/5)
		}
		sees = widget.Truncate(sees, room-least)
	}
	return widget.JoinLeftRight(" "+widget.Truncate(left, room-widget.Width(sees))+took, a.Theme.Dim.Render(sees)+" ",
		a.W)
}

// nextLine names what the key for what comes next does: in a dialog, what that says. It is pale where it does no more than say so.
func (a *App) nextLine(does lang.Text) string {
	key, field, words := nextstep.Keys[0], a.Theme.NextKey, a.Theme.Strong
	top := a.dialogs.Top()
	if top != nil {
		next, _ := top.Keys()
		if does = next.Does; next.Name == "" {
			field, words = a.Theme.Dim.Padded(1), a.Theme.Text
		}
	}
	line := " " + field.Render(keyName(key)) + " " + words.Render(text.Capitalise(name.Normalize(a.t(does))))
	if top != nil {
		return line
	}
	return a.frame().Clickable("key "+key, line)
}

// placed are the keys that have the same place on every screen and in every dialog, so that a hand finds them where they were.
var placed = []string{"enter", "space", "+", "-"}

// offer is a key as the foot names it.
type offer struct {
	keys        []string
	long, short string // what it does
	pale        bool   // it cannot act now
}

// offers are the keys of the dialog on top, or else those of a screen; last are those that end the second line.
func (a *App) offers(actions []ui.Action) (all, last []offer) {
	named := func(key string, does lang.Text) offer {
		return offer{keys: []string{key}, long: a.t(does), short: a.t(does)}
	}
	if top := a.dialogs.Top(); top != nil {
		_, keys := top.Keys()
		for _, k := range keys {
			all = append(all, named(k.Name, k.Does))
		}
		if a.inMeeting() && a.opts.Seat == nil && len(all) < len(placed)+1 {
			all = append(all, named("f12", text.RoomHideKey))
		}
		if _, helped := dialogKeys(top); helped != nil {
			last = append(last, named("f1", text.HelpName))
		}
		return all, last
	}
	for _, act := range actions {
		if !act.HideFromHelp && len(act.Keys) > 0 && !slices.Contains([]string{"f1", nextstep.Keys[0]}, act.Keys[0]) {
			o := offer{keys: act.Keys, long: a.t(act.Name), short: a.t(act.Name), pale: act.Err() != nil}
			if short, ok := text.ShortLabels[act.Name]; ok {
				o.short = a.t(short)
			}
			all = append(all, o)
		}
	}
	if a.inMeeting() && a.opts.Seat == nil {
		last = append(last, named("f2", text.PaletteName))
	}
	return all, append(last, named("f1", text.HelpName))
}

// keyLines name the keys in two lines: those that are placed; then the way back, and as many of the others as have room. All of them
// are in the help.
func (a *App) keyLines(c *ui.Context, actions []ui.Action) []string {
	all, last := a.offers(actions)
	place := min(32, (a.W-1)/len(placed))                                // cells for a key and its name
	clicks := a.dialogs.Top() == nil && (!a.inMeeting() || !a.voting(c)) // no click marks a paper
	draw := func(key string, o offer, room, most int) string {
		does := o.long
		if named := widget.Width(keyName(key)) + 2; named+widget.Width(does) > room {
			does = widget.Truncate(o.short, most-named)
		}
		if !clicks {
			return a.keyed(key, does, o.pale)
		}
		return a.frame().Clickable("key "+key, a.keyed(key, does, o.pale))
	}
	first, free := "", 0 // a long name runs on into the empty places behind it
	for _, key := range slices.Backward(placed) {
		free += place
		if at := slices.IndexFunc(all, func(o offer) bool { return firstPlaced(o.keys) == key }); at >= 0 {
			first, free = widget.Fit(draw(key, all[at], free-1, free), free)+first, 0
		}
	}
	second, end := "", ""
	for _, o := range last {
		end += "  " + draw(o.keys[0], o, place, place)
	}
	slices.SortStableFunc(all, func(x, y offer) int { return before(x.keys[0] == "esc", y.keys[0] == "esc") })
	for _, o := range all {
		if firstPlaced(o.keys) != "" {
			continue
		}
		if said := draw(o.keys[0], o, place+2, a.W*3/5); widget.Width(second+said+end)+2 <= a.W {
			second += said + "  "
		}
	}
	return []string{
		strings.Repeat(" ", 1+free) + first,
		widget.JoinLeftRight(" "+strings.TrimRight(second, " "), end[min(1, len(end)):]+" ", a.W),
	}
}

// firstPlaced is the one of some keys that has a place; empty where none has.
func firstPlaced(keys []string) string {
	if at := slices.IndexFunc(keys, func(k string) bool { return slices.Contains(placed, k) }); at >= 0 {
		return keys[at]
	}
	return ""
}

// keyed is a key and what it does.
func (a *App) keyed(key, does string, pale bool) string {
	if pale {
		return a.Theme.Dim.Render(keyName(key) + " " + does)
	}
	return a.Theme.Key.Render(keyName(key)) + " " + a.Theme.Text.Render(does)
}
