package command

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// inventedDetails matches a method or a count in a Vietnamese document.
var inventedDetails = regexp.MustCompile(
	`(?i)giơ tay|phiếu kín|biên bản kiểm phiếu|đồng ý:|số tán thành|tỷ lệ|thể lệ|\d%`)

// A result without figures is minuted in the secretary's word, with the support
// that she gave and nothing else.
func TestDocuments_MatchRandomStatedMotions(t *testing.T) {
	for seed := range int(story.Repeats(4, 200)) {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			w := newWitnessOf(t, 6, seed)
			w.Show(ui.AttendanceScreen).Press("ctrl+a")
			var unanimous, unopposed, seconded int
			for i := range 4 {
				word, assent, wasSeconded := w.random.IntN(7), w.random.IntN(3), w.random.IntN(2)
				want := meeting.OutcomesWithoutVoteCounts()[word]
				if want == meeting.WordLost {
					assent = 0
				}
				subject := "Báo cáo số " + strconv.Itoa(i+1)
				w.Press("f5", subject, "f5", want.Name()[lang.Vietnamese])
				w.Press("tab").Press(slices.Repeat([]string{"right"}, assent)...)
				w.Answer(text.SecondedLabel, "").Press(slices.Repeat([]string{"right"}, wasSeconded)...)
				w.Press("ctrl+s").Declare()
				unopposed, unanimous, seconded = unopposed+assent%2, unanimous+assent/2, seconded+wasSeconded
				verb := want.Name()[lang.Vietnamese]
				if want != meeting.WordAgreed || assent != 2 {
					w.wantInMinutes(verb + ": " + subject)
				}
				r := export.DataOf(w.M()).Rounds[i]
				w.Assert(r.Stated.Word == want && r.Method == "", "the JSON has %+v", r)
				w.Assert(w.M().Rounds[i].Carried() == (want != meeting.WordLost), "%s is not the outcome", want)
			}
			minutes := export.Text(paper.Minutes(w.M()))
			w.Assert(!inventedDetails.MatchString(minutes), "a method or a count is in:\n%s", minutes)
			for words, want := range map[string]int{
				"Hội nghị nhất trí": unanimous, "không có ý kiến phản đối": unopposed, "người tán thành": seconded,
			} {
				w.Assert(strings.Count(minutes, words) == want, "want %d of %q in:\n%s", want, words, minutes)
			}
			w.Assert(len(w.M().Decisions) == 4, "there are %d decisions", len(w.M().Decisions))
		})
	}
}

// The winners of a contested award reach every document under the secretary's verb,
// without any figures.
func TestDocuments_StatedWinnersWithOwnVerb(t *testing.T) {
	w := &witness{Story: story.Open(t, story.Nominated(6, 6, 3))}
	w.Show(ui.NominationsScreen)
	w.Find("ghi lời đề nghị")
	w.Press("ctrl+u", "đề nghị công nhận", "ctrl+s")
	w.Find(text.StateWinners.Label[lang.Vietnamese])
	w.Press("ctrl+a", "enter")
	w.WantText(text.ChecksTooMany, 2)
	w.Press("space", "enter", "down", "enter").Declare()
	m := w.M()
	w.Assert(len(m.Winners(m.Elections[0])) == 2 && len(paper.Counts(m)) == 0, "the result is %+v", m.Rounds)
	for _, d := range []paper.Document{paper.Minutes(m), paper.Proposal(m)[0], paper.Reading(m)[0]} {
		all := export.Text(d)
		w.Assert(strings.Contains(strings.ToLower(all), "đề nghị công nhận"), "the verb is missing from:\n%s", all)
		w.Assert(!strings.Contains(all, "tặng") && !inventedDetails.MatchString(all), "too much in:\n%s", all)
	}
	proposal := export.Text(paper.Proposal(m)[0])
	w.Assert(strings.Contains(proposal, "1. Công nhận "), "the proposal repeats its request:\n%s", proposal)
	list := export.Text(paper.KindNamed("list").Build(m)[0])
	w.Assert(strings.Contains(list, "Kết quả") && strings.Contains(list, "Thống nhất"), "the list is:\n%s", list)
	w.Assert(!inventedDetails.MatchString(list), "the list has figures:\n%s", list)
	picture, _ := w.App.RoomPicture()
	w.Assert(strings.Contains(fmt.Sprint(picture), "Đề nghị công nhận"), "the slide is %+v", picture)
	verified, err := archive.Verify(story.MeetingID, w.Backend.Records[story.MeetingID])
	w.Assert(err == nil && verified.Results == 1 && len(verified.Doubts) == 0, "verify gives %v", err)
	ids := 0
	next, err := fixture.NextMeeting(m, func() meeting.ID { ids++; return meeting.ID("x" + strconv.Itoa(ids)) })
	w.Assert(err == nil && slices.ContainsFunc(next, func(b meeting.Body) bool {
		chosen, _ := b.(meeting.VerbChosen)
		return chosen.Verb == "đề nghị công nhận"
	}), "the next meeting lacks the verb: %v", err)
	w.Press("ctrl+z")
	w.Assert(len(w.M().Rounds) == 0 && len(w.M().Decisions) == 0, "the result was not undone")
}

