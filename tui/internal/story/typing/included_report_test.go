package typing_test

import (
	"strings"
	"testing"

	"thuky/tui/internal/story"
	"thuky/tui/internal/story/kit"
	"thuky/tui/internal/text"
)

// chooseReport starts to include a file with the given content in the running item.
func chooseReport(s *story.Story, content string) *story.Story {
	s.Backend.Reports = map[string]string{"report.md": content}
	return s.Press("1", "space", "ctrl+o", "report.md", "enter")
}

const annualReport = "**BÁO CÁO**\n**Tổng kết năm 2020**\nI. **KẾT QUẢ**\nĐã xong.\n# II. HẠN CHẾ\nCòn chậm."

func TestIncludedReport_FitsIntoItem(t *testing.T) {
	t.Parallel()
	for content, want := range map[string]string{
		annualReport: "A. **KẾT QUẢ**\nĐã xong.\n# B. HẠN CHẾ\nCòn chậm.",
		"|BỘ|CỘNG HÒA|\nBÁO CÁO\nĐã xong.":             "Đã xong.",
		"# Báo cáo\n## Thu\nĐủ.\n## Chi\nHết.":         "## Thu\nĐủ.\n## Chi\nHết.",
		"# Báo cáo\nMở đầu.\n## Thu\nĐủ.":              "Mở đầu.\n## Thu\nĐủ.",
		"A. Năm nay\nI. Thu\nII. Chi":                  "A. Năm nay\n(I) Thu\n(II) Chi",
		"# Thu\nĐủ.\n# Chi\nHết.":                      "# Thu\nĐủ.\n# Chi\nHết.",
		"# Chỉ có tên":                                 "# Chỉ có tên",
		"Mở đầu.\nI. Chỉ một phần\nV. Không phải phần": "Mở đầu.\nI. Chỉ một phần\nV. Không phải phần",
	} {
		s := chooseReport(story.Open(t, kit.AtReport()), content).Press("enter", "esc")
		s.Assert(s.ItemText(1) == want, "%q became %q", content, s.ItemText(1))
	}
}

func TestIncludedReport_ChangesAreShownAndCanBeRefused(t *testing.T) {
	t.Parallel()
	s := chooseReport(story.Open(t, kit.AtReport()), annualReport)
	s.WantText(text.IncludeRenumbered, "A", "B")
	s.Want("BÁO CÁO")
	s.Press("nguyen van", "enter", "esc")
	s.Assert(s.ItemText(1) == annualReport, "the item reads %q", s.ItemText(1))
}

func TestIncludedReport_TitleIsNotProjected(t *testing.T) {
	t.Parallel()
	chooseReport(story.OpenMirrored(t, kit.AtReport()), "# Điều chưa công bố\nĐã xong.").WantNot("chưa công bố")
}

func TestIncludedReport_KeepsNumeralsInEnglishMinutes(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.InEnglish(t, kit.AtReport()))
	chooseReport(s, "I. Income\nII. Spending").Press("enter", "esc")
	s.Assert(strings.HasPrefix(s.ItemText(1), "I. Income"), "the item reads %q", s.ItemText(1))
}
