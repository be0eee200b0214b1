package command

import (
	"flag"
	"fmt"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/fixture"
	"thuky/meeting/lang"
)

const (
	commandsPagePath = "../docs/reference/commands.md"
	// generatedMarker ends the handwritten part of the commands page.
	generatedMarker = "<!-- The rest is generated from the help texts. " +
		"To update it, run: go test ./tui/command -update -->\n"
)

func TestCommandsPage_MatchesHelp(t *testing.T) {
	page := string(fixture.Read(t, commandsPagePath))
	handwritten, _, found := strings.Cut(page, generatedMarker)
	if !found {
		t.Fatalf("%s lacks the line %s", commandsPagePath, generatedMarker)
	}
	want := handwritten + generatedMarker + commandReference()
	if flag.Lookup("update").Value.String() == "true" { // package golden defines the flag
		fixture.Write(t, commandsPagePath, []byte(want))
	} else if page != want {
		t.Errorf("%s is out of date: run go test ./tui/command -run CommandsPage -update", commandsPagePath)
	}
}

// commandReference returns the English help of every command as Markdown,
// without its examples.
func commandReference() string {
	p := &program{lang: lang.English}
	root := p.rootCommand()
	// Optional stores add to the help of --db. The page is the same without them.
	database := root.Flag("db")
	for _, place := range data.Places {
		database.Usage = strings.TrimSuffix(database.Usage, ", "+place.Usage.In(lang.English))
	}

	var page strings.Builder
	page.WriteString("\n## Global flags\n")
	writeFlagTable(&page, p.flagEntries(root.PersistentFlags()))
	page.WriteString("\nThese flags work only without a command:\n")
	writeFlagTable(&page, p.flagEntries(root.LocalNonPersistentFlags()))
	for _, command := range root.Commands() {
		if !command.Hidden {
			writeCommandSection(&page, command, p.flagEntries(command.LocalNonPersistentFlags()))
		}
	}
	return page.String()
}

func writeCommandSection(page *strings.Builder, command *cobra.Command, flags []helpEntry) {
	fmt.Fprintf(page, "\n## %s\n\n%s.\n\n```\nthuky %s\n```\n", command.Name(), command.Short, command.Use)
	for paragraph := range strings.Lines(command.Long) {
		if !strings.HasPrefix(paragraph, "MEETING is ") { // the top of the page says this once
			fmt.Fprintf(page, "\n%s\n", strings.TrimSuffix(paragraph, "\n"))
		}
	}
	writeFlagTable(page, flags)
}

// writeFlagTable writes one row for each flag, or nothing if there are none.
func writeFlagTable(page *strings.Builder, flags []helpEntry) {
	if len(flags) == 0 {
		return
	}
	page.WriteString("\n| Flag | Description |\n|---|---|\n")
	for _, f := range flags {
		fmt.Fprintf(page, "| `%s` | %s |\n", f.term, strings.ToUpper(f.description[:1])+f.description[1:])
	}
}
