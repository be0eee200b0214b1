package boxes_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestTellers_UnfamiliarWordsAfterCommaWait(t *testing.T) {
	t.Parallel()
	for _, remark := range []string{
		"Trần Quốc Bảo, xin không tham gia", "Lê Văn Ổi, đã về", "ông Trần Quốc Bảo, xin không tham gia vì bận việc",
		"Lê Văn Ổi, giáo viên xin rút",
	} {
		t.Run(remark, func(t *testing.T) {
			s := atTellers(t)
			s.WantNoEvents(func() { typeLines(s, remark).Press("enter", "f4") })
			typeLines(s, "Lý Thị Mít, tổ văn").Press("ctrl+y", "f4", "ctrl+n")
			storytest.WantText(t, tellers(s), "Lý Thị Mít - tổ văn", "!Bảo", "!Ổi")
			wantTypedLines(s, remark)
		})
	}
}

func TestTellers_FamiliarPositionsNeedNoKey(t *testing.T) {
	t.Parallel()
	s := typeLines(atTellers(t), "Lý Thị Mít, giáo viên", "Lê Văn Ổi, thư ký", "bà Cao Thị Lan, Tổ Toán",
		"Hồ Thị Én, phó ban")
	storytest.WantText(t, tellers(s), "Mít - giáo viên", "Ổi - thư ký", "Lan - Tổ Toán", "Én - phó ban")
	s.WantNot("đang chờ")
	wantTypedLines(s)
}

// atHeadTeller returns a story in which F4 has asked for the head teller.
func atHeadTeller(t *testing.T) *story.Story {
	t.Helper()
	s := typeLines(atNomineePicker(t, "school"), "Tạ Minh Khôi", "Cao Văn Sấu")
	for presses := 0; !strings.Contains(s.Screen(), "▸ Họ tên"); presses++ {
		s.Assert(presses < 4, "F4 does not ask for the head teller")
		s.Press("f4")
	}
	return s
}

// wantRoles fails the test unless s has exactly the given head teller and other tellers.
func wantRoles(s *story.Story, head, others string) {
	s.T.Helper()
	for role, want := range map[meeting.Role]string{meeting.HeadTeller: head, meeting.Teller: others} {
		got := ui.JoinNames(s.M().With(role), func(o meeting.Officer) string { return o.Person.Name })
		s.Assert(strings.ReplaceAll(got, ";", ",") == want, "the role %s has %q, want %q", role, got, want)
	}
}

func TestHeadTeller_WaitingLineKeepsRole(t *testing.T) {
	t.Parallel()
	steps := [][]string{{"chị Hà", "enter"}, {"Đinh Văn"}, {" Na", "enter"}, {"Vũ Thị Mít", "enter"}, {"f4"}}
	for killedAfter := range len(steps) + 1 {
		s := atHeadTeller(t)
		for i, keys := range steps {
			s.Press(keys...)
			if i == killedAfter {
				kill(s)
			}
		}
		wantRoles(s, "", "Đinh Văn Na, Vũ Thị Mít")

		typeLines(s.Press("ctrl+y"), "Lê Văn Ổi")
		wantRoles(s, "Phạm Thu Hà", "Đinh Văn Na, Vũ Thị Mít, Lê Văn Ổi")
	}
}

func TestHeadTeller_IsFirstNameIfNoneWaits(t *testing.T) {
	t.Parallel()
	wantRoles(typeLines(atHeadTeller(t), "Đinh Văn Na", "Vũ Thị Mít"), "Đinh Văn Na", "Vũ Thị Mít")
}

func TestHeadTeller_RetypedNameTakesRole(t *testing.T) {
	t.Parallel()
	wantRoles(typeLines(atHeadTeller(t), "chị Hà", "Phạm Thu Hà", "Vũ Thị Mít"), "Phạm Thu Hà", "Vũ Thị Mít")
	wantRoles(typeLines(atHeadTeller(t), "Lý Thị Na, tổ văn", "Vũ Thị Mít", "Lý Thị Na"), "Lý Thị Na", "Vũ Thị Mít")

	s := typeLines(atHeadTeller(t), "chị Hà", "Vũ Thị Mít").Press("f4", "ctrl+u")
	wantRoles(typeLines(s, "Lê Văn Ổi"), "Lê Văn Ổi", "Vũ Thị Mít")
}

func TestHeadTeller_DiscardedLinePassesRoleToFirstTeller(t *testing.T) {
	t.Parallel()
	for _, discard := range []string{"esc", "ctrl+n", "ctrl+u f4", "ctrl+u f3", "ctrl+u esc"} {
		s := typeLines(atHeadTeller(t), "chị Hà", "Đinh Văn Na", "Vũ Thị Mít").Press("f4")
		wantRoles(s.Press(strings.Fields(discard)...), "Đinh Văn Na", "Vũ Thị Mít")
		s.Assert(discard != "ctrl+n" || len(typedLines(s)) == 1, "the minutes have %q", typedLines(s))
	}

	s := typeLines(atHeadTeller(t), "chị Hà", "The rope broke.").Press("f4", "esc")
	wantRoles(typeLines(s, "Đinh Văn Na", "Vũ Thị Mít"), "Đinh Văn Na", "Vũ Thị Mít")
}
