package projector_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

const (
	guestOfHonour = "Mai Văn Tý, Thứ trưởng"
	praise        = "Văn phòng Bộ đã làm tốt."
	direction     = "Trồng thêm cây."
)

// beforeAddress returns a conference whose only guest is about to give directions.
func beforeAddress(prepared ...string) []meeting.Body {
	return story.WithSetup(append(atDirections(prepared...), storytest.ConciseStyle), func(s *meeting.Setup) {
		guest := meeting.Person{Honorific: "đồng chí", Name: "Mai Văn Tý", Office: "Thứ trưởng"}
		s.Guests = []meeting.Guest{{ID: "g", Person: guest}}
	})
}

// wantDirections fails the test unless the notice and the news item give the guest's
// directions, each once.
func wantDirections(t *testing.T, m *meeting.Meeting, directions ...string) {
	t.Helper()
	for _, documents := range [][]paper.Document{
		paper.KindNamed("conclusions").Build(m), paper.KindNamed("news").Build(m),
	} {
		storytest.WantOnceInDocument(t, documents,
			append(directions, "Ý kiến chỉ đạo của đồng chí "+guestOfHonour+":")...)
	}
}

func TestDirections_AreTypedOnceForEveryDocument(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, beforeAddress()).Show(ui.DecisionsScreen).Press("left")
	s.WantRoomOnTop("item", "Lãnh đạo cấp trên")
	s.Press("f4").WantStrip("Mai Văn Tý") // she sees whom Enter confirms
	s.Press("down", "enter", praise, "enter", direction)
	s.WaitMinutes(3)
	m := s.Press("f4").M()
	s.Assert(m.Speaking() == nil && due.Steps(m)[0].Duty != due.NoteAction, "the next step is %v", due.Steps(m)[0])
	s.Assert(len(m.Actions) == 0, "%q are tracked unasked", directionTexts(s))

	said := " phát biểu chỉ đạo: " + praise + " " + direction
	storytest.WantDocument(t, []paper.Document{paper.Minutes(m)}, "Mai Văn Tý"+said)
	storytest.WantDocument(t, paper.Reading(m), "Mai Văn Tý"+said)
	storytest.WantDocument(t, paper.KindNamed("full-record").Build(m), guestOfHonour+","+said)
	wantDirections(t, m, praise, direction)
	storytest.WantDocument(t, paper.KindNamed("conclusions").Build(m),
		"Dự và chỉ đạo Hội nghị có đồng chí "+guestOfHonour+".",
		guestOfHonour+" (để báo cáo)")
	s.Press("ctrl+d").WantRoomOnTop("text", praise, direction)
}

func TestDirections_AreFollowedUpIfChosen(t *testing.T) {
	t.Parallel()
	const reply = "Chủ trì xin tiếp thu."
	s := story.Open(t, beforeAddress()).Press("f4", "down", "enter")
	s.Press("Văn phòng Bộ trồng cây.", "enter", praise, "f4", "ctrl+e", "down", "space", "enter")
	s.Press(reply, "esc").WantMinutes(praise + " " + reply)
	m := s.M()
	wantDirections(t, m, "trồng cây", praise)
	s.Assert(!strings.Contains(storytest.MarkdownText(t, paper.KindNamed("conclusions").Build(m)[0]), reply),
		"the reply is a direction")

	storytest.TryToRecord(m, meeting.Closed{})
	bodies, err := fixture.NextMeeting(m, s.Backend.NewID)
	s.Assert(err == nil, "no next meeting: %v", err)
	carried := storytest.BuildMeeting(t, bodies).Carried()
	s.Assert(len(carried) == 1, "carried %v", carried)
	s.Assert(carried[0].Owner == "Văn phòng Bộ" && strings.HasSuffix(carried[0].By, guestOfHonour),
		"carried %+v", carried[0])
}

func TestDirections_AreRecordedWhereverSheTypes(t *testing.T) {
	t.Parallel()
	for _, keys := range [][]string{
		{},
		{"esc", story.Show(ui.SpeakersScreen)},
		{"esc", story.Show(ui.SpeakersScreen), "ctrl+n"},
		{"esc", story.Show(ui.DecisionsScreen), "left"},
	} {
		s := story.Open(t, beforeAddress()).Press("f4", "down", "enter").Press(keys...)
		s.Press("Đề nghị:", "enter", "- Một", "enter", "Hai", "f4", "ctrl+y")
		s.Assert(slices.Equal(directionTexts(s), []string{"Một", "Hai"}), "%v recorded %q", keys, directionTexts(s))
		wantDirections(t, s.M(), "Đề nghị:", "Một", "Hai")
	}
}

