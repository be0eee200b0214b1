package command

import (
	"bytes"
	"io"
	"os"
	"strings"

	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/term"
	"github.com/spf13/cobra"

	"thuky/meeting/lang"
)

// helpCommand returns the command that prints the help of another command. The
// root command is passed in because the help command has no parent yet.
func (p *program) helpCommand(root *cobra.Command) *cobra.Command {
	return &cobra.Command{
		Use:     p.translate(lang.Text{"help [LỆNH]", "help [COMMAND]"}),
		Short:   p.translate(lang.Text{"Hướng dẫn về một lệnh", "Show help for a command"}),
		Example: "thuky help export",
		Args:    argsBetween(0, 1),
		RunE: func(_ *cobra.Command, args []string) error {
			c, rest, err := root.Find(args)
			if err != nil || len(rest) > 0 {
				return unknownCommandError(root, args[0])
			}
			c.InitDefaultHelpFlag() // this also merges in the global flags
			return c.Help()
		},
	}
}

// vietnameseHeadings translates the headings of the help. The fang library,
// which lays out the help, writes them only in English.
var vietnameseHeadings = map[string]string{
	"USAGE": "CÁCH GỌI", "EXAMPLES": "VÍ DỤ", "COMMANDS": "CÁC LỆNH", "FLAGS": "TÙY CHỌN",
}

// placeholderReplacer translates fang's placeholders into Vietnamese. Each
// translation is as wide as the original, because it appears inside a frame.
var placeholderReplacer = strings.NewReplacer("[command]", "[lệnh...]", "[--flags]", "[--chọn…]")

// newHelpWriter returns a writer that translates fang's own words into l and
// writes the result to out.
func newHelpWriter(out io.Writer, l lang.Lang) io.Writer {
	if l == lang.English {
		return out
	}
	if f, ok := out.(*os.File); ok {
		return helpFile{f}
	}
	return helpWriter{out}
}

// A helpFile is a helpWriter for a file, so that fang can still detect a
// terminal. It embeds term.File instead of *os.File, whose other write methods
// would bypass the translation.
type helpFile struct{ term.File }

func (h helpFile) Write(p []byte) (int, error) { return helpWriter{h.File}.Write(p) }

// A helpWriter translates fang's headings and placeholders into Vietnamese.
type helpWriter struct{ io.Writer }

// Write translates p, which must consist of whole lines, and writes it.
func (w helpWriter) Write(p []byte) (int, error) {
	text := placeholderReplacer.Replace(string(p))
	if heading := string(bytes.TrimSpace([]byte(ansi.Strip(text)))); vietnameseHeadings[heading] != "" {
		text = strings.Replace(text, heading, vietnameseHeadings[heading], 1)
	}
	if _, err := io.WriteString(w.Writer, text); err != nil {
		return 0, err
	}
	return len(p), nil
}
