package papertest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/internal/signedtext"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/minutes"
)

func dumpAll(documents []paper.Document) (text string) {
	for _, d := range documents {
		text += papertest.DumpDocument(d)
	}
	return text
}

func TestAmendment_FollowsMovedOnlyIfGrammatical(t *testing.T) {
	for words, want := range map[string]string{
		"add two ladders":     "moved to amend as follows: “Add two ladders.”",
		"to $500 instead":     "moved to amend as follows: “To $500 instead.”",
		"to the end add nets": "moved to amend as follows: “To the end add nets.”",
		"to add two ladders":  "moved to add two ladders.",
		"that it be painted":  "moved that it be painted.",
	} {
		amendAndCarry(openParish(t, meeting.America, "Warden"), words).WantMinutes("Cllr Cy Marsh " + want)
	}
}

func TestNominations_SayThatNomineeDeclined(t *testing.T) {
	for reason, want := range map[string]string{
		"Declined.":             "(declined the nomination)",
		"declined, moving away": "(declined the nomination, moving away)",
		"declined to stand":     "(declined to stand)",
		"declining health":      "(withdrew: declining health)",
		"decline in health":     "(withdrew: decline in health)",
		"her employer declined": "(withdrew: her employer declined)",
	} {
		holdParishElection(openParish(t, meeting.Britain, "Warden"), reason).WantMinutes("Di Frost " + want)
	}
}

func TestElection_GivesTitlesThroughout(t *testing.T) {
	h := holdParishElection(openParish(t, meeting.Britain, "Warden"), "")
	h.WantMinutes("Cllr Cy Marsh (nominated by Cllr Ada Reed; seconded by Cllr Ben Holt)", "Cllr Di Frost (withdrew)",
		"Votes: Cllr Cy Marsh 2, Cllr Ed Lake 2.", "Cllr Cy Marsh and Cllr Ed Lake",
		"Cllr Cy Marsh was elected on the casting vote of the Chair.")

	before := h.Entry(meeting.VoteKey("r")).GeneratedLines
	after := h.Reword(meeting.VoteKey("r"), "Cy won.").Entry(meeting.VoteKey("r")).GeneratedLines
	if !slices.Equal(after, before) {
		t.Errorf("an edit changed the generated text from\n%q\nto\n%q", before, after)
	}
}

func TestMotion_GivesTitleOfMemberWithInterest(t *testing.T) {
	h := openParish(t, meeting.Britain, "Warden").Now(meeting.InterestDeclared{Unit: "p3", Item: "elections"})
	h.VoteByHands(19, 40, "m", "That the roof be mended", 2, 1).WantMinutes("Not counted: Cllr Cy Marsh (interest")

	before := h.Entry(meeting.VoteKey("m")).GeneratedLines
	after := h.Reword(meeting.VoteKey("m"), "Agreed.").Entry(meeting.VoteKey("m")).GeneratedLines
	if !slices.Equal(after, before) {
		t.Errorf("an edit changed the generated text from\n%q\nto\n%q", before, after)
	}
}

func TestCoOption_ElectsNobody(t *testing.T) {
	for _, l := range []meeting.Language{meeting.Britain, meeting.America} {
		h := holdParishElection(openParish(t, l, "Co-option"), "").WantMinutes("Cy Marsh was co-opted")
		h.WantNotInMinutes("lected", "lection of")
		h.UseStyle(meeting.FullRecord).WantNotInMinutes("lected", "lection of")
	}
	holdParishElection(openParish(t, meeting.Britain, "Co-option Panel"), "").WantMinutes("Cy Marsh was elected")
}

