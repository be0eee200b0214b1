package templates_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"thuky/data/table"
	"thuky/data/templates"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// describeRoster reads the file at path and returns one line per member and
// problem, or the error message in the language l.
func describeRoster(t *testing.T, path string, l lang.Lang) string {
	t.Helper()
	sheets, err := table.Read(path, table.Auto)
	must(t, err)
	r, err := roster.Find(sheets, "")
	if message, ok := lang.Sentence(err); ok && errors.Is(err, table.ErrInput) {
		return message[l]
	}
	must(t, err)

	var lines []string
	for _, row := range r.Rows {
		s := fmt.Sprintf("%d %s | %s | %s", row.Line, row.Unit, row.Representative.String(), row.Phone)
		for _, p := range row.Scores {
			c := r.Columns[p.Column]
			s += fmt.Sprintf(" | %s %s%s/%s %s", p.Points, c.Criterion, c.Kind, c.Max, c.Stage)
		}
		lines = append(lines, s)
		for _, p := range row.Problems {
			lines = append(lines, p.Words()[l])
		}
	}
	return strings.Join(lines, "\n")
}

func TestList_UnfilledTemplateIsRefused(t *testing.T) {
	for kind, message := range map[templates.Kind]lang.Text{
		templates.CSV: {
			"Dưới dòng tên cột (dòng 1) chỉ có các dòng ví dụ của tệp mẫu. Hãy thay bằng danh sách đơn vị thực tế.",
			"There are only the template's examples below the headings (row 1). Replace them with your own members.",
		},
		templates.XLSX: {
			"Dưới dòng tên cột (trang “Danh sách đơn vị”, dòng 1) chỉ có các dòng ví dụ của tệp mẫu. Hãy thay bằng danh sách đơn vị thực tế.",
			"There are only the template's examples below the headings (worksheet “Danh sách đơn vị”, row 1). Replace them with your own members.",
		},
	} {
		path := filepath.Join(t.TempDir(), kind.FileName(lang.Vietnamese))
		raw, err := templates.List(kind, lang.Vietnamese)
		must(t, err)
		must(t, os.WriteFile(path, raw, 0o600))

		for l, want := range message {
			if got := describeRoster(t, path, lang.Lang(l)); got != want {
				t.Errorf("%s: got %q, want %q", kind, got, want)
			}
		}
	}
}

// The template is read correctly with or without its example rows, however the
// CSV file was saved.
func TestList_ReadsFilledVietnameseTemplate(t *testing.T) {
	const want = "Vụ Hợp tác quốc tế | bà Đặng Hoàng Oanh, Vụ trưởng | 0912345678 | " +
		"97,5 Tổng điểm/0 self | 96 Tổng điểm/0 crossed"
	raw, err := templates.List(templates.XLSX, lang.Vietnamese)
	must(t, err)
	f, err := excelize.OpenReader(bytes.NewReader(raw))
	must(t, err)
	sheet := f.GetSheetName(0)
	row := []any{1, "Vụ Hợp tác quốc tế", "Bà Đặng Hoàng Oanh", "Vụ trưởng", 912345678, "97,5", 96}
	must(t, f.SetSheetRow(sheet, "A4", &row))
	checkWorkbookRoster(t, f, "4 "+want)
	must(t, f.RemoveRow(sheet, 2))
	must(t, f.RemoveRow(sheet, 2))
	checkWorkbookRoster(t, f, "2 "+want)

	raw, err = templates.List(templates.CSV, lang.Vietnamese)
	must(t, err)
	filled := string(raw) + "1,Vụ Hợp tác quốc tế,Bà Đặng Hoàng Oanh,Vụ trưởng,0912345678,\"97,5\",96\r\n"
	// In some locales, Excel separates cells with semicolons and does not quote
	// a decimal comma.
	semicolons := strings.NewReplacer(`"97,5"`, "97,5", ",", ";").Replace(filled)
	for _, text := range []string{
		filled, semicolons, strings.TrimPrefix(filled, "\ufeff"), strings.ReplaceAll(filled, "\r\n", "\n"),
	} {
		path := filepath.Join(t.TempDir(), "a.csv")
		must(t, os.WriteFile(path, []byte(text), 0o600))
		if got := describeRoster(t, path, lang.Vietnamese); got != "4 "+want {
			t.Errorf("%s", got)
		}
	}
	if _, err := templates.List("docx", lang.Vietnamese); err == nil {
		t.Error("List accepted an unknown template kind")
	}
}

// The list has both a member with a representative and a member who is a
// person.
func TestList_ReadsFilledEnglishTemplate(t *testing.T) {
	for _, kind := range templates.Kinds() {
		path := filepath.Join(t.TempDir(), kind.FileName(lang.English))
		raw, err := templates.List(kind, lang.English)
		must(t, err)
		must(t, os.WriteFile(path, raw, 0o600))
		got := describeRoster(t, path, lang.English)
		if !strings.HasPrefix(got, "There are only the template's examples below the headings (") {
			t.Error(got)
		}
	}
	raw, err := templates.List(templates.CSV, lang.English)
	must(t, err)
	path := filepath.Join(t.TempDir(), "members.csv")
	const rows = "1,Southern Branch,Ms Ann Smith,Secretary,020 7946 0018\r\n2,Ben Jones,,Treasurer,\r\n"
	must(t, os.WriteFile(path, append(raw, rows...), 0o600))
	const want = "4 Southern Branch | Ms Ann Smith, Secretary | 020 7946 0018\n5 Ben Jones | Treasurer | "
	if got := describeRoster(t, path, lang.English); got != want {
		t.Error(got)
	}
}

func checkWorkbookRoster(t *testing.T, f *excelize.File, want string) {
	t.Helper()
	var b bytes.Buffer
	_, err := f.WriteTo(&b)
	must(t, err)
	path := filepath.Join(t.TempDir(), templates.XLSX.FileName(lang.Vietnamese))
	must(t, os.WriteFile(path, b.Bytes(), 0o600))
	if got := describeRoster(t, path, lang.Vietnamese); got != want {
		t.Errorf("%s\nwant\n%s", got, want)
	}
}
