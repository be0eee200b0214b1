package typing_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// chooseReport includes a file with the given content in the running item.
func chooseReport(s *story.Story, content string) *story.Story {
	s.Backend.Reports = map[string]string{"report.md": content}
	return s.Show(ui.AgendaScreen).Press("space", "ctrl+o", "report.md", "enter")
}

// moveIntoText is the keys that move the report at the cursor from its annex into the text.
var moveIntoText = []string{"ctrl+e", "enter", "esc"}

const annualReport = "**BÁO CÁO**\n**Tổng kết năm 2020**\nI. **KẾT QUẢ**\nĐã xong.\n# II. HẠN CHẾ\nCòn chậm."

func TestIncludedReport_FitsIntoItem(t *testing.T) {
	t.Parallel()
	for content, want := range map[string]string{
		annualReport: "# a) Kết quả\nĐã xong.\n# b) Hạn chế\nCòn chậm.",

		"# I. Thu\n# 1. Phí\na) Đủ\n- Sớm\n# II. Chi\n1. Hết": "# a) Thu\n### Phí\n- Đủ\n+ Sớm\n# b) Chi\n- Hết",

		"# A. Thu\n# I. Phí\n# 1. Quý\na) Đủ\n# 2. Năm\n# II. Quỹ\n# B. Chi": "# a) Thu\n### Phí\n- *Quý*\n+ Đủ\n- *Năm*\n### Quỹ\n# b) Chi",

		"Xong./.\n|Nơi nhận: VT|TRƯỞNG CỤM|":               "Xong.",
		"Xong./.\nNơi nhận:\n- Lưu: VT.\nTRƯỞNG CỤM":       "Xong.",
		"Xong./.\n|Nơi nhận|TRƯỞNG CỤM|\n# Phụ lục\nThêm.": "Xong.\n# Phụ lục\nThêm.",
		"|BỘ|CỘNG HÒA|\nBÁO CÁO\nXong.\n|Nơi nhận|Ký|":     "Xong.",

		"Xong.\nTrên đây là báo cáo./.\nNơi nhận:": "Xong.",
		"Xong.\nTrên đây là báo cáo.":              "Xong.",
		"Xong.\nTrên đây là số thu.\nCòn nữa.":     "Xong.\nTrên đây là số thu.\nCòn nữa.",

		"1. **CNTT Ở BỘ TƯ PHÁP**\nCả Bộ Tư pháp dùng.": "# a) CNTT ở Bộ Tư pháp\nCả Bộ Tư pháp dùng.",

		"|BỘ|CỘNG HÒA|\nBÁO CÁO\nĐã xong.":             "Đã xong.",
		"# Báo cáo\n## Thu\nĐủ.\n## Chi\nHết.":         "# Thu\nĐủ.\n# Chi\nHết.",
		"# Báo cáo\nMở đầu.\n## Thu\nĐủ.":              "Mở đầu.\n# Thu\nĐủ.",
		"A. Năm nay\nI. Thu\nII. Chi":                  "a) Năm nay\n- Thu\n- Chi",
		"# Thu\nĐủ.\n# Chi\nHết.":                      "# Thu\nĐủ.\n# Chi\nHết.",
		"# Chỉ có tên":                                 "# Chỉ có tên",
		"Mở đầu.\nI. Chỉ một phần\nV. Không phải phần": "Mở đầu.\nI. Chỉ một phần\nV. Không phải phần",
	} {
		s := chooseReport(story.Open(t, storytest.AtReport()), content).Press(moveIntoText...)
		got := strings.Join(markup.RankBelowItem(strings.Split(s.ItemText(1), "\n")), "\n")
		s.Assert(got == want, "%q became %q", content, got)
	}
}

func TestIncludedReport_ChangesAreShownAndCanBeRefused(t *testing.T) {
	t.Parallel()
	s := chooseReport(story.Open(t, storytest.AtReport()), annualReport)
	annexed := s.ItemText(1)
	s.Press("ctrl+e").WantText(text.IncludeRenumbered)
	s.Want("Báo cáo tổng kết")
	s.Press("nguyen van", "enter", "esc")
	s.Assert(s.ItemText(1) == annexed, "the item reads %q", s.ItemText(1))
	s.Assert(paper.Minutes(s.M()).Annexes == nil, "the annex remains")
}

func TestIncludedReport_TitleIsNotProjected(t *testing.T) {
	t.Parallel()
	s := chooseReport(story.OpenMirrored(t, storytest.AtReport()), "# Điều chưa công bố\nĐã xong.")
	s.Want("Đã chèn report.md")
	s.WantNot("chưa công bố")
}

func TestIncludedReport_KeepsNumeralsInEnglishMinutes(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.InEnglish(t, storytest.AtReport()))
	chooseReport(s, "I. Income\nII. Spending").Press(moveIntoText...)
	s.Assert(strings.HasPrefix(s.ItemText(1), "I. Income"), "the item reads %q", s.ItemText(1))
}

