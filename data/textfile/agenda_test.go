package textfile

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/xuri/excelize/v2"

	"thuky/data/fixture"
	"thuky/meeting/lang"
)

func TestReadAgenda_WorksheetKeepsRowNumbersAndNamesWhatItSkips(t *testing.T) {
	const sheet = "Sheet1"
	book, path := excelize.NewFile(), filepath.Join(t.TempDir(), "agenda.xlsx")
	for cell, row := range map[string][]string{
		"A1": {"Oak Club"}, "A3": {"1", "Roof", "ask", "Alma"}, "A4": {"2", "Staff"}, "A5": {"3", "Close"},
	} {
		fixture.Must(t, book.SetSheetRow(sheet, cell, &row))
	}
	_, err := book.NewSheet("Costs")
	fixture.Must(t, err)
	fixture.Must(t, book.SetCellStr("Costs", "A1", "Slates"))
	fixture.Must(t, book.MergeCell(sheet, "A1", "B1"))
	fixture.Must(t, book.SetRowVisible(sheet, 4, false))
	fixture.Must(t, book.SetColVisible(sheet, "C", false))
	fixture.Must(t, book.SaveAs(path))

	lines, dropped, err := ReadAgenda(path)
	want := []string{"Oak Club", "", "| 1 | Roof |  | Alma |", "", "| 3 | Close |  |  |"}
	if err != nil || !slices.Equal(lines, want) {
		t.Errorf("%v\n got %q\nwant %q", err, lines, want)
	}
	if got := dropped[lang.English]; got != "Left out: worksheet “Costs”, hidden row 4, hidden column 3." {
		t.Errorf("dropped: %s", got)
	}
}

func TestReadAgenda_MarkdownNamesParagraphsThatLoseContent(t *testing.T) {
	path := filepath.Join(t.TempDir(), "agenda.md")
	fixture.Write(t, path, []byte("Oak Club\n===\n\n1. Rents\n2. Roof ![plan](a.png)\n3. Close <!-- ask\nAlma -->"))
	const want = "Left out: 1 picture, 1 comment. See paragraphs 3, 4 of the file."
	if _, dropped, err := ReadAgenda(path); err != nil || dropped[lang.English] != want {
		t.Errorf("got %q, %v; want %q", dropped[lang.English], err, want)
	}
}

func TestMarkdownAgendaLines_ListOfOnesSurvivesOtherNumber(t *testing.T) {
	got := new(builder).markdownAgendaLines("1. Rents\n1. Roof\n2. Barn\n1. Close")
	if want := []string{"1. Rents", "2. Roof", "3. Barn", "4. Close"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestReadAgenda_KeepsLinesOfCellInEveryFormat(t *testing.T) {
	for _, c := range []struct {
		row  []string
		csv  string
		want []string
	}{
		{[]string{"9:00", "Staff\n- Pay"}, "9:00,\"Staff\r\n- Pay\"\r\n", []string{"| 9:00 | Staff<br>- Pay |"}},
		{[]string{"Staff\n- Pay"}, "\"Staff\n- Pay\"\n", []string{"Staff", "- Pay"}},
	} {
		book, dir := excelize.NewFile(), t.TempDir()
		fixture.Must(t, book.SetSheetRow("Sheet1", "A1", &c.row))
		fixture.Must(t, book.SaveAs(filepath.Join(dir, "a.xlsx")))
		fixture.Write(t, filepath.Join(dir, "a.csv"), []byte(c.csv))
		for _, file := range []string{"a.xlsx", "a.csv"} {
			if lines, _, err := ReadAgenda(filepath.Join(dir, file)); err != nil || !slices.Equal(lines, c.want) {
				t.Errorf("%s: got %q, %v; want %q", file, lines, err, c.want)
			}
		}
	}
}
