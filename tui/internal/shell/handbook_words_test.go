package shell_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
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

			"recess":                    "Take a break or recess",
			"break":                     "Take a break or recess",
			"the battery died":          "The battery died",
			"text under the wrong item": "Text is under the wrong item",
			"bigger text":               "Bigger text",
			"not on the list":           "Nominate somebody who is not on the list",
			"unopposed":                 "The candidates are unopposed",
			"newer list":                "Import a newer list",
			"merged cells":              "Merged cells",
		},
		lang.Vietnamese: {
			"in phiếu bầu": "In phiếu bầu",
			"in phieu bau": "In phiếu bầu",
			"chấm điểm":    "Nhập điểm",
			"cham diem":    "Nhập điểm",
			"Unikey":       "Gõ tiếng Việt",
			"ngôn ngữ":     "Đổi ngôn ngữ",
			"không đủ số":  "Không đủ số người dự họp",

			"giải lao":        "Nghỉ giải lao",
			"hết pin":         "Mất điện, hết pin",
			"nhầm mục":        "Ghi nhầm mục",
			"chữ to hơn":      "Máy chiếu khó đọc",
			"bằng phiếu nhau": "Bằng phiếu nhau",
			"số văn bản":      "Số văn bản, nơi nhận",
			"nơi nhận":        "Số văn bản, nơi nhận",
			"ngoài danh sách": "Đề cử người, đơn vị ngoài danh sách",
			"sáp nhập":        "Danh sách mới",
		},
	} {
		for words, want := range headings {
			if got := firstRows(l, words)[0]; !strings.HasPrefix(got, want) {
				t.Errorf("%q selects %q, want %q", words, got, want)
			}
		}
	}
}
