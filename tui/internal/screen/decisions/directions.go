package decisions

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// awaitsDirections reports whether whatever the secretary types now becomes a direction.
func awaitsDirections(c *ui.Context) bool {
	return c.Device == "" && !c.IsPast && c.Meeting.AwaitsDirections(c.Meeting.RunningItem())
}

// PreparedDirectionsForm returns a form that records each prepared direction as an action. The
// user can first correct them to what was said. Tab takes the last line to the form with every detail.
func PreparedDirectionsForm(c *ui.Context) dialog.Dialog {
	field := directionsField(c)
	field.Hint, field.Writing, field.MustBeRead = c.T(text.DirectionsTabHint), true, true
	save := func(typed string) (request.Request, error) {
		bodies := directionPayloads(c, splitDirections(typed))
		_, _, err := c.Meeting.ValidateAll(bodies, c.Clock(), meeting.SecretarySeat)
		return ui.Record{Bodies: bodies}, err
	}
	addDetails := func(typed string) request.Request {
		earlier, last := splitDirections(typed), ""
		if n := len(earlier); n > 0 {
			earlier, last = earlier[:n-1], earlier[n-1]
		}
		open := ui.WithContext(func(c *ui.Context) request.Request {
			return ui.OpenDialog{Dialog: actionForm(c, last, Place{})}
		})
		return ui.Record{Bodies: directionPayloads(c, earlier), Then: open}
	}
	form := c.FieldForm(c.T(text.ActionsSection), field, save)
	if hasAudience(c) {
		form.WithSaveKey(dialog.Key{Name: showKey, Description: text.DirectionsRecordAndShow}, thenShowDirections)
	}
	draftKey := c.DraftKey(ui.DirectionsDraft)
	return form.WithHandover("tab", ui.FromField(addDetails)).WithDraft(draftKey, c.Draft(draftKey)).Required()
}

// showKey is the key that shows the recorded directions to the audience.
const showKey = "ctrl+d"

// showDirections is the request of [showKey].
var showDirections = ui.ShowText{Scene: roomview.Scene{Kind: roomview.Directions}}

// hasAudience reports whether anyone sees the room view that this device controls.
func hasAudience(c *ui.Context) bool { return (c.HasProjector || c.VisibleToRoom) && c.Device == "" }

// thenShowDirections extends the result of [PreparedDirectionsForm] to show the directions
// once they are recorded.
func thenShowDirections(result request.Request) request.Request {
	record, _ := result.(ui.Record)
	record.Then = showDirections
	return record
}

// showDirectionsActions returns the action that shows the recorded directions, or nil
// if there is no audience.
func showDirectionsActions(c *ui.Context) []ui.Action {
	if !hasAudience(c) {
		return nil
	}
	show := func() request.Request { return showDirections }
	return []ui.Action{{Keys: []string{showKey}, Command: text.ShowDirections, Do: show}}
}

// PrepareDirectionsForm returns a form that stores the directions that a leader is
// expected to give, without recording them.
func PrepareDirectionsForm(c *ui.Context) dialog.Dialog {
	field := directionsField(c)
	field.NotPrinted = text.PrintedOnceRecorded
	payload := func(typed string) (meeting.Body, error) {
		b := meeting.CeremonyPrepared{Ceremony: c.Meeting.Ceremony}
		b.Directions = splitDirections(typed)
		return b, nil
	}
	draftKey := c.DraftKey(ui.DirectionsDraft)
	return c.FieldEventForm(c.T(text.DirectionsPrepare.Label), field, payload, notifyPrepared(c)).
		WithDraft(draftKey, c.Draft(draftKey)).AcceptUnchanged(true)
}

// directionsField returns a field with one prepared direction on each line. It ends with an
// empty line, so that typing starts a further direction.
func directionsField(c *ui.Context) dialog.Field {
	field := dialog.Field{
		Label: text.DirectionsLabel, TextBox: dialog.TextBox{Lines: 8}, Private: true,
		Hint: c.T(text.DirectionsHint), ShortHint: c.T(text.DirectionsHint),
	}
	if lines := c.Meeting.Ceremony.Directions; len(lines) > 0 {
		field.Value = strings.Join(lines, "\n") + "\n"
	}
	return field
}

// splitDirections returns the lines of typed that are not empty.
func splitDirections(typed string) (lines []string) {
	for line := range strings.Lines(typed) {
		if direction := name.Normalize(line); direction != "" {
			lines = append(lines, direction)
		}
	}
	return lines
}

// directionPayloads returns the event payloads that use up the prepared directions, and
// record each line as an action that the last speaker assigned, with the owner and date that it names.
func directionPayloads(c *ui.Context, lines []string) []meeting.Body {
	used := meeting.CeremonyPrepared{Ceremony: c.Meeting.Ceremony}
	used.Directions = nil
	bodies := []meeting.Body{used}

	by := lastActionSpeaker(c.Meeting, c.Meeting.RunningItem())
	actions := editor.NewActionReader(c.Meeting)
	var details meeting.MinutesEdited // it also notes that the secretary's words give them, so that they print once
	for _, line := range lines {
		n := meeting.NewAction{ID: c.NewID(), By: by, Text: line}
		bodies = append(bodies, meeting.ActionGiven{NewAction: n})
		if read := actions.Revise(meeting.Fact{Text: line}, ""); read.Owner+read.Due != "" {
			edit := meeting.EntryEdit{Key: meeting.ActionKey(n.ID), Fact: read}
			details.Entries = append(details.Entries, edit)
		}
	}

	if details.Entries != nil {
		bodies = append(bodies, details)
	}
	return bodies
}
