package heading_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/parse/heading"
)

// describe returns the share in title as in ">2/3 present", and its evidence.
func describe(title string, lines ...string) (string, heading.Evidence) {
	x := heading.ShareOf(meeting.Britain, title, lines)
	sign := map[bool]string{true: ">"}[x.Rule.Strict]
	return sign + x.Rule.Threshold.String() + " " + string(cmp.Or(x.Rule.Base, tally.Voters)), x.Evidence
}

func TestShareOf_FindsSharesOfVotes(t *testing.T) {
	for title, want := range map[string]string{
		"Change of name (two-thirds vote required)":                   "2/3 voters",
		"Sale (two-thirds vote required by Article 5)":                "2/3 voters",
		"Sale (75% of votes cast are needed)":                         "75/100 cast",
		"Sale (two-thirds of the membership must agree)":              "2/3 members",
		"Change of name - 2/3rds majority needed":                     "2/3 voters",
		"Change of name [requires a ¾ vote to pass]":                  "3/4 voters",
		"Change of name: 75 per cent of votes cast":                   "75/100 cast",
		"Change of name (majority of two-thirds of members present)":  "2/3 present",
		"Change of name (two-thirds of those present and voting)":     "2/3 cast",
		"Change of name (more than 60% in favour under Rule 12)":      ">60/100 voters",
		"Change of name (majority of all members)":                    ">1/2 members",
		"Change of name (unanimous vote required)":                    "100/100 voters",
		"Change of name by a three-quarters majority":                 "3/4 voters",
		"Change of name requires a 2/3 vote.":                         "2/3 voters",
		"Special Resolution: change of name":                          "3/4 cast",
		"Special resolution (two-thirds majority)":                    "2/3 voters",
		"Đổi tên Hội (cần 2/3 số phiếu tán thành)":                    "2/3 voters",
		"Đổi tên Hội (phải được ít nhất 2/3 tổng số đại biểu đồng ý)": "2/3 members",
		"Đổi tên Hội, hai phần ba số hội viên có mặt tán thành":       "2/3 present",
		"Đổi tên Hội (tỷ lệ thông qua: 65% số phiếu biểu quyết)":      "65/100 voters",
		"Đổi tên Hội (tỷ lệ thông qua 65%)":                           "65/100 voters",
		"Đổi tên Hội (từ 80% số phiếu trở lên)":                       "80/100 voters",
		"Đổi tên Hội (trên 2/3 số phiếu, theo Điều 12)":               ">2/3 voters",
		"Đổi tên Hội cần ba phần tư số phiếu":                         "3/4 voters",
		"Biểu quyết đổi tên Hội theo đa số 2/3":                       "2/3 voters",
	} {
		if got, evidence := describe(title); got != want || evidence != heading.OfVotes {
			t.Errorf("%s: got %q with evidence %d, want %q", title, got, evidence, want)
		}
	}
}

func TestShareOf_TakesNoOtherShareForOneOfVotes(t *testing.T) {
	for _, title := range []string{
		"Minutes (2/3)",
		"Report (needed by 2/3)",
		"Vote on the sale of two-thirds of the orchard",
		"Vote to buy a half share of the field",
		"Vote on a 75% discount",
		"Cut the dues by two-thirds",
		"Third quarter accounts",
		"Survey (80% of members)",
		"Quorum (two-thirds of members)",
		"Budget (2/3 vote not required)",
		"Staff survey (80% in favour)",
		"Replace the two-thirds vote with a simple majority",
		"Adopt rule requiring a three-quarters vote for sales",
		"Kết quả lấy ý kiến: 85% hội viên đồng ý",
		"Thẩm tra tư cách đại biểu (trên 2/3 số đại biểu có mặt)",
		"Majority report",
		"Amend Rule 5 to require a two-thirds vote for dues",
		"Biểu quyết kế hoạch ngày 2/3",
		"Thông qua biên bản (ngày 3/4)",
		"Thông qua 2/3 kinh phí",
		"Biểu quyết tăng 60% hội phí",
		"Chia cổ tức (tỷ lệ 65%)",
		"Điểm danh (45/50 đại biểu có mặt)",
		"Thông qua bản Điều lệ",
		"Thông qua kế hoạch giải ngân (phải đạt 95%)",
		"Playground grant: match funding (75% required)",
		"Motion: that a two-thirds majority be required for loans",
	} {
		if got, evidence := describe(title); evidence == heading.OfVotes {
			t.Errorf("%s: got %q as a share of the votes", title, got)
		}
	}
}

