package command

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// A keyCounter is a secretary who follows F4, and whose effort is checked.
type keyCounter struct {
	*secretary
	taughtOnly bool // she knows no shortcut, and never searches the menu
}

// watchKeys makes the test fail if she presses a key that she does not know.
func (h *keyCounter) watchKeys() {
	if h.taughtOnly {
		h.term.OnKey = story.AllowOnlyTaughtKeys(h.t, h.app)
	}
}

// run runs a command with its shortcut, or from the menu if she knows none.
func (h *keyCounter) run(shortcut string, command *text.Command) {
	h.t.Helper()
	if !h.taughtOnly {
		h.press(shortcut)
		return
	}
	story.ChooseFromMenu(h.t, h.app, h.press, h.term.Paste, command)
}

// pressF4 presses the next-step key the given number of times.
func (h *keyCounter) pressF4(times int) {
	h.t.Helper()
	for range times {
		h.press("f4")
	}
}

// fillForm types values into consecutive fields and submits the form with F4.
func (h *keyCounter) fillForm(values ...string) {
	h.t.Helper()
	for i, value := range values {
		if i > 0 {
			h.press("down")
		}
		h.typeText(value)
	}
	h.pressF4(1)
}

// voteOnMotion puts the suggested motion to a show of hands and declares the
// result.
func (h *keyCounter) voteOnMotion(votes string) {
	h.t.Helper()
	h.pressF4(1) // ask for its result
	h.typeText(votes)
	h.declareResult()
}

// The test runs the same conference as TestConference_RunsByKeyboard, for a
// user who knows only the taught keys, the arrows and the menu.
func TestConference_RunsByF4(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	holdConferenceByF4(t, &keyCounter{secretary: newSecretary(t, 13, 50), taughtOnly: true})
}

