package console_test

import (
	"bytes"
	"runtime/debug"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
	"thuky/tui/internal/widget/terminal"
)

const injected = "injected"

var (
	panicNow   = request.Call(func() { panic(injected) })
	buyShed    = meeting.DecisionMade{ID: "shed", Text: "To buy a shed"}
	paintFence = meeting.DecisionMade{ID: "fence", Text: "To paint the fence"}
)

// A fragileStory is a story whose program may panic.
type fragileStory struct {
	*story.Story
	panics       int
	clockFailsIn string // the clock panics once, when the function with this name reads it
}

func openFragile(t *testing.T) *fragileStory {
	s := &fragileStory{Story: storytest.InCommittee(t)}
	s.Restart(s.breakable)
	return s
}

func (s *fragileStory) breakable(o *tui.Options) {
	now := o.Now
	o.Lang, o.OnPanic = lang.English, func(error, []byte) { s.panics++ }
	o.Now = func() time.Time {
		if s.clockFailsIn != "" && bytes.Contains(debug.Stack(), []byte(s.clockFailsIn)) {
			s.clockFailsIn = ""
			panic(injected)
		}
		return now()
	}
}

// ask opens a question whose answer is the given request, and answers it.
func (s *fragileStory) ask(answer request.Request) {
	s.Send(ui.OpenDialog{Dialog: dialog.NewConfirm("Go on?", nil, "yes", answer)})
	s.Press("enter")
}

// wantReport checks that one panic was reported with message, that the meeting has the given number
// of decisions, and that the program still records.
func (s *fragileStory) wantReport(message lang.Text, decisions int) {
	s.T.Helper()
	s.Assert(s.panics == 1 && !s.Ended(), "there were %d panics", s.panics)
	screen := strings.Join(strings.Fields(strings.ReplaceAll(s.Screen(), "│", " ")), " ")
	s.Assert(strings.Contains(screen, message.In(lang.English, injected)), "the screen lacks %q", message)
	s.Assert(len(s.M().Decisions) == decisions, "the meeting has %d decisions", len(s.M().Decisions))
	s.Press("esc")
	s.ask(ui.RecordOf(paintFence))
	s.Assert(s.M().Decision(paintFence.ID) != nil, "the program records nothing after the panic")
}

func TestPanic_InKeyRecordsNothing(t *testing.T) {
	s := openFragile(t)
	s.ask(request.Batch{ui.RecordOf(buyShed), panicNow})
	s.wantReport(text.CrashInAction, 0)
}

func TestPanic_InClickIsReported(t *testing.T) {
	s := openFragile(t)
	s.clockFailsIn = "handleMouse"
	storytest.ClickText(s.Story, "People")
	s.wantReport(text.CrashInAction, 0)
}

func TestPanic_InTimerKeepsClockRunning(t *testing.T) {
	s := openFragile(t)
	s.Restart(s.ManualTimers, s.breakable)
	timers := s.TakeTimers()
	s.clockFailsIn = "keepScreenOn"
	s.Send(timers...)
	s.Assert(s.App.Controls().Dialog() == nil, "a dialog would swallow her typing")
	s.Assert(len(s.TakeTimers()) > 0, "the clock has stopped")
	s.wantReport(text.CrashInUpkeep, 0)
}

func TestPanic_AfterSaveSaysThatEntryWasSaved(t *testing.T) {
	s := openFragile(t)
	s.ask(ui.RecordOf(buyShed).AndThen(panicNow))
	s.wantReport(text.CrashAfterSave, 1)
}

func TestPanic_InBackgroundCommandIsReported(t *testing.T) {
	s := openFragile(t)
	s.Send(s.App.MessageForCrash(&terminal.Crash{Cause: injected}))
	s.wantReport(text.CrashInBackground, 0)
}

// A panickingStore panics in its next Append, before or after it writes.
type panickingStore struct {
	*story.Backend
	writesFirst, hasPanicked bool
}

func (b *panickingStore) Append(id string, e meeting.Event, drafts ...string) (err error) {
	if b.writesFirst || b.hasPanicked {
		err = b.Backend.Append(id, e, drafts...)
	}
	if !b.hasPanicked {
		b.hasPanicked = true
		panic(injected)
	}
	return err
}

func TestPanic_InStoreReportsWhetherEntryWasSaved(t *testing.T) {
	for _, writesFirst := range []bool{false, true} {
		s := &fragileStory{Story: storytest.InCommittee(t)}
		store := &panickingStore{Backend: s.Backend, writesFirst: writesFirst}
		s.Run(store, tui.Options{Lang: lang.English, Now: s.Now, MeetingID: story.MeetingID})
		s.ask(ui.RecordOf(buyShed))
		if writesFirst {
			s.WantNot(text.SaveFailed[lang.English])
		} else {
			s.Want(text.SaveFailed[lang.English], injected)
		}
		s.Assert((s.M().Decision(buyShed.ID) != nil) == writesFirst, "the record disagrees with the screen")
	}
}
