package command

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"thuky/data"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// stickLaptop runs the screen on a database of its own, with a folder as the
// stick. It must be used inside a synctest bubble.
type stickLaptop struct {
	*story.Story
	backend data.Backend
	mirror  *data.Mirror
}

func newStickLaptop(t *testing.T) *stickLaptop {
	t.Helper()
	l := &stickLaptop{Story: &story.Story{T: t, Clock: &story.Clock{Elapsed: time.Hour}}}
	keeper, err := data.OpenKeeper(filepath.Join(t.TempDir(), "thuky.db"))
	l.must(err)
	t.Cleanup(func() { l.must(keeper.Close()) })
	l.mirror = data.NewMirror(data.Backend{Keeper: keeper, Out: t.TempDir()}, func() []string { return nil })
	l.backend = l.mirror.Backend()
	return l
}

func (l *stickLaptop) must(err error) {
	l.T.Helper()
	if err != nil {
		l.T.Fatal(err)
	}
}

func (l *stickLaptop) startUI() {
	opts := tui.Options{Now: l.Now, Theme: "dark", MeetingID: story.MeetingID, Stick: l.mirror, NoAnimation: true}
	l.ManualTimers(&opts)
	l.Run(l.backend, opts)
}

func (l *stickLaptop) sync() {
	_, err := l.mirror.Sync()
	l.must(err)
}

func (l *stickLaptop) savedMeeting(id string) *meeting.Meeting {
	events, err := l.backend.Events(id)
	l.must(err)
	m, err := meeting.Fold(events)
	l.must(err)
	return m
}

func (l *stickLaptop) wantPapers(id string, want int) {
	l.T.Helper()
	got := len(l.savedMeeting(id).OpenRounds()[0].Papers)
	l.Assert(got == want, "%s has %d ballot papers, want %d", id, got, want)
}

// startOnStick returns a laptop that has recorded bodies, and the stick that holds its copy.
func startOnStick(t *testing.T, bodies []meeting.Body) (l *stickLaptop, stick string) {
	l, stick = newStickLaptop(t), t.TempDir()
	l.must(l.backend.Import(story.MeetingID, story.Open(t, bodies).Backend.Records[story.MeetingID]))
	l.must(l.backend.ChooseSecondLocation(stick))
	l.sync()
	l.startUI()
	l.FireTimers()
	return l, stick
}

// carryOnFrom makes a second laptop take over the meeting from stick and call
// work. The first laptop sleeps meanwhile.
func carryOnFrom(t *testing.T, stick string, work func(*stickLaptop)) {
	l := newStickLaptop(t)
	files, err := filepath.Glob(filepath.Join(stick, "*.thuky"))
	l.must(err)
	_, err = l.backend.TakeOver(files[0])
	l.must(err)
	l.startUI()
	work(l)
	l.sync()
	time.Sleep(time.Hour) // on the fake clock
}

func enterTwoPapers(l *stickLaptop) {
	l.Show(ui.VoteScreen).Press("enter")
	l.EnterPapers("2", "2")
}

// startCount returns a laptop that is ready to enter the second ballot paper of
// a count, and its stick.
func startCount(t *testing.T) (l *stickLaptop, stick string) {
	l, stick = startOnStick(t, story.Counting(9, 9, 2, "a-"))
	l.Show(ui.VoteScreen).Press("enter")
	return l, stick
}

func TestStick_OffersToCatchUpAfterSleep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, stick := startCount(t)
		l.Press("1") // these marks must not end up on a later paper
		carryOnFrom(t, stick, enterTwoPapers)
		l.FireTimers()
		l.WantText(text.StickAheadTitle)
		l.WantText(text.StickAheadBadge)
		l.WantNot(text.AllSaved[lang.Vietnamese])
		l.Program.Press("enter", "enter") // keys typed before the user saw the question are ignored
		l.WantText(text.StickAheadTitle)
		l.Press("ctrl+y")
		l.wantPapers(story.MeetingID, 3)
		l.Want("Đang nhập phiếu số 4", text.AllSaved[lang.Vietnamese])
		l.EnterPapers("2")
		papers := l.savedMeeting(story.MeetingID).OpenRounds()[0].Papers
		l.Assert(len(papers) == 4 && papers[3].Marks[0] == papers[2].Marks[0], "the papers are %v", papers)
	})
}

// Whoever continues a meeting may not own the computer, and so is not asked to back it up.
func TestStick_IsNotProposedForMeetingThatCameFromIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, stick := startOnStick(t, story.Begun(5, 5))
		restart := func(l *stickLaptop) {
			drives := func() []string { return []string{stick} }
			opts := tui.Options{Now: l.Now, MeetingID: story.MeetingID, RemovableDrives: drives, NoAnimation: true}
			l.ManualTimers(&opts)
			l.Run(l.backend, opts)
			l.FireTimers()
		}

		carryOnFrom(t, stick, func(l *stickLaptop) {
			restart(l)
			l.WantNot(text.DriveYes[lang.Vietnamese])

			l.must(l.backend.ChooseSecondLocation(""))
			restart(l)
			l.WantText(text.DriveYes)
			l.WantWrapped("mọi hội nghị trong máy, kể cả các dòng ghi riêng")
		})
	})
}

