package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

func TestNomination_IsNameAndEnter(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Press("tccb", "enter", "thanh tra")
	list := s.App.Controls().Dialog()
	s.Press("tab", "vpb")
	s.Assert(s.App.Controls().Dialog() == list, "the nominator has a dialog of its own")
	m := s.Press("enter", "enter").M()
	var got []string
	for _, n := range m.Elections[0].Nominees {
		got = append(got, m.NomineeName(n), n.By)
	}
	s.Assert(slices.Equal(got, []string{"Vụ Tổ chức cán bộ", "", "Thanh tra Bộ", "Văn phòng Bộ"}), "got %q", got)
}

func TestNomination_StrayEnterNominatesNobody(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Begun(5, 5))
	s.WantNoEvents(func() { s.Show(ui.NominationsScreen).Sign("+").Press("enter") })
}

func TestSpeech_StartsOnceSheConfirmsTheNameAndEndsWithOneKey(t *testing.T) {
	t.Parallel()
	for _, note := range []string{"", "Nhất trí."} {
		s := story.OpenMirrored(t, story.Begun(5, 5)).Show(ui.SpeakersScreen).Press("thanh tra", "enter")
		s.WantNoEvents(func() { s.Press("f4") })
		s.Press("enter").Type(note)
		sp := s.Press("f4").M().Speeches[0]
		s.Assert(sp.State() == meeting.SpeechOver && sp.Note == note && sp.Seconds == 0, "the speech is %+v", sp)
	}
}

func TestSpeech_InheritsLastLimit(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.SpeakersScreen).
		Press("thanh tra", "tab", "tab", "3", "enter", "tccb", "enter")
	s.Assert(s.M().Speeches[1].Seconds == 180, "the speech is %+v", s.M().Speeches[1])
}

func TestRunOff_ShowsItsReasonAndOffersOnlyItsPaper(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Tied(t)).Press("f4", "enter")
	for n := 0; s.App.Controls().Dialog() == nil && n < 4; n++ {
		s.Press("f4")
	}
	s.Press("enter").WantNot("đang ẩn")
	s.Press("f7")
	s.Assert(strings.HasSuffix(s.Backend.ExportArgs[0], "lan-2"), "it exported %q", s.Backend.ExportArgs)
}

func TestGuests_OnlyGuestNeedsNoQuestionAndRecordsNothing(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.WithSetup(story.Introducing(), func(s *meeting.Setup) { s.Guests = s.Guests[:1] }))
	s.WantNoEvents(func() { s.Press("f4").WantRoomOnTop("guest", "Phan Chí Hiếu") })
	s.Press("f4").WantRoomOnTop("item", "Báo cáo tổng kết")
}
