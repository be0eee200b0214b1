package story

import (
	"strings"
	"sync"
	"testing"

	"thuky/meeting"
	"thuky/meeting/roster"
)

// ReplaceText returns a copy of the event payloads with the given string
// replacements made in their JSON encoding.
func ReplaceText(tb testing.TB, bodies []meeting.Body, replacer *strings.Replacer) []meeting.Body {
	tb.Helper()
	out := make([]meeting.Body, len(bodies))
	for i, b := range bodies {
		raw, err := meeting.EncodeBody(b)
		if err == nil {
			out[i], err = meeting.DecodeBody(meeting.Event{Kind: b.Kind(), Body: []byte(replacer.Replace(string(raw)))})
		}
		if err != nil {
			tb.Fatal(err)
		}
	}
	return out
}

// AsCouncil converts test events from a conference, whose members are
// organisations, to a council, whose members are people. It also replaces the
// words for "conference" in the events' texts, so that any such word on screen
// must come from the program.
func AsCouncil(tb testing.TB, bodies []meeting.Body) []meeting.Body {
	tb.Helper()
	replacer := strings.NewReplacer(
		"Cụm", "Hội đồng", "CỤM", "HỘI ĐỒNG", "CTĐ", "HĐ", "Hội nghị", "Phiên họp",
		"Đơn vị", "Phòng", "đơn vị", "phòng", "Đại diện ", "",
	)
	out := ReplaceText(tb, bodies, replacer)
	created := out[0].(meeting.Created) //nolint:forcetypeassert // the first is always the set-up
	created.Info.Settings = meeting.Settings{Persons: true, Member: "ủy viên", Called: "phiên họp"}
	out[0] = created
	return out
}

