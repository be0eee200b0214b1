// Command apicheck reports the changes that would break a user of the packages
// under meeting and data.
//
//	apicheck RELEASE CURRENT
//
// Both arguments are folders that hold the module. The command writes a Go file
// that uses every exported name of RELEASE with its exact type, and type-checks
// that file against CURRENT. It therefore accepts a type that has moved behind
// an alias, as the compiler would.
package main

import (
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"log"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
)

var (
	library = regexp.MustCompile(`^thuky/(meeting|data)(/|$)`)
	// unpromised matches internal packages and those that only tests use.
	unpromised = regexp.MustCompile(`/(internal|fixture|seeded|etcdtest|docxtest)(/|$)`)
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 3 {
		log.Fatal("usage: apicheck RELEASE CURRENT")
	}
	release, err := load(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	current, err := load(os.Args[2])
	if err != nil {
		log.Fatal(err)
	}
	promised, err := release.promisedPackages()
	if err != nil {
		log.Fatal(err)
	}
	breaks, err := findBreaks(promised, current)
	if err != nil {
		log.Fatal(err)
	}
	if len(breaks) > 0 {
		log.Fatal("incompatible changes:\n", strings.Join(breaks, "\n"))
	}
}

// A module imports the compiled packages of one version of the library.
type module struct {
	types.Importer
	exportFiles map[string]string // by import path
}

// load compiles the library in dir.
func load(dir string) (*module, error) {
	list := exec.Command("go", "list", "-deps", "-export", "-f", "{{.ImportPath}} {{.Export}}",
		"./meeting/...", "./data/...")
	list.Dir, list.Stderr = dir, os.Stderr
	out, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("compiling %s: %w", dir, err)
	}
	files := map[string]string{}
	for line := range strings.Lines(string(out)) {
		if path, file, _ := strings.Cut(strings.TrimSpace(line), " "); file != "" {
			files[path] = file
		}
	}
	open := func(path string) (io.ReadCloser, error) {
		if files[path] == "" {
			return nil, os.ErrNotExist
		}
		return os.Open(files[path])
	}
	return &module{importer.ForCompiler(token.NewFileSet(), "gc", open), files}, nil
}

// promisedPackages returns the packages whose API must keep working, sorted by
// import path.
func (m *module) promisedPackages() ([]*types.Package, error) {
	var packages []*types.Package
	for _, path := range slices.Sorted(maps.Keys(m.exportFiles)) {
		if !library.MatchString(path) || unpromised.MatchString(path) {
			continue
		}
		pkg, err := m.Import(path)
		if err != nil {
			return nil, err
		}
		packages = append(packages, pkg)
	}
	return packages, nil
}
