package dialog

import (
	"slices"
	"testing"

	"thuky/meeting/lang"
)

func TestTopicWords_JoinsOnlyFormsOfOneWord(t *testing.T) {
	for _, c := range []struct {
		a, b string
		same bool
	}{
		{"meetings", "meeting", true},
		{"elections", "elected", true},
		{"skipped", "skip", true},
		{"proxies", "proxy", true},
		{"somebody left", "someone is leaving", true},
		{"won't print", "does not print", true},
		{"can’t see", "cannot see", true},
		{"won't", "won", false},
		{"comments", "come", false},
		{"notes", "not", false},
	} {
		a, b := topicWords(lang.English, c.a), topicWords(lang.English, c.b)
		if slices.Equal(a, b) != c.same {
			t.Errorf("%q gives %q and %q gives %q, want the same: %t", c.a, a, c.b, b, c.same)
		}
	}
}

func TestTopicRanker_CompletesWordBeyondItsStem(t *testing.T) {
	r := newTopicRanker(lang.English, []Topic{{Heading: "Wind"}, {Heading: "Move an amendment"}})
	const word = "amendment"
	for n := 2; n <= len(word); n++ {
		if got := r.rank(word[:n]); !slices.Equal(got, []int{1}) {
			t.Errorf("%q lists %v, want [1]", word[:n], got)
		}
	}
}
