package abbreviation_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/tui/internal/editor/abbreviation"
	"thuky/tui/internal/parse/who"
)

func parse(t *testing.T, lines string) *abbreviation.List {
	t.Helper()
	l, err := abbreviation.Parse(lines)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// writeOut returns line with every place written out.
func writeOut(l *abbreviation.List, line string, names ...who.Abbreviation) string {
	for _, p := range slices.Backward(l.Find(line, names)) {
		line = line[:p.Start] + p.InFull + line[p.End:]
	}
	return line
}

func TestParse_ReadsBarsTabsAndColons(t *testing.T) {
	const pasted = "\ufeff;DO NOT DELETE THIS LINE*** version=1 ***\r\nđv:đoàn viên\r\n\r\n" +
		"BC\tbáo cáo\t\nđv | đơn vị\nKg: | Kính gửi:\nvd:ví dụ:"
	const want = "BC | báo cáo\nKg: | Kính gửi:\nvd | ví dụ:\nđv | đơn vị"
	for _, lines := range []string{pasted, want} {
		if got := parse(t, lines).String(); got != want {
			t.Errorf("%q is read as %q", lines, got)
		}
	}
}

func TestParse_RefusesFaultyEntries(t *testing.T) {
	for _, line := range []string{
		"12 | mười hai", " | đơn vị", "đv", "đv |", "đv | đơn vị | ghi chú", "BV | BV Mây", "BV | BV",
		"UBND | Ủy ban nhân dân (UBND)", "đv | Đv bạn",
	} {
		if _, err := abbreviation.Parse("BC | báo cáo\n" + line); err == nil {
			t.Errorf("%q is accepted", line)
		}
	}
}

func TestFind_PrefersLongestAndGivesCapitals(t *testing.T) {
	l := parse(t, "BC | báo cáo\nTP. | thành phố\nbs | bác sĩ\nÔ. | Ông\n"+
		"hội CT | hội chữ thập\nCT đỏ xã | chữ thập đỏ xã")
	for line, want := range map[string]string{
		"Họp tại TP.":             "Họp tại thành phố.",
		"Mời Ô. bs Sim.":          "Mời Ông bác sĩ Sim.",
		"Xong chưa? (BC nêu rõ.)": "Xong chưa? (Báo cáo nêu rõ.)",
		"  1. **BC** của tổ":      "  1. **Báo cáo** của tổ",
		"Mời hội CT đỏ xã.":       "Mời hội chữ thập đỏ xã.",
		"Nghe **Báo cáo** (BC).":  "Nghe **Báo cáo** (BC).",
		"a) BC CỦA TỔ":            "a) BC CỦA TỔ",
	} {
		if got := writeOut(l, line); got != want {
			t.Errorf("%q becomes %q, want %q", line, got, want)
		}
	}

	listed := who.Abbreviation{Start: len("Ask "), End: len("Ask So GD"), InFull: "listed"}
	for entry, want := range map[string]string{"GD": "Ask listed now", "So GD": "Ask own now", "So GD now": "Ask own"} {
		if got := writeOut(parse(t, entry+" | own"), "Ask So GD now", listed); got != want {
			t.Errorf("with the entry %q, the line is %q, want %q", entry, got, want)
		}
	}
}

func TestFind_LeavesTextWithoutWholeEntry(t *testing.T) {
	l := parse(t, "đv | đơn vị\nBC | báo cáo\nđ/c | đồng chí\ntr | triệu\nKV4 | khu vực 4\nĐoàn CT | Đoàn Chủ tịch")
	shorts := []string{"đv", "BC", "đ/c", "tr", "KV4", "Đoàn CT"}
	before := []string{"12/", "QĐ-", "63", "x", "Đ", "a@", "TS.", "a_", "a(", "https://may.example/"}
	after := []string{"/12", "-BTP", "1", "ước", "Đ", "@may.example", ".docx", "_2026", ",5", ")a"}
	others := []string{"ĐV", "dv", "bc", "Bc", "Đ/C", "đc", "TR", "kv4", "CT", "các", "và", "-", "2027."}

	for seed := range uint64(500) {
		random := rand.New(rand.NewPCG(seed, 0))
		pick := func(from ...string) string { return from[random.IntN(len(from))] }
		line := pick("Theo", "- theo", "a) Theo")
		for range 1 + random.IntN(12) {
			word := pick(pick(before...)+pick(shorts...), pick(shorts...)+pick(after...), pick(others...))
			line += " " + pick("", "", "(", "**") + word + pick("", "", ")", ",", ".", "**")
		}

		if got := writeOut(l, line); got != line {
			t.Fatalf("seed %d: %q becomes %q", seed, line, got)
		}
		if got := writeOut(l, line+" các đv."); got != line+" các đơn vị." {
			t.Fatalf("seed %d: %q and an entry become %q", seed, line, got)
		}
	}
}

func TestUnexplained_HasWordsInCapitalsOrWithoutVowel(t *testing.T) {
	l := parse(t, "BC | báo cáo\nĐoàn CT | Đoàn Chủ tịch")
	for line, want := range map[string]string{
		"Đv dự HN (KV4), đ/c Sim gửi CV cho TP.HCM.":        "đv HN KV4 đ/c CV TP.HCM",
		"Đoàn CT đọc báo cáo (BC) và BC khác.":              "",
		"Lớp A, khóa XIV, quý II/2027, ý ở mục b.":          "",
		"Số 2468/QĐ-BTP chi 63tr, gửi vp@btp.vn, “Mùa HN”.": "",
		"Đọc các TTr số 5.":                                 "TTr",
		"KẾT LUẬN CỦA HN":                                   "",
	} {
		var words []string
		for _, p := range l.Unexplained(line, nil) {
			words = append(words, p.Short)
		}
		if got := strings.Join(words, " "); got != want {
			t.Errorf("%q has %q, want %q", line, got, want)
		}
	}
}
