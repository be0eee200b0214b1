package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// openDraft closes the meeting of h, and starts the program on it.
func openDraft(h *storytest.Sitting) board {
	return board{h.Record(meeting.Closed{Draft: true}).Open(), h.M.Info.Locale.Lang()}
}

// reach puts the editor's cursor after the first match of words.
func (b board) reach(words string) board {
	b.T.Helper()
	if !b.App.Controls().IsInEditor() {
		b.GoTo(ui.MinutesScreen).Press("ctrl+n")
	}
	b.Press("ctrl+home", "ctrl+f").Paste(words)
	b.WantNot("not found")
	b.Press("esc")
	return b
}

// deleteParagraph deletes the first paragraph of the minutes that has words.
func (b board) deleteParagraph(words string) {
	b.T.Helper()
	b.reach(words).Press("ctrl+a", "delete", "esc")
}

// correctPayment corrects the figures of [withPaymentCarried], and accepts the preview.
func (b board) correctPayment(figures string) board {
	b.T.Helper()
	b.WantNoEvents(func() { b.reach("500").Press("ctrl+e", "the figures", "enter", figures, "f4") })
	b.Want("What will change")
	b.Press("enter")
	return b
}

// wantIn checks the named document as [storytest.WantText] does.
func (b board) wantIn(t *testing.T, document string, texts ...string) {
	t.Helper()
	storytest.WantText(t, textOf(b.M(), document), texts...)
}

func (b board) wantNothingCompared() {
	b.T.Helper()
	compared := minutes.EditedResults(lang.English, b.M(), minutes.AllDocuments())
	b.Assert(compared == nil, "the export compares %v", compared)
}

var (
	earlierFigures = lang.Text{"Số liệu trước khi sửa", "The earlier figures"}
	firstRecorded  = lang.Text{"lúc đầu được ghi là", "was first recorded as"}
)

func TestSlip_NeedsNoReasonAndIsDisclosedOutsideMinutes(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		b := openDraft(withPaymentCarried(t, l)).correctPayment("10 2 0")
		b.Want("Corrected.")
		b.Press("f3").Want("correction of earlier entries")
		b.Press("esc", "f8").WantWrapped(earlierFigures[l])

		b.Assert(!b.Press("ctrl+y").M().Signing.IsZero(), "the minutes are not signed")
		b.wantIn(t, "minutes", "!"+earlierFigures[l])
		b.wantIn(t, "full-record", earlierFigures[l])
	})
}

func TestSlip_IsNotedOnceItHasReason(t *testing.T) {
	t.Parallel()
	b := openDraft(withPaymentCarried(t, lang.English)).correctPayment("10 2 0")
	b.reach("500").Press("ctrl+e", "reason", "enter").Want("print this reason")
	b.Press("The hands were counted again", "enter")
	b.wantIn(t, "minutes", "Reason: The hands were counted again. The earlier figures")
}

func TestSlip_IsNotNotedBesideChangedOutcome(t *testing.T) {
	t.Parallel()
	b := openDraft(withPaymentCarried(t, lang.English)).correctPayment("10 2 0")
	b.WantNoEvents(func() { b.correctPayment("2 10 0").Want("Why did") })
	b.Press("Mistyped", "enter")

	b.deleteParagraph("no longer applies")
	b.wantIn(t, "minutes", "Reason: Mistyped", "no longer applies", "!outcome did not change")
}

func TestSecondDeclaration_IsNotedDespiteSameOutcome(t *testing.T) {
	t.Parallel()
	s := withPaymentCarried(t, lang.English).Open().Press("ctrl+z")
	recount := tally.Totals{Returned: 12, Valid: 12, Names: []tally.Votes{{Agree: 8, Disagree: 4}}}
	h := (&storytest.Sitting{T: t, M: s.M()}).Copy()
	h.Record(meeting.TotalsEntered{Round: "pay", Totals: recount}).Declare("pay")

	s.Assert(h.M.ResultChanges()[0].LacksReason(), "the second declaration needs no reason")
	storytest.WantText(t, conciseText(h.M), "declared again", "for 9, against 3")
}

