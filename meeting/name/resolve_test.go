package name_test

import (
	"testing"

	"thuky/meeting/name"
)

func TestMarked_ChecksOnlyTypedDiacritics(t *testing.T) {
	for _, c := range []struct {
		typed, known string
		want         bool
	}{
		{"hoa", "Nguyễn Thị Hòa", true},
		{"hòa", "Nguyễn Thị Hòa", true},
		{"nguyễn thị hoà", "Nguyễn Thị Hòa", true},
		{"hòa", "Nguyễn Thị Hoa", false},
		{"Nguyễn Thị Hóa", "Nguyễn Thị Hòa", false},
	} {
		if got := name.Marked(c.typed)(c.known); got != c.want {
			t.Errorf("Marked(%q)(%q) = %v", c.typed, c.known, got)
		}
	}
}
