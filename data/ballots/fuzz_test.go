package ballots_test

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"reflect"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/unicode"
	"pgregory.net/rapid"

	"thuky/data/ballots"
	"thuky/meeting/lang"
	_ "thuky/meeting/seeded"
	"thuky/meeting/tally"
)

// FuzzBallots checks that any input is either counted or rejected with a
// one-line message, and that reading it byte by byte gives the same outcome.
func FuzzBallots(f *testing.F) {
	for _, s := range []string{
		"", "\ufeffpaper;invalid;A;B\r\n1;;x;-\r\n2;rách;*;\r\n",
		"paper,invalid,A,B\n1,,1,0\n1,,,\n\n 2 ,\t,+,*\n",
		"\n\r\npaper,invalid,\"A \"\"x\"\"\",\"B\r\nb\"\r\n\"1\",\"a\nb\",\"1\",0",
		"paper,invalid,A\n1,\"a\"b,1\n", "paper,invalid,A\n1,a\"b,1\n", "paper,invalid,A\n1,\"a",
		"paper,invalid,A\n1,,y\n", "Title\nTimestamp,Who?\nt,A;B\nt,\"A, C\"\nt,Abstain\n",
		"paper,invalid,A\n1,,1,1\n", "paper,invalid,A\r", "paper,invalid,A\n\r", "paper,invalid,A\n1,\xff,1\n",
		"paper,invalid,Uỷ,ủy\n",
		"paper,invalid,A,,\n1,0,1,,\n,,,,\nTổng: 1,,1,,\n",
	} {
		f.Add([]byte(s), true)
	}
	f.Fuzz(func(t *testing.T, data []byte, lenient bool) {
		rule := tally.Default(tally.Returned)
		if lenient {
			rule.Both, rule.Blank = tally.BothName, tally.BlankInvalid
		}
		got, err := ballots.Count("a.csv", bytes.NewReader(data), "t", rule, tally.Heads{})
		if err == nil {
			err = ballots.Table(io.Discard, got, lang.English)
		}
		if err != nil {
			oneLine := !strings.Contains(err.Error(), "\n") && utf8.ValidString(err.Error())
			if !errors.Is(err, ballots.ErrInput) || !strings.HasPrefix(err.Error(), "a.csv") || !oneLine {
				t.Fatalf("not a one-line ErrInput that names the file: %q", err)
			}
		}
		if len(data) < 1<<10 {
			bytewise, bytewiseErr := ballots.Count("a.csv", iotest.OneByteReader(bytes.NewReader(data)), "t", rule,
				tally.Heads{})
			if !reflect.DeepEqual(bytewise, got) || fmt.Sprint(bytewiseErr) != fmt.Sprint(err) {
				t.Fatalf("byte by byte: %+v, %v", bytewise, bytewiseErr)
			}
		}
	})
}

// fileEncoders encodes a table in each of the formats that spreadsheets
// produce.
var fileEncoders = map[string]func(t *rapid.T, rows [][]string) []byte{
	"CSV":             func(t *rapid.T, rows [][]string) []byte { return encodeCSV(t, rows, ',') },
	"with semicolons": func(t *rapid.T, rows [][]string) []byte { return encodeCSV(t, rows, ';') },
	"with tabs":       func(t *rapid.T, rows [][]string) []byte { return encodeCSV(t, rows, '\t') },
	"CR line endings": func(t *rapid.T, rows [][]string) []byte {
		return bytes.ReplaceAll(encodeCSV(t, rows, ','), []byte("\n"), []byte("\r"))
	},
	"all in quotes": func(_ *rapid.T, rows [][]string) []byte {
		var b strings.Builder
		for _, row := range rows {
			b.WriteString(`"` + strings.Join(row, `";"`) + "\"\r\n")
		}
		return []byte(b.String())
	},
	"with empty columns": func(t *rapid.T, rows [][]string) []byte {
		var wide [][]string
		for _, row := range append(rows, make([]string, len(rows[0]))) {
			wide = append(wide, append(append([]string{}, row...), "", ""))
		}
		return encodeCSV(t, wide, ';')
	},
	"Unicode text": func(t *rapid.T, rows [][]string) []byte {
		raw, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes(encodeCSV(t, rows, '\t'))
		if err != nil {
			t.Fatal(err)
		}
		return raw
	},
	"XLSX": func(t *rapid.T, rows [][]string) []byte {
		book := excelize.NewFile()
		var err error
		for i, row := range rows {
			for c, cell := range row {
				at, _ := excelize.CoordinatesToCellName(c+1, i+1)
				isSerial := c == 0 && i > 0
				switch {
				case cell == "1", cell == "0", isSerial:
					var n int
					_, bad := fmt.Sscan(cell, &n)
					err = errors.Join(err, bad, book.SetCellInt("Sheet1", at, int64(n)))
				case cell != "":
					err = errors.Join(err, book.SetCellStr("Sheet1", at, cell))
				}
			}
		}
		var b bytes.Buffer
		_, bad := book.WriteTo(&b)
		if err = errors.Join(err, bad, book.Close()); err != nil {
			t.Fatal(err)
		}
		return b.Bytes()
	},
}

func encodeCSV(t *rapid.T, rows [][]string, comma rune) []byte {
	var b bytes.Buffer
	w := csv.NewWriter(&b)
	w.Comma = comma
	if err := w.WriteAll(rows); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestCount_IndependentOfFileFormat(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		names := []string{"Sở Lao động, Thương binh và Xã hội", "Văn phòng; Thanh tra", "Vụ A"}
		names = names[:rapid.IntRange(1, 3).Draw(t, "names")]
		rows := [][]string{append([]string{"paper", "invalid"}, names...)}
		want := make([]int, len(names))
		for i := range rapid.IntRange(1, 30).Draw(t, "papers") {
			row := []string{
				fmt.Sprint(i + 1), rapid.SampledFrom([]string{"", "", "0", "Không", "no", "rách"}).Draw(t, "invalid"),
			}
			for n := range names {
				mark := rapid.SampledFrom([]string{"", "1", "x", "X", "+", "0", "-"}).Draw(t, "mark")
				row = append(row, mark)
				if row[1] != "rách" && strings.Contains("1xX+", mark) && mark != "" {
					want[n]++
				}
			}
			rows = append(rows, row)
		}
		for form, write := range fileEncoders {
			got, err := ballots.Count("a", bytes.NewReader(write(t, rows)), "", tally.Default(tally.Returned),
				tally.Heads{})
			if err != nil || got.Returned != len(rows)-1 || got.Total != (lang.Text{}) {
				t.Fatalf("%s: %d papers, %v", form, got.Returned, err)
			}
			for n := range names {
				if got.Names[n].Name != names[n] || got.Names[n].Agree != want[n] {
					t.Fatalf("%s: %+v, want %d", form, got.Names[n], want[n])
				}
			}
		}
	})
}