func TestCoOption_IsOfferedOnlyIfHeadingHoldsOne(t *testing.T) {
	m := openParish(t, meeting.Britain, "Warden").M
	isOffered := func(heading string) bool {
		rows := m.GuessBusiness(meeting.NewItem{ID: "new", Name: heading, Type: meeting.Other})
		return slices.ContainsFunc(rows, func(p meeting.PlanRow) bool {
			return p.OffersElection() && strings.Contains(strings.ToLower(p.Offer), "option")
		})
	}

	for heading := range strings.SplitSeq("Co-option of two councillors|CO-OPTION OF A TRUSTEE|Cooption of members|"+
		"Co-option of a councillor (report attached)|Co-option of a member under the co-option policy|"+
		"To consider the co-option of a councillor|Casual vacancy: co-option of a councillor", "|") {
		if !isOffered(heading) {
			t.Errorf("%q offers no election", heading)
		}
	}
	for heading := range strings.SplitSeq("To consider two applications for co-option|Co-option policy|"+
		"Policy on co-option of councillors|Report on the co-option of trustees|Welcome to co-opted members|"+
		"Review of the co-option of governors|Co-op bank account|Adoption of the accounts|Options for the hall|"+
		"Co-option of Members Policy|Co-option of councillors - update|Co-option of trustees (procedure)|"+
		"Co-operation of the clubs|Advertising the co-option of a councillor|Co-opted members' declarations", "|") {
		if isOffered(heading) {
			t.Errorf("%q offers an election", heading)
		}
	}
}

func TestVietnameseMotion_DoublesNoVerb(t *testing.T) {
	agreed := meeting.Statement{Word: meeting.WordAgreed}
	byAll := meeting.Statement{Word: meeting.WordCarried, Assent: meeting.Unanimous, InPercent: true}
	h := openCluster(t, "", "Việc khác").Vote("m1", "Thống nhất kế hoạch năm tới", 5, 0).
		Vote("m2", "Đồng ý mua máy", 3, 2).Vote("m3", "Nhất trí tăng quỹ", 1, 4).Vote("m4", "Phê duyệt dự toán", 5, 0).
		Now(meeting.ResultStated{ID: "m5", Question: "Thống nhất lịch họp", Statement: agreed},
			meeting.ResultStated{ID: "m6", Question: "Thống nhất mức chi", Statement: byAll}).
		Vote("m7", "Đồng phục mới", 5, 0).Now(meeting.DecisionMade{ID: "d1", Text: "giữ lịch trực."})

	h.WantMinutes("Hội nghị thống nhất kế hoạch năm tới (05/05", "Hội nghị biểu quyết đồng ý mua máy (03/05",
		"không thông qua nội dung “Nhất trí tăng quỹ”", "Hội nghị nhất trí phê duyệt dự toán (",
		"Hội nghị thống nhất lịch họp.", "Hội nghị thống nhất mức chi (100% tán thành).", "thông qua: Đồng phục mới")
	papertest.WantInOrder(t, paper.KindNamed("conclusions").Build(h.M)[0], "4. Thống nhất lịch họp.",
		"5. Thống nhất mức chi.",
		"7. Giữ lịch trực.")
}

func TestPresenter_HasOnlyPostOfProgramme(t *testing.T) {
	for who, want := range map[string]string{
		"Đ/c Vũ Thị Dung, Cụm phó":        "Cụm phó",
		"Đ/c Vũ Thị Dung, Phó trưởng cụm": "Phó trưởng cụm",
		"Đ/c Vũ Thị Dung":                 "Vụ trưởng Sở B, Phó Trưởng Cụm",
	} {
		h := openCluster(t, who, "Việc khác").Now(meeting.ItemFinished{Item: "talk"})
		h.WantMinutes("Vũ Thị Dung, " + want + ".")
	}
}

func TestItemNumbers_AgreeAfterWelcome(t *testing.T) {
	h := openCluster(t, "", "Việc khác").Write(meeting.ItemSection("talk"), "Cụm đạt kế hoạch.")
	for range 2 {
		h.WantMinutes("2. Báo cáo tổng kết")
		papertest.WantInDocument(t, paper.KindNamed("programme").Build(h.M)[0], "\n2 | ", "\n4 | ")
		got := h.M.Item("talk").Heading() + "|" + h.M.Item("tea").Heading()
		if got != "2. Báo cáo tổng kết|Đón tiếp đại biểu" {
			t.Errorf("the headings are %q", got)
		}
		h.Write(meeting.ItemSection("tea"), "Chụp ảnh chung.")
	}

	h.M.Item("tea").Label = "1."
	if programme := dumpAll(paper.KindNamed("programme").Build(h.M)); strings.Contains(programme, "1. Đón tiếp") {
		t.Errorf("the welcome keeps its typed number:\n%s", programme)
	}
}

