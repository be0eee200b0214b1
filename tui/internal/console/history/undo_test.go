package history

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/theme"
)

// A machine is one of several computers that write to the same meeting record.
type machine struct {
	t    *testing.T
	m    *meeting.Meeting // shared with the other machines
	name string
	undo Undo
}

func (x *machine) context() *ui.Context {
	return &ui.Context{
		W: 120, H: 40, Theme: theme.New(theme.Dark, true, theme.TrueColour), Lang: lang.English,
		Meeting: x.m, Machine: x.name, Now: x.m.Head().At.Add(time.Minute),
	}
}

// record adds an event with the payload b, entered on this machine.
func (x *machine) record(b meeting.Body) {
	x.t.Helper()
	c := x.context()
	e, err := x.m.Decide(b, c.Now, c.Now, meeting.SecretarySeat+"/"+x.name)
	if err == nil {
		err = x.m.Apply(e)
	}
	if err != nil {
		x.t.Fatalf("%s: %v", b.Kind(), err)
	}
}

// runAction runs the undo or redo action that act builds, records its event and
// returns the action's name.
func (x *machine) runAction(act func(*ui.Context) ui.Action) string {
	x.t.Helper()
	c := x.context()
	a := act(c)
	if err := a.Err(); err != nil {
		x.t.Fatalf("%s: %v", c.T(a.Label()), err)
	}
	r, ok := a.Do().(ui.Record)
	if !ok {
		x.t.Fatalf("%s records nothing", c.T(a.Label()))
	}
	x.record(r.Bodies[0])
	return c.T(a.Label())
}

func (x *machine) undoAction(c *ui.Context) ui.Action { return x.undo.Action(c, &vote.Screen{}, false) }

func (x *machine) redoAction(c *ui.Context) ui.Action { return RedoAction(c, &vote.Screen{}, false) }

// TestUndo_AffectsOnlyOwnMachine has one machine write notes while another
// takes the attendance at the door.
func TestUndo_AffectsOnlyOwnMachine(t *testing.T) {
	m := loadRecord(t, "../../../../meeting/testdata/every-machine.jsonl")
	desk, door := &machine{t: t, m: m, name: "desk"}, &machine{t: t, m: m, name: "door"}
	wantDisabled := func(act ui.Action, want error) {
		t.Helper()
		if err := act.Err(); !errors.Is(err, want) {
			t.Errorf("%s: %v, want %v", act.Label(), err, want)
		}
	}
	wantName := func(got, want string) {
		t.Helper()
		if got != want {
			t.Errorf("action name = %q, want %q", got, want)
		}
	}
	wantDisabled(door.undoAction(door.context()), meeting.ErrNothingHere)

	door.record(meeting.UnitsMarked{Units: []meeting.ID{"u3"}, Status: meeting.Present})
	door.record(meeting.UnitsMarked{Units: []meeting.ID{"u4"}, Status: meeting.Present})
	desk.record(meeting.ItemNoted{Item: "i1", Note: "Hai đơn vị đến muộn"})
	wantName(door.runAction(door.undoAction), "undo “attendance, present”: Thanh tra Bộ")
	othersIntact := m.Unit("u3").Status == meeting.Present && m.Item("i1").Note == "Hai đơn vị đến muộn"
	if m.Unit("u4").Status != meeting.Unmarked || !othersIntact {
		t.Error("undo did not reverse exactly the door's last event")
	}
	wantDisabled(door.redoAction(door.context()), meeting.ErrNothingToRedo)

	wantName(desk.runAction(desk.undoAction), "undo “note written”: Điểm danh")
	wantDisabled(door.redoAction(door.context()), meeting.ErrNothingToRedo) // the desk undid it, not the door
	wantName(desk.runAction(desk.redoAction), "redo “note written”: Điểm danh")

	desk.record(meeting.UnitsMarked{Units: []meeting.ID{"u3"}, Status: meeting.Left})
	wantDisabled(door.undoAction(door.context()), meeting.ErrFollowed)
}

// TestDialog_ShowsMachineAndNextUndo checks that the history names the machine
// that entered an event, and marks the event that Ctrl+Z would undo on this
// one.
func TestDialog_ShowsMachineAndNextUndo(t *testing.T) {
	here := &machine{t: t, m: loadRecord(t, "../../../../meeting/testdata/every-machine.jsonl"), name: "laptop-1"}
	c := here.context()
	view, _ := newDialog(c, describeAllEvents(&c.Snapshot)).View(c.Frame)
	shown := ansi.Strip(view)
	for _, want := range []string{
		"entered by: secretary, on laptop-2", c.T(text.HistoryNext) + " · attendance, present: Văn phòng Bộ",
	} {
		if !strings.Contains(shown, want) {
			t.Errorf("%q is not in\n%s", want, shown)
		}
	}
	if got := text.EnteredBy(lang.Vietnamese, here.m.Head()); got != "thư ký, máy laptop-2" {
		t.Errorf("author of the last event = %q, want the secretary on laptop-2", got)
	}
	if got := text.EnteredBy(lang.Vietnamese, here.m.Trail()[0].Event); got != "thư ký" {
		t.Errorf("author of the first event = %q, want the secretary without a machine", got)
	}
}

func TestUndo_NamesEnteredTimeBriefly(t *testing.T) {
	m := loadRecord(t, "../../../../meeting/testdata/every-write-up.jsonl")
	c := (&machine{m: m}).context()
	var got []string
	for _, s := range m.Trail() {
		if _, isTime := s.Body.(meeting.EventTimeEntered); isTime {
			got = append(got, c.T(text.UndoOf.Label, describeUndo(c, &s, m.WithoutLast)))
		}
	}
	for _, want := range []string{"undo “time entered”: Báo cáo", "undo “time entered”: meeting closed"} {
		if !slices.Contains(got, want) {
			t.Errorf("%q is not among the hints %q", want, got)
		}
	}
}

func TestUndo_CachedNameFollowsLanguage(t *testing.T) {
	m := loadRecord(t, "../../../../meeting/testdata/every-machine.jsonl")
	desk := &machine{t: t, m: m, name: "desk"}
	desk.record(meeting.ItemNoted{Item: "i1", Note: "Hai đơn vị đến muộn"})

	for _, tc := range []struct {
		lang lang.Lang
		want string
	}{{lang.English, "undo “"}, {lang.Vietnamese, "hoàn tác "}, {lang.English, "undo “"}} {
		c := desk.context()
		c.Lang = tc.lang
		if got := c.T(desk.undoAction(c).Label()); !strings.HasPrefix(got, tc.want) {
			t.Errorf("action name = %q, want the prefix %q", got, tc.want)
		}
	}
}
