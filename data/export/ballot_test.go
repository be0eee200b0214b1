package export_test

import (
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"
	"time"

	"thuky/data/demo"
	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// demoBallots returns the ballot papers for the demo's first award, with the
// given number of candidates. Nominations are still open, so the ballot papers
// also carry the draft mark.
func demoBallots(t *testing.T, candidates int, notice string) paper.Document {
	t.Helper()
	s := demo.Setup()
	s.Info.Notice = notice
	return ballotsForSetup(t, s, candidates)
}

// ballotsForSetup is like demoBallots for a meeting created from s.
func ballotsForSetup(t *testing.T, s meeting.Setup, candidates int) paper.Document {
	t.Helper()
	m := &meeting.Meeting{}
	bodies := []meeting.Body{meeting.Created{Setup: s}}
	for i := range candidates {
		n := meeting.NewNominee{
			ID:   meeting.ID(fmt.Sprintf("n-%d", i)),
			Name: fmt.Sprintf("Ông Nguyễn Văn %d, Trưởng phòng Tổ chức - Hành chính", i),
		}
		if i < len(s.Units) {
			n.Unit, n.Name = s.Units[i].ID, ""
		}
		bodies = append(bodies, meeting.Nominated{Election: s.Elections[0].ID, NewNominee: n})
	}
	at := time.Date(2020, 12, 18, 7, 0, 0, 0, time.UTC)
	for _, b := range bodies {
		e, err := m.Decide(b, at, at, "test")
		if err == nil {
			err = m.Apply(e)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	documents := paper.Ballots(m)
	if len(documents) != 2 || !documents[1].Blank || documents[0].Blank != (candidates == 0) {
		t.Fatalf("%d documents", len(documents))
	}
	documents[0].File = fmt.Sprintf("phieu-%d-%d%s", candidates, len(s.Info.Notice), s.Info.Locale.Language)
	return documents[0]
}

// No ballot paper overflows its printed page, in DOCX or PDF, whatever the
// number of candidates and the length of the text. Every page has the same
// regular grid, so that a stack can be cut in one go.
func TestBallots_FitTheirPrintedPages(t *testing.T) {
	t.Parallel()
	var documents []paper.Document
	for _, notice := range []string{"", demo.Setup().Info.Notice} {
		for _, n := range []int{0, 1, 2, 3, 5, 8, 12, 20} {
			documents = append(documents, demoBallots(t, n, notice))
		}
	}
	american := demo.Conference(lang.English).Setup()
	american.Info.Locale.Language = meeting.America
	for _, n := range []int{0, 2, 8, 20} {
		documents = append(documents, ballotsForSetup(t, american, n))
	}
	dir := exporttest.PrintWithLibreOffice(t, documents)
	for _, d := range documents {
		native := filepath.Join(dir, d.File+"-native.pdf")
		f, err := os.Create(native)
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(export.PDF(f, d), f.Close()); err != nil {
			t.Fatal(err)
		}
		for _, path := range []string{filepath.Join(dir, d.File+".pdf"), native} {
			var book struct {
				Pages []exporttest.PrintedPage `xml:"body>doc>page"`
			}
			if err := xml.Unmarshal([]byte(exporttest.PDFToText(t, "-bbox-layout", path)), &book); err != nil {
				t.Fatal(err)
			}
			sheets := len(d.Body)
			s, cut := d.Body[0].(document.Sheet)
			if !cut {
				s, sheets = document.Sheet{Across: 1, Down: 1}, 1+countBlocks(d.Body, document.Block(document.Break{}))
			}
			if len(book.Pages) != sheets {
				t.Errorf("%s: %d pages for %d sheets", filepath.Base(path), len(book.Pages), sheets)
			}
			for i, page := range book.Pages {
				checkBallotGrid(t, fmt.Sprintf("%s, sheet %d", filepath.Base(path), i+1), page, s)
			}
		}
	}
}

func countBlocks(blocks []document.Block, wanted document.Block) (n int) {
	for _, b := range blocks {
		if _, table := b.(document.Table); !table && reflect.DeepEqual(b, wanted) {
			n++
		}
	}
	return n
}

// checkBallotGrid checks that every ballot paper on page has the same words in
// the same positions, and that none is too close to an edge.
func checkBallotGrid(t *testing.T, what string, page exporttest.PrintedPage, s document.Sheet) {
	t.Helper()
	width, height := page.Width/float64(s.Across), page.Height/float64(s.Down)
	ballots := map[[2]int][]exporttest.PrintedWord{}
	for _, w := range page.Words {
		i, j := int((w.XMin+w.XMax)/2/width), int((w.YMin+w.YMax)/2/height)
		x, y := float64(i)*width, float64(j)*height
		edge := layout.MMToPoints(document.SheetEdge) - 1
		if w.XMin < x+edge || w.XMax > x+width-edge || w.YMin < y+edge || w.YMax > y+height-edge {
			t.Errorf("%s: %q runs over the edge of its paper", what, w.Text)
		}
		ballots[[2]int{i, j}] = append(ballots[[2]int{i, j}],
			exporttest.PrintedWord{
				XMin: w.XMin - x, XMax: w.XMax - x, YMin: w.YMin - y, YMax: w.YMax - y,
				Text: w.Text,
			})
	}
	for _, ws := range ballots {
		slices.SortFunc(ws, func(a, b exporttest.PrintedWord) int {
			return cmp.Or(cmp.Compare(math.Round(a.YMin/4), math.Round(b.YMin/4)), cmp.Compare(a.XMin, b.XMin))
		})
	}
	if len(ballots) != s.Across*s.Down {
		t.Errorf("%s: %d ballot papers, want %d", what, len(ballots), s.Across*s.Down)
		return
	}
	first := ballots[[2]int{0, 0}]
	for at, ws := range ballots {
		if len(ws) != len(first) {
			t.Errorf("%s: ballot paper %v has %d words, want %d", what, at, len(ws), len(first))
			continue
		}
		for n, w := range ws {
			moved := math.Abs(w.XMin-first[n].XMin) > 1 || math.Abs(w.YMin-first[n].YMin) > 2
			if w.Text != first[n].Text || moved {
				t.Errorf("%s: word %d of ballot paper %v is %+v, want %+v", what, n+1, at, w, first[n])
				break
			}
		}
	}
}

// This confirms that TestBallots_FitTheirPrintedPages covers both grids: four
// ballot papers per page, and two.
func TestBallots_GridDependsOnCandidateCount(t *testing.T) {
	t.Parallel()
	for n, want := range map[int][2]int{1: {2, 2}, 8: {1, 2}} {
		if s, ok := demoBallots(t, n, "").Body[0].(document.Sheet); !ok || s.Across != want[0] || s.Down != want[1] {
			t.Errorf("%d names: %d by %d", n, s.Across, s.Down)
		}
	}
}
