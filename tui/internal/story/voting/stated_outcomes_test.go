package voting_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/votes"
	"thuky/tui/internal/roomview"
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
		decision := votes.DecisionText(s.M(), s.M().Decisions[0])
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
		s.Elections = s.Elections[:1]
		for _, p := range meeting.BallotTypeRulePresets(lang.English) {
			if p.Rule.Paper == "ranked" {
				s.Elections[0] = p.On(s.Elections[0])
			}
		}
		s.Elections[0].Rule.Quota, s.Elections[0].Rule.Nobody = 1, meeting.Reopen
	})
	for _, name := range []string{"Ash", "Birch", "Cedar"} {
		nominee := meeting.NewNominee{ID: meeting.ID(strings.ToLower(name)), Name: name}
		bodies = append(bodies, meeting.Nominated{Election: "chair", NewNominee: nominee})
	}
	return append(bodies, meeting.NominationsClosed{Election: "chair"})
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
	opened := append(rankedElection(), meeting.RoundOpened{ID: "r1", Election: "chair"},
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
	for card := range strings.FieldsSeq("1 24 25 3") {
		s.Press(card, "enter", "1", "enter")
	}
	for card := range strings.FieldsSeq("4 5 6 7 8 9 11 13 14") {
		s.Press(card, "enter", "-", "enter")
	}
	s.Declare()
	s.WantMinutes("Địa chỉ trụ sở chính: 1 Phố Trăng.", "Mã số doanh nghiệp: 0000000010.",
		"Trên tổng số 972.500 phiếu biểu quyết của cổ đông dự họp: hợp lệ 972.500 (100%); không hợp lệ 0 (0%); "+
			"tán thành 634.500 (65,24%)")
}

func TestResult_TakesWhatChairSays(t *testing.T) {
	t.Parallel()
	for script, want := range map[string]string{
		"{20/20} enter enter": "Carried unanimously (20 votes).", "{20 of 20 (100%)} f4 enter": "unanimously (20",
		"{18/20} f4 enter": "Carried, 18 for, the others not counted.", "{12/8} f4 enter": "12 for, 8 against.",
		"{100%} f4 f4": "Quill. Carried unanimously (100%).", "{failed} f4 f4": "Quill. Lost.",
		"{Rejected unanimously} f4 f4": "Lost unanimously.", "{not put} f4 f4": "Quill. Not put.",
	} {
		wantInMinutes(inClub(t, moveMotion+"enter "+script), want)
	}
}

func TestResult_QueriesOtherTotal(t *testing.T) {
	t.Parallel()
	s := inClub(t, moveMotion+"enter {19/19}")
	s.WantNoEvents(func() { s.Press("f4") })
	s.WantWrapped("The number voting is 20, not 19.")
}

func TestResult_TakesOtherWords(t *testing.T) {
	t.Parallel()
	const debated, other = "f4 {Dev objects.} f4 ", "left enter "
	for script, want := range map[string]string{
		"enter " + other + "{not seconded} enter left left left f4 f4":   "MOTION: That a shed be built. $. Not seconded.",
		"enter " + other + "{won applause} enter right f4 f4":            "RESOLVED: That a shed be built. $. Won applause.",
		debated + other + "{sent to a panel} enter left left left f4 f4": "Result of the motion: sent to a panel.",
		debated + other + "{fell on the voices} enter right right f4 f4": "Result of the motion: fell on the voices.",
	} {
		s := inClub(t, moveMotion+script)
		wantInMinutes(s, strings.Replace(want, "$", "Proposed by Alma Reed, seconded by Boris Quill", 1))
		isDecided := strings.Contains(want, "applause") || strings.Contains(want, "fell")
		s.Assert((len(s.M().Decisions) == 1) == isDecided, "%s leaves the decisions %+v", script, s.M().Decisions)
		s.Assert(!strings.Contains(nextAgenda(s), "shed"), "%s returns on the next agenda", script)
	}
}

func TestResult_UnknownWordsEndNoMotion(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"not seconded", "postponed indefinitely", "other members disagree"} {
		s := inClub(t, moveMotion+"f4 f4 {"+typed+"} enter")
		s.Assert(s.M().Rounds[0].State == meeting.Open, "%q ended the motion", typed)
	}
}

func TestResult_QuotesMotionAfterAnother(t *testing.T) {
	t.Parallel()
	for result, want := range map[string]string{
		"{withdrawn} f4 f4": "The motion “That a shed be built” was withdrawn.",
		"{12 8} f4 enter":   "The motion “That a shed be built” was carried, 12 for, 8 against.",
	} {
		s := inClub(t, moveMotion+"f4 {Dev objects.} f5 {That Finn be heard} f5 + f4 f4 {Finn agrees.} f4 "+result)
		wantInMinutes(s, "Finn agrees. "+want)
	}
}

func TestResult_ShowsOwnWordsToRoom(t *testing.T) {
	t.Parallel()
	s := inClub(t, moveMotion+"enter {other words} enter {Agreed subject to a survey} enter right f4 enter")
	picture := roomview.Describe(lang.English, roomview.State{M: s.M()})
	s.Assert(strings.Contains(fmt.Sprint(picture.Details), "subject to a survey"), "the slide is %+v", picture)
}

func TestResult_IsStatedAlikeWithProxies(t *testing.T) {
	t.Parallel()
	proxy := meeting.HoldingGiven{
		ID: "h1", Principal: meeting.Party{Unit: story.MemberID(20)}, Route: meeting.ByProxy, People: 1, Votes: 1,
		Holder: meeting.Party{Unit: story.MemberID(1)},
	}
	bodies := clubOfTwenty()
	bodies[2] = storytest.MarkPresent(19)
	s := story.OpenIn(t, lang.English, append(bodies, proxy))
	perform(s, moveMotion+"enter + f4 f4")
	s.Assert(s.M().Rounds[0].Carried() && s.M().Rounds[0].Stated != nil, "the motion is %+v", s.M().Rounds[0])
	wantInMinutes(s, "Quill. Carried.")
	perform(s, "ctrl+o {alma} enter")
	r := s.M().Rounds[0]
	s.Assert(r.Method == meeting.Poll && r.Proxies == 1, "the vote is by %s, with %d proxies", r.Method, r.Proxies)
}

func TestOtherWords_ChangedLaterAreListed(t *testing.T) {
	t.Parallel()
	const result = "left enter {%s} enter right enter "
	s := inClub(t, moveMotion+"f4 f4 "+fmt.Sprintf(result, "won applause")).Declare()
	perform(s, "ctrl+k enter "+fmt.Sprintf(result, "won cheers")+"enter")
	wantInMinutes(s, "Won cheers.")
	got := s.M().Alterations()
	s.Assert(len(got) == 1 && got[0].Was == "won applause", "verify lists %+v", got)
}

func TestResult_GivesUpSentenceAfterAmendment(t *testing.T) {
	t.Parallel()
	s := withAmendmentForm(t)
	perform(s, "{To add a date.} f5 + enter f4 enter {It was referred to a panel.} enter esc")
	wantInMinutes(s, "It was referred to a panel.")
	r := s.M().Rounds[0]
	s.Assert(r.State == meeting.Open && r.Subject == r.AsMoved, "the motion is %s, and reads %q", r.State, r.Subject)
}

func TestResult_OmitsUnknownVotesNeeded(t *testing.T) {
	t.Parallel()
	s := inClub(t, moveMotion+"enter {18/20}")
	s.WantWrapped("Carried. To pass: more than half of the votes cast. 18 in favour.")
}
