package templates

import (
	"bytes"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// The standard files say what the program does without them, and what every word in them means, in either language.
func TestTheStandardFilesAreStandard(t *testing.T) {
	kinds := [...][]meeting.Template{lang.Vietnamese: meeting.Templates(), lang.English: meeting.EnglishTemplates()}
	rules := [...][]meeting.Profile{lang.Vietnamese: meeting.Profiles(), lang.English: meeting.Majorities()}
	for l := range kinds {
		files := Files(lang.Lang(l), time.Time{})
		if got, err := Agendas("", bytes.NewReader(files[0].Content)); err != nil || !reflect.DeepEqual(got, kinds[l]) {
			t.Errorf("%+v, %v", got, err)
		}
		if got, err := Rules("", bytes.NewReader(files[1].Content)); err != nil || !reflect.DeepEqual(got, rules[l]) {
			t.Errorf("%+v, %v", got, err)
		}
		mayBeSetUp(t, kinds[l][0], rules[l]...)
		for _, all := range []string{strings.Join(agendaKeys, ", "), words(meeting.Parts()), words(meeting.Topics())} {
			areExplained(t, files[0], all)
		}
		for _, all := range []string{
			strings.Join(ruleKeys, ", "), words(meeting.Methods()), words(tally.Bases()), words(meeting.Ways()),
		} {
			areExplained(t, files[1], all)
		}
		for _, file := range files {
			for _, line := range strings.Split(string(file.Content), "\n") {
				if strings.HasPrefix(line, "#") && len([]rune(line)) > 120 {
					t.Errorf("%s: too wide to read: %s", file.Name, line)
				}
				if lang.Lang(l) == lang.English && vietnamese.MatchString(line) {
					t.Errorf("%s: not in English: %s", file.Name, line)
				}
			}
		}
	}
}

var vietnamese = regexp.MustCompile(`[À-ỹ]`)

func areExplained(t *testing.T, f File, all string) {
	t.Helper()
	for _, word := range strings.Split(all, ", ") {
		if !regexp.MustCompile(`(?m)^#(.*;)? +` + word + ` +\S`).Match(f.Content) {
			t.Errorf("%s: what %s means stands nowhere", f.Name, word)
		}
	}
}
