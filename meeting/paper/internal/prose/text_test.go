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
	for s, want := range map[string]string{
		"Đề nghị làm rõ thành tích": "đề nghị làm rõ thành tích",
		"Chi cục Kiểm lâm":          "Chi cục Kiểm lâm",
		"Nghị định mới":             "Nghị định mới",
		"Hà Nội":                    "Hà Nội",
		"Huế":                       "Huế",
		"QR trên phiếu":             "QR trên phiếu",
		"công tác":                  "công tác",
	} {
		if got := (Formatter{}).LowerFirstUnlessName(s); got != want {
			t.Errorf("lowerFirstUnlessName(%q) = %q, want %q", s, got, want)
		}
	}
	if got := AsClause(" Xong; . "); got != "Xong" {
		t.Errorf("asClause: %q", got)
	}
}
