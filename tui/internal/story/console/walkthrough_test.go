package console_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// startInEnglish starts the program in English with no meetings.
func startInEnglish(t *testing.T) *story.Story {
	t.Helper()
	return story.Open(t, nil, func(o *tui.Options) { o.Lang = lang.English })
}

// prepareMeeting creates a meeting of the type that typeKeys select, and pastes
// its members. It makes the named member chair, and the member "Secretary"
// secretary.
func prepareMeeting(s *story.Story, typeKeys []string, organisation, place, chair string, members ...string) {
	s.T.Helper()
	s.Press("enter")
	s.Press(typeKeys...)
	s.Press("enter", "f4", organisation)
	for !strings.Contains(s.Screen(), "▸ "+text.NewPlace[lang.English]) {
		s.Assert(s.Presses < 30, "the form has no field for the venue")
		s.Press("tab")
	}
	s.Press(place, "f4", "f4")
	s.Type(strings.Join(members, "\n"))
	s.Press("f4", "f4", chair, "f4", "f4", "Secretary", "f4")
}

// proposeMotion enters a motion with its mover and optional seconder.
func proposeMotion(s *story.Story, motion string, by ...string) {
	s.T.Helper()
	s.Press("f5")
	s.Type(motion)
	enterMoversAndSave(s, by)
}

// enterMoversAndSave types each name into the next field of the open form, and
// saves it.
func enterMoversAndSave(s *story.Story, names []string) {
	s.T.Helper()
	for _, name := range names {
		s.Press("tab")
		s.Type(name)
	}
	s.Press("ctrl+s")
}

// amendMotion amends the current motion. The changes are pairs of an old word
// and a new one.
func amendMotion(s *story.Story, by string, changes ...string) {
	s.T.Helper()
	s.Press("esc", "ctrl+e", "up", "home")
	line := s.LineWith("▸ " + text.AmendedText[lang.English])
	cursor := 0 // how far the cursor is in the text
	motion := strings.TrimRight(line[strings.Index(line, "That"):], " .│") + "."
	for i := 0; i < len(changes); i += 2 {
		to := strings.Index(motion, changes[i])
		s.Press(slices.Repeat([]string{"right"}, to-cursor)...)
		s.Press(slices.Repeat([]string{"delete"}, len(changes[i]))...)
		s.Type(changes[i+1])
		motion = motion[:to] + changes[i+1] + motion[to+len(changes[i]):]
		cursor = to + len(changes[i+1])
	}
	enterMoversAndSave(s.Press("tab"), []string{by}) // past the amendment's own words
}

// checkMinutes checks that the minutes contain want, in which “…” matches any
// text.
func checkMinutes(s *story.Story, want string) {
	s.T.Helper()
	s.Press("7")
	s.Resize(109, 250) // in one column
	minutes := s.ScreenAsProse()
	s.Resize(80, 24)
	rest := minutes
	for part := range strings.SplitSeq(want, "…") {
		part = strings.Join(strings.Fields(part), " ")
		_, after, ok := strings.Cut(rest, part)
		if !ok {
			s.T.Fatalf("the minutes do not go on with\n%s\nbut are\n%s", part, minutes)
		}
		rest = after
	}
}

// beginFirstItem begins the meeting at half past two.
func beginFirstItem(s *story.Story) {
	s.T.Helper()
	s.Elapsed = 30 * time.Minute
	s.Show(ui.AgendaScreen).Press("enter", "enter") // no projector
}

// excuseMembers records apologies for the members at the given distances from
// the end of the list.
func excuseMembers(s *story.Story, fromEnd ...int) {
	s.T.Helper()
	for _, n := range fromEnd {
		s.Show(ui.AttendanceScreen).Press("end")
		s.Press(slices.Repeat([]string{"up"}, n)...)
		s.Press("enter", "down", "down", "enter")
	}
}

