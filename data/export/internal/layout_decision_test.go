package internal_test

import (
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/seeded"
	"thuky/meeting/slice"
)

// decisionBlocks returns the blocks of text, which is markup, in the role of a decision.
func decisionBlocks(text string) []document.Block {
	return slice.Map(exporttest.TypedBlocks(2, text), func(b document.Block) document.Block {
		if item, isItem := b.(document.Item); isItem {
			item.Role = document.DecisionRole
			return item
		}
		p, _ := b.(document.Paragraph)
		p.Role = document.DecisionRole
		return p
	})
}

// decisionBarPattern matches the top and the height of the bar beside one line of a decision in a PDF.
var decisionBarPattern = regexp.MustCompile(`0\.133 g\s+[\d.]+ ([\d.]+) [\d.]+ -([\d.]+) re f`)

// boxesInPDF returns the number of unbroken bars in d, which must have one page.
func boxesInPDF(t *testing.T, d paper.Document) (boxes int) {
	t.Helper()
	lastBottom := 0.0 // measured from the foot of the page
	for i, bar := range decisionBarPattern.FindAllStringSubmatch(string(exporttest.UncompressedPDF(t, d)), -1) {
		top := exporttest.Must(strconv.ParseFloat(bar[1], 64))
		if i == 0 || top < lastBottom {
			boxes++
		}
		lastBottom = top - exporttest.Must(strconv.ParseFloat(bar[2], 64))
	}
	return boxes
}

// countShadedRuns returns the number of unbroken runs of paragraphs that contain style.
func countShadedRuns(paragraphs []string, style string) (runs int) {
	for i, p := range paragraphs {
		if strings.Contains(p, style) && (i == 0 || !strings.Contains(paragraphs[i-1], style)) {
			runs++
		}
	}
	return runs
}

// wantDecisionBoxes checks the number of boxes that d has as PDF, DOCX and HTML.
func wantDecisionBoxes(t *testing.T, d paper.Document, want int) {
	t.Helper()
	word := string(exporttest.DOCXPartData(t, d, "word/document.xml"))
	html := strings.NewReplacer("<ul>\n", "", "</ul>\n", "").Replace(exporttest.RenderHTML(t, d))

	for format, got := range map[string]int{
		"PDF":  boxesInPDF(t, d),
		"DOCX": countShadedRuns(strings.Split(word, "<w:p>"), `"Decision"`),
		"HTML": countShadedRuns(strings.Split(html, "\n"), `class="decision"`),
	} {
		if got != want {
			t.Errorf("the %s has %d boxes, want %d:\n%s", format, got, want, layout.Text(d))
		}
	}
}

func TestDecisions_HaveOneBoxEachInEveryFormat(t *testing.T) {
	t.Parallel()
	decisions := []string{
		"**RESOLVED:** That the hut be painted. Carried.",
		"**MOTION:** That the van be sold.\nCarried.\nFor: Ann Ash.\nAgainst: Bob Birch.",
		"**RESOLVED:** That the board:\na) open an account;\nb) close the old one.\nCarried.",
		"**Agreed:** The sign will read:\n> Mind the step",
	}
	others := []string{"# Money", "Members spoke.", "- A point"}

	for seed := range seeded.SampleSize(uint64(40)) {
		r := rand.New(rand.NewPCG(seed, 0))
		d, count := paper.Document{Lang: lang.English}, 1+r.IntN(5)
		for range count {
			if r.IntN(3) == 0 {
				d.Body = append(d.Body, exporttest.TypedBlocks(2, others[r.IntN(len(others))])...)
			}
			d.Body = append(d.Body, decisionBlocks(decisions[r.IntN(len(decisions))])...)
		}
		wantDecisionBoxes(t, d, count)
	}
}

func TestDecisions_WithoutLabelsArePartedBySentence(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]int{
		"Ann Ash was elected.\nBob Birch was elected.":      2,
		"The motion was adopted.\nAyes: Ann Ash.":           1,
		"Ann Ash moved:\n> That the van be sold.\nAdopted.": 1,
	} {
		wantDecisionBoxes(t, paper.Document{Lang: lang.English, Body: decisionBlocks(text)}, want)
	}
}

func TestBoardMinutes_ShadeEachCarriedMotionApart(t *testing.T) {
	t.Parallel()
	d := storedDocument(t, "board", "minutes")

	wantDecisionBoxes(t, d, 6) // a debate parts one of the five carried motions from its result
	for _, b := range d.Body {
		text := layout.PlainText(document.RunsOf(b))
		for words, want := range map[string]document.Role{
			"van be sold": document.DecisionRole, "miss the van": document.NoRole, "boat be bought": document.NoRole,
		} {
			if got := document.RoleOf(b); strings.Contains(text, words) && got != want {
				t.Errorf("%q has the role %v, want %v", text, got, want)
			}
		}
	}
}
