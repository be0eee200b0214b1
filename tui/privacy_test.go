package tui_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestAFailedSaveIsNoticedUnderTheRoomView(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("1", "f9")
	s.WantNot("F1")
	s.Desk.Fail(story.Fault{Err: story.ErrDisk})
	s.Press("enter")
	s.Says(text.RoomWaiting)
	s.WantNot(text.SaveFailed[lang.Vietnamese])
	s.Press("f9")
	s.Says(text.SaveFailed)
}

func TestADialogAfterADialogIsNoticedUnderTheRoomView(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 2, "a-")).Press("5", "enter", "ctrl+x")
	s.Press("f9") // over the list of reasons
	s.WantNot(text.PaperSpoil[lang.Vietnamese])
	s.Press("esc")
	s.WantNot("F1")
	s.Press("f2")
	s.Says(text.RoomWaiting)
	s.WantNot(text.Capitalise(text.PaletteName[lang.Vietnamese]))
}

func TestF12NeverShowsTheConsole(t *testing.T) {
	// One screen only, and a window besides: the slide stands on the one screen.
	s := story.On(t, story.Counting(5, 5, 2, "a-"), func(o *tui.Options) { o.Hall = &story.HallWindow{Open: true} })
	s.Find("mot man hinh")
	s.WantNot("F1")
	s.Press("f12")
	s.Want("Cụm thi đua số 1\n")
	s.WantNot("F1")
	s.Press("f12")
	s.WantNot("F1") // the count again

	// F9 before it stays as it was.
	s = story.On(t, story.Begun(5, 5)).Press("f9", "f12", "f12")
	s.WantNot("F1")
	s.Says(text.RoomRoll)
	s.Press("f9")
	s.Want("F1")
}

func TestAPasteDoesNotPassTheTitleSlide(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("1", "space", "f12")
	s.Paste("không được vào")
	s.Press("f12")
	s.WantNot("không được vào")
}

func TestTheSlideIsKeptWhenASaveFails(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	s.HoldCommands()
	s.Press("1", "enter")
	s.Desk.Fail(story.Fault{Err: story.ErrDisk})
	s.Press("f12")
	s.ReleaseCommands()
	s.Screen()
	s.Desk.Fail()
	s.Restart()
	s.WantNot("F1")
	s.Press("f9")
	s.Want("■ " + text.RoomWouldSee.In(lang.Vietnamese, text.SceneSlide[lang.Vietnamese]))
}

// At F12 nothing of the console is seen any more, whatever was open, and everything is there again afterwards.
func TestTheTitleSlideStandsBeforeEverything(t *testing.T) {
	s := story.On(t, story.Begun(13, 12)).Press("1", "space", "Điều không phải cho phòng họp", "f12")
	s.Want("Hội nghị tổng kết thi đua năm 2020")
	s.WantNot("Điều không phải", "F1", text.NoteHint[lang.Vietnamese])
	s.Press("x", "enter", "esc") // no key does anything meanwhile
	s.Want("Hội nghị tổng kết thi đua năm 2020")
	s.Press("f12")
	s.Want("Điều không phải cho phòng họp")
	s.WantNot("họpx")
}

func TestTheTitleSlideComesDuringASave(t *testing.T) {
	s := story.On(t, story.Begun(13, 12))
	s.HoldCommands()
	s.Press("1", "enter", "f12")
	s.Want("Cụm thi đua số 1\n")
	s.ReleaseCommands()
	s.Want("Cụm thi đua số 1\n")
	s.Restart() // the hall sees the slide still: it is not for a start to take it off
	s.Want("Cụm thi đua số 1\n")
	s.WantNot("F1")
	s.Press("f9")
	s.Want("■ " + text.RoomWouldSee.In(lang.Vietnamese, text.SceneSlide[lang.Vietnamese]))
}

// F12 brings the title slide, whatever was pressed before: F9 had uncovered the console.
func TestF12BringsTheSlideBackAfterF9(t *testing.T) {
	s := story.On(t, story.Begun(13, 12)).Press("f12", "f9")
	s.Want("F1")
	s.Press("f12")
	s.Want("Cụm thi đua số 1\n")
	s.WantNot("F1")
	s.Press("f12")
	s.Want("F1")
	s.WantNot("■")
}

// A key that is refused under the cover, or not taken behind the slide, is noticed by her hand.
func TestARefusedKeyIsNoticedUnderTheCover(t *testing.T) {
	s := story.On(t, story.Begun(13, 12)).Press("4", "f9", "ctrl+d")
	s.Says(text.RoomRefused)
	s.WantNot("F1")
	s.Press("f12")
	s.WantNot("F12")
	s.Press("x")
	s.Says(text.RoomBehindSlide)
	s.Press("f12", "f9")
	s.Want("F1")
}

