package procedure_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/tally"
	"thuky/tui/internal/ledger/revise"
	minutesscreen "thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

var nineToThree = tally.Totals{Returned: 12, Valid: 12, Names: []tally.Votes{{Agree: 9, Disagree: 3}}}

// withPaymentCarried returns a meeting whose first item has carried a motion by 9 votes to 3.
func withPaymentCarried(t *testing.T, l lang.Lang) *storytest.Sitting {
	t.Helper()
	h := storytest.ElectionAgenda(t, l).Begin(1)
	question := lang.Text{"Chi 500 nghìn đồng", "That 500 pounds be paid"}[l]
	h.Record(meeting.RoundOpened{ID: "pay", Question: question, Rule: new(meeting.MotionRule())},
		meeting.TotalsEntered{Round: "pay", Totals: nineToThree}).Declare("pay")
	return h
}

// reviseEntry records a correction in which change has edited the first entry of type B that it accepts.
func reviseEntry[B meeting.Body](h *storytest.Sitting, change func(*B) bool) {
	h.T.Helper()
	draft := revise.New(h.M, "")
	for i, e := range draft.Entries {
		if b, ok := e.Body.(B); ok && change(&b) {
			draft.Entries[i].Body = b
			break
		}
	}
	saveDraft(h, draft)
}

func saveDraft(h *storytest.Sitting, draft *revise.Draft) {
	h.T.Helper()
	revised, err := draft.Build()
	if err != nil {
		h.T.Fatal(err)
	}
	revised.Reason = "Misheard"
	h.Record(revised)
}

func correctMajority(h *storytest.Sitting, threshold tally.Fraction) {
	h.T.Helper()
	reviseEntry(h, func(b *meeting.RoundOpened) bool {
		b.Rule = new(*b.Rule)
		b.Rule.Threshold = threshold
		return true
	})
}

func TestCorrectedAmount_IsDisclosedEverywhereButConciseMinutes(t *testing.T) {
	t.Parallel()
	s := withPaymentCarried(t, lang.English).Record(meeting.Closed{Draft: true}).Open()
	s.Show(ui.VoteScreen).Press("ctrl+f", "pounds", "enter").Choose(text.CorrectThis)
	s.WantNoEvents(func() { s.Press("wording", "enter", "That 650 pounds be paid", "f4") })
	s.Want("Was: That 500 pounds be paid", "Now: That 650 pounds be paid")

	s.Press("enter")
	storytest.WantText(t, storytest.PlainText(paper.Minutes(s.M())), "That 650 pounds be paid", "!500", "!corrected")
	s.Press("f8").Want("Declared: That 500 pounds be paid", "In the minutes: That 650 pounds be paid")

	m := s.Press("ctrl+y").M()
	s.Assert(!m.Signing.IsZero(), "the minutes are not signed")
	storytest.WantText(t, storytest.PlainText(paper.Minutes(m)), "650", "!corrected")
	storytest.WantText(t, storytest.PlainText(paper.KindNamed("full-record").Build(m)[0]),
		"The corrected part is “650”.")
	storytest.WantText(t, fmt.Sprint(m.Alterations()), "That 500 pounds be paid")
}

func TestCorrectedRuleAndBase_AreListedBeforeSigning(t *testing.T) {
	t.Parallel()
	h := withPaymentCarried(t, lang.English)
	correctMajority(h, tally.Fraction{Num: 2, Den: 3})
	h.Record(meeting.Closed{Draft: true}).Open().Press("f8").WantWrapped("The earlier rule was: more than half")

	h = withPaymentCarried(t, lang.English)
	reviseEntry(h, func(b *meeting.RoundOpened) bool {
		b.Rule = new(*b.Rule)
		b.Rule.Base = tally.Members
		return true
	})
	h.Record(meeting.Closed{Draft: true}).Open().Press("f8").WantWrapped("members present")
}

func TestCorrectedAwardName_LeavesNoNoteToDelete(t *testing.T) {
	t.Parallel()
	h := storytest.ElectionAgenda(t, lang.Vietnamese).Begin(1, 2).Nominate(1)
	h.Elect(1)

	s := h.Open().Press("space", "ctrl+f", "Thủ quỹ", "tab", "Thủ quỹ của Hội", "ctrl+a")
	s.WantNot("lúc đầu")
	m := s.Press("f4").M()
	storytest.WantText(t, storytest.PlainText(paper.Minutes(m)), "trúng cử Thủ quỹ của Hội", "!lúc đầu được ghi")
	storytest.WantText(t, storytest.PlainText(paper.KindNamed("full-record").Build(m)[0]), "lúc đầu được ghi")
}

// A voteCorrection makes a random correction of one kind, and reports whether it changes the counts,
// the outcome or the winners.
type voteCorrection func(*storytest.Sitting, *rand.Rand) (changesResult bool)

