package prose

import "testing"

func TestText_PunctuationAndCapitals(t *testing.T) {
	for s, want := range map[string]string{
		"":                       "",
		"  ":                     "",
		"Xong":                   "Xong.",
		"Xong.":                  "Xong.",
		" Xong? ":                "Xong?",
		"Số ……":                  "Số ……",
		"Gồm:":                   "Gồm:",
		"chủ trì, ":              "chủ trì.",
		"Xem https://hue.gov.vn": "Xem https://hue.gov.vn",
		"Gửi a.b@moj.gov.vn,":    "Gửi a.b@moj.gov.vn",
		"Xem hue.gov.vn/tin":     "Xem hue.gov.vn/tin",
		"Đến 20.12":              "Đến 20.12.",
		"Tại TP.HCM":             "Tại TP.HCM.",
		"Ông nói “Xong.”":        "Ông nói “Xong.”",
		"He said ‘No!’":          "He said ‘No!’",
		"The word “no”":          "The word “no”.",
		"gồm v.v":                "gồm v.v.",
	} {
		if got := AsSentence(s); got != want {
			t.Errorf("asSentence(%q) = %q, want %q", s, got, want)
		}
	}
	for s, want := range map[string]string{
		"":                   "",
		"đơn vị":             "Đơn vị",
		"ông A":              "Ông A",
		"12":                 "12",
		"ủy":                 "Ủy",
		"a) báo cáo":         "a) báo cáo",
		"đ. họp":             "đ. họp",
		"iv) họp":            "iv) họp",
		"a.m.":               "a.m.",
		"iPhone và e-Office": "iPhone và e-Office",
		"e-Office":           "e-Office",
		"https://hue.gov.vn": "https://hue.gov.vn",
		"một, hai":           "Một, hai",
	} {
		if got := UpperFirst(s); got != want {
			t.Errorf("upperFirst(%q) = %q, want %q", s, got, want)
		}
	}
	if got := AsClause(" Xong; . "); got != "Xong" {
		t.Errorf("asClause: %q", got)
	}
}

func TestNormaliseProse_DropsSecondStopAfterQuotation(t *testing.T) {
	for s, want := range map[string]string{
		"Nội dung “Ghi “Cấm vào.””. Kết quả": "Nội dung “Ghi “Cấm vào.”” Kết quả",
		"Put: ‘Shall we?’. Carried.":         "Put: ‘Shall we?’ Carried.",
		"Put: “Fees”. And so on...":          "Put: “Fees”. And so on...",
	} {
		if got := (&BlockWriter{}).NormaliseProse(s); got != want {
			t.Errorf("NormaliseProse(%q) = %q, want %q", s, got, want)
		}
	}
}

func TestWithoutRepeat(t *testing.T) {
	for _, c := range []struct{ lead, text, want string }{
		{"Minutes of the", "The Board", "Board"},
		{"the", "Theatre Group", "Theatre Group"},
		{"đề nghị xếp loại", "Xếp loại đảng viên", "đảng viên"},
		{"election of", "Election Officer", "Election Officer"},
		{"bầu", "Bầu", "Bầu"},
		{"", "Sao Khuê", "Sao Khuê"},
	} {
		if got := WithoutRepeat(c.lead, c.text); got != c.want {
			t.Errorf("WithoutRepeat(%q, %q) = %q, want %q", c.lead, c.text, got, c.want)
		}
	}
}