func TestIncludedReport_ClosingBlockIsLeftOutVisibly(t *testing.T) {
	t.Parallel()
	chooseReport(story.Open(t, storytest.AtReport()), annualReport+"/.\n|Nơi nhận: VT|TRƯỞNG CỤM Lê Văn Mẫu|").
		Want("Không lấy phần cuối", "Mẫu")
}

func TestIncludedReport_IsNamedButNotReadOut(t *testing.T) {
	t.Parallel()
	for _, keys := range [][]string{{"enter"}, {"esc", "space"}} {
		s := chooseReport(story.Open(t, storytest.AtReport()), annualReport)
		s.Press(keys...).Press("Không ai hỏi thêm.", "esc")
		read := export.Text(paper.Reading(s.M())[0])
		s.Assert(!strings.Contains(read, "Còn chậm") && strings.Contains(read, "Báo cáo"), "%v: %s", keys, read)
		s.Assert(strings.Contains(read, "Không ai hỏi thêm."), "%v: her own words are not read: %s", keys, read)
		s.Assert(strings.Contains(export.Text(paper.Minutes(s.M())), "Còn chậm"), "the minutes lack the report")
	}
}

func TestIncludedReport_SlidesKeepItsOwnNumbers(t *testing.T) {
	t.Parallel()
	s := chooseReport(story.Open(t, storytest.AtReport()), "# I. Thu\n# 1. Phí\na) Đủ\n# II. Chi\nHết.").
		Press(moveIntoText...)
	wantPrinted(t, s, 1, "\n#### a) Thu", "\n##### Phí", "- Đủ", "\n#### b) Chi")
	m := s.M()
	choice := roomview.PinScene(m, roomview.SectionScene(meeting.ItemSection(m.RunningItem().ID)))
	var slides string
	for choice.Page = 1; choice.Page <= 3; choice.Page++ {
		slides += roomview.Describe(lang.Vietnamese, roomview.State{M: m, Choice: choice}).String() + "\n"
	}
	s.Assert(strings.Contains(slides, "I. Thu\n1. Phí\na) Đủ") && strings.Contains(slides, "II. Chi"), "%s", slides)
}

func TestIncludedReport_IsAnnexUnderItsOwnTitle(t *testing.T) {
	t.Parallel()
	const motto = "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM"
	for content, title := range map[string]string{
		"|SỞ MÂY|" + motto + "; Độc lập|\nBÁO CÁO\nTổng kết năm\nI. KẾT QUẢ\nĐã sơn cổng.":           "Báo cáo tổng kết năm",
		"SỞ MÂY\n" + motto + "\nSố: 5/BC\nBÁO CÁO\nVỀ CÁI CỔNG\nĐã sơn cổng.":                        "BÁO CÁO VỀ CÁI CỔNG",
		motto + "\nĐộc lập - Tự do - Hạnh phúc\nViệc sơn cổng\nĐã sơn cổng.":                         "Việc sơn cổng",
		"SỞ MÂY\nPHÒNG GIÓ\n# BÁO CÁO\nViệc sơn cổng\nĐã sơn cổng.":                                  "Báo cáo việc sơn cổng",
		"SỞ MÂY\nSố: 5/BC\nHà Nội, ngày 5 tháng 12 năm 2026\n# BÁO CÁO\nViệc sơn cổng\nĐã sơn cổng.": "Báo cáo việc sơn cổng",

		motto + "\n\n---o0o---\n\nBIÊN BẢN CHẤM ĐIỂM\n\nĐã sơn cổng.": "BIÊN BẢN CHẤM ĐIỂM",
		"SỞ MÂY\n~~oOo~~\n# BÁO CÁO\nViệc sơn cổng\nĐã sơn cổng.":     "Báo cáo việc sơn cổng",
		"---o0o---\nĐã sơn cổng.":                                     "",
		"Đã sơn cổng.":                                                "",
	} {
		s := chooseReport(story.Open(t, storytest.AtReport()), content).Press("esc")
		d := paper.Minutes(s.M())
		want := "Phụ lục\n" + strings.ToUpper(cmp.Or(title, s.M().RunningItem().Name)) + "\n(Kèm theo Biên bản số"
		body, annex, _ := strings.Cut(strings.ReplaceAll(export.Text(d), "\n\n", "\n"), want)
		s.Assert(strings.Contains(annex, "Đã sơn cổng.") && !strings.Contains(body, "Đã sơn"), "%q: %s", content, body)
		s.Assert(!strings.Contains(annex, "SỞ MÂY") && !strings.Contains(annex, "Độc lập"), "%q: %s", content, annex)
		s.Assert(strings.Contains(body, "(Có phụ lục kèm theo: "), "the item does not refer to it: %s", body)
	}
}

