package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story"
)

func TestShowOfHands_MirroredHintAndErrorGiveSameExample(t *testing.T) {
	t.Parallel()
	motion := meeting.RoundOpened{ID: "m1", Question: "Mua ghế", Rule: story.HandsRule()}
	s := story.OpenMirrored(t, append(story.Begun(13, 13), motion)).Press("f4")
	s.WantStrip("như 9 3 1")
	s.Press("ctrl+s").WantRow("Chưa có kết quả", "như 9 3 1")
}
