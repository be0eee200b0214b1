package licenses

import (
	"bytes"
	"os"
	"os/exec"
	"strings"
	"testing"

	"thuky/meeting/seeded"
)

// Every module that the program is built from, on any system, has a notice.
func TestWrite_CoversEveryDependency(t *testing.T) {
	// Reading go.mod invalidates the cached test result when it changes.
	if _, err := os.ReadFile("../../go.mod"); err != nil {
		t.Fatal(err)
	}
	var output bytes.Buffer
	if err := Write(&output); err != nil {
		t.Fatal(err)
	}
	for _, system := range seeded.Sample([]string{"windows", "linux", "darwin"}) {
		const format = "{{with .Module}}{{if not .Main}}{{.Path}}{{end}}{{end}}"
		list := exec.Command("go", "list", "-deps", "-f", format, "thuky")
		list.Env = append(list.Environ(), "GOOS="+system, "CGO_ENABLED=0")
		out, err := list.Output()
		if err != nil {
			t.Fatal(err)
		}
		for module := range strings.FieldsSeq(string(out)) {
			if !strings.Contains(output.String(), "== "+module+"\n") {
				t.Errorf("%s: no notice in data/licenses for %s", system, module)
			}
		}
	}
}

func TestWrite_NamesEmbeddedFontsAndLibraries(t *testing.T) {
	var output bytes.Buffer
	if err := Write(&output); err != nil {
		t.Fatal(err)
	}
	for _, part := range []string{
		"Liberation Serif", "Liberation Sans", "DejaVu Sans",
		"PDFium", "FreeType", "libjpeg-turbo", "OpenJPEG", "libpng", "Little CMS", "zlib",
	} {
		if !strings.Contains(output.String(), part) {
			t.Errorf("no notice names %s", part)
		}
	}
}
