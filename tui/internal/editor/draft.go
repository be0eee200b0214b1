package editor

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
)

// A draft is an autosaved copy of the edits to the minutes that are not yet in
// the meeting record. It stores only the changed lines, so that autosaving
// after every key press stays fast in a long text.
type draft struct {
	Seq      uint64         `json:"seq"`
	Sections []draftSection `json:"sections"`

	Bases    map[meeting.EntryKey]string `json:"bases,omitempty"` // as in MinutesChange
	Headings []meeting.HeadingEdit       `json:"headings,omitempty"`

	Unfinished lineAddress `json:"unfinished,omitzero"` // as in MinutesChange
}

// A draftSection stores the unsaved edits to one section. Entries replaces the
// saved entries between After and Before. An empty key means the edge of the section.
type draftSection struct {
	ID      meeting.SectionID `json:"id"`
	After   meeting.EntryKey  `json:"after,omitempty"`
	Entries []draftEntry      `json:"entries"`
	Before  meeting.EntryKey  `json:"before,omitempty"`
}

// endsIn returns the entries of the saved minutes that s leaves unchanged. ok is
// false if s does not fit them.
func (s draftSection) endsIn(sections []paper.Section) (_ unchangedEnds, ok bool) {
	var saved []minutes.Entry
	if at := slices.IndexFunc(sections, func(section paper.Section) bool { return section.ID == s.ID }); at >= 0 {
		saved = withoutWrittenHeading(sections[at])
	}
	index := func(key meeting.EntryKey) int {
		return slices.IndexFunc(saved, func(e minutes.Entry) bool { return e.Key == key })
	}
	front, back := index(s.After)+1, len(saved)
	if s.Before != "" {
		back = index(s.Before)
	}
	if (s.After != "" && front == 0) || back < front {
		return unchangedEnds{}, false
	}
	return unchangedEnds{saved[:front], saved[back:]}, true
}

// A draftEntry stores the unsaved edits to one passage of the minutes. Front
// and Back count the unchanged lines at the start and the end of the passage.
// Lines replaces everything between them.
type draftEntry struct {
	Key   meeting.EntryKey `json:"key"`
	Omit  bool             `json:"omit,omitempty"`
	Front int              `json:"front,omitempty"`
	Lines []string         `json:"lines,omitempty"`
	Back  int              `json:"back,omitempty"`
	Fact  meeting.Fact     `json:"fact,omitzero"` // zero if the entry is unchanged
}

func (c MinutesChange) toAutosaveFormat() draft {
	d := draft{Seq: c.seq, Bases: c.bases, Headings: c.headings, Unfinished: c.unfinished}
	for _, s := range c.want {
		section, ends := draftSection{ID: s.ID}, c.ends[s.ID]
		if len(ends.front) > 0 {
			section.After = ends.front[len(ends.front)-1].Key
		}
		if len(ends.back) > 0 {
			section.Before = ends.back[0].Key
		}
		for _, e := range s.Entries {
			saved := c.readByKey()[e.Key]
			stored := draftEntryWithChangedLinesOnly(e, lastSavedLines(saved))
			if saved == nil || !entryMatchesState(e, *saved) {
				stored.Fact = e.Fact
			}
			section.Entries = append(section.Entries, stored)
		}
		d.Sections = append(d.Sections, section)
	}
	return d
}

// lastSavedLines returns the last saved text that the secretary wrote for the
// passage e of the minutes. It returns nil if e is nil.
func lastSavedLines(e *minutes.Entry) []string {
	if e == nil {
		return nil
	}
	return e.Lines
}

func draftEntryWithChangedLinesOnly(e minutes.EntryState, savedLines []string) draftEntry {
	shared, front, back := min(len(e.Lines), len(savedLines)), 0, 0
	for front < shared && e.Lines[front] == savedLines[front] {
		front++
	}
	for front+back < shared && e.Lines[len(e.Lines)-1-back] == savedLines[len(savedLines)-1-back] {
		back++
	}
	return draftEntry{Key: e.Key, Omit: e.Omit, Front: front, Lines: e.Lines[front : len(e.Lines)-back], Back: back}
}

