package typing_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// The seeds of the cases with concise minutes.
const vietnameseCase, englishCase, confidentialCase = 0, 1, 3

func TestEditedMotion_ReachesListOfDecisionsWithoutItsNote(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, englishCase)
	c.retype("500", "650")
	c.edit("corrected after the vote").Press("ctrl+a", "delete", "esc")
	wantPrinted(t, c.Story, 0, "corrected after the vote", "500", recordNowSays[lang.English])
	c.Assert(minutes.EditedResults(c.lang, c.M(), minutes.AllDocuments()) == nil, "the documents seem to differ")

	c.record(meeting.Closed{Draft: true})
	c.Press("esc", "f8").Want("Declared: That 500", "In the minutes: That 650")
	m := c.Press("ctrl+y").M()
	storytest.WantDocument(t, paper.Conclusions(m), "650 pounds")
	storytest.WantDocument(t, paper.UnabridgedMinutes(m), "corrected after the vote")
}

func TestEditedMotion_KeepsOtherChangesAsRewording(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, englishCase)
	before := everyDocument(t, c.M())
	c.edit("500").Press("backspace", "5", "home", "right", "x", "esc")

	e := entryOf(c.M(), "vote/m")
	c.Assert(strings.Contains(c.M().Round("m").Subject, "505") && e.IsEditedResult(), "the passage is %q", e.Lines)
	c.Assert(e.Warning == paper.NoWarning, "the passage has the warning %d", e.Warning)
	wantPrinted(t, c.Story, 1, "505 pounds")
	storytest.WantDocument(t, paper.UnabridgedMinutes(c.M()), "corrected after the vote")
	c.Press("ctrl+z")
	c.wantDocuments(before)
}

func TestEditedMotion_WaitsUntilCursorLeaves(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, englishCase)
	c.WantNoEvents(func() {
		c.edit("500").Press("ctrl+w").Advance(2 * time.Minute)
		c.Type("650")
	})

	key := story.MeetingID + "/" + ui.MinutesDraftKey
	draft := c.Backend.Drafts[key]
	c.Press("esc")
	c.Backend.Drafts[key] = draft // as after a crash before it was deleted
	c.WantNoEvents(func() { c.record() })
	wantPrinted(t, c.Story, 1, "650 pounds")
}

func TestEditedMotion_CarriesOverOnlyChangedWords(t *testing.T) {
	t.Parallel()
	for _, x := range seeded.Sample([]struct{ motion, old, with, want string }{
		{"Mua: (a) 17 bàn; (b) 19 ghế", "19 ghế", "21 tủ", "Mua: (a) 17 bàn; (b) 21 tủ"},
		{"Mua:\n- 17 bàn\n- 19 ghế", "19 ghế", "21 ghế", "Mua:\n- 17 bàn\n- 21 ghế"},
		{"Mua **17** bàn gỗ.", "bàn gỗ", "bàn sắt", "Mua **17** bàn sắt."},
		{"Thông qua quy chế mới", "thông qua quy", "bác bỏ quy", "Thông qua quy chế mới"},
	}) {
		c := newEditingCase(t, vietnameseCase)
		c.record(carriedMotion("n", x.motion)...)
		c.retype(x.old, x.with)
		c.Assert(c.M().Round("n").Subject == x.want, "%q became %q", x.motion, c.M().Round("n").Subject)
	}
}

func TestOutdatedEdit_IsFollowedUntilEditedAndConfirmed(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, englishCase)
	c.edit("Zeta").Press(" at once", "esc")
	c.record(meeting.RoundVoided{Round: "m", Reason: "Misheard"})
	wantPrinted(t, c.Story, 1, "at once", "The record now says:", "isheard")

	c.edit("record now").WantNoEvents(func() { c.Press("backspace", "esc") })
	c.retype("500", "650")
	c.Assert(c.M().Round("m").Subject == roofMotion[c.lang], "an outdated passage corrected the motion")
	wantPrinted(t, c.Story, 1, "The record now says:")
	c.edit("650").Press("ctrl+e", "keep", "enter")
	wantPrinted(t, c.Story, 0, "The record now says:")
}