var voteCorrections = map[string]voteCorrection{
	"words": func(h *storytest.Sitting, random *rand.Rand) bool {
		was := h.M.Round("pay").Subject
		correction := meeting.TextCorrection{Was: was, Now: fmt.Sprint(was, " ", random.IntN(99))}
		h.Record(meeting.MotionCorrected{Round: "pay", Texts: []meeting.TextCorrection{correction}})
		return false
	},
	"majority": func(h *storytest.Sitting, random *rand.Rand) bool {
		twelfths := 7 + random.Int64N(5)
		correctMajority(h, tally.Fraction{Num: twelfths, Den: 12})
		return !h.M.Round("pay").Carried()
	},
	"hands": func(h *storytest.Sitting, random *rand.Rand) bool {
		reviseEntry(h, func(b *meeting.TotalsEntered) bool {
			agree := random.IntN(9)
			b.Totals.Names = []tally.Votes{{Agree: agree, Disagree: 12 - agree}}
			return true
		})
		return true
	},
	"ballot paper": func(h *storytest.Sitting, _ *rand.Rand) bool {
		reviseEntry(h, func(b *meeting.PaperSealed) bool {
			b.Marks = tally.Marks{tally.Disagree, tally.Agree}
			return true
		})
		return true
	},
	"office": func(h *storytest.Sitting, random *rand.Rand) bool {
		election := h.Election(1).NewElection
		election.Name = fmt.Sprint(election.Name, " ", 2020+random.IntN(9))
		draft := revise.New(h.M, "")
		draft.GoToDetailsOf(election.ID)
		past, err := draft.Past()
		if err == nil {
			_, err = draft.Enter(past, meeting.ElectionChanged{NewElection: election})
		}
		if err != nil {
			h.T.Fatal(err)
		}
		saveDraft(h, draft)
		return false
	},
	"winner's name": func(h *storytest.Sitting, _ *rand.Rand) bool {
		reviseEntry(h, func(b *meeting.Created) bool {
			b.Units = slices.Clone(b.Units)
			b.Units[0].Name = "Zed Other"
			return true
		})
		return true
	},
}

func TestCorrection_IsNotedInConciseMinutesOnlyIfResultChanges(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		held := withPaymentCarried(t, l).Begin(2).Nominate(1)
		held.Elect(1)
		for kind, correct := range voteCorrections {
			for seed := range story.Repeats(11, 50) {
				h, random := held.Copy(), rand.New(rand.NewPCG(seed, 2))
				if random.IntN(2) == 0 {
					h.Record(meeting.Closed{Draft: true})
				}

				changesResult := correct(h, random)
				concise, full := paper.Minutes(h.M), paper.KindNamed("full-record").Build(h.M)[0]
				if hasNote(concise) != changesResult || !hasNote(full) {
					t.Fatalf("%s, seed %d: the documents are\n%s\n%s", kind, seed,
						storytest.PlainText(concise), storytest.PlainText(full))
				}
			}
		}
	})
}

var notePattern = regexp.MustCompile(`was corrected|first recorded as|đã được (sửa|đính chính)|lúc đầu được ghi`)

func hasNote(d paper.Document) bool { return notePattern.MatchString(storytest.PlainText(d)) }

func TestSignedMinutes_AreExportedAloneWithoutComparison(t *testing.T) {
	t.Parallel()
	h := withPaymentCarried(t, lang.English)
	_, passage := minutes.FindEntry(paper.MinutesSections(h.M), meeting.VoteKey("pay"))
	own := meeting.EntryWording{Lines: []string{"The payment was refused."}, Was: passage.GeneratedLines}
	h.Record(meeting.MinutesEdited{Entries: []meeting.EntryEdit{{Key: passage.Key, EntryWording: own}}})
	isCompared := func(documents []string, formats ...string) bool {
		return minutesscreen.EditedResults(lang.English, h.M,
			minutesscreen.DocumentsToCompare(h.M, documents, formats)) != nil
	}
	alone := []string{"minutes"}

	s := h.Record(meeting.Closed{Draft: true}).Open()
	s.Assert(isCompared(alone, "pdf"), "unsigned minutes are not compared")
	s.Press("f8").WantWrapped("You wrote: The payment was refused.")

	s = h.Record(paper.Sign(h.M)...).Open().Press("f7", "minutes", "enter")
	s.Assert(len(s.Backend.Exported) > 0 && !isCompared(alone, "pdf"), "the signed minutes are compared again")
	s.Assert(isCompared([]string{"minutes", "extract"}, "pdf"), "an extract is not compared")
	s.Assert(isCompared(alone, "json") && isCompared(nil, "pdf"), "the data or the usual set is not compared")

	correction := meeting.FormalCorrection{Text: "The sum was 650.", Reason: "Misheard", By: "Kit Moss"}
	h.Record(meeting.FormallyCorrected{FormalCorrection: correction})
	s.Assert(isCompared(alone, "pdf"), "corrected minutes are not compared")
}
