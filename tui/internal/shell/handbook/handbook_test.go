package handbook

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting/lang"
)

func TestPages_EndsWithTroubleshooting(t *testing.T) {
	for l, want := range map[lang.Lang]string{
		lang.English:    "Handbook · Troubleshooting",
		lang.Vietnamese: "Sổ tay · Khi có sự cố",
	} {
		pages := Pages(l)
		if got := pages[len(pages)-1].Title; got != want {
			t.Errorf("the last page is %q, want %q", got, want)
		}
	}
}

func TestPages_EmbedsEveryTopic(t *testing.T) {
	for _, topic := range slices.Concat(files[:]...) {
		if readPage(topic) == "" {
			t.Errorf("the page %s is not embedded", topic)
		}
	}
}

func TestPages_UsesOnlySupportedMarkdown(t *testing.T) {
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		for line := range strings.Lines(strings.Join(chaptersIn(l), "\n")) {
			wideTable := strings.HasPrefix(line, "|") && strings.Count(line, "|") > 3
			if wideTable || strings.HasPrefix(line, "```") || strings.HasPrefix(line, ">") {
				t.Errorf("F1 cannot draw this line: %s", line)
			}
		}
	}
}
