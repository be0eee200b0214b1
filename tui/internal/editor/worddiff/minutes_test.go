package worddiff_test

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/returned"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/editor/worddiff"
)

// minutes is a meeting whose minutes a test edits, exports and reviews.
type minutes struct {
	testing.TB
	m       *meeting.Meeting
	section meeting.SectionID // holds the typed text
}

// newMinutes returns the demo meeting of a language, just before it closes, with
// typed added to its second agenda item.
func newMinutes(tb testing.TB, l lang.Lang, typed string) *minutes {
	tb.Helper()
	events, err := demo.Of(demo.Kinds(l)[0], l).Finished()
	fixture.Must(tb, err)
	x := &minutes{TB: tb, m: &meeting.Meeting{}}
	for _, e := range events {
		fixture.Must(tb, x.m.Apply(e))
		if !x.m.ClosedAt.IsZero() {
			x.m = x.m.AsOf(e.Seq - 1)
			break
		}
	}
	style := x.m.HouseStyle
	style.PageHeader, style.PageFooter = []string{"Hall Trust"}, []string{"1 Mill Lane", "Charity 1234"}
	x.record(meeting.HouseStyleSet{HouseStyle: style})
	x.section = meeting.ItemSection(x.m.Items[1].ID)
	x.typeAtEnd(typed)
	return x
}

func (x *minutes) record(b meeting.Body) {
	x.Helper()
	now := x.m.Head().At.Add(time.Second)
	step, err := x.m.Validate(b, now, now, meeting.SecretarySeat)
	fixture.Must(x, err)
	fixture.Must(x, x.m.ApplyValidated(step))
}

// edit opens the minutes in the editor, calls change and records the result.
func (x *minutes) edit(change func(*editor.Buffer)) {
	x.Helper()
	id := meeting.ID(fmt.Sprint("e", x.m.Head().Seq))
	b := editor.New(id)
	b.ReadLabels(true)
	b.Load(paper.MinutesSections(x.m), x.m.Head().Seq)
	change(b)
	event, _ := b.EditsSinceLoad().ToMinutesEditedEvent(x.m, id+"s")
	x.record(event)
}

func (x *minutes) typeAtEnd(text string) {
	x.Helper()
	x.edit(func(b *editor.Buffer) {
		b.GoToSection(x.section)
		b.StartParagraph()
		b.InsertPastedText(text + "\n")
		b.FinishLines(true)
	})
}

func (x *minutes) apply(edits []worddiff.Edit) {
	x.Helper()
	x.edit(func(b *editor.Buffer) {
		if !b.ApplyEdits(edits) {
			x.Fatalf("the editor refused %+v", edits)
		}
	})
}

// retype replaces the typed line old, as the secretary would.
func (x *minutes) retype(old string, lines ...string) {
	x.Helper()
	for _, s := range paper.MinutesSections(x.m) {
		for _, e := range s.Entries {
			if i := slices.Index(e.Lines, old); i >= 0 {
				x.apply([]worddiff.Edit{{
					Section: s.ID, Key: e.Key, Line: i, Old: old,
					New: lines,
				}})
				return
			}
		}
	}
	x.Fatalf("there is no line %q", old)
}

// allText returns every line that the secretary has written, in all sections.
func (x *minutes) allText() string {
	var lines []string
	for _, s := range paper.MinutesSections(x.m) {
		lines = append(lines, "== "+string(s.ID))
		for _, e := range s.Entries {
			lines = append(lines, e.Lines...)
		}
	}
	return strings.Join(lines, "\n")
}

// export writes the minutes as DOCX with a logo, and returns the path.
func (x *minutes) export() string {
	x.Helper()
	var logo bytes.Buffer
	fixture.Must(x, png.Encode(&logo, image.NewGray(image.Rect(0, 0, 9, 9))))
	office := export.Office{Logo: logo.Bytes()}
	paths, _, err := office.Meeting(x.m, x.TempDir(), []string{"minutes"}, []string{"docx"}, nil)
	fixture.Must(x, err)
	return paths[0]
}

func (x *minutes) read(path string) returned.Copy {
	x.Helper()
	c, err := data.Backend{}.ReadReturned(x.m, path)
	fixture.Must(x, err)
	return c
}

// send returns a copy of the minutes that has come back unchanged.
func (x *minutes) send() returned.Copy { return x.read(x.export()) }

func (x *minutes) resolve(r *worddiff.Review) []worddiff.Outcome {
	return r.Resolve(x.m, paper.MinutesSections(x.m))
}

// acceptAll applies every change of r that has edits, at once.
func (x *minutes) acceptAll(r *worddiff.Review) {
	x.Helper()
	var edits []worddiff.Edit
	for _, o := range x.resolve(r) {
		edits = append(edits, o.Edits...)
	}
	if edits != nil {
		x.apply(edits)
	}
}

// states returns the state of each change of r, such as "insertion plain".
func (x *minutes) states(r *worddiff.Review) (states []string) {
	kinds := []string{"change", "insertion", "deletion", "move", "comment"}
	obstacles := []string{"", "remark", "generated", "rearranged", "layout", "conflict", "unrecorded"}
	cautions := []string{
		"plain", "fact", "recorded", "figures", "numbering", "entangled", "guessed", "overlapping", "marked",
	}
	for i, o := range x.resolve(r) {
		state := cautions[o.Caution]
		switch {
		case o.IsDone:
			state = "done"
		case o.Obstacle != worddiff.NoObstacle:
			state = obstacles[o.Obstacle]
		}
		states = append(states, kinds[r.Changes[i].Kind]+" "+state)
	}
	return states
}

func (x *minutes) wantStates(r *worddiff.Review, want ...string) {
	x.Helper()
	if got := x.states(r); !slices.Equal(got, want) {
		x.Errorf("got the changes\n%q, want\n%q", got, want)
		for _, c := range r.Changes {
			x.Logf("%q → %q", c.Before, c.After)
		}
	}
}