func TestDirections_ExcludeTextWithoutOrAfterAddress(t *testing.T) {
	t.Parallel()
	const other = "Chủ trì có lời."
	for _, keys := range [][]string{
		{other, "esc"},
		{"f4", "down", "enter", direction, "f4", other, "esc"},
		{"f4", "down", "enter", "f4", other, "esc"},
		{"f4", "f3", other, "esc"},
	} {
		s := story.Open(t, beforeAddress()).Show(ui.AgendaScreen).Press(keys...)
		s.WantMinutes(other)
		m := s.M()
		s.Assert(!slices.Contains(directionTexts(s), other), "%v made an action", keys)
		s.Assert(!strings.Contains(storytest.MarkdownText(t, paper.KindNamed("news").Build(m)[0]), other),
			"%v made a direction", keys)
		isIntroduced := strings.Contains(storytest.MarkdownText(t, paper.Minutes(m)), "phát biểu chỉ đạo:")
		s.Assert(isIntroduced == slices.Contains(keys, direction), "%v: introduced is %t", keys, isIntroduced)
	}
}

func TestDirections_KeepMarkerOfFirstPoint(t *testing.T) {
	t.Parallel()
	for _, marker := range []string{"1. ", "- "} {
		s := story.OpenMirrored(t, beforeAddress()).Press("f4", "down", "enter", marker+direction, "f4")
		news := storytest.MarkdownText(t, paper.KindNamed("news").Build(s.M())[0])
		s.Assert(strings.Contains(news, marker+direction), "%q is missing from %s", marker, news)
	}
}

func TestDirections_HalfTypedOneSurvivesRestart(t *testing.T) {
	t.Parallel()
	s := story.Open(t, beforeAddress()).Press("f4", "down", "enter", "// zqx", "enter", direction)
	s.Restart()
	s.Press("f4", "ctrl+y")
	s.Assert(slices.Equal(directionTexts(s), []string{direction}), "recorded %q", directionTexts(s))
}

func TestDirections_TypedOnesFollowPreparedOnes(t *testing.T) {
	t.Parallel()
	s := story.Open(t, beforeAddress(praise)).Press("f4", "down", "enter", "f4", "f4", direction, "f4")
	wantDirections(t, s.M(), praise, direction)
	wantDirections(t, s.Press("ctrl+y").M(), praise, direction)
	s.Assert(slices.Equal(directionTexts(s), []string{praise, direction}), "recorded %q", directionTexts(s))
}

func TestDirections_StayOutOfDocumentsIfConfidential(t *testing.T) {
	t.Parallel()
	closed := append(beforeAddress(), meeting.ConfidentialitySet{Item: story.ItemID(3), Confidential: true})
	s := story.Open(t, closed).Press("f4", "down", "enter", direction, "f4", "ctrl+y")
	m := s.M()
	s.Assert(len(m.Actions) == 1 && minutes.Directions(m) == nil, "the slide has %v", minutes.Directions(m))
	for _, d := range append(paper.KindNamed("conclusions").Build(m), paper.KindNamed("news").Build(m)...) {
		s.Assert(!strings.Contains(storytest.MarkdownText(t, d), direction), "%s has the direction", d.File)
	}
}

func TestDirections_IncludeStoredNoteOnAddress(t *testing.T) {
	t.Parallel()
	speech := meeting.NewSpeech{ID: "s", Speaker: "đồng chí " + guestOfHonour}
	wantDirections(t, storytest.BuildMeeting(t, append(beforeAddress(), meeting.SpeechQueued{NewSpeech: speech},
		meeting.SpeechBegun{Speech: "s"}, meeting.SpeechNoted{Speech: "s", Note: direction, Markup: true})), direction)
}

func TestDirections_StripSaysHowToTypeThem(t *testing.T) {
	t.Parallel()
	bodies := append(storytest.AtItemOfType(meeting.Directing, "Phát biểu chỉ đạo"), meeting.GuestAdded{
		ID: "g9", Person: meeting.Person{Name: "Đặng Văn Mẫu", Office: "Thứ trưởng Bộ Tư pháp"},
	})
	bodies = story.WithSetup(bodies, func(s *meeting.Setup) { s.Items[1].Who = "Đặng Văn Mẫu" })
	s := story.OpenMirrored(t, bodies).Press("f4", "f4", "enter")
	s.Press("end").WantStrip("Cứ gõ: mỗi ý kiến chỉ đạo một đoạn")
	s.Press("Đổi mới thi đua", "enter", "Nhân rộng điển hình", "esc").WantNot("mới thi đua", "điển hình")
	s.Press("f7", "enter", "ctrl+y", "ctrl+y") // the projector is off, and all are actions
	s.Assert(len(s.M().Actions) == 2 && s.M().Speaking() != nil, "the actions are %v", s.M().Actions)
}
