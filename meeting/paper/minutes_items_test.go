package paper

import (
	"reflect"
	"strings"
	"testing"

	"thuky/meeting"
)

// TestMinutes_OrdersNoteAmongSpeeches checks that a note appears among the
// speeches where it was made, but before the decisions that it introduces.
func TestMinutes_OrdersNoteAmongSpeeches(t *testing.T) {
	h := newTestMeeting(t).callRoll().at(8, 10, meeting.ItemBegun{Item: "talk"})
	speak := func(min int, unit meeting.ID, id meeting.ID) {
		h.at(8, min,
			meeting.SpeechQueued{NewSpeech: meeting.NewSpeech{ID: id, Unit: unit, Speaker: h.m.Unit(unit).Name}},
			meeting.SpeechBegun{Speech: id}).
			at(8, min+2, meeting.SpeechEnded{Speech: id})
	}
	speak(11, "a", "s1")
	h.at(8, 14, meeting.ItemNoted{Item: "talk", Note: "Chủ trì trả lời"})
	speak(15, "b", "s2")
	h.wantMinutes("Sở A", "Chủ trì trả lời.", "Sở B")
	h.at(8, 20, meeting.ItemNoted{Item: "talk", Note: "Chủ trì trả lời từng ý kiến"}).
		wantMinutes("Sở A", "Chủ trì trả lời từng ý kiến.", "Sở B")

	h.at(8, 21, meeting.ItemBegun{Item: "rest"}).voteByHands(8, 22, "r1", "Thông qua quy chế", 5, 0)
	h.at(8, 25, meeting.ItemNoted{Item: "rest", Note: "Thư ký trình bày dự thảo quy chế"}).
		wantMinutes("Thư ký trình bày", "“Thông qua quy chế”")
}

// TestMinutes_KeepsEnglishActionInPlace checks that an action appears where it
// was agreed, and not below a later election.
func TestMinutes_KeepsEnglishActionInPlace(t *testing.T) {
	h := newClub(t).at(19, 25,
		meeting.UnitsMarked{Units: []meeting.ID{"k", "l", "a", "b", "m"}, Status: meeting.Present}).
		at(19, 30, meeting.ItemBegun{Item: "other"}).
		at(19, 31, meeting.DirectiveGiven{
			NewDirective: meeting.NewDirective{ID: "d1", Text: "Book the hall", Owner: "Member A"},
		}).
		at(19, 32, meeting.Nominated{Title: "chair", NewNominee: meeting.NewNominee{ID: "n1", Unit: "b"}},
			meeting.NominationsClosed{Title: "chair"}).
		at(19, 33, meeting.RoundOpened{ID: "r1", Title: "chair"}, meeting.ConsensusAsked{Round: "r1", Agreed: true}).
		declare(19, 34, "r1", "").
		at(19, 35, meeting.DirectiveGiven{
			NewDirective: meeting.NewDirective{ID: "d2", By: "Member B", Text: "Tell the bank", Owner: "Member L"},
		})
	h.wantMinutes("Any other business", "Member A to book the hall", "### Election of Chair", "tell the bank")
}

func TestMinutes_EnglishKeepsEmptyReportsAndUnfilledOffices(t *testing.T) {
	newClub(t).at(19, 30, meeting.ItemBegun{Item: "accounts"}, meeting.ItemBegun{Item: "elections"}).
		at(19, 35, meeting.Nominated{Title: "committee", NewNominee: meeting.NewNominee{ID: "na", Unit: "a"}},
			meeting.Nominated{Title: "committee", NewNominee: meeting.NewNominee{ID: "nb", Unit: "b"}},
			meeting.NomineeRuled{Title: "committee", Nominee: "nb", Standing: meeting.Withdrawn, Reason: "Moving away"},
			meeting.NominationsClosed{Title: "committee"}).
		wantNotInMinutes("Not filled").at(19, 40, meeting.Closed{}).
		wantMinutes("\n## 4. Accounts\n## 5. Elections", "Not filled: Committee (no election was completed).").
		wantNotInMinutes("nobody stood").
		wantMinutes("(withdrawn: Moving away).").wantNotInMinutes("candidate stood")
}

