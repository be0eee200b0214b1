package command

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"thuky/data/archive"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/tui/internal/text"
)

// A verifyReport is the JSON that verify prints for a valid record.
type verifyReport struct {
	ID           string             `json:"id"`
	Events       int                `json:"events"`
	Results      int                `json:"results"`
	Fingerprint  string             `json:"fingerprint"`
	Corrections  []listedCorrection `json:"corrections"`
	Alterations  []listedAlteration `json:"alterations"`
	ChangedSince []changedResult    `json:"changed_since,omitzero"` // set only with --fingerprint
}

// A listedCorrection is an event that corrected earlier entries, or undid a result or the closing.
type listedCorrection struct {
	Event   uint64          `json:"event"`
	At      time.Time       `json:"at"`
	Kind    string          `json:"kind"`
	Undone  bool            `json:"undone"`
	Reason  string          `json:"reason"`
	Results []changedResult `json:"results"`
	AsHeld  []meeting.ID    `json:"as_held,omitempty"`

	body meeting.Body
}

// A changedResult is a result before and after a change. A confidential one has only its ID.
type changedResult struct {
	Vote    meeting.ID     `json:"vote"`
	Subject string         `json:"subject"`
	Before  *tally.Verdict `json:"before"` // nil if the result was added
	After   *tally.Verdict `json:"after"`  // nil if it was removed

	hasOtherOutcome bool
}

// verifyAsJSON checks the records that target selects, and prints a report on each valid one.
func (p *program) verifyAsJSON(target string) error {
	reports := []verifyReport{}
	err := p.verifyRecords(target, false, func(v archive.Verified) error {
		reports = append(reports, newVerifyReport(v))
		return p.printDoubts(v)
	})
	return cmp.Or(err, p.out.printJSON(reports))
}

func newVerifyReport(v archive.Verified) verifyReport {
	return verifyReport{
		ID: v.ID, Events: v.Events, Results: v.Results, Fingerprint: v.Head.Fingerprint(),
		Corrections: listCorrections(v.Meeting), Alterations: listAlterations(v.Meeting),
	}
}

// listCorrections describes the corrections of m, with the reasons that public documents print.
func listCorrections(m *meeting.Meeting) []listedCorrection {
	reasons, changes := map[uint64]string{}, map[uint64][]meeting.ResultChange{}
	for _, c := range m.Public().ResultChanges() {
		reasons[c.Seq] = c.Reason
	}
	for _, c := range m.ResultChanges() {
		changes[c.Seq] = append(changes[c.Seq], c)
	}
	list := []listedCorrection{}
	m.ReplayCorrections(func(before, after *meeting.Meeting, s meeting.Step) {
		listed := listCorrection(m, before, after, changes[s.Event.Seq])
		listed.Reason = reasons[s.Event.Seq]
		list = append(list, listed)
	})
	return list
}

// listCorrection describes the correction of m that led from before to after. logged holds its
// changes to results, as later events have completed them.
func listCorrection(m, before, after *meeting.Meeting, logged []meeting.ResultChange) listedCorrection {
	seq := after.Head().Seq
	s := m.Trail()[seq-1]
	listed := listedCorrection{Event: seq, At: s.Event.At, Kind: s.Event.Kind, body: s.Body}
	changes := append(after.ResultChangesSince(before), addedAfterClosing(before, after)...)
	isInForce := func(seq uint64) bool {
		return slices.ContainsFunc(m.InForce(), func(x meeting.Step) bool { return x.Event.Seq == seq })
	}
	switch b := s.Body.(type) {
	case meeting.Revised:
		listed.AsHeld = b.AsHeld
		listed.Undone = !isInForce(seq)
	case meeting.Retracted:
		listed.Undone = isInForce(b.Seq)
		changes = logged
	case meeting.CountReopened:
		changes = []meeting.ResultChange{{Before: before.Round(b.Round), After: m.Round(b.Round)}}
	}
	listed.Results = describeChanges(changes, before, after, m)
	return listed
}

// addedAfterClosing returns the results that the last event of after added to a closed meeting.
func addedAfterClosing(before, after *meeting.Meeting) []meeting.ResultChange {
	isNew := func(c meeting.ResultChange) bool { return c.After == nil }
	if !slices.ContainsFunc(before.ResultChangesSince(after), isNew) { // avoid reading every earlier change
		return nil
	}
	return slices.DeleteFunc(after.ResultChanges(), func(c meeting.ResultChange) bool {
		return c.Seq != after.Head().Seq || c.Before != nil
	})
}

