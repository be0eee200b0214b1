package command

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
)

// The first that says what the console speaks decides: the command line, the environment, what was chosen before, the
// system. What is piped is Vietnamese unless one of the first two says otherwise.
func TestWhatTheConsoleSpeaks(t *testing.T) {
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
		{"list", "", "klingon", en, en, vi}, // a file that somebody edited stops nothing
		{"list", "vi", "en", en, vi, vi},
		{"list", "en", "vi", vi, en, en},
		{"--lang vi list", "en", "en", en, vi, vi},
		{"list --lang=en", "vi", "vi", vi, en, en},
		{"--lang vi --lang en", "", "", vi, en, en},
		{"--nope --lang en", "", "", vi, en, en}, // a mistake in one flag does not hide another
		{"--lang", "", "", en, en, vi},

		{"--help", "", "", en, en, en}, // as in thuky --help | less
		{"export -h", "", "", en, en, en},
		{"--db a.db help export", "", "", en, en, en},
		{"help", "", "vi", en, vi, vi},
		{"--db help list", "", "", en, en, vi},
		{"export help", "", "", en, en, vi}, // a meeting with that word in its name

		{"__complete exp", "", "", en, en, en}, // the shell shows it on its terminal
		{"__complete exp", "", "vi", en, vi, vi},
		{"__complete exp", "vi", "", en, vi, vi},

		// What is no language is refused later, in the language that the next in turn decides.
		{"--lang de", "", "", en, en, vi},
		{"--lang=", "en", "vi", vi, en, en},
		{"--lang en", "de", "vi", vi, en, en},
		{"list", "de", "en", vi, en, vi},
	} {
		t.Setenv(variable, c.variable)
		for terminal, want := range map[bool]lang.Lang{true: c.onTerminal, false: c.piped} {
			asked := false
			got, guessed := language(strings.Fields(c.args), terminal, c.chosen, func() lang.Lang {
				asked = true
				return c.system
			})
			if got != want || guessed != asked {
				t.Errorf("%+v: %v where there is a terminal: %v (guessed: %v)", c, got, terminal, guessed)
			}
		}
	}
}
