package command

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
)

var testDeclaration = regexp.MustCompile(`(?m)^func (Test\w+)\(`)

// testNames returns the names of the tests that the package in dir declares.
func testNames(t *testing.T, dir string) (names []string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*_test.go"))
	fixture.Must(t, err)
	for _, file := range files {
		for _, d := range testDeclaration.FindAllSubmatch(readFile(t, file), -1) {
			names = append(names, string(d[1]))
		}
	}
	return names
}

// This is the short form of TestManuals_CommandsForProgrammersWork. It checks the
// commands against the source instead of running them.
func TestManuals_CommandsForProgrammersNameExistingTestsAndScripts(t *testing.T) {
	t.Parallel()
	pages, root := readManuals(t)
	commands := findCommands(pages, `go test|\.ci/[a-z-]+`)
	if len(commands) < 10 {
		t.Errorf("only these are found: %q", commands)
	}
	for _, c := range commands {
		words := strings.Fields(c)
		if words[0] != "go" {
			if _, err := os.Stat(filepath.Join(root, words[0])); err != nil {
				t.Errorf("%s: %v", c, err)
			}
			continue
		}
		if slices.Contains(words, "-bench") { // see TestManuals_BenchmarksExist
			continue
		}
		selects := regexp.MustCompile(".")
		if i := slices.Index(words, "-run"); i >= 0 {
			selects = regexp.MustCompile(strings.Trim(words[i+1], "'"))
		}
		for _, word := range words {
			isPackage := strings.HasPrefix(word, ".") && !strings.HasSuffix(word, "...")
			if isPackage && !slices.ContainsFunc(testNames(t, filepath.Join(root, word)), selects.MatchString) {
				t.Errorf("%s selects no test in %s", c, word)
			}
		}
	}
}
