package privacy_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/search"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// signedAfterClosedSession returns a story in which minutes with a closed session have just been signed.
func signedAfterClosedSession(t *testing.T) *story.Story {
	t.Helper()
	s := story.Open(t, append(storytest.AfterClosedSession(), meeting.Closed{Draft: true})).Press("f8", "ctrl+y")
	_, stored := s.M().SignedText()
	s.Assert(stored, "signing stored no text")
	return s
}

func TestSignedText_KeepsClosedSessionApart(t *testing.T) {
	s := signedAfterClosedSession(t)
	m := s.M()
	text, _ := m.SignedText()
	s.Assert(storytest.HasMarker(strings.Join(text.Confidential, "")), "the closed session was not stored")
	s.Assert(storytest.HasMarker(fmt.Sprint(paper.ConfidentialDocuments(m)[0])), "the closed session is not printed")

	publicText, _ := m.Public().SignedText()
	next, err := fixture.NextMeeting(m, s.Backend.NewID)
	s.Assert(err == nil, "no next meeting: %v", err)
	public := map[string]any{
		"stored text": text.Public, "public view": publicText, "search": search.Findings(m.Public()), "next meeting": next,
		"sections": fmt.Sprint(paper.MinutesSections(m.Public())),
	}
	kinds := strings.Fields("minutes extract reading full-record")
	paths, _, err := export.Office{}.Meeting(m, t.TempDir(), kinds, []string{"md", "html", "json"}, nil)
	s.Assert(err == nil && len(paths) > len(kinds), "the export wrote %q: %v", paths, err)
	for _, path := range paths {
		content, err := os.ReadFile(path)
		s.Assert(err == nil, "%v", err)
		public[path] = string(content)
	}
	for where, content := range public {
		s.Assert(!storytest.HasMarker(fmt.Sprint(content)), "%s has confidential text", where)
	}
}

func TestSignedText_StaysOffMirroredScreen(t *testing.T) {
	var bodies []meeting.Body
	for _, step := range signedAfterClosedSession(t).M().Trail() {
		bodies = append(bodies, step.Body)
	}
	storytest.PressWatched(story.OpenMirrored(t, bodies), "7 end home 1 end up up f3 down down up up esc f9 down f9")
}

func TestSignedText_IsOneStepOfHistory(t *testing.T) {
	s := signedAfterClosedSession(t)
	s.Press("f3").Want("iên bản đã ký")
	s.WantNot("lời văn đã ký", `"type"`)
	s.Press("esc", "ctrl+z", "enter")
	_, stored := s.M().SignedText()
	s.Assert(s.M().Finishing() && !stored, "one undo left a part of the signing")

	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.DecisionMade{ID: "d4", Text: "Mua tủ"})
	s.Restart()
	s.Press("f8", "ctrl+y")
	text, _ := s.M().SignedText()
	s.Assert(strings.Contains(strings.Join(text.Public, ""), "Mua tủ"), "the second signing has the first text")
}

func TestSignedText_HasNoPrivateNote(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("Mua ghế", "enter", "// zqx riêng", "enter", "esc")
	s.Press("f8", "enter", "f8", "ctrl+y")
	text, _ := s.M().SignedText()
	stored := fmt.Sprint(text)
	s.Assert(strings.Contains(stored, "Mua ghế") && !storytest.HasMarker(stored), "signing stored %s", stored)
}

func TestSignedText_IsShownOnMinutesScreen(t *testing.T) {
	s := story.Open(t, append(story.Begun(5, 5), meeting.Closed{Draft: true}))
	signing := paper.Sign(s.M())
	part := signing[1].(meeting.SignedTextStored)
	part.Text = []string{`[{"type":"minutes","body":[{"type":"paragraph","runs":[{"text":"Lời văn năm xưa"}]}]}]`}
	s.Backend.Record(t, story.MeetingID, s.Clock, signing[0], part)
	s.Restart()
	s.GoTo(ui.MinutesScreen).Want("Lời văn năm xưa")
}
