package voting_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

const motionWithClauses = "That the club\n" +
	"1. raises the fee to 12 pounds;\n" +
	"2. asks the Treasurer to report in June; and\n" +
	"3. thanks the volunteers.\n"

// joinParagraphs returns the text of each paragraph and list item of d, with
// "|" before and after each.
func joinParagraphs(d paper.Document) string {
	joined := "|"
	for _, b := range d.Body {
		p, _ := b.(document.Paragraph)
		if item, ok := b.(document.Item); ok {
			p.Runs = item.Runs
			if !markup.Marker(item.Marker).IsBullet() && item.Marker != "" {
				joined += item.Marker + " "
			}
		}
		for _, r := range p.Runs {
			joined += r.Text
		}
		joined += "|"
	}
	return joined
}

// wantParagraphs fails the test unless d contains the paragraphs want in a row.
// The last of them need only be a prefix.
func wantParagraphs(t *testing.T, d paper.Document, want ...string) {
	t.Helper()
	if got := joinParagraphs(d); !strings.Contains(got, "|"+strings.Join(want, "|")) {
		t.Errorf("want the lines %q in\n%s", want, strings.ReplaceAll(got, "|", "\n"))
	}
}

// asAmerican returns bodies with the meeting's language set to American
// English.
func asAmerican(bodies []meeting.Body) []meeting.Body {
	return story.WithSetup(bodies, func(s *meeting.Setup) { s.Info.Locale.Language = meeting.America })
}

func TestClauses_PrintedOnSeparateLines(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5)).Press("f5")
	s.Paste(motionWithClauses)
	s.Press("tab", "Priya Nair", "ctrl+s")
	s.Want("▌ 2. asks the Treasurer to report in June; and")
	s.CountHands("4 1")
	clauses := []string{
		"1. raises the fee to 12 pounds;", "2. asks the Treasurer to report in June; and", "3. thanks the volunteers.",
	}
	wantParagraphs(t, paper.Minutes(s.M()),
		append(append([]string{"RESOLVED: That the club"}, clauses...),
			"Proposed by Priya Nair. Carried, 4 for, 1 against.")...)
	first := "1. " + s.M().Items[0].Name + " – RESOLVED: That the club"
	wantParagraphs(t, paper.KindNamed("conclusions").Build(s.M())[0], append([]string{first}, clauses...)...)
}

func TestClauses_WithoutMoverAreNotSaidToBeMoved(t *testing.T) {
	t.Parallel()
	s := story.Open(t, asAmerican(story.Committee(5))).Press("f5")
	s.Paste(motionWithClauses)
	s.Press("ctrl+s")
	s.CountHands("4 1")
	s.WantMinutes("The following motion was considered: That the club")
}

func TestClauses_VotedOnSeparately(t *testing.T) {
	s := story.Open(t, asAmerican(story.Committee(5))).Press("f5")
	s.Paste(motionWithClauses)
	s.Press("tab", "Priya Nair", "ctrl+s")
	s.Want("F2 › biểu quyết từng khoản")
	s.Press("ctrl+d", "Helen", "enter")
	s.CountHands("1 4")
	for range 2 {
		s.Press("f4")
		s.CountHands("5 0")
	}
	s.WantMinutes("Priya Nair moved the following: That the club",
		"The clauses were voted on separately at the request of Helen Carter.",
		"The question was put on “That the club raises the fee to 12 pounds.” The clause was lost, 1-4.",
		"“That the club asks the Treasurer to report in June.” The clause was adopted unanimously",
		"“That the club thanks the volunteers.”")
}

