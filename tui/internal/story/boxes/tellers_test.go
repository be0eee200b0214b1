package boxes_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/widget/dialog"
)

func TestTellers_UnfamiliarWordsAfterCommaAreMarked(t *testing.T) {
	t.Parallel()
	for _, remark := range []string{
		"Trần Quốc Bảo, xin không tham gia", "Lê Văn Ổi, đã về", "ông Trần Quốc Bảo, xin không tham gia vì bận việc",
		"Lê Văn Ổi, giáo viên xin rút",
	} {
		t.Run(remark, func(t *testing.T) {
			s := atTellers(t)
			typeLines(s, remark).Press("enter")
			typeLines(s, "Lý Thị Mít, tổ văn").Press("ctrl+y", "shift+f4", "ctrl+n")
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
	return goToHeadTeller(newSitting(t, "school", electionItem).open())
}

func goToHeadTeller(s *story.Story) *story.Story {
	typeLines(s.Press("f4"), "Tạ Minh Khôi", "Cao Văn Sấu")
	for presses := 0; dialog.TraitsOf(s.App.Controls().Dialog()).NameBox.List != meeting.TellerList; presses++ {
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

func TestHeadTeller_MarkedLineTakesRole(t *testing.T) {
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
		if killedAfter == len(steps)-1 { // the question does not return by itself
			s.Press("f4")
		}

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
	s := typeLines(atHeadTeller(t), "chị Hà", "Phạm Thu Hà", "Vũ Thị Mít").Press("f4")
	s.Want("Phạm Thu Hà (đã có trong danh sách)")
	wantRoles(s.Press("ctrl+y"), "Phạm Thu Hà", "Vũ Thị Mít")
	wantTypedLines(s)

	s = typeLines(atHeadTeller(t), "Lý Thị Na, tổ văn", "Vũ Thị Mít", "Lý Thị Na").Press("f4", "ctrl+y")
	wantRoles(s, "Lý Thị Na", "Vũ Thị Mít")
	storytest.WantText(t, tellers(s), "Na - tổ văn")
}

func TestHeadTeller_DiscardedLineLeavesRoleToFirstTeller(t *testing.T) {
	t.Parallel()
	for key, paragraphs := range map[string]int{"delete": 0, "ctrl+n": 1} {
		s := typeLines(atHeadTeller(t), "chị Hà", "Đinh Văn Na", "Vũ Thị Mít").Press("f4", key)
		wantRoles(s, "Đinh Văn Na", "Vũ Thị Mít")
		s.Assert(len(typedLines(s)) == paragraphs, "after %s, the minutes have %q", key, typedLines(s))
	}
}