func TestExtract_QuotesMinutesAsTheyPrint(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, englishCase)
	c.edit("Club were").Press(" duly")
	c.edit("Zeta").Press("ctrl+a", "ctrl+a", "delete", "esc")
	storytest.WantOnceInDocument(t, paper.Extracts(c.M()), "were duly chosen")
}

// An earlier release signed and exported these minutes. They have an edit that hides a voiding, and
// an extract of a deleted result.
func TestSignedMinutes_KeepTextOfEarlierRelease(t *testing.T) {
	t.Parallel()
	s := openClosedMeeting(t, "signed-with-edits", lang.English)
	var got strings.Builder
	for _, d := range append([]paper.Document{paper.Minutes(s.M())}, paper.Extracts(s.M())...) {
		s.Assert(export.Markdown(&got, d) == nil, "%s was not written", d.File)
	}

	want, err := os.ReadFile("testdata/signed-with-edits.md")
	s.Assert(err == nil && got.String() == string(want), "got (%v)\n%s", err, &got)
}

func TestSelectAll_TakesParagraphOrTableBeforeEntry(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, vietnameseCase)
	excused := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(6)}, Status: meeting.Excused}
	c.Backend.Record(t, story.MeetingID, c.Clock, excused)
	c.Restart()
	c.edit("Có mặt").Press("ctrl+a", "delete", "esc")
	wantPrinted(t, c.Story, 0, "Có mặt")
	wantPrinted(t, c.Story, 1, story.MemberNames[5])

	c.edit("83,33").Press("ctrl+a", "delete", "esc")
	left := entryOf(c.M(), "vote/r1").Lines
	c.Assert(left != nil && !strings.Contains(fmt.Sprint(left), "|"), "the result is %q", left)
}

func TestExport_ReportsEditThatQuotesSecret(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, englishCase)
	sub := meeting.NewItem{ID: "sub", Name: "Caretaker", Part: meeting.Other}
	c.record(meeting.ItemInserted{NewItem: sub, Before: story.ItemID(4)})
	outline := c.M().CurrentOutlinePayload()
	outline.Items[3].Level = 2
	c.record(outline, meeting.ConfidentialitySet{Item: story.ItemID(3), Confidential: true},
		meeting.Closed{Draft: true})

	c.retype("not reached", "held over")
	wantPrinted(t, c.Story, 0, "Caretaker", "held over")
	c.Press("f7", "to sign", "enter").WantWrapped(text.EditDroppedAsSecret[c.lang])
}

func TestHandover_ComparesSignedEditsAndFormalCorrections(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, englishCase)
	c.edit("Zeta").Press(" at once", "esc")
	c.record(meeting.Closed{Draft: true})
	c.record(paper.Sign(c.M())...)
	c.record(meeting.Amended{Amendment: meeting.Amendment{Text: "The sum was 650", Reason: "Typo", By: "Ida Quill"}})

	c.Resize(100, 40)
	c.Press("f8").Want("at once", "Action list, Decisions and actions", "You wrote: The sum was 650")
	c.Press("enter").Want(text.HandedOver[c.lang])
}

func TestEditedResults_IgnoreOnlyCaseAndPunctuation(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, vietnameseCase)
	c.record(meeting.EditToListDecisions())
	for _, key := range []meeting.EntryKey{"vote/m", meeting.DecisionsListingKey} {
		e := meeting.EntryEdit{Key: key}
		e.Was = entryOf(c.M(), key).GeneratedLines
		for with, differs := range map[string]bool{"500, TRIỆU": false, "500 triều": true, "5,00 triệu": true} {
			e.Lines = strings.Split(strings.Replace(strings.Join(e.Was, "\n"), "500 triệu", with, 1), "\n")
			m := c.with(meeting.MinutesEdited{Entries: []meeting.EntryEdit{e}})
			c.Assert((minutes.EditedResults(c.lang, m, []string{"news"}) != nil) == differs, "%s with %q", key, with)
		}
	}
}

