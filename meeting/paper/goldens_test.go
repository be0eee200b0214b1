package paper_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/paper/prose"
)

var (
	sentenceEndPattern  = regexp.MustCompile(`[.?!] +`)
	emptyLabelPattern   = regexp.MustCompile(`: *[.;,](?: |$)|\(\s*\)|“”|\{[^}]*\}|%!`)
	sectionStartPattern = regexp.MustCompile(`^(?:file: |===|#|in the United States:)`)
	nonProsePattern     = regexp.MustCompile(`^(?:sign: |to: |on screen: )| \||^[…_]+$`)
)

// findProseFlaws returns the flaws in the text of a golden file: a sentence
// that is repeated within a paragraph or straight after itself, a paragraph
// that is repeated under one heading, and a label with nothing after it. A
// blank to fill in by hand counts as content.
func findProseFlaws(text string) (found []string) {
	lines := strings.Split(text, "\n")
	var section []string
	last := ""
	for i, line := range lines {
		if sectionStartPattern.MatchString(line) {
			section, last = nil, ""
			continue
		}
		if line == "" || nonProsePattern.MatchString(line) {
			continue
		}
		next := strings.Join(lines[i+1:min(i+2, len(lines))], "")
		leadsNowhere := next == "" || strings.HasPrefix(next, "sign: ") || strings.HasPrefix(next, "#")
		danglingColon := strings.HasSuffix(line, ":") && leadsNowhere
		if emptyLabelPattern.MatchString(line) || danglingColon {
			found = append(found, "empty: "+line)
		}
		if !strings.HasSuffix(line, ".") {
			last = ""
			continue
		}
		sentences := sentenceEndPattern.Split(strings.TrimSuffix(line, "."), -1)
		listed := strings.HasPrefix(line, "- ") // two lists may have the same item
		repeatsParagraph := !listed && slices.Contains(section, line)
		distinct := slices.Compact(slices.Sorted(slices.Values(sentences)))
		repeatsSentence := sentences[0] == last || len(distinct) < len(sentences)
		if repeatsParagraph || repeatsSentence {
			found = append(found, "twice: "+line)
		}
		section, last = append(section, line), sentences[len(sentences)-1]
	}
	return found
}

func TestGoldens_HaveNoRepeatsOrEmptyLabels(t *testing.T) {
	goldens, read := os.DirFS("testdata"), 0
	err := fs.WalkDir(goldens, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".txt") {
			return err
		}
		text, err := fs.ReadFile(goldens, path)
		for _, flaw := range findProseFlaws(strings.ReplaceAll(string(text), "\r\n", "\n")) {
			t.Errorf("%s: %s", path, flaw)
		}
		read++
		return err
	})
	if err != nil || read == 0 {
		t.Fatalf("%d goldens: %v", read, err)
	}
}

// forbiddenPhrases matches wording that a clerk would never use. Each pattern
// applies to the golden files whose path contains its key.
var forbiddenPhrases = map[string]*regexp.Regexp{
	"": regexp.MustCompile(`tại (?:Họp|Giao ban|……)|THÔNG BÁO KẾT LUẬN|đắc cử|được tặng|Hội đồng (?:thống nhất )?tặng|GIÁM ĐỐC SỞ|` +
		`Thông qua: Bầu|do tính ra|[ ;]0 (?:\pL+ ){0,2}không đủ điều kiện|chưa có ai đạt|[Nn]gày[^:\n]*: ngày`),
	"congress": regexp.MustCompile(`(?i:chủ trì|chủ tọa|tổ kiểm phiếu|cá nhân|đề nghị tặng|hội nghị)|, đại hội `),
	"council":  regexp.MustCompile(`Đơn vị: |\(\d+ phiếu, |CHỦ TỌA`),
}

func TestGoldens_HaveNoForbiddenPhrases(t *testing.T) {
	var paths []string
	for _, pattern := range []string{
		"testdata/*.txt", "testdata/persons/*.txt", "testdata/*/vi.txt", "../../data/demo/testdata/*.txt",
	} {
		found, _ := filepath.Glob(pattern)
		paths = append(paths, found...)
		if len(found) == 0 {
			t.Errorf("no golden files match %s", pattern)
		}
	}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for pathPart, phrases := range forbiddenPhrases {
			if !strings.Contains(path, pathPart) {
				continue
			}
			found := phrases.FindAllString(strings.ReplaceAll(string(text), prose.NoBreakSpace, " "), -1)
			if found != nil {
				t.Errorf("%s: %q", path, found)
			}
		}
	}
}

func TestFindProseFlaws(t *testing.T) {
	for text, want := range map[string]int{
		"Carried. Carried.":                    1,
		"Put. Lost.\nLost.":                    1,
		"None.\nLost.\nNone.":                  1,
		"Chair: .":                             1,
		"Actions:\n## 2. Fees":                 1,
		"## 1. Fees\nNone.\n## 2. Rent\nNone.": 0,
		"Chair: ……":                            0,
		"Actions:\n- Pay.":                     0,
	} {
		if got := findProseFlaws(text); len(got) != want {
			t.Errorf("%q: %q", text, got)
		}
	}
}
