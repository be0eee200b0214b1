package command

import (
	"strings"
	"testing"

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
			usedSystem := false
			got, guessed := chooseLanguage(strings.Fields(c.args), terminal, c.chosen, func() lang.Lang {
				usedSystem = true
				return c.system
			})
			if got != want || guessed != usedSystem {
				t.Errorf("%+v with terminal=%v: got %v, guessed=%v", c, terminal, got, guessed)
			}
		}
	}
}
