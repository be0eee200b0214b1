package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// underHeading returns an annual meeting of twelve, whose running item has the given heading.
func underHeading(t *testing.T, heading string) *story.Story {
	t.Helper()
	return storytest.PasteAgenda(t, lang.English, "annual", "1. "+heading, "2. Kites").Begin(1).Open()
}

func TestPlannedMotion_KeepsEndingOfHeading(t *testing.T) {
	s := underHeading(t, "Approval of Overtime - Hana Frost")
	perform(s, "f4 {+} enter")
	r := s.Declare().M().Rounds[0]
	s.Assert(r.Subject == "That Overtime - Hana Frost be approved" && r.Carried(), "the motion is %+v", r)
}

func TestPlannedMotion_TakesMoversBeforeResult(t *testing.T) {
	s := underHeading(t, "To approve the new fee")
	perform(s, "f4 {cleo} enter {Dev Marsh} enter {7 5} enter")
	r := s.Declare().M().Rounds[0]
	s.Assert(r.Mover == "Cleo Vane" && r.Seconder == "Dev Marsh" && r.Carried(), "the motion is %+v", r)

	s = underHeading(t, "To approve the new fee")
	perform(s, "f4 {Cleo doubts the cost.} enter {Gus} f4 f4")
	r = s.M().Rounds[0]
	s.Assert(r.Mover == "Gus Pike" && r.State == meeting.Open, "the motion is %+v", r)
	s.Assert(s.ItemText(0) == "Cleo doubts the cost.", "the text is %q", s.ItemText(0))
}

func TestMotionForm_OffersWordsOfAgenda(t *testing.T) {
	h := storytest.PasteAgenda(t, lang.Vietnamese, "hop-chung", "1. Biểu quyết miễn nhiệm Phó Chủ tịch", "2. Kites")
	s := h.Begin(1).Open().Press("f5").Press("right", "f4")
	s.Assert(s.M().Rounds[0].Subject == "Miễn nhiệm Phó Chủ tịch", "the motion is %q", s.M().Rounds[0].Subject)

	h = storytest.PasteAgenda(t, lang.English, "annual", "1. Subscriptions", "2. Kites")
	s = h.Write(1, "It is proposed that it be £12.").Begin(1).Open().Press("f5")
	s.Want("→ That it be £12.")
	s.Press("right", "f4", "f5").WantNot("→ That it be")
}

func TestMotionForm_OffersNoParagraphOfTheMinutes(t *testing.T) {
	s := underHeading(t, "Approval of the budget")
	s.Press("Cleo proposed that the reserves be looked at in June.", "enter", "f5", "right", " as circulated", "f4")
	subject := s.M().Rounds[0].Subject
	s.Assert(subject == "That the budget be approved as circulated", "the motion is %q", subject)
}

func TestMotionForm_BecomesAmendmentDuringDebate(t *testing.T) {
	s := inClub(t, moveMotion+"f4 {Eva asks about the roof.} enter f5")
	s.Want("amendment to the open motion")
	perform(s, "{Add a porch} enter {cleo} enter ctrl+e f4")
	m := s.M()
	r := m.Rounds[1]
	s.Assert(r.Amends == m.Rounds[0].ID && r.Subject == "Add a porch" && r.Mover == "Cleo Vane", "it is %+v", r)
	s.Press("f5").WantNot("amendment to the open motion")
}

func TestResult_FindsCommonAnswers(t *testing.T) {
	for script, want := range map[string]string{
		"f6 {no} enter enter":             "No seconder.",
		"{no} enter down enter":           "No seconder.",
		"{not seconded} enter down enter": "Not seconded.",
		"f6 {los} enter enter":            "Lost.",
		"f6 {voice} enter enter":          "Carried on a voice vote.",
		"{voice} enter down down enter":   "Lost on a voice vote.",
	} {
		wantInMinutes(inClub(t, "f5 {That a shed be built} f5 "+script).Declare(), want)
	}
}

func TestCount_MinutesAbstentionByName(t *testing.T) {
	s := inClub(t, moveMotion+"f4 f4 {12 7 1} f2 {abstention} enter {eva} f4 f4").Declare()
	wantInMinutes(s, "Eva Thorn asked that their abstention be recorded.", "12 for")
}

func TestShare_IsNotAskedAfterItWasRetyped(t *testing.T) {
	const heading = "Bylaws (two-thirds vote required)"
	for _, opening := range []string{"f5 {Strings} f5", "f5 {Strings} f4 f4"} {
		s := underHeading(t, heading)
		perform(s, opening+" {7 5}")
		r := s.Answer(text.MajorityLabel, "2/3").Press("f4", "enter").M().Rounds[0]
		s.Assert(r.State == meeting.Declared && !r.Carried(), "the motion is %+v", r)

		s = underHeading(t, heading)
		perform(s, opening+" {7 5} tab enter enter f4")
		s.Want("Which majority applies?")
	}
}

func TestShare_QuestionNamesTotalAsMinutesDo(t *testing.T) {
	h := storytest.PasteAgenda(t, lang.English, "annual", "1. Bylaws (two-thirds of members present)", "2. Kites")
	s := h.Record(meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(1)}, Status: meeting.Absent}).Begin(1).Open()
	perform(s, "f2 {proxy} enter {alma} enter {boris} f4")
	moveAndCount(s, "Strings", "7 5").Want("Which majority applies?", "members present in person")
}

func TestResult_ProposesUsualMethodAfterRecordedVote(t *testing.T) {
	for _, first := range []string{"{7 5} f4", "{+} enter"} {
		s := underHeading(t, "Hall")
		perform(s, "f5 {Paint it} f5 "+first)
		perform(s.Declare(), "f5 {Sell it} f5 {recorded vote} enter {*} enter")
		perform(s.Declare(), "f5 {Buy a tent} f5")
		s.Assert(s.M().Rounds[1].MethodForRepeatVote() == meeting.RollCallVote, "there was no roll call")
		s.WantNot("F4 starts the vote")
	}
}

func TestStartForm_TakesTotalOnceForAllElections(t *testing.T) {
	h := storytest.PasteAgenda(t, lang.Vietnamese, "dai-hoi", "1. Bầu Ban Chấp hành", "2. Bầu Ban Kiểm tra")
	h.Record(meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(10)}, Status: meeting.Absent})
	h.Record(meeting.OfficerAdded{
		ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Cao Thị Vải"},
	})
	s := h.Begin(1).Nominate(1).Open().Press("f4")
	m := s.Answer(text.BaseLabel, "present").Press("f4").M()
	for _, rule := range []tally.Rule{m.Rounds[0].Rule, m.Elections[1].Rule.Rule, m.LikelyMotionRule().Rule} {
		s.Assert(rule.Base == tally.Present, "the rule is %+v", rule)
	}
}
