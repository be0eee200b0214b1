package table_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"thuky/data/templates"
	"thuky/meeting/lang"
)

// The template is read correctly with or without its example rows, however the
// CSV file was saved.
func TestRead_FilledVietnameseTemplate(t *testing.T) {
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
		if got := describeRoster(t, path, "", lang.Vietnamese); got != "4 "+want {
			t.Errorf("%s", got)
		}
	}
	if _, err := templates.List("docx", lang.Vietnamese); err == nil {
		t.Error("List accepted an unknown template kind")
	}
}

// The list has both a member with a representative and a member who is a
// person.
func TestRead_FilledEnglishTemplate(t *testing.T) {
	for _, kind := range templates.Kinds() {
		path := filepath.Join(t.TempDir(), kind.FileName(lang.English))
		raw, err := templates.List(kind, lang.English)
		must(t, err)
		must(t, os.WriteFile(path, raw, 0o600))
		got := describeRoster(t, path, "", lang.English)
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
	if got := describeRoster(t, path, "", lang.English); got != want {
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
	if got := describeRoster(t, path, "", lang.Vietnamese); got != want {
		t.Errorf("%s\nwant\n%s", got, want)
	}
}
