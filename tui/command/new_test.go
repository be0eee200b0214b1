package command

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// BenchmarkNewFromTenThousand takes a list of 10,000 units in as the command line does: read, understood, shown row by row,
// decided and on the disk.
func BenchmarkNewFromTenThousand(b *testing.B) {
	var csv strings.Builder
	book := excelize.NewFile()
	row := []any{"STT", "Tên đơn vị", "Người đại diện", "Chức vụ", "Điện thoại", "Tự chấm", "Chấm chéo"}
	for i := range 10_001 {
		fmt.Fprintf(&csv, strings.Repeat("%v;", len(row))+"\n", row...)
		if err := book.SetSheetRow("Sheet1", fmt.Sprintf("A%d", i+1), &row); err != nil {
			b.Fatal(err)
		}
		row = []any{
			i + 1, fmt.Sprintf("Phòng Giáo dục và Đào tạo số %d", i+1), "Nguyễn Văn Bình", "Trưởng phòng", "0912345678",
			97.5, 96,
		}
	}
	list := filepath.Join(b.TempDir(), "list")
	if err := errors.Join(book.SaveAs(list+".xlsx"), book.Close(), os.WriteFile(list+".csv", []byte(csv.String()), 0o600)); err != nil {
		b.Fatal(err)
	}
	for _, kind := range []string{".xlsx", ".csv"} {
		b.Run(kind[1:], func(b *testing.B) {
			for b.Loop() {
				var said strings.Builder
				if status := Run([]string{"new", "--from", list + kind, "--yes", "--db", filepath.Join(b.TempDir(), "thuky.db")}, io.Discard, &said); status != exitDone {
					b.Fatal(status, said.String())
				}
			}
		})
	}
}
