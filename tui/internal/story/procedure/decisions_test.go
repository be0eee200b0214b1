package procedure_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestDecisions_AddEditAndStrikeOut(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.DecisionsScreen).Sign("+")
	s.Fill("Thống nhất phát động phong trào thi đua chuyên đề.")
	s.Sign("+")
	s.Fill("Giao Văn phòng Bộ tổng hợp.")
	m := s.M()
	s.Assert(len(m.Decisions) == 2 && m.Decisions[1].Number == 2, "the decisions are %+v", m.Decisions)
	s.Press("end", "ctrl+e", " Thời hạn: quý I.", "ctrl+s")
	s.Want("Giao Văn phòng Bộ tổng hợp. Thời hạn: quý I.")
	s.Sign("-")
	s.WantNoEvents(func() { s.Fill("") })
	s.WantError(meeting.ErrReason)
	s.Fill("trùng nhiệm vụ")
	s.WantText(text.StruckBecause, "trùng nhiệm vụ")
	s.Assert(s.M().Decisions[1].Struck == "trùng nhiệm vụ", "the decision is %+v", s.M().Decisions[1])
	s.WantRefused("ctrl+e", meeting.ErrStruck, 2)
	s.WantMinutes("Thống nhất phát động phong trào thi đua chuyên đề.")
}

func TestDecisions_DeclaredResultCannotBeEdited(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "aa-", "aa-")).
		Show(ui.VoteScreen).Press("enter").Declare().Show(ui.DecisionsScreen)
	for _, k := range []string{"ctrl+e", story.Sign("-")} {
		s.WantRefused(k, meeting.ErrDeclaredFinal)
	}
}

func TestHeads_AnnouncedForNextYear(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.DecisionsScreen).Press("ctrl+o")
	headsOffice := text.TermOffice.With(s.M().Info.Head)
	s.Press("tab", "tab", "left", "tab", "05/QĐ-CTĐ1", "tab", "ngày 15 tháng 12 năm 2020")
	s.Answer(headsOffice, "Vụ trưởng Vụ Hợp tác quốc tế").Press("tab", "tab", "Chánh Văn phòng Bộ", "ctrl+s")
	h := s.M().Heads
	s.Assert(h.Head.Office == "Vụ trưởng Vụ Hợp tác quốc tế" && len(h.Deputies) == 1 && h.Number == "05/QĐ-CTĐ1",
		"the heads are %+v", h)
	s.Want("05/QĐ-CTĐ1")
	s.Press("ctrl+o") // the form is prefilled, and the new announcement replaces the old
	s.Answer(headsOffice, "Chánh Thanh tra Bộ").Press("ctrl+s")
	m := s.M()
	s.Assert(m.Heads.Head.Office == "Chánh Thanh tra Bộ" && m.Heads.Number == "05/QĐ-CTĐ1",
		"the heads are %+v", m.Heads)
	s.Assert(m.Decisions[0].Struck != "", "the first announcement was not struck out")
	s.WantMinutes("Chánh Thanh tra Bộ", "05/QĐ-CTĐ1")
}

func TestPledge_SignedByMembersPresent(t *testing.T) {
	s := story.Open(t, story.Begun(5, 4)).Show(ui.DecisionsScreen).Press("right", "space")
	s.WantText(text.PledgeCount, 1, 5)
	s.Press("ctrl+a")
	s.WantText(text.PledgeCount, 4, 5)
	s.Assert(!s.M().Units[4].Signed, "an absent member signed")
	s.WantRefused("ctrl+a", meeting.ErrNoChange)
	s.Press("home", "space")
	s.WantText(text.PledgeCount, 3, 5)
}

// Enter assigns a decision to an owner, which creates an action to follow up.
func TestDecisions_AssignedAsAction(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.DecisionsScreen).Sign("+")
	s.Fill("Mua hai máy tính.")
	s.Press("enter")
	s.Fill("", "Thanh tra Bộ")
	s.WantError(meeting.ErrEmpty)
	s.Fill("Văn phòng Bộ", "Thanh tra Bộ", "31/3")
	s.Want("Mua hai máy tính", "→ Văn phòng Bộ")
	s.Press("ctrl+e")
	s.Fill("Mua ba máy tính.")
	s.WantMinutes("Mua ba máy tính. Giao thực hiện nội dung này: Văn phòng Bộ " +
		"(phối hợp: Thanh tra Bộ; thời hạn: ngày 31 tháng 3 năm 2021).")
	s.Show(ui.DecisionsScreen).Press("left")
	s.WantRow("Mua ba máy tính", "Văn phòng Bộ", "31/03/2021")
	s.Press("enter")
	s.Fill("Cục Kế hoạch – Tài chính")
	s.Assert(s.M().Task(s.M().Decisions[0].ID).Owner == "Cục Kế hoạch – Tài chính",
		"the owner did not change: %+v", s.M().Actions[0])
	s.Press("ctrl+z", "ctrl+z")
	s.Assert(s.M().Task(s.M().Decisions[0].ID).Text == "Mua hai máy tính.", "the action is %+v", s.M().Actions[0])
}

