package papertest_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/phrase"
)

func TestMinutes_ConciseGolden(t *testing.T) {
	for name, h := range map[string]*papertest.Meeting{
		"club":       papertest.ClosedClub(t),
		"board":      papertest.ClosedAmericanBoard(t),
		"federation": papertest.ClosedFederation(t),
		"staff":      papertest.ClosedStaffMeeting(t),
		"council":    papertest.ClosedCouncil(t),
		"dispute-vi": closedEventfulCouncil(t, meeting.Vietnam),
		"dispute-en": closedEventfulCouncil(t, meeting.Britain),
	} {
		papertest.CheckGolden(t, "concise/"+name, minutes.InStyle(h.M, meeting.ConciseMinutes))
	}
}

// conciseConference returns a conference of five with concise minutes, whose
// discussion is running.
func conciseConference(t *testing.T) *papertest.Meeting {
	t.Helper()
	return papertest.NewMeeting(t).Concise().CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"})
}

func TestMinutes_ConciseMotionIsOneParagraph(t *testing.T) {
	conciseConference(t).
		VoteByHands(8, 20, "r1", "Thông qua báo cáo", 5, 0).
		MoveMotion(8, 30, "r2", "Họp hằng quý", meeting.Motion{}).CountHands(8, 31, "r2", 3, 1, 1).
		VoteByHands(8, 40, "r3", "Cử Sở A dự thi", 1, 4).
		WantMinutes("\nHội nghị nhất trí thông qua báo cáo (05/05 đơn vị tán thành).",
			"thông qua: Họp hằng quý (03/05 đơn vị tán thành, 01 không tán thành, 01 không có ý kiến).\n",
			"không thông qua: Cử Sở A dự thi (01/05 đơn vị tán thành, 04 không tán thành).\n").
		WantNotInMinutes("08 giờ 20", "08 giờ 10", "Cần ", "KẾT LUẬN")
}

func TestMinutes_ConciseMentionsAbsenceOnlyIfItCouldMatter(t *testing.T) {
	h := conciseConference(t).At(8, 15, meeting.UnitsMarked{Units: []meeting.ID{"e"}, Status: meeting.Left})
	h.MoveMotion(8, 20, "clear", "Thông qua báo cáo", meeting.Motion{}).CountHands(8, 21, "clear", 4, 0, 0).
		WantMinutes(
			"Sở E (ra về lúc 08 giờ 15, trong mục 2)", "(04/04 đơn vị tán thành).").WantNotInMinutes("rời phòng họp")
	h.MoveMotion(8, 30, "close", "Thông qua kế hoạch", meeting.Motion{}).CountHands(8, 31, "close", 2, 2, 0).
		WantMinutes("02 không tán thành). Đã rời phòng họp: Sở E.")
}

func TestMinutes_ConcisePutsLongListsInAnnexes(t *testing.T) {
	h := conciseConference(t)
	marks := ""
	for i := range minutes.MaxRowsInBody + 1 {
		n := strconv.Itoa(i + 1)
		h.Now(meeting.Nominated{
			Election: "flag", ID: meeting.ID("n" + n), Name: "Phòng " + n,
		})
		marks += "."
	}
	marks = marks[1:] + "1"
	h.Now(meeting.NominationsClosed{Election: "flag"}).EnterBallots(9, "r", marks, marks, marks, marks, marks).
		Declare(9, 20, "r", "").WantMinutes("Số phiếu: xem Phụ lục kèm theo.").WantNotInMinutes("Phòng 20")
	annexes := paper.Minutes(h.M).Annexes
	if len(annexes) != 1 || !strings.HasPrefix(papertest.BodyLines(paper.Document{Body: annexes[0].Body})[2],
		"1 | Phòng 21 | 05") {
		t.Fatalf("got the annexes %v", annexes)
	}
	if got := paper.Minutes(h.Omit(meeting.VoteKey("r")).M).Annexes; got != nil {
		t.Errorf("an omitted vote has the annexes %v", got)
	}
}

