// Package command is the command line. Each command is one file, with its flags, its help in both languages and what it does;
// root.go lists them. It is the one package that joins the screen to the files.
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

// program is what every command knows: what the flags of all decide, what was chosen before, and where to say what.
type program struct {
	lang     lang.Lang
	guessed  bool // the language, from the system
	theme    theme.Name
	kept     place.Preferences
	db       string
	noMotion bool
	out      *output
	errOut   io.Writer
}

// Run runs one command line and gives its exit status; an error is one sentence on errOut.
func Run(args []string, out, errOut io.Writer) int {
	p := &program{kept: place.ReadPreferences(), out: &output{to: out}, errOut: errOut}
	p.lang, p.guessed = language(args, isTerminal(out), p.kept.Lang, locale.Lang)
	root := p.root()
	root.SetArgs(args)
	root.SetOut(helpTo(out, p.lang))
	root.SetErr(errOut)
	say := func(w io.Writer, _ fang.Styles, err error) {
		if !errors.Is(err, errSaid) {
			fmt.Fprintln(w, p.sentence(err))
		}
	}
	status := exitStatus(fang.Execute(context.Background(), root, fang.WithErrorHandler(say),
		fang.WithVersion(p.version()), fang.WithoutManpage()))
	if status != exitDone && byDoubleClick() {
		p.awaitEnter()
	}
	return status
}

// version is the one that a package was built as; .ci/package sets it.
var version string

// version is that of the program: of its package, else the one that Go finds in the repository it was built from.
func (p *program) version() string {
	if version != "" {
		return version
	}
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Version != "" && info.Main.Version != "(devel)" {
		return strings.TrimPrefix(info.Main.Version, "v")
	}
	return p.word(lang.Text{"(bản tự dựng)", "(built from source)"})
}

// word says something in the language of the console.
func (p *program) word(w lang.Text, args ...any) string { return w.In(p.lang, args...) }

// sentence says an error in the language of the console, one that nobody foresaw with what to do about it.
func (p *program) sentence(err error) string {
	said := text.Explain(p.lang, err)
	if said == err.Error() && (p.lang != lang.English || !strings.HasSuffix(said, ".") && !strings.HasSuffix(said, "?")) {
		said = p.word(lang.Text{
			"Có lỗi ngoài dự kiến (%s): làm lại, nếu vẫn lỗi thì giữ nguyên tệp và báo lại dòng này.",
			"Something unforeseen went wrong (%s): do it again, and if it stays so keep the file and report this line.",
		}, said)
	}
	return name.Normalize(said)
}