// changedSince returns the results that m had after the event numbered seq and that differ now,
// and those that were added to the closed meeting since. Here the spelling of a result's words counts too.
func changedSince(m *meeting.Meeting, seq uint64) []changedResult {
	printed := m.AsOf(seq)
	changes := m.ResultChangesSince(printed)
	for _, c := range m.ResultChanges() {
		if c.Seq > seq && c.Before == nil {
			changes = append(changes, c)
		}
	}
	for _, was := range printed.Rounds {
		now := m.Round(was.ID)
		isListed := slices.ContainsFunc(changes, func(c meeting.ResultChange) bool { return c.Vote().ID == was.ID })
		if was.State != meeting.Declared || isListed {
			continue
		}
		isRenamed := !was.IsMotion() && m.Election(now.Election).OnPaper() != printed.Election(was.Election).OnPaper()
		if isRenamed || now.Subject != was.Subject || !slices.Equal(was.Winners(), now.Winners()) {
			changes = append(changes, meeting.ResultChange{Before: was, After: now})
		}
	}
	return describeChanges(changes, printed, m)
}

// describeChanges converts changes for printing. It hides a vote that is confidential in any of
// the given states of the meeting.
func describeChanges(changes []meeting.ResultChange, states ...*meeting.Meeting) []changedResult {
	verdict := func(r *meeting.Round) *tally.Verdict {
		if r == nil || r.State != meeting.Declared {
			return nil
		}
		return new(r.Verdict)
	}
	results := []changedResult{}
	for _, c := range changes {
		r := c.Vote()
		hides := func(m *meeting.Meeting) bool {
			s := m.Secrets()
			return s.IsConfidential(r.ID) || s.IsConfidential(r.Election) || s.HasItem(r.Item)
		}
		if slices.ContainsFunc(states, hides) {
			results = append(results, changedResult{Vote: r.ID})
		} else {
			results = append(results, changedResult{
				r.ID, name.Normalize(r.Subject), verdict(c.Before), verdict(c.After),
				c.Before != nil && c.ChangesOutcome() && !c.OnlyRenames(),
			})
		}
	}
	return results
}

// printCorrections lists the corrections of v on standard error, so that piped rows keep their form.
func (p *program) printCorrections(v archive.Verified) {
	for _, c := range listCorrections(v.Meeting) {
		at := text.FormatDateTime(v.Meeting.Info.Locale, c.At)
		line := p.translate(lang.Text{"Bản ghi số %d của hồ sơ %s (%s): %s.", "Event %d of meeting %s (%s): %s."},
			c.Event, v.ID, at, p.summariseCorrection(v.Meeting, c.body))
		add := func(format lang.Text, value string) {
			if value != "" {
				line += " " + p.translate(format, value)
			}
		}
		add(lang.Text{"Kết quả bị ảnh hưởng: %s.", "Results affected: %s."}, p.nameResults(c.Results))
		overturned := slices.DeleteFunc(c.Results, func(r changedResult) bool { return !r.hasOtherOutcome })
		add(lang.Text{"Kết quả chung thay đổi: %s.", "The outcome changed for: %s."}, p.nameResults(overturned))
		add(lang.Text{"Lý do: %s.", "Reason: %s."}, strings.TrimSuffix(name.Normalize(c.Reason), "."))
		var kept []meeting.ResultChange
		for _, id := range c.AsHeld {
			if r := v.Meeting.Round(id); r != nil {
				kept = append(kept, meeting.ResultChange{After: r})
			}
		}
		add(lang.Text{"Giữ như đã diễn ra: %s.", "Kept as held: %s."}, p.nameResults(describeChanges(kept, v.Meeting)))
		if c.Undone {
			line += " " + p.translate(lang.Text{"Sau đó đã được hoàn tác.", "It was later undone."})
		}
		fmt.Fprintln(p.errOut, line)
	}
}

// summariseCorrection returns a few words on what the correction b did to m.
func (p *program) summariseCorrection(m *meeting.Meeting, b meeting.Body) string {
	summary := text.EventName(p.lang, b)
	switch b := b.(type) {
	case meeting.Revised:
		return summary + " (" + text.SummariseRevision(p.lang, m, b) + ")"
	case meeting.Retracted:
		return summary + " (" + text.EventName(p.lang, m.Trail()[b.Seq-1].Body) + ")"
	}
	return summary
}

// printChangedSince names, on standard error, the results that changed after a fingerprint was printed.
func (p *program) printChangedSince(report verifyReport) {
	if len(report.ChangedSince) > 0 {
		fmt.Fprintln(p.errOut, p.translate(lang.Text{
			"Các kết quả sau đã thay đổi kể từ khi in: %s.", "These results have changed since it was printed: %s.",
		}, p.nameResults(report.ChangedSince)))
	}
}

func (p *program) nameResults(results []changedResult) string {
	names := make([]string, len(results))
	for i, r := range results {
		names[i] = cmp.Or(strings.TrimSuffix(r.Subject, "."),
			p.translate(lang.Text{"một nội dung họp kín (%s)", "a confidential vote (%s)"}, r.Vote))
	}
	return strings.Join(names, "; ")
}
