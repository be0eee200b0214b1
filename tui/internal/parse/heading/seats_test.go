package heading_test

import (
	"strconv"
	"strings"
	"testing"

	"thuky/tui/internal/parse/heading"
)

func TestProposeSeats_TakesNumberThatLeadsUpToElection(t *testing.T) {
	others := []string{"Chair", "Auditors", "Cờ thi đua", "Bằng khen"}
	for _, c := range []struct {
		title, election string
		want            int
	}{
		{"Election of three trustees", "Trustees", 3},
		{"Election of trustees for 2027-2029 (4 seats)", "Trustees", 4},
		{"Election of trustees on 30/12, minute 105", "Trustees", 0},
		{"Election of a chair and two auditors", "Chair", 0},
		{"Election of 1 chair and Two auditors", "Auditors", 2},
		{"Thank the 12 helpers; elect the trustees", "Trustees", 0},
		{"Chọn 04 đơn vị tặng “Cờ thi đua”, 02 đơn vị tặng “Bằng khen”", "Bằng khen", 2},
		{"Chọn 02 trong số 04 đơn vị nêu trên đề nghị tặng Cờ thi đua Chính phủ.", "Cờ thi đua Chính phủ", 2},
		{"Election of three trustees", "Purser", 0},
		{"Election of trustees (maximum 5)", "Trustees", 5},
		{"Election of trustees (up to 4)", "Trustees", 4},
		{"Election of trustees (3 open seats)", "Trustees", 3},
		{"Election of trustees (5 vacant seats, 1 place reserved for a student)", "Trustees", 5},
		{"Election of trustees for the 5 vacancies", "Trustees", 5},
		{"Bình xét Cờ thi đua (01 cờ) cho 03 đơn vị được đề cử", "Cờ thi đua", 1},
		{"Bầu Tổ trưởng dân phố 02 người", "Tổ trưởng dân phố", 2},
		{"Bình xét Giấy khen (không quá 03 đơn vị)", "Giấy khen", 3},
		{"Bầu Ban Thanh tra nhân dân (03 thành viên, nhiệm kỳ 2 năm)", "Ban Thanh tra nhân dân", 3},
		{"Election of 2 directors for 3 years", "Directors", 2},
		{"To elect up to 4 new trustees", "Trustees", 4},
		{"Election of 2 of the 5 directors", "Directors", 2},
		{"Bầu 02 trong số 05 ủy viên", "Ủy viên", 2},
		{"Bầu Ban Chấp hành 7 người", "Ban Chấp hành 7 người", 7},
		{"Election of trustees for 3 years (2 vacancies)", "Trustees", 2},
		{"Bầu Ban Chấp hành gồm 7 đồng chí", "Ban Chấp hành", 7},
		{"Bình xét Giấy khen (03 đ/c)", "Giấy khen", 3},
		{"Bình xét Giấy khen (chỉ tiêu: 05)", "Giấy khen", 5},
		{"Trong số 12 đơn vị, chọn 2 Giấy khen", "Giấy khen", 2},
		{"Bình xét Giấy khen (02 trong số 04 đơn vị trên).", "Giấy khen", 2},
		{"Bình xét Giấy khen (02 đơn vị trong số đó)", "Giấy khen", 2},
		{"Bầu 02 trong 04 đơn vị đề nghị tặng Giấy khen", "Giấy khen", 2},
	} {
		if got := heading.ProposeSeats(c.title, c.election, others); got != c.want {
			t.Errorf("%q gives %d seats for %q, want %d", c.title, got, c.election, c.want)
		}
	}
}