// Encode returns c as a string for autosaving, or "" if nothing has changed.
// [DecodeChange] reverses it.
func (c MinutesChange) Encode() string {
	if len(c.want)+len(c.headings) == 0 && c.unfinished == (lineAddress{}) {
		return ""
	}
	encoded, _ := json.Marshal(c.toAutosaveFormat()) // strings and numbers cannot fail
	return string(encoded)
}

// ChangedText returns the text that the edit c adds to the minutes or rewrites.
// The lines are joined with "\n".
func (c MinutesChange) ChangedText() string { return c.toAutosaveFormat().changedText() }

// SalvageDraftText returns the newly typed lines in an encoded draft (an
// autosaved edit of the minutes). Use it to rescue the text if [DecodeChange]
// rejects the draft. If encoded cannot be parsed as JSON, it is returned
// unchanged.
func SalvageDraftText(encoded string) string {
	var d draft
	if err := json.Unmarshal([]byte(encoded), &d); err != nil {
		return encoded
	}
	return d.changedText()
}

func (d draft) changedText() string {
	var lines []string
	for _, h := range d.Headings {
		if h.Name != "" {
			lines = append(lines, headingMark+h.Name)
		}
	}
	for _, s := range d.Sections {
		for _, e := range s.Entries {
			lines = append(lines, e.Lines...)
			if e.Fact.Text != "" && e.Front+len(e.Lines)+e.Back == 0 {
				lines = append(lines, e.Fact.Text)
			}
		}
	}
	return strings.TrimSpace(strings.Join(lines, "\n"))
}

// errDraft is the error for a draft that does not belong to the meeting record.
var errDraft = errors.New("editor: the draft does not match the meeting record")

// DecodeChange parses an edit to the minutes that was serialised by
// [MinutesChange.Encode]. The edit must belong to the meeting m, but may be
// based on an earlier version of its minutes.
func DecodeChange(m *meeting.Meeting, encoded string) (MinutesChange, error) {
	var d draft
	if err := json.Unmarshal([]byte(encoded), &d); err != nil || d.Seq == 0 || d.Seq > m.Head().Seq {
		return MinutesChange{}, errDraft
	}

	then := m.AsOf(d.Seq)
	c := MinutesChange{read: WithStationery(then, paper.MinutesSections(then)), seq: d.Seq, bases: d.Bases}
	c.readByKey = indexEntries(c.read)
	c.ends = map[meeting.SectionID]unchangedEnds{}

	read := minutes.EntriesByKey(c.read)
	for _, s := range d.Sections {
		ends, fits := s.endsIn(c.read)
		if !fits {
			return MinutesChange{}, errDraft
		}
		c.ends[s.ID] = ends

		state := paper.SectionState{ID: s.ID}
		for _, e := range s.Entries {
			recorded := lastSavedLines(read[e.Key])
			if min(e.Front, e.Back) < 0 || e.Back > len(recorded)-e.Front {
				return MinutesChange{}, errDraft
			}
			lines := slices.Concat(recorded[:e.Front], e.Lines, recorded[len(recorded)-e.Back:])
			if saved := read[e.Key]; saved != nil && slices.Equal(lines, recorded) {
				e.Fact = cmp.Or(e.Fact, saved.Fact)
			}
			decoded := minutes.EntryState{Key: e.Key, Lines: lines, Omit: e.Omit, Fact: e.Fact}
			state.Entries = append(state.Entries, decoded)
		}
		c.want = append(c.want, state)
	}

	c.headings, c.unfinished = d.Headings, d.Unfinished
	c = c.withUnchangedEnds()
	c.want, c.bases = c.wantWithDetailsFrom(withPeopleOf(m, c.detailLines(m, "draft"))), nil
	return c, nil
}
