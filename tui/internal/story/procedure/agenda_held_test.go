package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// holdByNextStep presses F4 until the meeting can close. It accepts each offered election, nominates
// one member, counts five ballot papers and carries each motion.
// It skips the steps that have no row on the agenda.
func holdByNextStep(s *story.Story) {
	s.T.Helper()
	controls := s.App.Controls()
	s.Press("home", "enter")
	for presses := 0; ; presses++ {
		s.Assert(presses < 200 && controls.Dialog() == nil, "F4 is stuck at %q", controls.NextStep())
		switch step, open := controls.NextStep(), s.M().OpenRounds(); {
		case len(open) > 0:
			s.EnterPapers(slices.Repeat([]string{"1"}, 5)...)
			s.Press("f4", "enter")
		case strings.HasPrefix(step, "Close the "):
			return
		case strings.HasPrefix(step, "Start "), strings.HasPrefix(step, "Close nominations"):
			s.Press("f4")
		case strings.HasPrefix(step, "Put the motion"):
			s.Press("f4", "+", "enter").Declare()
		case strings.HasPrefix(step, "Set the number of seats"):
			s.Press("f4", "1")
			if strings.Contains(s.Screen(), text.FromLabel[lang.English]) {
				s.Press("down", "right")
			}
			s.Press("f4")
		case strings.HasPrefix(step, "List the elections"):
			s.Press("f4", "f4")
		case strings.HasPrefix(step, "Nominate for"):
			s.Press("f4", "Cleo", "enter", "f4")
		case strings.HasPrefix(step, "Open "):
			s.Press("f4").Answer(text.IssuedLabel, "5")
			s.Press("ctrl+s")
		case strings.HasPrefix(step, "Declare"):
			s.Press("f4", "enter")
		default:
			s.Choose(text.SkipOrPostpone).Press("enter")
		}
	}
}

// wantVotesHeldAsPlanned holds the meeting, and checks that its votes follow the rows.
func wantVotesHeldAsPlanned(s *story.Story) {
	s.T.Helper()
	var want, got []string
	for _, p := range s.M().Plan() {
		if p.Type == meeting.Moving {
			want = append(want, s.M().Item(p.Item).Name+": motion")
		}
		if p.Type == meeting.Balloting {
			election := text.BusinessName(s.App.Controls().Frame(), s.M(), p)
			if p.Offer == meeting.UnnamedElection {
				election = s.M().TypicalElections()[0]
			}
			want = append(want, s.M().Item(p.Item).Name+": "+election)
		}
	}
	holdByNextStep(s)
	m := s.M()
	for _, r := range m.Rounds {
		s.Assert(r.State == meeting.Declared, "%s is not declared", r.Subject)
		business := "motion"
		if !r.IsMotion() {
			business = m.Election(r.Election).Name
		}
		got = append(got, m.Item(m.VotedUnder(r)).Name+": "+business)
	}
	s.Assert(slices.Equal(got, want), "the votes are %q, want %q", got, want)
}

func TestNextStep_HoldsOwnAgendaAsItsRowsSay(t *testing.T) {
	for key, agenda := range map[string]string{
		"annual":   "1. To elect a purser|2. To approve the roof|3. Election of Treasurer and Chair|4. Close",
		"dai-hoi":  "1. Khai mạc|2. Ứng cử, đề cử|3. Bầu cử Ban Chấp hành|4. Bầu Ban Kiểm tra|5. Bế mạc",
		"year-end": "1. Khai mạc|2. Suy tôn, đề nghị tặng Giấy khen|3. Chấm điểm, bình xét thi đua|4. Bế mạc",
	} {
		t.Run(key, func(t *testing.T) {
			s := planOwnAgenda(t, key, strings.Split(agenda, "|")...).Press("home", "f4")
			wantVotesHeldAsPlanned(s)
			s.Assert(len(s.M().Rounds) > 1, "only %d vote was held", len(s.M().Rounds))
		})
	}
}
