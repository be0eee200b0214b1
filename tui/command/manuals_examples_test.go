package command

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
)

// A manualExample is a page's worked example, with the keys that the page
// describes only in words.
type manualExample struct {
	page          string // relative to the folder of the manual
	before, after string // keys, written as in a table of the manual
}

// readManualExamples returns the examples that testdata/manual-examples.md lists.
func readManualExamples(t *testing.T) (examples []manualExample) {
	t.Helper()
	sections := strings.Split(string(fixture.Read(t, "testdata/manual-examples.md")), "\n## ")
	for _, section := range sections[1:] {
		page, keys, _ := strings.Cut(section, "\n")
		before, after, _ := strings.Cut(keys, "\nAfterwards:")
		examples = append(examples, manualExample{page, before, after})
	}
	return examples
}

var (
	keyTablePattern  = regexp.MustCompile(`(?m)^\| (?:Press \| What happens|Nhấn \| Việc) \|\n(?:\|.*\n)+`)
	quotationPattern = regexp.MustCompile(`(?m)(?:^> .*\n)+`)
)

// The test presses the keys in each page's tables, and looks for the page's
// quotations in the documents that the program then exports.
func TestManuals_ExamplesGiveQuotedMinutes(t *testing.T) {
	t.Parallel()
	for i, example := range readManualExamples(t) {
		t.Run(example.page, func(t *testing.T) {
			if !seeded.InSample(i) {
				fixture.OutsideSample(t)
			}
			t.Parallel()

			page := string(fixture.Read(t, filepath.Join("../docs", example.page)))
			rows := keyCells(strings.Join(keyTablePattern.FindAllString(page, -1), ""))
			if len(rows) == 0 {
				t.Fatal("the page has no table of keys")
			}
			l := lang.English
			if strings.HasPrefix(example.page, "vi/") {
				l = lang.Vietnamese
			}

			s := newMinuteTaker(t, l, time.Date(2026, time.December, 8, 14, 0, 0, 0, meeting.Zone))
			s.followTableRow(example.before)
			for _, row := range rows {
				s.followTableRow(row)
			}
			s.followTableRow(example.after)
			s.wantQuotations(page)
		})
	}
}

func TestManuals_EveryQuotationIsReplayed(t *testing.T) {
	t.Parallel()
	pages, root := readManuals(t)
	docs := filepath.Join(root, "tui", "docs")
	for _, example := range readManualExamples(t) {
		delete(pages, filepath.Join(docs, example.page))
	}

	// The tests in demo_test.go replay these tours.
	delete(pages, filepath.Join(docs, "getting-started", "handbook.md"))
	delete(pages, filepath.Join(root, "README.md"))
	delete(pages, filepath.Join(docs, "vi", "bat-dau", "xem-thu.md"))

	for path, page := range pages {
		if keyTablePattern.MatchString(page) && quotationPattern.MatchString(page) {
			t.Errorf("testdata/manual-examples.md does not list %s", path)
		}
	}
}

// wantQuotations checks that page has quotations, and that each is in an exported
// Word file. It ignores line breaks and bold type.
func (s *secretary) wantQuotations(page string) {
	s.t.Helper()
	files, err := filepath.Glob(filepath.Join(s.exportDir, "*", "*.docx"))
	fixture.Must(s.t, err)
	quotations := quotationPattern.FindAllString(page, -1)
	if len(files) == 0 || len(quotations) == 0 {
		s.t.Fatalf("%d documents for %d quotations:\n%s", len(files), len(quotations), s.term.Screen())
	}

	var exported []string
	for _, file := range files {
		exported = append(exported, strings.Fields(docxText(s.t, file))...)
	}
	markup := strings.NewReplacer("\n> ", " ", "**", "")
	for _, quotation := range quotations {
		words := strings.Fields(markup.Replace("\n" + quotation))
		wantPassages(s.t, strings.Join(exported, " "), strings.Join(words, " "))
	}
}
