package papertest

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
)

// WithThreeActions assigns the actions v1, v2 and v3 to different members.
func (h *Meeting) WithThreeActions() *Meeting {
	h.T.Helper()
	return h.Assign("v1", "Pay the rent", "Ann").Assign("v2", "Post it", "Ben").Assign("v3", "File it", "Cy")
}

// AddRecap adds a recap of the actions at the end of a section.
func (h *Meeting) AddRecap(section meeting.SectionID, layout minutes.RecapLayout) *Meeting {
	h.T.Helper()
	return h.Now(h.editOf(section, func(entries []minutes.EntryState) []minutes.EntryState {
		return append(entries, paper.ActionRecap(h.M, layout).EntryState)
	}))
}

// Now records the events one minute after the last one.
func (h *Meeting) Now(bodies ...meeting.Body) *Meeting {
	h.T.Helper()
	return h.At(0, h.Minute()+1, bodies...)
}

// Minute returns the time of the last event, in minutes since midnight.
func (h *Meeting) Minute() int { return int(h.M.Head().At.Sub(h.Day).Minutes()) }

// Undo undoes the last action.
func (h *Meeting) Undo() *Meeting {
	h.T.Helper()
	last, err := h.M.LastAction()
	if err != nil {
		h.T.Fatal(err)
	}
	undo, _ := h.M.EventToUndo(last) // the last action has nothing that depends on it
	return h.Now(undo)
}

// Redo redoes the action that was undone last.
func (h *Meeting) Redo() *Meeting {
	h.T.Helper()
	next, err := h.M.NextAction()
	if err != nil {
		h.T.Fatal(err)
	}
	return h.Now(meeting.Redone{Seq: next.Event.Seq})
}

// Entry returns the entry with the given key, which must exist.
func (h *Meeting) Entry(key meeting.EntryKey) minutes.Entry {
	h.T.Helper()
	_, e := minutes.FindEntry(paper.MinutesSections(h.M), key)
	if e == nil {
		h.T.Fatalf("there is no entry %s", key)
	}
	return *e
}

// editOf returns the payload for a change to the entries of a section.
func (h *Meeting) editOf(id meeting.SectionID,
	change func([]minutes.EntryState) []minutes.EntryState,
) meeting.MinutesEdited {
	h.T.Helper()
	read := paper.MinutesSections(h.M)
	state := minutes.SectionByID(read, id).State()
	state.Entries = change(state.Entries)
	b, changed := paper.DiffMinutes(read, []paper.SectionState{state})
	if !changed {
		h.T.Fatalf("the edit of %s changes nothing", id)
	}
	return b
}

// AddText returns the payload that adds a text at the end of a section.
func (h *Meeting) AddText(section meeting.SectionID, id meeting.ID, lines ...string) meeting.MinutesEdited {
	h.T.Helper()
	return h.editOf(section, func(entries []minutes.EntryState) []minutes.EntryState {
		return append(entries, minutes.EntryState{Key: meeting.TypedTextKey(id), Lines: lines})
	})
}

// Write adds a text at the end of a section.
func (h *Meeting) Write(section meeting.SectionID, lines ...string) *Meeting {
	h.T.Helper()
	return h.Now(h.AddText(section, meeting.ID("t"+strconv.FormatUint(h.M.Head().Seq, 10)), lines...))
}

// Change returns the payload that gives an entry another state.
func (h *Meeting) Change(want minutes.EntryState) meeting.MinutesEdited {
	h.T.Helper()
	section, _ := minutes.FindEntry(paper.MinutesSections(h.M), h.Entry(want.Key).Key)
	return h.editOf(section.ID, func(entries []minutes.EntryState) []minutes.EntryState {
		entries[slices.IndexFunc(entries, func(e minutes.EntryState) bool { return e.Key == want.Key })] = want
		return entries
	})
}

// Reword replaces the text of an entry.
func (h *Meeting) Reword(key meeting.EntryKey, lines ...string) *Meeting {
	h.T.Helper()
	return h.Now(h.Change(minutes.EntryState{Key: key, Lines: lines}))
}

// Omit leaves entries out of the minutes.
func (h *Meeting) Omit(keys ...meeting.EntryKey) *Meeting {
	h.T.Helper()
	for _, key := range keys {
		h.Now(h.Change(minutes.EntryState{Key: key, Omit: true}))
	}
	return h
}

// Move moves an entry to the end of a section.
func (h *Meeting) Move(key meeting.EntryKey, to meeting.SectionID) *Meeting {
	h.T.Helper()
	read := paper.MinutesSections(h.M)
	state := minutes.SectionByID(read, to).State()
	state.Entries = slices.DeleteFunc(state.Entries, func(other minutes.EntryState) bool { return other.Key == key })
	state.Entries = append(state.Entries, h.Entry(key).EntryState)
	b, changed := paper.DiffMinutes(read, []paper.SectionState{state})
	if !changed {
		h.T.Fatalf("%s does not move", key)
	}
	return h.Now(b)
}

// WantWarning checks the warning of an entry.
func (h *Meeting) WantWarning(key meeting.EntryKey, want minutes.Warning) *Meeting {
	h.T.Helper()
	if got := h.Entry(key).Warning; got != want {
		h.T.Fatalf("%s has warning %d, want %d", key, got, want)
	}
	return h
}

// Assign records an action.
func (h *Meeting) Assign(id meeting.ID, text, owner string) *Meeting {
	h.T.Helper()
	return h.Now(meeting.ActionGiven{ID: id, Text: text, Owner: owner})
}

// Vote records a motion and its show of hands.
func (h *Meeting) Vote(id meeting.ID, motion string, agree, disagree int) *Meeting {
	h.T.Helper()
	return h.VoteByHands(0, h.Minute()+1, id, motion, agree, disagree)
}

// WantTidied fails the test unless tidying would change the minutes to the given
// lines and no others.
func (h *Meeting) WantTidied(want ...string) {
	h.T.Helper()
	var got []string
	for _, proposal := range minutes.ProposeTidying(h.M, paper.MinutesSections(h.M)) {
		for i, line := range proposal.After {
			if line != proposal.Before[i] {
				got = append(got, line)
			}
		}
	}
	if !slices.Equal(got, want) {
		h.T.Errorf("tidying proposes %q, want %q", got, want)
	}
}

// ListDecisions puts the closing list of decisions into the minutes.
func (h *Meeting) ListDecisions() *Meeting {
	h.T.Helper()
	return h.Now(meeting.EditToListDecisions())
}
