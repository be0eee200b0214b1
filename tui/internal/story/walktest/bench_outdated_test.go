package walktest_test

import (
	"slices"
	"testing"

	"thuky/data/demo"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// BenchmarkOutdated compares the search for outdated files with the export of the same folder, which has
// the three sets of documents as Word and PDF files.
func BenchmarkOutdated(b *testing.B) {
	b.Run("conference", func(b *testing.B) {
		events, err := demo.Finished()
		fixture.Must(b, err)
		m, err := meeting.Fold(events)
		fixture.Must(b, err)
		timeExportAndCheck(b, m)
	})
	b.Run("congress", func(b *testing.B) {
		timeExportAndCheck(b, prepareMeetings(b, lang.Vietnamese, congressSize)["closed"].meeting)
	})
}

func timeExportAndCheck(b *testing.B, m *meeting.Meeting) {
	dir := b.TempDir()
	documents := slices.Concat(paper.SetToPrepare.Documents(m), paper.SetToSign.Documents(m),
		paper.SetToSend.Documents(m))
	write := func(b *testing.B) (files int) {
		paths, _, err := export.Office{}.Meeting(m, dir, documents, []string{"docx", "pdf"}, nil)
		fixture.Must(b, err)
		return len(paths)
	}
	files := write(b)

	b.Run("export", func(b *testing.B) {
		for b.Loop() {
			write(b)
		}
		b.ReportMetric(float64(files), "files")
	})
	b.Run("check", func(b *testing.B) {
		for b.Loop() {
			if moved, warning := export.MoveOutdated(m, dir); moved != (lang.Text{}) || warning != nil {
				b.Fatal(moved, warning)
			}
		}
	})
}
