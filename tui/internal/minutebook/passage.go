package minutebook

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/paper/votes"
	"thuky/meeting/search"
	"thuky/tui/internal/text"
)

// A Passage is a part of a meeting that a search can find, such as a decision or a line
// of the minutes.
type Passage struct {
	search.Finding
	Text string   // on one line, without markup
	In   *Meeting // the meeting that has it
	// Corrects is the meeting whose minutes the passage corrects, or nil.
	Corrects *Meeting

	searchKey string // words that the Finding lacks; may be empty
}

// Rank returns how well the passage matches a query; see [name.RankSearched].
func (p *Passage) Rank(query string) int {
	own, other := p.Finding.Rank(query), name.RankSearched(p.searchKey, query)
	if own < 0 || (other >= 0 && other < own) {
		return other
	}
	return own
}

// passagesOf returns the passages of m. In a public view, typed text counts only if the
// public minutes have its entry.
func passagesOf(m *meeting.Meeting) (passages []Passage) {
	var sections []paper.Section
	if m.IsRedacted() {
		sections = paper.MinutesSections(m)
	}
	for _, f := range search.Findings(m) {
		switch f.Kind {
		case search.FoundUnit, search.FoundAction: // the book has each once
		case search.FoundItem:
			passages = append(passages, Passage{Finding: f, Text: name.Normalize(f.Name)})
		case search.FoundText:
			isOmitted := m.Wording(f.Entry).Omit
			if _, entry := minutes.FindEntry(sections, f.Entry); (entry != nil || !m.IsRedacted()) && !isOmitted {
				passages = append(passages, Passage{Finding: f, Text: f.Name})
			}
		default:
			passages = append(passages, describe(m, f))
		}
	}
	return passages
}

// describe returns the passage for a finding that has an outcome. A decision is worded as
// in the documents, and is also found by the heading above it.
func describe(m *meeting.Meeting, f search.Finding) Passage {
	wording, context := strings.TrimRight(f.Name, "."), f.About
	switch {
	case f.Kind == search.FoundDecision:
		d := m.Decision(f.ID)
		if d.Text == "" {
			wording = strings.TrimRight(votes.DecisionText(m, d), ".")
		}
		if it := m.Item(d.Item); it != nil {
			context = it.Name
		}
	case f.About != "":
		wording += " · " + f.About
	}
	outcome := cmp.Or(text.Roles[meeting.Role(f.Outcome)], text.Outcomes[f.Outcome])
	about := []string{wording, context, f.Level, f.Verb, outcome[0], outcome[1], strconv.Itoa(f.Year)}
	return Passage{
		Finding: f, Text: name.Normalize(text.PlainTextOnOneLine(wording)),
		searchKey: name.Search(strings.Join(about, " ")),
	}
}

// indexMeetings completes the revision of each meeting, and collects its passages.
func (b *Book) indexMeetings(shown scope) {
	secrets, decisions := map[matterKey]*Meeting{}, map[*Meeting][]*Passage{}
	for _, m := range b.Meetings {
		m.withholdMatters(secrets)
		for key := range m.secretMatters {
			secrets[key] = m
		}
		passages := m.setView(shown)
		for i := range passages {
			p := &passages[i]
			p.In = m
			if p.Kind == search.FoundDecision && !m.superseded && m.View.Decision(p.ID).Number > 0 {
				decisions[m] = append(decisions[m], p)
			} else {
				m.Passages = append(m.Passages, p)
			}
		}
		if !m.superseded {
			m.collectCorrections()
			m.passOnCorrectionAtApproval(passages)
		}
	}
	for _, m := range b.Meetings {
		b.Decisions = append(append(b.Decisions, decisions[m]...), m.Corrections...)
	}
}

// setView sets m.View, and returns its passages.
func (m *Meeting) setView(shown scope) []Passage {
	switch {
	case shown == withConfidential && m.whole.HasClosedSession():
		m.View = m.Revision.Preview(m.whole)
	case !m.Revision.IsZero():
		m.View = m.Revision.Preview(m.whole).Public()
	default:
		m.View = m.public
		return slices.Clone(m.passages)
	}
	return passagesOf(m.View)
}

// collectCorrections notes the formal corrections of m.
func (m *Meeting) collectCorrections() {
	for i, a := range m.View.FormalCorrections {
		if a.Text != "" {
			key := meeting.EntryKey(entrykey.Correction + "/" + strconv.Itoa(i))
			m.Corrections = append(m.Corrections, &Passage{
				Kind: search.FoundText, Name: a.Text, Entry: key,
				Text: name.Normalize(a.Text), In: m, Corrects: m, searchKey: name.Search(a.Text),
			})
		}
	}
}

// passOnCorrectionAtApproval gives the previous meeting the correction with which m approved its
// minutes, if the form for that recorded one. The form starts its text with a fixed sentence.
func (m *Meeting) passOnCorrectionAtApproval(passages []Passage) {
	approval := m.View.Item(m.approval)
	if m.previous == nil || approval == nil {
		return
	}
	opening, isListed := strings.TrimSpace(text.MinutesCorrected(m.Locale, approval.Name)), false
	for _, p := range passages {
		if p.Kind == search.FoundText && p.ID == approval.ID && (isListed || strings.HasPrefix(p.Text, opening)) {
			isListed, p.Corrects = isListed || p.Text == opening, m.previous
			m.previous.Corrections = append(m.previous.Corrections, new(p))
		}
	}
}

// approvalItem returns the item of m that approves the last minutes, or "".
func approvalItem(m *meeting.Meeting) meeting.ID {
	for _, it := range m.Items {
		if it.Type == meeting.LastTime || (it.Written && meeting.ItemTypeOf(it.Name) == meeting.LastTime) {
			return it.ID
		}
	}
	return ""
}
