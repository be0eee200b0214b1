package papertest_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
)

// TestMinutes_OrdersNoteAmongSpeeches checks that a note appears among the
// speeches where it was made, but before the decisions that it introduces.
func TestMinutes_OrdersNoteAmongSpeeches(t *testing.T) {
	h := papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"})
	speak := func(min int, unit meeting.ID, id meeting.ID) {
		h.At(8, min,
			meeting.SpeechQueued{ID: id, Unit: unit, Speaker: h.M.Unit(unit).Name},
			meeting.SpeechBegun{Speech: id}).
			At(8, min+2, meeting.SpeechEnded{Speech: id})
	}
	speak(11, "a", "s1")
	h.At(8, 14, meeting.ItemNoted{Item: "talk", Note: "Chủ trì trả lời"})
	speak(15, "b", "s2")
	h.WantMinutes("Sở A", "Chủ trì trả lời.", "Sở B")
	h.At(8, 20, meeting.ItemNoted{Item: "talk", Note: "Chủ trì trả lời từng ý kiến"}).
		WantMinutes("Sở A", "Chủ trì trả lời từng ý kiến.", "Sở B")

	h.At(8, 21, meeting.ItemBegun{Item: "rest"}).VoteByHands(8, 22, "r1", "Thông qua quy chế", 5, 0)
	h.At(8, 25, meeting.ItemNoted{Item: "rest", Note: "Thư ký trình bày dự thảo quy chế"}).
		WantMinutes("Thư ký trình bày", "“Thông qua quy chế”")
}

// TestMinutes_KeepsEnglishActionInPlace checks that an action appears where it
// was agreed, and not below a later election.
func TestMinutes_KeepsEnglishActionInPlace(t *testing.T) {
	h := papertest.NewClub(t).At(19, 25,
		meeting.UnitsMarked{Units: []meeting.ID{"k", "l", "a", "b", "m"}, Status: meeting.Present}).
		At(19, 30, meeting.ItemBegun{Item: "other"}).
		At(19, 31, meeting.ActionGiven{
			ID: "d1", Text: "Book the hall", Owner: "Member A",
		}).
		At(19, 32, meeting.Nominated{Election: "chair", ID: "n1", Unit: "b"},
			meeting.NominationsClosed{Election: "chair"}).
		At(19, 33, meeting.RoundOpened{ID: "r1", Election: "chair"}, meeting.ConsensusAsked{Round: "r1", Agreed: true}).
		Declare(19, 34, "r1", "").
		At(19, 35, meeting.ActionGiven{
			ID: "d2", By: "Member B", Text: "Tell the bank", Owner: "Member L",
		})
	h.WantMinutes("Any other business", "Member A: Book the hall", "### Election of Chair", "Tell the bank")
}

func TestMinutes_EnglishKeepsEmptyReportsAndUnfilledOffices(t *testing.T) {
	papertest.NewClub(t).At(19, 30, meeting.ItemBegun{Item: "accounts"}, meeting.ItemBegun{Item: "elections"}).
		At(19, 35, meeting.Nominated{Election: "committee", ID: "na", Unit: "a"},
			meeting.Nominated{Election: "committee", ID: "nb", Unit: "b"},
			meeting.NomineeRuled{
				Election: "committee", Nominee: "nb", Standing: meeting.Withdrawn, Reason: "Moving away",
			},
			meeting.NominationsClosed{Election: "committee"}).
		WantNotInMinutes("Not filled").At(19, 40, meeting.Closed{Draft: true}).
		WantMinutes("\n## 4. Accounts\n## 5. Elections", "Not filled: Committee (no election was completed).").
		WantNotInMinutes("nobody stood").
		WantMinutes("(withdrew: Moving away).").WantNotInMinutes("candidate stood")
}