// withAttendanceCorrected returns a meeting in which a correction has added a member to those present, and
// so to the base of a show of hands under the first item, and of a secret ballot under the second.
func withAttendanceCorrected(t *testing.T, l lang.Lang) *storytest.Sitting {
	t.Helper()
	h := storytest.ElectionAgenda(t, l)
	h.Record(meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(5)}, Status: meeting.Excused})
	totals := tally.Totals{Returned: 11, Valid: 11, Names: []tally.Votes{{Agree: 9, Disagree: 2}}}
	secret := meeting.MotionRule()
	secret.Method = meeting.SecretTotals
	h.Begin(1).Record(meeting.RoundOpened{ID: "wicks", Question: "Wicks", Rule: new(meeting.MotionRule())},
		meeting.TotalsEntered{Round: "wicks", Totals: totals}).Declare("wicks")
	h.Begin(2).Record(meeting.RoundOpened{ID: "oars", Question: "Oars", Rule: &secret},
		meeting.PapersIssued{Round: "oars", Issued: 11},
		meeting.TotalsEntered{Round: "oars", Totals: totals}).Declare("oars")

	draft := revise.New(h.M, "")
	draft.Entries = slices.DeleteFunc(draft.Entries, func(e meeting.Entry) bool {
		marked, _ := e.Body.(meeting.UnitsMarked)
		return marked.Status == meeting.Excused
	})
	if saveWithReasonIfNeeded(h, draft) || len(h.M.ResultChanges()) != 2 {
		t.Fatalf("the changes are %+v", h.M.ResultChanges())
	}
	return h
}

func TestCorrectedAttendance_IsNotedOnlyIfReasonIsAdded(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		h := withAttendanceCorrected(t, l)
		hide := meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true}
		for _, m := range []*meeting.Meeting{h.M, h.Copy().Record(hide).M} {
			if hasNote(paper.Minutes(m)) || !hasNote(paper.KindNamed("full-record").Build(m)[0]) {
				t.Errorf("only the full record should have a note:\n%s", textOf(m, "minutes", "full-record"))
			}
		}

		h.Record(meeting.ChangeExplained{Seq: h.M.Head().Seq, Reason: "Overlooked"})
		if printed := conciseText(h.M); strings.Count(printed, "Overlooked") != 2 {
			t.Errorf("both votes should have the reason:\n%s", printed)
		}
		storytest.WantText(t, textOf(h.Record(hide).M, "minutes", "full-record"), "!Overlooked")
	})
}

// strikePayment strikes the vote of [withPaymentCarried].
func (b board) strikePayment() {
	b.T.Helper()
	b.WantNoEvents(func() { b.reach("500").Press("ctrl+e", "strike this whole", "enter", "enter").Want("Why did") })
	b.Press("Never held", "enter")
}

func TestStruckVote_NoteCanBeDeletedWithItsHeading(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		struck, heading := lang.Text{"gạch bỏ", "struck from"}[l], lang.Text{"đính chính", "corrections"}[l]
		b := openDraft(withPaymentCarried(t, l)).correctPayment("10 2 0")
		b.strikePayment()
		b.wantIn(t, "minutes", struck, "Never held", "!"+earlierFigures[l], "!"+lang.Text{"công bố", "declared"}[l])

		b.deleteParagraph(struck)
		storytest.WantText(t, strings.ToLower(conciseText(b.M())), "!500", "!"+heading)
		b.wantIn(t, "full-record", struck, earlierFigures[l])
		b.Press("f8").WantWrapped(struck)

		b.Press("ctrl+y", "f6", "The loft was cold.", "tab", "Omitted", "tab", "Kit Moss", "f4")
		b.wantIn(t, "minutes", "The loft was cold", "!500")
		signed := strings.ToLower(strings.ReplaceAll(conciseText(b.M()), ":", ""))
		b.Assert(strings.Count(signed, heading+"\n") == 1, "the correction should have one heading:\n%s", signed)
	})
}

func TestStruckVote_RewordedNoteFollowsItsItemIntoSecrecy(t *testing.T) {
	t.Parallel()
	b := openDraft(withPaymentCarried(t, lang.English))
	b.strikePayment()
	b.reach("Never held").Type(" in Quorn")
	b.Press("esc")
	b.wantIn(t, "minutes", "Never held in Quorn")

	b.record(meeting.ConfidentialitySet{Item: b.item(0).ID, Confidential: true})
	storytest.WantText(t, textOf(b.M(), "minutes", "full-record"), "!500 pounds", "!Quorn")
	b.wantIn(t, paper.ConfidentialKind, "500 pounds", "The earlier figures")
}

