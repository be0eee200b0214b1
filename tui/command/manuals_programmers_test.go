package command

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
)

// A go test command passes even if its pattern selects nothing. These tests
// therefore compare each command with the source, without compiling it.

// This is the short form of TestManuals_CommandsForProgrammersWork.
func TestManuals_CommandsForProgrammersNameExistingTestsAndScripts(t *testing.T) {
	t.Parallel()
	pages, root := readManuals(t)
	for path, page := range pages {
		pages[path] = strings.ReplaceAll(page, "```sh\n", "```\n")
	}
	checkSelections(t, root, findCommands(pages, "go test"), 10)
	for _, c := range findCommands(pages, `\.ci/[a-z-]+`) {
		if _, err := os.Stat(filepath.Join(root, strings.Fields(c)[0])); err != nil {
			t.Errorf("%s: %v", c, err)
		}
	}
}

// The performance page abbreviates its commands to spans such as
// `./data/store -bench Append`.
func TestManuals_BenchmarksExist(t *testing.T) {
	t.Parallel()
	pages, root := readManuals(t)
	checkSelections(t, root, findCommands(pages, `(?:go test )?\.\S* -bench`), 12)
}

func TestCI_PatternsSelectTests(t *testing.T) {
	t.Parallel()
	entries, err := os.ReadDir("../../.ci")
	fixture.Must(t, err)
	var commands []string
	for _, entry := range entries {
		if !entry.IsDir() {
			commands = append(commands, linesWithPatterns(string(readFile(t, "../../.ci/"+entry.Name())))...)
		}
	}
	checkSelections(t, "../..", commands, 8)
}

func TestUnmatched_ChecksEveryAlternative(t *testing.T) {
	t.Parallel()
	index := testIndex{
		"./a":   {"TestSave_Fails", "TestScripts/new", "BenchmarkKey"},
		"./a/b": {"TestUndo_Works"},
	}
	for command, want := range map[string]string{
		"go test ./a/... -run 'Test(Save|Undo)_'":   "",
		"go test ./a -run 'Test(Save|Undo)_|Fails'": "TestUndo_",
		"go test ./{a,c} -skip=Gone":                "./c Gone",
		"go test ./a -run none -bench 'Key$'":       "",
		"go test ./a -run Key -bench Save":          "Key Save",
		"go test ./a -run 'Scripts/(new|old)$'":     "Scripts/old$",
	} {
		if got := strings.Join(index.unmatched(t, command), " "); got != want {
			t.Errorf("%s: got %q, want %q", command, got, want)
		}
	}
}

// checkSelections fails the test for each package or pattern in commands that
// selects nothing. It also fails if there are fewer than atLeast commands.
func checkSelections(t *testing.T, root string, commands []string, atLeast int) {
	t.Helper()
	if len(commands) < atLeast {
		t.Errorf("only these are found: %q", commands)
	}
	index := indexTests(t, root)
	for _, command := range commands {
		for _, part := range index.unmatched(t, command) {
			t.Errorf("%s selects nothing in: %s", part, command)
		}
	}
}

var patternFlag = regexp.MustCompile(` -(?:test\.)?(run|skip|bench)[ =]['"]?([^\s'"]+)`)

// linesWithPatterns returns the commands of a shell script that select tests by
// name. It expands the variables that the script sets at the start of a line.
func linesWithPatterns(script string) (lines []string) {
	var variables []string
	for line := range strings.Lines(strings.ReplaceAll(script, "\\\n", "")) {
		if name, value, ok := strings.Cut(line, "="); ok && !strings.Contains(name, " ") {
			value = strings.Trim(value, "()\n")
			variables = append(variables, "$"+name, value, `"${`+name+`[@]}"`, value)
		}
		if patternFlag.MatchString(line) {
			lines = append(lines, strings.NewReplacer(variables...).Replace(strings.TrimSpace(line)))
		}
	}
	return lines
}