func TestClauses_AmendedAndDividedInVietnamese(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5", "Cụm thống nhất: a) lập quỹ; b) họp hằng quý.", "ctrl+s", "esc",
		"ctrl+e")
	s.Press("up", "Cụm thống nhất: a) lập quỹ; b) họp hằng tháng.", "ctrl+s")
	s.CountHands("3 2")
	s.Press("enter")
	s.CountHands("5 0")
	minutes := paper.Minutes(s.M())
	wantParagraphs(t, minutes, "Nội dung đưa ra Hội nghị: Cụm thống nhất:", "a) lập quỹ;", "b) họp hằng quý.",
		"Đề nghị")
	wantParagraphs(t, minutes, "Nội dung đưa ra biểu quyết: Cụm thống nhất:",
		"a) lập quỹ;", "b) họp hằng tháng.", "Lúc")
	wantParagraphs(t, minutes, "1. Cụm thống nhất:", "a) lập quỹ;", "b) họp hằng tháng.")
	s.Press("f5", "Sửa Quy chế như sau: a) họp mỗi quý; b) bỏ Điều 5.", "ctrl+s", "ctrl+d", "enter")
	s.CountHands("5 0")
	s.WantMinutes(". Sửa Quy chế như sau: a) họp mỗi quý.")
	s.Press("f5", "Giao Văn phòng 1. mua máy; 2. sửa mái.", "ctrl+s", "ctrl+d", "enter")
	s.CountHands("5 0")
	s.WantMinutes("Hội nghị biểu quyết riêng từng khoản.", ". Giao Văn phòng mua máy.")
	s.Want("Giao Văn phòng sửa mái")
}

// submitMotions opens a meeting that has not begun, with five members present,
// and submits motions for its first item. It then restarts the program. Only
// the first of bodies is used.
func submitMotions(t *testing.T, l lang.Lang, bodies []meeting.Body, mover string, motions ...string) *story.Story {
	t.Helper()
	s := story.OpenIn(t, l,
		append(bodies[:1:1],
			meeting.UnitsMarked{Status: meeting.Present, Units: []meeting.ID{"u1", "u2", "u3", "u4", "u5"}}))
	for i, motion := range motions {
		if i == 0 && l == lang.English {
			s.Find(text.MotionSubmit.Label[lang.English])
			s.Press("enter")
		} else {
			s.Press("ctrl+o")
			if i > 0 {
				s.Press("enter") // choose to add another motion
			}
		}
		s.Press(motion, "tab", mover, "ctrl+s")
		s.Want(motion)
	}
	s.Restart()
	return s
}

func TestSubmittedMotions_EditedAndPutByNextStep(t *testing.T) {
	s := submitMotions(t, lang.English, story.Committee(5), "Priya Nair", "That nets be bought", "That the van be sodl",
		"That a typo be made")
	s.Press("ctrl+o", "down", "down", "enter", "That the van be sold", "tab", "tab", "Joan Whitby", "tab", "tab",
		"right", "right", "ctrl+s")
	s.Press("ctrl+o", "typo", "enter", "backspace", "ctrl+s")
	wantParagraphs(t, paper.KindNamed("invitation").Build(s.M())[0], "Motion under item 1: That nets be bought.",
		"Proposed by Priya Nair.",
		"Motion under item 1: That the van be sold.", "Proposed by Priya Nair, seconded by Joan Whitby.|")
	s.Press("enter")
	for range 2 {
		s.Press("f4") // motions with different rules get separate votes
		s.CountHands("5 0")
	}
	s.WantMinutes("RESOLVED: That nets be bought. Proposed by Priya Nair. Carried",
		"RESOLVED: That the van be sold. Proposed by Priya Nair, seconded by Joan Whitby.")
	s.Assert(s.M().Rounds[0].Rule != s.M().Rounds[1].Rule && len(s.M().Waiting(s.M().Items[0])) == 0,
		"the rounds are %+v", s.M().Rounds)
}

func TestJointVote_OneMotionTakenOut(t *testing.T) {
	s := submitMotions(t, lang.English, story.Committee(5), "Priya Nair", "That nets be bought", "That the van be sold",
		"That Ann be thanked")
	s.Press("enter", "f4", "down", "enter")
	s.Want("▌ - That the van be sold")
	s.Press("ctrl+d", "right", "tab", "Helen", "enter")
	s.WantNot("▌ - That the van be sold")
	s.CountHands("5 0")
	s.Press("f4")
	s.CountHands("2 3")
	wantParagraphs(t, paper.Minutes(s.M()),
		"“That the van be sold” was taken out for a separate vote at the request of Helen Carter.",
		"RESOLVED, in one vote:", "That nets be bought (proposed by Priya Nair).",
		"That Ann be thanked (proposed by Priya Nair).",
		"Carried unanimously (5 votes). Present at")
	wantParagraphs(t, paper.Minutes(s.M()), "MOTION: That the van be sold. Proposed by Priya Nair. Lost")
}

