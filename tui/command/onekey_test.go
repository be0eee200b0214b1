package command

import (
	"strings"
	"testing"
	"time"

	"thuky/meeting"
)

// hand counts the keys of a story that is told by one of them: letters typed into a text field are not among them.
type hand struct {
	*secretary
	keys []string
}

func (h *hand) press(keys ...string) {
	h.t.Helper()
	h.keys = append(h.keys, keys...)
	h.secretary.press(keys...)
}

// on presses the one key.
func (h *hand) on(times int) {
	h.t.Helper()
	for range times {
		h.press("f4")
	}
}

// fill types into a form, a field each, and has it saved.
func (h *hand) fill(values ...string) {
	h.t.Helper()
	for i, value := range values {
		if i > 0 {
			h.press("down")
		}
		h.typed(value)
	}
	h.on(1)
}

// vote puts the motion that is proposed to a show of hands, and declares the result.
func (h *hand) vote(votes string) {
	h.t.Helper()
	h.on(1) // the motion as it is proposed
	h.typed(votes)
	h.declares()
}

func (h *hand) papers(pile ...string) {
	h.t.Helper()
	for _, paper := range pile {
		for _, name := range paper {
			h.press(string(name))
		}
		h.press("enter")
	}
}

// The whole conference of 18 December 2020 by F4, Enter, arrows, marks and typed text: she has forgotten every other key. It records what
// TestTheConferenceOf2020 records.
func TestTheConferenceByOneKey(t *testing.T) {
	t.Parallel()
	h := &hand{secretary: atTheTable(t, 13, 50)}

	// The roll call: one is excused, one is not there yet.
	h.on(2)
	h.times(7, "down")
	h.press("enter")
	h.typed("vang co ly do")
	h.press("enter", "down", "down", "down", "space")
	h.present(11)
	h.at(14, 6)
	h.on(1)
	h.press("enter") // the late member stays unmarked
	h.on(1)
	h.press("space")
	h.fill(welcome)
	h.at(14, 10)
	h.on(1)
	h.vote("11")
	h.at(14, 17)
	h.on(1)
	h.at(14, 21)
	h.press("right", "space")
	h.present(12)

	// Two speakers. The clock of the second stands for a minute.
	h.at(14, 36)
	h.on(1)
	for i, speaker := range [][2]string{
		{"to chuc can bo", "phong trào thi đua giữa các đơn vị"}, {"hop tac quoc te", "các đợt thi đua theo chuyên đề"},
	} {
		h.press([]string{"f4", "+"}[i])
		h.typed(speaker[0])
		h.press("enter")
		h.fill(speaker[1])
	}
	h.on(1)
	h.wait(4 * time.Minute)
	h.on(1)
	h.fill("Phong trào thi đua chưa đều.")
	h.on(2)
	h.wait(2 * time.Minute)
	h.press("space")
	h.wait(time.Minute)
	h.press("space")
	h.wait(4 * time.Minute)
	h.press("enter")

	h.at(15, 0)
	h.on(1)
	h.vote("10 1")

	// Six are nominated, one withdraws.
	h.at(15, 10)
	h.on(2)
	h.nominate("dan su", "")
	h.nominate("ke hoach", "Văn phòng Bộ")
	h.nominate("phap luat quoc te", "")
	h.nominate("hop tac quoc te", "")
	h.nominate("khen thuong", "Thanh tra Bộ")
	h.nominate("van de chung", "Vụ Tổ chức cán bộ")
	h.press("esc", "-")
	h.typed("để tập trung suy tôn các đơn vị khác")
	h.press("enter")
	h.on(1)

	h.at(15, 20)
	h.on(1)
	h.vote("12")

	// In the middle of the count the program is killed.
	h.at(15, 27)
	h.ballot("1235", "1235", "2345", "1235", "123")
	h.secretary = h.killedAndStartedAgain()
	h.papers("235", "1235", "12345", "1234", "1234", "1235", "1245")
	h.declares()
	h.elected(keHoach, quocTe, danSu, khenThuong)
	h.at(15, 49)
	h.ballot("23", "23", "12", "23", "24", "23", "23", "14", "23", "3", "12", "23")
	h.declares()
	h.elected(quocTe, danSu)
	h.on(2) // the second name, then both

	h.at(16, 11)
	h.on(2)
	h.fill("Bạch Quốc An", "Vụ trưởng Vụ Pháp luật quốc tế", "ông", "Phan Anh Tuấn",
		"Cục trưởng Cục Kế hoạch - Tài chính")
	h.at(16, 16)
	h.on(2)
	h.at(16, 24)
	h.on(2) // the deputy minister is proposed
	h.press("enter")
	h.on(1)
	h.fill("Phát hiện và nhân rộng các điển hình tiên tiến", "Các đơn vị thuộc Cụm", "", "31/3/2021")
	h.at(16, 40)
	h.on(2)
	h.vote("12")
	h.at(16, 50)
	h.on(1)
	h.press("enter")
	h.on(1)
	h.press("enter") // the papers to sign
	told(t, "DOCX", wordsOf(t, h.exported("docx")))

	t.Logf("%d keys: %s", len(h.keys), strings.Join(h.keys, " "))
	if most := 207; len(h.keys) > most {
		t.Errorf("%d keys, more than %d", len(h.keys), most)
	}
	m := h.meeting()
	if m.Phase() != meeting.Ended || m.Signed() != 12 || len(m.Titles[0].Nominees) != 6 || m.Directives[0].Owner != "Các đơn vị thuộc Cụm" {
		t.Errorf("%s, %d signed, %d nominees, %+v", m.Phase(), m.Signed(), len(m.Titles[0].Nominees), m.Directives[0])
	}
	if !m.Late(unit(m, congNghe)) || unit(m, phiaNam).Status != meeting.Excused {
		t.Errorf("%+v, %+v", unit(m, congNghe), unit(m, phiaNam))
	}
	if first, second := m.Speeches[0].Elapsed(h.now()), m.Speeches[1].Elapsed(h.now()); first.Round(time.Minute) != 4*time.Minute || second.Round(time.Minute) != 6*time.Minute {
		t.Errorf("they spoke %s and %s", first, second)
	}
}

func (h *hand) nominate(query, by string) {
	h.t.Helper()
	h.typed(query)
	h.press("enter")
	h.typed(by)
	h.press("enter")
}

// declares asks for the result, and says yes.
func (h *hand) declares() {
	h.t.Helper()
	h.on(1)
	h.press("enter")
}

// ballot opens the next vote and enters its papers.
func (h *hand) ballot(pile ...string) {
	h.t.Helper()
	const most = 8 // an item, a form, and the names that have won may come first
	for i := 0; len(h.meeting().OpenRounds()) == 0; i++ {
		if i == most {
			h.t.Fatalf("no vote is open\n%s", h.term.Screen())
		}
		h.on(1)
	}
	h.on(1)
	h.typed("12")
	h.on(1)
	h.papers(pile...)
}

func (h *hand) times(n int, key string) {
	h.t.Helper()
	for range n {
		h.press(key)
	}
}