func TestMinutes_RewordingSurvivesChangeOfStyle(t *testing.T) {
	h := conciseConference(t).UseStyle(meeting.FullRecord).
		VoteByHands(8, 20, "agenda", "Thông qua chương trình", 5, 0).VoteByHands(8, 30, "r", "Thông qua báo cáo", 5, 0).
		Reword("times/talk", "Thảo luận kéo dài.").Reword(meeting.VoteKey("r"), "Báo cáo được tán thành.").
		Reword("listed/r", "2. Báo cáo đã được duyệt.")
	keys := []meeting.EntryKey{"times/talk", meeting.VoteKey("r"), "listed/r"}

	h.Concise().WantMinutes("2. Thảo luận\nThảo luận kéo dài.", "Báo cáo được tán thành.", "Báo cáo đã được duyệt.")
	for _, key := range keys {
		h.WantWarning(key, minutes.StyleChanged)
	}
	h.UseStyle(meeting.FullRecord)
	if warned := minutes.EntriesWithWarnings(paper.MinutesSections(h.M)); warned != nil {
		t.Errorf("back in the full record, there are warnings: %v", warned)
	}
	h.Concise()
	for _, key := range keys {
		h.Now(minutes.KeepSecretaryWording(h.Entry(key))).WantWarning(key, minutes.NoWarning)
	}
}

func TestMinutes_EmphasisAloneGetsNoWarningAfterChangeOfStyle(t *testing.T) {
	h := conciseConference(t).UseStyle(meeting.FullRecord).VoteByHands(8, 30, "r", "Thông qua báo cáo", 5, 0)
	key := meeting.VoteKey("r")
	lines := slices.Clone(h.Entry(key).GeneratedLines)
	lines[0] = strings.Replace(lines[0], "báo cáo", "**báo cáo**", 1)

	h.Reword(key, lines...).Concise().WantWarning(key, minutes.NoWarning)
}

func TestFullRecord_HasFiguresBesideRewording(t *testing.T) {
	h := conciseConference(t).VoteByHands(8, 20, "r1", "Thông qua báo cáo", 4, 1).
		VoteByHands(8, 30, "r2", "Họp hằng quý", 1, 4).
		Reword(meeting.VoteKey("r1"), "Báo cáo được tán thành.").Omit(meeting.VoteKey("r2")).
		Write(meeting.ItemSection("talk"), "Lời của thư ký").WantNotInMinutes("Đồng ý: 04", "Họp hằng quý")
	papertest.WantInOrder(t, paper.KindNamed("full-record").Build(h.M)[0], "Lúc 08 giờ 20", "Đồng ý: 04",
		"được ghi là:\nBáo cáo được tán thành.",
		"“Họp hằng quý”", "Lời của thư ký")
}

func TestUnusedPhrases_NamesOnlyThoseThatConciseMinutesOmit(t *testing.T) {
	h := conciseConference(t).Now(meeting.PhrasesSet{Phrases: phrase.Set{
		"votes.passed":     "Hội nghị tán thành.",
		"minutes.chairs":   "Chủ tọa",
		"minutes.came":     "Đầu giờ có {số} đơn vị.",
		"votes.electorate": "Có {có mặt}/{thành viên} khi {cách biểu quyết}.",
		"votes.tied":       "{số} {loại} {bằng phiếu}, {số phiếu}, {số chỗ}: {tên}.",
	}}).VoteByHands(8, 20, "r1", "Thông qua báo cáo", 5, 0).
		WantMinutes("4. Chủ tọa:", "không ý kiến: 0. Hội nghị tán thành.")
	want := []string{"minutes.came", "votes.electorate"}
	if got := minutes.PhrasesOmittedByConciseMinutes(h.M); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := minutes.PhrasesOmittedByConciseMinutes(h.UseStyle(meeting.FullRecord).M); got != nil {
		t.Errorf("the full record does not use %q", got)
	}
}

func TestMinutes_ItemTypeKeepsHeadingAndText(t *testing.T) {
	for _, style := range append(meeting.MinutesStyles(), "") { // an older record has no style
		for _, itemType := range meeting.ItemTypes() {
			h := papertest.NewMeeting(t, func(s *meeting.Setup) {
				s.Info.Settings, s.Elections = meeting.Settings{
					Persons: true, Member: "thành viên", Called: "cuộc họp",
				}, nil
				s.Items[1].Name, s.Items[1].Type = "Công tác chỉ đạo", itemType
			})
			if style != "" {
				h.Now(meeting.MinutesStyleSet{Style: style, Initial: true})
			}
			h.CallRoll()
			for _, id := range []meeting.ID{"talk", "vote", "rest"} {
				h.Now(meeting.ItemBegun{Item: id}).Write(meeting.ItemSection(id), "Ghi ở "+string(id))
			}
			h.WantMinutes("## 2. Công tác chỉ đạo\n",
				"Ghi ở talk\n## 3. Bỏ phiếu\nGhi ở vote\n## 4. Việc khác\nGhi ở rest")
		}
	}
}

