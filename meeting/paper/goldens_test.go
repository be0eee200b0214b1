package paper

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"thuky/meeting/seeded"
)

var (
	sentenceEnd = regexp.MustCompile(`[.?!] +`)
	emptyLabel  = regexp.MustCompile(`: *[.;,](?: |$)|\(\s*\)|“”|\{[^}]*\}|%!`)
	ownPart     = regexp.MustCompile(`^(?:file: |===|#|in the United States:)`)
	notProse    = regexp.MustCompile(`^(?:sign: |to: |on screen: )| \||^[…_]+$`)
)

// blemishes are what nobody would sign in the text of a golden: a sentence twice in a paragraph or in a row, a paragraph twice under one
// heading, and a label that leads to nothing. What is filled in by hand has a gap behind its label.
func blemishes(text string) (found []string) {
	all := strings.Split(text, "\n")
	var part []string
	last := ""
	for i, line := range all {
		if ownPart.MatchString(line) {
			part, last = nil, ""
			continue
		}
		if line == "" || notProse.MatchString(line) {
			continue
		}
		next := strings.Join(all[i+1:min(i+2, len(all))], "")
		leadsNowhere := next == "" || strings.HasPrefix(next, "sign: ") || strings.HasPrefix(next, "#")
		if emptyLabel.MatchString(line) || strings.HasSuffix(line, ":") && leadsNowhere {
			found = append(found, "empty: "+line)
		}
		if !strings.HasSuffix(line, ".") {
			last = ""
			continue
		}
		said := sentenceEnd.Split(strings.TrimSuffix(line, "."), -1)
		listed := strings.HasPrefix(line, "- ") // a name may end two lists
		if !listed && slices.Contains(part, line) || said[0] == last || len(slices.Compact(slices.Sorted(slices.Values(said)))) < len(said) {
			found = append(found, "twice: "+line)
		}
		part, last = append(part, line), said[len(said)-1]
	}
	return found
}

func TestNoGoldenRepeatsItselfOrLeavesALabelEmpty(t *testing.T) {
	goldens, read := os.DirFS("testdata"), 0
	err := fs.WalkDir(goldens, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".txt") {
			return err
		}
		text, err := fs.ReadFile(goldens, path)
		for _, slip := range blemishes(strings.ReplaceAll(string(text), "\r\n", "\n")) {
			t.Errorf("%s: %s", path, slip)
		}
		read++
		return err
	})
	if err != nil || read == 0 {
		t.Fatalf("%d goldens: %v", read, err)
	}
}

// avoided is what no clerk writes: on any paper, and on those of which the path has the key.
var avoided = map[string]*regexp.Regexp{
	"": regexp.MustCompile(`tại (?:Họp|Giao ban|……)|THÔNG BÁO KẾT LUẬN|đắc cử|được tặng|Hội đồng (?:thống nhất )?tặng|GIÁM ĐỐC SỞ|` +
		`Thông qua: Bầu|do tính ra|[ ;]0 (?:\pL+ ){0,2}không đủ điều kiện|chưa có ai đạt|[Nn]gày[^:\n]*: ngày`),
	"congress": regexp.MustCompile(`(?i:chủ trì|chủ tọa|tổ kiểm phiếu|cá nhân|đề nghị tặng|hội nghị)|, đại hội `),
	"council":  regexp.MustCompile(`Đơn vị: |\(\d+ phiếu, |CHỦ TỌA`),
}

func TestNoGoldenHasAPhraseToAvoid(t *testing.T) {
	var paths []string
	for _, pattern := range []string{
		"testdata/*.txt", "testdata/persons/*.txt", "testdata/*/vi.txt", "../../data/demo/testdata/*.txt",
	} {
		found, _ := filepath.Glob(pattern)
		if paths = append(paths, found...); len(found) == 0 {
			t.Errorf("no goldens are %s", pattern)
		}
	}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for of, phrases := range avoided {
			if !strings.Contains(path, of) {
				continue
			}
			if found := phrases.FindAllString(strings.ReplaceAll(string(text), noBreakSpace, " "), -1); found != nil {
				t.Errorf("%s: %q", path, found)
			}
		}
	}
}

func TestBlemishesAreFound(t *testing.T) {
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
		if got := blemishes(text); len(got) != want {
			t.Errorf("%q: %q", text, got)
		}
	}
}

// PageFaults is pageFaults of pages_test.go.
var PageFaults func(Document) []string

// withGolden are the tests that have compared a golden.
var withGolden sync.Map

// layOut checks the pages of every paper of a meeting, when its test ends: of one that has a golden, and with -long of any.
func (h *hall) layOut() {
	if _, has := withGolden.Load(h.t); !has && !*seeded.Long {
		return
	}
	for _, k := range Kinds() {
		for _, d := range k.Build(h.m) {
			checkPages(h.t, d)
		}
	}
}

func checkPages(t *testing.T, d Document) {
	t.Helper()
	for _, fault := range PageFaults(d) {
		t.Errorf("%s: %s", d.File, fault)
	}
}
