package projector_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// beforeClosingList returns a conference whose list of candidates is ready to close.
func beforeClosingList() []meeting.Body {
	bodies := story.Nominated(5, 5, 4)
	return bodies[:len(bodies)-1]
}

// wantOnlyBallotsExported fails the test unless the last export wrote the ballot papers
// and no other document.
func wantOnlyBallotsExported(s *story.Story, papers string) {
	s.T.Helper()
	s.Assert(slices.Equal(s.Backend.ExportArgs, []string{papers, "docx", "pdf"}), "exported %q", s.Backend.ExportArgs)
}

func TestBallots_AreExportedFromStartForm(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, beforeClosingList()).Press("f4", "f4")
	s.Press("f4", "f7")
	wantOnlyBallotsExported(s, "ballot/phieu-binh-xet-co-thi-dua-nganh")
	s.Press("esc").WantText(text.DueVote, "Cờ thi đua Ngành")
}

func TestBallots_AreNotExportedForShowOfHands(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(story.Nominated(5, 5, 4), func(s *meeting.Setup) {
		s.Elections[0].Rule.Method = meeting.ShowOfHands
	})
	s := story.Open(t, bodies).Press("f4", "f7")
	s.WantMessage(text.BallotsNeedSecret[lang.Vietnamese])
	s.Assert(len(s.Backend.Exported) == 0, "F7 exported %q", s.Backend.ExportArgs)
}

func TestBallots_ListOfWinnersIsClosedBeforePrinting(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(5, 5, 4, slices.Repeat([]string{"aadd"}, 5)...)).Show(ui.VoteScreen).
		Press("f4", "enter")
	s.Press("f4", "f7")
	wantOnlyBallotsExported(s, "ballot/phieu-binh-xet-co-thi-dua-chinh-phu")
	s.Assert(s.Backend.Exported[0].Election(story.GovernmentAward).Closed, "the ballot paper was printed as a draft")
	s.Press("esc").WantText(text.DueVote, "Cờ thi đua Chính phủ")
}

func TestMenu_FindsPrintingOfBallotsFirst(t *testing.T) {
	t.Parallel()
	for typed, l := range map[string]lang.Lang{
		"in phiếu": lang.Vietnamese, "in phieu": lang.Vietnamese, "print ballots": lang.English,
	} {
		for _, bodies := range [][]meeting.Body{story.Created(5), story.Nominated(5, 5, 4), story.Counting(5, 5, 4)} {
			s := story.OpenIn(t, l, bodies)
			s.FindRow(typed)
			wantOnlyBallotsExported(s, "ballot")
		}
	}
}

// withCeremony gives a conference items for the heads and for a guest's directions.
func withCeremony(bodies []meeting.Body) []meeting.Body {
	return story.WithSetup(bodies, func(s *meeting.Setup) {
		s.Items[1] = meeting.NewItem{ID: story.ItemID(2), Name: "Công bố Trưởng Cụm", Type: meeting.NewHeads}
		s.Items[2] = meeting.NewItem{
			ID: story.ItemID(3), Name: "Phát biểu chỉ đạo", Type: meeting.Directing, Who: "Lãnh đạo cấp trên",
		}
	})
}

func directionTexts(s *story.Story) (texts []string) {
	for _, a := range s.M().Actions {
		texts = append(texts, a.Text)
	}
	return texts
}

func TestCeremony_IsPreparedOnChecklist(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.WithSetup(withCeremony(story.Created(5)), func(s *meeting.Setup) {
		s.Info.Start = s.Info.Start.Add(24 * time.Hour)
	}))
	storytest.OpenChecklistRow(s, text.PrepareHeads).Press("Bạch Quốc An", "f4")
	s.Press("down", "enter", "Đổi mới thi đua", "enter", "Nhân rộng điển hình", "f4")
	prepared := s.M().Ceremony
	s.Assert(prepared.Heads.Head.Name == "Bạch Quốc An" && len(prepared.Directions) == 2, "prepared: %+v", prepared)
	s.Assert(s.M().Heads == nil && len(s.M().Actions) == 0, "preparing recorded a fact")
}

