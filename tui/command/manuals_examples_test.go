package command

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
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
	heading       string // the section with the example; empty for the whole page
	before, after string // keys, written as in a table of the manual
}

// readManualExamples returns the examples that testdata/manual-examples.md lists.
func readManualExamples(t *testing.T) (examples []manualExample) {
	t.Helper()
	sections := strings.Split(string(fixture.Read(t, "testdata/manual-examples.md")), "\n## ")
	for _, section := range sections[1:] {
		place, keys, _ := strings.Cut(section, "\n")
		page, heading, _ := strings.Cut(place, " › ")
		before, after, _ := strings.Cut(keys, "\nAfterwards:")
		examples = append(examples, manualExample{page, heading, before, after})
	}
	return examples
}

// text returns the example's page, or only its section if it has a heading.
func (e manualExample) text(t *testing.T) string {
	t.Helper()
	page := string(fixture.Read(t, filepath.Join("../docs", e.page)))
	if e.heading == "" {
		return page
	}

	_, section, _ := strings.Cut(page, "\n## "+e.heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	return section
}

var (
	keyTablePattern  = regexp.MustCompile(`(?m)^\| (?:Press \| What happens|Nhấn \| Việc) \|\n(?:\|.*\n)+`)
	quotationPattern = regexp.MustCompile(`(?m)(?:^> .*\n)+`)
	wordEditPattern  = regexp.MustCompile(`(?m)^In (\S+\.docx): (.+) → (.+)$`)
)

// inExampleMonths runs replay as a parallel subtest in January, June and December, because a
// year-end meeting changes its year between them. By default it tries only January, and with
// -long every month.
func inExampleMonths(t *testing.T, replay func(t *testing.T, now time.Time)) {
	t.Helper()
	for month := time.January; month <= time.December; month++ {
		isUsual := month == time.January || month == time.June || month == time.December
		if !isUsual && !*fixture.Long {
			continue
		}

		t.Run(month.String(), func(t *testing.T) {
			if month != time.January {
				fixture.OutsideSample(t)
			}
			t.Parallel()

			// Each month has another year, so that no example can rely on one.
			replay(t, time.Date(2026+int(month), month, 22, 14, 0, 0, 0, meeting.Zone))
		})
	}
}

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
			inExampleMonths(t, example.replay)
		})
	}
}

// replay follows the example from an empty database at the time now, and checks its quotations.
func (e manualExample) replay(t *testing.T, now time.Time) {
	page := e.text(t)
	keys := strings.Join(exampleKeys(page), " ")
	if keys == "" {
		t.Fatal("the page has no table of keys")
	}
	l := lang.English
	if strings.HasPrefix(e.page, "vi/") {
		l = lang.Vietnamese
	}

	s := newMinuteTaker(t, l, now)
	s.followTableRow(e.before)
	if edit := wordEditPattern.FindStringSubmatch(e.before); edit != nil {
		name, old, corrected := edit[1], edit[2], edit[3]
		keys = strings.ReplaceAll(keys, name, s.saveCorrectedWordFile(name, old, corrected))
	}

	s.followTableRow(keys)
	s.followTableRow(e.after)
	s.wantQuotations(withPledgeYear(page, now))
}

// saveCorrectedWordFile copies the first exported Word file that has the words old, and replaces
// them with corrected, as a reviewer would. It returns the path of the copy, which ends in name.
func (s *secretary) saveCorrectedWordFile(name, old, corrected string) string {
	s.t.Helper()
	const body = "word/document.xml"
	files, err := filepath.Glob(filepath.Join(s.exportDir, "*", "*.docx"))
	fixture.Must(s.t, err)

	for _, file := range files {
		parts := fixture.Unzip(s.t, readFile(s.t, file))
		if strings.Contains(parts[body], old) {
			parts[body] = strings.Replace(parts[body], old, corrected, 1)
			path := filepath.Join(s.t.TempDir(), name)
			fixture.Must(s.t, os.WriteFile(path, fixture.Zip(s.t, parts), 0o600))
			return path
		}
	}
	s.t.Fatalf("none of %q has %q", files, old)
	return ""
}

// exampleKeys returns the keys in each row of the examples in page.
func exampleKeys(page string) []string {
	return keyCells(strings.Join(keyTablePattern.FindAllString(page, -1), ""))
}

// withPledgeYear replaces "N+1" in page with the year that follows the year under review, for a
// year-end conference that meets at the time now.
func withPledgeYear(page string, now time.Time) string {
	year := now.Year()
	if now.Month() > time.April {
		year++
	}
	return strings.ReplaceAll(page, "N+1", strconv.Itoa(year))
}

func TestManuals_ExamplesTypeNoYear(t *testing.T) {
	t.Parallel()
	pages, _ := readManuals(t)
	year := regexp.MustCompile(`\b20\d\d\b`)
	for path, page := range pages {
		for _, keys := range exampleKeys(page) {
			if year.MatchString(keys) {
				t.Errorf("%s: this step will expire: %s", path, keys)
			}
		}
	}
}

func TestManuals_EveryQuotationIsReplayed(t *testing.T) {
	t.Parallel()
	pages, root := readManuals(t)
	docs := filepath.Join(root, "tui", "docs")
	for _, example := range readManualExamples(t) {
		path := filepath.Join(docs, example.page)
		pages[path] = strings.Replace(pages[path], example.text(t), "", 1)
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
// Word file. It ignores line breaks and bold type. A "…" stands for up to three words of a date.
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
	documents := strings.Join(exported, " ")

	markup := strings.NewReplacer("\n> ", " ", "**", "")
	for _, quotation := range quotations {
		words := strings.Join(strings.Fields(markup.Replace("\n"+quotation)), " ")
		pattern := strings.ReplaceAll(regexp.QuoteMeta(words), "…", `\w+(?: \w+){0,2}`)
		if !regexp.MustCompile(pattern).MatchString(documents) {
			s.t.Errorf("the documents lack %q:\n%s", words, documents)
		}
	}
}