func TestMinutes_MovesProceduralVotesToTheirItems(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) {
		s.Items = []meeting.NewItem{
			{ID: "roll", Name: "Điểm danh", Part: meeting.RollCall},
			{ID: "last", Name: "Biên bản lần trước", Part: meeting.LastTime},
			{ID: "talk", Name: "Thảo luận", Part: meeting.Discussion},
			{ID: "count", Name: "Bầu Tổ kiểm phiếu", Part: meeting.Tellers},
			{ID: "orders", Name: "Phát biểu chỉ đạo", Part: meeting.Directing},
			{ID: "end", Name: "Bế mạc", Part: meeting.Closing},
		}
	}).callRoll()
	h.at(8, 6, meeting.ItemBegun{Item: "last"}, meeting.ItemNoted{Item: "last", Note: "Thư ký đọc biên bản"}).
		at(8, 10, meeting.ItemBegun{Item: "talk"}).voteByHands(8, 11, "m1", "Thông qua biên bản phiên họp trước", 5, 0).
		voteByHands(8, 12, "m2", "Thông qua biên bản ghi nhớ với Sở F", 5, 0).
		voteByHands(8, 13, "m3", "Bầu 01 người vào Tổ kiểm phiếu", 5, 0).
		at(8, 20, meeting.ItemBegun{Item: "count"}).
		at(8, 30, meeting.ItemBegun{Item: "orders"},
			meeting.DecisionMade{ID: "d1", Text: "Thông qua biên bản Hội nghị"}).
		at(8, 40, meeting.ItemBegun{Item: "end"}).at(8, 50, meeting.Closed{}).
		wantMinutes("Biên bản lần trước", "Thư ký đọc biên bản.", "“Thông qua biên bản phiên họp trước”", "Thảo luận",
			"ghi nhớ",
			"Bầu Tổ kiểm phiếu", "“Bầu 01 người vào Tổ kiểm phiếu”", "Tổ kiểm phiếu: Đại diện Sở E.",
			"Phát biểu chỉ đạo", "Thông qua biên bản Hội nghị.", "Bế mạc", "Các quyết định")
}

// TestMinutes_ApprovedWithoutTheirItem checks that the approval item is not
// listed as not reached, and that the approval does not appear under the
// previous meeting's minutes.
func TestMinutes_ApprovedWithoutTheirItem(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) {
		s.Items[1] = meeting.NewItem{ID: "last", Name: "Biên bản lần trước", Part: meeting.LastTime}
		s.Items[2] = meeting.NewItem{ID: "end", Name: "Thông qua biên bản, bế mạc", Part: meeting.Closing}
	}).callRoll()
	h.at(8, 6, meeting.ItemBegun{Item: "last"}, meeting.ItemNoted{Item: "last", Note: "Thư ký đọc biên bản"}).
		at(8, 10, meeting.ItemBegun{Item: "rest"}).voteByHands(8, 11, "m1", "Thông qua biên bản Hội nghị", 5, 0).
		at(8, 50, meeting.Closed{}).
		wantMinutes("Thư ký đọc biên bản.", "Việc khác", "“Thông qua biên bản Hội nghị”").wantNotInMinutes("bế mạc")
}

func TestMinutes_NamesTellersOnceUnderTheirItem(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) {
		s.Items[3] = meeting.NewItem{ID: "rest", Name: "Cử người kiểm phiếu", Part: meeting.Tellers}
	}).callRoll()
	h.at(8, 20, meeting.ItemBegun{Item: "rest"}).wantMinutes("Cử người kiểm phiếu", "Tổ kiểm phiếu: Đại diện Sở E.")
	h.at(8, 21, meeting.ItemNoted{Item: "rest", Note: "Hội nghị cử đại diện Sở E kiểm phiếu"})
	_, under, _ := strings.Cut(strings.Join(bodyLines(Minutes(h.m)), "\n"), "Cử người kiểm phiếu")
	if strings.Contains(under, "Tổ kiểm phiếu:") {
		t.Error(under)
	}
}

// TestInvitation_IgnoresChangesDuringMeeting checks that the invitation and
// agenda stay as they were sent when the items, officers or place change.
func TestInvitation_IgnoresChangesDuringMeeting(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) {
		s.Info.Place = "Hội trường A"
		s.Officers = append(s.Officers,
			meeting.Officer{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Lê A"}})
	})
	sent := func() []Document { return append(Invitation(h.m), Programme(h.m)...) }
	before := sent()
	h.callRoll()
	moved := h.m.Info
	moved.Place = "Phòng họp 2"
	h.at(8, 6, meeting.ItemMoved{Item: "vote", Before: "talk"},
		meeting.ItemInserted{NewItem: meeting.NewItem{ID: "more", Name: "Việc đột xuất", Part: meeting.Other}},
		h.m.ChangeInfo(moved), meeting.OfficerRemoved{Officer: "chair"})
	if after := sent(); !reflect.DeepEqual(before, after) {
		t.Errorf("%v was sent, and is now %v", before, after)
	}
}

func TestMinutes_ShowsLateWithdrawalUnderItsItem(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) { s.Items[1].Part = meeting.Nomination }).callRoll()
	h.at(8, 8, meeting.ItemBegun{Item: "talk"}).nominateFour()
	h.at(8, 13, meeting.ItemBegun{Item: "rest"})
	h.at(8, 14, meeting.NominationsReopened{Title: "flag"},
		meeting.NomineeRuled{
			Title: "flag", Nominee: "n-c", Standing: meeting.Withdrawn, Reason: "đã được tặng năm trước",
		},
		meeting.NominationsClosed{Title: "flag"})
	h.wantMinutes("## 2. Thảo luận", "Cờ thi đua: có 04 đơn vị được giới thiệu:", "- Sở C;",
		"Hội nghị chốt danh sách gồm 04 đơn vị.",
		". Việc khác", "Cờ thi đua: Mở lại danh sách.", "Cờ thi đua: Sở C, xin rút (lý do: đã được tặng năm trước).",
		"Cờ thi đua: Hội nghị chốt danh sách gồm 03 đơn vị.")
}

