package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/questions"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestRollQuestion_SparesOnlyAdjacentLines(t *testing.T) {
	t.Parallel()
	const roll = "Present: Ada Reed, Ben Holt\n"
	for _, c := range []struct {
		l                      lang.Lang
		page                   string
		members, present, open int
	}{
		{lang.English, roll + "The hall committee met.\nPresent: Ivy Stone, Jo Brook\n", 2, 2, 1},
		{lang.English, roll + "The hall committee met.\nPresent: Ivy Stone\nApologies: Jo Brook\n", 2, 2, 2},
		{lang.English, roll + "The hall committee met.\nAbsent: Ben Holt\n", 2, 2, 1},
		{lang.English, roll + "Present: Cy Marsh\n\nApologies: Di Frost\nWe have kites.\n", 4, 3, 0},
		{lang.English, roll + "Chair: Ada Reed\nPresent: Cy Marsh\n", 3, 3, 0},
		{lang.English, roll + "In attendance: the clerk\nApologies: Di Frost\n", 3, 2, 0},
		{lang.English, "Chair: Ada Reed\nApologies: Di Frost\nWe met at the barn.\n" + roll, 3, 2, 0},
		{lang.Vietnamese, "Có mặt: Lê Văn Ổi, Tạ Thị Mít\nTổ Văn đã họp riêng.\nCó mặt: Vũ Văn Na\n", 2, 2, 1},
		{lang.Vietnamese, "Có mặt: Lê Văn Ổi, Tạ Thị Mít\nKhách mời: Hà Thị Bưởi\nVắng: Vũ Văn Na\n", 3, 2, 0},
	} {
		page := "Kites\n" + c.page
		pasted := storytest.TypeOnEmptyPage(t, c.l)
		pasted.Paste(page)

		for _, s := range []*story.Story{storytest.TypeOnEmptyPage(t, c.l, page), pasted} {
			m := storytest.LastMeeting(s.Press("esc"))
			open := len(questions.Open(m, questions.Attendance))
			if len(m.Units) != c.members || m.Present() != c.present || open != c.open {
				t.Errorf("after %q, %d of %d are present, and %d questions are open",
					strings.TrimSpace(c.page), m.Present(), len(m.Units), open)
			}
		}
	}
}