func TestTellersReport_CallsNoRenamingACorrectedResult(t *testing.T) {
	h := rename(holdParishElection(openParish(t, meeting.Britain, "Warden"), ""), "Cy Marsh", "Cy Talbot")
	report := dumpAll(paper.Counts(h.M)) + papertest.DumpDocument(paper.Minutes(h.M))
	if strings.Contains(report, "Warden was corrected") || strings.Count(report, "name was corrected. Reason") != 2 {
		t.Errorf("the report and the minutes are:\n%s", report)
	}
}

func TestConclusions_IntroduceConcludingRemarks(t *testing.T) {
	for heading, who := range map[string]string{
		"Hiệu trưởng kết luận":                        "Hiệu trưởng",
		"Kết luận của Hiệu trưởng":                    "Hiệu trưởng",
		"Cụm trưởng phát biểu kết luận Hội nghị":      "Cụm trưởng",
		"Ý kiến kết luận của đồng chí Giám đốc Sở":    "Đồng chí Giám đốc Sở",
		"Chủ tọa kết luận, bế mạc":                    "Chủ tọa",
		"Kết luận":                                    "Cuộc họp",
		"Hiệu trưởng phát biểu và kết luận":           "Hiệu trưởng",
		"Bí thư chi bộ phát biểu và kết luận":         "Bí thư chi bộ",
		"Hiệu trưởng kết luận và giao nhiệm vụ":       "Hiệu trưởng",
		"Hiệu trưởng kết luận và chỉ đạo":             "Hiệu trưởng",
		"Hiệu trưởng chỉ đạo và kết luận":             "Hiệu trưởng",
		"Kết luận và chỉ đạo của Hiệu trưởng":         "Hiệu trưởng",
		"Hiệu trưởng có ý kiến và kết luận":           "Hiệu trưởng",
		"Hiệu trưởng kết luận và triển khai nhiệm vụ": "Hiệu trưởng",
		"Kết luận của Hiệu trưởng và bế mạc":          "Hiệu trưởng",
		"Bà Vũ Thị Hạnh, Hiệu trưởng, kết luận":       "Bà Vũ Thị Hạnh, Hiệu trưởng,",
		"Bà Hạnh, hiệu trưởng, kết luận":              "Bà Hạnh, hiệu trưởng,",
		"Bí thư chi bộ, Hiệu trưởng kết luận":         "Bí thư chi bộ, Hiệu trưởng,",
		"Bí thư Đảng ủy, Chủ tịch xã kết luận":        "Bí thư Đảng ủy, Chủ tịch xã,",
	} {
		h := confirmRemarks(conclude(openCluster(t, "", heading)))
		papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("conclusions").Build(h.M)),
			"\n"+who+" kết luận như sau:\nCác tổ nộp hồ sơ đúng hạn.")
	}
}