func TestMinutes_MovesProceduralVotesToTheirItems(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Items = []meeting.NewItem{
			{ID: "roll", Name: "Điểm danh", Type: meeting.RollCall},
			{ID: "last", Name: "Biên bản lần trước", Type: meeting.LastTime},
			{ID: "talk", Name: "Thảo luận", Type: meeting.Discussion},
			{ID: "count", Name: "Bầu Tổ kiểm phiếu", Type: meeting.Tellers},
			{ID: "orders", Name: "Phát biểu chỉ đạo", Type: meeting.Directing},
			{ID: "end", Name: "Bế mạc", Type: meeting.Closing},
		}
	}).CallRoll()
	h.At(8, 6, meeting.ItemBegun{Item: "last"}, meeting.ItemNoted{Item: "last", Note: "Thư ký đọc biên bản"}).
		At(8, 10, meeting.ItemBegun{Item: "talk"}).VoteByHands(8, 11, "m1", "Thông qua biên bản phiên họp trước", 5, 0).
		VoteByHands(8, 12, "m2", "Thông qua biên bản ghi nhớ với Sở F", 5, 0).
		VoteByHands(8, 13, "m3", "Bầu 01 người vào Tổ kiểm phiếu", 5, 0).
		At(8, 20, meeting.ItemBegun{Item: "count"}).
		At(8, 30, meeting.ItemBegun{Item: "orders"},
			meeting.DecisionMade{ID: "d1", Text: "Thông qua biên bản Hội nghị"}).
		At(8, 40, meeting.ItemBegun{Item: "end"}).At(8, 50, meeting.Closed{Draft: true}).
		WantMinutes("Biên bản lần trước", "Thư ký đọc biên bản.", "“Thông qua biên bản phiên họp trước”", "Thảo luận",
			"ghi nhớ",
			"Bầu Tổ kiểm phiếu", "“Bầu 01 người vào Tổ kiểm phiếu”", "Tổ kiểm phiếu: Đại diện Sở E.",
			"Phát biểu chỉ đạo", "Thông qua biên bản Hội nghị.", "Bế mạc", "Các quyết định")
}

// TestMinutes_ApprovedWithoutTheirItem checks that the approval item is not
// listed as not reached, and that the approval does not appear under the
// previous meeting's minutes.
func TestMinutes_ApprovedWithoutTheirItem(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Items[1] = meeting.NewItem{ID: "last", Name: "Biên bản lần trước", Type: meeting.LastTime}
		s.Items[2] = meeting.NewItem{ID: "end", Name: "Thông qua biên bản, bế mạc", Type: meeting.Closing}
	}).CallRoll()
	h.At(8, 6, meeting.ItemBegun{Item: "last"}, meeting.ItemNoted{Item: "last", Note: "Thư ký đọc biên bản"}).
		At(8, 10, meeting.ItemBegun{Item: "rest"}).VoteByHands(8, 11, "m1", "Thông qua biên bản Hội nghị", 5, 0).
		At(8, 50, meeting.Closed{Draft: true}).
		WantMinutes("Thư ký đọc biên bản.", "Việc khác", "“Thông qua biên bản Hội nghị”").WantNotInMinutes("bế mạc")
}

func TestMinutes_NamesTellersOnceUnderTheirItem(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Items[3] = meeting.NewItem{ID: "rest", Name: "Cử người kiểm phiếu", Type: meeting.Tellers}
	}).CallRoll()
	h.At(8, 20, meeting.ItemBegun{Item: "rest"}).WantMinutes("Cử người kiểm phiếu", "Tổ kiểm phiếu: Đại diện Sở E.")
	h.At(8, 21, meeting.ItemNoted{Item: "rest", Note: "Hội nghị cử đại diện Sở E kiểm phiếu"})
	_, under, _ := strings.Cut(strings.Join(papertest.BodyLines(paper.Minutes(h.M)), "\n"), "Cử người kiểm phiếu")
	if strings.Contains(under, "Tổ kiểm phiếu:") {
		t.Error(under)
	}
}