func TestActions_AddEditAndComplete(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.DecisionsScreen).Press("left").Sign("+")
	s.Fill("Nâng cao nhận thức về công tác thi đua.", "Các đơn vị", "", "30/2/2021")
	s.WantError(dates.ErrNoDay, "30/2/2021")
	s.Press("shift+tab", "ctrl+u", "tab", "ctrl+u", "31/3", "ctrl+s")
	a := s.M().Actions[0]
	s.Assert(a.Due == "2021-03-31" && a.By == "", "the action is %+v", a)
	s.WantRow("Nâng cao nhận thức", "31/03/2021")
	s.Press("enter")
	s.Fill(story.Keep, "Văn phòng Bộ")
	s.WantRow("Nâng cao nhận thức", "Văn phòng Bộ")
	s.Press("space")
	s.Assert(s.M().Actions[0].Done, "the action is not done")
	s.WantRow("Nâng cao nhận thức", "✓")
	s.Press("space")
	s.Assert(!s.M().Actions[0].Done, "the action was not reopened")
	s.WantMinutes("Văn phòng Bộ: Nâng cao nhận thức về công tác thi đua (thời hạn: ngày 31 tháng 3 năm 2021)")
}

// An action is attributed to a speaker only if they spoke during an item for
// giving directions.
func TestActions_AttributedOnlyToDirectingSpeaker(t *testing.T) {
	speech := func(id meeting.ID, by string) []meeting.Body {
		return []meeting.Body{
			meeting.SpeechQueued{ID: id, Speaker: by},
			meeting.SpeechBegun{Speech: id},
			meeting.SpeechEnded{Speech: id},
		}
	}
	directing := story.Conference(5).Items[4]
	directing.Type = meeting.Directing
	bodies := append(story.Begun(5, 5), meeting.ItemChanged{NewItem: directing},
		meeting.ItemBegun{Item: story.ItemID(3)})
	bodies = append(bodies, speech("s1", "Thanh tra Bộ")...)
	s := story.Open(t, bodies).Show(ui.DecisionsScreen).Press("left").Sign("+").Press("Nộp báo cáo đúng hạn", "ctrl+s")
	s.Assert(s.M().Actions[0].By == "", "the action is from %q", s.M().Actions[0].By)

	bodies = append(append(bodies, meeting.ItemBegun{Item: story.ItemID(5)}), speech("s2", "đồng chí Phan Chí Hiếu")...)
	s = story.Open(t, bodies).Show(ui.DecisionsScreen).Press("left").Sign("+").Press("Nộp báo cáo đúng hạn", "ctrl+s")
	s.Assert(s.M().Actions[0].By == "đồng chí Phan Chí Hiếu", "the action is from %q", s.M().Actions[0].By)
}

func TestDecisions_RefusedBeforeMeeting(t *testing.T) {
	s := story.Open(t, story.Created(5)).Show(ui.DecisionsScreen)
	for _, k := range []string{"+", "ctrl+o"} {
		s.WantRefused(k, meeting.ErrNotRunning)
	}
	s.Press("right")
	s.WantRefused("space", meeting.ErrNotRunning)
}

// Clearing the first deputy must keep the second, even if the form is rejected
// before it is accepted.
func TestHeads_RemovingDeputyKeepsOthers(t *testing.T) {
	two := []meeting.Person{{Name: "Phan Anh Tuấn"}, {Name: "Lê Thị Bình"}}
	s := story.Open(t,
		append(story.Begun(5, 5), meeting.HeadsAnnounced{
			ID: "h1", Year: 2021, Head: meeting.Person{Name: "Bạch Quốc An"}, Deputies: two,
		}))
	s.Show(ui.DecisionsScreen).Press("ctrl+o")
	s.Fill(story.Keep, "", story.Keep, "", "32/13/2020")
	s.Press("ctrl+u", "18/12/2020", "ctrl+s")
	h := s.M().Heads
	s.Assert(h.Date != "" && len(h.Deputies) == 1 && h.Deputies[0] == two[1], "the heads are %+v", h)
}

// The form spells out a date as it is typed. A date without a year that was a
// few days ago is overdue; it does not move to next year.
func TestActions_DueDateShownInFull(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.DecisionsScreen).Sign("+")
	s.Fill("Mua máy tính")
	s.Press("enter")
	s.Fill("Văn phòng Bộ", "", "31 tháng 2 năm 2021")
	s.WantError(dates.ErrNoDay, "31 tháng 2 năm 2021")
	s.Press("ctrl+u", "15/12/2020")
	s.Want("Thứ Ba, ngày 15 tháng 12 năm 2020 (đã qua)")
	s.Press("ctrl+s")
	s.Assert(s.M().Actions[0].Due == "2020-12-15", "the action is %+v", s.M().Actions[0])
}

