package storytest

import (
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// KeepAgenda leaves the next meeting's agenda box empty, accepts the preview, and types start in the
// form, which stays open. An empty start stands for the agreed date, or else the usual one.
func KeepAgenda(s *story.Story, start string) *story.Story {
	s.T.Helper()
	s.Press("f4", "f4")
	form := dialog.FormIn(s.App.Controls().Dialog())
	s.Assert(form != nil, "the details are not asked for")
	_, field := form.Focused()
	s.Assert(field.Label[0] == s.App.Controls().Frame().T(text.NewStart), "the form starts at %q", field.Label)

	if start == "" && field.Value != "" {
		return s
	}
	if start == "" {
		start = usualNextDate(s)
	}
	return s.Press("ctrl+u", start)
}

// usualNextDate returns the date that follows from the frequency of the last meeting that was held.
func usualNextDate(s *story.Story) string {
	var latest time.Time
	date := ""
	for _, id := range s.MeetingIDs() {
		if m := s.Backend.Replay(s.T, id); m.Phase() != meeting.Planned && m.Info.Start.After(latest) {
			next := meeting.Inheritance{Last: m}.NextDetails()
			latest, date = m.Info.Start, next.Start.In(next.Locale.Zone()).Format(time.DateOnly)
		}
	}
	return date
}

// EventsToTakeAgenda marks everybody present in the planned meeting m, and takes every item with its
// motion and elections. It returns the event payloads that it has recorded in m.
func EventsToTakeAgenda(m *meeting.Meeting) (bodies []meeting.Body) {
	prepared := len(m.Trail())
	for _, u := range m.Units {
		TryToRecord(m, meeting.UnitsMarked{Units: []meeting.ID{u.ID}, Status: meeting.Present})
	}

	for _, it := range m.Items {
		if !m.IsWaiting(it) {
			continue
		}
		TryToRecord(m, meeting.ItemBegun{Item: it.ID})
		if words := m.Proposed(it); words != "" {
			TryToRecord(m, meeting.RoundOpened{ID: it.ID + "-vote", Question: words, Rule: new(m.LikelyMotionRule())})
			CountAndDeclare(m, m.Round(it.ID+"-vote"))
		}
		for _, row := range m.BusinessUnder(it) {
			if e := m.Election(row.Election); e != nil && row.Type == meeting.Balloting {
				HoldElection(m, e)
			}
		}
	}

	for _, step := range m.Trail()[prepared:] {
		bodies = append(bodies, step.Body)
	}
	return bodies
}

// WantFinalDocuments checks that the documents of m to sign and to send have each of wanted
// somewhere, and none of unwanted. It logs their text.
func WantFinalDocuments(t *testing.T, m *meeting.Meeting, wanted []string, unwanted ...string) {
	t.Helper()
	names, printed := append(paper.SetToSign.Documents(m), paper.SetToSend.Documents(m)...), ""
	for _, kind := range paper.Kinds() {
		if slices.Contains(names, kind.Name) {
			for _, d := range kind.Build(m) {
				printed += export.Text(d) + "\n"
			}
		}
	}

	t.Log(printed)
	for i, words := range slices.Concat(wanted, unwanted) {
		if want := i < len(wanted); strings.Contains(Normalise(printed), words) != want {
			t.Errorf("whether the documents have %q is not %t", words, want)
		}
	}
}
