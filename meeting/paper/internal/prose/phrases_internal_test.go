package prose

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/phrase"
)

// TestCouncilPhrases_MatchStandardPhrases fails if a standard phrase that
// announces a result is added or reworded without the council's version.
func TestCouncilPhrases_MatchStandardPhrases(t *testing.T) {
	for _, p := range phrase.Standard() {
		want := ""
		if before, after, ok := strings.Cut(p.Text[lang.Vietnamese], "Hội nghị {kết quả}"); ok {
			want = before + "Hội đồng thống nhất {kết quả}" + after
		}
		if got := councilPhrases[p.Key]; got != want {
			t.Errorf("%s: got %q, want %q", p.Key, got, want)
		}
	}
}