func TestCeremony_StaysHiddenUntilAnnounced(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, withCeremony(story.Begun(5, 5)))
	isPrinted := func(words string) bool { return strings.Contains(storytest.PrintedMinutes(s), words) }
	wantHidden := func(words ...string) {
		t.Helper()
		for _, w := range words {
			s.WantNot(w)
			s.Assert(!isPrinted(w), "the minutes have %q", w)
		}
	}
	s.Find("chuan bi truoc truong")
	s.Press("Bạch Quốc An")
	wantHidden("Bạch Quốc An")
	s.Press("f4")
	s.Find("chuan bi truoc y kien")
	s.Press("Đổi mới thi đua", "enter", "Nhân rộng điển hình", "f4")
	wantHidden("Bạch Quốc An", "mới thi đua")
	s.Restart()

	storytest.PressNextUntil(s, text.DueHeads[lang.Vietnamese])
	wantHidden("Bạch Quốc An")
	s.Press("f4").WantNot("Bạch Quốc An") // she checked the name while preparing
	s.Press("enter")
	s.Assert(isPrinted("Bạch Quốc An"), "the minutes lack the head")

	s.Press("f4", "f4", "down", "enter").WantText(text.DueDirectionsReady, 2)
	s.Press("f4")
	wantHidden("mới thi đua")
	s.WantNoEvents(func() { s.Press("f4").Want("Ctrl+R để đọc lại") })
	s.Press("ctrl+r", "f4")
	s.Assert(isPrinted("mới thi đua") && isPrinted("rộng điển hình"), "the minutes lack a direction")
	s.Assert(len(s.M().Actions) == 2 && s.M().Actions[1].By != "", "the actions are %q", directionTexts(s))
	s.WantNot("đã chuẩn bị")
}

func TestCeremony_PreparedHeadsCanBeCorrectedFirst(t *testing.T) {
	t.Parallel()
	heads := &meeting.Heads{Year: 2021, Head: meeting.Person{Name: "Bạch Quốc An"}, Number: "25/QĐ-BTP"}
	s := story.Open(t, append(withCeremony(story.Begun(5, 5)),
		meeting.CeremonyPrepared{Heads: heads}, meeting.ItemBegun{Item: story.ItemID(2)}))
	s.Press("f4", "down", "enter").Want("Bạch Quốc An")
	s.FirstField()
	s.Press("shift+tab", "ctrl+u", "2022", "ctrl+s")
	s.Assert(s.M().Heads.Year == 2022 && s.M().Heads.Number == heads.Number, "the heads are %+v", s.M().Heads)
}

// atDirections returns a conference in which the item for directions has begun, after
// the given ones were prepared.
func atDirections(prepared ...string) []meeting.Body {
	bodies := withCeremony(story.Begun(5, 5))
	if len(prepared) > 0 {
		bodies = append(bodies, meeting.CeremonyPrepared{Directions: prepared})
	}
	return append(bodies, meeting.ItemBegun{Item: story.ItemID(3)})
}

func TestDirections_FurtherOneIsFurtherLine(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, atDirections("Một")).Press("f4", "down", "enter", "f4", "ctrl+r")
	s.Press("Hai", "enter", "enter", "Ba", "f4")
	s.GoTo(ui.DecisionsScreen).Press("right", "right", "Bốn", "enter", "Năm", "f4")
	s.Press("f7", "enter", "ctrl+y", "ctrl+y") // the projector is off, and all are actions
	s.Assert(slices.Equal(directionTexts(s), strings.Fields("Một Hai Ba Bốn Năm")), "recorded %q", directionTexts(s))
}

func TestDirections_UnfinishedLinesSurviveRestart(t *testing.T) {
	t.Parallel()
	s := story.Open(t, atDirections("Một")).Press("f4", "down", "enter", "f4", "Hai")
	s.Restart()
	s.Press("f4", "f4")
	s.Assert(slices.Equal(directionTexts(s), []string{"Một", "Hai"}), "recorded %q", directionTexts(s))
}

func TestDirections_TabGivesLastLineAnOwner(t *testing.T) {
	t.Parallel()
	s := story.Open(t, atDirections("Một")).Press("f4", "down", "enter", "f4")
	s.Press("Hai", "tab", "Thanh tra Bộ", "f4")
	s.Assert(slices.Equal(directionTexts(s), []string{"Một", "Hai"}), "recorded %q", directionTexts(s))
	s.Assert(s.M().Actions[1].Owner == "Thanh tra Bộ", "the owner is %q", s.M().Actions[1].Owner)
}

func TestSetToPrepare_LeavesOutDeclinedScores(t *testing.T) {
	t.Parallel()
	for answer, want := range map[string]bool{"de sau": true, "khong xet": false, "ban in": false} {
		s := story.Open(t, nil)
		storytest.CreateMeeting(s, "Cụm thi đua số 2", "Vụ Một", "Vụ Hai")
		storytest.PressNextUntil(s, text.DueScores[lang.Vietnamese])
		s.Press("f4", answer, "enter")
		set := paper.SetToPrepare.Documents(storytest.LastMeeting(s))
		s.Assert(slices.Contains(set, "scores") == want, "after %q, the set has %q", answer, set)
	}
}
