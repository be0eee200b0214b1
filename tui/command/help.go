package command

import (
	"fmt"
	"io"
	"strings"

	"github.com/charmbracelet/x/ansi"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"thuky/meeting/lang"
)

// helpWidth is the number of columns at which the help wraps.
const helpWidth = 80

// helpCommand returns the command that prints the help of another command. The
// root command is passed in because the help command has no parent yet.
func (p *program) helpCommand(root *cobra.Command) *cobra.Command {
	return &cobra.Command{
		Use:     p.translate(lang.Text{"help [LỆNH]", "help [COMMAND]"}),
		Short:   p.translate(lang.Text{"Xem hướng dẫn của một lệnh", "Show help for a command"}),
		Example: "thuky help export",
		Args:    argsBetween(0, 1),
		RunE: func(_ *cobra.Command, args []string) error {
			c, rest, err := root.Find(args)
			if err != nil || len(rest) > 0 {
				return unknownCommandError(root, args[0])
			}
			return c.Help()
		},
	}
}

// printHelp prints the help of c. It is cobra's help function for all commands.
func (p *program) printHelp(c *cobra.Command, _ []string) {
	var page helpPage
	page.writeParagraphs(c.Short + ".\n" + c.Long)

	synopsis := c.CommandPath() + " " + p.translate(lang.Text{"[LỆNH]", "[COMMAND]"})
	if c.HasParent() {
		synopsis = usageLine(c)
	}
	page.writeLines(p.translate(usageHeading), synopsis+" "+p.translate(lang.Text{"[TÙY CHỌN]", "[FLAGS]"}))
	for _, group := range c.Groups() {
		page.writeList(group.Title, commandsInGroup(c, group.ID))
	}
	page.writeList(p.translate(flagsHeading), p.flagEntries(c.LocalFlags()))
	page.writeList(p.translate(globalFlagsHeading), p.flagEntries(c.InheritedFlags()))
	page.writeLines(p.translate(examplesHeading), c.Example)
	if !c.HasParent() {
		page.writeParagraphs(p.translate(lang.Text{
			"Để xem hướng dẫn của một lệnh, hãy chạy “thuky LỆNH --help”.",
			"Run “thuky COMMAND --help” for more about a command.",
		}))
	}
	_, _ = io.WriteString(p.out, strings.TrimSuffix(page.String(), "\n")) // p.out.err records a failure
}

// Headings of the help and of the manual page.
var (
	usageHeading       = lang.Text{"CÁCH DÙNG", "USAGE"}
	flagsHeading       = lang.Text{"TÙY CHỌN", "FLAGS"}
	globalFlagsHeading = lang.Text{"TÙY CHỌN CHUNG", "GLOBAL FLAGS"}
	examplesHeading    = lang.Text{"VÍ DỤ", "EXAMPLES"}
)

// A helpEntry is a command or a flag, with its description.
type helpEntry struct{ term, description string }

// commandsInGroup returns an entry for each subcommand of root in a group.
func commandsInGroup(root *cobra.Command, groupID string) (entries []helpEntry) {
	for _, c := range root.Commands() {
		if c.GroupID == groupID {
			entries = append(entries, helpEntry{c.Name(), c.Short})
		}
	}
	return entries
}

// flagEntries returns an entry for each flag, such as "--db FILE", with the
// values that it accepts and its default.
func (p *program) flagEntries(flags *pflag.FlagSet) (entries []helpEntry) {
	flags.VisitAll(func(f *pflag.Flag) {
		entries = append(entries, helpEntry{flagSynopsis(f), p.flagDescription(f)})
	})
	return entries
}

// A helpPage builds plain text that fits helpWidth. Each of its methods ends
// with a blank line.
type helpPage struct{ strings.Builder }

// writeParagraphs writes each line of text as a paragraph.
func (h *helpPage) writeParagraphs(text string) {
	for paragraph := range strings.Lines(text) {
		h.WriteString(strings.Join(wrapWords(paragraph, helpWidth), "\n") + "\n\n")
	}
}

// writeLines writes a section whose lines are indented but not wrapped.
func (h *helpPage) writeLines(heading, lines string) {
	h.WriteString(heading + "\n  " + strings.ReplaceAll(lines, "\n", "\n  ") + "\n\n")
}

// writeList writes a section of two columns, or nothing if it has no entries.
func (h *helpPage) writeList(heading string, entries []helpEntry) {
	if len(entries) == 0 {
		return
	}
	termWidth := len("check-screen") // aligns the groups of commands with each other
	for _, e := range entries {
		termWidth = max(termWidth, ansi.StringWidth(e.term))
	}
	h.WriteString(heading + "\n")
	for _, e := range entries {
		term := e.term
		for _, line := range wrapWords(e.description, helpWidth-termWidth-2*len(columnGap)) {
			fmt.Fprintln(h, columnGap+padRight(term, termWidth)+columnGap+line)
			term = ""
		}
	}
	h.WriteString("\n")
}