func TestConclusions_LeaveOutOtherItems(t *testing.T) {
	h := conclude(openCluster(t, "", "Việc khác"))
	for heading := range strings.SplitSeq("Thông qua kết luận|Thông qua kết luận Hội nghị|Dự thảo kết luận|"+
		"Triển khai kết luận của Ban Thường vụ|Quán triệt Kết luận số 21|Kết luận số 21-KL/TW|Kết luận thanh tra|"+
		"Công bố kết luận thanh tra|Báo cáo thực hiện kết luận|Thảo luận và kết luận|Góp ý dự thảo kết luận|"+
		"Kết luận của Bộ Chính trị về cán bộ|Kết luận của Giám đốc tại cuộc họp trước|Kiểm điểm kết luận|"+
		"Kết luận kiểm tra|Kết luận giám sát|Đọc kết luận|Thư ký đọc kết luận|Hiệu trưởng triển khai kết luận|"+
		"Giám đốc công bố kết luận|Chủ tọa thông qua kết luận|Đ/c Hà quán triệt kết luận của Tỉnh ủy|"+
		"Phát biểu chỉ đạo|Hiệu trưởng phát biểu|Kết quả thi đua|Kết nạp hội viên|Thảo luận|Tham luận|Bế mạc|"+
		"Sơ kết thực hiện kết luận|Phổ biến kết luận|Rà soát các kết luận|Kết luận của đoàn kiểm tra|"+
		"Hiệu trưởng giải đáp ý kiến và kết luận|Hiệu trưởng kết luận và giải đáp thắc mắc|Ý kiến và kết luận|"+
		"Chủ tọa tiếp thu, giải trình, kết luận|Lãnh đạo phát biểu, Chủ tọa kết luận|Chủ tọa giải đáp - kết luận|"+
		"Giáo viên hỏi, Hiệu trưởng kết luận|Kết luận của Hiệu trưởng và thảo luận|Chủ tọa lấy ý kiến và kết luận|"+
		"Hiệu trưởng giải đáp ý kiến GV và kết luận|Hiệu trưởng trả lời Công đoàn, kết luận|"+
		"Hiệu trưởng giải đáp / kết luận|Hiệu trưởng và Chủ tịch Công đoàn kết luận|"+
		"Kết luận, bế mạc", "|") {
		item := meeting.NewItem{ID: "rest", Name: heading, Type: meeting.TypeOfNewItem(heading)}
		if notice := dumpAll(paper.KindNamed("conclusions").Build(h.Now(meeting.ItemChanged{NewItem: item}).
			M)); notice != "" {
			t.Errorf("%q gives the notice\n%s", heading, notice)
		}
	}
}

func TestConclusions_KeepRemarksOnceSigned(t *testing.T) {
	h := confirmRemarks(conclude(openCluster(t, "", "Cụm trưởng kết luận")))
	h.Now(meeting.ItemFinished{Item: "rest"}, meeting.Closed{Draft: true})
	papertest.WantInOrder(t,
		papertest.OnlyDocument(t, paper.KindNamed("conclusions").Build(h.Now(paper.Sign(h.M)...).M)), "nộp hồ sơ")
}

func TestConclusions_KeepUnaskedRemarksOfEarlierSigning(t *testing.T) {
	h := conclude(openCluster(t, "", "Cụm trưởng kết luận"))
	h.Now(meeting.ItemFinished{Item: "rest"}, meeting.Closed{Draft: true})
	h.Now(h.M.SignWithText(signedtext.Encode([]signedtext.Document{{Type: "concluding-remarks"}}), nil)...)

	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("conclusions").Build(h.M)),
		"kết luận như sau:\nCác tổ nộp hồ sơ")
	if remarks := minutes.ProposedRemarks(h.M); remarks != nil {
		t.Errorf("the signed notice proposes %v", remarks)
	}
}

func TestConclusions_LeaveOutConfidentialRemarks(t *testing.T) {
	h := confirmRemarks(conclude(openCluster(t, "", "Cụm trưởng kết luận")))
	h.Now(meeting.ConfidentialitySet{Item: "rest", Confidential: true})
	for _, k := range paper.Kinds() {
		if !strings.Contains(k.Name, "confidential") && strings.Contains(fmt.Sprint(k.Build(h.M)), "nộp hồ sơ") {
			t.Errorf("%s has the confidential text", k.Name)
		}
	}
}

// confirmRemarks puts every proposed paragraph in the notice of conclusions.
func confirmRemarks(h *papertest.Meeting) *papertest.Meeting {
	h.T.Helper()
	answer := meeting.ParagraphsAnswered{Doubt: meeting.NoticeDoubt}
	for _, r := range minutes.ProposedRemarks(h.M) {
		answer.Yes = append(answer.Yes, meeting.ParagraphDigest(r.Section, r.Text))
	}
	return h.Now(answer)
}