func TestShareOf_MissesNoShareAmongUnknownWords(t *testing.T) {
	for title, want := range map[string]string{
		"Change of name (two thirds)":      "2/3 voters",
		"Sale, to be agreed unanimously":   "100/100 voters",
		"Sửa đổi Quy chế (cần 8/12 phiếu)": "8/12 voters",
		"Change of name (needs 2/3)":       "2/3 voters",
		"Rule 4 (requires a two-thirds majority of members present and entitled to vote)": "2/3 present",
		"Merger, for which the constitution demands “75%”":                                "75/100 voters",
		"Sửa đổi Quy chế (cần 2/3)":                                                       "2/3 voters",
		"Thông qua Quy chế (2/3 số thành viên Hội đồng tán thành)":                        "2/3 members",
		"Miễn nhiệm Trưởng ban, quy chế đòi ba phần tư":                                   "3/4 voters",
	} {
		if got, _ := describe(title); got != want {
			t.Errorf("%s: got %q, want %q", title, got, want)
		}
	}
	if got, _ := describe("Rule 4", "Note that this takes two-thirds."); got != "2/3 voters" {
		t.Errorf("got %q from a line beneath the heading", got)
	}
}

func TestSharesOf_MissesNoShareOfAllMembers(t *testing.T) {
	for words, want := range map[string]bool{
		"two-thirds of all voting members":              true,
		"two-thirds of the voting membership":           true,
		"two-thirds of the eligible (paid-up) members":  true,
		"two-thirds of the (paid-up) members":           true,
		"75% of members with voting rights":             true,
		"75% of those entitled to vote":                 true,
		"a majority of the sitting directors":           true,
		"two-thirds of the committee":                   true,
		"a two-thirds vote, all members":                true,
		"two-thirds of the Council) - Clerk to present": true,
		"2/3 tổng số giáo viên":                         true,
		"75% số hội viên có quyền biểu quyết":           true,
		"a two-thirds vote":                             false,
		"a two-thirds vote under Rule 9":                false,
		"two-thirds of the members voting":              false,
		"two-thirds of those voting":                    false,
		"two-thirds of the voting members present":      false,
		"two-thirds of the paid-up members present":     false,
		"two-thirds of the votes properly cast":         false,
		"2/3 số giáo viên có mặt":                       false,
		"funds), a 75% discount":                        false,
	} {
		shares := heading.SharesOf(meeting.Britain, "Bylaws (requires "+words+")", nil)
		isOfMembers := func(x heading.Share) bool { return x.Rule.Base == tally.Members }
		if got := slices.ContainsFunc(shares, isOfMembers); got != want || shares == nil {
			t.Errorf("%s: got %+v", words, shares)
		}
	}
}

func TestSharesOf_GivesMentionNoTotal(t *testing.T) {
	for words, want := range map[string]tally.Base{
		"Replant two-thirds of the orchard":              "",
		"Sale of three-quarters of the field":            "",
		"Approval of a 75% discount":                     "",
		"Vote on a 75% discount for members":             "",
		"Kế hoạch bê tông hóa 2/3 tuyến đường":           "",
		"Merger if two-thirds of the committee agree":    tally.Members,
		"Sửa quy chế khi 2/3 tổng số giáo viên nhất trí": tally.Members,
	} {
		if got := heading.ShareOf(meeting.Britain, words, nil); got.Rule.Base != want || got.Text == "" {
			t.Errorf("%s: got %+v", words, got)
		}
	}
}

