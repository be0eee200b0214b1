package privacy_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func itemBegun(n int) meeting.Body { return meeting.ItemBegun{Item: story.ItemID(n)} }

// withDirections returns a committee whose fourth item is for a leader's directions.
func withDirections() []meeting.Body {
	return story.WithSetup(story.Committee(5), func(s *meeting.Setup) { s.Items[3].Type = meeting.Directing })
}

// restartAfter records the events as another device would, and restarts the program without its dialog.
func restartAfter(s *story.Story, events ...meeting.Body) *story.Story {
	s.T.Helper()
	s.Backend.Record(s.T, story.MeetingID, s.Clock, events...)
	storytest.ForgetDialogs(s).Restart(func(o *tui.Options) { o.Lang = lang.English })
	return s
}

func TestActionDraft_OfClosedSessionStaysOutOfPublicMinutes(t *testing.T) {
	events := append(story.Committee(5), itemBegun(2), storytest.SecondItemHidden)
	s := story.OpenMirrored(t, events, func(o *tui.Options) { o.Lang = lang.English })
	s.Choose(text.ActionAdd).Type("zqx dismiss the boatman")
	s.Find("start item 3")
	s.Assert(!s.Press("ctrl+y").M().InClosedSession(), "the closed session goes on")

	s.Choose(text.ActionAdd).Press("Rex to buy paint", "f4")
	storytest.WantText(t, storytest.MinutesAsMarkdown(t, s.M()), "Rex to buy paint", "!zqx")
}

func TestDraft_ReturnsOnlyToItsItem(t *testing.T) {
	for name, open := range map[string]func(*story.Story) *story.Story{
		"motion":         func(s *story.Story) *story.Story { return s.Choose(text.MotionOpen) },
		"action":         func(s *story.Story) *story.Story { return s.Choose(text.ActionAdd) },
		"action in text": func(s *story.Story) *story.Story { return s.Press("Noted.", "enter", "ctrl+d") },
		"directions":     func(s *story.Story) *story.Story { return s.Choose(text.DirectionsPrepare) },
	} {
		t.Run(name, func(t *testing.T) {
			s := story.OpenIn(t, lang.English, append(withDirections(), itemBegun(2), storytest.SecondItemHidden))
			open(s).Type("zqx")

			open(restartAfter(s, itemBegun(3)).Press("esc").Show(ui.AgendaScreen).SelectItem(2)).WantNot("zqx")
			open(restartAfter(s, itemBegun(2)).Press("esc").Show(ui.AgendaScreen).SelectItem(1)).Want("zqx")
		})
	}
}

func TestActionDraft_OfEarlierVersionOpensWhereItCannotLeak(t *testing.T) {
	for name, c := range map[string]struct {
		events []meeting.Body
		want   string
	}{
		"no closed session":    {nil, "zqx dismiss the boatman"},
		"in closed session":    {[]meeting.Body{storytest.SecondItemHidden}, "zqx dismiss the boatman"},
		"after closed session": {[]meeting.Body{storytest.SecondItemHidden, itemBegun(3)}, "!zqx"},
	} {
		t.Run(name, func(t *testing.T) {
			s := storytest.InCommittee(t, itemBegun(2))
			storytest.LoadDrafts(s, "drafts-without-an-item.json")
			storytest.WantText(t, restartAfter(s, c.events...).Press("Noted.", "enter", "ctrl+d").Screen(), c.want)
		})
	}
}

func TestDraft_UnderItemOpensAsStored(t *testing.T) {
	s := story.OpenIn(t, lang.English, append(withDirections(), itemBegun(2)))
	storytest.LoadDrafts(s, "drafts-under-an-item.json")

	restartAfter(s).Choose(text.ActionAdd).Want("zqx dismiss the boatman")
	restartAfter(s).Choose(text.DirectionsPrepare).Want("zqx change the locks")
}

func TestDirectionsDraft_FromBeforeMeetingReturnsDuringIt(t *testing.T) {
	planned := story.WithSetup(story.Committee(5)[:1], func(s *meeting.Setup) { s.Items[3].Type = meeting.Directing })
	s := story.OpenIn(t, lang.English, planned)
	s.Choose(text.DirectionsPrepare).Type("zqx")

	restartAfter(s, itemBegun(1)).Choose(text.DirectionsPrepare).Want("zqx")
}
