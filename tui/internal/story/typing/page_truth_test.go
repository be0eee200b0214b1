package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story/storytest"
)

func TestPage_TypingReplacesProposedTitleAndDate(t *testing.T) {
	for _, key := range []string{"home", "right", "end"} {
		s := storytest.TypeOnEmptyPage(t, lang.English, "It leaks.")
		s.Press("ctrl+home", key, "Hall Committee", "down", "home", key, "4 November 2019", "esc")
		m := storytest.LastMeeting(s)
		s.Assert(m.Info.Title == "Hall Committee" && m.Info.Year == 2019, "the details are %+v", m.Info)
		s.Show(ui.MinutesScreen).WantNot("December", "of the Meeting")
	}
}

func TestPage_SubjectInTitleGivesNoDate(t *testing.T) {
	for line, isDated := range map[string]bool{
		"V/v rút kinh nghiệm ngày 20/11":                false,
		"Ngày 20/11/2020":                               true,
		"Họp ngày 20/11/2020 theo hình thức trực tuyến": false,
	} {
		s := storytest.TypeOnEmptyPage(t, lang.Vietnamese, "BIÊN BẢN HỌP TỔ TOÁN", "Lịch giữ như cũ.")
		m := storytest.LastMeeting(s.Press("ctrl+f", "TỔ TOÁN", "esc", "end", "enter", line, "down", "esc"))
		s.Assert((m.Info.Start.Day() == 20) == isDated, "%q dates the meeting %v", line, m.Info.Start)
		storytest.WantText(t, storytest.MinutesAsMarkdown(t, m), line)
	}
}

func TestPage_PrivateNoteOnTitleLeavesIt(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "It leaks.")
	s.Press("ctrl+home", "right", "// pelican", "enter", "esc").Show(ui.MinutesScreen)
	s.Want("Minutes of the Meeting")
	s.WantNot("pelican")
}

func TestPage_FirstLinesGiveItsDate(t *testing.T) {
	for _, c := range seeded.Sample([]struct {
		lang  lang.Lang
		typed string
		dates bool
	}{
		{lang.English, "Minutes of the Hall Committee\nWednesday 4th March 2020", true},
		{lang.English, "Kite Club\nCommittee\n4 March 2020, 7pm, Village Hall", true},
		{lang.English, "The committee met on 4 March 2020 in the hall.", true},
		{lang.English, "Present: Alma Reed\n4 March", true},
		{lang.English, "Minutes of the meeting of the Kite Club held on 4 March 2020", true},
		{lang.Vietnamese, "Hôm nay, vào lúc 14 giờ ngày 04/3/2020, tại phòng họp, tổ đã họp.", true},
		{lang.Vietnamese, "Biên bản họp tổ Toán\nNgày 4 tháng 3 năm 2020", true},
		{lang.English, "The minutes of the meeting held on 4 March 2020 were approved.", false},
		{lang.English, "Summer fair 4 March 2020", false},
		{lang.English, "The roof fell in.\n4 March 2020", false},
		{lang.English, "# Fair\n4 March 2020", false},
	}) {
		t.Run(c.typed, func(t *testing.T) {
			s := storytest.TypeOnEmptyPage(t, c.lang, c.typed, "Noted.", "").Press("f8")
			printed := storytest.MinutesAsMarkdown(t, storytest.LastMeeting(s))
			hasToday := strings.Contains(printed, "December") || strings.Contains(printed, "tháng 12")
			s.Assert(hasToday != c.dates, "the minutes are %s", printed)
			if c.dates {
				s.Want(lang.Text{"04/03/2020", "4 Mar 2020"}[c.lang])
			}
		})
	}
}

func TestPage_TypingAfterMarkingStartsParagraph(t *testing.T) {
	for _, keys := range [][]string{
		{"3. Finance – Annual Budget", "ctrl+n"},
		{"3. Finance – Annual Budget", "home", "ctrl+n"},
		{"It leaks. We mend it.", "shift+left", "ctrl+k"},
		{"Ann mends it. It leaks.", "home", "shift+right", "ctrl+d"},
		{"We mend it.", "home", "ctrl+k"},
	} {
		s := storytest.TypeOnEmptyPage(t, lang.English).Press(keys...).Press("Costs rose.", "esc")
		line := s.Show(ui.MinutesScreen).LineWith("Costs")
		s.Assert(strings.TrimSpace(line) == "Costs rose.", "after %q, the paragraph is %q", keys, line)
	}
}

func TestPane_CountsPeopleAsThePageDoes(t *testing.T) {
	for present, want := range map[string]string{
		"12 of 13": "People · 12 of 13 present", "12": "People · 12 present", "Alma Reed": "People · 1 of 2 present",
	} {
		s := storytest.TypeOnEmptyPage(t, lang.English, "Present: "+present, "Apologies: Boris Quill", "")
		s.Resize(140, 40)
		s.Want(want)
	}
}

func TestPage_OtherSurnameLeavesOwnerAndSaysSo(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "Present: Alma Reed, Dev Stone", "# Roof", "Action: Dev to ring.",
		"")
	s.Press("ctrl+f", "Dev Stone", "esc", "end", "ctrl+w", "Moor", "ctrl+end").Want("“Dev Stone” stays in: actions.")
	s.Press("esc")
	owner := storytest.LastMeeting(s).Actions[0].Owner
	s.Assert(owner == "Dev Stone", "the owner is %q", owner)
}
