package command

import (
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"thuky/meeting/lang"
)

// langEnvVar is the environment variable that selects the language.
const langEnvVar = "THUKY_LANG"

// chooseLanguage returns the language of the command line. It uses the first
// valid value among --lang, THUKY_LANG and the saved preference. If there is
// none, it returns the system's language, and guessed is true.
//
// Output that does not go to a terminal may be read by a program. For such
// output, Vietnamese replaces both the saved preference and the system's
// language. Help and completion are exempt, because only people read them.
func chooseLanguage(
	args []string, terminal bool, savedLang string, systemLang func() lang.Lang,
) (l lang.Lang, guessed bool) {
	if !terminal && !isHelpOrCompletion(args) {
		savedLang, systemLang = lang.Vietnamese.String(), nil
	}
	for _, code := range []string{langFlagValue(args), os.Getenv(langEnvVar), savedLang} {
		if l, ok := lang.Parse(code); ok {
			return l, false
		}
	}
	return systemLang(), true
}

// isHelpOrCompletion reports whether args asks for help or for shell
// completions.
func isHelpOrCompletion(args []string) bool {
	for i := 0; i < len(args); i++ {
		switch arg := args[i]; {
		case slices.Contains([]string{"--db", "--lang", "--theme"}, arg):
			i++ // skip the flag's value
		case arg == "help", strings.HasPrefix(arg, cobra.ShellCompRequestCmd):
			return true
		case !strings.HasPrefix(arg, "-"):
			i = len(args) // another command: stop looking
		}
	}
	return slices.Contains(args, "--help") || slices.Contains(args, "-h")
}

// langFlagValue returns the value of the last --lang in args, or "" if there is
// none. It works before the flags are parsed, so that an error in another flag
// is reported in the right language.
func langFlagValue(args []string) (code string) {
	for i, arg := range args {
		if value, ok := strings.CutPrefix(arg, "--lang="); ok {
			code = value
		}
		if arg == "--lang" && i+1 < len(args) {
			code = args[i+1]
		}
	}
	return code
}
