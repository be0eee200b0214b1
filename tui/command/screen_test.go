package command

import (
	"testing"

	"thuky/data"
	"thuky/data/fixture"
	"thuky/data/place"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/widget/theme"
)

// A change in the user interface is saved for the next start. A value from a
// flag is not.
func TestSavePreferences_SavesOnlyChangedValues(t *testing.T) {
	fixture.UseHome(t)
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
		err := p.savePreferences(c.lang, c.theme)
		if err != nil || place.ReadPreferences() != c.kept || p.lang != c.lang || p.theme != c.theme {
			t.Errorf("%+v: saved %+v, %v", c, place.ReadPreferences(), err)
		}
	}
	for chosen, want := range map[string]string{"": "auto", "contrast": "contrast", "pink": "auto"} {
		if got := (&program{prefs: place.Preferences{Theme: chosen}}).savedTheme(); got != want {
			t.Errorf("the theme %q is %q at the next start", chosen, got)
		}
	}
}

// An organisation may hold Vietnamese meetings on an English system. The
// meetings override a guessed language, but not an explicit one. The result is
// saved only for the default database, not for one that --db names.
func TestWithUserDatabase_InfersVietnameseFromMeetings(t *testing.T) {
	fixture.UseHome(t)
	db, err := place.DefaultPath()
	if err != nil {
		t.Fatal(err)
	}
	langAfterOpening := func(db string, guessed bool) lang.Lang {
		p := &program{db: db, lang: lang.English, langGuessed: guessed}
		if err := p.withUserDatabase(func(data.Keeper) (tui.ExitAction, error) { return tui.Quit, nil }); err != nil {
			t.Fatal(err)
		}
		return p.lang
	}
	if got := langAfterOpening(db, true); got != lang.English {
		t.Errorf("without a meeting: %v", got)
	}
	runThuky(t, "--db", db, "demo")
	guessed, explicit := langAfterOpening(db, true), langAfterOpening(db, false)
	if guessed != lang.Vietnamese || explicit != lang.English {
		t.Errorf("got %v if English was guessed, and %v if it was requested", guessed, explicit)
	}
	if prefs := place.ReadPreferences(); prefs.Lang != "" {
		t.Errorf("the language of a --db database was saved: %+v", prefs)
	}
	langAfterOpening("", true)
	if place.ReadPreferences().Lang != "vi" {
		t.Error("the language of the default database was not saved")
	}
}
