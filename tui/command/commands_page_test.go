package command

import (
	"flag"
	"fmt"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"thuky/data"
	"thuky/data/fixture"
	"thuky/meeting/lang"
)

const (
	commandsPagePath = "../docs/commands.md"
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

// commandReference returns the English help of every command as Markdown.
func commandReference() string {
	root := (&program{lang: lang.English}).rootCommand()
	root.InitDefaultHelpCmd()
	// Optional stores add to the help of --db. The page is the same without them.
	database := root.Flag("db")
	for _, place := range data.Places {
		database.Usage = strings.TrimSuffix(database.Usage, "; "+place.Usage.In(lang.English))
	}

	var page strings.Builder
	page.WriteString("\n## Global flags\n")
	writeFlagTable(&page, root.PersistentFlags())
	page.WriteString("\nThese flags work only without a command:\n")
	writeFlagTable(&page, root.LocalNonPersistentFlags())
	for _, command := range root.Commands() {
		if !command.Hidden {
			writeCommandSection(&page, command)
		}
	}
	return page.String()
}

func writeCommandSection(page *strings.Builder, command *cobra.Command) {
	fmt.Fprintf(page, "\n## %s\n\n%s.\n\n```\nthuky %s\n```\n", command.Name(), command.Short, command.Use)
	if command.Long != "" {
		fmt.Fprintf(page, "\n%s\n", command.Long)
	}
	writeFlagTable(page, command.LocalNonPersistentFlags())
	fmt.Fprintf(page, "\nExamples:\n\n```sh\n%s\n```\n", command.Example)
}

// writeFlagTable writes one row for each flag, or nothing if there are none.
func writeFlagTable(page *strings.Builder, flags *pflag.FlagSet) {
	if !flags.HasFlags() {
		return
	}
	page.WriteString("\n| Flag | Description |\n|---|---|\n")
	flags.VisitAll(func(f *pflag.Flag) {
		name := "--" + f.Name
		if f.Shorthand != "" {
			name = "-" + f.Shorthand + ", " + name
		}
		if f.Value.Type() != "bool" {
			name += " VALUE"
		}
		// The help lists some values without spaces, which a table cannot wrap.
		usage := strings.NewReplacer(", ", ", ", ",", ", ").Replace(f.Usage)
		switch f.DefValue {
		case "", "false", "0", "[]":
		default:
			usage += " (default: `" + f.DefValue + "`)"
		}
		fmt.Fprintf(page, "| `%s` | %s |\n", name, strings.ToUpper(usage[:1])+usage[1:])
	})
}
