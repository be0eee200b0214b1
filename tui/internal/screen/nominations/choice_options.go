package nominations

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/name"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file edits the options of a choice. Each line of the list is one option, as typed.

// optionsField returns the field that lists options, and starts with the given ones.
func optionsField(c *ui.Context, options []string) dialog.Field {
	return dialog.Field{
		Label: text.ChoiceOptions, Hint: c.T(text.ChoiceOptionsHint), Value: strings.Join(options, "\n"),
		TextBox: dialog.TextBox{Lines: 4},
	}
}

// eventsToAddOptions returns the event payload, if any, that adds options to the choice with the given ID.
func eventsToAddOptions(c *ui.Context, choice meeting.ID, options []string) []meeting.Body {
	if len(options) == 0 {
		return nil
	}
	nominee := func(option string) meeting.NewNominee { return newNominee(c, "", option).NewNominee }
	return []meeting.Body{meeting.NominatedAll{Election: choice, Nominees: slice.Map(options, nominee)}}
}

// editOptionsAction returns the action that opens the [OptionsForm] of the choice e.
func editOptionsAction(c *ui.Context, e *meeting.Election) ui.Action {
	var probe meeting.Body = meeting.Nominated{Election: e.ID, ID: "probe", Name: "?"}
	if e.Closed && !c.IsPast {
		probe = Reopening(e)
	}
	open := func() dialog.Dialog { return OptionsForm(c, e) }
	return ui.DialogAction([]string{"+"}, text.Nominate, c.CheckFunc(probe), open).
		AsStep(due.Step{Duty: due.Nominate, Election: e})
}

// OptionsForm returns the form that edits the options of the choice e. Once there has been a vote, it only adds
// options. During the meeting, saving closes the list, and goes on to the vote if that is due.
func OptionsForm(c *ui.Context, e *meeting.Election) *dialog.Form {
	c = c.About(e)
	m := c.Meeting
	old, hasVoted := m.Candidates(e), m.LastRound(e) != nil
	if hasVoted {
		old = nil
	}
	field := optionsField(c, meeting.Names(old))
	if hasVoted {
		field.Label = text.NewOptions
	}

	submit := func(typed string) (request.Request, error) {
		bodies := eventsToReplaceOptions(c, e, old, ui.NonBlankLines(typed))
		if m.Phase() != meeting.Running || c.IsPast {
			return c.RecordTogether(bodies, nil)
		}

		var then request.Request
		if item := m.ItemForElection(e.ID); hasVoted || item == "" || item == ui.OrZero(m.CurrentItem()).ID {
			then = ui.StartVote{Election: e.ID}
		}
		if e.Closed && bodies != nil {
			bodies = slices.Insert(bodies, 0, meeting.Body(Reopening(e)))
		}
		if !e.Closed || bodies != nil {
			bodies = append(bodies, meeting.NominationsClosed{Election: e.ID})
		}
		return c.RecordTogether(bodies, then)
	}
	return c.FieldForm(e.Name, field, submit).Required().AcceptUnchanged(true).WithTopic(string(e.ID))
}

// eventsToReplaceOptions returns the event payloads that give the choice e the options in lines instead of old.
func eventsToReplaceOptions(
	c *ui.Context, e *meeting.Election, old []meeting.Candidate, lines []string,
) (bodies []meeting.Body) {
	for len(old) > 0 && len(lines) > 0 && old[0].Name == lines[0] {
		old, lines = old[1:], lines[1:]
	}
	for _, x := range old {
		bodies = append(bodies, meeting.NomineeRemoved{Election: e.ID, Nominee: x.ID})
	}
	return append(bodies, eventsToAddOptions(c, e.ID, lines)...)
}

// optionForm returns the form that corrects the words of one option of the choice e.
func optionForm(c *ui.Context, e *meeting.Election, option *meeting.Nominee) dialog.Dialog {
	c = c.About(e)
	field := dialog.Field{Label: text.OptionName, Value: c.Meeting.NomineeName(option)}
	return c.FieldEventForm(name.Capitalise(c.T(text.NomineeEdit)), field, func(typed string) (meeting.Body, error) {
		changed := meeting.NomineeChanged{Election: e.ID, NewNominee: option.NewNominee, Reason: option.Reason}
		changed.Unit, changed.Name = "", typed
		return changed, nil
	})
}
