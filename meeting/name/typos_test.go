package name

import "testing"

func TestSlips(t *testing.T) {
	for _, c := range []struct {
		text, query string
		want        int
	}{
		{"Tom Fletcher", "Tom Fletcher", 0},
		{"Tom Fletcher", "Tom Flecher", 1},
		{"Peter Ashdown", "ahsdown", 2},
		{"Tom Fletcher", "Tim", 1},
		{"Nguyễn Thị Hạnh", "nguyen thi hanhh", 1},
		{"Tom", "Tom Fletcher", 9},
		{"", "Tom", 3},
		{"Tom", "", 0},
	} {
		if got := Slips(Search(c.text), Search(c.query)); got != c.want {
			t.Errorf("Slips(%q, %q) = %d, want %d", c.text, c.query, got, c.want)
		}
	}
}

func TestSlipped_DistinguishesTyposFromOtherNames(t *testing.T) {
	for typed, known := range map[string]string{
		"Nroa":            "Nora Quinn",
		"quin":            "Nora Quinn",
		"nora quimn":      "Nora Quinn",
		"Hòa":             "Nguyễn Thị Hoa",
		"Thanh ta Bộ":     "Thanh tra Bộ",
		"Hoàng Minh Lpng": "Hoàng Minh Long",
		"Nguyễn Thị Lam":  "Nguyễn Thị Lan",
	} {
		if !Slipped(Search(known), Search(typed)) {
			t.Errorf("%q is not recognised as a typo for %q", typed, known)
		}
	}
	for typed, known := range map[string]string{
		"Bộ phận kế toán": "Bộ phận kế hoạch",
		"Các đơn vị":      "Nora Quinn",
		"Lan":             "Lam",
		"An Bộ":           "Vụ Tổ chức cán bộ",
		"Tổ 3":            "Tổ 1",
		"":                "Lan",
		"Nora Quinn Ltd":  "Nora Quinn",
	} {
		if Slipped(Search(known), Search(typed)) {
			t.Errorf("%q is wrongly treated as a typo for %q", typed, known)
		}
	}
}
