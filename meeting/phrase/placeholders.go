package phrase

import (
	"sync"

	"thuky/meeting/name"
)

// englishNames maps each placeholder's Vietnamese name to its English one. A
// text in either language may use either name, and the record stores it as
// typed.
var englishNames = map[string]string{
	"bằng phiếu":       "tied",
	"chưa điểm danh":   "unmarked",
	"chức vụ":          "office",
	"cách biểu quyết":  "vote",
	"cách đánh dấu":    "marking",
	"có lý do":         "apologies",
	"có mặt":           "present",
	"cơ quan":          "agency",
	"cấp trên":         "superior",
	"cụm":              "body",
	"danh hiệu":        "title",
	"danh sách":        "list",
	"ghi chú":          "remark",
	"giờ":              "time",
	"gạch":             "gap",
	"gửi văn bản":      "in writing",
	"hình thức":        "form",
	"hội nghị":         "meeting",
	"hợp lệ":           "valid",
	"không hợp lệ":     "invalid",
	"không lý do":      "without reason",
	"kết quả":          "result",
	"loại":             "kind",
	"lý do":            "reason",
	"lần":              "round",
	"mã":               "code",
	"mục đích":         "purpose",
	"ngày":             "date",
	"người":            "person",
	"người chứng kiến": "witnesses",
	"người kiểm":       "counter",
	"năm":              "year",
	"năm sau":          "next year",
	"nơi nhận":         "addressee",
	"nội dung":         "text",
	"phiếu":            "papers",
	"phát ra":          "issued",
	"sai lệch":         "difference",
	"số":               "number",
	"số biên bản":      "minutes number",
	"số chưa xong":     "open",
	"số chỗ":           "places",
	"số còn lại":       "remaining",
	"số cần":           "needed",
	"số danh hiệu":     "titles",
	"số gửi":           "sent",
	"số không đủ":      "ineligible",
	"số lượng":         "seats",
	"số phiếu":         "votes",
	"số trắng":         "blank",
	"số tờ trình":      "proposal number",
	"số xong":          "done",
	"tham gia":         "voters",
	"thu về":           "returned",
	"thành viên":       "membership",
	"thể lệ":           "rule",
	"thời gian":        "moment",
	"triệu tập":        "summoned",
	"tên":              "names",
	"tổng số":          "total",
	"tỷ lệ":            "share",
	"vắng mặt":         "absent",
	"trưởng":           "head",
	"phó":              "deputy",
	"đơn vị":           "members",
	"đơn vị trưởng":    "host",
}

// canonicalByEnglishName returns a map from each English placeholder name to
// its canonical name.
var canonicalByEnglishName = sync.OnceValue(func() map[string]string {
	all := map[string]string{}
	for vi, en := range englishNames {
		all[en] = name.Search(vi)
	}
	return all
})

// samePlaceholder reports whether a and b name the same placeholder.
func samePlaceholder(a, b string) bool { return canonicalName(a) == canonicalName(b) }

// canonicalName returns a placeholder's Vietnamese name in name.Search form,
// given its name in either language.
func canonicalName(placeholder string) string {
	s := name.Search(placeholder)
	if vi, ok := canonicalByEnglishName()[s]; ok {
		return vi
	}
	return s
}