func TestJointVote_CalledConsentAgendaInAmerica(t *testing.T) {
	s := submitMotions(t, lang.English, asAmerican(story.Committee(5)), "Priya Nair",
		"That nets be bought", "That it be sold", "That Ann be thanked")
	s.Press("enter", "f4", "down", "enter", "ctrl+d", "right", "tab", "enter").CountHands("5 0")
	s.WantMinutes("“That it be sold” was removed from the consent agenda.", "taken up as a consent agenda:",
		"The consent agenda was adopted")
}

func TestClauses_MoverNamedOnce(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5)).Press("f5")
	s.Paste(motionWithClauses)
	s.Press("tab", "Priya Nair", "ctrl+s", "ctrl+d", "enter").CountHands("5 0")
	wantParagraphs(t, paper.Minutes(s.M()), "Proposed by Priya Nair. The clauses were voted on separately.",
		"RESOLVED: That the club raises the fee to 12 pounds. Carried")
}

func TestJointVote_MinutedInVietnamese(t *testing.T) {
	s := submitMotions(t, lang.Vietnamese, story.Begun(5, 5), "Thanh tra Bộ",
		"Thông qua báo cáo", "Thông qua phương hướng", "Thông qua quy chế")
	s.Press("enter", "f4")
	s.Want("Biểu quyết chung một lần cả 3 nội dung")
	s.Press("down", "enter")
	s.CountHands("5 0")
	s.GoTo(ui.AgendaScreen)
	s.Find("ghi san noi dung")
	s.Press("enter")
	// Typing in the list of submitted motions starts another one.
	s.Press("Mua máy", "ctrl+s", "ctrl+o", "Bán xe", "enter", "ctrl+s", "f8")
	s.WantWrapped("· Bán xe")
	s.WantWrapped("· Mua máy")
	s.Press("enter")
	s.WantMinutes("Không đưa ra biểu quyết nội dung “Mua máy”.",
		"Các nội dung đưa ra Hội nghị để biểu quyết chung một lần:",
		"Thông qua phương hướng (người đề xuất: Thanh tra Bộ).", "về nội dung trên.", "Đồng ý: 05")
}

func TestJointVote_CarriedAsOneResolution(t *testing.T) {
	s := submitMotions(t, lang.Vietnamese, story.Begun(5, 5), "Thanh tra Bộ", "Thông qua báo cáo", "Thông qua quy chế")
	s.Press("enter", "f4", "down", "enter")
	s.CountHands("5 0")
	wantParagraphs(t, paper.KindNamed("conclusions").Build(s.M())[0], "1. Các nội dung được thông qua:",
		"Thông qua báo cáo.", "Thông qua quy chế.")
}

func TestJointVote_LostIsNotWordedAsAdopted(t *testing.T) {
	s := submitMotions(t, lang.Vietnamese, story.Begun(5, 5), "Thanh tra Bộ", "Thông qua báo cáo", "Thông qua quy chế")
	s.Press("enter", "f4", "down", "enter")
	s.CountHands("1 4")
	wantParagraphs(t, paper.KindNamed("conclusions").Build(s.M())[0],
		"1. Không thông qua các nội dung biểu quyết chung sau:",
		"Thông qua báo cáo")
}

func TestJointVote_OfferedAgainAfterVoiding(t *testing.T) {
	s := submitMotions(t, lang.English, story.Committee(5), "Priya Nair", "That nets be bought", "That the van be sold")
	s.Press("enter", "f4", "down", "enter")
	s.CountHands("4 1")
	s.Press("delete", "Miscounted", "ctrl+s", "f4", "down", "enter")
	s.CountHands("5 0")
	s.Assert(len(s.M().Rounds) == 2 && len(s.M().Rounds[1].Together) == 2, "the rounds are %+v", s.M().Rounds)
	wantParagraphs(t, paper.KindNamed("news").Build(s.M())[0], s.M().Items[0].Name+" – The meeting resolved:")
}

func TestSubmittedMotions_MinutedIfNotReached(t *testing.T) {
	motion := meeting.Submission{ID: "m1", Question: "Mua máy", Rule: meeting.MotionRule()}
	s := story.Open(t,
		append(story.Begun(5, 5), meeting.MotionSubmitted{Item: story.ItemID(4), Submission: motion}, meeting.Closed{}))
	s.WantMinutes("Không đưa ra biểu quyết nội dung “Mua máy”.")
}
