package minutes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// This file copies a leader's directions from the minutes, for the notice of conclusions,
// the news item and the slide.

// An address holds the directions of one speaker.
type address struct {
	speaker string // empty if nobody was named
	blocks  []document.Block
}

// Directions returns what a leader told the meeting in a closing address, as the public minutes
// word it. It returns nil if there are no directions.
func Directions(m *meeting.Meeting) (blocks []document.Block) {
	for _, a := range addresses(m) {
		blocks = append(blocks, a.blocks...)
	}
	return blocks
}

// writeDirections writes the directions, each speaker's after a line with their name.
// An address may also praise, so that line does not call it "Nhiệm vụ" in any type of meeting.
func (w *writer) writeDirections() {
	for _, a := range addresses(w.M) {
		w.writeAssigner(w.PhraseForAnyType, a.speaker)
		w.WriteBlocks(a.blocks...)
	}
}

// addresses returns the directions in the public minutes of m, in printed order.
func addresses(m *meeting.Meeting) (all []address) {
	if !slices.ContainsFunc(m.Items, m.TakesDirections) {
		return nil
	}
	w := newMinutesWriter(m.Public(), m.MinutesStyle())
	w.omitsOwners = true
	for _, s := range w.buildSections() {
		for entries := w.entriesWithDirections(s); len(entries) > 0; {
			var next address
			next, entries = w.cutDirections(entries)
			if last := len(all) - 1; last >= 0 && all[last].speaker == next.speaker {
				all[last].blocks = append(all[last].blocks, next.blocks...)
			} else {
				all = append(all, next)
			}
		}
	}
	return all
}

// entriesWithDirections returns the entries of s that hold directions: actions, typed text and
// the note on the address.
func (w *writer) entriesWithDirections(s Section) (entries []Entry) {
	if !w.M.TakesDirections(s.Item) {
		return nil
	}
	for _, e := range s.Entries {
		isTyped := e.Kind == TextEntry && e.Key.DecisionID() == "" && e.Key.Detail() == "" && len(e.Printed) > 0
		isNote := e.speech != nil && w.M.GivesDirections(e.speech) && (e.speech.Note != "" || e.isReworded())
		if !e.Omit && (isTyped || isNote || e.action != nil) {
			entries = append(entries, e)
		}
	}
	return w.withoutOtherText(s.Item, entries)
}

// withoutOtherText returns the entries of an agenda item without any ordinary text that no typed
// direction of the same speaker follows, such as the chair's introduction and reply. A paragraph of an
// address counts as a direction, even if it is no action. Text that the heading only proposes for the
// notice never does.
func (w *writer) withoutOtherText(it *meeting.Item, entries []Entry) (kept []Entry) {
	directsBelow := map[string]bool{}
	isProposed := w.needsConfirmedRemarks() && w.hasProposedRemarks(it)
	for _, e := range slices.Backward(entries) {
		speaker := w.M.SpeakerOfDirection(e.Key)
		isOtherText := e.Key.IsTypedText() && !w.M.IsPartOfAddress(e.Key)
		if isOtherText && (isProposed || !directsBelow[speaker]) {
			end := len(e.Lines)
			for end > 0 && !w.M.WasAction(it.ID, e.Lines[end-1]) {
				end--
			}
			if end == 0 || speaker == "" {
				continue
			}
			e.Printed = prose.BlocksFromMarkup(e.Lines[:end])
		}
		directsBelow[speaker] = directsBelow[speaker] || (e.speech == nil && e.action == nil)
		kept = append(kept, e)
	}
	slices.Reverse(kept)
	return kept
}

// cutDirections returns the directions that start entries, and the remaining entries. It takes
// one entry, or a whole list of actions from forms.
func (w *writer) cutDirections(entries []Entry) (_ address, rest []Entry) {
	switch e := entries[0]; {
	case e.speech != nil && e.isReworded(): // the secretary's words name the speaker
		return address{"", e.Printed}, entries[1:]
	case e.speech != nil:
		note := w.CaptureBlocks(func() { w.WriteTypedText(e.speech.Note, e.speech.Markup) })
		return address{e.speech.Speaker, note}, entries[1:]
	case e.action == nil:
		return address{w.speakerOfTypedEntry(e.Key), e.Printed}, entries[1:]
	}
	var actions []*meeting.Action
	for _, e := range entries {
		if e.action == nil || e.action.By != entries[0].action.By {
			break
		}
		actions = append(actions, e.action)
	}
	list := w.newActionList(actions)
	list.fullStops = true
	return address{actions[0].By, w.CaptureBlocks(func() {
		for i := range actions {
			w.writeActionListItem(list, i)
		}
	})}, entries[len(actions):]
}

// speakerOfTypedEntry returns who gave the direction in the typed entry with the given key.
func (w *writer) speakerOfTypedEntry(key meeting.EntryKey) string {
	for _, a := range w.M.Actions {
		if a.ID == key.ActionID() {
			return w.M.AssignerOf(a)
		}
	}
	return w.M.SpeakerOfDirection(key)
}

// isGivenInFullByDirections reports whether writeDirections prints all that is known of the action.
func (w *writer) isGivenInFullByDirections(action *meeting.Action) bool {
	key, item := meeting.ActionKey(action.ID), action.Item
	if movedTo := w.M.SectionOf(key); movedTo != "" {
		item = movedTo.AgendaItemID()
	}
	hasOwnerApart, hasDueApart := action.Owner != "" && !action.Mentions.Owner, action.Due != "" && !action.Mentions.Due
	hasDetailsApart := w.isTypedLine(key) && (hasOwnerApart || hasDueApart || action.With != "")
	return w.M.TakesDirections(w.M.Item(item)) && !hasDetailsApart && (w.isTypedLine(key) || !w.listsDecisionsAtEnd())
}

// introducesTypedDirections reports whether the speech s is an address, and the secretary has
// typed its directions below it.
func (w *writer) introducesTypedDirections(s *meeting.Speech) bool {
	if !w.M.GivesDirections(s) {
		return false
	}
	order := w.M.EntryOrderInSection(meeting.ItemSection(s.Item))
	at := slices.Index(order, meeting.SpeechKey(s.ID))
	return at >= 0 && slices.ContainsFunc(order[at+1:], func(key meeting.EntryKey) bool {
		return w.mayBeDirection(key) && w.M.SpeakerOfDirection(key) == s.Speaker
	})
}

// mayBeDirection reports whether key identifies a typed action or decision, or a paragraph of an address.
func (w *writer) mayBeDirection(key meeting.EntryKey) bool {
	return w.isTypedLine(key) || (key.IsAddress() && len(w.M.Wording(key).Lines) > 0)
}
