package console_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/preview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// preparedMeetings returns a meeting of every standard type that has an agenda.
// Each has a chair and a guest whom no step may name by itself.
func preparedMeetings(t *testing.T) map[string][]meeting.Body {
	t.Helper()
	all := map[string][]meeting.Body{}
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		for _, kind := range meeting.TemplatesIn(l, nil, story.StartTime) {
			all[fmt.Sprint(l, "/", kind.Key)] = meetingOfType(kind)
		}
	}
	maps.DeleteFunc(all, func(_ string, bodies []meeting.Body) bool {
		return storytest.BuildMeeting(t, bodies).HasOpenAgenda()
	})
	return all
}

func meetingOfType(kind meeting.Template) []meeting.Body {
	last := 0
	newID := func() meeting.ID { last++; return meeting.ID(fmt.Sprint("t", last)) }
	setup := kind.For("Firefly Lamps").Setup(2020, story.StartTime, newID)
	for _, name := range []string{"Alma Reed", "Boris Quill", "Cleo Vane"} {
		setup.Units = append(setup.Units, meeting.NewUnit{ID: newID(), Name: name})
	}
	setup.Officers = []meeting.Officer{{ID: newID(), Role: meeting.Chair, Person: meeting.Person{Name: "Zed Okapi"}}}
	setup.Guests = []meeting.Guest{{ID: newID(), Person: meeting.Person{Name: "Yan Tapir", Office: "Thứ trưởng"}}}
	return meeting.NewMeetingEvents(setup, meeting.ConciseMinutes, kind.InitialEvents()...)
}

// demos returns the events of both demonstrations, before they open.
func demos(t *testing.T) map[string][]meeting.Body {
	t.Helper()
	all := map[string][]meeting.Body{}
	for _, kind := range demo.Kinds(lang.English) {
		events, err := demo.Of(kind, lang.English).Planned()
		if err != nil {
			t.Fatal(err)
		}
		m, err := meeting.Fold(events)
		if err != nil {
			t.Fatal(err)
		}
		for _, step := range m.InForce() {
			all[kind] = append(all[kind], step.Body)
		}
	}
	return all
}

// inEveryMeeting calls test with both demonstrations, and a sample of the standard types and of random states.
func inEveryMeeting(t *testing.T, test func(p *storytest.Fuzzer)) {
	t.Helper()
	all, demos := preparedMeetings(t), demos(t)
	names := slices.Collect(maps.Keys(demos))
	names = append(names, seeded.Sample(slices.Sorted(maps.Keys(all)))...)
	maps.Copy(all, demos)
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(storytest.NewFuzzer(t, rand.New(rand.NewPCG(1, 1)), all[name]))
		})
	}
	inRandomStates(t, test)
}

// atEveryF4 holds each meeting to its close. While it is open, atEveryF4 calls check once for each label of F4.
func atEveryF4(t *testing.T, check func(p *storytest.Fuzzer)) {
	t.Helper()
	inEveryMeeting(t, func(p *storytest.Fuzzer) {
		isChecked := map[string]bool{}
		p.BeforeF4 = func() {
			_, covered := p.App.Controls().RoomState()
			if label := p.App.Controls().NextStep(); p.M().Phase() == meeting.Running && !covered && !isChecked[label] {
				isChecked[label] = true
				check(p)
			}
		}
		p.FollowNextSteps()
	})
}

func TestRows_F4DoesFirstUnfinishedRowDrawn(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	atEveryF4(t, func(p *storytest.Fuzzer) {
		steps, label := p.App.Controls().Steps(), p.App.Controls().NextStep()
		at := slices.IndexFunc(steps, func(s ui.Step) bool { return s.State == ui.StepReady })
		p.Resize(160, 60)
		defer p.Resize(80, 24)
		if at < 0 {
			p.Assert(!strings.Contains(p.Sidebar(), preview.ReadyMark), "a row is unfinished, but F4 is %q", label)
			p.Assert(p.App.Controls().NextStepLeaves(), "F4 is %q, which is no row", label)
			return
		}
		rowLabel := p.App.Controls().Frame().T(steps[at].Action.Label())
		p.Assert(rowLabel == label, "F4 is %q, but the first unfinished row is %q", label, rowLabel)
		if p.App.Controls().Screen() != ui.AgendaScreen { // that screen lists the rows in its main pane
			drawn := strings.TrimSuffix(widget.Fit(label, 12), "…")
			p.Assert(strings.Contains(p.Sidebar(), strings.TrimSpace(drawn)), "the sidebar lacks %q", label)
		}
	})
}

