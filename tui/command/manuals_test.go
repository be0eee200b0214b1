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

// manuals are the pages, by their paths, and the root of the repository.
func manuals(t *testing.T) (pages map[string]string, root string) {
	t.Helper()
	root, err := filepath.Abs("../..")
	fixture.Must(t, err)
	pages = map[string]string{}
	fixture.Must(t, filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && slices.Contains([]string{"testdata", ".git"}, d.Name()) {
			return fs.SkipDir
		}
		if filepath.Ext(path) == ".md" {
			pages[path] = string(read(t, path))
		}
		return err
	}))
	return pages, root
}

// commandsIn finds the commands of some programs: in code spans, and on the lines of blocks that are of no language.
func commandsIn(pages map[string]string, programs string) (all []string) {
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
				all = append(all, strings.TrimSpace(c[1]))
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Every thuky command of the manuals is run, with files for its words in capitals. Those that open the screen get as far as asking for a
// terminal: tui/internal/killtest gives them one. Those of a cluster are run by TestTheManualSetsAClusterUp.
func TestTheCommandsOfTheManualsWork(t *testing.T) {
	pages, root := manuals(t)
	setHome(t)
	t.Chdir(t.TempDir())
	examples := regexp.MustCompile("(?ms)^```\\w+ (\\S+)\n(.*?)^```$")
	docs := filepath.Join(root, "tui", "docs")
	withExamples := pages[filepath.Join(docs, "importing.md")] + pages[filepath.Join(docs, "file-formats.md")]
	for _, file := range examples.FindAllStringSubmatch(withExamples, -1) {
		fixture.Must(t, os.WriteFile(file[1], []byte(file[2]), 0o600))
	}
	thuky(t, "--db", "old.db", "demo", "--finished")
	thuky(t, "--db", "old.db", "archive", "--out", "cu.jsonl")
	thuky(t, "restore", "cu.jsonl")
	filled := strings.NewReplacer(
		"[MEETING | FILE]", "2020", "[MEETING]", "2020", "MEETING", "2020", "HỘI-NGHỊ", "2020", "[FOLDER]", ".",
		"FOLDER", "folder",
		"backup FILE", "backup copy.db", "FILE", "cu.jsonl", "BACKUP", "old.db", "BẢN-SAO-LƯU", "old.db", "SHELL",
		"bash",
		"BALLOTS", "ballots", "RULE", "rule", "[COMMAND]", "list",
	)
	named := regexp.MustCompile(`^thuky (count|restore|backup|template|count --json|new --from|verify --fingerprint|--db)$`) // not whole
	all := slices.DeleteFunc(commandsIn(pages, "thuky"), func(c string) bool { return strings.Contains(c, "etcd://") })
	for _, c := range all {
		args := strings.Fields(filled.Replace(c))[1:]
		if slices.Contains(args, "export") && !*fixture.Long {
			args = append(args, "--paper", "minutes") // all papers take seconds
		}
		if named.MatchString(c) {
			args = append(args, "x", "--help")
		}
		var out, said strings.Builder
		status := Run(append([]string{"--lang", "en"}, args...), &out, &said)
		if status != exitDone && !strings.Contains(said.String(), "terminal") {
			t.Errorf("%s: exit status %d, %s", c, status, said.String())
		}
	}
	if len(all) < 30 {
		t.Errorf("only these are found: %q", all)
	}
}

// The other commands are run in a fresh clone. Tests that they name are only looked for, and scripts only read: .ci/run runs both.
func TestTheCommandsForProgrammersWork(t *testing.T) {
	if !*fixture.Long {
		t.Skip("it builds the program anew: -long")
	}
	pages, root := manuals(t)
	work := t.TempDir()
	run := func(dir, line string) string {
		sh := exec.Command("bash", "-c", line)
		sh.Dir, sh.Env = filepath.Join(work, dir), append(os.Environ(), "GOBIN="+work+"/bin",
			"XDG_CACHE_HOME="+work+"/cache", "GOCACHE="+goCache(t))
		out, err := sh.CombinedOutput()
		if err != nil {
			t.Errorf("%s: %v\n%s", line, err, out)
		}
		return string(out)
	}
	run(".",
		strings.Replace(commandsIn(pages, "git clone")[0], "URL", root, 1)+
			" && mkdir other && cd other && go mod init other")
	run("thuky", "git config user.name nobody && git config user.email nobody@example.org && touch ../known_hosts")
	selects := regexp.MustCompile(`-(?:run|bench) (\S+)`)
	for _, c := range commandsIn(pages, `go|git tag|\.ci/[a-z-]+|ssh-keygen -R`) {
		switch program, _, _ := strings.Cut(c, " "); {
		case strings.HasPrefix(c, "go test"):
			name := "."
			if found := selects.FindStringSubmatch(strings.NewReplacer("-run none", "", "NAME", "Key$").Replace(c)); found != nil {
				name = found[1]
			}
			if out := run("thuky", c+" -list '"+name+"'"); !regexp.MustCompile(`(?m)^(Test|Benchmark)`).MatchString(out) {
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
		t.Errorf("what is generated is not what is kept:\n%s", changed)
	}
}

func goCache(t *testing.T) string {
	t.Helper()
	out, err := exec.Command("go", "env", "GOCACHE").Output()
	fixture.Must(t, err)
	return strings.TrimSpace(string(out))
}

func TestTheReadmeIsShortAndItsLinksLead(t *testing.T) {
	t.Parallel()
	pages, root := manuals(t)
	if n := len([]rune(pages[filepath.Join(root, "README.md")])); n >= 7000 {
		t.Errorf("the README has %d characters", n)
	}
	link, dropped := regexp.MustCompile(`\]\(([^):#]*)(?:#([^)]+))?\)`), regexp.MustCompile(`[^\pL\pN #\n-]`)
	for path, page := range pages {
		for _, l := range link.FindAllStringSubmatch(page, -1) {
			if strings.Contains(l[1], "/extras/") { // which may have been taken out
				continue
			}
			target := path
			if l[1] != "" {
				target = filepath.Join(filepath.Dir(path), l[1])
			}
			headings := strings.ReplaceAll(strings.ToLower(dropped.ReplaceAllString(pages[target], "")), " ", "-")
			if _, err := os.Stat(target); err != nil || l[2] != "" && !strings.Contains(headings, "#-"+l[2]+"\n") {
				t.Errorf("%s: %s leads nowhere", path, l[0])
			}
		}
	}
}
