package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// MeetingTypeKeywords maps the key of a standard meeting type to other words, in
// both languages, that find it in the list of types.
var MeetingTypeKeywords = map[string]lang.Text{
	"annual": {
		"đại hội thường niên, câu lạc bộ, cổ đông",
		"AGM, EGM, charity, club, society, association, nonprofit, non-profit, members, shareholders, homeowners, HOA",
	},
	"board": {
		"hội đồng quản trị, ban giám đốc, ban chấp hành",
		"directors, governors, school, parish, town, club, nonprofit, non-profit, company, " +
			"executive, staff, team, PTA, PCC, HOA",
	},
	"trustees":  {"quỹ từ thiện, hội đồng quản lý quỹ", "foundation, trust"},
	"hop-chung": {"họp chung, cuộc họp khác, họp tổ, câu lạc bộ, gia đình", "school, team, club"},
	"year-end":  {"cụm thi đua, khối thi đua, cuối năm, bình xét", "annual review, awards"},
	"mid-year":  {"cụm thi đua, khối thi đua, sáu tháng, giữa năm", "half-year review"},
	"pledge":    {"cụm thi đua, khối thi đua, phát động, đầu năm", "commitment"},
	"general":   {"cuộc họp khác, hội thảo", "other"},
	"hoi-dong":  {"xét khen thưởng, bình xét", "honours"},
	"can-bo":    {"viên chức, người lao động", "employees, civil servants"},
	"dai-hoi":   {"hiệp hội, chi hội, nhiệm kỳ", "delegates"},

	"cong-doan":      {"đoàn viên, nhiệm kỳ", "delegates"},
	"giao-ban-thang": {"hằng tháng, hàng tháng, họp cơ quan, họp phòng", "department"},
	"giao-ban":       {"hằng tuần, hàng tuần, họp cơ quan, họp phòng", "department"},
	"xep-loai":       {"đánh giá, kiểm điểm, cán bộ, công chức, viên chức, cuối năm", "appraisal, rating, performance"},
	"chi-bo":         {"đảng viên, sinh hoạt, kiểm điểm, đánh giá, xếp loại", "branch, grading, rating"},
}

// Texts for preparing the agenda.
var (
	AgendaEditKeys = lang.Text{
		"Ctrl+E sửa · + thêm · Del xóa · Ctrl+↑↓ đổi chỗ · hoặc dán cả nghị trình",
		"Ctrl+E edit · + add · Del remove · Ctrl+↑↓ move · or paste a whole agenda",
	}
	TextFileFailed = lang.Text{"Không dùng được tệp", "The file could not be used"}
	AgendaResume   = lang.Text{"mở nghị trình đang soạn dở", "resume the unsaved agenda"}
	ToReview       = lang.Text{"Cần xem lại: %s", "To review: %s"}
)

// appointedTexts maps a role to the message that reports who has it.
var appointedTexts = map[meeting.Role]lang.Text{
	meeting.Chair:     {"Chủ trì là %s.", "%s will chair."},
	meeting.Secretary: {"Thư ký là %s.", "%s will take the minutes."},
}

// DescribeOfficerAppointments returns one sentence for each appointment of an
// officer, such as the chair or the secretary. Each sentence names the person
// and the role. Event payloads that are not appointments are skipped.
func DescribeOfficerAppointments(l lang.Lang, payloads []meeting.Body) (sentences []string) {
	for _, body := range payloads {
		if b, ok := body.(meeting.OfficerAdded); ok {
			sentences = append(sentences, appointedTexts[b.Role].In(l, b.Person.Name))
		}
	}
	return sentences
}