func TestReplaceAll_SplitsNoNumberButCrossesBold(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, englishCase)
	c.record(storytest.TypedText(story.ItemID(3), "Bids: 1,500, 500.25, 2 500 and **500** pounds."))
	k := reviser{s: c.edit("Bids")}
	k.replaceAll("500", "550")
	c.Press("ctrl+f", "and 550", "tab", "or 550", "enter", "esc", "esc")
	c.Assert(c.ItemText(2) == "Bids: 1,500, 500.25, 2 500 or **550** pounds.", "the text is %q", c.ItemText(2))
	storytest.WantDocument(t, paper.Conclusions(c.M()), "550 pounds")
}

func TestReplaceAll_MakesNoTermOfRespeltName(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, vietnameseCase)
	c.record(meeting.GuestChanged{Guest: meeting.Guest{ID: "g1", Person: meeting.Person{Name: "Hà Thị Thư"}}},
		meeting.GuestChanged{Guest: meeting.Guest{ID: "g2", Person: meeting.Person{Name: "Tổ văn thư"}}})
	c.edit("Zeta").Press("ctrl+f", "Thư", "tab", "Thu", "ctrl+a").Resize(100, 40)
	c.Want("[✓] Hà Thị [Thư → Thu]", "[ ] Tổ văn [thư → Thu]", "[ ] [Thư → Thu]", "[THƯ → THU] KÝ")

	c.Press("enter")
	wantPrinted(t, c.Story, 1, "Hà Thị Thu", "THƯ KÝ")
	c.Assert(c.M().HouseStyle.Terms == nil, "the name became a term")
}

func TestReplaceAll_ListsTermInEveryDocument(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, vietnameseCase)
	c.edit("Zeta").Press("ctrl+f", "Hội nghị", "tab", "Đại hội", "ctrl+a")

	seen := c.Screen()
	for range 12 {
		seen += c.Press("pgdown").Screen()
	}
	for _, want := range []string{"PgDn", "[Hội nghị → Đại hội] kết thúc", "Tin ngắn:"} {
		c.Assert(strings.Contains(seen, want), "the preview lacks %q", want)
	}
}

func TestTidying_CorrectsNoMotion(t *testing.T) {
	t.Parallel()
	const motion = "Lập tổ quỹ gồm Hà Thị Cúc và kế toán"
	c, guest := newEditingCase(t, vietnameseCase), meeting.Person{Honorific: "bà", Name: "Hà Thị Cúc"}
	c.record(append(carriedMotion("n", motion), meeting.GuestChanged{Guest: meeting.Guest{ID: "g1", Person: guest}})...)

	c.edit("Zeta").Choose(text.TidyName).Press("enter", "ctrl+z", "ctrl+y", "esc")
	wantPrinted(t, c.Story, 1, "gồm bà Hà Thị Cúc")
	c.Assert(c.M().Round("n").Subject == motion, "the motion is %q", c.M().Round("n").Subject)
}

func TestReplaceAll_ReachesOrganisationAwardsSpeechesAndActions(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, vietnameseCase)
	info := c.M().Info
	info.Cluster = "Cụm thi đua Ngành"
	c.record(c.M().ChangeInfo(info), meeting.DecisionMade{ID: "d", Text: "Lập quỹ Ngành"},
		meeting.SpeechQueued{NewSpeech: meeting.NewSpeech{ID: "s", Speaker: "Lê Thử", Topic: "Việc Ngành"}},
		meeting.SpeechBegun{Speech: "s"}, meeting.SpeechEnded{Speech: "s"},
		meeting.SpeechNoted{Speech: "s", Note: "Khen Ngành"},
		meeting.DirectiveGiven{NewDirective: meeting.NewDirective{ID: "a", Text: "Báo Ngành", Owner: "Ban Ngành"}},
		meeting.Closed{Draft: true})
	before := everyDocument(t, c.M())

	k := reviser{s: c.edit("Zeta")}
	k.replaceAll("Ngành", "Ngạnh")
	wantInNoDocument(t, c.M(), "Ngành")
	c.Press("ctrl+z")
	c.wantDocuments(before)
}

func TestReplaceAll_CountsGeneratedMatchesThatStay(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, englishCase)
	c.WantNoEvents(func() { c.edit("Zeta").Press("ctrl+f", "were chosen", "tab", "won", "ctrl+a") })
	c.WantMessage(text.ReplaceLeft.In(c.lang, 1))
}

