package table_test

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	data "thuky/data/table"
	"thuky/meeting/roster"
)

// Zip bombs and huge files must finish, usually with an error, within 20
// seconds and 1 GiB.
func TestRead_BoundsTimeAndMemory(t *testing.T) {
	fixture.Slow(t, "it unpacks a hundred megabytes")
	one := newWorkbook(t, [][]any{{"Đơn vị"}, {"Vụ A"}})
	const part = "xl/worksheets/sheet1.xml"
	withRows := func(rows string) func(string) string {
		return func(s string) string {
			from, to := strings.Index(s, "<sheetData>")+len("<sheetData>"), strings.Index(s, "</sheetData>")
			return s[:from] + rows + s[to:]
		}
	}
	row := func(n int, cells string) string { return fmt.Sprintf(`<row r="%d">%s</row>`, n, cells) }
	rows := func(n int, cells string) string {
		var b strings.Builder
		for i := range n {
			b.WriteString(row(i+1, strings.ReplaceAll(cells, "#", fmt.Sprint(i+1))))
		}
		return b.String()
	}
	for _, c := range []struct {
		name string
		raw  []byte
		want error // nil for success
	}{
		{"a file above 16 MiB", []byte("Đơn vị\nA\n" + strings.Repeat("\n", 17_000_000)), data.ErrLarge},
		{"a part that unpacks to a gigabyte", zipBomb(t, 1<<30, 0), data.ErrBomb},
		{"a part that says it is small", zipBomb(t, 64<<20, 1000), data.ErrDamaged},
		{"many parts", zipFiles(t, strings.Split(strings.Repeat("a,,", 3000)+"xl/workbook.xml,", ",")...), data.ErrDamaged},
		{"elements within elements", editWorkbookPart(t, one, part, withRows(strings.Repeat("<a>", 8_000_000))), data.ErrDamaged},
		{"elements within elements, in the workbook", editWorkbookPart(t, one, "xl/workbook.xml", func(string) string {
			return strings.Repeat("<a>", 8_000_000)
		}), data.ErrDamaged},
		{"rows of blanks with a cell at the far end", editWorkbookPart(t, one, part,
			withRows(rows(50_000, `<c r="XFD#" t="str"><v> </v></c>`))), nil},
		{"rows with something at the far end", editWorkbookPart(t, one, part,
			withRows(rows(5_000, `<c r="XFD#"><v>1</v></c>`))), data.ErrManyColumns},
		{"more rows than are read", editWorkbookPart(t, one, part, withRows(rows(30_000, `<c r="A#"><v>1</v></c>`))), data.ErrManyLines},
		{
			"a unit in the last row of all", editWorkbookPart(t, one, part,
				withRows(row(1, `<c r="A1" t="str"><v>Unit</v></c>`)+
					row(1_048_576, `<c r="A1048576" t="str"><v>A</v></c>`))),
			nil,
		},
		{"merged areas over everything", editWorkbookPart(t, one, part, func(s string) string {
			return strings.Replace(s, "</sheetData>",
				"</sheetData><mergeCells>"+strings.Repeat(`<mergeCell ref="A1:XFD1048576"/>`, 30_000)+"</mergeCells>",
				1)
		}), nil},
		{"lines of CSV without end", []byte("Đơn vị\n" + strings.Repeat("A\n", 8_000_000)), data.ErrManyLines},
		{"blank lines of CSV", []byte("Đơn vị\nA\n" + strings.Repeat("\n", 16_000_000)), nil},
		{"commas", []byte("Đơn vị\nA\n" + strings.Repeat(strings.Repeat(",", 16_000)+"\n", 1_000)), nil},
		{"nothing but commas", []byte(strings.Repeat(",", 16_000_000)), data.ErrInput},
		{"columns", []byte("Đơn vị" + strings.Repeat(",x", 300) + "\n"), data.ErrManyColumns},
		{"a long cell", []byte("Đơn vị\n" + strings.Repeat("a", 16_000_000)), data.ErrInput},
		{"quotes", []byte("Đơn vị\n\"" + strings.Repeat(`""`, 8_000_000)), data.ErrInput},
		{"open quotes", []byte("Đơn vị\n" + strings.Repeat("\"\n", 7_999_999)), data.ErrInput},
		{"letters of an unknown encoding", []byte(strings.Repeat("N\xcf\xf0\xf0 Fran\xe7ois\n", 1_200_000)), data.ErrUndetected},
		{"many sheets of blanks", workbookWithSheets(t, 60, rows(200, `<c r="XFD#" t="str"><v> </v></c>`)), nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "a")
			must(t, os.WriteFile(path, c.raw, 0o600))
			var before, after runtime.MemStats
			runtime.GC()
			runtime.ReadMemStats(&before)
			peak := watchPeakHeap()
			begun := time.Now()
			sheets, err := data.Read(path, data.Auto)
			if err == nil {
				_, err = roster.Find(sheets, "")
			}
			took, peakHeap := time.Since(begun), peak()
			runtime.ReadMemStats(&after)
			t.Logf("%v, %d MB at the most, %d MB allocated: %v", took.Round(time.Millisecond),
				(peakHeap-before.HeapAlloc)>>20, (after.TotalAlloc-before.TotalAlloc)>>20, err)
			if errors.Is(err, roster.ErrNoRows) || errors.Is(err, roster.ErrNoHeader) { // content is irrelevant
				err = nil
			}
			if !errors.Is(err, c.want) || took > fixture.Timeout {
				t.Errorf("%v after %v, want %v", err, took, c.want)
			}
			if peakHeap > before.HeapAlloc+(1<<30) {
				t.Errorf("it took %d MB", (peakHeap-before.HeapAlloc)>>20)
			}
		})
	}
}

