package prose

import (
	"strings"
	"testing"
)

func TestFileNamer_UniqueName(t *testing.T) {
	f := FileNamer{}
	for _, c := range [][2]string{
		{"Cờ thi đua của Chính phủ", "x-co-thi-dua-cua-chinh-phu"},
		{"Cờ thi đua của Chính phủ", "x-co-thi-dua-cua-chinh-phu-2"},
		{"Đơn vị – ĐẠT", "x-don-vi-dat"},
		{"…", "x"},
		{"日本", "x-2"},
		{strings.Repeat("chữ ", 40), "x" + strings.Repeat("-chu", 12)},
	} {
		if got := f.UniqueName("x", c[0]); got != c[1] {
			t.Errorf("%q gives %q, want %q", c[0], got, c[1])
		}
	}
}
