package history

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// decisionEventDetails returns the description that the history shows for an
// event about a decision, the meeting's pledge or assigned work. It returns nil
// for other events.
func (d describer) decisionEventDetails(s meeting.Step) *eventDetails {
	switch b := s.Body.(type) {
	case meeting.DecisionChanged:
		return &eventDetails{
			subject: b.Text,
			extra: func() string {
				return d.formatLabelled(text.DetailPrevious, ui.OrZero(d.before().Decision(b.Decision)).Text)
			},
		}
	case meeting.HeadsAnnounced:
		return &eventDetails{
			subject: b.Head.String(), extra: func() string { return d.formatAnnouncedHeads(b.Heads) },
		}
	case meeting.HeadsAnnouncedFirst:
		return &eventDetails{
			subject: b.Head.String(), extra: func() string { return d.formatAnnouncedHeads(b.Heads) },
		}
	case meeting.CeremonyPrepared:
		return &eventDetails{extra: func() string { return d.formatCeremony(b.Ceremony) }}
	case meeting.PledgeSigned:
		return &eventDetails{
			subject: d.formatMemberNames(b.Units),
			extra:   func() string { return d.formatLabelled(text.PledgeBy, b.By) },
		}
	case meeting.PledgeWitnessNamed:
		return &eventDetails{subject: b.Who}
	case meeting.PledgeGiven:
		return &eventDetails{subject: b.Text, extra: func() string { return d.formatAction(b.NewAction) }}
	case meeting.ActionGiven:
		return &eventDetails{
			subject: b.Text,
			extra: func() string {
				return ui.JoinParts(d.formatAction(b.NewAction), d.formatLabelled(text.ActionHelpers, b.With))
			},
		}
	case meeting.ActionChanged:
		return &eventDetails{subject: b.Text, extra: func() string {
			old := actionByID(d.before(), b.ID)
			return ui.JoinParts(d.formatFieldChange(text.ActionText, old.Text, b.Text),
				d.formatFieldChange(text.ActionBy, old.By, b.By),
				d.formatFieldChange(text.ActionOwner, old.Owner, b.Owner),
				d.formatFieldChange(text.ActionHelpers, old.With, b.With),
				d.formatFieldChange(text.ActionDue, text.FormatISODate(d.Locale, old.Due),
					text.FormatISODate(d.Locale, b.Due)))
		}}
	case meeting.TaskGiven:
		return &eventDetails{subject: d.decisionText(b.Decision), extra: func() string {
			return ui.JoinParts(d.formatLabelled(text.ActionOwner, b.Owner),
				d.formatLabelled(text.ActionHelpers, b.With),
				d.formatLabelled(text.ActionDue, text.FormatISODate(d.Locale, b.Due)))
		}}
	case meeting.ActionDone:
		return d.tickDetails(b.Action, b.Done)
	case meeting.ActionTicked:
		return d.tickDetails(b.Action, b.Done)
	case meeting.CarriedRevised:
		actionText := func(f meeting.CarriedFollowUp) string { return f.Text }
		return &eventDetails{subject: strings.Join(slice.Map(slices.Concat(b.Added, b.Changed), actionText), "; ")}
	case meeting.FollowUpsCarried:
		return &eventDetails{
			subject: formatNameList(d, text.DetailActions, b.FollowUps, func(f meeting.CarriedFollowUp) string {
				return f.Text
			}),
		}
	}
	return nil
}

// formatCeremony lists the heads and the directions that are prepared in c.
func (d describer) formatCeremony(c meeting.Ceremony) string {
	directions := d.formatLabelled(text.ActionsSection, strings.Join(c.Directions, "; "))
	if c.Heads == nil {
		return directions
	}
	return ui.JoinParts(c.Heads.Head.String(), d.formatAnnouncedHeads(*c.Heads), directions)
}

// tickDetails describes marking an action as done, or as open again.
func (d describer) tickDetails(action meeting.ID, done bool) *eventDetails {
	label := text.ActionNotDone
	if done {
		label = text.ActionDone
	}
	return &eventDetails{qualifier: d.T(label), subject: actionByID(d.m, action).Text}
}
