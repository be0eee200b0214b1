package checklist

import (
	"cmp"
	"reflect"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/lang"
	"thuky/tui/internal/console/nextstep"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// ChooseProjector is a request to ask how a projector is connected.
type ChooseProjector struct{}

// IsRequest implements [request.Request].
func (ChooseProjector) IsRequest() {}

// timeAndPlaceRow returns the row for the meeting's details. It opens all of them, because
// the title and date of a meeting from the command line are only guesses.
func timeAndPlaceRow(c *ui.Context) row {
	info := c.Meeting.Info
	place := cmp.Or(info.Place, c.T(text.PrepareNoPlace))
	r := row{
		kind: nextstep.TimeAndPlaceRow, label: text.PrepareWhen,
		lacks: text.LacksPlace, status: missing, step: text.DueDetails,
	}
	r.open = form(c, setup.TimeAndPlaceForm)
	r.value = ui.JoinParts(c.FormatTime(info.Start), c.FormatDate(info.Start), place)

	switch {
	case info.LacksOrganisation() && info.Place == "":
		r.lacks = lang.Same("%s, %s").With(text.LacksOrganisation, text.LacksPlace)
	case info.LacksOrganisation():
		r.lacks = text.LacksOrganisation
	case info.Place != "":
		r.status = done
	}
	if info.LacksOrganisation() {
		r.value = ui.JoinParts(c.T(text.MissingOrganisation), r.value)
	}
	return r
}

// quorumRows returns the row for the quorum. A staff meeting has none.
func quorumRows(c *ui.Context) []row {
	m := c.Meeting
	if m.Info.Settings.Concludes() {
		return nil
	}

	open := form(c, func(c *ui.Context) dialog.Dialog { return setup.DetailsForm(c, text.QuorumField) })
	r := row{kind: nextstep.QuorumRow, label: text.PrepareQuorum, open: open}.
		doneWith(m.Info.QuorumRule().Words()[c.Lang])
	if r.status == done && m.Footing(meeting.DefaultQuorum, "") == meeting.OnlyProposed {
		r.status = proposed
	}
	return []row{r}
}

// letterheadRow returns the row for the letterhead.
func letterheadRow(c *ui.Context) row {
	m := c.Meeting
	r := row{
		kind: nextstep.LetterheadRow, label: text.PrepareLetterhead,
		status: done, value: cmp.Or(m.Info.Symbol, m.Info.KnownOrganisation()),
	}
	r.open = form(c, func(c *ui.Context) dialog.Dialog { return setup.DetailsForm(c, setup.DocumentFields...) })

	isFromType := m.Footing(meeting.DefaultAgenda, "") != meeting.TakenAsGiven && !c.FollowsAnother()
	if isFromType && m.Info.Symbol != "" && reflect.DeepEqual(m.Info.Letterhead, initialSetup(m).Info.Letterhead) {
		r.status = proposed
	}
	return r
}

// projectorRows returns the row for the projector, once the user has said whether there is one.
// A write-up has none.
func projectorRows(c *ui.Context) []row {
	value := text.PrepareNoProjector
	switch {
	case c.Meeting.IsEnteredAfterMeeting(), c.AsksAboutProjector:
		return nil
	case c.HasProjector && c.VisibleToRoom:
		value = text.PrepareMirrored
	case c.HasProjector:
		value = text.PrepareSecondScreen
	}
	return []row{{
		kind: nextstep.ProjectorRow, label: text.MenuProjector,
		status: done, value: c.T(value), open: ChooseProjector{},
	}}
}

// openingRows returns the row that opens the meeting, unless there is no item to begin.
func openingRows(c *ui.Context) []row {
	first := due.Step{Duty: due.BeginItem, Item: c.Meeting.NextItem()}
	if first.Item == nil {
		return nil
	}
	open := func(c *ui.Context) request.Request { return nextstep.Action(c, first).Do() }
	return []row{{kind: nextstep.OpeningRow, label: text.PrepareOpen, open: ui.WithContext(open)}}
}
