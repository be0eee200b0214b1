package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// boardWithMotions returns a board meeting whose items 2 to 4 are motions on a logo, the fees and a fence.
func boardWithMotions(t *testing.T) *storytest.Sitting {
	t.Helper()
	return storytest.PasteAgenda(t, lang.English, "board",
		"1. Welcome", "2. To approve the logo", "3. To approve the fees", "4. To approve the fence", "5. Garden")
}

// wantInNextNotice is like [storytest.WantText] for the notice of the latest meeting.
func wantInNextNotice(t *testing.T, s *story.Story, texts ...string) {
	t.Helper()
	next := storytest.LastMeeting(s)
	s.Assert(next.Phase() == meeting.Planned, "there is no next meeting")
	storytest.WantText(t, documentText(next, "programme"), texts...)
}

func TestBoard_DeferredAndInterruptedMotionsReachNextNotice(t *testing.T) {
	t.Parallel()
	s := boardWithMotions(t).Begin(1, 2).Open()
	s.Press("f5", "f5", "9 for, 3 against", "enter").Declare()
	storytest.PressNextUntil(s, "item 3")
	s.Press("f4", "f5", "f5", "deferred for two quotes", "f6", "left", "left", "enter").Want("Outcome: postponed")
	storytest.PressNextUntil(s.Declare(), "item 4")
	s.Press("f4", "f5", "f4", "f8").ChooseRow("Postpone it and close")
	wantInMinutes(s.Press("enter"), "Deferred for two quotes")

	storytest.CreateNext(s, lang.English, "")
	s.WantNot("Bring back?")
	wantInNextNotice(t, s, "approve the fees", "approve the fence", "!logo")
}

// afterUnfinishedMotion returns a board meeting that closed during the debate on a motion under its last item.
// The payloads in debate are recorded during that debate.
func afterUnfinishedMotion(t *testing.T, question string, debate ...meeting.Body) *storytest.Sitting {
	t.Helper()
	h := storytest.PasteAgenda(t, lang.English, "board", "1. Welcome", "2. Garden").Begin(1, 2)
	h.Record(meeting.RoundOpened{ID: "r1", Question: question, Rule: story.HandsRule()}).Record(debate...)
	return h.Record(meeting.MotionEnded{Round: "r1", State: meeting.NoDecision}, meeting.Closed{Draft: true})
}

func TestBringBack_AddsOnlyChosenMotion(t *testing.T) {
	h := boardWithMotions(t).Begin(1, 2)
	carried := meeting.Statement{Word: meeting.WordCarried}
	h.Record(meeting.ResultStated{ID: "r1", Question: "That the blue design be used", Statement: carried})
	h.Begin(3).Write(3, "Deferred.").Begin(4).Write(4, "Not now.").Begin(5)
	s := h.Record(meeting.Closed{Draft: true}).Open()
	storytest.CreateNext(s, lang.English, "")
	s.Want("[ ] To approve the fees", "[ ] To approve the fence")
	s.WantNot("logo")

	before := storytest.LastMeeting(s).Items
	storytest.OpenChecklistRow(s, text.PrepareLastMotion).WantNot("[ ] To approve the fees")
	wantInNextNotice(t, s, "approve the fees", "!fence")
	next := storytest.LastMeeting(s)
	isLost := func(it *meeting.Item) bool { return next.Item(it.ID) == nil }
	s.Assert(!slices.ContainsFunc(before, isLost), "an item was removed")
}

func TestBringBack_MotionToAdjournDoesNotReturnUnasked(t *testing.T) {
	s := afterUnfinishedMotion(t, "To adjourn").Open()
	storytest.CreateNext(s, lang.English, "")
	wantInNextNotice(t, s, "!To adjourn")
}

func TestBringBack_OffersMotionWhoseAmendmentWasDecided(t *testing.T) {
	amendment := meeting.RoundOpened{ID: "a1", Question: "In oak", Rule: story.HandsRule()}
	amendment.Amends, amendment.Reads = "r1", "That an oak shed be built"
	lost := meeting.ResultStated{Round: "a1", Word: meeting.WordLost}
	s := afterUnfinishedMotion(t, "That a shed be built", amendment, lost).Open()
	storytest.CreateNext(s, lang.English, "")
	s.Want("[ ] That a shed be built")
	s.WantNot("oak")
}

func TestBringBack_ListsNothingConfidential(t *testing.T) {
	h := afterUnfinishedMotion(t, "That the zqx be dismissed")
	s := h.Record(meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true}).Open()
	storytest.CreateNext(s, lang.English, "")
	s.WantNot("Bring back?", storytest.SecretMarker)
	s.Want("Copied from the last meeting")
}

func TestBringBack_WithholdsMotionThatBecomesConfidential(t *testing.T) {
	t.Parallel()
	planned := storytest.PasteAgenda(t, lang.English, "board",
		"1. Welcome", "2. To approve the zqx (again)", "3. Garden")
	planned.Begin(1, 2).Write(2, "Deferred.").Begin(3).Record(meeting.Closed{Draft: true})

	for _, h := range []*storytest.Sitting{afterUnfinishedMotion(t, "That the zqx be dismissed"), planned} {
		for _, isBroughtBack := range []bool{false, true} {
			s := h.Open()
			storytest.CreateNext(s, lang.English, "")
			s.WantRow("Bring back?", storytest.SecretMarker)
			if isBroughtBack {
				wantInNextNotice(t, storytest.OpenChecklistRow(s, text.PrepareLastMotion), storytest.SecretMarker)
			}

			hidden := meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true}
			s.Backend.Record(t, story.MeetingID, s.Clock, hidden)
			if storytest.HasMarker(documentText(s.M(), "minutes")) { // the secretary must reword a heading herself
				s.Backend.Record(t, story.MeetingID, s.Clock,
					meeting.MinutesEdited{Headings: []meeting.HeadingEdit{{Item: hidden.Item, Name: "Staff"}}})
			}

			s.Restart(func(o *tui.Options) { o.Lang, o.MeetingID = lang.English, s.MeetingIDs()[1] })
			s.Resize(120, 50)
			s.WantNot("Bring back?", storytest.SecretMarker)
			wantInNextNotice(t, s, "!"+storytest.SecretMarker)
		}
	}
}
