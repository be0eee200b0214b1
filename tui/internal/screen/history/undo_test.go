package history

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/theme"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// machine is one of several that write one record.
type machine struct {
	t    *testing.T
	m    *meeting.Meeting // the others have it too
	name string
	undo Undo
}

func (x *machine) context() *ui.Context {
	return &ui.Context{
		Frame:   widget.Frame{W: 120, H: 40, Theme: theme.New(theme.Dark, true, theme.TrueColour), Lang: lang.English},
		Meeting: x.m, Machine: x.name, Now: x.m.Head().At.Add(time.Minute),
	}
}

// records what is done here.
func (x *machine) records(b meeting.Body) {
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

// presses does an action of Ctrl+Z or Ctrl+Y, and gives its name.
func (x *machine) presses(act func(*ui.Context) ui.Action) string {
	x.t.Helper()
	c := x.context()
	a := act(c)
	if err := a.Err(); err != nil {
		x.t.Fatalf("%s: %v", c.T(a.Name), err)
	}
	r, ok := a.Do().(ui.Record)
	if !ok {
		x.t.Fatalf("%s records nothing", c.T(a.Name))
	}
	x.records(r.Body)
	return c.T(a.Name)
}

func (x *machine) takesBack(c *ui.Context) ui.Action { return x.undo.Action(c, &vote.Screen{}, false) }

func (x *machine) doesAgain(c *ui.Context) ui.Action { return RedoAction(c, &vote.Screen{}, false) }

// TestEachMachineTakesBackItsOwn: one keeps the agenda, the other takes the attendance at the door.
func TestEachMachineTakesBackItsOwn(t *testing.T) {
	m := kept(t, "../../../../meeting/testdata/every-machine.jsonl")
	desk, door := &machine{t: t, m: m, name: "desk"}, &machine{t: t, m: m, name: "door"}
	refused := func(act ui.Action, why error) {
		t.Helper()
		if err := act.Err(); !errors.Is(err, why) {
			t.Errorf("%s: %v, want %v", act.Name, err, why)
		}
	}
	named := func(got, want string) {
		t.Helper()
		if got != want {
			t.Errorf("the key was for %q, not %q", got, want)
		}
	}
	refused(door.takesBack(door.context()), meeting.ErrNothingHere)

	door.records(meeting.UnitsMarked{Units: []meeting.ID{"u3"}, Status: meeting.Present})
	door.records(meeting.UnitsMarked{Units: []meeting.ID{"u4"}, Status: meeting.Present})
	desk.records(meeting.ItemNoted{Item: "i1", Note: "Hai đơn vị đến muộn"})
	named(door.presses(door.takesBack), "undo: attendance, present: Thanh tra Bộ")
	if m.Unit("u4").Status != meeting.Unmarked || m.Unit("u3").Status != meeting.Present || m.Item("i1").Note != "Hai đơn vị đến muộn" {
		t.Error("not that alone was taken back")
	}
	refused(door.doesAgain(door.context()), meeting.ErrNothingToRedo)

	named(desk.presses(desk.takesBack), "undo: note written: Điểm danh")
	refused(door.doesAgain(door.context()), meeting.ErrNothingToRedo) // it was not taken back there
	named(desk.presses(desk.doesAgain), "redo: note written: Điểm danh")

	desk.records(meeting.UnitsMarked{Units: []meeting.ID{"u3"}, Status: meeting.Left})
	refused(door.takesBack(door.context()), meeting.ErrFollowed)
}

// TestTheHistoryNamesTheMachine of each event, and marks what Ctrl+Z takes back at this one.
func TestTheHistoryNamesTheMachine(t *testing.T) {
	here := &machine{t: t, m: kept(t, "../../../../meeting/testdata/every-machine.jsonl"), name: "laptop-1"}
	c := here.context()
	view, _ := newHistory(c).View(c.Frame)
	shown := ansi.Strip(view)
	for _, want := range []string{
		"by the secretary, on laptop-2", c.T(text.HistoryNext) + " · attendance, present: Văn phòng Bộ",
	} {
		if !strings.Contains(shown, want) {
			t.Errorf("%q is not in\n%s", want, shown)
		}
	}
	if got := text.EnteredBy(lang.Vietnamese, here.m.Head()); got != "thư ký, máy laptop-2" {
		t.Errorf("%q", got)
	}
	if got := text.EnteredBy(lang.Vietnamese, here.m.Trail()[0].Event); got != "thư ký" {
		t.Errorf("%q", got)
	}
}
