package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
)

// Confidential returns the minutes of the confidential agenda items of m.
func Confidential(m *meeting.Meeting) document.Document {
	return newMinutesWriter(m, m.MinutesStyle()).buildConfidentialMinutes(m.Secrets())
}

func (w *writer) buildConfidentialMinutes(secrets meeting.Secrets) document.Document {
	sections := w.buildSections()
	for i := range sections {
		sections[i].Entries = w.confidentialEntries(sections, sections[i], secrets)
	}
	last := len(sections) - 1
	w.Body = nil
	w.WriteItalic(w.Localise(lang.Text{
		"Phần họp kín, lưu riêng. Không gửi kèm biên bản công khai.",
		"Confidential. Keep this document apart from the public minutes.",
	}))
	if chairs := w.officersThroughout(meeting.Chair); len(chairs) > 0 && !w.IsVietnamese() {
		w.writeNameList(w.Phrase("minutes.chairs"), chairs)
	}
	if secretaries := w.officersThroughout(meeting.Secretary); len(secretaries) > 0 { // the chair may sign alone
		w.writeNameList(w.MinuteTakerLabel(), secretaries)
	}
	w.WriteBlocks(PrintedBlocks(sections[:last]...)...)
	for _, a := range w.M.FormalCorrections {
		if secrets.IsCorrectionConfidential(a) {
			w.writeCorrection(a)
		}
	}
	d := w.newPartOfMinutes(w.Localise(lang.Text{"BIÊN BẢN HỌP KÍN", "Confidential minutes"}))
	d.Draft = w.M.Phase() != meeting.Ended
	d.Signatures = w.minutesSignatures()
	w.setAnnexes(&d, sections[last], "Biên bản họp kín")
	return d
}

// officersThroughout returns the names of the officers with the given role. It returns nil if any of
// them missed part of the meeting or handed over the chair, because the confidential minutes have no
// attendance that would say so.
func (w *writer) officersThroughout(role meeting.Role) []string {
	missedPart := func(o meeting.Officer) bool {
		return slices.ContainsFunc(w.M.Units, func(u *meeting.Unit) bool {
			return name.Equal(u.Attendee().Name, o.Person.Name) && len(w.attendance.StayRemarks(u)) > 0
		})
	}

	handedOver := role == meeting.Chair && len(w.M.Handovers) > 0
	if handedOver || slices.ContainsFunc(w.M.OfficersAttending(role), missedPart) {
		return nil
	}
	return w.OfficerNames(role)
}

// confidentialEntries returns the passages of the section s that are left out
// of the public minutes. The section's heading comes first. allSections holds
// every section of the minutes.
func (w *writer) confidentialEntries(allSections []Section, s Section, secrets meeting.Secrets) []Entry {
	if s.Item != nil && secrets.HasItem(s.Item.ID) {
		if len(s.Entries) == 0 {
			return nil
		}
		opening := Entry{Printed: w.CaptureBlocks(func() { w.writeOpeningOfConfidentialItem(s.Item, secrets) })}
		return slices.Insert(slices.Clone(s.Entries), 1, opening)
	}
	entries := slices.DeleteFunc(slices.Clone(s.EntriesAfterHeading()), func(e Entry) bool {
		parent, _ := FindEntry(allSections, e.annexOf)
		annexed := e.annexOf != "" && parent != nil && secrets.HasItem(parent.ID.AgendaItemID())
		return e.Printed == nil || (!annexed && !secrets.IsEntryConfidential(e.Key))
	})
	hasHeading := len(s.EntriesAfterHeading()) < len(s.Entries) && s.ID != meeting.HeadSection
	if len(entries) == 0 || !hasHeading {
		return entries
	}
	heading := s.Entries[0]
	if s.ID == meeting.DecisionsSection && heading.Printed == nil { // short minutes list them as conclusions
		heading.Printed = heading.Generated
	}
	return slices.Insert(entries, 0, heading)
}

// writeOpeningOfConfidentialItem writes the lines that follow an item's heading in the confidential minutes.
func (w *writer) writeOpeningOfConfidentialItem(it *meeting.Item, secrets meeting.Secrets) {
	if !secrets.IsConfidential(it.ID) { // a sub-item is part of its parent's session
		w.writeClosedSession(it)
	}

	if w.M.WasTakenWithParent(it) {
		covered := lang.Text{"Đã được thông qua khi biểu quyết chung.", "Covered by the consent vote."}
		w.WriteParagraph(w.Localise(covered))
	}
}

// discardRewordingThatQuotesSecrets removes confidential words from the
// summaries in the public minutes. The secretary edits the full minutes, and so
// may name a confidential sub-item or election in a summary. Any such summary
// is reset to the text that the program generated.
func (w *writer) discardRewordingThatQuotesSecrets(sections []Section) {
	if !w.M.IsRedacted() {
		return
	}
	for _, s := range sections {
		for i := range s.Entries {
			if e := &s.Entries[i]; e.isReworded() && e.isAboutWholeMeeting() && e.rewordingLeaksConfidentialWord(w.M) {
				e.Lines, e.wording = nil, meeting.EntryWording{Omit: e.Omit}
			}
		}
	}
}

// isAboutWholeMeeting reports whether the passage e of the minutes can cover
// several agenda items. The list of attachments is an example.
func (e *Entry) isAboutWholeMeeting() bool {
	kind, _, _ := strings.Cut(string(e.Key), "/")
	return slices.Contains([]string{"head", "end", "other", entrykey.Offices}, kind) || isListingKey(e.Key)
}

// rewordingLeaksConfidentialWord reports whether the secretary's rewording of
// the passage e would reveal a word from the confidential parts of m.
//
// A confidential word is revealed if the rewording keeps it from the original
// text, although the public version of the passage omits it.
//
// The caller must have generated e from the public view of m, which has no
// confidential content.
func (e *Entry) rewordingLeaksConfidentialWord(m *meeting.Meeting) bool {
	words := func(lines []string) []string { return strings.Fields(name.Search(strings.Join(lines, " "))) }
	public, was := words(slices.Concat(e.generatedLines(), e.linesInOtherStyle)), words(e.wording.Was)
	kept := slices.DeleteFunc(words(e.Lines), func(word string) bool {
		return !slices.Contains(was, word) || slices.Contains(public, word)
	})
	return len(kept) > 0 && slices.ContainsFunc(words(m.ConfidentialTexts()), func(word string) bool {
		return slices.Contains(kept, word)
	})
}

// omitsConfidentialItem reports whether the agenda item is confidential and the document is
// public, so that it must omit the content of the item.
func (w *writer) omitsConfidentialItem(it *meeting.Item) bool {
	_, confidential := w.M.ClosedSession(it.ID)
	return confidential && w.M.IsRedacted()
}
