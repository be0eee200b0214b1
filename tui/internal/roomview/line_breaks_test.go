package roomview

import (
	"strings"
	"testing"
)

func TestPreventBadBreaks_JoinsAmountsAndCompounds(t *testing.T) {
	for _, want := range []string{
		"thưởng~2~triệu~đồng cho mỗi đơn~vị", "chi~500.000~đồng, đồng ý", "“Cờ~thi~đua” năm~2020, 2021~– hết", "",
	} {
		got := PreventBadBreaks(strings.ReplaceAll(want, "~", " "))
		if got != strings.ReplaceAll(want, "~", NoBreak) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
