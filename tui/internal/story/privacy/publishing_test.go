package privacy_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func hasPublicMarker(s *story.Story) bool {
	return storytest.HasMarker(fmt.Sprint(paper.Minutes(s.M())))
}

func TestPublishing_AsksFirstOrStopsUndo(t *testing.T) {
	t.Parallel()
	hidden := meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true}
	lifted := meeting.ConfidentialitySet{Item: story.ItemID(4)}
	secret := rewording(meeting.TypedTextKey("t1"), nil, "zqx owes money")
	for name, c := range map[string]struct {
		events  []meeting.Body
		publish func(*story.Story)
	}{
		"undo": {append(storytest.ClosedSessionEvents(), hidden), func(s *story.Story) { s.Press("ctrl+z") }},
		"redo": {
			append(storytest.ClosedSessionEvents(), hidden, lifted), func(s *story.Story) {
				s.Press("ctrl+z", "ctrl+y")
			},
		},
		"lifting": {append(storytest.ClosedSessionEvents(), hidden), func(s *story.Story) { s.Find("public again") }},
		"undoing an indent": {
			append(story.Begun(5, 5), hidden,
				meeting.ItemInserted{ID: "x", Name: "zqx", Type: meeting.Other, Before: "i5"},
				meeting.ItemBegun{Item: "x"}),
			func(s *story.Story) { s.Press("ctrl+right", "ctrl+z") },
		},
		"undoing a move in the editor": {
			append(story.Begun(5, 5), hidden, meeting.ItemBegun{Item: story.ItemID(3)}),
			func(s *story.Story) { s.Press("zqx", "ctrl+down", "esc", "ctrl+z") },
		},
		"deleting a heading": {
			append(storytest.AfterClosedSession(),
				rewording(meeting.HeadingKey(meeting.ItemSection(story.ItemID(4))), nil, "Staff", "zqx owes money")),
			func(s *story.Story) { s.Press("space", "ctrl+f", "zqx owes", "esc", "home", "backspace") },
		},
		"cutting and pasting": {
			append(storytest.AfterClosedSession(), secret),
			func(s *story.Story) {
				s.Press("space", "Chung", "ctrl+f", "zqx owes", "esc", "home")
				s.Press("shift+right", "shift+right", "shift+right")
				s.Press("ctrl+x", "ctrl+f", "Chung", "esc", "ctrl+v")
			},
		},
		"inserting a file": {
			append(storytest.AfterClosedSession(), secret),
			func(s *story.Story) {
				s.Backend.Reports = map[string]string{"notes.md": "zqx owes money"}
				s.Press("Report:", "ctrl+o", "enter")
			},
		},
		"repeating a line in a motion": {
			append(storytest.AfterClosedSession(), secret),
			func(s *story.Story) { s.Press("f5", "To note that zqx owes money", "f5", "f4") },
		},
		"restoring from the history": {
			append(storytest.AfterClosedSession(), secret, rewording(meeting.TypedTextKey("t1"), nil, "Noted"),
				moveToItem(5, meeting.TypedTextKey("t1"))),
			func(s *story.Story) { s.Press("f3", "down", "down", "enter", "enter") },
		},
	} {
		t.Run(name, func(t *testing.T) {
			if strings.HasPrefix(name, "undo") || name == "redo" {
				s := story.OpenIn(t, lang.English, c.events)
				c.publish(s)
				s.Want("never publish")
				s.Assert(!hasPublicMarker(s.Press("ctrl+y", "esc", "esc")), "the text is public")
				return
			}
			for answer, published := range map[string]bool{"esc": false, "ctrl+y": true} {
				s := story.OpenIn(t, lang.English, c.events)
				c.publish(s)
				s.Want("public?")
				s.Assert(!hasPublicMarker(s), "the text is public before the answer")
				s.Press(answer, "esc", "esc")
				s.Assert(hasPublicMarker(s) == published, "wrong minutes after %s", answer)
			}
		})
	}
}

func TestPublishing_DoesNotAskAboutOrdinaryWork(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, append(storytest.ClosedSessionEvents(),
		meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true}))
	for key := range strings.FieldsSeq("zqx enter more backspace ctrl+z ctrl+y esc f5 zqx f5 f4 ctrl+z ctrl+y") {
		s.Press(key).WantNot("public?")
	}
	s.Assert(len(s.M().Rounds) == 2 && !hasPublicMarker(s), "there are %d votes", len(s.M().Rounds))
}

func TestPublishing_StripShowsQuestionWithoutSecret(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, storytest.AfterClosedSession())
	storytest.PressWatched(s, "1 end up ctrl+left")
	s.WantStrip(text.PublishAsk[lang.Vietnamese], "Ctrl+Y "+name.Capitalise(text.ConfidentialEndYes[lang.Vietnamese]))
}

func TestMenu_UndoAndRedoFollowCommandThatTheyQuote(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Begun(5, 5))
	closeSession := func() {
		s.Find("closed session")
		s.Want(text.GroundLabel[lang.English], "Reported outcome")
		s.Press("Staffing", "f4")
	}
	closeSession()
	s.Press("down")
	closeSession()
	s.Press("ctrl+z", "ctrl+y")
	closeSession()
	for _, it := range s.M().Items[:2] {
		s.Assert(s.M().OutermostConfidentialItem(it.ID) != nil, "%q is public", it.Name)
	}
	s.Find("undo")
	s.Assert(s.M().OutermostConfidentialItem(s.M().Items[1].ID) == nil, "the menu has not found Undo")
}
