package typing_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/questions"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A rollWalk is a meeting for random keys, with the lines that its secretary may type.
type rollWalk struct {
	start          *storytest.Sitting
	rolls, answers []string
}

func rollWalks(t *testing.T) []rollWalk {
	t.Helper()
	conference := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Khai mạc", awardItem,
		"3. Bầu Cụm trưởng, Cụm phó", "4. Ký kết giao ước thi đua")
	pledge := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Khai mạc", pledgeItem, "3. Thông qua kế hoạch")
	board := preparedBoard(t, "1. Welcome", "2. Minutes of the last meeting", "3. To approve the budget",
		"4. Election of a treasurer")

	vietnamese := []string{oneAbsent, "Vắng: Tạ Thị Mít, Hồ Văn Sấu", "Có mặt: Vũ Văn Na", "Có mặt: Chu Thị Lựu"}
	answers := []string{"Lê Văn Ổi", "Hà Thị Bưởi", "1", "7 2", "100%", "="}
	return []rollWalk{
		{conference.Begin(1), vietnamese, answers},
		{&storytest.Sitting{T: t, M: beforeBallot(t).M()}, vietnamese, answers},
		{pledge.Begin(1), vietnamese, answers},
		{
			board.Begin(1),
			[]string{"Apologies: Hana Frost", "Absent: Ivo Lake, Jill Wren", "Present: Ivy Stone", sevenAway},
			[]string{"Alma Reed", "Cleo Vane", "1", "7 2", "carried", "="},
		},
	}
}

// move makes one random move, and describes it.
func (w rollWalk) move(s *story.Story, random *rand.Rand) string {
	pick := func(from ...string) string { return from[random.IntN(len(from))] }
	var keys []string
	switch n := random.IntN(100); {
	case n < 3:
		s.Restart(inEnglish)
		return "kill"
	case n < 15:
		keys = []string{pick(w.rolls...), "enter"}
	case n < 38:
		keys = []string{"f4"}
	case n < 50:
		keys = []string{pick("ctrl+y", "ctrl+n"), "f4"}
	case n < 64:
		keys = []string{pick(w.answers...), pick("enter", "f4"), "enter"}
	case n < 72:
		keys = []string{"f5", "Mua diều", "f4"}
	case n < 76:
		keys = []string{"f2", pick("open the vote", "sign", "declare", "recorded vote", "ballot papers"), "enter"}
	case n < 80:
		keys = []string{"esc", pick("1", "5", "6"), "enter"} // the agenda, the votes or the decisions
	default:
		keys = []string{pick("enter", "enter", "enter", "esc", "ctrl+y", "ctrl+y", "ctrl+n", "f3", "space", "ctrl+a",
			"left", "down", "ctrl+z", "f7", "f8", "f9")}
	}

	s.Press(keys...)
	return strings.Join(keys, " ")
}

// readsAttendance reports whether b records something that depends on who is present in m.
func readsAttendance(m *meeting.Meeting, b meeting.Body) bool {
	switch b := b.(type) {
	case meeting.RoundOpened, meeting.MethodChosen, meeting.PapersIssued, meeting.TotalsEntered,
		meeting.ConsensusAsked, meeting.PollDemanded, meeting.RoundDeclared, meeting.ResultStated,
		meeting.UnopposedDeclared, meeting.PledgeSigned, meeting.Closed, meeting.MinutesSigned:
		return true
	case meeting.HeadsAnnounced:
		return b.Hands != nil || b.Agreed
	case meeting.MinutesEdited:
		it := m.RunningItem()
		if it == nil || it.Type != meeting.LastTime {
			return false
		}
		approval := strings.TrimSpace(text.MinutesApproved(m.Info.Locale, it.Name))
		return strings.Contains(fmt.Sprint(b.Entries), approval) && !strings.Contains(m.ItemText(it), approval)
	}
	return false
}

func TestRollQuestion_IsNeverPassedByRandomKeys(t *testing.T) {
	t.Parallel()
	const moves = 60
	hasDoubt := func(m *meeting.Meeting) bool {
		return questions.Open(m, questions.Doubts{meeting.AttendanceDoubt}) != nil
	}
	walks, steps, doubtful := rollWalks(t), 0, 0

	for seed := range story.Repeats(16, 400) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random, w := rand.New(rand.NewPCG(seed, 1)), walks[int(seed)%len(walks)]
			s := (&storytest.Sitting{T: t, M: w.start.M}).Open()
			if random.IntN(4) == 0 {
				mirrored(s)
			}

			var made []string
			for range moves {
				seen := len(s.M().Trail())
				made = append(made, w.move(s, random))

				m := s.M()
				for _, step := range m.Trail()[seen:] {
					if before := m.AsOf(step.Event.Seq - 1); readsAttendance(before, step.Body) {
						steps++
						s.Assert(!hasDoubt(before), "%s has passed the question, after %q", step.Event.Kind, made)
					}
				}
				if hasDoubt(m) {
					doubtful++
				}
			}
		})
	}
	t.Logf("%d steps read the attendance, and a question was open after %d moves", steps, doubtful)
}
