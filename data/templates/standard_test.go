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

// In both languages, the default files match the built-in defaults, and explain
// every key and value.
func TestFiles_MatchDefaults(t *testing.T) {
	kinds := [...][]meeting.Template{lang.Vietnamese: meeting.Templates(), lang.English: meeting.EnglishTemplates()}
	rules := [...][]meeting.NamedRule{lang.Vietnamese: meeting.StandardNamedRules(), lang.English: meeting.Majorities()}
	for l := range kinds {
		files := Files(lang.Lang(l), time.Time{})
		if got, err := Agendas("", bytes.NewReader(files[0].Content)); err != nil || !reflect.DeepEqual(got, kinds[l]) {
			t.Errorf("%+v, %v", got, err)
		}
		if got, err := Rules("", bytes.NewReader(files[1].Content)); err != nil || !reflect.DeepEqual(got, rules[l]) {
			t.Errorf("%+v, %v", got, err)
		}
		checkCreatesMeeting(t, kinds[l][0], rules[l]...)
		for _, words := range []string{
			strings.Join(agendaKeys, ", "), joinWithCommas(meeting.ItemTypes()), joinWithCommas(meeting.Topics()),
		} {
			checkWordsExplained(t, files[0], words)
		}
		for _, words := range []string{
			strings.Join(ruleKeys, ", "), joinWithCommas(meeting.Methods()), joinWithCommas(tally.Bases()),
			joinWithCommas(meeting.Ways()),
		} {
			checkWordsExplained(t, files[1], words)
		}
		for _, file := range files {
			for line := range strings.SplitSeq(string(file.Content), "\n") {
				if strings.HasPrefix(line, "#") && len([]rune(line)) > 120 {
					t.Errorf("%s: too wide to read: %s", file.Name, line)
				}
				if lang.Lang(l) == lang.English && vietnameseLetter.MatchString(line) {
					t.Errorf("%s: not in English: %s", file.Name, line)
				}
			}
		}
	}
}

var vietnameseLetter = regexp.MustCompile(`[À-ỹ]`)

func checkWordsExplained(t *testing.T, f File, words string) {
	t.Helper()
	for word := range strings.SplitSeq(words, ", ") {
		if !regexp.MustCompile(`(?m)^#(.*;)? +` + word + ` +\S`).Match(f.Content) {
			t.Errorf("%s does not explain %s", f.Name, word)
		}
	}
}
