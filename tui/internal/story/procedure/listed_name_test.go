package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// surnamedOng returns a conference at which a member is represented by a man whose surname is Ông.
// He presents the second item.
func surnamedOng() []meeting.Body {
	return story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Units[3].Representative = meeting.Person{Honorific: "đồng chí", Name: "Ông Văn Bốn", Office: "Vụ trưởng"}
		s.Items[1].Who = "Ông Văn Bốn"
	})
}

func TestListedName_KeepsSurnameThatLooksLikeHonorific(t *testing.T) {
	for _, command := range []*text.Command{text.HeadsAnnounce, text.OfficerAdd} {
		s := story.Open(t, surnamedOng()).Choose(command)
		s.Press("Ông Văn Bốn", "f4")
		if command == text.HeadsAnnounce {
			s.Press("left", "f4") // they were announced
		}
		minutes := storytest.MinutesAsMarkdown(t, s.M())
		s.Assert(s.App.Controls().Dialog() == nil, "the form is still open")
		s.Assert(strings.Count(minutes, "Văn Bốn") == strings.Count(minutes, "Ông Văn Bốn"), "%s", minutes)
		s.Assert(strings.Contains(storytest.RecordText(s), `"name":"Ông Văn Bốn","office":"Vụ trưởng Thanh tra Bộ"`),
			"he was not recorded: %s", storytest.RecordText(s))
	}
}

func TestListedName_SlideNamesPresenterInFull(t *testing.T) {
	m := storytest.BuildMeeting(t, append(surnamedOng(), meeting.ItemBegun{Item: story.ItemID(2)}))
	slide := roomview.Describe(lang.Vietnamese, roomview.State{M: m}).String()
	if !strings.Contains(slide, "chí Ông Văn Bốn") {
		t.Errorf("the slide is %s", slide)
	}
}
