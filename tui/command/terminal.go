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

// startedByDoubleClick reports whether Windows Explorer started the program, in
// a window that closes when the program exits. It is a variable so that a test
// on another system can replace it.
var startedByDoubleClick = mousetrap.StartedByExplorer

// hasTerminal reports whether standard input and output are both terminals.
func hasTerminal() bool { return isTerminal(os.Stdout) && isTerminal(os.Stdin) }

// isTerminal reports whether stream is a file that refers to a terminal.
func isTerminal(stream any) bool {
	f, ok := stream.(*os.File)
	return ok && term.IsTerminal(f.Fd())
}

// askYesNo prints question and reports whether the user answered yes, in
// Vietnamese or English.
func (p *program) askYesNo(question lang.Text) bool {
	if _, err := fmt.Fprint(p.out, p.translate(question), " "); err != nil {
		return false // the user cannot have seen the question
	}
	answer, err := bufio.NewReader(os.Stdin).ReadString('\n')
	return err == nil && slices.Contains([]string{"c", "co", "có", "y", "yes"},
		strings.ToLower(strings.TrimSpace(norm.NFC.String(answer))))
}

// waitForEnter asks the user to press Enter, so that an error can be read
// before the window closes.
func (p *program) waitForEnter() {
	ask := lang.Text{"Nhấn Enter để đóng cửa sổ này.", "Press Enter to close this window."}
	if _, err := fmt.Fprintln(p.errOut, p.translate(ask)); err == nil {
		_, _ = bufio.NewReader(os.Stdin).ReadString('\n') // returns at once if there is no input
	}
}