func TestReplaceAll_HidesPreviewFromRoom(t *testing.T) {
	t.Parallel()
	for _, seed := range []uint64{englishCase, confidentialCase} {
		c := newEditingCase(t, seed)
		c.previewReplacement()
		f := c.App.Controls().Frame()
		f.HidesNotes = true
		mirrored, _ := c.App.Controls().Dialog().View(f)
		c.Assert(!strings.Contains(mirrored, "Zeta"), "a mirrored screen shows\n%s", mirrored)
		c.Press("f9").WantNot("Zeta Two")
	}
}

func TestReplaceAll_UndoesAndRedoesHeadingsAndDetails(t *testing.T) {
	t.Parallel()
	s := typePage(t, "Present: Ann Reed, Bo Lund", "# Reed beds", "Action: Ann Reed to cut them")
	s.Press("esc")
	s.Backend.Record(t, s.MeetingIDs()[0], s.Clock, carriedMotion("m", "To thank Ann Reed")...)
	restartOnPage(s)
	before := fmt.Sprint(everyDocument(t, storytest.LastMeeting(s)))

	k := reviser{s: s}
	k.replaceAll("Reed", "Reid")
	wantInNoDocument(t, storytest.LastMeeting(s), "Reed")
	s.Press("ctrl+z").Assert(fmt.Sprint(everyDocument(t, storytest.LastMeeting(s))) == before, "%s", wholePage(t, s))
	s.Press("ctrl+y")
	wantInNoDocument(t, storytest.LastMeeting(s), "Reed")

	s.Press("ctrl+f", "cut them", "esc", " back", "esc")
	restartOnPage(s)
	s.WantNoEvents(func() { s.Press("ctrl+z") })
	s.WantMessage(text.UndoTextChanged[lang.English])
}

func TestResolution_IsSecretarysOwnText(t *testing.T) {
	t.Parallel()
	const own = "NGHỊ QUYẾT\nĐại hội Chi bộ Mây\nĐại hội quyết nghị:\n1. Kết nạp 03 đảng viên.\n2. Giao Chi ủy làm./."
	for _, isPasted := range seeded.Sample([]bool{true, false}) {
		s := newEditingCase(t, vietnameseCase)
		info := s.M().Info
		info.Form.Called = "đại hội"
		s.record(append(carriedMotion("n", "Thông qua Nghị quyết Đại hội"), s.M().ChangeInfo(info),
			meeting.Closed{Draft: true})...)
		isToSign := func() bool { return slices.Contains(paper.SetToSign.Documents(s.M()), "resolution") }
		s.Assert(!isToSign(), "a composed resolution is to be signed")

		s.Backend.Reports = map[string]string{"nq.txt": own}
		s.Press("esc", "f7", "nghi quyet", "enter")
		if isPasted {
			s.Paste(own)
		} else {
			s.Press("nq.txt", "enter")
		}
		d := paper.Resolution(s.M())[0]
		s.Assert(isToSign() && !d.Draft && len(d.Signatures) > 0 && len(d.Body) == 3, "the resolution is %+v", d)
		storytest.WantInDocument(t, d, "NGHỊ QUYẾT", "Đại hội Chi bộ Mây", "Giao Chi ủy làm./.")

		s.Resize(100, 40)
		s.Press("esc", "f7", "nghi quyet", "enter").Want("Kết nạp 03 đảng viên", "Theo hồ sơ:")
	}
}

func TestComposedResolution_NeverSaysThatItWasAdopted(t *testing.T) {
	t.Parallel()
	forEditingCases(t, 8, func(c editingCase) {
		info := c.M().Info
		info.Form.Called = "đại hội"
		before := c.with(c.M().ChangeInfo(info), meeting.ItemBegun{Item: story.ItemID(5)})
		after := before.AsOf(before.Head().Seq)
		storytest.TryToRecord(after, carriedMotion("n", "Thông qua Nghị quyết Đại hội")...)

		was, now := fmt.Sprint(paper.Resolution(before.Public())), fmt.Sprint(paper.Resolution(after.Public()))
		c.Assert(after.Matter("n") == meeting.OwnResolution && was == now, "the vote changed\n%s\nto\n%s", was, now)
	})
}