// everydayHeadings have neither a share nor a limit.
var everydayHeadings = []string{
	"Apologies for absence", "Minutes of the meeting on 3/4/2026", "Matters arising", "Accounts for 2025/26",
	"Third quarter accounts", "To adopt the half year accounts", "Election of Treasurer", "Ban on dogs in the hall",
	"Minutes dated 2/3", "Planning application 24/0153", "Any other business", "Long service awards",
	"Report of the board", "Members present", "Budget 2027/28", "Vote of thanks", "Half term opening",
	"Khai mạc", "Thông qua chương trình", "Báo cáo quý III", "Kế hoạch ngày 2/3", "Kế hoạch ngày 1/5",
	"Bầu Ban Chấp hành nhiệm kỳ 2025-2030", "Thông qua bản Điều lệ", "Nghị quyết số 12/2026", "Ý kiến của các ban",
	"Bình xét Lao động tiên tiến", "Bình xét Giấy khen nhân dịp 20/11", "Bình xét Giấy khen năm học 2026-2027",
	"Thảo luận, bình xét Lao động tiên tiến", "Bình xét Giấy khen về bảo vệ môi trường", "Bình xét Giấy khen đột xuất",
	"Bình xét Giấy khen xây dựng nông thôn mới", "Thống nhất danh sách Lao động tiên tiến",
	"Bình xét Tập thể lao động xuất sắc", "Bình xét Giấy khen của UBND thành phố Hải Phòng",
	"Bình xét Huân chương Lao động hạng Ba", "Bình xét Giấy khen công tác thiếu nhi", "Bình xét Giấy khen ngày 8/3",
	"Bình xét Lao động tiên tiến (bỏ phiếu kín)", "Khen thưởng theo Thông tư 01/2024",
	"Minutes of the meeting of 3/4", "Xét kỷ luật học sinh lớp 6/7", "Bình xét Giấy khen nhân dịp Quốc khánh 2/9",
}

func TestHeadings_EverydayOnesSayNothing(t *testing.T) {
	for _, title := range everydayHeadings {
		if got, evidence := describe(title); evidence != heading.NoShare {
			t.Errorf("%s: found the share %q", title, got)
		}
		if heading.SuggestsLimit(title) {
			t.Errorf("%s: found a limit", title)
		}
	}
}

func TestShareOf_TakesNoNumberOfSeatsForShare(t *testing.T) {
	for _, title := range []string{
		"Bầu 2 ủy viên Ban liên lạc", "Bầu 01 thành viên Ban kiểm soát", "Bầu hai đại biểu dự đại hội", "Phần 2: Bầu cử",
		"Bầu ba ủy viên Ban Chấp hành năm 2027", "Hơn 3 năm hoạt động của Ban", "Election of two members of the board",
		"Booking 2 half days", "Fees from 1/1", "Election of three trustees for the fourth quarter",
	} {
		if got, evidence := describe(title); evidence != heading.NoShare {
			t.Errorf("%s: found the share %q", title, got)
		}
	}
}

func TestSuggestsLimit_FindsLimitsWithoutQuota(t *testing.T) {
	for _, words := range []string{
		"(20%)", "(không quá 15%)", "(tỷ lệ 1/3)", "(03/12 đơn vị)", "cho cá nhân xuất sắc nhất", "cho đơn vị dẫn đầu",
		"(tối đa sáu người)", "(mỗi tổ một người)", "(3-5 cá nhân)", "theo chỉ tiêu được giao", "(70%)",
		"(không nhiều hơn 20%)", "(không được trên 15%)", "(not more than 20%)",
		"(không quá 2/3 số đơn vị)", "(15% tổng số lao động tiên tiến, trên 2/3 số phiếu)",
	} {
		if !heading.SuggestsLimit("Bình xét Giấy khen " + words) {
			t.Errorf("%s: found no limit", words)
		}
	}
	if heading.SuggestsLimit("Bình xét Giấy khen (tỷ lệ tán thành 70%)") {
		t.Error("took a share of the votes for a limit")
	}
	if !heading.SuggestsLimit("Bình xét Giấy khen", "Không quá 20% tổng số cá nhân") {
		t.Error("found no limit in a line beneath the heading")
	}
}

// BenchmarkSharesOf_RepeatedShares reads headings of two lengths. The longer should take ten times as long.
func BenchmarkSharesOf_RepeatedShares(b *testing.B) {
	for _, piece := range []string{"2/3 ", "of the ", "75% needed, ", "two-thirds roof "} {
		for _, length := range []int{1900, 19000} {
			text := strings.Repeat(piece, length/len(piece)) + "2/3"
			b.Run(fmt.Sprint(piece, length), func(b *testing.B) {
				for b.Loop() {
					if len(heading.SharesOf(meeting.Britain, text, nil)) == 0 {
						b.Fatal("no share was found")
					}
				}
			})
		}
	}
}
