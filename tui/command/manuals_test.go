package command

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
)

// readManuals returns the text of every Markdown file by its path, and the root
// of the repository.
func readManuals(t *testing.T) (pages map[string]string, root string) {
	t.Helper()
	root, err := filepath.Abs("../..")
	fixture.Must(t, err)
	pages = map[string]string{}
	fixture.Must(t, filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && slices.Contains([]string{"testdata", ".git"}, d.Name()) {
			return fs.SkipDir
		}
		if filepath.Ext(path) == ".md" {
			pages[path] = string(readFile(t, path))
		}
		return err
	}))
	return pages, root
}

// findCommands returns the sorted, distinct command lines in pages whose
// program matches the regular expression programs. It searches code spans, and
// code blocks that specify no language.
func findCommands(pages map[string]string, programs string) (commands []string) {
	block, span := regexp.MustCompile("(?ms)^ *```(.*?)\n(.*?)^ *```$"), regexp.MustCompile("`([^`]+)`")
	command := regexp.MustCompile(`^(?:\w+=\S+ |\./)?((?:` + programs + `)(?: [^#]*)?)(?:#.*)?$`)
	for _, page := range pages {
		var found []string
		for _, b := range block.FindAllStringSubmatch(page, -1) {
			if b[1] == "" {
				found = append(found, strings.Split(b[2], "\n")...)
			}
		}
		for _, s := range span.FindAllStringSubmatch(block.ReplaceAllString(page, ""), -1) {
			found = append(found, s[1])
		}
		for _, f := range found {
			if c := command.FindStringSubmatch(strings.Join(strings.Fields(f), " ")); c != nil {
				commands = append(commands, strings.TrimSpace(c[1]))
			}
		}
	}
	slices.Sort(commands)
	return slices.Compact(commands)
}

// The test runs every thuky command in the manuals, with real values for its
// upper-case placeholders. Commands that start the user interface stop when
// they find no terminal; tui/internal/story/killtest covers those.
// TestEtcdManual_SetsUpCluster covers the cluster commands.
func TestManuals_ThukyCommandsWork(t *testing.T) {
	fixture.OutsideSample(t)
	pages, root := readManuals(t)
	fixture.UseHome(t)
	t.Chdir(t.TempDir())
	examples := regexp.MustCompile("(?ms)^```\\w+ (\\S+)\n(.*?)^```$")
	docs := filepath.Join(root, "tui", "docs")
	withExamples := pages[filepath.Join(docs, "meetings", "importing.md")] +
		pages[filepath.Join(docs, "voting", "count-from-a-file.md")]
	for _, file := range examples.FindAllStringSubmatch(withExamples, -1) {
		fixture.Must(t, os.WriteFile(file[1], []byte(file[2]), 0o600))
	}
	runThuky(t, "--db", "old.db", "demo", "--finished")
	runThuky(t, "--db", "old.db", "archive", "--out", "cu.jsonl")
	runThuky(t, "restore", "cu.jsonl")
	placeholders := strings.NewReplacer(
		"MEETING", "2020", "HỘI-NGHỊ", "2020", "FOLDER", "folder", "COMMAND", "list",
		"backup FILE", "backup copy.db", "FILE", "cu.jsonl", "BACKUP", "old.db", "BẢN-SAO-LƯU", "old.db",
	)
	// The manuals mention these commands without their required arguments.
	incomplete := regexp.MustCompile(`^thuky (count|restore|count --json)$`)
	usesCluster := func(c string) bool { return strings.Contains(c, "etcd://") }
	commands := slices.DeleteFunc(findCommands(pages, "thuky"), usesCluster)
	for _, c := range commands {
		args := strings.Fields(placeholders.Replace(c))[1:]
		if slices.Contains(args, "export") && !*fixture.Long {
			args = append(args, "--paper", "minutes") // exporting every document takes seconds
		}
		if incomplete.MatchString(c) {
			args = append(args, "x", "--help")
		}
		var out, stderr strings.Builder
		status := Run(append([]string{"--lang", "en"}, args...), &out, &stderr)
		if status != exitOK && !strings.Contains(stderr.String(), "terminal") {
			t.Errorf("%s: exit status %d, %s", c, status, stderr.String())
		}
	}
	if len(commands) < 25 {
		t.Errorf("only these are found: %q", commands)
	}
}