// toEnglish translates the names and texts of the fixtures. A phrase must come
// before any shorter phrase that it contains.
var toEnglish = strings.NewReplacer(
	"Hội nghị tổng kết thi đua năm", "Annual Conference", "Cụm thi đua số 1", "Riverside Federation",
	"CỤM THI ĐUA SỐ 1", "RIVERSIDE FEDERATION", "BỘ TƯ PHÁP", "THE LEAGUE",
	"BB-CTĐ1", "RF", "Như thành phần dự", "All members", "Lưu: VT", "File", "Hội trường", "Village Hall", "Hà Nội",
	"Riverside",
	"Phó Trưởng Cụm", "Vice-President", "Trưởng Cụm", "President", "Các đơn vị thi đua hoàn thành nhiệm vụ.",
	"The clubs will keep their grounds open to all.",
	"Lãnh đạo Bộ Tư pháp", "President of the League", "Đại diện Ban Thi đua Trung ương", "Secretary of the League",
	"Đại diện ", "Delegate of ",
	"Văn phòng Bộ", "Archery Club", "Phó Vụ trưởng Vụ Tổ chức cán bộ", "Vice-Captain of the Athletics Club",
	"Vụ Tổ chức cán bộ", "Athletics Club", "Vụ trưởng Vụ Pháp luật quốc tế", "Captain of the Judo Club",
	"Vụ Hợp tác quốc tế", "Badminton Club", "Thanh tra Bộ", "Canoe Club", "Cục Công nghệ thông tin", "Chess Club",
	"Vụ Pháp luật hình sự - hành chính", "Climbing and Mountaineering Club",
	"Vụ Pháp luật dân sự - kinh tế", "Climbing and Walking Club", "Vụ Các vấn đề chung về xây dựng pháp luật",
	"Cricket, Croquet and Bowls Association",
	"Cục trưởng Cục Kế hoạch - Tài chính", "Captain of the Football Club", "Cục Kế hoạch - Tài chính", "Football Club",
	"Vụ Pháp luật quốc tế", "Judo Club", "Cục Công tác phía Nam", "Rowing Club",
	"Vụ Thi đua - Khen thưởng", "Sailing Club", "Văn phòng Đảng - Đoàn thể", "Swimming Club",
	"Tuyên bố lý do, giới thiệu đại biểu", "Welcome to our guests",
	"Ổn định tổ chức, điểm danh", "Attendance and apologies", "Báo cáo tổng kết", "Annual report", "Thảo luận",
	"Any other business", "Bỏ phiếu", "Elections", "Bế mạc", "Close",
	"Thư ký điểm danh từng đơn vị.", "The secretary called the roll.",
	"Các đơn vị có mặt đông đủ, đúng giờ, theo giấy mời đã gửi.", "All were there in time, as the notice had asked.",
	"Thư ký", "Secretary", "Các đơn vị", "All", "Tổ kiểm phiếu", "Tellers", "Chủ trì", "Chair",
	"Cờ thi đua Ngành", "Committee", "Cờ thi đua Chính phủ", "Treasurer", "Giấy ủy quyền số 05", "letter no. 5",
	"không có đăng ký phát biểu", "nobody asked for the floor",
	"Thống nhất phát động phong trào thi đua chuyên đề về chuyển đổi số trong toàn Cụm",
	"That the Federation keep one calendar of fixtures for all its clubs",
	", gắn với nhiệm vụ chính trị của từng đơn vị", ", open to their members and to guests",
	"05/QĐ-BTP", "5", "Nâng cao nhận thức về công tác thi đua, khen thưởng.",
	"Send the fixtures of the spring to the secretary.", "Thông qua chương trình Hội nghị",
	"That the agenda be adopted", "Thông qua bảng điểm", "Table of scores",
	"Bạch Quốc An", "Alan Baker", "Phan Anh Tuấn", "Peter Hall", "Trần Thị Hoa", "Rose Turner", `"ông"`, `"Mr"`, `"bà"`,
	`"Ms"`, "Phó Chánh Thanh tra", "Vice-Captain", "Phòng, chống bệnh thành tích", "Fair play",
	"đồng chí Phan Chí Hiếu, Thứ trưởng Bộ Tư pháp", "Dame Helen Ward, Mayor of Riverside", `"đồng chí"`, `"Dame"`,
	"Phan Chí Hiếu", "Helen Ward", "Thứ trưởng Bộ Tư pháp", "Mayor of Riverside", "Phát biểu chỉ đạo",
	"Opening address",
	"Phong trào chuyên đề", "Junior members", "đọc nhầm", "misread", "Rà soát quy chế chấm điểm.",
	"Review how points are given.", "Lãnh đạo Bộ", "President",
	"Thực hiện nhiệm vụ chính trị, chuyên môn", "Matches and training", "Xây dựng Đảng, chính quyền, đoàn thể",
	"Members and volunteers", "Sáng kiến, mô hình mới", "New ideas", "Chậm báo cáo", "Late reports",
	"Thực hiện nhiệm vụ", "Season",
	"chậm nộp báo cáo quá 30 ngày", "report 30 days late", "Phòng Tổng hợp", "Juniors", "Phòng số", "Team",
	"chưa đủ hai năm",
	"not two years yet", "nhường đơn vị bạn", "made way for another club",
	"STT", "No.", "Người đại diện", "Representative", "Đơn vị", "Member", "Chức vụ", "Office", "Điện thoại",
	"Telephone", "Tổng điểm", "Total score", "Tổng cộng", "Total",
	"ông Nguyễn Văn An", "Mr John Smith", "Chánh Văn phòng", "Captain", "bà Lê Thị Bình", "Ms Mary Jones",
	"Chánh Thanh tra", "Captain", "gọi sau", "later", "ông Trần Văn Cường", "Mr Tom Brown", "Vụ trưởng", "Captain",
	"chín mươi", "ninety", "Báo Pháp luật Việt Nam", "Tennis Club", "bà Đỗ Thị Dung", "Ms Ruth Green", "Tổng Biên tập",
	"Captain", "/nhà/Danh sách đơn vị 2020.xlsx", "/home/members-2020.xlsx", "/nhà/tải về/danh-sach-cu.csv",
	"/home/old/members.csv",
)

// InEnglish converts the events of a Vietnamese fixture to those of a British
// meeting with English names and texts.
func InEnglish(tb testing.TB, bodies []meeting.Body) []meeting.Body {
	tb.Helper()
	out := make([]meeting.Body, len(bodies))
	for i, b := range bodies {
		if created, ok := b.(meeting.Created); ok {
			created.Info.Locale = meeting.Locale{Language: meeting.Britain, Offset: 7 * 60}
			b = created
		}
		raw, err := meeting.EncodeBody(b)
		if err == nil {
			out[i], err = meeting.DecodeBody(meeting.Event{
				Kind: b.Kind(), Body: []byte(toEnglish.Replace(string(raw))),
			})
		}
		if err != nil {
			tb.Fatal(err)
		}
	}
	return out
}

// englishRosters returns the sample member lists, translated into English.
var englishRosters = sync.OnceValue(func() map[string]roster.Roster {
	out := map[string]roster.Roster{}
	for path, lines := range rosterRows {
		translated := make([][]string, len(lines))
		for i, cells := range lines {
			for _, cell := range cells {
				translated[i] = append(translated[i], toEnglish.Replace(cell))
			}
		}
		out[toEnglish.Replace(path)] = Roster(translated...)
	}
	return out
})