func TestProposeSeats_ReadsEverydayHeadings(t *testing.T) {
	for election, lines := range map[string]string{
		"Trustees": `Election of Trustees (4) = 4
			Election of Trustees - 4 required = 4
			Election of Trustees (4 required) = 4
			Election of Trustees (4 to be elected) = 4
			Election of Trustees (4 positions available) = 4
			Election of Trustees (four places to fill) = 4
			Election of Trustees, 2 seats open = 2
			Election of Trustees (2 seats, 3 candidates) = 2
			Election of Trustees (there are 3 vacancies) = 3
			Election of Trustees to fill 2 vacancies = 2
			Election of Trustees to fill 2 vacancies on the board = 2
			Elect 3 Trustees = 3
			Election of 3 additional Trustees = 3
			Election of two further Trustees = 2
			Election of a further 2 Trustees = 2
			Ballot for 3 Trustees = 3
			Vote for up to 3 Trustees = 3
			To appoint 2 Trustees = 2
			Appointment of 2 Trustees = 2
			Re-election of 2 Trustees = 2
			Election of not more than 5 Trustees = 5
			Election of a maximum of 5 Trustees = 5
			Trustees election (3 seats) = 3`,
		"Committee": `Election of 6 ordinary Committee members = 6`,
		"Members":   `Election of 6 Committee Members = 6`,
		"Directors": `Election of 3 Class II Directors = 3
			Election of two independent Directors = 2
			Election of Directors for two seats = 2`,
		"Ban Chấp hành": `Bầu Ban Chấp hành (5 đ/c) = 5
			Bầu Ban Chấp hành nhiệm kỳ 2027-2029 gồm 07 ủy viên = 7
			Bầu Ban Chấp hành (số lượng 7) = 7
			Bầu Ban Chấp hành (số lượng: 07 đồng chí) = 7
			Bầu Ban Chấp hành (07) = 7
			Bầu 07 đồng chí vào Ban Chấp hành = 7
			Bầu Ban Chấp hành gồm 07 đồng chí nhiệm kỳ 2027-2032 = 7
			Bầu Ban Chấp hành có 5 thành viên = 5
			Bầu Ban Chấp hành với 5 ủy viên = 5
			Bầu Ban Chấp hành - 5 người = 5`,
		"Đại biểu": `Bầu Đại biểu dự đại hội cấp trên (03 chính thức, 01 dự khuyết) = 3
			Bầu 03 Đại biểu chính thức dự đại hội cấp trên = 3`,
		"Cờ thi đua": `Bình xét Cờ thi đua (01 cờ) = 1
			Bình xét Cờ thi đua cho 01 đơn vị dẫn đầu = 1
			Bình xét Cờ thi đua (01 đơn vị dẫn đầu) = 1
			Suy tôn 01 đơn vị dẫn đầu đề nghị tặng Cờ thi đua = 1`,
		"Bằng khen": `Bình xét Bằng khen cho 02 đơn vị xếp thứ nhì, ba = 2
			Bình xét Bằng khen (02 tập thể xuất sắc) = 2
			Đề nghị tặng Bằng khen cho 03 tập thể có thành tích xuất sắc = 3
			Bình chọn 3 Bằng khen = 3
			Lựa chọn 03 đơn vị đề nghị Bằng khen = 3
			Bỏ phiếu 03 Bằng khen = 3
			Bình bầu 03 Bằng khen = 3
			Giới thiệu 03 đơn vị nhận Bằng khen = 3
			Bình xét Bằng khen (03 Bằng khen) = 3
			Bình xét Bằng khen (03 suất) = 3`,
	} {
		for line := range strings.Lines(lines) {
			title, want, _ := strings.Cut(strings.TrimSpace(line), " = ")
			if got := heading.ProposeSeats(title, election, nil); strconv.Itoa(got) != want {
				t.Errorf("%q gives %d seats, want %s", title, got, want)
			}
		}
	}
}

func TestProposeSeats_TakesNoOtherNumber(t *testing.T) {
	for election, titles := range map[string]string{
		"Treasurer": `Election of Treasurer for 3 years
			Election of Treasurer for three years
			Election of Treasurer for a 2 year term
			Election of Treasurer (3 years)
			Election of Treasurer (10 minutes)
			Election of Treasurer (10 mins)
			Election of Treasurer (5)
			Election of Treasurer (12 members present)
			Election of Treasurer (12 members eligible to vote)
			Election of Treasurer from 3 members
			Election of Treasurer (there are 2 candidates)
			Minutes of 3 March: Treasurer
			Report of 3 March and Treasurer
			Election of Treasurer (max 10 mins)
			Election of Treasurer (up to 3 terms)
			Election of Treasurer (pages 3 to 4)
			Election of Treasurer (2 candidates)
			Election of Treasurer, 2 nominations received
			Election of Treasurer under rule 12
			Election of Treasurer (see paper 4)
			Election of Treasurer from 1 April
			Election of Treasurer until 31 March
			Election of Treasurer at 8 pm
			Election of Treasurer by two thirds
			Election of Treasurer by 60 % of the votes
			Election of Treasurer by the 12 members
			Election of Treasurer, round 2
			Item 6 Treasurer election
			Motion 3: election of Treasurer
			Part two: election of Treasurer
			3. Treasurer`,
		"Trustees": `Election of at least 2 trustees
			Election of trustees for Ward 4
			Election of trustees for Year 7
			Election of trustees, one of whom retires`,
		"Year trustees": "Election of 3 year trustees",
		"Ban Chấp hành": `Bầu Ban Chấp hành nhiệm kỳ 5 năm
			Bầu Ban Chấp hành khóa 12
			Bầu Ban Chấp hành trong số 9 đồng chí
			Bầu Ban Chấp hành lần thứ 3
			Bầu Ban Chấp hành (30 phút)
			Bầu Ban Chấp hành (45 đại biểu có mặt)
			Bầu Ban Chấp hành (45 có mặt)
			Bầu Ban Chấp hành (45 đoàn viên tham dự)
			Bầu Ban Chấp hành có 9 ứng cử viên
			Bầu Ban Chấp hành (không quá 02 nhiệm kỳ)
			Bầu Ban Chấp hành Chi đoàn 10
			Bầu Ban Chấp hành Tổ dân phố 7
			Bầu Ban Chấp hành theo Điều 15
			Bầu Ban Chấp hành (45 đại biểu dự)
			Phần 2: Bầu Ban Chấp hành`,
		"Giấy khen": `Bình xét Giấy khen 6 tháng đầu năm
			Bình xét Giấy khen quý 4
			Bình xét đợt 2 Giấy khen
			Bình xét Giấy khen trong số 12 đơn vị
			Bình xét Giấy khen (12 đơn vị tham gia)
			Bình xét Giấy khen (12 đơn vị trong Cụm)
			Bình xét Giấy khen cho 12 đơn vị thành viên
			Bình xét Giấy khen đợt 2 trong 3 đợt
			Bình xét Giấy khen của Cụm 3`,
	} {
		for title := range strings.Lines(titles) {
			if got := heading.ProposeSeats(title, election, nil); got != 0 {
				t.Errorf("%q gives %d seats", strings.TrimSpace(title), got)
			}
		}
	}
}
