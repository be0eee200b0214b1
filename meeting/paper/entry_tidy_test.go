package paper

import (
	"slices"
	"testing"

	"thuky/meeting"
)

// wantTidied fails the test unless tidying would change the minutes to the given
// lines and no others.
func (h *testMeeting) wantTidied(want ...string) {
	h.t.Helper()
	var got []string
	for _, proposal := range ProposeTidying(h.m, MinutesSections(h.m)) {
		for i, line := range proposal.After {
			if line != proposal.Before[i] {
				got = append(got, line)
			}
		}
	}
	if !slices.Equal(got, want) {
		h.t.Errorf("tidying proposes %q, want %q", got, want)
	}
}

func TestProposeTidying_CapitalisesNoteAndNotTopicOfSpeech(t *testing.T) {
	for _, test := range []struct {
		language          meeting.Language
		topic, note, want string
	}{
		{meeting.Vietnam, "chuyên đề: số hóa", "cần thêm máy.", "Mai phát biểu về chuyên đề: số hóa: Cần thêm máy."},
		{
			meeting.Britain, "bins etc. and lights", "both are broken.",
			"Mai spoke on bins etc. and lights. Both are broken.",
		},
	} {
		h := newTestMeeting(t, func(s *meeting.Setup) { s.Info.Locale.Language = test.language }).callRoll()
		h.now(meeting.ItemBegun{Item: "talk"},
			meeting.SpeechQueued{NewSpeech: meeting.NewSpeech{ID: "s", Speaker: "Mai", Topic: test.topic}},
			meeting.SpeechBegun{Speech: "s"}, meeting.SpeechNoted{Speech: "s", Note: test.note, Markup: true},
			meeting.SpeechEnded{Speech: "s"})
		h.concise().wantTidied(test.want)
	}
}

func TestProposeTidying_AddsNoHonorificToQuotationHeadingOrTable(t *testing.T) {
	h := newTestMeeting(t).callRoll().now(meeting.ItemBegun{Item: "talk"})
	h.write(meeting.ItemSection("talk"), "# Tổ gồm Lê A", "> Tổ gồm Lê A; Lê B.", "| Tổ gồm Lê A | 2 |", "Tổ gồm Lê A.")
	h.wantTidied("Tổ gồm bà Lê A.")
}

func TestProposeTidying_DoesNotGuessBetweenNamesakes(t *testing.T) {
	for bare := range 2 {
		h := newTestMeeting(t, func(s *meeting.Setup) {
			s.Units[1].Representative.Name, s.Units[bare].Representative.Honorific = "Lê A", ""
		}).callRoll().now(meeting.ItemBegun{Item: "talk"})
		h.write(meeting.ItemSection("talk"), "Lê A trình bày.").wantTidied()
	}
}
