package command

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"thuky/meeting/lang"
)

// The whole help of every command is in the language of --lang, wherever that
// flag appears.
func TestHelp_UsesRequestedLanguage(t *testing.T) {
	t.Parallel()
	english := regexp.MustCompile(`USAGE|EXAMPLES|COMMANDS|FLAGS|\[command\]|\[--flags\]|MEETING|FILE\b`)
	undescribed := regexp.MustCompile(`(?m)^ +(-\w )?--[a-z-]+ *(:.*|\(.*)?$`)
	names := []string{"", "help"} // "" is the root command
	for _, c := range (&program{}).rootCommand().Commands() {
		if c.Short == "" || c.Example == "" {
			t.Errorf("%q is not described", c.Name())
		}
		names = append(names, c.Name())
	}
	for _, name := range names {
		for inEnglish, lines := range map[bool][]string{
			false: {"--lang vi %s --help", "--lang vi help %s"},
			true:  {"--lang en %s --help", "--lang=en %s -h", "%s --lang en --help", "%s --help --lang=en", "--lang en help %s"},
		} {
			first := ""
			for _, line := range lines {
				line = fmt.Sprintf(line, name)
				var out, errOut strings.Builder
				if status := Run(strings.Fields(line), &out, &errOut); status != exitOK || errOut.Len() > 0 {
					t.Errorf("%s: exit status %d, %s", line, status, errOut.String())
				}
				help := out.String()
				wrongLanguage := vietnameseLetter.MatchString(help) == inEnglish ||
					english.MatchString(help) != inEnglish
				if wrongLanguage || undescribed.MatchString(help) {
					t.Errorf("%s:\n%s", line, help)
				}
				first = cmp.Or(first, help)
				if help != first && name != "" { // "thuky help" prints more than "thuky --help"
					t.Errorf("%s prints different help:\n%s", line, help)
				}
			}
		}
	}
}

func TestHelpWriter_TranslatesHeadingsAndPlaceholders(t *testing.T) {
	var out strings.Builder
	for _, line := range []string{"  \x1b[1mUSAGE\x1b[m  \n", "thuky [command] [--flags]\n", "the USAGE of it\n"} {
		if n, err := newHelpWriter(&out, lang.Vietnamese).Write([]byte(line)); n != len(line) || err != nil {
			t.Fatal(n, err)
		}
	}
	want := "  \x1b[1mCÁCH GỌI\x1b[m  \nthuky [lệnh...] [--chọn…]\nthe USAGE of it\n"
	if got := out.String(); got != want {
		t.Errorf("%q, want %q", got, want)
	}
}
