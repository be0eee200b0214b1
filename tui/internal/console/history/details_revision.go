package history

import (
	"bytes"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// revisionDetails returns the description of a correction of earlier entries.
func (d describer) revisionDetails(b meeting.Revised) *eventDetails {
	return &eventDetails{subject: text.SummariseRevision(d, d.current, b), extra: func() string {
		var parts []string
		if b.Reason != "" {
			parts = append(parts, d.formatLabelled(text.Reason, d.formatNote(b.Reason)))
		}
		if d.private && !b.Rehearsal {
			parts = append(parts, d.describeSplices(b)...)
		}
		return ui.JoinParts(parts...)
	}}
}

// correctedNames returns each name that the described correction changed, with its new spelling. It
// returns "" if there is none, or if the audience may read the text.
func (d describer) correctedNames() string {
	if d.inStrip {
		return ""
	}

	var changes []string
	for _, r := range revise.FindRenames(revise.NamesOf(d.before()), d.m) {
		changes = append(changes, d.formatOldAndNew(r.Old, r.New))
	}
	return strings.Join(slices.Compact(changes), ", ")
}

// describeSplices returns a phrase for each entry that b struck, corrected or added.
func (d describer) describeSplices(b meeting.Revised) (phrases []string) {
	for _, splice := range b.Splices {
		place := d.T(text.EventNumber, splice.Seq)
		if splice.Insert == nil {
			phrases = append(phrases, d.formatLabelled(text.HistoryStruck, place))
		}
		for i, e := range splice.Insert {
			label := text.RevisionAdded
			if splice.Remove && i == len(splice.Insert)-1 {
				label = text.HistoryCorrected
			}
			if body, err := meeting.DecodeBody(meeting.Event{Kind: e.Kind, Body: e.Body}); err == nil {
				phrases = append(phrases, d.formatLabelled(label, d.T(text.DetailOf, d.nameEntry(body), place)))
			}
		}
	}
	return phrases
}

// nameEntry returns the type and subject of an entry. Unlike its summary, it does not need the
// state of the meeting at that entry.
func (d describer) nameEntry(b meeting.Body) string {
	details := eventDetails{subject: d.defaultSubject(b)}
	switch b := b.(type) {
	case meeting.PaperCorrected:
		details.paperNumber = b.Paper
	case meeting.UnitsMarked:
		details.qualifier = d.T(text.Statuses[b.Status])
		if len(b.Units) == 1 {
			details.subject = ui.OrZero(d.m.Unit(b.Units[0])).Name
		}
	case meeting.RoundOpened, meeting.ResultStated:
		details.subject = d.roundName(ui.OrZero(d.m.RoundOf(b)).ID)
	}
	return d.formatSummary(b, details)
}

// NameEntry returns a few words for an entry of a correction, which need not have been recorded.
func NameEntry(c *ui.Context, b meeting.Body) string {
	return newActionDescriber(c, func() *meeting.Meeting { return c.Meeting }).nameEntry(b)
}

// revisedStatuses returns the status of each event of m that a correction struck or replaced.
func revisedStatuses(m *meeting.Meeting) map[uint64]lang.Text {
	statuses, inForce := map[uint64]lang.Text{}, map[uint64][]meeting.Event{}
	for _, s := range m.InForce() {
		inForce[s.Event.Seq] = append(inForce[s.Event.Seq], s.Event)
		b, _ := s.Body.(meeting.Revised)
		for _, splice := range b.Splices {
			e := m.Trail()[splice.Seq-1].Event
			isSame := func(now meeting.Event) bool { return bytes.Equal(now.Body, e.Body) }
			switch {
			case !splice.Remove:
			case splice.Insert != nil:
				statuses[e.Seq] = text.HistoryCorrected
			case !slices.ContainsFunc(inForce[e.Seq], isSame) && meeting.CanBeRevised(m.Trail()[e.Seq-1].Body):
				statuses[e.Seq] = text.HistoryStruck
			}
		}
	}
	return statuses
}