func TestStick_RefusesKeyPressedBeforeFirstCheck(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, stick := startCount(t)
		carryOnFrom(t, stick, enterTwoPapers)
		l.EnterPapers("1")
		l.WantText(text.StickAheadTitle)
		l.WantText(text.StickNotRecorded)
		l.Press("esc").FireTimers()
		l.WantNot(text.StickAheadTitle[lang.Vietnamese])
		l.WantText(text.StickAheadBadge)
		l.Press("enter") // asks again
		l.wantPapers(story.MeetingID, 1)
		l.Press("ctrl+y")
		l.wantPapers(story.MeetingID, 3)
		l.WantText(text.StickNotRecorded)
	})
}

func TestStick_WarnsBeforeOpenFormReplacesImportedText(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, stick := startOnStick(t, story.Begun(5, 5))
		l.Show(ui.AgendaScreen).Press("ctrl+e", "typed here")
		carryOnFrom(t, stick, func(other *stickLaptop) {
			other.Show(ui.AgendaScreen).
				Press("ctrl+e", "typed there", "ctrl+s")
		})
		l.FireTimers()
		l.WantText(text.StickAheadBadge)
		l.Press("ctrl+s", "ctrl+y")
		l.Want("typed here")
		l.Press("ctrl+s")
		l.Want(story.Truncate(text.StickOverwrites[lang.Vietnamese], 30))
		l.Assert(l.savedMeeting(story.MeetingID).RunningItem().Name == "typed there", "the other name was replaced")
		l.Press("ctrl+s").FireTimers() // a repeated key waits until it is known not to be held
		l.Assert(l.savedMeeting(story.MeetingID).RunningItem().Name == "typed here", "the name was not saved")
	})
}

func TestStick_ReplacesQuestionWhenStickReturns(t *testing.T) {
	for name, c := range map[string]struct {
		work   func(*stickLaptop)
		shows  lang.Text
		papers int
	}{
		"unchanged": {func(*stickLaptop) {}, text.AllSaved, 2},
		"ahead":     {enterTwoPapers, text.StickAheadTitle, 1},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l, stick := startCount(t)
				l.must(os.Rename(stick, stick+"-out"))
				carryOnFrom(t, stick+"-out", c.work)
				l.EnterPapers("1")
				l.WantText(text.StickDoubtTitle)
				l.must(os.Rename(stick+"-out", stick))
				l.FireTimers()
				l.WantNot(text.StickDoubtTitle[lang.Vietnamese])
				l.WantText(c.shows)
				l.wantPapers(story.MeetingID, c.papers)
			})
		})
	}
}

func TestStick_OffersBothRecordsIfTheyDiverged(t *testing.T) {
	for key, want := range map[string][2]int{"ctrl+y": {2, 4}, "f6": {3, 3}} {
		t.Run(key, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l, stick := startCount(t)
				l.must(os.Rename(stick, stick+"-out"))
				carryOnFrom(t, stick+"-out", enterTwoPapers)
				l.EnterPapers("1")
				l.Press("ctrl+y") // carry on without the stick
				l.wantPapers(story.MeetingID, 2)
				l.must(os.Rename(stick+"-out", stick))
				l.FireTimers()
				l.WantText(text.StickApartTitle)
				l.Want("Máy này có thêm 1 bản ghi", "USB có thêm 2 bản ghi")
				l.Want("[ Ctrl+Y Dùng bản trên USB ]", "[ F6 Dùng bản ở máy này ]", "[ Esc Để sau ]")
				l.Press(key).FireTimers()
				if key == "ctrl+y" {
					l.Want("Đang nhập phiếu số 4")
				}
				l.EnterPapers("1")
				l.wantPapers(story.MeetingID, want[0])
				l.wantPapers(story.MeetingID+"-2", want[1])
			})
		})
	}
}

func TestStick_EscChoosesNeitherRecord(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, stick := startCount(t)
		l.must(os.Rename(stick, stick+"-out"))
		carryOnFrom(t, stick+"-out", enterTwoPapers)
		l.EnterPapers("1")
		l.Press("ctrl+y") // carry on without the stick
		l.must(os.Rename(stick+"-out", stick))
		l.FireTimers()

		l.Press("esc").FireTimers()
		l.WantNot(text.StickApartTitle[lang.Vietnamese])
		l.WantText(text.StickApartBadge)

		l.EnterPapers("1")
		l.WantText(text.StickApartTitle)
		l.wantPapers(story.MeetingID, 2)
		l.Press("f6")
		l.wantPapers(story.MeetingID, 3)
	})
}
