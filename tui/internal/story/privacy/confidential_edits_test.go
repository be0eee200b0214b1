package privacy_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// meetingAfter returns the state after the events start and more.
func meetingAfter(t *testing.T, start []meeting.Body, more ...meeting.Body) *meeting.Meeting {
	t.Helper()
	backend := story.NewBackend()
	backend.AddMeetings(t, &story.Clock{}, slices.Concat(start, more)...)
	return backend.Replay(t, story.MeetingID)
}

func rewording(key meeting.EntryKey, was []string, lines ...string) meeting.MinutesEdited {
	wording := meeting.EntryWording{Lines: lines, Was: was}
	return meeting.MinutesEdited{Entries: []meeting.EntryEdit{{Key: key, EntryWording: wording}}}
}

func moveToItem(item int, key meeting.EntryKey) meeting.MinutesEdited {
	order := meeting.SectionOrder{Section: meeting.ItemSection(story.ItemID(item)), Keys: []meeting.EntryKey{key}}
	return meeting.MinutesEdited{Orders: []meeting.SectionOrder{order}}
}

func wantNoMarkerInJSON(t *testing.T, m *meeting.Meeting) {
	t.Helper()
	if data := fmt.Sprint(export.DataOf(m)); storytest.HasMarker(data) {
		t.Errorf("the JSON export has the marker: %s", data)
	}
}

func TestClosedSession_RewordedSummaryKeepsNoSecret(t *testing.T) {
	const key = "other/not-reached"
	secret := meeting.ItemInserted{ID: "s", Name: "zqx", Type: meeting.Other, Before: "sub"}
	events := append(storytest.AfterClosedSession(), secret, meeting.Closed{Draft: true})
	_, e := minutes.FindEntry(paper.MinutesSections(meetingAfter(t, events)), key)
	for line, printed := range map[string]bool{"Hoãn lại: zqx": false, "Hoãn lại: thảo luận": true} {
		m := meetingAfter(t, events, rewording(key, e.GeneratedLines, line))
		if got := strings.Contains(fmt.Sprint(paper.Minutes(m)), line); got != printed {
			t.Errorf("the minutes have %q: %t", line, got)
		}
		wantNoMarkerInJSON(t, m)
	}
}

func TestClosedSession_RefusesToPublishLinesUnderHeading(t *testing.T) {
	heading := meeting.HeadingKey(meeting.ItemSection(story.ItemID(2)))
	m := meetingAfter(t, story.Created(5), storytest.SecondItemHidden, rewording(heading, nil, "Staff", "zqx"))
	for b, want := range map[meeting.Body]error{
		meeting.Undone{Seq: 2}:                     meeting.ErrUndoPublishes,
		meeting.ItemRemoved{Item: story.ItemID(2)}: meeting.ErrConfidential,
	} {
		if err := m.Check(b, m.Head().At); !errors.Is(err, want) {
			t.Errorf("%T: got %v, want %v", b, err, want)
		}
	}
}

func TestClosedSession_UndoRefusesToPublishRewording(t *testing.T) {
	events := append(story.Begun(5, 5), meeting.ItemBegun{Item: story.ItemID(2)},
		meeting.DecisionMade{ID: "d1", Text: "Mua bàn"}, storytest.SecondItemHidden)
	m := meetingAfter(t, events, rewording(meeting.DecisionKey("d1"), nil, "zqx"))
	undo := meeting.Undone{Seq: uint64(len(events))}
	if err := m.Check(undo, m.Head().At); !errors.Is(err, meeting.ErrUndoPublishes) {
		t.Errorf("got %v", err)
	}
}

func TestClosedSession_RewordingOfUndoneFactIsNotExported(t *testing.T) {
	wantNoMarkerInJSON(t, meetingAfter(t, story.Begun(5, 5), storytest.SecondItemHidden,
		meeting.ItemBegun{Item: story.ItemID(2)},
		meeting.DecisionMade{ID: "d1", Text: "zqx"}, rewording(meeting.DecisionKey("d1"), nil, "zqx again"),
		meeting.Undone{Seq: 6}, meeting.Undone{Seq: 5}, meeting.Undone{Seq: 4}))
}

func TestClosedSession_MovedNoteIsConfidential(t *testing.T) {
	m := meetingAfter(t, story.Created(5), meeting.ItemNoted{Item: story.ItemID(3), Note: "zqx"},
		storytest.SecondItemHidden,
		moveToItem(2, meeting.NoteKey(story.ItemID(3))))
	if note := m.Public().Item(story.ItemID(3)).Note; note != "" {
		t.Errorf("the public item has the note %q", note)
	}
	for _, b := range []meeting.Body{meeting.Undone{Seq: 3}, meeting.ItemRemoved{Item: story.ItemID(2)}} {
		if m.Check(b, m.Head().At) == nil {
			t.Errorf("%T is allowed", b)
		}
	}
}

func TestClosedSession_MovedConclusionIsConfidential(t *testing.T) {
	wantNoMarkerInJSON(t, meetingAfter(t, story.Begun(5, 5), meeting.DecisionMade{ID: "d1", Text: "zqx"},
		storytest.SecondItemHidden, moveToItem(2, meeting.DecisionListEntryKey("d1"))))
}

// A motion that approves minutes is usually reported under the item for that.
func TestClosedSession_MotionStaysUnderItsItem(t *testing.T) {
	m := meetingAfter(t, story.Begun(5, 5), storytest.SecondItemHidden, meeting.ItemBegun{Item: story.ItemID(2)},
		meeting.RoundOpened{
			ID: "r1", Question: "zqx", Rule: story.HandsRule(), About: meeting.OwnMinutes,
		},
		meeting.MotionLeft{Round: "r1", State: meeting.PutOff}, meeting.ItemBegun{Item: story.ItemID(5)})
	if item := m.VotedUnder(m.Round("r1")); item != story.ItemID(2) {
		t.Errorf("the editor shows the motion under %s, where typing would publish it", item)
	}
}

func TestClosedSession_AsksBeforeMovingActionOutOfConclusions(t *testing.T) {
	general := meeting.SectionOrder{Section: meeting.ConclusionsSection, Keys: []meeting.EntryKey{"action/a1"}}
	s := story.OpenIn(t, lang.English,
		append(storytest.AfterClosedSession(), meeting.MinutesEdited{Orders: []meeting.SectionOrder{general}}))
	s.Press("space", "ctrl+f", "zqx gửi", "esc", "ctrl+e", "Move to", "enter", "Thảo luận", "enter")
	s.Want(text.PublishAsk[lang.English])
}
