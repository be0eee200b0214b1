package history

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A version is an earlier text of a passage of the minutes.
type version struct {
	key     meeting.EntryKey
	lines   []string
	restore meeting.MinutesEdited
}

// restorableMinutesVersions returns the old texts that the user can restore to
// the minutes by selecting the event s in the history. There is at most one
// text for each passage that s edited. A text is left out if it is already in
// the minutes or can no longer be restored. The result is nil if s did not edit
// the minutes.
func restorableMinutesVersions(c *ui.Context, s meeting.Step) (versions []version) {
	edit, _ := s.Body.(meeting.MinutesEdited)
	seen := map[meeting.EntryKey]bool{}
	for _, e := range edit.Entries {
		if seen[e.Key] {
			continue
		}
		v := versionAt(c.Meeting, e.Key, s.Event.Seq)
		for _, part := range v.restore.Entries {
			seen[part.Key] = true
		}
		wording := meeting.MinutesEdited{Entries: v.restore.Entries}
		if len(v.lines) > 0 && c.CheckFunc(wording)() == nil {
			versions = append(versions, v)
		}
	}
	return versions
}

// versionAt returns the passage with the given key as the event numbered seq left it or,
// if that event deleted it, as it was before. The parts of a long text count as one passage.
func versionAt(m *meeting.Meeting, key meeting.EntryKey, seq uint64) version {
	isOther := func(k meeting.EntryKey) bool { return k.Whole() != key.Whole() }
	parts := slices.DeleteFunc(slices.Clone(m.EntryOrderInSection(m.SectionOf(key))), isOther)
	if len(parts) < 2 {
		v := lastNonEmptyVersion(m, key, seq)
		return version{key, minutesVersionLines(m, v), editThatRestores(m, v)}
	}
	if v := joinParts(m, parts, seq); len(v.lines) > 0 {
		return v
	}
	return joinParts(m, parts, seq-1)
}

// joinParts returns a long text as the event numbered seq left it. Restoring it empties the
// parts that were divided off later.
func joinParts(m *meeting.Meeting, parts []meeting.EntryKey, seq uint64) version {
	whole := version{key: parts[0]}
	for _, key := range parts {
		part := meeting.EntryEdit{Key: key}
		for _, v := range m.WordingHistory(key) {
			if v.Event.Seq <= seq {
				part.Lines = v.Lines
			}
		}
		whole.lines = append(whole.lines, part.Lines...)
		whole.restore.Entries = append(whole.restore.Entries, part)
	}
	return whole
}

// lastNonEmptyVersion returns the latest non-empty version of a passage of the
// minutes. It ignores events after the one numbered upToEvent. So for a deleted
// passage, it returns the text before the deletion. If there is no such
// version, only the result's Key is set.
func lastNonEmptyVersion(m *meeting.Meeting, key meeting.EntryKey, upToEvent uint64) meeting.Version {
	for _, v := range slices.Backward(m.WordingHistory(key)) {
		if v.Event.Seq <= upToEvent && len(v.Lines) > 0 {
			v.Omit = false // restored words are meant to be printed
			return v
		}
	}
	return meeting.Version{Key: key}
}

// minutesVersionLines returns the text of v, a saved version of a passage of
// the minutes. If v has no text, it returns the note originally typed for the
// agenda item, if there is one.
func minutesVersionLines(m *meeting.Meeting, v meeting.Version) []string {
	if len(v.Lines) == 0 {
		return m.NoteLines(v.Key)
	}
	return v.Lines
}

// editThatRestores returns the edit that restores the version v of a passage, together
// with any people or date that it stated.
func editThatRestores(m *meeting.Meeting, v meeting.Version) meeting.MinutesEdited {
	restore := v.EditThatRestoresIt()
	for _, s := range m.Trail()[:v.Event.Seq] {
		edit, _ := s.Body.(meeting.MinutesEdited)
		for _, line := range edit.Details {
			if line.Key == v.Key {
				restore.Details = []meeting.DetailLine{line}
			}
		}
	}
	return restore
}

// restoreMinutesTextDialog returns a dialog that shows an earlier version of a
// passage of the minutes, and offers to restore it. If there are several
// versions, the user first chooses one. afterRestore is carried out once the
// text is restored.
func restoreMinutesTextDialog(c *ui.Context, versions []version, afterRestore request.Request) dialog.Dialog {
	confirm := func(v version) dialog.Dialog {
		restore := ui.RecordOf(v.restore).AndThen(request.Batch{afterRestore, ui.Notify{Text: c.T(text.Restored)}})
		lines := []string{c.T(text.RestoreEffect), "", c.PrivateNote(strings.Join(v.lines, "\n"))}
		return dialog.NewConfirm(c.T(text.RestoreTitle), lines, c.T(text.RestoreYes), restore).
			WithPublicLines(c.T(text.RestoreEffect))
	}
	if len(versions) == 1 {
		return confirm(versions[0])
	}
	options := make([]dialog.Option, len(versions))
	for i, v := range versions {
		options[i] = dialog.Option{
			Label: versionLabel(c, i+1, v), Result: ui.BuildDialog(func() dialog.Dialog { return confirm(v) }),
		}
	}
	return dialog.NewPick(c.T(text.RestoreWhich), options, nil).Private()
}

// versionLabel returns a one-line label for v, an earlier version of a text in
// the minutes. The label is normally the text itself. If the audience can see
// the screen, the label hides the text. It then shows only the version's
// number, its place in the minutes and its word count.
func versionLabel(c *ui.Context, number int, v version) string {
	words := strings.Join(v.lines, "\n")
	if !c.VisibleToRoom {
		return text.PlainTextOnOneLine(words)
	}
	place := describer{Frame: c.Frame, m: c.Meeting, current: c.Meeting}.describeLocationInMinutes(v.key, nil)
	return ui.JoinParts(strconv.Itoa(number), place, c.T(text.StripHidden, len(strings.Fields(words))))
}
