package export_test

import (
	"encoding"
	"encoding/json"
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/tally"
)

// sharedObjects maps the types that occur in several places to their names in
// the manual.
var sharedObjects = map[reflect.Type]string{
	reflect.TypeFor[meeting.Person]():   "person",
	reflect.TypeFor[export.SpanData]():  "span",
	reflect.TypeFor[tally.Rule]():       "rule",
	reflect.TypeFor[export.PaperData](): "paper",
	reflect.TypeFor[tally.Verdict]():    "verdict",
}

// collectFieldPaths adds the JSON path of every field of t to paths, such as
// "units[].moves[].at". The paths of a shared object start with its name.
func collectFieldPaths(t reflect.Type, path string, paths map[string]bool) {
	marshals := func(i reflect.Type) bool { return t.Implements(i) || reflect.PointerTo(t).Implements(i) }
	isScalar := t == reflect.TypeFor[time.Time]() ||
		marshals(reflect.TypeFor[encoding.TextMarshaler]()) || marshals(reflect.TypeFor[json.Marshaler]())
	if isScalar {
		return
	}
	switch t.Kind() {
	case reflect.Pointer:
		collectFieldPaths(t.Elem(), path, paths)
	case reflect.Slice:
		collectFieldPaths(t.Elem(), path+"[]", paths)
	case reflect.Struct:
		if form, ok := sharedObjects[t]; ok && path != form {
			collectFieldPaths(t, form, paths)
			return
		}
		for f := range t.Fields() {
			name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			switch {
			case name == "-":
			case f.Anonymous && name == "":
				collectFieldPaths(f.Type, path, paths)
			default:
				at := strings.TrimPrefix(path+"."+name, ".")
				paths[at] = true
				collectFieldPaths(f.Type, at, paths)
			}
		}
	}
}

// documentedFields returns the paths of the fields that the manual describes. A
// heading names an object, and each table row below it lists fields.
func documentedFields(manual string) map[string]bool {
	paths, object := map[string]bool{}, ""
	quoted := regexp.MustCompile("`([^`]+)`")
	_, data, _ := strings.Cut(manual, "\n## Fields")
	for line := range strings.Lines(data) {
		if strings.HasPrefix(line, "### ") {
			object = ""
			if names := quoted.FindStringSubmatch(line); names != nil {
				object = names[1] + "."
			}
		}
		if strings.HasPrefix(line, "| `") {
			first, _, _ := strings.Cut(line[2:], " | ")
			for _, name := range quoted.FindAllStringSubmatch(first, -1) {
				paths[object+name[1]] = true
			}
		}
	}
	return paths
}

// The manual describes every JSON field, and no field that does not exist.
func TestData_EveryFieldIsDocumented(t *testing.T) {
	t.Parallel()
	want := map[string]bool{}
	collectFieldPaths(reflect.TypeFor[export.Data](), "", want)
	raw, err := os.ReadFile("../../tui/docs/reference/json-export.md")
	if err != nil {
		t.Fatal(err)
	}
	got := documentedFields(strings.ReplaceAll(string(raw), "\r\n", "\n"))
	for path := range want {
		if !got[path] {
			t.Errorf("%s is not documented", path)
		}
	}
	for path := range got {
		if !want[path] {
			t.Errorf("%s is documented, and not there", path)
		}
	}
}