// TestInvitation_IgnoresChangesDuringMeeting checks that the invitation and
// agenda stay as they were sent when the items, officers or place change.
func TestInvitation_IgnoresChangesDuringMeeting(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Place = "Hội trường A"
		s.Officers = append(s.Officers,
			meeting.Officer{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Lê A"}})
	})
	sent := func() []paper.Document {
		documents := append(paper.KindNamed("invitation").Build(h.M), paper.KindNamed("programme").Build(h.M)...)
		for i := range documents {
			documents[i].Recorded = time.Time{} // it is not printed
		}
		return documents
	}
	before := sent()
	h.CallRoll()
	moved := h.M.Info
	moved.Place = "Phòng họp 2"
	h.At(8, 6, meeting.ItemMoved{Item: "vote", Before: "talk"},
		meeting.ItemInserted{ID: "more", Name: "Việc đột xuất", Type: meeting.Other},
		h.M.ChangeInfo(moved), meeting.OfficerRemoved{Officer: "chair"})
	if after := sent(); !reflect.DeepEqual(before, after) {
		t.Errorf("%v was sent, and is now %v", before, after)
	}
}

func TestMinutes_ShowsLateWithdrawalUnderItsItem(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Items[1].Type = meeting.Nomination }).CallRoll()
	h.At(8, 8, meeting.ItemBegun{Item: "talk"}).NominateFour()
	h.At(8, 13, meeting.ItemBegun{Item: "rest"})
	h.At(8, 14, meeting.NominationsReopened{Election: "flag"},
		meeting.NomineeRuled{
			Election: "flag", Nominee: "n-c", Standing: meeting.Withdrawn, Reason: "đã được tặng năm trước",
		},
		meeting.NominationsClosed{Election: "flag"})
	h.WantMinutes("## 2. Thảo luận", "Cờ thi đua: có 04 đơn vị được giới thiệu:", "- Sở C;",
		"Hội nghị chốt danh sách gồm 04 đơn vị.",
		". Việc khác", "Cờ thi đua: Mở lại danh sách.", "Cờ thi đua: Sở C, xin rút (lý do: đã được tặng năm trước).",
		"Cờ thi đua: Hội nghị chốt danh sách gồm 03 đơn vị.")
}

func TestMinutes_KeepsReasonOfEachNomineeRuling(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Items[1].Type = meeting.Nomination }).CallRoll()
	ruled := meeting.NomineeRuled{Election: "flag", Nominee: "n-c", Standing: meeting.Ineligible, Reason: "thiếu hồ sơ"}
	h.At(8, 8, meeting.ItemBegun{Item: "talk"}).NominateFour().
		At(8, 12, meeting.NominationsReopened{Election: "flag"}, ruled)
	ruled.Standing, ruled.Reason = meeting.Withdrawn, "nhầm"
	h.At(8, 13, meeting.ItemBegun{Item: "rest"}, ruled)
	h.At(8, 14, meeting.NomineeChanged{
		Election: "flag", ID: "n-c", Unit: "c", Reason: "đã được tặng năm trước",
	})
	h.WantMinutes("- Sở C;", "Cờ thi đua: Mở lại danh sách.",
		"Cờ thi đua: Sở C, không đủ điều kiện (lý do: thiếu hồ sơ).",
		"Cờ thi đua: Sở C, xin rút (lý do: đã được tặng năm trước).")
}

