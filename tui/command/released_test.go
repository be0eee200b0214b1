package command

import (
	"strings"
	"testing"
)

// Scripts use these commands and flags. Add to the list, but never remove from
// it.
func TestReleased_CommandsAndFlagsExist(t *testing.T) {
	t.Parallel()
	const global = " --db --help -h --lang --no-motion --theme"
	for name, flags := range map[string]string{
		"":             "--licenses --version -v",
		"archive":      "--out",
		"backup":       "",
		"check-screen": "",
		"completion":   "--no-descriptions",
		"count":        "--json --rule",
		"demo":         "--again --finished --kind",
		"export":       "--format --out --paper",
		"help":         "",
		"list":         "--json",
		"man":          "",
		"new":          "--after --column --encoding --from --into --kind --sheet --yes",
		"restore":      "",
		"room":         "",
		"summary":      "--json --out --year",
		"template":     "",
		"verify":       "--fingerprint",
	} {
		c, rest, err := (&program{}).rootCommand().Find(strings.Fields(name))
		if err != nil || len(rest) > 0 {
			t.Errorf("the command %s is missing: %v", name, err)
			continue
		}
		c.InitDefaultHelpFlag() // this also merges in the global flags
		for flag := range strings.FieldsSeq(flags + global) {
			long, isLong := strings.CutPrefix(flag, "--")
			found := c.Flags().Lookup(long)
			if !isLong {
				found = c.Flags().ShorthandLookup(flag[1:])
			}
			if found == nil {
				t.Errorf("thuky %s lacks %s", name, flag)
			}
		}
	}
}

func TestReleased_DocumentNamesKeepTheirMeaning(t *testing.T) {
	t.Parallel()
	const released = "minutes resolution delegates log count ballot proposal list pledge follow-ups signin register " +
		"scores programme runsheet tally blank-count draft invitation name-plates conclusions extract news reading"
	for name := range strings.FieldsSeq(released) {
		if kind, _ := findDocumentKind(name); kind != name {
			t.Errorf("--paper %s selects %q", name, kind)
		}
	}
}
