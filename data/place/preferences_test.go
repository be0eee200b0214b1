package place

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting/lang"
)

// A missing or invalid file yields the zero Preferences.
func TestPreferences_RoundTrip(t *testing.T) {
	must(t, os.Remove(fixture.UseHome(t))) // saving must create it
	if p := ReadPreferences(); p != (Preferences{}) {
		t.Errorf("before anything was chosen: %+v", p)
	}
	for _, chosen := range []Preferences{{Lang: "en"}, {Lang: "vi", Theme: "light"}, {}} {
		must(t, chosen.Save())
		if p := ReadPreferences(); p != chosen {
			t.Errorf("got %+v, want %+v", p, chosen)
		}
	}
	path, err := preferencesPath()
	must(t, err)
	writeFile(t, path, []byte(`{"lang": 7, "theme": "light"}`))
	if p := ReadPreferences(); p != (Preferences{}) {
		t.Errorf("from an invalid file: %+v", p)
	}
}

// A huge file or a folder at the path must not delay start-up. If saving fails,
// the message names the path.
func TestPreferences_TolerateUnusableFile(t *testing.T) {
	fixture.UseHome(t)
	must(t, Preferences{Lang: "en"}.Save())
	path, err := preferencesPath()
	must(t, err)
	must(t, os.Truncate(path, 1<<30)) // the padding is not read
	if p := ReadPreferences(); p.Lang != "en" {
		t.Errorf("from a huge file: %+v", p)
	}
	must(t, errors.Join(os.Remove(path), os.Mkdir(path, 0o700), os.WriteFile(filepath.Join(path, "x"), nil, 0o600)))
	if p := ReadPreferences(); p != (Preferences{}) {
		t.Errorf("from a folder: %+v", p)
	}
	messages, ok := lang.Sentence(Preferences{Lang: "vi"}.Save())
	if !ok || !strings.Contains(messages[lang.Vietnamese], path) || !strings.Contains(messages[lang.English], path) {
		t.Errorf("%q", messages)
	}
}