func TestActions_FormShowsDecisionText(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.DecisionsScreen).Sign("+")
	s.Fill("Thay máy chiếu ở Hội trường")
	s.Press("enter")
	s.WantRow("│ Thay máy chiếu", "Thay máy chiếu ở Hội trường.")
	s.Press("thanh tra", "ctrl+s")
	s.Want("Thay máy chiếu ở Hội trường.", "→ Thanh tra Bộ")
}

// Any action can have helpers, like one that comes from a decision, and the
// minutes name them.
func TestActions_NameHelpers(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.DecisionsScreen).Press("left").Sign("+")
	s.Fill("Tổng kết chuyên đề", "Văn phòng Bộ", "Thanh tra Bộ", "31/3/21")
	a := s.M().Actions[0]
	s.Assert(a.Owner == "Văn phòng Bộ" && a.With == "Thanh tra Bộ" && a.Due == "2021-03-31", "the action is %+v", a)
	s.WantMinutes("Thanh tra Bộ")
	s.Show(ui.DecisionsScreen).Press("enter")
	s.WantRow(text.ActionHelpers[0], "Thanh tra Bộ")
	s.Fill(story.Keep, story.Keep, "")
	s.Assert(s.M().Actions[0].With == "", "the action is %+v", s.M().Actions[0])
	s.Press("ctrl+z")
	s.Assert(s.M().Actions[0].With == "Thanh tra Bộ", "the action is %+v", s.M().Actions[0])
}

// A carried-over action names the meeting it came from, and whether it was part
// of that meeting's pledge.
func TestActions_CarriedOverShowOrigin(t *testing.T) {
	s := story.Open(t, append(story.Begun(5, 5), meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{
		{
			ID: "v1", Text: "Kiện toàn Hội đồng", By: "Thứ trưởng",
			Origin: "Hội nghị năm 2019",
		},
		{
			ID: "v2", Text: "Mỗi đơn vị một mô hình",
			Origin: "Hội nghị năm 2019",
			Pledge: true,
		},
	}}))
	s.Show(ui.DecisionsScreen).Press("right", "right")
	s.Want("Kiện toàn Hội đồng", "Thứ trưởng; Hội nghị năm 2019")
	s.Press("down")
	s.Want("Mỗi đơn vị một mô hình", "Giao ước thi đua; Hội nghị năm 2019")
}

// Pledge commitments and carried-over actions use the same form as other
// actions. A carried-over action can be added before the meeting begins.
func TestActions_AddCommitmentsAndCarriedOver(t *testing.T) {
	s := story.Open(t, story.Created(5)).Show(ui.DecisionsScreen).Press("left", "+")
	s.Fill("Kiện toàn Hội đồng", "Văn phòng Bộ", "31/3", "", story.Keep, "Hội nghị năm 2019")
	a := s.M().Actions[0]
	s.Assert(a.Origin == "Hội nghị năm 2019" && a.Item == "" && a.Due != "", "the action is %+v", a)

	s = story.Open(t, story.Begun(5, 5)).Show(ui.DecisionsScreen).Press("left").Sign("+")
	s.Fill("Mỗi đơn vị một mô hình", story.Keep, story.Keep, story.Keep)
	s.Assert(s.M().Actions[0].Own(), "the action does not belong to this meeting")
	s.Sign("+").Press("Nộp báo cáo đúng hạn", "tab", "tab", "tab", "tab", "tab", "right", "ctrl+s")
	s.Assert(s.M().Actions[1].Pledge, "the action is not a pledge commitment: %+v", s.M().Actions[1])
	s.Sign("+").Press("Kiện toàn Hội đồng", "tab", "tab", "tab", "tab", "tab", "left")
	s.WantRefused("ctrl+s", meeting.ErrEmpty)
}

// The chair moves on to a motion and an election while the secretary is still
// on the roll call item. Both results must appear as resolutions.
func TestConclusions_IncludeVotesOfAnyItem(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5", "Mua 02 máy tính", "ctrl+s")
	s.CountHands("5 0")
	s.Show(ui.NominationsScreen).Sign("+").Press("Thanh tra Bộ", "tab", "ctrl+s", "esc", "space").Show(ui.VoteScreen).
		Press("home", "enter")
	s.Press("ctrl+s")
	s.EnterPapers("1", "1", "1", "1", "1")
	s.Declare()
	conclusions := strings.Join(strings.Fields(fmt.Sprint(paper.KindNamed("conclusions").Build(s.M()))), " ")
	hasMotion := strings.Contains(conclusions, ". Mua 02 máy tính")
	hasAward := strings.Contains(conclusions, "cho 01 đơn vị: Thanh tra Bộ")
	s.Assert(hasMotion && hasAward, "the resolutions are %s", conclusions)
}
