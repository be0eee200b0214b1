package command

import (
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"thuky/meeting/lang"
)

// variable is that of the environment which says what language the console speaks.
const variable = "THUKY_LANG"

// language is the language that the console speaks: the one of --lang, else of THUKY_LANG, else, on a terminal, the one
// chosen before or else the system's, which is a guess. What is piped is Vietnamese unless told otherwise, but for what only
// people read.
func language(args []string, terminal bool, chosen string, system func() lang.Lang) (l lang.Lang, guessed bool) {
	if !terminal && !forPeople(args) {
		chosen, system = lang.Vietnamese.String(), nil
	}
	for _, code := range []string{asked(args), os.Getenv(variable), chosen} {
		if l, ok := lang.Parse(code); ok {
			return l, false
		}
	}
	return system(), true
}

// forPeople reports whether a command line asks for help, or for what a shell shows to complete a line.
func forPeople(args []string) bool {
	for i := 0; i < len(args); i++ {
		switch arg := args[i]; {
		case slices.Contains([]string{"--db", "--lang", "--theme"}, arg):
			i++ // its value is no command
		case arg == "help", strings.HasPrefix(arg, cobra.ShellCompRequestCmd):
			return true
		case !strings.HasPrefix(arg, "-"):
			i = len(args)
		}
	}
	return slices.Contains(args, "--help") || slices.Contains(args, "-h")
}

// asked finds the language that a command line asks for before its flags are read: a mistake in one must not hide another.
func asked(args []string) (code string) {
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
