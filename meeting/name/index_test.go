package name_test

import (
	"slices"
	"testing"

	"thuky/meeting/name"
)

func TestIndex_FindsOnlyWholeNames(t *testing.T) {
	var x name.Index[string]
	for _, listed := range []string{"", "Lê An", "Lê Anh", "An", "Ivy Stone (IST)", "Rex Jr.", "Tổ 1"} {
		x.Add(listed, listed)
	}

	for text, want := range map[string][]string{
		"":                          nil,
		"Lê Anh":                    {"Lê Anh"},
		"bà Lê An, kế toán":         {"Lê An", "An"},
		"Lê Ann và lê an":           nil,
		"(An)\nAn":                  {"An", "An"},
		"Ivy Stone (IST) & Rex Jr.": {"Ivy Stone (IST)", "Rex Jr."},
		"Tổ 12":                     {"Tổ 1"}, // only letters join; the caller decides about digits
	} {
		if got := x.In(text); !slices.Equal(got, want) {
			t.Errorf("In(%q) = %q, want %q", text, got, want)
		}
	}
}

func TestIndex_KeepsEveryValueOfName(t *testing.T) {
	var x name.Index[int]
	if got := x.In("An"); got != nil {
		t.Errorf("an empty index finds %v", got)
	}

	x.Add("An", 2)
	x.Add("An", 1)
	if got := x.In("An"); !slices.Equal(got, []int{2, 1}) {
		t.Errorf("got %v, want [2 1]", got)
	}
}
