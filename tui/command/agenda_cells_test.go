package command

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"thuky/data/fixture"
	"thuky/data/table"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
)

var (
	defaultDateStyle = excelize.Style{NumFmt: 14}
	plainTimeStyle   = excelize.Style{NumFmt: 20}
)

// writeAgendaWorkbook writes an agenda whose cells for 5 March 2031 and for the items' times have the
// given styles. It returns the path of the file.
func writeAgendaWorkbook(t *testing.T, date, clock excelize.Style) string {
	t.Helper()
	const sheet, march5 = "Sheet1", 47912
	book, path := excelize.NewFile(), filepath.Join(t.TempDir(), "agenda.xlsx")
	for cell, row := range map[string][]string{
		"A1": {"Kite Club Board Meeting"}, "A2": {"Date:"}, "A3": {"Time", "Item"}, "B4": {"Welcome"}, "B5": {"Budget"},
	} {
		fixture.Must(t, book.SetSheetRow(sheet, cell, &row))
	}

	set := func(cell string, value float64, style excelize.Style) {
		id, err := book.NewStyle(&style)
		fixture.Must(t, err)
		fixture.Must(t, book.SetCellFloat(sheet, cell, value, -1, 64))
		fixture.Must(t, book.SetCellStyle(sheet, cell, cell, id))
	}
	set("B2", march5, date)
	set("A4", 7.5/24, clock)
	set("A5", 19.25/24, clock)
	fixture.Must(t, book.SaveAs(path))
	return path
}

func TestReadAgendaFile_DefaultDateCellIsSameDayInEveryCountry(t *testing.T) {
	t.Parallel()
	for _, style := range []excelize.Style{defaultDateStyle, {NumFmt: 22}} {
		file, err := readAgendaFile(writeAgendaWorkbook(t, style, plainTimeStyle), lang.English, meeting.America)
		fixture.Must(t, err)
		for _, country := range []meeting.Language{meeting.America, meeting.Britain} {
			found := ui.FindStart(meeting.Locale{Language: country}, file.agenda.Details.When, time.Now())
			if found.Date != "2031-03-05" {
				t.Errorf("in %s, %q is %q", country, file.agenda.Details.When, found.Date)
			}
		}
	}
}

func TestReadAgendaFile_VietnameseAndCustomDatesStayAsDisplayed(t *testing.T) {
	t.Parallel()
	for l, c := range map[lang.Lang]struct {
		style excelize.Style
		want  string
	}{
		lang.Vietnamese: {defaultDateStyle, "05/03/2031"},
		lang.English:    {excelize.Style{CustomNumFmt: new("mm/dd/yyyy")}, "03/05/2031"},
	} {
		file, err := readAgendaFile(writeAgendaWorkbook(t, c.style, plainTimeStyle), l, meeting.America)
		fixture.Must(t, err)
		if got := file.agenda.Details.When; got != c.want {
			t.Errorf("the date is %q, want %q", got, c.want)
		}
	}
}

func TestReadTable_ListKeepsDayFirstDate(t *testing.T) {
	t.Parallel()
	sheets, err := table.Read(writeAgendaWorkbook(t, defaultDateStyle, plainTimeStyle), table.Auto)
	fixture.Must(t, err)
	if got := strings.Join(sheets[0].Lines[1].Cells, " "); got != "Date: 05/03/2031" {
		t.Errorf("the row is %q", got)
	}
}

func TestReadAgendaFile_TimeCellInAnyFormatGivesTimeOfItem(t *testing.T) {
	t.Parallel()
	styles := []excelize.Style{{NumFmt: 18}, {NumFmt: 19}, plainTimeStyle, {NumFmt: 21}}
	for _, code := range []string{
		`[$-F400]h:mm:ss\ AM/PM`, `[$-x-systime]h:mm:ss\ AM/PM`, `[$-42A]h:mm\ AM/PM;@`, `[$-409]h:mm\ AM/PM;@`,
		`hh:mm:ss\ am/pm`, `h:mm\ A/P`, `h\ AM/PM`,
	} {
		styles = append(styles, excelize.Style{CustomNumFmt: &code})
	}

	for i, style := range styles {
		path := writeAgendaWorkbook(t, defaultDateStyle, style)
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			file, err := readAgendaFile(path, l, "")
			fixture.Must(t, err)
			items := file.agenda.Items
			if len(items) != 2 || items[0].Slot.At != "07:30" || items[1].Slot.At != "19:15" {
				t.Errorf("style %d in %s gives %+v", i, l, items)
			}
		}
	}
}
