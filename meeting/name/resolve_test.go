package name_test

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/name"
)

func TestMeant(t *testing.T) {
	known := []string{
		"Lạng Sơn", "Sơn La", "Nguyễn Thị Hoa", "Nguyễn Thị Hòa", "Trần Hà", "Ngô Quang Quân", "Ngô Quang Quân Anh",
	}
	searched := make([]string, len(known))
	for i, s := range known {
		searched[i] = name.Search(s)
	}
	for typed, want := range map[string][]int{
		"sơn la":         {1},
		"son la":         {1},
		"sơn":            {1, 0},
		"Lạng":           {0},
		"Nguyễn Thị Hòa": {3},
		"nguyễn thị hoà": {3},
		"nguyen thi hoa": {2, 3},
		"hòa":            {3},
		"hoa":            {2, 3},
		"Nguyễn Thị Hóa": nil,
		"ha":             {4},
		"Hà":             {4},
		"Ngô Quang Quân": {5},
		"quang quan":     {5, 6},
		"Huế":            nil,
		"":               nil,
		"–":              nil,
	} {
		if got := name.Meant(known, searched, typed); !slices.Equal(got, want) {
			t.Errorf("%q means %v, want %v", typed, got, want)
		}
	}
}

// An exact name resolves to that name alone, whatever the other names are.
func TestMeant_ExactNameWins(t *testing.T) {
	letters := rapid.StringOfN(rapid.SampledFrom([]rune("aăâàáoôơòdđ  -")), 1, 6, -1)
	rapid.Check(t, func(t *rapid.T) {
		known := rapid.SliceOfN(letters, 1, 8).Draw(t, "known")
		searched := make([]string, len(known))
		for i, s := range known {
			searched[i] = name.Search(s)
		}
		typed := rapid.SampledFrom(known).Draw(t, "typed")
		if name.Search(typed) == "" {
			return
		}
		if got := name.Meant(known, searched, typed); len(got) != 1 || !name.Equal(known[got[0]], typed) {
			t.Fatalf("%q means %v of %q", typed, got, known)
		}
	})
}
