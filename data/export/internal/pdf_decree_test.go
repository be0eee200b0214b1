package internal_test

import (
	"regexp"
	"strings"
	"testing"

	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// pdfOperation matches an operation that sets the font size, draws text, sets
// the line width or draws a line.
var pdfOperation = regexp.MustCompile(`(?s)BT /F\w+ ([0-9.]+) Tf ET` +
	`|(BT [0-9.-]+ [0-9.-]+ Td \((?:\\.|[^\\()])*\) Tj ET)` +
	`|([0-9.]+) w\n` +
	`|([0-9.]+) ([0-9.]+) m ([0-9.]+) ([0-9.]+) l S`)

// A drawnText is a piece of text and its font size in points. A drawnRule is a
// line with the thickness of a rule.
type (
	drawnText struct {
		text string
		size float64
	}
	drawnRule struct{ length float64 }
)

// drawnTextsAndRules returns the texts and rules that the PDF of d draws.
func drawnTextsAndRules(t *testing.T, d paper.Document) (texts []drawnText, rules []drawnRule) {
	t.Helper()
	size, width := 0.0, 0.0
	for _, m := range pdfOperation.FindAllSubmatch(exporttest.UncompressedPDF(t, d), -1) {
		switch {
		case m[1] != nil:
			size = parseFloat(t, m[1])
		case m[2] != nil:
			texts = append(texts, drawnText{exporttest.ExtractPDFText(m[2]), size})
		case m[3] != nil:
			width = parseFloat(t, m[3])
		case width == 0.75:
			rules = append(rules, drawnRule{parseFloat(t, m[6]) - parseFloat(t, m[4])})
		}
	}
	return texts, rules
}

func TestPDF_FontSizesFollowDecree30(t *testing.T) {
	t.Parallel()
	d := exporttest.SampleProposal()
	d.Body = append(d.Body, document.Heading{Level: 1, Text: "I. PHẦN"}, exporttest.SampleScores().Body[0])
	texts, _ := drawnTextsAndRules(t, d)
	for _, c := range []struct {
		begins    string
		low, high float64
	}{
		{"CỘNG HÒA", 12, 13},
		{"Độc lập", 13, 14},
		{"BỘ TƯ PHÁP", 12, 13},
		{"BAN TỔ CHỨC", 12, 13},
		{"Số: 05", 13, 13},
		{"Hà Nội, ngày", 13, 14},
		{"TỜ TRÌNH", 13, 14},
		{"Về việc", 13, 14},
		{"Căn ", 13, 14}, // a justified line is drawn word by word
		{"I. PHẦN", 13, 14},
		{"Đơn vị", 12, 13},
		{"Văn phòng Bộ", 12, 13},
		{"TM. CỤM", 13, 14},
		{"(Ký, ghi", 13, 14},
		{"Bạch Quốc An", 13, 14},
		{"Nơi nhận:", 12, 12},
		{"- Như trên;", 11, 11},
	} {
		found := false
		for _, s := range texts {
			if strings.HasPrefix(s.text, c.begins) {
				exporttest.CheckRange(t, "size of "+s.text, s.size, c.low, c.high)
				found = true
			}
		}
		if !found {
			t.Errorf("no text begins %q", c.begins)
		}
	}
}

func TestPDF_PageNumberFollowsDecree30(t *testing.T) {
	t.Parallel()
	texts, _ := drawnTextsAndRules(t, paper.Document{
		Body: []document.Block{document.Text("Một."), document.Break{}, document.Text("Trang sau.")},
	})
	if len(texts) != 3 || texts[2].text != "2" {
		t.Fatalf("%+v", texts)
	}
	exporttest.CheckRange(t, "size of the page number", texts[2].size, 13, 14)
}

func TestPDF_RulesFollowDecree30(t *testing.T) {
	t.Parallel()
	for _, d := range []paper.Document{
		exporttest.SampleMinutes(), exporttest.SampleProposal(),
		exporttest.SampleScores(),
	} {
		_, rules := drawnTextsAndRules(t, d)
		if len(rules) != 3 {
			t.Fatalf("%s has %d rules", d.File, len(rules))
		}
		p := layout.PageOf(d)
		left, _ := p.LetterheadWidths()
		bold := typeface.FaceFor(document.Run{Bold: true})
		subject := 0.0
		for _, s := range d.Subject {
			subject = max(subject, typeface.TimesBold.NarrowestWidthForSameLineCount(s,
				exporttest.DecreeSize(layout.StyleBody), layout.MMToPoints(p.TextWidth())))
		}
		exporttest.CheckRange(t, "rule of the agency",
			rules[0].length/typeface.TimesBold.NarrowestWidthForSameLineCount(d.Letterhead.Agency,
				exporttest.DecreeSize(layout.StyleAgency), layout.MMToPoints(left)),
			1./3, 1./2)
		exporttest.CheckRange(t, "rule of the motto",
			rules[1].length/bold.Width(document.StateMotto, exporttest.DecreeSize(layout.StyleMotto)), .99, 1.01)
		exporttest.CheckRange(t, "rule of the subject", rules[2].length/subject, 1./3, 1./2)
	}
}
