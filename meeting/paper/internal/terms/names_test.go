package terms_test

import (
	"testing"

	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/internal/prose"
	"thuky/meeting/paper/internal/terms"
)

func TestWithTermOfOffice(t *testing.T) {
	const board = "Ban Chấp hành"
	h := papertest.NewCongress(t, "đại hội")
	for _, c := range [][3]string{
		{"Đại hội lần thứ V, Nhiệm kỳ 2024–2029", board, board + " nhiệm kỳ 2024 - 2029"},
		{"Đại hội năm 2024", board, board},
		{"Đại hội nhiệm kỳ 2024 - 2029", "Đoàn Chủ tịch", "Đoàn Chủ tịch"},
		{"Đại hội tổng kết nhiệm kỳ 2019 - 2024", board, board},
		{"Đại hội nhiệm kỳ 2024 - 2029", "Đại biểu dự đại hội cấp trên", "Đại biểu dự đại hội cấp trên"},
		{"Đại hội nhiệm kỳ 2024 - 2029", board + " nhiệm kỳ mới", board + " nhiệm kỳ mới"},
	} {
		h.M.Info.Title = c[0]
		if got := terms.NewWriter(prose.NewWriter(h.M)).WithTermOfOffice(c[1]); got != c[2] {
			t.Errorf("%s: got %q, want %q", c[0], got, c[2])
		}
	}
}