// workbookWithSheets returns a workbook of n worksheets, each with the XML
// rows.
func workbookWithSheets(t testing.TB, n int, rows string) []byte {
	t.Helper()
	files := []string{
		"[Content_Types].xml",
		`<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"><Override PartName="/xl/workbook.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml"/></Types>`,
	}
	files = append(files, "_rels/.rels",
		`<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="rId1" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument" Target="xl/workbook.xml"/></Relationships>`)
	var sheets, links strings.Builder
	for i := 1; i <= n; i++ {
		fmt.Fprintf(&sheets, `<sheet name="s%d" sheetId="%d" r:id="rId%d"/>`, i, i, i)
		fmt.Fprintf(&links,
			`<Relationship Id="rId%d" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/worksheet" Target="worksheets/sheet%d.xml"/>`,
			i, i)
		files = append(files, fmt.Sprintf("xl/worksheets/sheet%d.xml", i),
			`<worksheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><sheetData>`+rows+
				`</sheetData></worksheet>`)
	}
	return zipFiles(t, append(files,
		"xl/workbook.xml",
		`<workbook xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><sheets>`+sheets.String()+`</sheets></workbook>`,
		"xl/_rels/workbook.xml.rels",
		`<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">`+links.String()+
			`</Relationships>`,
	)...)
}

// watchPeakHeap starts sampling the heap size. The returned function stops it
// and returns the peak.
func watchPeakHeap() func() uint64 {
	end, result := make(chan struct{}), make(chan uint64)
	go func() {
		top := uint64(0)
		for {
			var m runtime.MemStats
			runtime.ReadMemStats(&m)
			top = max(top, m.HeapAlloc)
			select {
			case <-end:
				result <- top
				return
			case <-time.After(20 * time.Millisecond):
			}
		}
	}()
	return func() uint64 {
		close(end)
		return max(<-result, 0)
	}
}

// zipBomb returns a workbook with a part of size spaces. If claimed is not 0,
// the archive states that size instead.
func zipBomb(t testing.TB, size, claimed int) []byte {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	part, err := w.Create("xl/workbook.xml")
	must(t, err)
	chunk := bytes.Repeat([]byte(" "), 1<<20)
	for range size >> 20 {
		_, err := part.Write(chunk)
		must(t, err)
	}
	must(t, w.Close())
	raw := b.Bytes()
	if claimed > 0 {
		at := bytes.Index(raw, []byte("PK\x01\x02")) // the central directory entry
		binary.LittleEndian.PutUint32(raw[at+24:], uint32(claimed))
	}
	return raw
}
