package shell_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/shell/display"
)

func TestHandbook_SelectsSectionForEverydayWords(t *testing.T) {
	for l, headings := range map[lang.Lang]map[string]string{
		lang.English: {
			"Word file":           "Find the Word file",
			"print ballot papers": "Print ballot papers",
			"spoiled paper":       "An invalid or spoiled paper",
			"guests":              "Guests, staff or the public attend",
			"next year":           "Create the next meeting",
			"out of order":        "Take an item out of order",
			"no quorum":           "There is no quorum",
		},
		lang.Vietnamese: {
			"in phiếu bầu": "In phiếu bầu",
			"in phieu bau": "In phiếu bầu",
			"chấm điểm":    "Nhập điểm",
			"cham diem":    "Nhập điểm",
			"Unikey":       "Gõ tiếng Việt",
			"ngôn ngữ":     "Đổi ngôn ngữ",
			"không đủ số":  "Không đủ số người dự họp",
		},
	} {
		pages := display.HandbookPages(l)
		for words, want := range headings {
			if got := readerLines(searchHandbook(words, pages...), 120)[1]; !strings.HasPrefix(got, "▸ "+want) {
				t.Errorf("%q selects %q, want %q", words, got, want)
			}
		}
	}
}
