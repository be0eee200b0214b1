package papertest_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/tally"
)

func newRule(base tally.Base, num, den int64, strict bool, quota int) tally.Rule {
	r := tally.Default(base)
	r.Threshold, r.Strict, r.Quota = tally.Fraction{Num: num, Den: den}, strict, quota
	return r
}

func TestRuleWords(t *testing.T) {
	for _, c := range []struct {
		rule tally.Rule
		want string
	}{
		{newRule(tally.Members, 1, 2, true, 0), "đạt trên 1/2 tổng số đơn vị thành viên"},
		{
			newRule(tally.Members, 2, 3, false, 4),
			"đạt từ 2/3 tổng số đơn vị thành viên trở lên; lấy không quá 04 chỉ tiêu theo thứ tự số phiếu từ cao xuống thấp",
		},
		{newRule(tally.Voters, 70, 100, false, 0), "đạt từ 70% tổng số đơn vị tham gia bỏ phiếu trở lên"},
		{
			newRule(tally.Valid, 90, 100, true, 12),
			"đạt trên 90% tổng số phiếu hợp lệ; lấy không quá 12 chỉ tiêu theo thứ tự số phiếu từ cao xuống thấp",
		},
		{newRule(tally.Present, 1, 1, false, 0), "đạt 100% tổng số đơn vị có mặt"},
		{
			newRule(tally.Cast, 0, 1, false, 1),
			"đạt ít nhất 01, không tính theo tỷ lệ; lấy không quá 01 chỉ tiêu theo thứ tự số phiếu từ cao xuống thấp",
		},
	} {
		got := terms.RuleWords(lang.Vietnamese, meeting.SecretPapers, c.rule, prose.Formatter{}.FormatCount)
		if got != c.want {
			t.Errorf("RuleWords: %q, want %q", got, c.want)
		}
	}
}

func TestMarkWords(t *testing.T) {
	r := tally.Default(tally.Members)
	got := terms.MarkWords(lang.Vietnamese, r, prose.Formatter{}.FormatCount)
	want := "phiếu đánh dấu cả hai ô của một tên là không hợp lệ; " +
		"phiếu không đánh dấu vẫn hợp lệ, không tính là đồng ý"
	if got != want {
		t.Errorf("%q, want %q", got, want)
	}
	r.Marks, r.Blank, r.Both = 3, tally.BlankInvalid, tally.BothName
	got = terms.MarkWords(lang.Vietnamese, r, prose.Formatter{}.FormatCount)
	want = "mỗi phiếu đồng ý không quá 03 tên; tên bị đánh dấu cả hai ô coi như không đánh dấu; " +
		"phiếu không đánh dấu là không hợp lệ"
	if got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

// TestArithmetic uses real verdicts from package tally, so that the text
// matches what it decides.
func TestArithmetic(t *testing.T) {
	members, present := 13, 12
	heads := tally.Heads{Members: &members, Present: &present}
	for _, c := range []struct {
		rule  tally.Rule
		agree int
		want  string
	}{
		{
			newRule(tally.Members, 1, 2, true, 0), 9,
			"Cần trên 1/2 tổng số 13 đơn vị thành viên: 07 phiếu. Được 09 (69,23%). Đạt.",
		},
		{
			newRule(tally.Members, 80, 100, false, 0), 10,
			"Cần ít nhất 80% tổng số 13 đơn vị thành viên: 11 phiếu. Được 10 (76,92%). Không đạt.",
		},
		{
			newRule(tally.Members, 2, 3, false, 0), 9,
			"Cần ít nhất 2/3 tổng số 13 đơn vị thành viên: 09 phiếu. Được 09 (69,23%). Đạt.",
		},
		{
			newRule(tally.Present, 1, 1, false, 0), 12,
			"Cần 100% tổng số 12 đơn vị có mặt: 12 phiếu. Được 12 (100%). Đạt.",
		},
		{newRule(tally.Members, 0, 1, false, 0), 0, "Cần ít nhất 01 phiếu. Được 0 (0%). Không đạt."},
	} {
		totals := tally.Totals{Returned: 12, Valid: 12, Names: []tally.Votes{{Agree: c.agree, Disagree: 12 - c.agree}}}
		v, err := tally.OfTotals("t", c.rule, heads, []string{"A"}, totals)
		if err != nil {
			t.Fatal(err)
		}
		got := terms.Arithmetic(lang.Vietnamese, meeting.SecretPapers, c.rule, v.Names[0],
			prose.Formatter{}.FormatCount)
		if got != c.want {
			t.Errorf("Arithmetic: %q, want %q", got, c.want)
		}
	}
	hands := tally.NameResult{Base: 6, Needed: 4, Agree: 5, Percent: "83,33", Passes: true}
	for method, want := range map[meeting.Method]string{
		meeting.ShowOfHands:  "Cần trên 1/2 tổng số 06 đơn vị tham gia biểu quyết: 04 ý kiến đồng ý. Được 05 (83,33%). Đạt.",
		meeting.RollCallVote: "Cần trên 1/2 tổng số 06 đơn vị tham gia biểu quyết: 04 ý kiến đồng ý. Được 05 (83,33%). Đạt.",
	} {
		got := terms.Arithmetic(lang.Vietnamese, method, newRule(tally.Voters, 1, 2, true, 0), hands,
			prose.Formatter{}.FormatCount)
		if got != want {
			t.Errorf("Arithmetic of an open vote: %q, want %q", got, want)
		}
	}
	nobody := tally.NameResult{Needed: 1}
	got := terms.Arithmetic(lang.Vietnamese, meeting.SecretPapers, newRule(tally.Cast, 1, 2, true, 0), nobody,
		prose.Formatter{}.FormatCount)
	if want := "Cần trên 1/2 tổng số 0 phiếu bày tỏ ý kiến: 01 phiếu. Được 0. Không đạt."; got != want {
		t.Errorf("Arithmetic without a base: %q, want %q", got, want)
	}
}
