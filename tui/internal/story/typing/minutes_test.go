package typing_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestMinutes_ScrollAndStayUpToDate(t *testing.T) {
	s := story.Open(t, story.Begun(13, 13)).Show(ui.MinutesScreen)
	s.Want("CỤM THI ĐUA SỐ 1", "BIÊN BẢN", text.MinutesDraft[lang.Vietnamese])
	s.WantNot("THƯ KÝ")
	s.Press("end")
	s.Want("THƯ KÝ", "CHỦ TỌA", "Nơi nhận:")
	last := s.Screen()
	s.Press("down", "pgdown", "space") // already at the end
	s.Assert(strings.Split(s.Screen(), "\n")[8] == strings.Split(last, "\n")[8], "the minutes scrolled beyond the end")
	s.Press("up")
	s.Assert(strings.Split(s.Screen(), "\n")[9] == strings.Split(last, "\n")[8], "Up did not scroll by one line")
	s.Press("home")
	s.Want("BIÊN BẢN")

	s.Show(ui.AgendaScreen).Press("space", "Ghi sau cùng.", "ctrl+s")
	s.WantMinutes("Ghi sau cùng.")
}

func TestPreview_ShowsEveryDocument(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(5, 5, 3, "aa-")).Show(ui.MinutesScreen)
	seen := map[string]bool{}
	for range 40 {
		for _, k := range paper.Kinds() {
			w := paper.Title(k.Name)
			if strings.Contains(s.LineWith("←→"), " "+w[lang.Vietnamese]) {
				seen[w[lang.Vietnamese]] = true
			}
		}
		s.Press("right")
	}
	for _, k := range []string{
		"minutes", "ballot", "pledge", "signin", "name-plates", "programme", "runsheet", "tally", "scores",
	} {
		if !seen[paper.Title(k)[lang.Vietnamese]] {
			t.Errorf("%s is never shown; saw %v", k, seen)
		}
	}
	s.Press("home")
	programme := paper.Title("programme")[lang.Vietnamese]
	runSheet := paper.Title("runsheet")[lang.Vietnamese]
	for {
		s.Press("left")
		if tabs := s.LineWith("←→"); strings.Contains(tabs, programme) && !strings.Contains(tabs, runSheet) {
			break
		}
	}
	s.Want("CHƯƠNG TRÌNH")
	s.Press("pgdown").Want("Ổn định tổ chức")
}

func TestPreview_SkipsEmptyScoreTable(t *testing.T) {
	s := story.Open(t, story.InEnglish(t, story.Begun(5, 5)), func(o *tui.Options) { o.Lang = lang.English }).
		Show(ui.MinutesScreen)
	seen := ""
	for range paper.Kinds() {
		seen += s.Screen()
		s.WantNot(paper.Title("scores")[lang.English])
		s.Press("right")
	}
	storytest.WantText(t, seen, paper.Title("signin")[lang.English])
}

func TestWarnings_AreMergedWithinSection(t *testing.T) {
	t.Parallel()
	stale := meeting.EntryWording{Lines: []string{"Khác"}, Was: []string{"Cũ"}}
	edit := meeting.MinutesEdited{Entries: []meeting.EntryEdit{
		{Key: "head/time", EntryWording: stale}, {Key: "head/attendance", EntryWording: stale},
	}}
	begun := story.Begun(5, 5) // both passages change after the edit
	story.Open(t, slices.Concat(begun[:1], []meeting.Body{edit}, begun[1:])).Press("f7").Want("(2 đoạn)")
}
