package history

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// restorableVersions returns the wordings that the edit s leads back to, except
// for those that the minutes have now or can no longer be given. It returns nil
// for any other event.
func restorableVersions(c *ui.Context, s meeting.Step) (versions []meeting.Version) {
	edit, _ := s.Body.(meeting.MinutesEdited)
	for _, e := range edit.Entries {
		v := lastWords(c.Meeting, e.Key, s.Event.Seq)
		if len(versionLines(c.Meeting, v)) > 0 && c.CheckFunc(v.Restore())() == nil {
			versions = append(versions, v)
		}
	}
	return versions
}

// lastWords returns the last version of an entry, up to the event seq, that has
// words. A deletion therefore leads to the deleted text. If there is no such
// version, it returns the one without edits.
func lastWords(m *meeting.Meeting, key meeting.EntryKey, seq uint64) meeting.Version {
	for _, v := range slices.Backward(m.Versions(key)) {
		if v.Event.Seq <= seq && len(v.Lines) > 0 {
			v.Omit = false // restored words are meant to be printed
			return v
		}
	}
	return meeting.Version{EntryEdit: meeting.EntryEdit{Key: key}}
}

// versionLines returns the words of v. Without edits, an item's note has its own.
func versionLines(m *meeting.Meeting, v meeting.Version) []string {
	if len(v.Lines) == 0 {
		return m.NoteLines(v.Key)
	}
	return v.Lines
}

// restoreDialog returns a dialog that shows a version and offers to restore it. If
// there are several versions, it first asks which. then is handled once the
// version is restored.
func restoreDialog(c *ui.Context, versions []meeting.Version, then request.Request) dialog.Dialog {
	words := func(v meeting.Version) string { return c.PrivateNote(strings.Join(versionLines(c.Meeting, v), "\n")) }
	confirm := func(v meeting.Version) dialog.Dialog {
		restore := ui.Record{Body: v.Restore(), Then: request.Batch{then, ui.Notify{Text: c.T(text.Restored)}}}
		lines := []string{c.T(text.RestoreEffect), "", words(v)}
		return dialog.NewConfirm(c.Clock, c.T(text.RestoreTitle), lines, c.T(text.RestoreYes), restore)
	}
	if len(versions) == 1 {
		return confirm(versions[0])
	}
	options := make([]dialog.Option, len(versions))
	for i, v := range versions {
		options[i] = dialog.Option{
			Label: text.OneLine(words(v)), Result: ui.BuildDialog(func() dialog.Dialog { return confirm(v) }),
		}
	}
	return dialog.NewPick(c.T(text.RestoreWhich), options, nil)
}