// holdConferenceByF4 runs the conference from the roll call to the exported
// minutes, and checks its record.
func holdConferenceByF4(t *testing.T, h *keyCounter) {
	t.Helper()
	s := h.secretary
	h.watchKeys()
	s.effort = effort{}

	// In the roll call, one member is excused and one has not arrived yet.
	h.pressF4(2)
	h.pressTimes(7, "down")
	h.press("enter")
	h.typeText("vang co ly do")
	h.press("enter", "down", "down", "down", "space")
	h.wantPresent(11)
	h.setClock(14, 6)
	h.pressF4(1)
	h.press("enter") // the late member stays unmarked
	h.pressF4(1)
	if s.mirrored { // with a projector, F4 first offers to show the guest
		h.pressF4(1)
	}
	h.typeText(openingNote)
	h.press("esc")
	h.setClock(14, 10)
	h.pressF4(1)
	h.voteOnMotion("11")
	h.setClock(14, 17)
	h.pressF4(1)
	h.setClock(14, 21)
	h.press("esc", "right", "space")
	h.wantPresent(12)

	// Two members speak. The second speaker's timer is paused for a minute.
	h.setClock(14, 36)
	h.pressF4(1)
	h.press("esc")
	h.pressTimes(2, "tab")
	for _, speaker := range [][2]string{
		{"to chuc can bo", "phong trào thi đua giữa các đơn vị"}, {"hop tac quoc te", "các đợt thi đua theo chuyên đề"},
	} {
		h.typeText(speaker[0])
		h.press("tab")
		h.fillForm(speaker[1])
	}
	h.pressF4(1)
	h.press("enter")
	h.advanceClock(4 * time.Minute)
	h.fillForm("Phong trào thi đua chưa đều.")
	h.pressF4(1)
	h.press("enter")
	h.advanceClock(2 * time.Minute)
	h.run("space", text.SpeechPause)
	h.advanceClock(time.Minute)
	h.run("space", text.SpeechResume)
	h.advanceClock(4 * time.Minute)
	h.press("enter")

	h.setClock(15, 0)
	h.pressF4(1)
	h.voteOnMotion("10 1 1")

	// Six members are nominated, and one withdraws.
	h.setClock(15, 10)
	h.pressF4(2)
	h.nominate("dan su", "")
	h.nominate("ke hoach", "Văn phòng Bộ")
	h.nominate("phap luat quoc te", "")
	h.nominate("hop tac quoc te", "")
	h.nominate("khen thuong", "Thanh tra Bộ")
	h.nominate("van de chung", "Vụ Tổ chức cán bộ")
	h.press("esc")
	h.run(minus, text.NomineeWithdraw)
	if h.taughtOnly { // the menu asks who, and starts at the selected nominee
		h.press("enter")
	}
	h.typeText("để tập trung suy tôn các đơn vị khác")
	h.press("enter")
	h.pressF4(2) // nobody else is nominated

	h.setClock(15, 20)
	h.pressF4(1)
	h.voteOnMotion("12")

	// The program crashes in the middle of the count.
	h.setClock(15, 27)
	h.holdElection("1235", "1235", "2345", "1235", "123")
	h.secretary = h.crashAndRestart()
	h.watchKeys()
	h.enterPapers("235", "1235", "12345", "1234", "1234", "1235", "1245")
	h.declareResult()
	h.wantElected(keHoach, quocTe, danSu, khenThuong)
	if s.mirrored {
		h.pressF4(5) // reveal each winner, then show all
	}
	h.setClock(15, 49)
	h.holdElection("13", "13", "23", "13", "34", "13", "13", "24", "13", "1", "23", "13")
	h.declareResult()
	h.wantElected(quocTe, danSu)
	if s.mirrored {
		h.pressF4(3) // reveal each winner, then show both
	}

	h.setClock(16, 11)
	h.pressF4(2)
	h.fillForm("Bạch Quốc An", "Phan Anh Tuấn")
	h.setClock(16, 16)
	h.pressF4(2)
	if s.mirrored { // F4 first showed the backdrop for the signing
		h.pressF4(1)
	}
	h.setClock(16, 24)
	h.pressF4(2)
	h.press("down", "enter")        // the Deputy Minister speaks
	h.run("ctrl+d", text.ActionAdd) // an action with an owner and a date
	h.typeText("Phát hiện và nhân rộng các điển hình tiên tiến")
	h.press("tab")
	h.fillForm("Các đơn vị thuộc Cụm", "", "31/3/2021")
	h.setClock(16, 40)
	h.pressF4(2)
	if s.mirrored {
		h.pressF4(1) // the draft is read first
	}
	h.voteOnMotion("12")
	h.setClock(16, 50)
	h.pressF4(1)
	h.press("enter")
	h.pressF4(1)
	h.press("enter") // one form of address, because the demo mixes them
	h.pressF4(1)
	h.press("enter") // export the documents to sign
	checkConferenceMinutes(t, "DOCX", docxText(t, h.exportedMinutesPath("docx")))

	if keys, dialogs := h.effort.keys, h.effort.dialogs; !h.taughtOnly && (keys > 208 || len(dialogs) > 29) {
		t.Errorf("the conference has grown to %d keys and %d dialogs: %q", keys, len(dialogs), dialogs)
	}
	t.Logf("%d keys, %d dialogs", h.effort.keys, len(h.effort.dialogs))
	m := h.savedMeeting()
	nominees, action := len(m.Elections[0].Nominees), m.Actions[0]
	if m.Phase() != meeting.Ended || m.Signed() != 12 || nominees != 6 || action.Owner != "Các đơn vị thuộc Cụm" {
		t.Errorf("%s, %d signed, %d nominees, %+v", m.Phase(), m.Signed(), nominees, action)
	}
	if !m.Late(memberNamed(m, congNghe)) || memberNamed(m, phiaNam).Status != meeting.Excused {
		t.Errorf("%+v, %+v", memberNamed(m, congNghe), memberNamed(m, phiaNam))
	}
	first, second := m.Speeches[0].Elapsed(h.now()), m.Speeches[1].Elapsed(h.now())
	if first.Round(time.Minute) != 4*time.Minute || second.Round(time.Minute) != 6*time.Minute {
		t.Errorf("they spoke %s and %s", first, second)
	}
}

func (h *keyCounter) nominate(query, by string) {
	h.t.Helper()
	h.typeText(query)
	if by != "" {
		h.press("tab")
		h.typeText(by)
	}
	h.press("enter")
}

// declareResult asks for the result and confirms it.
func (h *keyCounter) declareResult() {
	h.t.Helper()
	h.pressF4(1)
	h.press("enter")
}

// holdElection opens the next vote, issues 12 ballot papers and enters pile.
func (h *keyCounter) holdElection(pile ...string) {
	h.t.Helper()
	const most = 8 // F4 may first start an item or reveal earlier winners
	for i := 0; h.app.Controls().Dialog() == nil; i++ {
		if i == most {
			h.t.Fatalf("the start form is not open\n%s", h.term.Screen())
		}
		h.pressF4(1)
	}
	h.typeText("12")
	h.pressF4(1)
	h.enterPapers(pile...)
}

func TestBallotPaper_StartFormWritesOnlyThatOfNextVote(t *testing.T) {
	t.Parallel()
	s := newSecretary(t, 14, 0)
	s.press("f4", "ctrl+a", "esc", toCandidates)
	s.nominate("dan su", "")
	s.press("space", toVote, "enter", "f7")
	files, _ := filepath.Glob(filepath.Join(s.exportDir, "*", "*.docx"))
	if len(files) != 1 || !strings.Contains(files[0], "nganh-tu-phap") {
		t.Errorf("the files are %q\n%s", files, s.term.Screen())
	}
}
