package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestHeads_NeedChoiceIfHeadingDoesNotSayHow(t *testing.T) {
	t.Parallel()
	h := clusterAt(t, "Dự kiến Cụm trưởng, Cụm phó năm sau")
	for key, want := range map[string]string{"left": "nghe công bố", "right": "!công bố"} {
		s := inVietnamese(h.Copy().Open()).Choose(text.HeadsAnnounce).Press("Vụ Mưa", "enter", "Cục Nắng")
		s.WantRow("Hình thức", "chưa chọn")
		s.WantNoEvents(func() { s.Press("f4").WantText(text.HeadsHowMissing) })
		s.Assert(!strings.Contains(s.LineWith("Chưa chọn hình thức"), "←"), "the refusal names a key of another layout")

		s.Press(key, "f4")
		if key == "right" {
			s.Press("enter") // an agreement is declared
		}
		storytest.WantText(t, textOf(s.M(), "minutes"), "Vụ Mưa làm Cụm trưởng", want)
		s.Choose(text.HeadsAnnounce).WantNot("chưa chọn")
	}
}

func TestHeads_NeedNoChoiceIfHeadingOrPreparationSaysHow(t *testing.T) {
	t.Parallel()
	for heading, isAgreed := range map[string]bool{
		"Công bố Cụm trưởng năm sau": false, "Bầu Cụm trưởng năm sau": true, "Giới thiệu Cụm trưởng năm sau": true,
	} {
		s := inVietnamese(clusterAt(t, heading).Open()).Choose(text.HeadsAnnounce).Press("Vụ Mưa", "f4")
		if isAgreed {
			s.Press("enter") // an agreement is declared
		}
		got := s.M().Heads
		s.Assert(got != nil && got.Agreed == isAgreed, "under %q the heads are %v", heading, got)
	}

	heads := &meeting.Heads{Year: 2021, Head: meeting.Person{Name: "Vụ Mưa"}}
	h := clusterAt(t, "Dự kiến Cụm trưởng").Record(meeting.CeremonyPrepared{Heads: heads})
	inVietnamese(h.Open()).Choose(text.HeadsAnnounce).Press("down", "enter").WantRow("Hình thức", "công bố")
}