func TestMinutes_KeepsReasonOfEachNomineeRuling(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) { s.Items[1].Part = meeting.Nomination }).callRoll()
	ruled := meeting.NomineeRuled{Title: "flag", Nominee: "n-c", Standing: meeting.Ineligible, Reason: "thiếu hồ sơ"}
	h.at(8, 8, meeting.ItemBegun{Item: "talk"}).nominateFour().
		at(8, 12, meeting.NominationsReopened{Title: "flag"}, ruled)
	ruled.Standing, ruled.Reason = meeting.Withdrawn, "nhầm"
	h.at(8, 13, meeting.ItemBegun{Item: "rest"}, ruled)
	h.at(8, 14, meeting.NomineeChanged{
		Title: "flag", NewNominee: meeting.NewNominee{ID: "n-c", Unit: "c"}, Reason: "đã được tặng năm trước",
	})
	h.wantMinutes("- Sở C;", "Cờ thi đua: Mở lại danh sách.",
		"Cờ thi đua: Sở C, không đủ điều kiện (lý do: thiếu hồ sơ).",
		"Cờ thi đua: Sở C, xin rút (lý do: đã được tặng năm trước).")
}

// TestMinutes_ListsNomineesAtVoteWithoutNominationsItem checks that the list
// appears as it was at the vote, and that withdrawals appear where they
// happened.
func TestMinutes_ListsNomineesAtVoteWithoutNominationsItem(t *testing.T) {
	h := newTestMeeting(t).callRoll()
	ruled := meeting.NomineeRuled{Title: "flag", Nominee: "n-d", Standing: meeting.Withdrawn}
	h.at(8, 8, meeting.ItemBegun{Item: "talk"}).nominateFour().
		at(8, 12, meeting.NominationsReopened{Title: "flag"}, ruled, meeting.NominationsClosed{Title: "flag"})
	h.at(8, 30, meeting.ItemBegun{Item: "vote"}).enterBallots(9, "r", "100", "010").
		at(9, 30, meeting.RoundVoided{Round: "r", Reason: "thiếu dấu"})
	ruled.Nominee, ruled.Reason = "n-c", "nhường đơn vị khác"
	h.at(9, 40, meeting.ItemBegun{Item: "rest"}, meeting.NominationsReopened{Title: "flag"}, ruled)
	h.wantMinutes("## 2. Thảo luận", "Cờ thi đua: Sở D, xin rút.", "## 3. ", "có 03 đơn vị được giới thiệu:", "- Sở C.",
		"## 4. Việc khác", "Cờ thi đua: Sở C, xin rút (lý do: nhường đơn vị khác).")
}

// TestMinutes_IndependentListDropsInheritedRulings checks that rulings on
// another vote's winners do not carry over when an award gets its own list.
func TestMinutes_IndependentListDropsInheritedRulings(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) {
		state := s.Titles[0]
		state.ID, state.Name, state.From = "state", "Bằng khen", "flag"
		s.Titles = append(s.Titles, state)
	}).callRoll().nominateFour()
	h.enterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").declare(9, 30, "r", "")
	h.at(9, 40, meeting.NomineeRuled{Title: "state", Nominee: "n-a", Standing: meeting.Withdrawn})
	independent := h.m.Title("state").NewTitle
	independent.From = ""
	h.at(9, 41, meeting.TitleChanged{NewTitle: independent},
		meeting.Nominated{Title: "state", NewNominee: meeting.NewNominee{ID: "n-new", Unit: "e"}}).
		wantMinutes("Bằng khen: có 01 đơn vị được giới thiệu:", "- Sở E")
}

func TestConclusions_IncludesElectionUnderAnyItem(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) { s.Items[3].Part = meeting.Tellers }).callRoll().nominateFour()
	h.at(8, 30, meeting.ItemBegun{Item: "rest"}).enterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").
		declare(9, 30, "r", "")
	docs := Conclusions(h.m)
	if len(docs) != 1 || !strings.Contains(strings.Join(bodyLines(docs[0]), "\n"), "Sở A") {
		t.Errorf("the resolutions are %v", docs)
	}
}

// TestMinutes_KeepsNomineesWhereListFirstClosed covers a list that closed
// before the nominations item began, and then reopened.
func TestMinutes_KeepsNomineesWhereListFirstClosed(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) { s.Items[3].Part = meeting.Nomination }).callRoll()
	h.at(8, 6, meeting.ItemBegun{Item: "talk"}).nominateFour()
	h.at(8, 14, meeting.NominationsReopened{Title: "flag"},
		meeting.NomineeRuled{Title: "flag", Nominee: "n-c", Standing: meeting.Withdrawn})
	h.at(8, 20, meeting.ItemBegun{Item: "rest"}).
		wantMinutes("## 2. Thảo luận", "Cờ thi đua: có 04 đơn vị được giới thiệu:", "Sở C, xin rút", "## 4. Việc khác").
		wantNotInMinutes("## 4. Việc khác\nTừ 08 giờ 20.\nCờ thi đua")
}
