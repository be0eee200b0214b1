package prose

import (
	"strings"
	"testing"
)

func TestKeepSyllablesTogether_BreaksOnlyBetweenWords(t *testing.T) {
	for _, want := range []string{
		"Vụ|Tổ chức|cán bộ",
		"Văn phòng|Bộ",
		"Vụ|Kế hoạch|-|Tài chính",
		"Vụ|Các|vấn đề chung|về|xây dựng|pháp luật",
		"Cục|Công tác|phía Nam",
		"Sở|Tư pháp|Hà Nội",
		"",
	} {
		got := KeepSyllablesTogether(strings.ReplaceAll(want, "|", " "))
		got = strings.NewReplacer(" ", "|", NoBreakSpace, " ").Replace(got)
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
