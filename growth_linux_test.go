package main

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/xuri/excelize/v2"

	"thuky/data/fixture"
	"thuky/meeting/roster"
)

// writeWideList writes a member list in which every column but the first holds
// scores, and returns its path. The format is "csv" or "xlsx".
func writeWideList(tb testing.TB, format string, rows, columns int) string {
	tb.Helper()
	table := [][]string{{"Member"}}
	for column := 1; column < columns; column++ {
		table[0] = append(table[0], fmt.Sprintf("Criterion %d (maximum 10)", column))
	}
	for row := range rows {
		cells := []string{"Branch " + strconv.Itoa(row+1)}
		for column := 1; column < columns; column++ {
			cells = append(cells, strconv.Itoa((row+column)%10))
		}
		table = append(table, cells)
	}
	path := filepath.Join(tb.TempDir(), "members."+format)
	file, err := os.Create(path)
	fixture.Must(tb, err)
	if format == "csv" {
		err = csv.NewWriter(file).WriteAll(table)
	} else {
		err = writeWorkbook(file, table)
	}
	fixture.Must(tb, errors.Join(err, file.Close()))
	return path
}

// writeWorkbook writes table as an XLSX file, with digits as numeric cells.
func writeWorkbook(w io.Writer, table [][]string) error {
	book := excelize.NewFile()
	sheet, err := book.NewStreamWriter("Sheet1")
	if err != nil {
		return err
	}
	for i, cells := range table {
		values := make([]any, len(cells))
		for j, cell := range cells {
			values[j] = cell
			if n, err := strconv.Atoi(cell); err == nil {
				values[j] = n
			}
		}
		if err := sheet.SetRow("A"+strconv.Itoa(i+1), values); err != nil {
			return err
		}
	}
	return errors.Join(sheet.Flush(), book.Write(w), book.Close())
}

// importList runs "thuky new --from list" on a new database, in a process of
// its own. It returns the peak resident memory of that process in megabytes.
func importList(tb testing.TB, list string) (peakMB float64) {
	tb.Helper()
	cmd := exec.Command("thuky", "new", "--from", list, "--yes", "--db", filepath.Join(tb.TempDir(), "thuky.db"))
	var stderr strings.Builder
	cmd.Stderr = &stderr
	// Linux counts the peak of this process in that of its child, so reset it.
	debug.FreeOSMemory()
	_ = os.WriteFile("/proc/self/clear_refs", []byte("5"), 0) // On failure the result is too high, never too low.
	if err := cmd.Run(); err != nil {
		tb.Fatalf("%v: %s", err, stderr.String())
	}
	return float64(cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss) * 1024 / 1e6
}

func TestImport_LargestListsFitInOneGigabyte(t *testing.T) {
	if !*fixture.Long {
		t.Skip("imports millions of scores; use -long")
	}
	for _, format := range []string{"csv", "xlsx"} {
		for _, rows := range []int{roster.MaxImportedCells / roster.MaxColumns, roster.MaxLines - 1} {
			columns := roster.MaxImportedCells / rows
			peak := importList(t, writeWideList(t, format, rows, columns))
			t.Logf("%s, %d rows, %d columns: %.0f MB", format, rows, columns, peak)
			if peak > 1000 {
				t.Error("the import took more than 1 GB")
			}
		}
	}
}

// BenchmarkImportWideList measures "thuky new --from" with a list of 3,000 rows
// and 200 columns, and with a tenth of its rows or of its columns.
func BenchmarkImportWideList(b *testing.B) {
	for _, format := range []string{"csv", "xlsx"} {
		for _, size := range []struct{ rows, columns int }{{300, 200}, {3_000, 20}, {3_000, 200}} {
			b.Run(fmt.Sprintf("%s/%dx%d", format, size.rows, size.columns), func(b *testing.B) {
				list := writeWideList(b, format, size.rows, size.columns)
				peak := 0.0
				for b.Loop() {
					peak = max(peak, importList(b, list))
				}
				b.ReportMetric(peak, "peak-MB")
			})
		}
	}
}
