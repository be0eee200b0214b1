package privacy_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestMirroredMessage_IsHiddenOnceItsWordsBecomeConfidential(t *testing.T) {
	t.Parallel()
	const words = "Thay mái nhà kho"
	s := story.OpenMirrored(t, storytest.AfterClosedSession())
	s.Send(ui.Notify{Text: words})
	s.Want(words)

	s.Send(ui.RecordOf(meeting.ItemNoted{Item: story.ItemID(4), Note: words}))
	s.Send(ui.Notify{Text: "Ghế mới"})
	s.Want("Ghế mới") // other messages still appear
	s.Send(ui.Notify{Text: words})
	s.WantNot(words)
}
