package typing_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/seeded"
	minutesscreen "thuky/tui/internal/screen/minutes"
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
	c.Assert(minutesscreen.EditedResults(c.lang, c.M(), minutesscreen.AllDocuments()) == nil,
		"the documents seem to differ")

	c.record(meeting.Closed{Draft: true})
	c.Press("esc", "f8").Want("Declared: That 500", "In the minutes: That 650")
	m := c.Press("ctrl+y").M()
	storytest.WantDocument(t, paper.KindNamed("conclusions").Build(m), "650 pounds")
	storytest.WantDocument(t, paper.KindNamed("full-record").Build(m), "corrected after the vote")
}

func TestEditedMotion_KeepsOtherChangesAsRewording(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, englishCase)
	before := everyDocument(t, c.M())
	c.edit("500").Press("backspace", "5", "home", "right", "x", "esc")

	e := entryOf(c.M(), "vote/m")
	c.Assert(strings.Contains(c.M().Round("m").Subject, "505") && isEditedResult(e), "the passage is %q", e.Lines)
	c.Assert(e.Warning == minutes.NoWarning, "the passage has the warning %d", e.Warning)
	wantPrinted(t, c.Story, 1, "505 pounds")
	storytest.WantDocument(t, paper.KindNamed("full-record").Build(c.M()), "corrected after the vote")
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
	storytest.WantOnceInDocument(t, paper.KindNamed("extract").Build(c.M()), "were duly chosen")
}

// An earlier release signed and exported these minutes. They have an edit that hides a voiding, and
// an extract of a deleted result.
func TestSignedMinutes_KeepTextOfEarlierRelease(t *testing.T) {
	t.Parallel()
	s := openClosedMeeting(t, "signed-with-edits", lang.English)
	var got strings.Builder
	for _, d := range append([]paper.Document{paper.Minutes(s.M())}, paper.KindNamed("extract").Build(s.M())...) {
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
	sub := meeting.NewItem{ID: "sub", Name: "Caretaker", Type: meeting.Other}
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
	c.record(meeting.FormallyCorrected{
		Text: "The sum was 650", Reason: "Typo", By: "Ida Quill",
	})

	c.Resize(100, 40)
	c.Press("f8", "ctrl+y").Want("at once", "Action list, Decisions and actions", "You wrote: The sum was 650")
	c.Press("enter").Want(text.HandedOver[c.lang])
}

func TestTidying_CorrectsNoMotion(t *testing.T) {
	t.Parallel()
	const motion = "Lập tổ quỹ gồm Hà Thị Cúc và kế toán"
	c, guest := newEditingCase(t, vietnameseCase), meeting.Person{Honorific: "bà", Name: "Hà Thị Cúc"}
	c.record(append(carriedMotion("n", motion), meeting.GuestChanged{ID: "g1", Person: guest})...)

	c.edit("Zeta").Choose(text.TidyName).Press("enter", "ctrl+z", "ctrl+y", "esc")
	wantPrinted(t, c.Story, 1, "gồm bà Hà Thị Cúc")
	c.Assert(c.M().Round("n").Subject == motion, "the motion is %q", c.M().Round("n").Subject)
}
