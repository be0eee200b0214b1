package internal_test

import (
	"io"
	"strconv"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/pdf"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// BenchmarkPDF300PagesFitted is like BenchmarkPDF300Pages, but first fits the tables, as an export does.
func BenchmarkPDF300PagesFitted(b *testing.B) { benchmarkFittedPDF(b, exporttest.LongDocument()) }

// BenchmarkPDFTableRows fits and writes a table in which every name wraps beside unused width.
func BenchmarkPDFTableRows(b *testing.B) {
	for _, rows := range []int{500, 5000} {
		table := document.Table{Columns: []document.Column{
			{Title: "STT", Width: 3}, {Title: "Đơn vị", Width: 8}, {Title: "Tỷ lệ", Width: 12},
		}}
		for i := range rows {
			number := strconv.Itoa(i + 1)
			table.Rows = append(table.Rows, []string{number, "Phòng Kế hoạch và Tài chính Mẫu số " + number, "100%"})
		}

		b.Run(strconv.Itoa(rows), func(b *testing.B) {
			benchmarkFittedPDF(b, paper.Document{Body: []document.Block{table}})
		})
	}
}

func benchmarkFittedPDF(b *testing.B, d paper.Document) {
	b.Helper()
	b.ReportAllocs()
	for b.Loop() {
		if err := export.PDF(io.Discard, pdf.FitToPages(d)); err != nil {
			b.Fatal(err)
		}
	}
}