func TestMinutes_ItemTypeMovesNoActionOrTypedDecision(t *testing.T) {
	for _, style := range append(meeting.MinutesStyles(), "") { // an older record has no style
		for _, itemType := range meeting.ItemTypes() {
			h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Items[3].Type = itemType })
			if style != "" {
				h.Now(meeting.MinutesStyleSet{Style: style, Initial: true})
			}
			h.CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"},
				meeting.ActionGiven{ID: "task", Text: "Lập dự toán"},
				meeting.DecisionMade{ID: "tellers", Text: "Bầu Tổ kiểm phiếu gồm 03 người"},
				meeting.DecisionMade{ID: "minutes", Text: "Thông qua biên bản Hội nghị"}).
				At(8, 20, meeting.ItemBegun{Item: "rest"})
			for _, typed := range []string{"Lập dự toán", "Bầu Tổ kiểm phiếu gồm", "Thông qua biên bản"} {
				h.WantMinutes("## 2. Thảo luận", typed, "## 4. Việc khác")
			}
		}
	}
}

func TestMinutes_ConcisePrintsDecisionBetweenItemsOnce(t *testing.T) {
	h := papertest.NewMeeting(t).Concise().CallRoll().
		At(8, 10, meeting.ItemBegun{Item: "talk"}, meeting.DecisionMade{ID: "during", Text: "Mua máy in"}).
		At(8, 20, meeting.ItemFinished{Item: "talk"}).At(8, 25, meeting.DecisionMade{ID: "after", Text: "Sơn cổng"})
	h.WantMinutes("Thảo luận\nMua máy in.\nSơn cổng.\n").WantNotInMinutes("KẾT LUẬN")
	h.UseStyle(meeting.FullRecord).WantMinutes("Thảo luận", "Sơn cổng.", "2. Sơn cổng.")
}

func TestMinutes_ActionsWithoutOwnerHaveNoLabelForOne(t *testing.T) {
	h := clubAtAccounts(t)
	for _, id := range []meeting.ID{"hall", "roof"} {
		h.Now(meeting.ActionGiven{
			ID: id, Text: "Paint the " + string(id), Due: "2026-04-03",
		})
	}
	h.WantMinutes("- Paint the hall (due: 3 April 2026).\n- Paint the roof (due: 3 April 2026).").
		WantNotInMinutes("Responsible")
}

func TestMinutes_PersonIsNeverCountedAsCollective(t *testing.T) {
	persons := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Info.Settings.Persons = true }).CallRoll().
		NominateFour()
	persons.WantMinutes("04 cá nhân").WantNotInMinutes("tập thể")
}

func TestDocuments_CountNomineesAsTheAwardsRecipients(t *testing.T) {
	for recipients, want := range map[meeting.Recipients]string{
		meeting.Individuals: "cá nhân", meeting.Collectives: "tập thể",
	} {
		for _, typed := range []string{"Hoa Sen", "Phòng Tổng hợp", "Bà Rịa"} {
			h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Elections[0].For = recipients }).CallRoll().Now(
				meeting.Nominated{Election: "flag", ID: "n", Name: typed},
				meeting.NominationsClosed{Election: "flag"})
			h.EnterBallots(9, "r", "1", "1", "1", "1", "1").Declare(9, 30, "r", "").WantMinutes("01 " + want)
			papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.Proposal(h.M)), "cho 01 "+want+":")
		}
	}
}

func TestMinutes_OneLineMotionHasBoldAndItalics(t *testing.T) {
	for _, h := range []*papertest.Meeting{
		conciseConference(t), conciseConference(t).UseStyle(meeting.FullRecord), clubAtAccounts(t),
	} {
		h.Vote("r1", "Mua **hai** máy *mới*", h.M.Present(), 0).WantMinutes("Mua hai máy mới").WantNotInMinutes("*")
		runs := document.RunsOf(h.Entry(meeting.VoteKey("r1")).Printed[0])
		if !slices.Contains(runs, document.Run{Text: "hai", Bold: true}) {
			t.Errorf("got %v", runs)
		}
	}
}

func TestExtracts_QuoteLostMotionAsConciseMinutesHaveIt(t *testing.T) {
	h := conciseConference(t).VoteByHands(8, 40, "r1", "Cử Sở A dự thi", 1, 4)
	h.WantMinutes(papertest.PlainText(paper.KindNamed("extract").Build(h.M)[0].Body[2]))
}

