package phrase

import (
	"maps"
	"testing"
)

// RewordAll starts every standard sentence with prefix until the test ends, as if
// the program had been changed. The test must not be parallel.
func RewordAll(t *testing.T, prefix string) {
	t.Helper()
	phrases := phrasesByKey()
	original := maps.Clone(phrases)
	t.Cleanup(func() { maps.Copy(phrases, original) })

	for key, p := range original {
		for language := range p.Text {
			p.Text[language] = prefix + p.Text[language]
		}
		phrases[key] = p
	}
}
