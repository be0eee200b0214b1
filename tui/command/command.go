package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"strings"

	"charm.land/fang/v2"

	"thuky/data/locale"
	"thuky/data/place"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/theme"
)

// A program holds the state that all commands share: the global flags, the
// saved preferences and the output streams.
type program struct {
	lang        lang.Lang
	langGuessed bool // lang comes from the system, not from the user
	theme       theme.Name
	prefs       place.Preferences
	db          string // the value of --db; empty for the default database
	noMotion    bool   // turn animations off
	out         *output
	errOut      io.Writer
}

// Run runs the command line args, which excludes the program name, and returns
// the exit status. It prints an error as one sentence on errOut.
func Run(args []string, out, errOut io.Writer) int {
	p := &program{prefs: place.ReadPreferences(), out: &output{w: out}, errOut: errOut}
	p.lang, p.langGuessed = chooseLanguage(args, isTerminal(out), p.prefs.Lang, locale.Lang)
	root := p.rootCommand()
	root.SetArgs(args)
	root.SetOut(newHelpWriter(out, p.lang))
	root.SetErr(errOut)
	printError := func(w io.Writer, _ fang.Styles, err error) {
		if !errors.Is(err, errReported) {
			fmt.Fprintln(w, p.errorMessage(err))
		}
	}
	status := exitStatus(fang.Execute(context.Background(), root, fang.WithErrorHandler(printError),
		fang.WithVersion(p.versionString()), fang.WithoutManpage()))
	if status != exitOK && startedByDoubleClick() {
		p.waitForEnter()
	}
	return status
}

// version is the release version. .ci/package sets it through the linker.
var version string

// versionString returns the release version, or else the module version in the
// build information, or else a note that the program was built from source.
func (p *program) versionString() string {
	if version != "" {
		return version
	}
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Version != "" && info.Main.Version != "(devel)" {
		return strings.TrimPrefix(info.Main.Version, "v")
	}
	return p.translate(lang.Text{"(bản tự dựng)", "(built from source)"})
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
			"Có lỗi ngoài dự kiến (%s): làm lại, nếu vẫn lỗi thì giữ nguyên tệp và báo lại dòng này.",
			"Something unforeseen went wrong (%s): do it again, and if it stays so keep the file and report this line.",
		}, message)
	}
	return name.Normalize(message)
}