// TestMinutes_ListsNomineesAtVoteWithoutNominationsItem checks that the list
// appears as it was at the vote, and that withdrawals appear where they
// happened.
func TestMinutes_ListsNomineesAtVoteWithoutNominationsItem(t *testing.T) {
	h := papertest.NewMeeting(t).CallRoll()
	ruled := meeting.NomineeRuled{Election: "flag", Nominee: "n-d", Standing: meeting.Withdrawn}
	h.At(8, 8, meeting.ItemBegun{Item: "talk"}).NominateFour().
		At(8, 12, meeting.NominationsReopened{Election: "flag"}, ruled, meeting.NominationsClosed{Election: "flag"})
	h.At(8, 30, meeting.ItemBegun{Item: "vote"}).EnterBallots(9, "r", "100", "010").
		At(9, 30, meeting.RoundVoided{Round: "r", Reason: "thiếu dấu"})
	ruled.Nominee, ruled.Reason = "n-c", "nhường đơn vị khác"
	h.At(9, 40, meeting.ItemBegun{Item: "rest"}, meeting.NominationsReopened{Election: "flag"}, ruled)
	h.WantMinutes("## 2. Thảo luận", "Cờ thi đua: Sở D, xin rút.", "## 3. ", "có 03 đơn vị được giới thiệu:", "- Sở C.",
		"## 4. Việc khác", "Cờ thi đua: Sở C, xin rút (lý do: nhường đơn vị khác).")
}

// TestMinutes_IndependentListDropsInheritedRulings checks that rulings on
// another vote's winners do not carry over when an award gets its own list.
func TestMinutes_IndependentListDropsInheritedRulings(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		state := s.Elections[0]
		state.ID, state.Name, state.From = "state", "Bằng khen", "flag"
		s.Elections = append(s.Elections, state)
	}).CallRoll().NominateFour()
	h.EnterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").Declare(9, 30, "r", "")
	h.At(9, 40, meeting.NomineeRuled{Election: "state", Nominee: "n-a", Standing: meeting.Withdrawn})
	independent := h.M.Election("state").NewElection
	independent.From = ""
	h.At(9, 41, meeting.ElectionChanged{NewElection: independent},
		meeting.Nominated{Election: "state", ID: "n-new", Unit: "e"}).
		WantMinutes("Bằng khen: có 01 đơn vị được giới thiệu:", "- Sở E")
}

func TestConclusions_IncludesElectionUnderAnyItem(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Items[3].Type = meeting.Tellers }).CallRoll().NominateFour()
	h.At(8, 30, meeting.ItemBegun{Item: "rest"}).EnterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").
		Declare(9, 30, "r", "")
	docs := paper.KindNamed("conclusions").Build(h.M)
	if len(docs) != 1 || !strings.Contains(strings.Join(papertest.BodyLines(docs[0]), "\n"), "Sở A") {
		t.Errorf("the resolutions are %v", docs)
	}
}

// TestMinutes_KeepsNomineesWhereListFirstClosed covers a list that closed
// before the nominations item began, and then reopened.
func TestMinutes_KeepsNomineesWhereListFirstClosed(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Items[3].Type = meeting.Nomination }).CallRoll()
	h.At(8, 6, meeting.ItemBegun{Item: "talk"}).NominateFour()
	h.At(8, 14, meeting.NominationsReopened{Election: "flag"},
		meeting.NomineeRuled{Election: "flag", Nominee: "n-c", Standing: meeting.Withdrawn})
	h.At(8, 20, meeting.ItemBegun{Item: "rest"}).
		WantMinutes("## 2. Thảo luận", "Cờ thi đua: có 04 đơn vị được giới thiệu:", "Sở C, xin rút", "## 4. Việc khác").
		WantNotInMinutes("## 4. Việc khác\nTừ 08 giờ 20.\nCờ thi đua")
}

func TestMinutes_CandidatesFromElectionNameItsVerbOnce(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		award := s.Elections[0]
		award.ID, award.Name, award.From = "state", "Bằng khen", "flag"
		s.Elections[0].Name, s.Elections[0].Office = "Bầu Ban Chấp hành", meeting.OtherOffice
		s.Elections = append(s.Elections, award)
	}).CallRoll().NominateFour()
	h.EnterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").Declare(9, 30, "r", "")
	h.At(9, 40, meeting.NominationsClosed{Election: "state"}, meeting.RoundOpened{ID: "r2", Election: "state"}).
		WantMinutes("Bằng khen", "bầu Ban Chấp hành").WantNotInMinutes("bầu Bầu")
}
