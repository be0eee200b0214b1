package command

import (
	"testing"

	"thuky/data"
	"thuky/data/place"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/theme"
)

// setHome gives a test a user of its own, who has nothing yet.
func setHome(t *testing.T) {
	t.Helper()
	home := t.TempDir()
	for _, variable := range []string{"XDG_DATA_HOME", "HOME", "LocalAppData"} {
		t.Setenv(variable, home)
	}
}

// What is changed on the screen is kept for the next start; what a flag decided was for that one.
func TestWhatIsChosenOnTheScreenIsKept(t *testing.T) {
	setHome(t)
	p := &program{lang: lang.English, theme: theme.Dark} // thuky --lang en --theme dark
	for _, c := range []struct {
		lang  lang.Lang
		theme theme.Name
		kept  place.Preferences
	}{
		{lang.English, theme.Light, place.Preferences{Theme: "light"}},
		{lang.Vietnamese, theme.Light, place.Preferences{Lang: "vi", Theme: "light"}},
		{lang.English, theme.Auto, place.Preferences{Lang: "en", Theme: "auto"}},
	} {
		if err := p.choose(c.lang, c.theme); err != nil || place.ReadPreferences() != c.kept || p.lang != c.lang || p.theme != c.theme {
			t.Errorf("%+v: %+v is kept, %v", c, place.ReadPreferences(), err)
		}
	}
	for chosen, want := range map[string]string{"": "auto", "contrast": "contrast", "pink": "auto"} {
		if got := (&program{kept: place.Preferences{Theme: chosen}}).keptTheme(); got != want {
			t.Errorf("the theme %q is %q at the next start", chosen, got)
		}
	}
}

// A system that speaks English may be that of an office whose meetings are Vietnamese. What was asked for stays; what the
// user's own database tells is kept, but not what one tells that was opened by --db.
func TestMeetingsTellWhatTheSystemDoesNot(t *testing.T) {
	setHome(t)
	db, err := place.DefaultPath()
	if err != nil {
		t.Fatal(err)
	}
	spoken := func(db string, guessed bool) lang.Lang {
		p := &program{db: db, lang: lang.English, guessed: guessed}
		if err := p.openOwn(func(data.Keeper) (tui.Next, error) { return tui.Quit, nil }); err != nil {
			t.Fatal(err)
		}
		return p.lang
	}
	if got := spoken(db, true); got != lang.English {
		t.Errorf("without a meeting: %v", got)
	}
	thuky(t, "--db", db, "demo")
	if guessed, asked := spoken(db, true), spoken(db, false); guessed != lang.Vietnamese || asked != lang.English {
		t.Errorf("%v where the system was asked, %v where English was asked for", guessed, asked)
	}
	if kept := place.ReadPreferences(); kept.Lang != "" {
		t.Errorf("another's database is kept as a choice: %+v", kept)
	}
	if spoken("", true); place.ReadPreferences().Lang != "vi" {
		t.Error("the next command does not know it")
	}
}