// withTreasurer returns a meeting that has elected its first member.
func withTreasurer(t *testing.T, l lang.Lang) *storytest.Sitting {
	t.Helper()
	h := storytest.ElectionAgenda(t, l).Begin(1, 2).Nominate(1)
	h.Elect(1)
	return h
}

func TestRenamedWinner_HasOneSentenceThatCanBeDeleted(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		b := openDraft(withTreasurer(t, l))
		old := b.M().Units[0].Name
		b.replaceAll(old, "Zed Other")
		note := "“Zed Other” " + firstRecorded[l] + " “" + old + "”."
		b.wantIn(t, "minutes", note)
		want := strings.Replace(storytest.MinutesAsMarkdown(t, b.M()), note, "", 1)

		b.deleteParagraph(firstRecorded[l])
		wantSameText(t, storytest.Normalise(storytest.MinutesAsMarkdown(t, b.M())), storytest.Normalise(want))
		b.Assert(!hasNote(paper.Minutes(b.M())), "a note remains")
		b.wantNothingCompared()
		b.wantIn(t, "full-record", note)
		b.Press("f8").Want("Declared: " + old)
	})
}

// renameFirstMember starts to correct the first member's name through its form, as far as the preview.
func (b board) renameFirstMember(name string) {
	b.T.Helper()
	b.WantNoEvents(func() {
		b.GoTo(ui.AttendanceScreen).Press("home").Choose(text.CorrectThis).ChooseRow(text.WrongListedName[lang.English])
		b.Press("ctrl+a", name, "f4").Want("What will change")
	})
}

func TestRenamedWinner_IsNotedBelowEarlierRewording(t *testing.T) {
	t.Parallel()
	b := openDraft(withTreasurer(t, lang.English))
	b.reach("was elected").Type(" amid applause as")
	b.Press("esc")
	b.renameFirstMember("Zed Other")
	b.Press("enter")
	b.wantIn(t, "minutes", "amid applause", "“Zed Other” was first recorded as “Alma Reed”.")

	b.deleteParagraph("first recorded")
	b.wantIn(t, "minutes", "amid applause", "!first recorded")
	compared := minutes.EditedResults(lang.English, b.M(), minutes.AllDocuments())
	b.Assert(len(compared) == 1, "the export should compare only the rewording: %v", compared)
}

func TestRenamedWinner_OfConfidentialVoteKeepsNote(t *testing.T) {
	t.Parallel()
	h := withTreasurer(t, lang.English)
	b := openDraft(h.Record(meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true}))
	b.renameFirstMember("Zed Other")
	b.Press("enter").Want("Why did")
	b.Press("Mistyped", "enter")

	b.deleteParagraph("corrected after the vote")
	b.wantIn(t, paper.ConfidentialKind, "Mistyped", "“Zed Other” was corrected after the vote")
	b.wantIn(t, "minutes", "!corrected")
}

func TestOfficer_ReplacedAfterCloseRenamesNobody(t *testing.T) {
	t.Parallel()
	for chair, isUnlisted := range map[string]bool{"Tom Fern": true, "Zed Other": true, "Gus Pike": false} {
		b := openDraft(withTreasurer(t, lang.English))
		b.reach("Chair | Lou").Press("ctrl+e", "enter", chair, "f4")
		if strings.Contains(b.Screen(), "Ctrl+Y to keep") {
			b.Press("ctrl+y")
		}

		m := b.M()
		b.Assert(m.Officers[0].Person.Name == chair && m.Units[11].Name == "Lou Fern", "officers: %v", m.Officers)
		b.Assert(strings.Contains(b.Screen(), "“Lou Fern” is still on the list") == isUnlisted, "wrong message")
	}
}

func TestSignedMinutes_CtrlEOpensFormalCorrection(t *testing.T) {
	t.Parallel()
	b := openDraft(withPaymentCarried(t, lang.English))
	b.Press("f8", "ctrl+y", "ctrl+e", "The loft was cold.", "tab", "Omitted", "tab", "Kit Moss", "f4")
	b.Assert(len(b.M().FormalCorrections) == 1, "no correction was recorded")
}

func TestChairsScript_AsksNoGuestToVote(t *testing.T) {
	t.Parallel()
	s := storytest.OpenOfType(t, lang.Vietnamese, "chi-bo", "Âu Thị Liễu", "Kha Văn Tùng", "Lã Thị Sim")
	storytest.WantText(t, textOf(s.M()), "Ai tán thành xin giơ tay", "!Khách mời tán thành")
}
