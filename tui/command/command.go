package command

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"thuky/data/locale"
	"thuky/data/place"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/theme"
)

// A program holds the state that all commands share: the global flags, the
// saved preferences and the output streams.
type program struct {
	lang          lang.Lang // the language of messages
	langGuessed   bool      // lang comes from the system, not from the user
	langUnasked   bool      // lang is Vietnamese only because scripts may rely on that
	scripted      bool      // a script may read the output, and no language was requested; see dataLang
	theme         theme.Name
	prefs         place.Preferences
	db            string // the value of --db; empty for the default database
	noMotion      bool   // turn animations off
	out           *output
	errOut        io.Writer
	errIsTerminal bool // errOut is a terminal
}

// Run runs the command line args, which excludes the program name, and returns
// the exit status. It prints an error as one line on errOut. If that line is
// Vietnamese only by default, a second line says how to get English.
func Run(args []string, out, errOut io.Writer) int {
	p := &program{prefs: place.ReadPreferences(), out: newOutput(out), errOut: errOut}
	p.errIsTerminal = isTerminal(errOut)
	return p.run(args)
}

// run chooses the language, runs the command line args and returns the exit
// status.
func (p *program) run(args []string) int {
	p.chooseLanguage(args, locale.NamesEnglish, locale.Lang)
	root := p.rootCommand()
	root.SetArgs(args)
	root.SetOut(p.out)
	root.SetErr(p.errOut)
	c, err := root.ExecuteC()
	switch {
	case errors.Is(err, errUsage):
		fmt.Fprintln(p.errOut, p.errorMessage(err), p.translate(helpHint(c)))
	case err != nil && !errors.Is(err, errReported):
		fmt.Fprintln(p.errOut, p.errorMessage(err))
	}
	if err != nil && !errors.Is(err, errReported) && p.langUnasked {
		fmt.Fprintln(p.errOut, englishHint)
	}

	status := exitStatus(err)
	if status != exitOK && startedByDoubleClick() {
		p.waitForEnter()
	}
	return status
}

// translate formats text with args in the language of the command line.
func (p *program) translate(text lang.Text, args ...any) string { return text.In(p.lang, args...) }

// errorMessage returns err as a sentence in the language of the command line.
// An unexpected error, which has no message for users, is quoted in a sentence
// that suggests a remedy.
func (p *program) errorMessage(err error) string {
	message := text.Explain(p.lang, err)
	// The Error method of an expected error already returns its English sentence.
	isSentence := strings.HasSuffix(message, ".") || strings.HasSuffix(message, "?")
	explained := message != err.Error() || (p.lang == lang.English && isSentence)
	if !explained {
		message = p.translate(lang.Text{
			"Có lỗi ngoài dự kiến (%s). Hãy thử lại. " +
				"Nếu vẫn lỗi, hãy giữ nguyên các tệp và gửi thông báo này cho người phụ trách phần mềm.",
			"An unexpected error occurred (%s). Try again. " +
				"If it happens again, keep your files and report this message.",
		}, message)
	}
	return name.Normalize(message)
}
