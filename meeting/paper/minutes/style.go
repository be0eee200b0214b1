package minutes

import (
	"maps"
	"slices"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/phrase"
)

// One writer produces both styles of minutes, and a fact has the same entry key
// in both. This file chooses the style and layout, and keeps the secretary's
// wording when the style changes.

// UnabridgedMinutes returns the unabridged minutes, even if the meeting
// normally uses concise ones. It returns nil before the meeting begins.
//
// The document is for settling disputes, so it has every step, time, vote and
// count. If the secretary reworded a passage, it prints the generated text
// first and then the rewording.
func UnabridgedMinutes(m *meeting.Meeting) []document.Document {
	if m.Began().IsZero() {
		return nil
	}
	w := newWriterInMode(m, mode{isMinutes: true, forDisputes: true, citesList: true})
	d := w.buildMinutes()
	d.File += w.LocaliseFileName(lang.Text{"-day-du", "-full-record"})
	d.Subject = append(d.Subject, w.Localise(lang.Text{"(Bản ghi đầy đủ diễn biến)", "(full record)"}))
	return []document.Document{d}
}

// generatedAndRewordedBlocks returns both versions of the entry e of the minutes: the
// generated text, and then the secretary's rewording under a label.
func (w *writer) generatedAndRewordedBlocks(e *Entry) []document.Block {
	label := w.CaptureBlocks(func() {
		w.WriteItalic(w.Localise(lang.Text{
			"Trong biên bản, đoạn này được ghi là:", "The minutes word this as follows:",
		}))
	})
	return slices.Concat(e.Generated, label, prose.BlocksFromMarkup(e.Lines))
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
		w.UsedPhrases = map[string]bool{}
		w.generateSections()
		return w.UsedPhrases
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
	if (!w.forDisputes && !w.M.HasSwitchedMinutesStyle()) || !w.needsOtherStyle(sections) {
		return sections
	}

	other := newWriterInMode(w.M, mode{isMinutes: true, concise: !w.concise, forReading: w.forReading})
	other.numberedView = w.numbered() // computing it would build these sections again
	for _, s := range other.applySecretaryEditsToSections(other.generateSections()) {
		home := slices.IndexFunc(sections, func(x Section) bool { return x.ID == s.ID })
		next := 0 // the index in the home section after the last entry that both styles have
		for _, theirs := range s.Entries {
			in, e := FindEntry(sections, theirs.Key)
			if theirs.isReworded() && theirs.Generated != nil && theirs.Key != entrykey.NotReached {
				if e == nil {
					in = &sections[home]
					in.Entries = slices.Insert(in.Entries, next, Entry{Key: theirs.Key})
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

// needsOtherStyle reports whether the secretary may have reworded a passage in the other style of minutes, given
// the sections that this style generates.
func (w *writer) needsOtherStyle(sections []Section) bool {
	generated := EntriesByKey(sections)
	return slices.ContainsFunc(w.M.EditedEntryKeys(), func(key meeting.EntryKey) bool {
		wording, e := w.M.Wording(key), generated[key]
		switch {
		case key.IsTypedText(), w.isTypedLine(key), len(wording.Lines) == 0:
			return false
		case e == nil || e.Generated == nil:
			return true
		case w.omitsWarnings:
			return false
		}
		return !slices.Equal(withoutHeaderRules(wording.Was), withoutHeaderRules(e.generatedLines()))
	})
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
	needsLongMinutes := func(e *meeting.Election) bool {
		last := w.M.LastRound(e)
		return last == nil || last.Stated == nil || !w.M.HasCustomAgendaNumbering()
	}
	if !w.Settings.Persons || !w.IsVietnamese() || slices.ContainsFunc(w.M.Elections, needsLongMinutes) {
		return false
	}
	return w.MeetingType.IsStaffMeeting || len(w.M.Rounds) == 0
}

// listsDecisionsAtEnd reports whether the minutes list all decisions and
// actions at the end, instead of under their agenda items. Short minutes do so,
// unless the agenda is unnumbered, has sub-items or has custom labels such as
// "a)". On a page, a vote stays under its heading.
func (w *writer) listsDecisionsAtEnd() bool {
	return w.usesShortMinutes() && !w.M.HasCustomAgendaNumbering() && !w.M.PrintsAsTyped()
}

// concisePhrases replaces, for each language, the standard phrases that are
// shorter in concise minutes.
var concisePhrases = map[lang.Lang]phrase.Set{
	lang.Vietnamese: {
		"minutes.chairs":      prose.ShortChairLabel,
		"minutes.secretaries": "Thư ký",
		"minutes.course":      "Nội dung",
		"minutes.decisions":   "Kết luận",
		"minutes.enough":      "Hội nghị đủ điều kiện tiến hành.",
		"minutes.scored":      "Kết quả chấm điểm của {số} đơn vị được ghi trong bảng điểm kèm theo.",
		"minutes.signed":      "Đại diện {số}/{tổng số} đơn vị đã ký giao ước thi đua năm {năm}.",
	},
	lang.English: {
		"minutes.enough": "A quorum was present.",
		"minutes.scored": "The table of scores is attached.",
	},
}
