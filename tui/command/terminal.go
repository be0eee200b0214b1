package command

import (
	"bufio"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/charmbracelet/x/term"
	"github.com/inconshreveable/mousetrap"
	"golang.org/x/text/unicode/norm"

	"thuky/meeting/lang"
)

// byDoubleClick says whether Explorer started the program, in a window that closes with it.
var byDoubleClick = mousetrap.StartedByExplorer // a test says so where there is no Explorer

// onTerminal reports whether the screen can be drawn, and keys be read.
func onTerminal() bool { return isTerminal(os.Stdout) && isTerminal(os.Stdin) }

// isTerminal reports whether what is written there, or read, is a terminal's.
func isTerminal(stream any) bool {
	f, ok := stream.(*os.File)
	return ok && term.IsTerminal(f.Fd())
}

// agreed asks a question on the terminal and reports whether it was answered with yes: "c", "có", "y", "yes".
func (p *program) agreed(question lang.Text) bool {
	if _, err := fmt.Fprint(p.out, p.word(question), " "); err != nil {
		return false // nobody could read what is asked
	}
	answer, err := bufio.NewReader(os.Stdin).ReadString('\n')
	return err == nil && slices.Contains([]string{"c", "co", "có", "y", "yes"},
		strings.ToLower(strings.TrimSpace(norm.NFC.String(answer))))
}

// awaitEnter keeps a window that closes with the program, so that what was said in it can be read.
func (p *program) awaitEnter() {
	ask := lang.Text{"Nhấn Enter để đóng cửa sổ này.", "Press Enter to close this window."}
	if _, err := fmt.Fprintln(p.errOut, p.word(ask)); err == nil {
		_, _ = bufio.NewReader(os.Stdin).ReadString('\n') // where there is no keyboard nobody is waited for
	}
}
