package minutebook

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/paper"
)

// Dependants returns whatever else a change to the record m can alter. later has a copy of each later,
// unsigned meeting of its book, with its revision. tables has the book's tables under each name that the
// organisation has had. Both are nil if m is in no book.
func (l *Library) Dependants(m *meeting.Meeting) (later []*meeting.Meeting, tables []paper.Document) {
	isRecordOfM := func(other *Meeting) bool { return other.firstEvent == m.Trail()[0].Event.Hash }
	for _, b := range l.Books {
		at := slices.IndexFunc(b.Meetings, isRecordOfM)
		if at < 0 {
			continue
		}

		for _, other := range b.Meetings[at:] {
			if !isRecordOfM(other) && !other.IsSigned() && !other.superseded {
				later = append(later, other.revised())
			}
		}
		return later, l.tablesByName(b)
	}
	return nil, nil
}

// Before returns the record of the last meeting in the series of m that was held before it, with any revision
// that it lacks. It returns nil if there is none.
func (l *Library) Before(m *meeting.Meeting) *meeting.Meeting {
	for _, b := range l.Books {
		for _, other := range b.Meetings {
			if other.firstEvent == m.Trail()[0].Event.Hash && other.previous != nil {
				return other.previous.revised()
			}
		}
	}
	return nil
}

// Current returns a copy of each record of b, with any revision that it lacks. It counts a forked record once.
func (b *Book) Current() (records []*meeting.Meeting) {
	for _, m := range b.Meetings {
		if !m.superseded {
			records = append(records, m.revised())
		}
	}
	return records
}

// revised returns a copy of the record of m, with any revision that it lacks.
func (m *Meeting) revised() *meeting.Meeting {
	if m.IsBehind() {
		return m.Revision.Preview(m.Record)
	}
	return m.Record.CopyLater()()
}

// tablesByName returns the tables of b under its name, and then under each other name that one of its
// meetings has, or was created with. It leaves out the name of another book.
func (l *Library) tablesByName(b *Book) []paper.Document {
	tables, isKnown := []paper.Document{b.Tables()}, map[string]bool{b.Name: true}
	for _, m := range b.Meetings {
		created, _ := m.Record.Trail()[0].Body.(meeting.Created)
		for _, name := range []string{m.Record.Info.KnownOrganisation(), created.Info.KnownOrganisation()} {
			if other := l.Named(name); !isKnown[name] && name != "" && (other == nil || other == b) {
				renamed := tables[0]
				renamed.Subject = []string{name}
				tables, isKnown[name] = append(tables, renamed), true
			}
		}
	}
	return tables
}
