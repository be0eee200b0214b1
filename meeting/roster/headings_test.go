package roster

import (
	"strings"
	"testing"
)

// A misspelt label in headings.txt would cause its line to be skipped silently.
func TestVocabulary_LabelsKnownAndPhrasesUnique(t *testing.T) {
	labelOf := map[string]string{}
	for line := range strings.Lines(vocabulary) {
		label, list, _ := strings.Cut(strings.TrimSpace(line), ": ")
		if _, ok := meanings[Meaning(label)]; !ok && !strings.HasPrefix(line, "#") {
			t.Errorf("unknown label %q in headings.txt", label)
		}
		for words := range strings.SplitSeq(list, ", ") {
			if previous, ok := labelOf[words]; ok && !strings.HasPrefix(line, "#") {
				t.Errorf("%s is %s and %s", words, previous, label)
			}
			labelOf[words] = label
		}
	}
	for _, m := range Meanings {
		if _, ok := meanings[m.Meaning]; !ok {
			t.Errorf("unknown label %q in Meanings", m.Meaning)
		}
	}
}
