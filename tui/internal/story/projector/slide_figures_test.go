package projector_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// withOwnScores returns bodies followed by the scores that two members gave themselves, under heading.
func withOwnScores(bodies []meeting.Body, heading string) []meeting.Body {
	entered := meeting.ScoresEntered{Headings: meeting.ScoreHeadings{Own: heading}}
	for i, points := range []meeting.Points{97_00, 95_00} {
		entered.Scores = append(entered.Scores,
			meeting.Score{Unit: story.MemberID(i + 1), Criterion: "c1", Stage: meeting.SelfScored, Points: &points})
	}
	criteria := []meeting.Criterion{{ID: "c1", Name: "Tổng điểm"}, {ID: "c2", Name: "Thưởng", Kind: meeting.Bonus}}
	return append(bodies, meeting.CriteriaSet{Criteria: criteria}, entered)
}

func TestScoresSlide_HasHeadingOfItsColumn(t *testing.T) {
	t.Parallel()
	for heading, want := range map[string]string{"Đơn vị tự đánh giá": "Đơn vị tự đánh giá", "": "Điểm tự chấm"} {
		bodies := during(withOwnScores(story.Begun(5, 5), heading), meeting.Scores, "Thông qua bảng điểm")
		story.Open(t, bodies).WantRoom("scores", want, "1 "+story.MemberNames[0]+" 97")
	}
}

func TestScoresSlide_AppearsOnlyUnderItemAboutScores(t *testing.T) {
	t.Parallel()
	for item, want := range map[int]string{1: "item", 2: "item", 3: "scores"} {
		h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end",
			"1. Báo cáo tổng kết", "2. Hoa và quà", "3. Công bố kết quả chấm điểm")
		score := meeting.Score{
			Unit: h.M.Units[0].ID, Criterion: "c1", Stage: meeting.SelfScored, Points: new(meeting.Points(97_00)),
		}
		h.Record(meeting.CriteriaSet{Criteria: []meeting.Criterion{{ID: "c1", Name: "Tổng điểm"}}},
			meeting.ScoresEntered{Scores: []meeting.Score{score}})
		if it := h.M.Items[item-1]; !h.M.ItemHas(it, meeting.Scores) {
			h.Record(h.M.EventToPlace(meeting.PlanRow{Type: meeting.Scores, Item: it.ID}))
		}
		h.Begin(item).Open().WantRoom(want)
	}
}

func TestOwnScores_NeedNoAgendaItem(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Báo cáo tổng kết")
	h.Record(meeting.CriteriaSet{Criteria: []meeting.Criterion{{ID: "c1", Name: "Tổng điểm"}}})
	before := len(h.M.Unplaced())

	for more, stage := range []meeting.Stage{meeting.SelfScored, meeting.CrossChecked} {
		score := meeting.Score{Unit: h.M.Units[0].ID, Criterion: "c1", Stage: stage, Points: new(meeting.Points(97_00))}
		h.Record(meeting.ScoresEntered{Scores: []meeting.Score{score}})
		if got := h.M.Unplaced(); len(got) != before+more {
			t.Errorf("with a score of stage %s, %v needs an item", stage, got)
		}
	}
}

func TestScoresScreen_ReportsUnfinishedCheckOnlyOnceBegun(t *testing.T) {
	t.Parallel()
	for criterion, isBegun := range map[meeting.ID]bool{"c2": false, "c1": true} {
		given := meeting.Score{
			Unit: story.MemberID(1), Criterion: criterion, Stage: meeting.CrossChecked,
			Points: new(meeting.Points(3_00)),
		}
		bodies := append(withOwnScores(story.Begun(5, 5), ""), meeting.ScoresEntered{Scores: []meeting.Score{given}})
		s := story.Open(t, bodies).Show(ui.ScoresScreen)
		s.Resize(140, 30)
		for _, warning := range []string{"chưa thẩm định", "xếp hạng theo điểm tự chấm"} {
			s.Assert(strings.Contains(s.Screen(), warning) == isBegun, "%q is wrong for %s", warning, criterion)
		}
	}
}

func TestMotionResult_GivesPassMarkAboveSimpleMajority(t *testing.T) {
	t.Parallel()
	simple, twoThirds := tally.Default(tally.Cast), tally.Default(tally.Cast)
	twoThirds.Threshold, twoThirds.Strict = tally.Fraction{Num: 2, Den: 3}, false

	for _, c := range []struct {
		rule        tally.Rule
		votes, want string
	}{
		{twoThirds, "4 3", "3 không đồng ý, ngưỡng đạt 5"},
		{twoThirds, "7 0", "Ngưỡng đạt 5"},
		{tally.Default(tally.Present), "3 2 2", "ngưỡng đạt 4"},
		{tally.Default(tally.Present), "5 1 1", ""},
		{simple, "3 4", ""},
		{simple, "4 3", ""},
	} {
		rule := story.HandsRule()
		rule.Rule = c.rule
		motion := meeting.RoundOpened{ID: "m", Question: "Mua bàn", Rule: rule}
		s := story.OpenMirrored(t, append(story.Begun(7, 7), motion)).Press("f4")
		s.CountHands(c.votes)

		slide := slideOf(s)
		hasPassMark := strings.Contains(slide, "gưỡng đạt")
		s.Assert(strings.Contains(slide, c.want) && hasPassMark == (c.want != ""), "after %s: %q", c.votes, slide)
	}
}
