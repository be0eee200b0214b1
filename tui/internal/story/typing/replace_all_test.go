package typing_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestReplaceAll_NeverMakesTermOfOutcome(t *testing.T) {
	t.Parallel()
	for _, pair := range [][2]string{
		{"adopted", "lost"}, {"unanimously", "narrowly"}, {"motion", "no motion"}, {"Present", "Excused"},
	} {
		k := reviser{s: openClosedMeeting(t, "township-board", lang.English)}
		k.replaceAll(pair[0], pair[1])
		k.s.Assert(k.s.M().HouseStyle.Terms == nil, "%q became a term", pair[0])
		for _, section := range paper.MinutesSections(k.s.M()) {
			for _, e := range section.Entries {
				k.s.Assert(!isEditedResult(e), "%s has %q", e.Key, e.Lines)
			}
		}
	}
}

func TestTerm_CannotChangeOutcomeOfLaterVote(t *testing.T) {
	t.Parallel()
	m := openClosedMeeting(t, "party-congress", lang.Vietnamese).M()
	before := everyDocument(t, m)
	m.HouseStyle.Terms = []meeting.Term{
		{Old: "Trúng cử", New: "Trượt"}, {Old: "trúng cử", New: "trượt"}, {Old: "nhất trí", New: "phản đối"},
	}
	for file, content := range everyDocument(t, m) {
		if content != before[file] && !strings.Contains(file, "dieu-hanh") { // the chair's script reports nothing
			t.Errorf("%s has changed:\n%s", file, content)
		}
	}
}

func TestReplaceAll_IsReversedByOneUndo(t *testing.T) {
	t.Parallel()
	for _, pair := range seeded.Sample([][2]string{
		{"Hội nghị", "Đại hội"}, {"Tổ trưởng", "Trưởng ban"}, {"Thử", "Thứ"}, {"Khoa", "Viện"}, {"VT", "VP"},
	}) {
		k := reviser{s: openClosedMeeting(t, "party-congress", lang.Vietnamese)}
		before := everyDocument(t, k.s.M())
		k.replaceAll(pair[0], pair[1])
		k.s.Assert(!strings.Contains(wholePage(t, k.s), pair[0]), "%q is left in\n%s", pair[0], wholePage(t, k.s))
		k.press("ctrl+z")
		for file, content := range everyDocument(t, k.s.M()) {
			k.s.Assert(content == before[file], "%q: %s is now\n%s", pair[0], file, content)
		}
	}
}

func TestReplaceAll_ReachesHeadsSignatureAndProgramme(t *testing.T) {
	t.Parallel()
	bodies := append(story.WithScores(story.Begun(5, 5)), meeting.ItemBegun{Item: story.ItemID(2)},
		meeting.HeadsAnnounced{ID: "h1", Year: 2021, Head: meeting.Person{Name: "Lê Thử"}},
		meeting.Closed{Draft: true})
	k := reviser{s: story.Open(t, bodies).Press("ctrl+f", "esc")}
	k.replaceAll("Trưởng Cụm", "Cụm trưởng")
	k.replaceAll("Hội trường", "Phòng họp")
	wantInNoDocument(t, k.s.M(), "Trưởng Cụm", "Hội trường")
}

func TestReplaceAll_SplitsNoNumberButCrossesBold(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, englishCase)
	c.record(storytest.TypedText(story.ItemID(3), "Bids: 1,500, 500.25, 2 500 and **500** pounds."))
	k := reviser{s: c.edit("Bids")}
	k.replaceAll("500", "550")
	c.Press("ctrl+f", "and 550", "tab", "or 550", "enter", "esc", "esc")
	c.Assert(c.ItemText(2) == "Bids: 1,500, 500.25, 2 500 or **550** pounds.", "the text is %q", c.ItemText(2))
	storytest.WantDocument(t, paper.KindNamed("conclusions").Build(c.M()), "550 pounds")
}

func TestReplaceAll_MakesNoTermOfRespeltName(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, vietnameseCase)
	c.record(meeting.GuestChanged{ID: "g1", Person: meeting.Person{Name: "Hà Thị Thư"}},
		meeting.GuestChanged{ID: "g2", Person: meeting.Person{Name: "Tổ văn thư"}})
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

func TestReplaceAll_ReachesOrganisationAwardsSpeechesAndActions(t *testing.T) {
	t.Parallel()
	c := newEditingCase(t, vietnameseCase)
	info := c.M().Info
	info.Organisation = "Cụm thi đua Ngành"
	c.record(c.M().ChangeInfo(info), meeting.DecisionMade{ID: "d", Text: "Lập quỹ Ngành"},
		meeting.SpeechQueued{ID: "s", Speaker: "Lê Thử", Topic: "Việc Ngành"},
		meeting.SpeechBegun{Speech: "s"}, meeting.SpeechEnded{Speech: "s"},
		meeting.SpeechNoted{Speech: "s", Note: "Khen Ngành"},
		meeting.ActionGiven{ID: "a", Text: "Báo Ngành", Owner: "Ban Ngành"},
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

// isEditedResult reports whether e reports a vote, and the secretary has reworded it or left it out.
func isEditedResult(e minutes.Entry) bool { return e.IsResult && (e.Omit || len(e.Lines) > 0) }
