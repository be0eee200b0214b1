package command

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// langEnvVar is the environment variable that selects the language.
const langEnvVar = "THUKY_LANG"

// englishHint follows an error that is in Vietnamese although nobody asked for that.
const englishHint = "For messages in English, add --lang en."

// chooseLanguage sets the language of messages. It uses the first valid value
// among --lang, THUKY_LANG and the saved preference, or else the system's
// language.
//
// Scripts rely on Vietnamese unless they request a language. If nothing
// suggests a human reader, neither a terminal nor an English locale, messages
// are therefore Vietnamese too. For other output, see dataLang.
func (p *program) chooseLanguage(args []string, englishLocale func() bool, systemLang func() lang.Lang) {
	for _, code := range []string{langFlagValue(args), os.Getenv(langEnvVar)} {
		if l, ok := lang.Parse(code); ok {
			p.lang = l
			return
		}
	}
	p.scripted = !p.out.isTerminal() && !isHelpOrCompletion(args)
	saved, hasSaved := lang.Parse(p.prefs.Lang)
	switch {
	case p.scripted && !p.errIsTerminal && !englishLocale():
		p.lang, p.langUnasked = lang.Vietnamese, true
	case hasSaved:
		p.lang = saved
	default:
		p.lang, p.langGuessed = systemLang(), true
	}
}

// dataLang returns the language of everything that a script may depend on: the
// rows on standard output, and the files and meetings that a command creates.
// If the output is piped, that is Vietnamese unless --lang or THUKY_LANG is
// set.
func (p *program) dataLang() lang.Lang {
	if p.scripted {
		return lang.Vietnamese
	}
	return p.lang
}

// explainDataLang tells a user at a terminal how to get English rows, if the
// rows are in another language than the messages.
func (p *program) explainDataLang() {
	if p.errIsTerminal && p.dataLang() != p.lang {
		fmt.Fprintln(p.errOut, "Piped output is in Vietnamese by default. For English, add --lang en.")
	}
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

// englishVariant returns the variant of English that a locale such as en_GB.UTF-8
// asks for, or "" if the time zone should decide. Many systems are left at en_US
// wherever they are, so that locale counts only if the zone is unset too.
func englishVariant(localeName string, now time.Time) meeting.Language {
	tag := strings.ReplaceAll(localeName, "_", "-")
	switch zone, _ := now.Zone(); {
	case strings.HasPrefix(tag, "en-GB"):
		return meeting.Britain
	case strings.HasPrefix(tag, "en-US") && zone == "UTC":
		return meeting.America
	}
	return ""
}
