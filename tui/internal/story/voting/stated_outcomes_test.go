package voting_test

import (
	"encoding/json"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// liveAndWrittenUp runs the story in a live meeting and in one that is written up.
func liveAndWrittenUp(t *testing.T, bodies []meeting.Body, run func(*story.Story)) {
	t.Helper()
	run(story.Open(t, bodies))
	run(story.Open(t, storytest.AsWriteUp(bodies)))
}

func wantInJSON(s *story.Story, want string) {
	s.T.Helper()
	raw, err := json.Marshal(export.DataOf(s.M()))
	s.Assert(err == nil && strings.Contains(string(raw), want), "the JSON lacks %s: %v", want, err)
}

// wantOnSlide checks the slide of a live meeting. A write-up has no room view.
func wantOnSlide(s *story.Story, state, line string) {
	s.T.Helper()
	if !s.M().IsEnteredAfterMeeting() {
		s.WantRoom(state, line)
	}
}

func TestElection_NobodyStood(t *testing.T) {
	t.Parallel()
	liveAndWrittenUp(t, withElections(), func(s *story.Story) {
		s.Show(ui.NominationsScreen).WantText(text.NobodyStoodTip)
		s.Sign("-").WantMinutes("Convenor: nobody stood.")
		wantInJSON(s, `"nobody_stood":true`)
		wantOnSlide(s, "nominees", "Nobody stood")
		s.Show(ui.NominationsScreen).Sign("-")
		storytest.WantNotInMinutes(s, "nobody stood")
	})
}

func TestStated_MotionLostUnanimously(t *testing.T) {
	t.Parallel()
	for want, bodies := range map[string][]meeting.Body{
		"A new kettle. Lost unanimously.":                  story.Committee(5),
		"Hội nghị nhất trí không thông qua: A new kettle.": story.Begun(5, 5),
	} {
		liveAndWrittenUp(t, bodies, func(s *story.Story) {
			s.Find(text.MotionOpen.Label[lang.Vietnamese])
			s.Press("A new kettle")
			storytest.Choose(s, text.StatedWord[lang.Vietnamese], "không thông qua")
			storytest.Choose(s, text.StatedAssent[lang.Vietnamese], "nhất trí")
			s.Press("ctrl+s").Declare().Want("Nhất trí không thông qua.")
			s.WantMinutes(want)
			wantInJSON(s, `"word":"lost","assent":"unanimous"`)
		})
	}
}

func TestStated_MotionCarriedAsAmended(t *testing.T) {
	t.Parallel()
	liveAndWrittenUp(t, story.Committee(5), func(s *story.Story) {
		s.Find(text.MotionOpen.Label[lang.Vietnamese])
		s.Press("That we buy a kettle")
		storytest.Choose(s, text.StatedWord[lang.Vietnamese], "thông qua")
		storytest.Choose(s, text.AmendedLabel[lang.Vietnamese], "có sửa đổi")
		s.Press("ctrl+s").Declare().WantMinutes("That we buy a kettle. Carried as amended.")
		wantInJSON(s, `"amended":true`)
		wantOnSlide(s, "decided", "As amended")
		decision := paper.DecisionText(s.M(), s.M().Decisions[0])
		s.Assert(strings.HasSuffix(decision, "(As amended.)"), "the decision is %q", decision)
	})
}

func TestMotion_CountedAsAmended(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Press("f5", "Mua máy tính", "ctrl+s")
	s.CountHands("5")
	s.Find("có sửa đổi")
	s.Press("right", "enter").WantMinutes("Hội nghị thông qua. Nội dung này đã có sửa đổi.")
}

// rankedElection returns an English meeting whose ranked election has three
// candidates for one seat.
func rankedElection() []meeting.Body {
	bodies := story.WithSetup(withElections(), func(s *meeting.Setup) {
		s.Titles = s.Titles[:1]
		for _, p := range meeting.BallotTypeRulePresets(lang.English) {
			if p.Rule.Paper == "ranked" {
				s.Titles[0] = p.On(s.Titles[0])
			}
		}
		s.Titles[0].Rule.Quota, s.Titles[0].Rule.Nobody = 1, meeting.Reopen
	})
	for _, name := range []string{"Ash", "Birch", "Cedar"} {
		nominee := meeting.NewNominee{ID: meeting.ID(strings.ToLower(name)), Name: name}
		bodies = append(bodies, meeting.Nominated{Title: "chair", NewNominee: nominee})
	}
	return append(bodies, meeting.NominationsClosed{Title: "chair"})
}

func TestStated_RankedElectionHasOnlyWinners(t *testing.T) {
	t.Parallel()
	liveAndWrittenUp(t, rankedElection(), func(s *story.Story) {
		s.Show(ui.NominationsScreen).Sign("=").Press("down", "space", "enter", "pgdown", "enter").Declare()
		s.WantMinutes("Birch was elected", "by a ranked ballot.")
		wantInJSON(s, `"by":"ranked"`)
	})
}

func TestStated_EndsOpenRankedBallot(t *testing.T) {
	t.Parallel()
	opened := append(rankedElection(), meeting.RoundOpened{ID: "r1", Title: "chair"},
		meeting.PapersIssued{Round: "r1", Issued: 5})
	s := story.Open(t, opened).Show(ui.VoteScreen).Press("enter")
	s.Find(text.StateWinners.Label[lang.Vietnamese])
	s.Press("down", "space", "enter", "pgdown", "enter").Declare()
	s.WantMinutes("Ballot papers issued: 5.", "Birch was elected", "by a ranked ballot.")
	storytest.WantNotInMinutes(s, "Re-open")
	s.Assert(len(s.M().Rounds) == 1 && paper.Counts(s.M()) == nil, "the election has a count or a second round")
	s.Press("ctrl+z")
	s.Assert(s.M().Rounds[0].IsCountedInStages(), "undo does not restore the ranked ballot")
}

func TestShareholderMinutes_FollowArticle150(t *testing.T) {
	t.Parallel()
	s := storytest.OpenOfType(t, lang.Vietnamese, "co-dong", shareholders()...)
	registerShareholders(s)
	s.WantMinutes("Mã số doanh nghiệp: ……")
	s.Find("tru so")
	s.Press("1 Phố Trăng", "tab", "0000000010", "ctrl+s")
	s.Show(ui.AgendaScreen).Press("enter", "enter", "f5", "Bổ sung ngành nghề", "tab", "bo phieu kin", "ctrl+s",
		"ctrl+s")
	for _, card := range strings.Fields("1 24 25 3") {
		s.Press(card, "enter", "1", "enter")
	}
	for _, card := range strings.Fields("4 5 6 7 8 9 11 13 14") {
		s.Press(card, "enter", "-", "enter")
	}
	s.Declare()
	s.WantMinutes("Địa chỉ trụ sở chính: 1 Phố Trăng.", "Mã số doanh nghiệp: 0000000010.",
		"Trên tổng số 972.500 phiếu biểu quyết của cổ đông dự họp: hợp lệ 972.500 (100%); không hợp lệ 0 (0%); "+
			"tán thành 634.500 (65,24%)")
}