func TestAgreed_TakesFourKeysAfterItsWording(t *testing.T) {
	for name, start := range map[string][]string{
		"vote screen":    {story.Show(ui.VoteScreen)},
		"minutes editor": {story.Show(ui.AgendaScreen), "space", "Thảo luận."},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWitnessOf(t, 6, 0)
			w.Show(ui.AttendanceScreen).Press("ctrl+a")
			w.Press(start...)
			w.Press("f5", "Mua máy tính")
			w.Press("f5", "=", "enter").Declare()
			w.wantInMinutes("Hội nghị thống nhất: Mua máy tính.")
			w.Press("f5", "Mua bàn ghế")
			w.Press("f5", "=", "enter").Declare()
			w.wantInMinutes("Hội nghị thống nhất: Mua bàn ghế.")
			if name == "minutes editor" {
				w.Press("Hết ý kiến.", "esc")
				w.wantInMinutes("Hội nghị thống nhất: Mua bàn ghế.\nHết ý kiến.")
			}
		})
	}
}

func TestMotionForm_ProposesLastMethodButNoSpecialMajority(t *testing.T) {
	w := newWitnessOf(t, 6, 0)
	w.Show(ui.AttendanceScreen).Press("ctrl+a", "f5", "Sửa quy chế", "f5", "right").Answer(text.MajorityLabel, "3/5").
		Press("ctrl+s")
	w.Press("f5", "Mua máy tính").StartPlannedVote()
	first, second := w.M().Rounds[0], w.M().Rounds[1]
	w.Assert(first.Method == meeting.RollCallVote && first.Rule.Threshold.Den == 5, "the first motion is %+v", first)
	w.Assert(second.Method == first.Method && second.Rule.Threshold.Den == 2, "the second motion is %+v", second)
}

func TestDocuments_MotionBySecretBallot(t *testing.T) {
	for _, method := range []meeting.Method{meeting.SecretTotals, meeting.SecretPapers} {
		t.Run(string(method), func(t *testing.T) {
			w := &witness{Story: story.Open(t, story.Nominated(4, 4, 1))}
			w.Press("f5", "Mua máy tính", "f5", text.Methods[method][lang.Vietnamese], "ctrl+s", "4", "ctrl+s")
			w.Assert(len(w.M().Rounds) == 1 && w.M().Rounds[0].Method == method, "the method is not %s", method)
			ballots := paper.Ballots(w.M())
			w.Assert(strings.Contains(export.Text(ballots[len(ballots)-1]), "Mua máy tính"), "there is no ballot paper")
			if method == meeting.SecretPapers {
				w.EnterPapers("1", "1", "1", "1-")
			} else {
				w.Press("enter", "3 1", "ctrl+s")
			}
			w.Declare()
			w.wantInMinutes("bỏ phiếu kín", "Mua máy tính", "Đồng ý: 03; không đồng ý: 01")
			w.Assert(len(paper.Counts(w.M())) == 1, "there is no tellers' report")
			report := export.Text(paper.Counts(w.M())[0])
			w.Assert(strings.Contains(report, "Mua máy tính"), "the tellers report:\n%s", report)
		})
	}
}
