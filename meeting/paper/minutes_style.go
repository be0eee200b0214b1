package paper

import (
	"maps"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// One writer produces both styles of minutes, and a fact has the same entry key
// in both. This file chooses the style and layout, and keeps the secretary's
// wording when the style changes.

// newMinutesWriter returns a writer for the minutes of m. style selects how
// detailed they are, such as concise or full.
func newMinutesWriter(m *meeting.Meeting, style meeting.MinutesStyle) *writer {
	w := newWriter(m)
	w.isMinutes, w.concise = true, style == meeting.ConciseMinutes
	return w
}

// UnabridgedMinutes returns the unabridged minutes, even if the meeting
// normally uses concise ones. It returns nil before the meeting begins.
//
// The document is for settling disputes, so it has every step, time, vote and
// count. If the secretary reworded a passage, it prints the generated text
// first and then the rewording.
func UnabridgedMinutes(m *meeting.Meeting) []Document {
	if m.Began().IsZero() {
		return nil
	}
	w := newMinutesWriter(m, meeting.FullRecord)
	w.forDisputes = true
	d := w.buildMinutes()
	d.File += w.localise(lang.Text{"-day-du", "-full-record"})
	d.Subject = append(d.Subject, w.localise(lang.Text{"(Bản ghi đầy đủ diễn biến)", "(full record)"}))
	return []Document{d}
}

// generatedAndRewordedBlocks returns both versions of the entry e of the minutes: the
// generated text, and then the secretary's rewording under a label.
func (w *writer) generatedAndRewordedBlocks(e *Entry) []Block {
	label := w.captureBlocks(func() {
		w.writeItalic(w.localise(lang.Text{
			"Trong biên bản, đoạn này được ghi là:", "The minutes word this as follows:",
		}))
	})
	return slices.Concat(e.Generated, label, blocksFromMarkup(e.Lines))
}

// PhrasesOmittedByConciseMinutes finds the organisation's custom sentences that
// the full minutes of m would print but the concise minutes leave out. It
// returns their keys, sorted. It returns nil if m does not use concise minutes.
func PhrasesOmittedByConciseMinutes(m *meeting.Meeting) (phraseKeys []string) {
	if len(m.Phrases) == 0 || m.MinutesStyle() != meeting.ConciseMinutes {
		return nil
	}
	usedBy := func(style meeting.MinutesStyle) map[string]bool {
		w := newMinutesWriter(m, style)
		w.usedPhrases = map[string]bool{}
		w.generateSections()
		return w.usedPhrases
	}
	unused, concise := usedBy(meeting.FullRecord), usedBy(meeting.ConciseMinutes)
	maps.DeleteFunc(unused, func(key string, _ bool) bool { return concise[key] })
	return slices.Sorted(maps.Keys(unused))
}

// keepRewordingAcrossMinutesStyles preserves the secretary's rewording when she
// switches between concise and full minutes. Some passages exist in only one of
// the two styles. The result is sections, plus any passage that she reworded in
// the other style and that the current style lacks.
func (w *writer) keepRewordingAcrossMinutesStyles(sections []Section) []Section {
	isReworded := func(key meeting.EntryKey) bool { return !key.IsTypedText() && len(w.m.Wording(key).Lines) > 0 }
	if !slices.ContainsFunc(w.m.EditedEntryKeys(), isReworded) || (!w.forDisputes && !w.m.HasSwitchedMinutesStyle()) {
		return sections
	}
	other := newMinutesWriter(w.m, meeting.FullRecord)
	other.concise, other.forReading = !w.concise, w.forReading
	for _, s := range other.applySecretaryEditsToSections(other.generateSections()) {
		home := slices.IndexFunc(sections, func(x Section) bool { return x.ID == s.ID })
		next := 0 // the index in the home section after the last entry that both styles have
		for _, theirs := range s.Entries {
			in, e := FindEntry(sections, theirs.Key)
			if theirs.isReworded() && theirs.Generated != nil && theirs.Key != notReachedKey {
				if e == nil {
					in = &sections[home]
					in.Entries = slices.Insert(in.Entries, next, Entry{EntryState: EntryState{Key: theirs.Key}})
					e = &in.Entries[next]
				}
				e.rememberTextFromOtherMinutesStyle(theirs)
			}
			if e != nil && in.ID == s.ID {
				next = 1 + slices.IndexFunc(in.Entries, func(x Entry) bool { return x.Key == theirs.Key })
			}
		}
	}
	return sections
}

// rememberTextFromOtherMinutesStyle stores in the passage e the text that it
// has in the other style of minutes. The two styles are concise and full. For
// example, if the minutes are concise, inOtherStyle is the same passage in the
// full minutes. The stored text later shows whether the secretary reworded e
// before she switched styles.
//
// If the current style generates no text for e, then e also takes the text of
// inOtherStyle, so that the passage does not disappear.
func (e *Entry) rememberTextFromOtherMinutesStyle(inOtherStyle Entry) {
	e.linesInOtherStyle = inOtherStyle.generatedLines()
	if e.Generated == nil {
		e.Generated, e.entrySource, e.onlyInOtherStyle = inOtherStyle.Generated, inOtherStyle.entrySource, true
	}
}

// wasRewordedBeforeMinutesStyleChanged reports whether the secretary reworded
// the passage e and then switched the minutes from the concise style to the
// full style, or the reverse. It returns false once the secretary has confirmed
// that the rewording should stay.
func (e *Entry) wasRewordedBeforeMinutesStyleChanged() bool {
	was := withoutHeaderRules(e.wording.Was)
	if e.linesInOtherStyle == nil || !slices.Equal(was, withoutHeaderRules(e.linesInOtherStyle)) {
		return false
	}
	if e.onlyInOtherStyle {
		return !e.wording.Confirmed
	}
	return !slices.Equal(was, withoutHeaderRules(e.GeneratedLines))
}

// usesShortMinutes reports whether the meeting gets short minutes, which focus
// on conclusions and actions.
//
// Short minutes are only for Vietnamese meetings whose members are individuals.
// The meeting must be a staff meeting (họp giao ban) or hold no votes.
//
// A meeting with elections or awards must meet two more conditions. Every such
// result must have been entered without vote counts. The agenda must also have
// sub-items or custom labels, or be unnumbered.
func (w *writer) usesShortMinutes() bool {
	needsLongMinutes := func(t *meeting.Title) bool {
		last := w.m.LastRound(t)
		return last == nil || last.Stated == nil || !w.m.HasCustomAgendaNumbering()
	}
	if !w.settings.Persons || !w.isVietnamese() || slices.ContainsFunc(w.m.Titles, needsLongMinutes) {
		return false
	}
	return w.meetingType.isStaffMeeting || len(w.m.Rounds) == 0
}

// listsDecisionsAtEnd reports whether the minutes list all decisions and
// actions at the end, instead of under their agenda items. Short minutes do so,
// unless the agenda is unnumbered, has sub-items or has custom labels such as
// "a)".
func (w *writer) listsDecisionsAtEnd() bool {
	return w.usesShortMinutes() && !w.m.HasCustomAgendaNumbering()
}
