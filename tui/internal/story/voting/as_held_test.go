package voting_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// reportsOf returns the text of each document of m that reports results, by its name.
func reportsOf(m *meeting.Meeting) map[string]string {
	texts := map[string]string{}
	for kind, documents := range map[string][]paper.Document{
		"minutes": {paper.Minutes(m)}, "full record": paper.KindNamed("full-record").Build(m), "count": paper.Counts(m),
		"conclusions": paper.KindNamed("conclusions").Build(m), "news": paper.KindNamed("news").Build(m), "resolution": paper.KindNamed("resolution").Build(m),
		"proposal": paper.Proposal(m), "list": paper.KindNamed("list").Build(m), "extracts": paper.KindNamed("extract").Build(m),
	} {
		for _, d := range documents {
			texts[kind] += storytest.PlainText(d)
		}
	}
	return texts
}

// withoutQuota returns a meeting in the language l whose running item has an award without a quota.
func withoutQuota(t *testing.T, l lang.Lang) *storytest.Sitting {
	t.Helper()
	if l == lang.Vietnamese {
		h := storytest.PasteAgenda(t, l, "hoi-dong", "1. Bình xét Giấy khen", "2. Việc khác")
		return needEverybody(h).Begin(1)
	}

	s := needEverybody(storytest.PasteAgenda(t, l, "annual", "1. Honours", "2. Other business")).Begin(1).Open()
	s.Press(ui.ElectionKey).Answer(text.ElectionNameLabel, "Long Service Medal").Answer(text.QuotaLabel, "")
	s.Press("f4").Assert(len(s.M().Elections) == 0, "an election was saved without seats")
	s.Answer(text.OfficeLabel, text.Offices[meeting.Award][lang.English]).Press("f4")
	s.Assert(len(s.M().Elections) == 1, "the award was refused")
	return (&storytest.Sitting{T: t, M: s.M()}).Copy()
}

// openHandsWithoutQuota opens a show of hands on two names for an award without a quota.
func openHandsWithoutQuota(t *testing.T, l lang.Lang) *story.Story {
	t.Helper()
	h := withoutQuota(t, l).Nominate(1)
	h.Record(meeting.RoundOpened{ID: "r1", Election: h.Election(1).ID}.By(h.M, meeting.ShowOfHands))
	return h.Open().Press("f4")
}

func TestAward_NeedsNoQuota(t *testing.T) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		s := openHandsWithoutQuota(t, l)
		s.Type("12 0")
		s.Press("enter").CountHands("2 10")

		m := s.M()
		s.Assert(len(m.Winners(m.Elections[0])) == 1 && !m.Round("r1").Unsettled(), "got %+v", m.Round("r1").Verdict)
		for _, report := range reportsOf(m) {
			storytest.WantText(t, strings.ToLower(report), "!chỉ tiêu", "!seat", "!unfilled", "!vacan")
		}
	}
}

func TestAward_FlagStillAsksForQuota(t *testing.T) {
	s := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Khai mạc").Open().GoTo(ui.AgendaScreen)
	s.Paste("1. Bình xét Cờ thi đua\n2. Bình xét Giấy khen")
	s.WantRow("Vote: Cờ thi đua", text.HowManySeats[lang.English])
	s.WantRow("Vote: Giấy khen", text.NoSeatLimit[lang.English])
}

func TestHands_ForEverybodyPrintAsPlainFigure(t *testing.T) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		s := openHandsWithoutQuota(t, l)
		s.CountHands("*")
		moveAndCount(s, "Kites", "*").Declare()
		s.Assert(len(s.M().Decisions) == 2, "the votes were not declared")
		for _, report := range reportsOf(s.M()) {
			storytest.WantText(t, report, "!(*)", "!số còn lại", "!subtract", "!remain")
		}

		moveAndCount(s, "Strings", "* 2").Declare()
		storytest.WantText(t, reportsOf(s.M())["full record"], lang.Text{"số còn lại", "remain"}[l])
	}
}

var noQuorumRemark = lang.Text{
	"(Khi quyết định, không đủ điều kiện tiến hành.)", "(There was no quorum for this decision.)",
}

// needEverybody makes all twelve members of h its quorum.
func needEverybody(h *storytest.Sitting) *storytest.Sitting {
	info := h.M.Info
	info.Settings.Least = len(h.M.Units)
	return h.Record(h.M.ChangeInfo(info))
}

func TestLists_SayWhichDecisionLackedQuorum(t *testing.T) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		h := storytest.PasteAgenda(t, l, lang.Text{"dai-hoi", "board"}[l], "1. Kites", "2. Strings")
		s := needEverybody(h).Begin(1).Open()
		moveAndCount(s, "Buy kites", "12 0").Declare()

		h = (&storytest.Sitting{T: t, M: s.M()}).Copy().Begin(2)
		left := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(1)}, Status: meeting.Left}
		h.Record(meeting.DecisionMade{ID: "early", Text: "Buy string"}, left,
			meeting.DecisionMade{ID: "late", Text: "Buy tails"})
		reports := reportsOf(h.M)
		for _, kind := range []string{"conclusions", "news"} {
			storytest.WantText(t, reports[kind], "Buy tails. "+noQuorumRemark[l])
			s.Assert(strings.Count(reports[kind], noQuorumRemark[l]) == 1, "%s:\n%s", kind, reports[kind])
		}
	}
}

func TestLists_SayThatCorrectedVoteLackedQuorum(t *testing.T) {
	lists := [...][]string{
		lang.Vietnamese: {"conclusions", "news", "proposal", "list"}, lang.English: {"conclusions", "news"},
	}
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		s := openHandsWithoutQuota(t, l)
		s.CountHands("*")
		storytest.WantText(t, reportsOf(s.M())["conclusions"], "!"+noQuorumRemark[l])

		s.GoTo(ui.AttendanceScreen).Press("home").Find("correct this")
		storytest.PickEach(s, lang.Text{"Giấy khen", "Medal"}[l], "left")
		s.Press("f4").Want(text.MisfitKeep[lang.English])
		s.Press("enter", "enter")

		reports := reportsOf(s.M())
		for _, kind := range lists[l] {
			storytest.WantText(t, reports[kind], noQuorumRemark[l])
		}
	}
}
