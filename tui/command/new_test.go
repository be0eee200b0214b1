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

// BenchmarkNewFromTenThousand measures "thuky new --from" with a list of 10,000
// members, including parsing, the preview, validation and saving.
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
	err := errors.Join(book.SaveAs(list+".xlsx"), book.Close(), os.WriteFile(list+".csv", []byte(csv.String()), 0o600))
	if err != nil {
		b.Fatal(err)
	}
	for _, extension := range []string{".xlsx", ".csv"} {
		b.Run(extension[1:], func(b *testing.B) {
			for b.Loop() {
				var stderr strings.Builder
				db := filepath.Join(b.TempDir(), "thuky.db")
				args := []string{"new", "--from", list + extension, "--yes", "--db", db}
				if status := Run(args, io.Discard, &stderr); status != exitOK {
					b.Fatal(status, stderr.String())
				}
			}
		})
	}
}
