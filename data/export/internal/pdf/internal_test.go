package pdf

import (
	"hash"
	"hash/fnv"
	"testing"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

func TestPDF_NamePlateHoldsOtherScripts(t *testing.T) {
	t.Parallel()
	for _, person := range []string{"欧阳王小明先生女士", "Всеволод Шишкин-Щедрин Жемчужников"} {
		p := newRenderer(paper.Document{})
		texts, height := p.page.Typography.PaperSize.LayOutNamePlate(document.Plate{Name: person})
		lines := p.lineBoxes(paragraph{runs: texts[0].Runs, size: float64(texts[0].Size), maxWidth: texts[0].Width})
		if got := stack(lines).height(); got > height+tolerance {
			t.Errorf("%s is %.0f points high, want at most %.0f", person, got, height)
		}
	}
}

func TestPDF_HonoursRowHeight(t *testing.T) {
	t.Parallel()
	const vietnameseTableSize = 13
	low := document.Table{Columns: []document.Column{{Title: "A"}}, Rows: [][]string{{"1"}}}
	tall := low
	tall.Tall = 4
	height := func(table document.Table) float64 {
		p := newRenderer(paper.Document{})
		p.addTable(table, false)
		p.flow.flush()
		return p.flow.y
	}
	if lines := (height(tall) - height(low)) / vietnameseTableSize; lines < 3 || lines > 3*1.2 {
		t.Errorf("the row has room for %.1f more lines, want 3", lines)
	}
}

func TestPDFFace_WidthsMatchFpdf(t *testing.T) {
	t.Parallel()
	p := newRenderer(paper.Document{})
	for _, run := range []document.Run{{}, {Bold: true}, {Italic: true}, {Bold: true, Italic: true}} {
		f := typeface.FaceFor(run)
		p.canvas.setFont(f, 10)
		for r := ' '; r < 0x2200; r++ {
			if f.Widths[r] > 0 && int(f.Widths[r]) != p.canvas.GetStringSymbolWidth(string(r)) {
				t.Errorf("%q in %q is %d wide, for fpdf %d", r, f.Name, f.Widths[r],
					p.canvas.GetStringSymbolWidth(string(r)))
			}
			if (f.Widths[r] == typeface.NoGlyph) != (typeface.FaceFor(document.Run{}).Widths[r] == typeface.NoGlyph) {
				t.Errorf("%q is not in every face", r)
			}
		}
	}
}

func TestLevelSigners_AlignsNamesBelowUnequalTitles(t *testing.T) {
	t.Parallel()
	title, signer := box{height: 15}, box{before: 40, height: 15, startsSigner: true}
	cells := []stack{{title, signer}, {title, title, signer}, {title}}
	levelSigners(cells)
	for i, want := range []float64{85, 85, 15} {
		if got := cells[i].height(); got != want {
			t.Errorf("cell %d has the height %v, want %v", i, got, want)
		}
	}
}

func TestWithSubsetNames_ReplacesOnlyFontNames(t *testing.T) {
	t.Parallel()
	regular, bold := typeface.FaceFor(document.Run{}), typeface.FaceFor(document.Run{Bold: true})
	used := map[*typeface.Face]hash.Hash64{regular: fnv.New64a(), bold: fnv.New64a()}
	_, _ = used[bold].Write([]byte("a"))
	for in, want := range map[string]string{
		"": "", "abc": "abc",
		"1 /utf8of-liberationserif\n2 /utf8of-liberationserif-bold /x": "1 /" +
			subsetName(regular, used[regular].Sum64()) + "\n2 /" + subsetName(bold, used[bold].Sum64()) + " /x",
		"/utf8of-other\n": "/utf8of-other\n", "utf8of-liberationserif\n": "utf8of-liberationserif\n",
	} {
		if got := string(withSubsetNames([]byte(in), used)); got != want || len(got) != len(in) {
			t.Errorf("%q: %q", in, got)
		}
	}
}
