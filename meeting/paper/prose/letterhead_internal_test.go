package prose

import (
	"strings"
	"testing"

	"thuky/meeting"
)

func TestKeepNamesTogether(t *testing.T) {
	m := &meeting.Meeting{Elections: []*meeting.Election{
		{ID: "a", Name: "Cờ thi đua"},
		{ID: "b", Name: "Cờ", Official: "Cờ thi đua  của Chính phủ"},
		{ID: "c", Name: strings.Repeat("Danh hiệu rất dài ", 4)},
		{ID: "d", Name: "Bầu Trưởng Cụm", Office: meeting.HeadOffice},
	}}
	for in, want := range map[string]string{
		"Tặng Cờ thi đua của Chính phủ và Cờ thi đua": "Tặng Cờ~thi~đua~của~Chính~phủ và Cờ~thi~đua",
		"Bầu Trưởng Cụm, lần 2":                       "Bầu Trưởng~Cụm, lần 2",
		m.Elections[2].Name:                           m.Elections[2].Name,
	} {
		if got := strings.ReplaceAll(KeepNamesTogether(m, in), NoBreakSpace, "~"); got != want {
			t.Errorf("%q is %q", in, got)
		}
	}
}

func TestLetterheadName_BreaksOnlyBetweenParts(t *testing.T) {
	for in, want := range map[string]string{
		"Sở Tài chính":                          "SỞ TÀI CHÍNH",
		"Sở Tài chính tỉnh An Bình":             "SỞ~TÀI~CHÍNH TỈNH~AN~BÌNH",
		"Sở Tài Chính Tỉnh An Bình":             "SỞ~TÀI~CHÍNH TỈNH~AN~BÌNH",
		"Sở Giáo dục và Đào tạo An Bình":        "SỞ~GIÁO~DỤC VÀ~ĐÀO~TẠO AN~BÌNH",
		"Ủy ban nhân dân thành phố Hồ Chí Minh": "ỦY~BAN~NHÂN~DÂN THÀNH~PHỐ~HỒ~CHÍ~MINH",
		"Hội đồng Thi đua - Khen thưởng":        "HỘI~ĐỒNG THI~ĐUA~-~KHEN~THƯỞNG",
		"Công đoàn Công ty Cổ phần In Sông Hậu": "CÔNG~ĐOÀN CÔNG~TY CỔ~PHẦN IN~SÔNG~HẬU",
	} {
		if got := strings.ReplaceAll(Formatter{}.letterheadName(in), NoBreakSpace, "~"); got != want {
			t.Errorf("%q is %q", in, got)
		}
	}
}

func TestLetterheadIssuer_BreaksAfterNumber(t *testing.T) {
	for in, want := range map[string]string{
		"KHỐI THI ĐUA SỐ 3 TỈNH AN BÌNH": "KHỐI~THI~ĐUA~SỐ~3 TỈNH~AN~BÌNH",
		"Cụm thi đua số 12 tỉnh An Bình": "CỤM~THI~ĐUA~SỐ~12 TỈNH~AN~BÌNH",
		"Cụm thi đua số 1":               "CỤM THI ĐUA SỐ 1",
		"Chi cục Dân số tỉnh An Bình":    "CHI~CỤC DÂN~SỐ TỈNH~AN~BÌNH",
	} {
		w := Writer{M: &meeting.Meeting{}}
		if got := strings.ReplaceAll(w.letterheadIssuer(in), NoBreakSpace, "~"); got != want {
			t.Errorf("%q is %q", in, got)
		}
	}
}

func TestKeepDashedWordsTogether(t *testing.T) {
	for in, want := range map[string]string{
		"HỘI ĐỒNG THI ĐUA - KHEN THƯỞNG":                 "HỘI ĐỒNG THI~ĐUA~-~KHEN~THƯỞNG",
		"VỤ KẾ HOẠCH – TÀI CHÍNH BỘ":                     "VỤ KẾ~HOẠCH~–~TÀI~CHÍNH BỘ",
		"HIGHLANDS ASSOCIATION - CONSERVATION COMMITTEE": "HIGHLANDS ASSOCIATION~- CONSERVATION COMMITTEE",
		"SỞ TƯ PHÁP": "SỞ TƯ PHÁP",
	} {
		if got := strings.ReplaceAll(keepDashedWordsTogether(in), NoBreakSpace, "~"); got != want {
			t.Errorf("%q is %q", in, got)
		}
	}
}
