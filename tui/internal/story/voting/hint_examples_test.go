package voting_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A hintedField is a field whose hints give examples.
type hintedField struct {
	name     string
	open     func(*testing.T, lang.Lang) *story.Story // leaves the focus in the empty field
	examples lang.Text                                // separated by "|"
}

// inLanguage opens the Vietnamese fixture in bodies as a meeting in the language l.
func inLanguage(t *testing.T, l lang.Lang, bodies []meeting.Body) *story.Story {
	t.Helper()
	if l == lang.English {
		bodies = story.InEnglish(t, bodies)
	}
	return story.OpenIn(t, l, bodies)
}

// votesField returns a function that opens the form for the votes in the last vote of bodies.
func votesField(bodies ...meeting.Body) func(*testing.T, lang.Lang) *story.Story {
	return func(t *testing.T, l lang.Lang) *story.Story { return askForVotes(inLanguage(t, l, bodies)) }
}

// electionField is like votesField for an election among thirteen voters. It types the given votes for the
// first candidates, and moves to the last.
func electionField(method meeting.Method, earlier ...string) func(*testing.T, lang.Lang) *story.Story {
	bodies := story.WithSetup(story.Nominated(13, 13, len(earlier)+1), func(s *meeting.Setup) {
		s.Elections[0].Rule = meeting.MotionRule()
		s.Elections[0].Rule.Method, s.Elections[0].Rule.Quota = method, 1
	})
	bodies = append(bodies, meeting.RoundOpened{ID: "r1", Election: story.MinistryAward})
	if method.Secret() {
		bodies = append(bodies, meeting.PapersIssued{Round: "r1", Issued: 13})
	}
	return func(t *testing.T, l lang.Lang) *story.Story {
		return typeLines(votesField(bodies...)(t, l), earlier...)
	}
}

// commandField returns a function that opens a field in the form of a command. It first types any keys.
func commandField(command *text.Command, label lang.Text, keys ...string) func(*testing.T, lang.Lang) *story.Story {
	return func(t *testing.T, l lang.Lang) *story.Story {
		return inLanguage(t, l, story.Created(13)).Choose(command).Press(keys...).Answer(label, "")
	}
}

// weightedResult opens the result of a motion among five members with 1,000 shares each.
func weightedResult(t *testing.T, l lang.Lang) *story.Story {
	shares := meeting.VotesWeighted{Measure: meeting.Shares}
	for i := 1; i <= 5; i++ {
		stake := meeting.MemberStake{Unit: story.MemberID(i), Stake: 1000 * meeting.WholeStake}
		shares.Stakes = append(shares.Stakes, stake)
	}
	return inLanguage(t, l, slices.Insert(story.Begun(5, 5), 1, meeting.Body(shares))).Press("f5", "Roof", "f5")
}

// cardVotes opens the field that divides the votes of the first card in a poll.
func cardVotes(t *testing.T, l lang.Lang) *story.Story {
	return typeLines(weightedResult(t, l), text.MethodName(meeting.Poll, true)[l]).Choose(text.PollSplit)
}

// proposalDate opens the date of a cluster's proposal for awards, which is always in Vietnamese.
func proposalDate(t *testing.T, l lang.Lang) *story.Story {
	return story.OpenIn(t, l, story.Created(13)).Choose(text.InfoName).Answer(text.ProposalDate, "")
}

// noticeDate opens the date of a staff meeting's notice of conclusions, which is always in Vietnamese.
func noticeDate(t *testing.T, l lang.Lang) *story.Story {
	h := storytest.PasteAgenda(t, lang.Vietnamese, "giao-ban", "1. Báo cáo", "2. Kết luận").Begin(1, 2)
	s := h.Open().Press("Giao Tổ Toán nộp báo cáo.", "ctrl+k", "esc")
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.Closed{Draft: true})
	s.Backend.ExtraDocuments = []string{"conclusions"}
	s.Restart(func(o *tui.Options) { o.Lang = l })
	return s.Press("f7", paper.Title("conclusions")[l], "enter").Answer(text.NoticeDate, "")
}

// deadlineInApril opens the deadline of a new action, a few days after 31 March.
func deadlineInApril(t *testing.T, l lang.Lang) *story.Story {
	s := inLanguage(t, l, story.WithSetup(story.Created(5), func(s *meeting.Setup) {
		s.Info.Start = story.StartTime.AddDate(0, 4, -10)
	}))
	s.Advance(s.M().Info.Start.Sub(s.Now()))
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.ItemBegun{Item: story.ItemID(1)})
	s.Restart(func(o *tui.Options) { o.Lang = l })
	return s.Choose(text.ActionAdd).Press("Report").Answer(text.ActionDue, "")
}

