package command

import (
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/place"
	"thuky/meeting/lang"
)

// The order of precedence is --lang, THUKY_LANG, the saved preference and the
// system. Piped output is Vietnamese unless one of the first two is set.
func TestChooseLanguage_Precedence(t *testing.T) {
	const vi, en = lang.Vietnamese, lang.English
	for _, c := range []struct {
		args, variable, chosen string
		system                 lang.Lang
		onTerminal, piped      lang.Lang
	}{
		{"list", "", "", vi, vi, vi},
		{"list", "", "", en, en, vi},
		{"list", "", "vi", en, vi, vi},
		{"list", "", "en", vi, en, vi},
		{"list", "", "klingon", en, en, vi}, // an invalid preference is ignored
		{"list", "vi", "en", en, vi, vi},
		{"list", "en", "vi", vi, en, en},
		{"--lang vi list", "en", "en", en, vi, vi},
		{"list --lang=en", "vi", "vi", vi, en, en},
		{"--lang vi --lang en", "", "", vi, en, en},
		{"--nope --lang en", "", "", vi, en, en}, // an unknown flag does not hide --lang
		{"--lang", "", "", en, en, vi},

		{"--help", "", "", en, en, en}, // as in thuky --help | less
		{"export -h", "", "", en, en, en},
		{"--db a.db help export", "", "", en, en, en},
		{"help", "", "vi", en, vi, vi},
		{"--db help list", "", "", en, en, vi},
		{"export help", "", "", en, en, vi}, // "help" is a word in a meeting's title

		{"__complete exp", "", "", en, en, en}, // the shell shows completions on its terminal
		{"__complete exp", "", "vi", en, vi, vi},
		{"__complete exp", "vi", "", en, vi, vi},

		// An invalid language is rejected later, in the language of the next
		// source.
		{"--lang de", "", "", en, en, vi},
		{"--lang=", "en", "vi", vi, en, en},
		{"--lang en", "de", "vi", vi, en, en},
		{"list", "de", "en", vi, en, vi},
	} {
		t.Setenv(langEnvVar, c.variable)
		for terminal, want := range map[bool]lang.Lang{true: c.onTerminal, false: c.piped} {
			p := &program{out: &output{}, prefs: place.Preferences{Lang: c.chosen}}
			if terminal {
				p.out.width = 80
			}
			usedSystem := false
			p.chooseLanguage(strings.Fields(c.args), func() bool { return false }, func() lang.Lang {
				usedSystem = true
				return c.system
			})
			if p.lang != want || p.dataLang() != want || p.langGuessed != usedSystem {
				t.Errorf("%+v with terminal=%v: got %v, guessed=%v", c, terminal, p.lang, p.langGuessed)
			}
		}

		// With an English locale, or with standard error on a terminal, piping
		// changes the language of rows but not of messages.
		for _, englishLocale := range []bool{true, false} {
			p := &program{out: &output{}, prefs: place.Preferences{Lang: c.chosen}, errIsTerminal: !englishLocale}
			p.chooseLanguage(strings.Fields(c.args), func() bool { return englishLocale },
				func() lang.Lang { return c.system })
			if p.lang != c.onTerminal || p.dataLang() != c.piped {
				t.Errorf("%+v with englishLocale=%v: messages %v, rows %v", c, englishLocale, p.lang, p.dataLang())
			}
		}
	}
}

func TestPipedRows_HintNamesLangFlagOnTerminalOnly(t *testing.T) {
	db := filepath.Join(t.TempDir(), "a.db")
	runThuky(t, "--db", db, "demo", "--finished")
	for _, command := range []string{"list", "verify", "summary"} {
		released, _ := runThuky(t, "--db", db, command)
		for _, c := range []struct {
			flag, saved string
			terminal    bool
			hints       int
		}{
			{"--no-motion", "en", true, 1},
			{"--no-motion", "en", false, 0},
			{"--no-motion", "vi", true, 0},
			{"--lang=vi", "en", true, 0},
		} {
			var out, errOut strings.Builder
			p := &program{out: &output{w: &out}, errOut: &errOut, errIsTerminal: c.terminal}
			p.prefs.Lang = c.saved
			p.run([]string{"--db", db, command, c.flag})
			if out.String() != released || strings.Count(errOut.String(), "--lang en.\n") != c.hints {
				t.Errorf("%s %+v:\n%s%s", command, c, out.String(), errOut.String())
			}
		}
	}
}

func TestRun_ErrorNamesLangFlagIfVietnameseByDefault(t *testing.T) {
	for flag, wantHint := range map[string]bool{"--no-motion": true, "--lang=vi": false, "--lang=en": false} {
		var out, errOut strings.Builder
		status := Run([]string{"list", "--db", filepath.Join(t.TempDir(), "missing.db"), flag}, &out, &errOut)
		hasHint := strings.HasSuffix(errOut.String(), ".\n"+englishHint+"\n")
		if status != exitBadInput || out.Len() > 0 || hasHint != wantHint {
			t.Errorf("%s: exit status %d, %s", flag, status, &errOut)
		}
	}
}