func TestRows_TypingNeverChangesF4(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	atEveryF4(t, func(p *storytest.Fuzzer) {
		label, events := p.App.Controls().NextStep(), p.Backend.EventCount()
		p.Press("esc", "esc") // leaves the editor or the count

		// F4 records a marked ballot paper only on the Vote screen. Elsewhere it leads there.
		recordPaper := p.App.Controls().Frame().T(text.DuePaper)
		if label == recordPaper {
			label = p.GoTo(ui.AgendaScreen).App.Controls().NextStep()
		}
		wantSame := func(after string) {
			p.CloseDialogs()
			got := p.App.Controls().NextStep()
			recordsPaper := got == recordPaper && p.App.Controls().Screen() == ui.VoteScreen
			p.Assert(got == label || recordsPaper, "after %s, F4 is %q instead of %q", after, got, label)
		}
		for range len(ui.ScreenNames) {
			p.Press("tab")
			wantSame("a change of screen")
		}
		p.GoTo(ui.AgendaScreen).Press("The lamps were lit at dusk.", "enter", "esc")
		wantSame("a sentence")
		p.Press("Decision: the lamps stay lit.", "enter", "esc")
		wantSame("a decision")
		p.Assert(p.Backend.EventCount() > events, "her text was not recorded")
		p.Press("ctrl+z")
		wantSame("undo")
	})
}

func TestRows_F4EnterAndEscRecordNoName(t *testing.T) {
	inEveryMeeting(t, func(p *storytest.Fuzzer) {
		if p.M().Phase() == meeting.Planned {
			p.Backend.Record(p.T, story.MeetingID, p.Clock, meeting.ItemBegun{Item: p.M().NextItem().ID})
			p.Restart()
		}

		before, random := storytest.ChosenPeople(p.M()), rand.New(rand.NewPCG(2, 2))
		for range 120 {
			key := "f4"
			if p.App.Controls().Dialog() != nil {
				key = []string{"f4", "f4", "enter", "esc", "f3"}[random.IntN(5)]
			}
			p.Press(key)
		}

		after := storytest.ChosenPeople(p.M())
		p.Assert(slices.Equal(after, before), "the record had %q, and now has %q", before, after)
	})
}

func TestRows_PreparedDirectionsNeedTheirSpeaker(t *testing.T) {
	t.Parallel()
	bodies := append(storytest.AtItemOfType(meeting.Directing, "Phát biểu chỉ đạo"),
		meeting.CeremonyPrepared{Directions: []string{"Trồng thêm cây."}})
	s := story.Open(t, bodies).Press("f4", "f4", "f4", "f4", "f4")
	s.Assert(len(s.M().Actions) == 0, "F4 has recorded %v", s.M().Actions)
}

func TestRows_F4AfterSentenceChoosesNobody(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.OpenNominations(0)).Press("f4", "The chair thanked the units.", "enter", "f4")
	s.Assert(len(storytest.NomineeIDs(s)) == 0, "F4 has nominated somebody")
}

func TestRows_UndoReopensPassedRow(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.SpeakersQueued())
	label := s.App.Controls().NextStep()
	s.WantNoEvents(func() { s.Skip().Press("ctrl+z") })
	s.Assert(s.App.Controls().NextStep() == label, "F4 is no longer %q", label)
}

func TestRows_ApprovalStaysDoneAfterRewording(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtItemOfType(meeting.LastTime, "Biên bản lần trước")).Press("f4", "f4", "enter")
	label := s.App.Controls().NextStep()
	s.Press("up", "ctrl+a", "Không ai có ý kiến về biên bản.", "esc")
	s.Assert(s.ItemText(1) == "Không ai có ý kiến về biên bản.", "the text is %q", s.ItemText(1))
	s.Assert(s.App.Controls().NextStep() == label, "F4 is no longer %q", label)
}