// A testIndex lists the tests and benchmarks of each package, by a path such as
// "./data". The only subtests that it lists are the scripts of TestScripts.
type testIndex map[string][]string

func indexTests(t *testing.T, root string) testIndex {
	t.Helper()
	index := testIndex{}
	fixture.Must(t, fs.WalkDir(os.DirFS(root), ".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case path == ".git" && entry.IsDir():
			return fs.SkipDir
		case strings.HasSuffix(path, ".txtar"):
			index["."] = append(index["."], "TestScripts/"+strings.TrimSuffix(entry.Name(), ".txtar"))
		case strings.HasSuffix(path, "_test.go"):
			dir := strings.TrimSuffix("./"+path, "/"+entry.Name())
			index[dir] = append(index[dir], declaredTests(string(readFile(t, filepath.Join(root, path))))...)
		}
		return err
	}))
	return index
}

// declaredTests returns the names of the tests, benchmarks, fuzz tests and
// examples in formatted Go source.
func declaredTests(source string) (names []string) {
	for _, declaration := range strings.Split(source, "\nfunc ")[1:] {
		name, _, _ := strings.Cut(declaration, "(")
		for _, prefix := range []string{"Test", "Benchmark", "Fuzz", "Example"} {
			if strings.HasPrefix(name, prefix) && name != "TestMain" {
				names = append(names, name)
			}
		}
	}
	return names
}

// namesIn returns the names in the package at path, which may end in "/...".
func (index testIndex) namesIn(path string) (names []string) {
	parent, recursive := strings.CutSuffix(path, "...")
	for dir, declared := range index {
		isBelow := recursive && strings.HasPrefix(dir+"/", parent)
		if dir == path || isBelow {
			names = append(names, declared...)
		}
	}
	return names
}

// unmatched returns the packages of command that have no tests, followed by the
// alternatives of its patterns that match nothing in any of its packages.
func (index testIndex) unmatched(t *testing.T, command string) (parts []string) {
	t.Helper()
	var names []string
	for word := range strings.FieldsSeq(command) {
		if word != "." && !strings.HasPrefix(word, "./") {
			continue
		}
		for _, path := range expandGroups(word, "{", ",", "}") {
			found := index.namesIn(path)
			if len(found) == 0 {
				parts = append(parts, path)
			}
			names = append(names, found...)
		}
	}
	for _, flag := range patternFlag.FindAllStringSubmatch(strings.ReplaceAll(command, " -run none", ""), -1) {
		for _, pattern := range expandGroups("("+flag[2]+")", "(", "|", ")") {
			if !selectsAny(t, flag[1], pattern, names) {
				parts = append(parts, pattern)
			}
		}
	}
	return parts
}

// selectsAny reports whether pattern, as the value of flag, selects one of names.
// It ignores the part of a pattern that selects sub-benchmarks.
func selectsAny(t *testing.T, flag, pattern string, names []string) bool {
	t.Helper()
	if flag == "bench" {
		pattern, _, _ = strings.Cut(pattern, "/")
	}
	compiled, err := regexp.Compile(pattern)
	fixture.Must(t, err)
	return slices.ContainsFunc(names, func(name string) bool {
		return strings.HasPrefix(name, "Benchmark") == (flag == "bench") && compiled.MatchString(name)
	})
}

// expandGroups returns the sorted, distinct strings that result from choosing
// one alternative in each group of s. For example, "a{b,c}" gives "ab" and "ac".
func expandGroups(s, opening, separator, closing string) (all []string) {
	start := strings.LastIndex(s, opening)
	if start < 0 {
		return []string{s}
	}
	group, rest, _ := strings.Cut(s[start+1:], closing)
	for alternative := range strings.SplitSeq(group, separator) {
		all = append(all, expandGroups(s[:start]+alternative+rest, opening, separator, closing)...)
	}
	slices.Sort(all)
	return slices.Compact(all)
}
