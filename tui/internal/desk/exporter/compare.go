package exporter

import (
	"slices"

	"thuky/meeting/paper"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// compareBefore returns a request that leads to write. If one of the named documents disagrees with another,
// or lacks an edit, the secretary first sees how.
func compareBefore(documents []string, write request.Request) ui.Calculate {
	return func(c *ui.Snapshot) request.Request {
		all := minutes.EditedResults(c, c.Meeting, documents)
		if all == nil {
			return write
		}

		public := all
		if at := slices.Index(documents, paper.ConfidentialKind); at >= 0 && c.Meeting.Public() != c.Meeting {
			public = minutes.EditedResults(c, c.Meeting, slices.Delete(slices.Clone(documents), at, at+1))
		}
		reader := dialog.NewReader(c.T(text.EditedResultsTitle), func(f widget.Frame) []string {
			if f.HidesNotes {
				return editedResultLines(f, public)
			}
			return editedResultLines(f, all)
		})
		return ui.OpenDialog{Dialog: dialog.NewPreview(reader, text.EditedResultsExport, write)}
	}
}

// editedResultLines returns the screen lines that compare each result with the record.
func editedResultLines(f widget.Frame, results []minutes.EditedResult) (lines []string) {
	add := func(tone widget.Tone, words string) {
		if words == "" {
			return
		}
		for _, line := range widget.Wrap(words, f.W) {
			lines = append(lines, f.RenderTone(tone, line))
		}
	}

	for i, r := range results {
		if i > 0 {
			lines = append(lines, "")
		}
		add(widget.Strong, r.Section)
		add(widget.Warning, r.Hers.Words)
		add(widget.Faint, r.Hers.Documents)
		add(widget.Plain, r.Record.Words)
		add(widget.Faint, r.Record.Documents)
	}
	return lines
}
