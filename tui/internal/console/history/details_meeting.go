package history

import (
	"cmp"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// meetingEventDetails returns the description that the history shows for an
// event about the meeting as a whole, or about its record. It returns nil for
// other events.
func (d describer) meetingEventDetails(s meeting.Step) *eventDetails {
	switch b := s.Body.(type) {
	case meeting.Created:
		return &eventDetails{subject: b.Info.Title, extra: func() string {
			if len(b.Elections) == 0 {
				return d.T(text.DetailPlain, len(b.Units), len(b.Items))
			}
			return d.T(text.DetailSetup, len(b.Units), len(b.Items), len(b.Elections))
		}}
	case meeting.InfoChanged:
		return &eventDetails{extra: func() string {
			old := d.before().Info
			return ui.JoinParts(
				d.formatFormChanges(
					ui.Fields(setup.DetailQuestions(d.Frame, old, b.Info.Start)),
					ui.Fields(setup.DetailQuestions(d.Frame, b.Info, b.Info.Start))),
				d.formatFormChanges(
					ui.Fields(minutes.DetailQuestions(d.Frame, old)),
					ui.Fields(minutes.DetailQuestions(d.Frame, b.Info))),
				d.formatLabelled(text.Reason, b.Reason),
				d.formatLabelled(text.AgendaName,
					ui.JoinNames(b.Items, func(n meeting.NewItem) string { return n.Name })),
			)
		}}
	case meeting.Undone:
		return &eventDetails{targetSeq: b.Seq}
	case meeting.UndoneAlone:
		return &eventDetails{targetSeq: b.Seq}
	case meeting.Retracted:
		return &eventDetails{targetSeq: b.Seq}
	case meeting.Revised:
		return d.revisionDetails(b)
	case meeting.ChangeExplained:
		return &eventDetails{extra: func() string { return d.formatNote(b.Reason) }}
	case meeting.Redone:
		return &eventDetails{targetSeq: b.Seq}
	case meeting.Retimed:
		return &eventDetails{targetSeq: b.Seq, extra: func() string {
			it := findOrZero(d.before().TimedSteps(), func(s meeting.Step) bool { return s.Event.Seq == b.Seq })
			return d.formatOldAndNew(d.FormatTime(it.Event.Occurred), d.FormatTime(b.Occurred))
		}}
	case meeting.EventTimeEntered:
		return &eventDetails{targetSeq: b.Seq, extra: func() string { return cmp.Or(b.Time, "–") }}
	case meeting.MotionRuleSet:
		return &eventDetails{subject: text.FormatRuleShort(d, b.Rule.Method, b.Rule.Rule)}
	case meeting.DefaultsMarked:
		names := func(list []meeting.Default) string {
			return ui.JoinNames(list, func(x meeting.Default) string { return d.T(text.Defaults[x]) })
		}
		return &eventDetails{subject: ui.JoinParts(d.formatLabelled(text.DefaultsConfirmed, names(b.Confirmed)),
			d.formatLabelled(text.DefaultsProposed, names(b.Proposed)))}
	case meeting.ProposedElectionsRemoved:
		return &eventDetails{extra: func() string {
			before := d.before()
			return ui.JoinNames(b.Elections, func(id meeting.ID) string { return ui.OrZero(before.Election(id)).Name })
		}}
	case meeting.QuorumBasisSet:
		return &eventDetails{subject: d.T(text.QuorumBases[b.Basis])}
	case meeting.ConfidentialitySet:
		return &eventDetails{subject: ui.OrZero(d.m.Item(b.Item)).Name, extra: func() string {
			if !b.Confidential {
				return d.T(text.MadePublic)
			}
			return ui.JoinParts(b.Ground, b.Outcome)
		}}
	case meeting.NextDateSet:
		date := strings.TrimSpace(b.Time + " " + text.FormatISODate(d.Locale, b.Date))
		return &eventDetails{subject: cmp.Or(b.Words, date, "–")}
	case meeting.HouseStyleSet:
		return &eventDetails{extra: func() string {
			m := d.before()
			return d.formatFormChanges(
				setup.HouseStyleFields(d.Frame, m, m.HouseStyle), setup.HouseStyleFields(d.Frame, m, b.HouseStyle))
		}}
	case meeting.PhrasesSet:
		return &eventDetails{
			subject: d.T(text.DetailPhrases, len(b.Phrases)),
			extra:   func() string { return d.formatPhraseChanges(b) },
		}
	case meeting.FormallyCorrected:
		return &eventDetails{
			subject: d.formatNote(b.Text),
			extra: func() string {
				return ui.JoinParts(d.formatLabelled(text.Reason, d.formatNote(b.Reason)),
					d.formatLabelled(text.AmendBy, b.By))
			},
		}
	case meeting.LetterheadCorrected:
		return &eventDetails{subject: d.formatNote(b.Reason), extra: func() string {
			amended := d.before().Info
			amended.Letterhead = b.Letterhead
			changes := d.formatFormChanges(
				ui.Fields(setup.LetterheadQuestions(d.Frame, d.before().Info)),
				ui.Fields(setup.LetterheadQuestions(d.Frame, amended)))
			return ui.JoinParts(changes, d.formatLabelled(text.AmendBy, b.By))
		}}
	case meeting.PhrasesCorrected:
		return &eventDetails{
			subject: d.formatNote(b.Reason),
			extra: func() string {
				return ui.JoinParts(d.T(text.DetailPhrases, len(b.Phrases)), d.formatLabelled(text.AmendBy, b.By))
			},
		}
	}
	return nil
}