// Under the cover a paper of a sealed count shows the hall no more than that it is being marked.
func TestTheCoverTellsNothingOfASealedPaper(t *testing.T) {
	s := story.On(t,
		append(story.Ruled(func(r *meeting.Rule) { r.Sealed = true }),
			meeting.RoundOpened{ID: "r1", Title: story.Ministry}, meeting.PapersIssued{Round: "r1", Issued: 1}))
	s.Press("5", "enter", "f9")
	s.Says(text.RoomPaper, 1)
	s.Press("1", "2", "3")
	s.Want(text.RoomPaper.In(lang.Vietnamese, 1) + " ✎")
	s.WantNot("dấu", "✗", "✓")
	s.Press("enter", "enter") // in, although it has too many marks: it is asked about
	s.Press("f9")
	s.Screen()
}

// What holds the hall's eyes comes before a picture that was chosen and forgotten; another paper of the same count does not.
func TestASpeakerComesBeforeWhatWasChosen(t *testing.T) {
	s := story.On(t,
		append(story.Counting(5, 5, 3), meeting.SpeechQueued{
			NewSpeech: meeting.NewSpeech{ID: "s1", Speaker: "Thanh tra Bộ", Seconds: 300},
		}))
	s.Find("phong xem gi")
	s.Press("ky giao uoc", "enter")
	s.Says(text.RoomWouldSee, text.ScenePledge[lang.Vietnamese])
	s.Press("5", "enter", "1", "2", "enter") // a paper
	s.Says(text.RoomWouldSee, text.ScenePledge[lang.Vietnamese])
	s.Press("shift+tab", "shift+tab", "enter")
	s.Says(text.RoomWouldSee, text.SceneSpeaker[lang.Vietnamese])
	s.WantNot("■")
	s.Press("enter") // the speech has ended
	s.Says(text.RoomWouldSee, text.ScenePledge[lang.Vietnamese])
}

// F9 is kept over a start: the wall does not show the console because the program was killed.
func TestF9IsKeptOverAStart(t *testing.T) {
	s := story.On(t, story.Begun(13, 12)).Press("3", "f9")
	s.WantNot("F1")
	s.Restart()
	s.WantNot("F1")
	s.Press("f9")
	s.Want("F1")
	s.Restart()
	s.Want("F1")
}

// TestASecondCountUnderTheRoomViewBeginsAtTheFirstName: where nobody sees the paper in hand, Space marks the name that is
// expected: the first one of each new paper.
func TestASecondCountUnderTheRoomViewBeginsAtTheFirstName(t *testing.T) {
	s := story.On(t, story.SixUnits())
	s.Issue("6")
	s.Enter("12", "12", "12", "12", "12", "12")
	s.Press("ctrl+k")
	s.Fill(story.AsItIs)
	s.Press("f9", "down", "down", "space", "enter", "space", "enter")
	p := s.M().Rounds[0].Second.Papers
	s.That(len(p) == 2 && p[1].Marks[0] == tally.Agree, "the second papers are %+v", p)
}

// After a second count the room view's corner told the last paper of the first one again, also where not all came back.
func TestTheCornerIsSilentAfterASecondCount(t *testing.T) {
	for _, papers := range []int{5, 6} {
		s := story.On(t, story.SixUnits())
		s.Issue("6")
		s.Enter(slices.Repeat([]string{"12"}, papers)...)
		last := text.RoomPaperMarked.In(lang.Vietnamese, papers, 2)
		s.Press("f9")
		s.Want(last)
		s.Press("f9", "ctrl+k")
		s.Fill(story.AsItIs)
		s.Press("f9")
		for range papers {
			s.Press("1", "2", "enter")
		}
		s.Press("ctrl+k")
		s.That(s.M().Rounds[0].Second.Ended, "the second count goes on: %+v", s.M().Rounds[0].Second.Papers)
		s.WantNot(last, text.RoomPaper.In(lang.Vietnamese, papers+1))
	}
}

// A key that means nothing on the screen beneath, and a form that asks whether it is to be left, gave no sign under the cover.
func TestTheCoverTellsWhatWaitsBeneath(t *testing.T) {
	s := story.On(t, story.Begun(13, 12)).Press("f9", "ctrl+k")
	s.Says(text.RoomRefused)
	s.Press("f9", "space", "a", "f9")
	s.Says(text.RoomWriting)
	s.Press("esc")
	s.Says(text.RoomWaiting)
	s.WantNot(text.RoomWriting.In(lang.Vietnamese))
	s.Press("b")
	s.Says(text.RoomWriting)
}

// A vote whose tellers are not elected yet is not ready.
func TestAVoteWithoutTellersIsNotReady(t *testing.T) {
	s := story.On(t, story.Nominated(13, 12, 4)).Press("5")
	s.Says(text.RoundReady, 4, 2)
	bodies := story.With(story.Nominated(13, 12, 4), func(s *meeting.Setup) { s.Officers = nil })
	s = story.On(t, bodies).Press("5")
	s.WantNot(text.RoundReady.In(lang.Vietnamese, 4, 2))
	s.Says(text.RoundNotYet)
}
