package minutes

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// isTypedLine reports whether the entry with the given key is an action or a
// decision that prints as the secretary typed it, like any other text of hers.
func (w *writer) isTypedLine(key meeting.EntryKey) bool {
	return w.M.IsTypedLine(key) && w.M.Wording(key).Fact != meeting.Fact{}
}

// typedLineEntry returns the entry for a key that satisfies isTypedLine.
func (w *writer) typedLineEntry(key meeting.EntryKey) Entry {
	wording := w.M.Wording(key)
	state := EntryState{Key: key, Lines: wording.Lines, Omit: wording.Omit, Fact: wording.Fact}
	return Entry{EntryState: state, Kind: TextEntry, Reports: wording.Fact, wording: wording}
}

// factReportedBy returns the action or decision that an edit of the generated
// entry e corrects. A plain rewording stays one, so it returns the zero Fact for
// that.
func (w *writer) factReportedBy(e Entry) meeting.Fact {
	if len(e.Lines) > 0 {
		return e.wording.Fact
	}
	return w.M.Fact(e.Key)
}

// printTasksOfTypedDecisions adds, to each typed decision among entries, the
// sentence that says who carries it out.
func (w *writer) printTasksOfTypedDecisions(entries []Entry) {
	for i := range entries {
		e := &entries[i]
		if e.Kind != TextEntry || e.Printed == nil || w.M.Task(e.Key.DecisionID()) == nil {
			continue
		}
		d := w.M.Decision(e.Key.DecisionID())
		e.Printed = append(e.Printed, w.CaptureBlocks(func() { w.writeActionOfDecision(d) })...)
	}
}

// printOwnersOfTypedActions adds the owner to each typed action among entries whose
// line does not name them, such as "The handrail is to be reported."
func (w *writer) printOwnersOfTypedActions(entries []Entry) {
	for _, e := range entries {
		hasOwnerApart := e.Fact.Owner != "" && !e.Fact.Mentions.Owner
		if w.omitsOwners || e.Kind != TextEntry || len(e.Printed) == 0 || !hasOwnerApart {
			continue
		}

		label := w.Localise(lang.Text{" (Thực hiện: ", " (Owner: "})
		if !w.namesOwner(strings.Join(e.Lines, " "), e.Fact.Owner) {
			prose.ReplaceRuns(e.Printed[:1], func(runs []document.Run) []document.Run {
				return append(slices.Clip(runs), document.Run{Text: label + prose.AsName(e.Fact.Owner) + ")"})
			})
		}
	}
}

// namesOwner reports whether text has each name in the list owner. For a person at the meeting, the last word
// of the name is enough or, in English, the first.
func (w *writer) namesOwner(text, owner string) bool {
	words := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) })
	isUnnamed := func(called string) bool {
		parts := strings.Fields(called)
		has := func(i int) bool { // but not as the start of another name, such as "Hà Nội"
			at := slices.Index(words, parts[i])
			goesOn := at+1 < len(words) && name.IsCapitalised(words[at+1]) && !slices.Contains(parts, words[at+1])
			return at >= 0 && !goesOn
		}
		if _, isPerson := w.M.FindParticipantByName(strings.TrimSpace(called)); isPerson && len(parts) > 0 {
			return !has(len(parts)-1) && (w.IsVietnamese() || !has(0))
		}
		return !strings.Contains(name.Fold(text), name.Fold(called))
	}
	return !slices.ContainsFunc(strings.Split(owner, ","), isUnnamed)
}

// withoutMentionedDetails returns a copy of actions without the owners and due
// dates that their own texts give.
func withoutMentionedDetails(actions []*meeting.Action) []*meeting.Action {
	actions = slices.Clone(actions)
	for i, a := range actions {
		actions[i] = new(*a)
		if a.Mentions.Owner {
			actions[i].Owner = ""
		}
		if a.Mentions.Due {
			actions[i].Due = ""
		}
	}
	return actions
}

// wordingAfterFactEdit returns the data to save after an edit of e that changes
// its action or decision, or the line that states it. lines holds the normalised
// lines of edited. ok is false for any other edit.
func (e *Entry) wordingAfterFactEdit(edited EntryState, lines []string) (_ meeting.EntryWording, ok bool) {
	fact := edited.Fact
	if e.Kind == TextEntry && fact == (meeting.Fact{}) {
		fact = e.Fact
	}
	switch {
	case fact == meeting.Fact{}:
		return meeting.EntryWording{}, false
	case fact.Removed || (e.Kind == TextEntry && len(lines) == 0):
		return meeting.EntryWording{Fact: meeting.Fact{Removed: true}}, true
	case fact == e.wording.Fact && edited.Omit == e.Omit && slices.Equal(lines, e.wording.Lines):
		return e.wording, true // a dismissed warning stays dismissed
	}
	return meeting.EntryWording{Lines: lines, Omit: edited.Omit, Fact: fact}, len(lines) > 0 || fact != e.Reports
}

// sparingRepeatedDecision returns want, unless it deletes a decision from the
// list of decisions while the decision also has an entry under its item. It then
// only leaves the decision out of that list.
func (d *editBuilder) sparingRepeatedDecision(want EntryState) EntryState {
	own := meeting.DecisionKey(want.Key.DecisionID())
	if want.Fact.Removed && want.Key != own && d.read[own] != nil {
		return EntryState{Key: want.Key, Omit: true}
	}
	return want
}

// keepingTheirDetails returns mine, an edited action, with any owner or due date
// that only another device changed. base is the action before either edit.
func keepingTheirDetails(mine, base, theirs meeting.Fact) meeting.Fact {
	if mine.Text == "" || theirs.Text == "" {
		return mine
	}
	if mine.Owner == base.Owner {
		mine.Owner, mine.Mentions.Owner = theirs.Owner, mine.Mentions.Owner && mine.Owner == theirs.Owner
	}
	if mine.Due == base.Due {
		mine.Due, mine.Mentions.Due = theirs.Due, mine.Mentions.Due && mine.Due == theirs.Due
	}
	return mine
}

// conflictsWithFactOf reports whether another device has corrected or cancelled
// the action or decision that the edit mine changes. base is the meeting before
// either change.
func conflictsWithFactOf(m, base *meeting.Meeting, mine meeting.EntryEdit) bool {
	if mine.Fact == (meeting.Fact{}) {
		return false
	}
	if d := m.Decision(mine.Key.DecisionID()); d != nil && d.Struck != "" {
		return !mine.Fact.Removed
	}
	theirs := m.Fact(mine.Key).Text
	return theirs != "" && theirs != base.Fact(mine.Key).Text && theirs != mine.Fact.Text
}