// The test runs the manuals' other commands in a fresh clone. It only lists the
// tests that they select and checks the syntax of scripts, because .ci/run runs
// both.
func TestManuals_CommandsForProgrammersWork(t *testing.T) {
	if !*fixture.Long {
		t.Skip("it builds the program anew: -long")
	}
	pages, root := readManuals(t)
	work := t.TempDir()
	interactive := regexp.MustCompile(`^go run \. --lang en( demo --nominations)?$`)
	run := func(dir, line string) string {
		sh := exec.Command("bash", "-c", line)
		sh.Dir = filepath.Join(work, dir)
		sh.Env = append(fixture.GoEnviron(t), "GOBIN="+work+"/bin", "XDG_CACHE_HOME="+work+"/cache")
		out, err := sh.CombinedOutput()
		// The TestReadme tests follow the commands that open the screen.
		opensScreen := interactive.MatchString(line) && strings.Contains(string(out), "needs a terminal")
		if err != nil && !opensScreen {
			t.Errorf("%s: %v\n%s", line, err, out)
		}
		return string(out)
	}
	run(".", "git clone '"+root+"' thuky && mkdir other && cd other && go mod init other")
	run("thuky", "git config user.name nobody && git config user.email nobody@example.org && touch ../known_hosts")
	selects := regexp.MustCompile(`-(?:run|bench) (\S+)`)
	for _, c := range findCommands(pages, `go|git tag|\.ci/[a-z-]+|ssh-keygen -R`) {
		switch program, _, _ := strings.Cut(c, " "); {
		case strings.HasPrefix(c, "go test"):
			name := "."
			concrete := strings.NewReplacer("-run none", "", "NAME", "Key$").Replace(c)
			if found := selects.FindStringSubmatch(concrete); found != nil {
				name = found[1]
			}
			out := run("thuky", c+" -list '"+name+"'")
			if !regexp.MustCompile(`(?m)^(Test|Benchmark)`).MatchString(out) {
				t.Errorf("%s finds nothing", c)
			}
		case strings.HasPrefix(c, "go mod"):
			run("other", c)
		case program == "ssh-keygen":
			run(".", c+" -f known_hosts")
		case strings.HasPrefix(c, ".ci/"):
			run("thuky", "test -x "+program+" && bash -n "+program)
		default:
			run("thuky", c)
		}
	}
	if changed := run("thuky", "git status --porcelain --untracked-files=no"); changed != "" {
		t.Errorf("generated files differ from the committed ones:\n%s", changed)
	}
}

func TestManuals_LinksResolve(t *testing.T) {
	t.Parallel()
	pages, _ := readManuals(t)
	link, dropped := regexp.MustCompile(`\]\(([^):#]*)(?:#([^)]+))?\)`), regexp.MustCompile(`[^\pL\pN #\n-]`)
	for path, page := range pages {
		for _, l := range link.FindAllStringSubmatch(page, -1) {
			if strings.Contains(l[1], "/extras/") { // optional features may have been removed
				continue
			}
			target := path
			if l[1] != "" {
				target = filepath.Join(filepath.Dir(path), l[1])
			}
			headings := strings.ReplaceAll(strings.ToLower(dropped.ReplaceAllString(pages[target], "")), " ", "-")
			missingAnchor := l[2] != "" && !strings.Contains(headings, "#-"+l[2]+"\n")
			if _, err := os.Stat(target); err != nil || missingAnchor {
				t.Errorf("%s: broken link %s", path, l[0])
			}
		}
	}
}

func TestManuals_IndexListsEveryPage(t *testing.T) {
	t.Parallel()
	pages, root := readManuals(t)
	docs := filepath.Join(root, "tui", "docs")
	index := pages[filepath.Join(docs, "README.md")] +
		strings.ReplaceAll(pages[filepath.Join(docs, "vi", "huong-dan.md")], "](", "](vi/")
	for path := range pages {
		page, inManual := strings.CutPrefix(path, docs+string(filepath.Separator))
		if inManual && page != "README.md" && !strings.Contains(index, "]("+filepath.ToSlash(page)+")") {
			t.Errorf("no index lists %s", page)
		}
	}
}
