package voting_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestReadMajority_FindsOnlySharesOfVotes(t *testing.T) {
	for heading, want := range map[string]string{
		"Change of name (two-thirds vote required)":                   "2/3 voters",
		"Sale (two-thirds vote required by Article 5)":                "2/3 voters",
		"Sale (75% of votes cast are needed)":                         "75/100 cast",
		"Sale (two-thirds of the membership must agree)":              "2/3 members",
		"Change of name (two thirds)":                                 "2/3 voters",
		"Change of name - 2/3rds majority needed":                     "2/3 voters",
		"Change of name [requires a ¾ vote to pass]":                  "3/4 voters",
		"Change of name: 75 per cent of votes cast":                   "75/100 cast",
		"Change of name (majority of two-thirds of members present)":  "2/3 present",
		"Change of name (two-thirds of those present and voting)":     "2/3 cast",
		"Change of name (more than 60% in favour under Rule 12)":      ">60/100 voters",
		"Change of name (majority of all members)":                    ">1/2 members",
		"Change of name (unanimous vote required)":                    "100/100 voters",
		"Change of name by a three-quarters majority":                 "3/4 voters",
		"Change of name requires a 2/3 vote.":                         "2/3 voters",
		"Special Resolution: change of name":                          "3/4 cast",
		"Special resolution (two-thirds majority)":                    "2/3 voters",
		"Đổi tên Hội (cần 2/3 số phiếu tán thành)":                    "2/3 voters",
		"Đổi tên Hội (phải được ít nhất 2/3 tổng số đại biểu đồng ý)": "2/3 members",
		"Đổi tên Hội, hai phần ba số hội viên có mặt tán thành":       "2/3 present",
		"Đổi tên Hội (tỷ lệ thông qua: 65% số phiếu biểu quyết)":      "65/100 voters",
		"Đổi tên Hội (tỷ lệ thông qua 65%)":                           "65/100 voters",
		"Đổi tên Hội (từ 80% số phiếu trở lên)":                       "80/100 voters",
		"Đổi tên Hội (trên 2/3 số phiếu, theo Điều 12)":               ">2/3 voters",
		"Đổi tên Hội cần ba phần tư số phiếu":                         "3/4 voters",
		"Biểu quyết đổi tên Hội theo đa số 2/3":                       "2/3 voters",

		"Minutes (2/3)":                                           "",
		"Report (needed by 2/3)":                                  "",
		"Vote on the sale of two-thirds of the orchard":           "",
		"Vote to buy a half share of the field":                   "",
		"Vote on a 75% discount":                                  "",
		"Cut the dues by two-thirds":                              "",
		"Third quarter accounts":                                  "",
		"Survey (80% of members)":                                 "",
		"Quorum (two-thirds of members)":                          "",
		"Budget (2/3 vote not required)":                          "",
		"Staff survey (80% in favour)":                            "",
		"Replace the two-thirds vote with a simple majority":      "",
		"Adopt rule requiring a three-quarters vote for sales":    "",
		"Kết quả lấy ý kiến: 85% hội viên đồng ý":                 "",
		"Thẩm tra tư cách đại biểu (trên 2/3 số đại biểu có mặt)": "",
		"Majority report":                                         "",
		"Amend Rule 5 to require a two-thirds vote for dues":      "",
		"Biểu quyết kế hoạch ngày 2/3":                            "",
		"Thông qua biên bản (ngày 3/4)":                           "",
		"Thông qua 2/3 kinh phí":                                  "",
		"Biểu quyết tăng 60% hội phí":                             "",
		"Chia cổ tức (tỷ lệ 65%)":                                 "",
		"Điểm danh (45/50 đại biểu có mặt)":                       "",
		"Thông qua bản Điều lệ":                                   "",
	} {
		stated, got := nominations.ReadMajority(meeting.Britain, heading, nil), ""
		if stated.IsStated() {
			r := stated.On(meeting.Rule{Rule: tally.Default(tally.Voters)})
			got = map[bool]string{true: ">"}[r.Strict] + r.Threshold.String() + " " + string(r.Base)
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", heading, got, want)
		}
	}
}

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
		s.Press("f4").WantNot("The agenda asks")
		s.Declare()
		moveAndCount(s, "Kites", "7 5").Declare()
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
		s.Want("· To pass:", "90/100")
		s.Press("home", "f4")

		m := s.M()
		s.Assert(len(m.Titles) > 0, "there is no election")
		for _, title := range m.Titles {
			hasShare := title.Rule.Threshold == tally.Fraction{Num: 90, Den: 100}
			s.Assert(hasShare == (m.ItemForElection(title.ID) == m.Items[0].ID), "%s has %+v", title.Name, title.Rule)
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
