package command

import (
	"cmp"
	"fmt"
	"regexp"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/spf13/pflag"

	"thuky/meeting/lang"
)

// The whole help of every command is in the language of --lang, wherever that
// flag appears.
func TestHelp_UsesRequestedLanguage(t *testing.T) {
	t.Parallel()
	english := regexp.MustCompile(`USAGE|EXAMPLES|COMMANDS|FLAGS|\[COMMAND\]|MEETING|FILE\b`)
	undescribed := regexp.MustCompile(`(?m)^ +(-\w )?--[a-z-]+( \p{Lu}\S*)? *(:.*|\(.*)?$`)
	names := []string{""} // "" is the root command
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
				if help != first {
					t.Errorf("%s prints different help:\n%s", line, help)
				}
			}
		}
	}
}

func TestHelp_Fits80Columns(t *testing.T) {
	t.Parallel()
	lines := [][]string{{"--help"}}
	for _, c := range (&program{}).rootCommand().Commands() {
		lines = append(lines, []string{c.Name(), "--help"})
	}
	for _, code := range lang.Codes() {
		for _, args := range lines {
			help, _ := runThuky(t, append(args, "--lang", code)...)
			if !strings.Contains(help, "--db ") {
				t.Errorf("%q in %s printed no help: %q", args, code, help)
			}
			for line := range strings.Lines(help) {
				if width := ansi.StringWidth(line); width > 80 {
					t.Errorf("%q in %s has a line of %d columns: %s", args, code, width, line)
				}
			}
		}
	}
}

func TestHelp_ListsEveryCommandOnce(t *testing.T) {
	t.Parallel()
	help, _ := runThuky(t, "--lang", "en", "--help")
	for _, c := range (&program{lang: lang.English}).rootCommand().Commands() {
		entry := regexp.MustCompile(`(?m)^  ` + c.Name() + ` +` + regexp.QuoteMeta(c.Short) + `$`)
		if n := len(entry.FindAllString(help, -1)); n != 1 {
			t.Errorf("%s appears %d times:\n%s", c.Name(), n, help)
		}
	}
}

func TestHelp_NamesValueOfEveryFlag(t *testing.T) {
	t.Parallel()
	root := (&program{}).rootCommand()
	for _, c := range append(root.Commands(), root) {
		c.LocalFlags().VisitAll(func(f *pflag.Flag) {
			takesValue, isNamed := f.Value.Type() != "bool", f.Annotations[valueNameAnnotation] != nil
			if takesValue != isNamed {
				t.Errorf("%s: %s", c.Name(), flagSynopsis(f))
			}
		})
	}
}

func TestDescribeBuild_ShowsCommit(t *testing.T) {
	t.Parallel()
	commit := debug.BuildSetting{Key: "vcs.revision", Value: "0123456789abcdef0123"}
	modified := debug.BuildSetting{Key: "vcs.modified", Value: "true"}
	for want, info := range map[string]debug.BuildInfo{
		"1.2.0":               {Main: debug.Module{Version: "v1.2.0"}, Settings: []debug.BuildSetting{commit}},
		"(built from source)": {Main: debug.Module{Version: "(devel)"}},
		"(built from source, commit 0123456789ab)":       {Settings: []debug.BuildSetting{commit}},
		"(built from source, commit 0123456789ab+dirty)": {Settings: []debug.BuildSetting{commit, modified}},
	} {
		if got := describeBuild(&info)[lang.English]; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
