package roomview

import (
	"strings"
	"testing"
)

func TestCutKindOfMeeting(t *testing.T) {
	for _, want := range []string{
		"Hội nghị|tổng kết năm 2020", "Đại hội đồng cổ đông|thường niên", "Họp giao ban|", "Sinh hoạt|tháng 5",
		"Annual General Meeting|2020", "|Tổng kết hội nghị", "|",
	} {
		title := strings.TrimSpace(strings.ReplaceAll(want, "|", " "))
		if kind, rest := cutKindOfMeeting(title, "sinh hoạt"); kind+"|"+rest != want {
			t.Errorf("got %q and %q, want %q", kind, rest, want)
		}
	}
}
