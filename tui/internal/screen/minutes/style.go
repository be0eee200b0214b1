package minutes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// minutesStyleAction returns the action that chooses between concise and fully
// detailed minutes.
func minutesStyleAction(c *ui.Context) ui.Action {
	other := meeting.MinutesStyleSet{Style: meeting.FullRecord}
	if c.Meeting.MinutesStyle() == other.Style {
		other.Style = meeting.ConciseMinutes
	}
	return ui.DialogAction(nil, text.MinutesStyleName, c.CheckFunc(other), func() dialog.Dialog {
		return minutesStyleForm(c)
	})
}

func minutesStyleForm(c *ui.Context) dialog.Dialog {
	questions := []ui.Question[meeting.MinutesStyleSet]{
		ui.ChoiceQuestion(text.MinutesStyleLabel, c.T(text.MinutesStyleHint), meeting.MinutesStyles(),
			c.Meeting.MinutesStyle(), ui.LabelFunc(c, text.MinutesStyles),
			func(b *meeting.MinutesStyleSet, s meeting.MinutesStyle) { b.Style = s }),
	}
	return ui.EventForm(c, name.Capitalise(c.T(text.MinutesStyleName.Label)), questions, meeting.MinutesStyleSet{},
		ui.AsPayload, ui.WithContext(notifyMinutesStyleChosen))
}

// notifyMinutesStyleChosen returns a request that tells the user whether the minutes
// are now concise or fully detailed. The request opens a dialog if any reworded
// passages need checking, or if some of the organisation's custom phrases will
// no longer be printed.
func notifyMinutesStyleChosen(c *ui.Context) request.Request {
	chosen := c.T(text.MinutesStyleChosen, c.T(text.MinutesStyles[c.Meeting.MinutesStyle()]))
	var notes []string
	if n := countWarnedPassages(c); n > 0 {
		notes = append(notes, c.T(text.MinutesStyleCheck, n))
	}
	if unused := minutes.PhrasesOmittedByConciseMinutes(c.Meeting); len(unused) > 0 {
		notes = append(notes, c.T(text.PhrasesUnused, strings.Join(unused, ", ")))
	}
	if notes == nil {
		return ui.Notify{Text: chosen}
	}
	return ui.OpenDialog{Dialog: dialog.NewMessage(strings.TrimSuffix(chosen, "."), strings.Join(notes, "\n\n"))}
}

// UnprintedCustomPhraseReminders returns a reminder that lists the
// organisation's custom phrases which concise minutes do not print. From the
// reminder, the user can open a form and switch to detailed minutes. The result
// is nil if all phrases are used, or the minutes are signed.
func UnprintedCustomPhraseReminders(c *ui.Context) []Omission {
	unused := minutes.PhrasesOmittedByConciseMinutes(c.Meeting)
	if len(unused) == 0 || !c.Meeting.Signing.IsZero() {
		return nil
	}
	return []Omission{{
		Description: c.T(text.PhrasesUnusedShort, strings.Join(unused, ", ")),
		Fix:         ui.BuildDialog(func() dialog.Dialog { return minutesStyleForm(c) }),
	}}
}
