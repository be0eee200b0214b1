package exporter_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// singlePapers leads to the papers one by one, from the key that offers them.
func singlePapers(s *story.Story, key string) {
	s.T.Helper()
	s.Press(key, "tung van ban", "enter")
}

// What is printed before a meeting, what is signed and what is sent is one choice each; what is printed for everybody says how often.
func TestPapersComeInSets(t *testing.T) {
	s := story.On(t, story.Created(5))
	s.Desk.MorePapers = []string{"invitation", "draft", "news"}
	s.Press("f7")
	s.Want("▸ In trước hội nghị", "1 loại văn bản  │", "Giấy mời", "+ Bổ sung: chưa có thư ký")
	s.Unchanged(func() { s.Press("enter") })
	s.That(strings.Join(s.Desk.Wanted, " ") == "invitation ballot docx pdf", "wanted was %v", s.Desk.Wanted)
	s.Press("esc", "1", "enter", "f8", "enter", "f7")
	s.Want("▸ Để ký")
	s.Press("down", "enter")
	s.That(strings.Join(s.Desk.Wanted, " ") == "draft news docx pdf", "wanted was %v", s.Desk.Wanted)
	s.Press("esc", "f7", "thư ký", "enter")
	s.Fill(story.AsItIs, "Bà", "Lê Thị Minh", "Chuyên viên")
	s.That(len(s.M().With(meeting.Secretary)) == 1, "the officers are %v", s.M().Officers)
	s.Press("f7")
	s.WantNot("chưa có thư ký")
}

func TestTheMinutesAreExportedWhileTheMeetingGoesOn(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("7")
	singlePapers(s, "enter")
	s.Want("[✓] Biên bản Hội nghị", "[✓] Phiếu bầu", "[✓] Word", "[✓] PDF", "[ ] Markdown")
	s.Press("down", "space", "enter")
	s.Says(text.Exported)
	s.Want("giấy", "bien-ban.docx", "bien-ban.pdf")
	s.Press("enter")
	s.That(len(s.Desk.Exported) == 1 && s.Desk.Exported[0].Present() == 5 && len(s.Desk.Shown) == 1 && s.Desk.Shown[0] == "giấy",
		"exported was %v, shown %v", s.Desk.Exported, s.Desk.Shown)
	s.That(strings.Join(s.Desk.Wanted, " ") == "minutes docx pdf", "wanted was %v", s.Desk.Wanted)
	s.Press("1")
	singlePapers(s, "f7")
	s.Want("[ ] Phiếu bầu")           // as the last time
	s.Press("enter", "down", "enter") // one of the files
	s.That(s.Desk.Shown[1] == "giấy/bien-ban.docx", "shown was %v", s.Desk.Shown)
	s.Press("enter")
	s.That(len(s.Desk.Exported) == 2 && s.M().RunningItem() == nil, "exported was %v", s.Desk.Exported)
	s.That(s.Desk.Exported[1].RunningItem() != nil, "what was exported went on with the meeting")
}

// Once the meeting is over nobody fills in a ballot by hand: it is still there to choose, and before the next meeting it
// is ticked as ever.
func TestAfterAdjournmentNoBlankPapersAreTicked(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	singlePapers(s, "f7")
	s.Press("enter", "esc", "f8", "enter")
	singlePapers(s, "f7")
	s.Want("[✓] Biên bản Hội nghị", "[ ] Phiếu bầu", "[✓] Word")
	s.Press("down", "space", "enter", "esc")
	singlePapers(s, "f7")
	s.Want("[✓] Phiếu bầu") // chosen all the same, and so the next time
	for _, k := range []string{"ballot", "signin", "tally", "blank-count"} {
		if _, ok := text.DocumentNames[k]; !ok || !paper.ByHand(k) {
			t.Errorf("%s is no paper to be filled in", k)
		}
	}
}

// A paper in which there is nothing yet says so where papers are chosen, and what to do about it.
func TestAPaperWithoutContentSaysWhatItLacks(t *testing.T) {
	s := story.On(t, story.With(story.Begun(5, 5), func(s *meeting.Setup) { s.Info.Pledge = "" }))
	s.Desk.MorePapers = []string{"pledge"}
	singlePapers(s, "f7")
	s.Want("Bản giao ước thi đua · chưa có")
	for !strings.Contains(s.Line("▸"), "Bản giao ước") {
		s.Press("down")
	}
	s.Want("→ bổ sung · Chưa có nội dung giao ước (")
	s.Press("right", "Thi đua", "ctrl+s")
	s.That(s.M().Info.Pledge == "Thi đua", "the pledge says %q", s.M().Info.Pledge)
}

func TestTheMinutesAreOfferedAtBothLengths(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("f7")
	s.Want("Để ký", "Biên bản rút gọn để đọc")
	s.Press("rut gon", "enter")
	s.That(strings.Join(s.Desk.Wanted, " ") == "reading docx pdf", "wanted was %v", s.Desk.Wanted)
}