func TestIncludedReport_SeveralAnnexesGetNumerals(t *testing.T) {
	t.Parallel()
	s := chooseReport(story.Open(t, storytest.AtReport()), annualReport).Press("esc")
	chooseReport(s, "# Phụ lục I: Thu chi\nCòn dư.").Press("esc")
	s.WantMinutes("(Có Phụ lục I kèm theo: ", "(Có Phụ lục II kèm theo: Thu chi.)")
	annexes := paper.Minutes(s.M()).Annexes
	s.Assert(len(annexes) == 2 && annexes[0].Title == "Phụ lục I" && annexes[1].Title == "Phụ lục II", "%v", annexes)
}

func TestIncludedReport_FollowsItsItemIntoClosedSession(t *testing.T) {
	t.Parallel()
	s := chooseReport(story.Open(t, storytest.AtReport()), annualReport).Press("esc")
	item := s.M().RunningItem().ID
	lines := meeting.ProgrammeSet{
		Items: []meeting.ItemSlot{{Item: item, Lines: []string{"Mất quỹ"}}},
	}
	bodies := slices.Insert(storytest.AtReport(), 1, meeting.Body(lines))
	for _, step := range s.M().Trail()[len(storytest.AtReport()):] {
		bodies = append(bodies, step.Body)
	}
	m := story.Open(t, append(bodies, meeting.ConfidentialitySet{Item: item, Confidential: true})).M()
	for _, kind := range paper.Kinds() {
		var printed string
		for _, d := range kind.Build(m) {
			printed += export.Text(d)
		}
		for _, secret := range []string{"Còn chậm", "tổng kết năm 2020.)", "Mất quỹ"} {
			want := kind.Name == paper.ConfidentialKind && secret != "Mất quỹ" // no minutes print the agenda's lines
			if got := strings.Contains(printed, secret); got != want {
				t.Errorf("%s has %q: %v", kind.Name, secret, got)
			}
		}
	}
}

func TestIncludedReport_SlidesHaveItsTitleAndText(t *testing.T) {
	t.Parallel()
	m := chooseReport(story.Open(t, storytest.AtReport()), annualReport).Press("esc").M()
	choice := roomview.PinScene(m, roomview.SectionScene(meeting.ItemSection(m.RunningItem().ID)))
	slide := roomview.Describe(lang.Vietnamese, roomview.State{M: m, Choice: choice}).String()
	if !strings.Contains(slide, "Báo cáo tổng kết năm 2020") || !strings.Contains(slide, "Đã xong.") {
		t.Errorf("the first slide is %q", slide)
	}
}

func TestIncludedReport_StartsAtFinishedConfidentialItem(t *testing.T) {
	t.Parallel()
	item := story.ItemID(3)
	s := story.Open(t, append(storytest.AtReport(), meeting.ConfidentialitySet{Item: item, Confidential: true},
		meeting.ItemBegun{Item: item}, meeting.ItemFinished{Item: item}))
	s.Backend.Reports = map[string]string{"report.md": annualReport}
	s.Choose(text.OpenFileName).ChooseRow("report.md")
	s.Press("enter", "enter")
	s.Assert(strings.Contains(s.ItemText(2), "Còn chậm") && paper.Minutes(s.M()).Annexes == nil, "it is public")
}

func TestIncludedReport_GoesToSelectedItem(t *testing.T) {
	t.Parallel()
	hide := meeting.ConfidentialitySet{Item: story.ItemID(3), Confidential: true}
	for _, bodies := range [][]meeting.Body{story.Created(5), story.Begun(5, 5)} {
		s := story.Open(t, append(bodies, hide)).GoTo(ui.AgendaScreen).SelectItem(2)
		s.Backend.Reports = map[string]string{"report.md": annualReport}
		s.Choose(text.OpenFileName).ChooseRow("report.md")
		s.Press("enter", "enter")
		s.Assert(strings.Contains(s.ItemText(2), "Còn chậm") && paper.Minutes(s.M()).Annexes == nil, "it is public")
	}
}

func TestIncludedReport_TakesNoHiddenNoteAfterStrayKey(t *testing.T) {
	t.Parallel()
	for _, key := range []string{"left", "up", "backspace", "delete"} {
		s := chooseReport(story.Open(t, storytest.AtReport()), annualReport).Press("esc")
		s.UseOneScreen()
		s.Press("space", key, key, "Nêu ba việc.", "esc")

		d := paper.Minutes(s.M())
		annex, body := fmt.Sprint(d.Annexes), fmt.Sprint(d.Body)
		isApart := strings.Contains(annex, "Còn chậm.") && !strings.Contains(annex, "Nêu ba việc")
		s.Assert(isApart && strings.Contains(body, "Nêu ba việc."), "after %s, the annex is %s", key, annex)
	}
}
