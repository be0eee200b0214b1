package papertest_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/minutes"
)

func TestProposeTidying_CapitalisesNoteAndNotTopicOfSpeech(t *testing.T) {
	for _, test := range []struct {
		language          meeting.Language
		topic, note, want string
	}{
		{meeting.Vietnam, "chuyên đề: số hóa", "cần thêm máy.", "Mai phát biểu về “chuyên đề: số hóa”: Cần thêm máy."},
		{
			meeting.Britain, "bins etc. and lights", "both are broken.",
			"Mai spoke on “bins etc. and lights”. Both are broken.",
		},
	} {
		h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Info.Locale.Language = test.language }).CallRoll()
		h.Now(meeting.ItemBegun{Item: "talk"},
			meeting.SpeechQueued{ID: "s", Speaker: "Mai", Topic: test.topic},
			meeting.SpeechBegun{Speech: "s"}, meeting.SpeechNoted{Speech: "s", Note: test.note, Markup: true},
			meeting.SpeechEnded{Speech: "s"})
		h.Concise().WantTidied(test.want)
	}
}

func TestProposeTidying_AddsNoHonorificToQuotationHeadingOrTable(t *testing.T) {
	h := papertest.NewMeeting(t).CallRoll().Now(meeting.ItemBegun{Item: "talk"})
	h.Write(meeting.ItemSection("talk"), "# Tổ gồm Lê A", "> Tổ gồm Lê A; Lê B.", "| Tổ gồm Lê A | 2 |", "Tổ gồm Lê A.")
	h.WantTidied("Tổ gồm bà Lê A.")
}

func TestProposeTidying_DoesNotGuessBetweenNamesakes(t *testing.T) {
	for bare := range 2 {
		h := papertest.NewMeeting(t, func(s *meeting.Setup) {
			s.Units[1].Representative.Name, s.Units[bare].Representative.Honorific = "Lê A", ""
		}).CallRoll().Now(meeting.ItemBegun{Item: "talk"})
		h.Write(meeting.ItemSection("talk"), "Lê A trình bày.").WantTidied()
	}
}

func TestProposeCapitals_ChangesNothingElse(t *testing.T) {
	h := papertest.NewMeeting(t).CallRoll().Now(meeting.ItemBegun{Item: "talk"})
	h.Write(meeting.ItemSection("talk"), "tổ gồm Lê A", "- tồn tại:", "- thiếu máy ; thiếu kho;", "- ít người")
	want := []string{"Tổ gồm Lê A.", "- Tồn tại:", "- Thiếu máy ; thiếu kho;", "- Ít người."}
	got := minutes.ProposeCapitals(h.M, paper.MinutesSections(h.M))
	if len(got) != 1 || !slices.Equal(got[0].After, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
