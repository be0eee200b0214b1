package table

import (
	"encoding/xml"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"thuky/meeting/lazy"
)

// formats are how the cells of a workbook show their numbers.
type formats struct {
	since1904 bool
	own       map[int]string // the workbook's own formats by their id
	styles    []style
	inStyles  bool
	sheet     *excelize.File   // in which numbers are shown as in the workbook
	seen      map[value]string // there: the same dates come again and again
}

// value is a number in a style.
type value struct {
	number float64
	style  int
}

// style is the format of some cells.
type style struct {
	id    int
	shown formatPart
	same  int // the one in the sheet that shows the same, 0 where there is none yet
}

// formatPart is what of a number is taken as it is shown.
type formatPart int

const (
	nothing formatPart = iota
	percent            // the sign behind a share
	leading            // the zeros before a telephone number
	date               // all
)

// begin reads the formats as the XML of the styles is gone through.
func (f *formats) begin(e xml.StartElement) {
	switch e.Name.Local {
	case "numFmt":
		if f.own == nil {
			f.own = map[int]string{}
		}
		if code := attribute(e, "formatCode"); len(code) <= 255 { // what Excel takes
			f.own[number(attribute(e, "numFmtId"))] = code
		}
	case "cellXfs", "cellStyleXfs":
		f.inStyles = e.Name.Local == "cellXfs"
	case "xf":
		if f.inStyles {
			id := number(attribute(e, "numFmtId"))
			f.styles = append(f.styles, style{id: id, shown: f.shownBy(id)})
		}
	}
}

var (
	beside      = lazy.Regexp(`"[^"]*"|\\.|[_*].|\[[^\]]*[^\]hms][^\]]*\]|(?i:general)`) // text, room, colours
	manyZeros   = lazy.Regexp(`^[(+ -]*0[() -]*[0#]`)
	zerosAtHead = lazy.Regexp(`^\D*0\W*\d`)
)

// shownBy tells by its format what of a number is taken as it is shown.
func (f *formats) shownBy(id int) formatPart {
	code, own := f.own[id]
	positive, _, _ := strings.Cut(code, ";")
	signs := beside().ReplaceAllString(positive, " ")
	switch {
	case !own && (id >= 14 && id <= 22 || id >= 27 && id <= 36 || id >= 45 && id <= 47 || id >= 50 && id <= 58), strings.ContainsAny(signs, "dmyhsDMYHS"):
		return date
	case !own && (id == 9 || id == 10), strings.Contains(signs, "%"):
		return percent
	case manyZeros().MatchString(signs) && !strings.Contains(signs, "."),
		strings.HasPrefix(strings.TrimLeft(positive, " "), `"0"`):
		return leading
	}
	return nothing
}

// value gives a number with all its digits, as many as a spreadsheet keeps, and a point; what is not a number for people, such
// as a date, as it is shown.
func (f *formats) value(text string, styled int) (says string, isNumber bool) {
	n, err := strconv.ParseFloat(strings.TrimSpace(text), 64)
	if err != nil || math.IsInf(n, 0) || math.IsNaN(n) {
		return text, false
	}
	how := nothing
	if styled < len(f.styles) {
		how = f.styles[styled].shown
	}
	switch how {
	case percent:
		return digits(100*n) + "%", false
	case date, leading:
		if as := f.show(value{n, styled}); how == date || n == math.Trunc(n) && zerosAtHead().MatchString(as) {
			return as, false
		}
	}
	return digits(n), true
}

// digits writes a number without an exponent: 95.39999999999999 is 95.4 to a spreadsheet.
func digits(n float64) string {
	n, _ = strconv.ParseFloat(strconv.FormatFloat(n, 'e', 14, 64), 64) // 15 digits are a number
	return strconv.FormatFloat(n, 'f', -1, 64)
}

// show gives a number as the workbook shows it.
func (f *formats) show(v value) string {
	as, ok := f.seen[v]
	if !ok {
		var err error
		if as, err = f.asShown(v); err != nil { // a format of no sense
			as = digits(v.number)
		}
		f.seen[v] = as
	}
	return as
}

func (f *formats) asShown(v value) (as string, err error) {
	if f.sheet == nil {
		f.seen, f.sheet = map[value]string{}, excelize.NewFile(excelize.Options{ShortDatePattern: "dd/mm/yyyy"})
		err = f.sheet.SetWorkbookProps(&excelize.WorkbookPropsOptions{Date1904: &f.since1904})
	}
	defer func() { // whatever a stranger's format holds
		if fault := recover(); fault != nil {
			err = fmt.Errorf("%v", fault)
		}
	}()
	s := &f.styles[v.style]
	if s.same == 0 && err == nil {
		format := excelize.Style{NumFmt: s.id}
		if code, ok := f.own[s.id]; ok {
			format.CustomNumFmt = &code
		}
		s.same, err = f.sheet.NewStyle(&format)
	}
	const sheet, cell = "Sheet1", "A1"
	if err = errors.Join(err, f.sheet.SetCellStyle(sheet, cell, cell, s.same), f.sheet.SetCellFloat(sheet, cell, v.number, -1, 64)); err != nil {
		return "", err
	}
	return f.sheet.GetCellValue(sheet, cell)
}

func (f *formats) close() error {
	if f.sheet == nil {
		return nil
	}
	return f.sheet.Close()
}