func TestMinutes_ConciseReportsGuestsDirectionsOnce(t *testing.T) {
	const guest = "đồng chí Mai Văn Tý, Thứ trưởng"
	person := meeting.Person{Honorific: "đồng chí", Name: "Mai Văn Tý", Office: "Thứ trưởng"}
	direct := func(id meeting.ID, text string) meeting.Body {
		return meeting.ActionGiven{ID: id, By: guest, Text: text}
	}
	speech := meeting.NewSpeech{ID: "s", Speaker: guest, Topic: "Phát biểu chỉ đạo"}
	conciseConference(t).Now(meeting.GuestAdded{ID: "leader", Person: person}).
		WantNotInMinutes("Dự và chỉ đạo").
		At(8, 11, meeting.SpeechQueued{NewSpeech: speech}, meeting.SpeechBegun{Speech: "s"}).
		At(8, 15, direct("d1", "Nâng cao nhận thức"), direct("d2", "Nhân rộng điển hình."),
			meeting.SpeechEnded{Speech: "s"}).
		WantMinutes("Dự và chỉ đạo: Đồng chí Mai Văn Tý, Thứ trưởng.\n", "“Phát biểu chỉ đạo”.\nÝ kiến chỉ đạo:",
			"Nâng cao nhận thức\n", "Nhân rộng điển hình.\n").
		WantNotInMinutes("Thứ trưởng, phát biểu chỉ đạo")
}

func TestMinutes_OmitSpeechWithoutWordsIfDirectionsNameSpeaker(t *testing.T) {
	const guest = "đồng chí Mai Văn Tý, Thứ trưởng"
	speech := meeting.NewSpeech{ID: "s", Speaker: guest}
	direction := meeting.NewAction{ID: "d1", By: guest, Text: "Nhân rộng điển hình."}
	conciseConference(t).
		At(8, 11, meeting.SpeechQueued{NewSpeech: speech}, meeting.SpeechBegun{Speech: "s"}).
		At(8, 15, meeting.ActionGiven{NewAction: direction}, meeting.SpeechEnded{Speech: "s"}).
		WantMinutes("Mai Văn Tý", direction.Text).
		WantNotInMinutes("Thứ trưởng, phát biểu.")
}

func TestMinutes_EmptyOpeningHasOnlyTheSecretarysWords(t *testing.T) {
	const stock, own = "Hội nghị nghe tuyên bố lý do và giới thiệu đại biểu.", "Văn phòng giới thiệu đại biểu."
	item := meeting.NewItem{ID: "welcome", Name: "Tuyên bố lý do, giới thiệu đại biểu", Type: meeting.Opening}
	reworded := meeting.EntryEdit{
		Key: "opening/welcome", Lines: []string{own}, Was: []string{stock},
	}
	papertest.NewMeeting(t, func(s *meeting.Setup) { s.Items = append(s.Items, item) }).Concise().CallRoll().
		At(8, 5, meeting.ItemBegun{Item: "welcome"}).
		At(8, 10, meeting.ItemBegun{Item: "talk"}).WantNotInMinutes(stock).
		Now(meeting.MinutesEdited{Entries: []meeting.EntryEdit{reworded}}).
		WantMinutes(item.Name, own, "Thảo luận").WantNotInMinutes(stock).WantWarning(reworded.Key, minutes.NoWarning)
}

func TestUnusedPhrases_CountsThoseInResults(t *testing.T) {
	h := conciseConference(t).Now(meeting.PhrasesSet{Phrases: phrase.Set{
		"votes.result": "suy tôn {danh hiệu} cho {số} {loại}",
	}}).At(8, 30, meeting.ItemBegun{Item: "vote"})
	for _, u := range []meeting.ID{"a", "b"} {
		h.Now(meeting.Nominated{Election: "flag", ID: "n-" + u, Unit: u})
	}
	h.Now(meeting.NominationsClosed{Election: "flag"}).EnterBallots(9, "r", "11", "11", "11", "11", "11").
		Declare(9, 30, "r", "").WantMinutes("Hội nghị suy tôn Cờ thi đua")
	if got := minutes.PhrasesOmittedByConciseMinutes(h.M); len(got) > 0 {
		t.Errorf("%q is printed, but reported as unused", got)
	}
}