// The accounts are approved, and seven candidates stand for five committee
// seats.
func TestWalkthrough_ClubAnnualGeneralMeeting(t *testing.T) {
	s := startInEnglish(t)
	prepareMeeting(s, nil, "Riverside Chess Club", "in the Village Hall", "Chair", "Chair", "Treasurer", "Member A",
		"Member B", "Member C", "Member D", "Member E", "Member F", "Member G", "Secretary", "Member H", "Member J")
	s.Show(ui.NominationsScreen)
	for range 4 {
		s.Find("remove the election")
		s.Press("ctrl+y")
	}
	s.Press("ctrl+e", "tab", "5", "ctrl+s")
	storytest.OpenChecklistRow(s, text.PrepareQuorum).Press("1/3", "f4")
	s.Show(ui.AttendanceScreen).Press("left", "+", "secretary", "f4", "+", "treasurer", "f4", "right")
	t.Logf("prepared: %d keys, %d letters typed", s.Presses, s.Letters)

	s.Press("2", "home")
	s.Press(slices.Repeat([]string{"space"}, 10)...)
	beginFirstItem(s)
	s.Press("down", "down", "down", "down", "enter")
	proposeMotion(s, "That the accounts for 2025 be approved", "Member A", "Member B")
	s.CountHands("9 0 1")

	s.Show(ui.NominationsScreen)
	for _, who := range "ABCDEFG" {
		s.Sign("+")
		s.Type("member " + string(who))
		s.Press("enter", "enter")
	}
	s.Press("esc", "space", story.Show(ui.VoteScreen), "esc", "home", "enter", "enter", "10", "ctrl+s")
	// The last ballot paper has one mark too many.
	s.EnterPapers("12345", "12345", "12345", "12345", "12346", "12367", "12367", "1457", "6", "123456")
	s.Declare()
	excuseMembers(s, 1, 0)
	s.Press("f8", "enter")
	t.Logf("in all: %d keys, %d letters typed", s.Presses, s.Letters)
	checkMinutes(s,
		`RIVERSIDE CHESS CLUB … Minutes of the Annual General Meeting
		… held on Friday 18 December 2020 at 2.30 pm … Village Hall
		Present (10 of 12 members; quorum 4): Chair, Treasurer, Member A, Member B, Member C, Member D, Member E,
		Member F, Member G and Secretary.
		Apologies: Member H and Member J.
		… RESOLVED: That the accounts for 2025 be approved. Proposed by Member A, seconded by Member B.
		Carried nem. con.
		… Secret ballot for 5 seats.
		… Votes: Member A 8, Member B 7, Member C 7, Member D 6, Member E 5, Member F 4, Member G 3.
		Member A, Member B, Member C, Member D and Member E were elected.
		… The meeting closed at 2.`)
}

// A director arrives between the amendment and the vote on the motion.
func TestWalkthrough_BoardAmendsMotion(t *testing.T) {
	s := startInEnglish(t)
	prepareMeeting(s, []string{"board", "down"}, "Lakeside Association", "the office", "President", "President",
		"Secretary", "Director A", "Director B", "Director C", "Director E", "Director D")
	t.Logf("prepared: %d keys, %d letters typed", s.Presses, s.Letters)

	s.Show(ui.AttendanceScreen).Press("home")
	s.Press(slices.Repeat([]string{"space"}, 5)...)
	beginFirstItem(s)
	s.Press("down", "down", "down", "down", "enter")
	proposeMotion(s, "That the Association buy two laptops for up to $2,000.", "Director A")
	amendMotion(s, "Director B", "two", "three", "$2", "$3")
	s.CountHands("3 2")
	s.Show(ui.AttendanceScreen).Press("end", "up", "space") // Director E arrives
	s.Show(ui.VoteScreen).Press("enter", "enter")
	s.CountHands("5 1")
	s.Show(ui.AttendanceScreen).Press("end", "enter", "down", "down", "down", "enter") // Director D never came
	s.Press("f8", "enter")
	t.Logf("in all: %d keys, %d letters typed", s.Presses, s.Letters)
	checkMinutes(s, `The meeting was called to order at 2:30 p.m., President presiding.
		Present (6 of 7 members; quorum 4): President, Secretary, Director A, Director B, Director C and Director E
		(arrived at 2:31 p.m. during item 3).
		Absent: Director D.
		… Director A moved “That the Association buy two laptops for up to $2,000.”
		Director B moved that the motion read as below. The amendment was adopted, 3-2.
		Director E had not yet arrived.
		The motion as amended, “That the Association buy three laptops for up to $3,000,” was adopted, 5-1.
		… The meeting was adjourned at 2:`)
}
