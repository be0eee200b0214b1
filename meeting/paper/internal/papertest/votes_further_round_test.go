package papertest_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/tally"
)

func inLanguage(l meeting.Language) func(*meeting.Setup) {
	return func(s *meeting.Setup) { s.Info.Locale = meeting.LocaleAt(l, s.Info.Start) }
}

func TestTellersReport_ExplainsNewCandidateAndShowOfHands(t *testing.T) {
	for language, want := range map[meeting.Language][]string{
		meeting.Britain: {
			"Round 2", "Nominations were reopened, and Sở E joined the list.",
			"This round was by show of hands, without ballot papers.",
		},
		meeting.Vietnam: {
			"Lần 2", "Hội nghị mở lại danh sách, bổ sung: Sở E.", "Lần này biểu quyết giơ tay, không bỏ phiếu.",
		},
	} {
		for _, isConcise := range []bool{true, false} {
			h := papertest.MeetingWithTie(t, inLanguage(language))
			if isConcise {
				h.Concise()
			}
			h.At(9, 40, meeting.NominationsReopened{Election: "flag"},
				meeting.Nominated{Election: "flag", ID: "n-e", Unit: "e"},
				meeting.NominationsClosed{Election: "flag"})
			lost := tally.Votes{Disagree: 5}
			h.At(9, 45, meeting.RoundOpened{ID: "r2", Election: "flag"}.By(h.M, meeting.ShowOfHands),
				papertest.TotalsEvent("r2", lost, lost, lost, tally.Votes{Agree: 5})).Declare(9, 50, "r2", "")
			report := papertest.OnlyDocument(t, paper.Counts(h.M))
			papertest.WantInOrder(t, report, want...)
			for _, sentence := range want[1:] {
				if text := papertest.DumpDocument(report); strings.Count(text, sentence) != 1 {
					t.Errorf("want %q once in\n%s", sentence, text)
				}
			}
		}
	}
}

func TestMinutes_ConciseSayOnceThatCandidatesAreEarlierWinners(t *testing.T) {
	limited := lang.Text{"đã được chọn", "The candidates were those chosen for"}
	for _, language := range meeting.Languages() {
		for seats := 1; seats <= 2; seats++ { // there are two candidates
			h := papertest.MeetingReadyToVote(t, inLanguage(language), func(s *meeting.Setup) {
				second := s.Elections[0]
				second.ID, second.Name, second.From, second.Rule.Quota = "state", "Cờ Chính phủ", "flag", seats
				s.Elections = append(s.Elections, second)
			}).Concise()
			h.EnterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").Declare(9, 30, "r", "").
				At(9, 40, meeting.NominationsClosed{Election: "state"})
			h.At(9, 45, meeting.RoundOpened{ID: "s", Election: "state"}.By(h.M, meeting.ShowOfHands),
				papertest.TotalsEvent("s", tally.Votes{Agree: 5}, tally.Votes{Disagree: 5})).Declare(9, 50, "s", "")
			minutes := papertest.DumpDocument(paper.Minutes(h.M))
			if strings.Count(minutes, limited[language.Lang()]) != 1 {
				t.Errorf("%d seats: want %q once in\n%s", seats, limited[language.Lang()], minutes)
			}
		}
	}
}
