package disclosure

import (
	"iter"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"thuky/meeting"
)

// facts yields the ID and the wording of everything in m that
// [meeting.Secrets.IsConfidential] can judge.
func facts(m *meeting.Meeting) iter.Seq2[meeting.ID, string] {
	return func(yield func(meeting.ID, string) bool) {
		more := true
		add := func(id meeting.ID, wording string) { more = more && yield(id, wording) }
		for _, it := range m.Items {
			add(it.ID, it.Name)
		}
		for _, s := range m.Speeches {
			add(s.ID, s.Speaker)
		}
		for _, e := range m.Elections {
			add(e.ID, e.Name)
		}
		for _, r := range m.Rounds {
			add(r.ID, r.Subject)
		}
		for _, d := range m.Decisions {
			add(d.ID, d.Text)
		}
		for _, a := range m.Actions {
			add(a.ID, a.Text)
		}
	}
}

// typedTexts yields the passages that the secretary typed in the minutes of m.
func typedTexts(m *meeting.Meeting) iter.Seq[meeting.Text] {
	keys := m.EditedEntryKeys()
	for _, it := range m.Items {
		keys = append(keys, meeting.NoteKey(it.ID))
	}
	return func(yield func(meeting.Text) bool) {
		for _, key := range keys {
			if text, exists := m.Text(key); exists && !yield(text) {
				return
			}
		}
	}
}

// proseLines returns the lines of running text in m: its minutes, notes, motions,
// decisions and actions. It leaves out the passages for which skip is true.
func proseLines(m *meeting.Meeting, skip func(meeting.EntryKey) bool) (lines []string) {
	add := func(text string) { lines = append(lines, strings.Split(text, "\n")...) }
	for _, key := range slices.DeleteFunc(m.EditedEntryKeys(), skip) {
		lines = append(lines, m.Wording(key).Lines...)
	}
	for _, it := range m.Items {
		add(it.Note)
		lines = append(lines, it.Slot.Lines...)
		for _, words := range m.ChosenMotions(it) {
			add(words)
		}
		for _, s := range it.Submissions {
			add(s.Question)
		}
	}
	for _, s := range m.Speeches {
		add(s.Note)
	}
	for _, r := range m.Rounds {
		add(r.Subject)
		add(r.OwnWords())
	}
	for _, d := range m.Decisions {
		add(d.Text)
	}
	for _, a := range m.Actions {
		add(a.Text)
	}
	return lines
}

// minSecretLength is the fewest characters that a confidential line must have to
// be recognised in a copy. A shorter line would be found by chance, so it counts
// only if it has left its place.
const minSecretLength = 8

// findRepeatedSecret returns a confidential line of before whose words have been
// moved, copied or restored to a public text of after. It returns "" if there is
// none.
func findRepeatedSecret(before, after *meeting.Meeting) string {
	skipNone := func(meeting.EntryKey) bool { return false }
	public := proseLines(before.Public(), skipNone)
	// The wording of a confidential fact outlives an undo of that fact, but is
	// not printed.
	added := without(proseLines(after.Public(), before.Secrets().IsEntryConfidential), public)
	if len(added) == 0 {
		return ""
	}
	publicText, addedText := strings.Join(public, "\n"), strings.Join(added, "\n")
	erased := erasedSecrets(before, added)
	remaining := without(proseLines(after, skipNone), added)
	restored := slices.DeleteFunc(added, func(line string) bool { return !erased[line] })
	for _, line := range slices.Concat(without(proseLines(before, skipNone), public), restored) {
		recognisable := utf8.RuneCountInString(line) >= minSecretLength || !slices.Contains(remaining, line)
		if recognisable && strings.Contains(addedText, line) && !strings.Contains(publicText, line) {
			return line
		}
	}
	return ""
}

// erasedSecrets returns lines of the minutes that were under a confidential agenda item when an edit
// replaced them, including all such lines among wanted. The history can restore such a line
// after its passage has left that item.
func erasedSecrets(m *meeting.Meeting, wanted []string) map[string]bool {
	erased, replacedAfter := map[string]bool{}, passagesReplaced(m, wanted)
	for earlier := range m.StatesAfter(maps.Keys(replacedAfter)) {
		for _, key := range replacedAfter[earlier.Head().Seq] {
			if earlier.OutermostConfidentialItem(earlier.SectionOf(key).AgendaItemID()) == nil {
				continue
			}
			for _, line := range earlier.Wording(key).Lines {
				erased[line] = true
			}
		}
	}
	return erased
}

// passagesReplaced returns the keys of the passages that may have had one of the given lines when an edit
// replaced them, by the number of the event before that edit.
func passagesReplaced(m *meeting.Meeting, lines []string) map[uint64][]meeting.EntryKey {
	isWanted := map[string]bool{}
	for _, line := range lines {
		isWanted[line] = true
	}

	replaced, hasLine := map[uint64][]meeting.EntryKey{}, map[meeting.EntryKey]bool{}
	for _, s := range m.Trail() {
		edit, _ := s.Body.(meeting.MinutesEdited)
		for _, e := range edit.Entries {
			if hasLine[e.Key] {
				before := s.Event.Seq - 1
				replaced[before] = append(replaced[before], e.Key)
			}

			isFact := e.Fact != meeting.Fact{} // a form or a tick may have changed its words since
			hasLine[e.Key] = isFact || slices.ContainsFunc(e.Lines, func(line string) bool { return isWanted[line] })
		}
	}
	return replaced
}

// without returns the lines that are not among the others. It modifies lines.
func without(lines, others []string) []string {
	known := map[string]bool{"": true}
	for _, line := range others {
		known[line] = true
	}
	return slices.DeleteFunc(lines, func(line string) bool { return known[line] })
}