func hintedFields() []hintedField {
	motion := votesField(append(story.Begun(13, 13), storytest.RoofMotion(meeting.ShowOfHands, false))...)
	majority := func(t *testing.T, l lang.Lang) *story.Story {
		return motion(t, l).Press("9 4").Answer(text.MajorityLabel, "")
	}
	quickResult := func(t *testing.T, l lang.Lang) *story.Story {
		return inLanguage(t, l, storytest.AtReport()).Press("shift+f5", "Cup", "f5", "tab", "Zoe Tansy", "shift+tab")
	}
	shares := lang.Text{
		"quá nửa|từ 2/3 trở lên|>2/3|2/3", "more than half|2/3 (at least)|>2/3|2/3",
	}

	return []hintedField{
		{"result", motion, lang.Text{"9 3 1|+|-|=|thông qua|thống nhất", "9 3 1|+|-|=|carried|lost|agreed"}},
		{"weighted result", weightedResult, lang.Same("600 300 100|* 970 58")},
		{"sole candidate", electionField(meeting.ShowOfHands), lang.Text{"9 3 1|100%|nhất trí|+|=", "9 3 1|unanimous|+|="}},
		{"rival", electionField(meeting.ShowOfHands, "2 10"), lang.Same("9 3")},
		{"unplanned award", quickResult, lang.Text{"100%|nhất trí|+|=", "unanimous|+|="}},
		{"totals", electionField(meeting.SecretTotals), lang.Same("9 3 1")},
		{
			"motion's totals",
			votesField(append(story.Begun(13, 13), storytest.RoofMotion(meeting.SecretTotals, false),
				meeting.PapersIssued{Round: storytest.RoofMotion("", false).ID, Issued: 13})...),
			lang.Same("9 3 1|9 3|* 2"),
		},
		{"to pass", majority, shares},
		{"to win", commandField(text.ElectionAdd, text.ThresholdLabel, "Cup"), shares},
		{"quorum", commandField(text.InfoName, text.NewQuorum), lang.Text{"1/5, ít nhất 10|> 1/2|5", "1/5, at least 10|> 1/2|5"}},
		{"start", commandField(text.InfoName, text.NewStart), lang.Text{"14:00 ngày 18/12/2020", "18 Dec 2020, 14:00"}},
		{"next date", commandField(text.NextDateName, text.NextDateLabel), lang.Text{"17/12/2021", "17 Dec 2021"}},
		{"notice's date", noticeDate, lang.Same("31/3/2020|31/3")},
		{"proposal's date", proposalDate, lang.Same("31/3/2020|31/3")},
		{"card's votes", cardVotes, lang.Same("70 30|0")},
		{"deadline", deadlineInApril, lang.Text{"31/3/2022|Quý I năm 2021", "31/3/2022"}},
	}
}

var figureOutsideKeyName = regexp.MustCompile(`(^|[^F])\d`)

// wantExamples fails the test unless the hints of the focused field have the examples, and no other figure.
func wantExamples(s *story.Story, examples []string) {
	s.T.Helper()
	_, field := openForm(s).Focused()
	hints := field.Hint + " " + field.ShortHint

	rest := hints
	for _, example := range examples {
		s.Assert(strings.Contains(hints, example), "the hint %q lacks %q", hints, example)
		rest = strings.ReplaceAll(rest, example, "")
	}
	s.Assert(!figureOutsideKeyName.MatchString(rest), "the table lacks an example of the hint %q", hints)
}

func TestHints_FieldsAcceptTheirExamples(t *testing.T) {
	t.Parallel()
	for _, field := range seeded.Sample(hintedFields()) {
		for _, l := range bothLanguages {
			examples := strings.Split(field.examples[l], "|")
			for _, example := range examples {
				t.Run(field.name+"/"+l.String()+"/"+example, func(t *testing.T) {
					s := field.open(t, l)
					wantExamples(s, examples)
					form := openForm(s)

					before := len(storytest.RecordText(s))
					s.Type(example)
					s.Press(dialog.DefaultKey)
					s.Assert(openForm(s) != form && !form.Failed(), "the example is refused")
					storytest.WantText(t, storytest.RecordText(s)[before:], "!minutes-edited")
				})
			}
		}
	}
}

func TestDeadline_NeedsYearIfItHasJustPassed(t *testing.T) {
	s := deadlineInApril(t, lang.English).Press("by 31/3", "f4")
	s.Want("Type the year too")

	actions := s.Press("end", "/2022", "f4").M().Actions
	s.Assert(len(actions) == 1 && actions[0].Due == "2022-03-31", "the deadline is not stored as a date")
}

func TestStart_HintShowsTimeThatWasUnderstood(t *testing.T) {
	commandField(text.InfoName, text.NewStart)(t, lang.English).Press("9 March at 7.30").Want("07:30")
}
