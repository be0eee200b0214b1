package command

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"

	"thuky/data"
	"thuky/data/attachments"
	"thuky/data/demo"
	"thuky/data/export"
	"thuky/meeting"
)

// writeDemoPapers writes any absent sample files of the demos ids into dir, where the lists of files find
// them. It ignores errors, because a demo works without them.
func writeDemoPapers(keeper data.Keeper, dir string, ids []string) {
	for _, id := range ids {
		m, err := data.Fold(keeper.Source(), id)
		if err != nil || len(m.Units) == 0 {
			continue
		}
		for _, p := range demo.Record(id).Papers(m) {
			folder, file := filepath.Join(dir, p.Folder), p.Name+".pdf"
			if _, err := os.Stat(filepath.Join(folder, file)); err != nil {
				_, _ = export.Write(folder, file, func(w io.Writer) error { return export.PDF(w, p.Document) })
			}
		}
	}
}

// withSampleSlides stores the slides of the conference record, and returns events with them attached to its report.
// The tour projects them. They are attached before the last event, so that Ctrl+Z does not offer to remove them.
func withSampleSlides(keeper data.Keeper, record demo.Record, events []meeting.Event) ([]meeting.Event, error) {
	before, last := events[:len(events)-1], events[len(events)-1]
	m, err := meeting.Fold(before)
	if err != nil {
		return nil, err
	}

	var pdf bytes.Buffer
	slides := record.Papers(m)[0]
	if err := export.PDF(&pdf, slides.Document); err != nil {
		return nil, err
	}
	file, err := attachments.Beside(keeper.File().Path()).Add(&pdf, ".pdf", func(string) error { return nil })
	if err != nil {
		return nil, err
	}

	file.Pages = len(export.Pages(slides.Document))
	report := m.Items[slices.IndexFunc(m.Items, func(it *meeting.Item) bool { return it.Type == meeting.Report })]
	attached := meeting.FileAttached{ID: "sample-slides", Item: report.ID, Title: slides.Name, File: file}
	added, err := meeting.Continue(before, []meeting.Body{attached}, last.At, last.Seat)
	if err != nil {
		return nil, err
	}
	return slices.Concat(before, added, []meeting.Event{last.Seal(added[len(added)-1])}), nil
}
