package storytest

import (
	"fmt"
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story"
)

// TryToRecord applies each event to m if the rules allow it. It happens with the last
// event of m.
func TryToRecord(m *meeting.Meeting, bodies ...meeting.Body) {
	for _, b := range bodies {
		if step, err := m.Validate(b, m.Head().At, m.Head().At, meeting.SecretarySeat); err == nil {
			_ = m.ApplyValidated(step) // nothing has been applied since NextStep
		}
	}
}

// ReportItem is the section of the item that is running in AtReport.
var ReportItem = meeting.ItemSection(story.ItemID(2))

// AtReport returns the events of a conference of five whose second item, the
// report, is running.
func AtReport() []meeting.Body {
	return append(story.Begun(5, 5), meeting.ItemBegun{Item: story.ItemID(2)})
}

// ReportByHead returns a conference whose chair is this year's head, and whose
// report is running.
func ReportByHead() []meeting.Body {
	head := meeting.Person{Honorific: "ông", Name: "Nguyễn Văn Giáp", Office: "Vụ trưởng"}
	bodies := story.WithSetup(AtReport(), func(s *meeting.Setup) { s.Officers[0].Person = head })
	return slices.Insert(bodies, 1,
		meeting.Body(meeting.ClusterHeadsNamed{Head: head}))
}

// ConciseStyle changes the style of the minutes to concise.
var ConciseStyle = meeting.MinutesStyleSet{Style: meeting.ConciseMinutes}

// AtItemOfType returns a conference whose next agenda item has the given type and
// name, and which has no officers.
func AtItemOfType(itemType meeting.ItemType, name string) []meeting.Body {
	return story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Items[1].Type, s.Items[1].Name, s.Officers = itemType, name, nil
	})
}

// CarriedActions returns the event that carries over an action for each text.
func CarriedActions(texts ...string) (b meeting.FollowUpsCarried) {
	for i, words := range texts {
		action := meeting.NewAction{ID: meeting.ID(fmt.Sprint("a", i)), Text: words, Owner: "Priya Nair"}
		b.FollowUps = append(b.FollowUps, meeting.CarriedFollowUp{NewAction: action, Origin: "the May meeting"})
	}
	return b
}

// BuildMeeting returns the meeting that results from bodies.
func BuildMeeting(tb testing.TB, bodies []meeting.Body) *meeting.Meeting {
	tb.Helper()
	events, err := meeting.Begin(bodies, story.StartTime, meeting.SecretarySeat)
	if err != nil {
		tb.Fatal(err)
	}
	m, err := meeting.Fold(events)
	if err != nil {
		tb.Fatal(err)
	}
	return m
}

// TypedText returns an edit that sets the lines of the text "t1" under an item.
func TypedText(item meeting.ID, lines ...string) meeting.MinutesEdited {
	key := meeting.TypedTextKey("t1")
	return meeting.MinutesEdited{
		Entries: []meeting.EntryEdit{{Key: key, Lines: lines}},
		Orders:  []meeting.SectionOrder{{Section: meeting.ItemSection(item), Keys: []meeting.EntryKey{key}}},
	}
}

// AtThirdItem returns bodies followed by the start of the second and third item.
func AtThirdItem(bodies []meeting.Body) []meeting.Body {
	return append(bodies, meeting.ItemBegun{Item: story.ItemID(2)}, meeting.ItemBegun{Item: story.ItemID(3)})
}

// AsWriteUp returns the events of a meeting that is written up afterwards.
func AsWriteUp(bodies []meeting.Body) []meeting.Body {
	start := meeting.EventToMarkEnteredAfterMeeting(bodies[0].(meeting.Created).Info)
	return slices.Insert(slices.Clone(bodies), 1, meeting.Body(start))
}

// ConciseFromStart gives a new meeting concise minutes.
var ConciseFromStart = meeting.MinutesStyleSet{Style: meeting.ConciseMinutes, Initial: true}
