package voting_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// agendaWithShare has a share above two sub-items, and a last item with a share that is not of votes.
var agendaWithShare = [...][]string{
	lang.Vietnamese: {
		"1. Sửa đổi Điều lệ (cần 2/3 số phiếu tán thành)", "   a) Biểu quyết thông qua Điều 5", "   b) Bầu Thủ quỹ",
		"2. Kế hoạch ngày 2/3",
	},
	lang.English: {
		"1. Rule changes (two-thirds majority required)", "   a. To approve Rule 5", "   b. Election of Treasurer",
		"2. A half share of the field",
	},
}

func pasteAgendaWithShare(t *testing.T, l lang.Lang) *storytest.Sitting {
	t.Helper()
	return storytest.PasteAgenda(t, l, lang.Text{"hop-chung", "annual"}[l], agendaWithShare[l]...)
}

// moveAndCount moves a motion under the running item, and counts its hands as far as the question
// whether to declare it.
func moveAndCount(s *story.Story, words, hands string) *story.Story {
	s.T.Helper()
	s.Press("f5").Answer(text.Question, words).Answer(text.StatedWord, hands)
	return s.Press("f4")
}

func TestHeading_GivesItsShareToMotionsBeneath(t *testing.T) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		s := pasteAgendaWithShare(t, l).Begin(2).Open()
		s.Press("f4").Type("7 5")
		s.Press("f4", "ctrl+t").WantNot("The agenda asks")
		s.Declare()
		moveAndCount(s, "Kites", "7 5").Press("ctrl+t").Declare()
		for _, r := range s.M().Rounds {
			s.Assert(r.State == meeting.Declared && !r.Carried(), "%q is %s under %+v", r.Subject, r.State, r.Rule)
		}

		s = (&storytest.Sitting{T: t, M: s.M()}).Copy().Begin(4).Open()
		moveAndCount(s, "Strings", "7 5").Declare()
		s.Assert(len(s.M().Rounds) == 3 && s.M().Rounds[2].Carried(), "the share reached the next item")
	}
}

func TestHeading_GivesItsShareToElectionsBeneath(t *testing.T) {
	agendas := [...][]string{
		lang.Vietnamese: {"1. Bình xét Giấy khen (từ 90% số phiếu trở lên)", "2. Bình xét Lao động tiên tiến"},
		lang.English:    {"1. Election of Treasurer (90 per cent majority needed)", "2. Election of Secretary"},
	}
	for l, agenda := range agendas {
		s := storytest.PasteAgenda(t, lang.Lang(l), lang.Text{"hoi-dong", "annual"}[l], "1. Kites").Open()
		s.GoTo(ui.AgendaScreen).Paste(strings.Join(agenda, "\n"))
		s.Want("· To pass:", "90%")
		s.Press("home", "f4")

		m := s.M()
		s.Assert(len(m.Elections) > 0, "there is no election")
		for _, election := range m.Elections {
			hasShare := election.Rule.Threshold == tally.Fraction{Num: 90, Den: 100}
			s.Assert(hasShare == (m.ItemForElection(election.ID) == m.Items[0].ID), "%s has %+v", election.Name,
				election.Rule)
		}
	}
}

func TestHeading_AnotherMajorityIsDeclaredWithWarning(t *testing.T) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		s := pasteAgendaWithShare(t, l).Begin(2).Open()
		s.Press("f4").Answer(text.MajorityLabel, "more than half").Answer(text.StatedWord, "7 5")
		s.Press("f4").Want("! The agenda asks for 2/3, but this vote needs")
		s.Declare()
		s.Assert(s.M().Rounds[0].Carried(), "the secretary's own majority was ignored")
	}
}
