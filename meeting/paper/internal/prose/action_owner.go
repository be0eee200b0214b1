package prose

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// TaskAlreadyNamesOwner reports whether task starts by saying that owner will
// do it. If owner is "Mark", it is true for "Mark to book the hall", but false
// for "Mark the car park bays".
func (s Formatter) TaskAlreadyNamesOwner(task, owner string) bool {
	rest, found := strings.CutPrefix(strings.TrimPrefix(name.Fold(task), "giao "), name.Fold(AsClause(owner))+" ")
	startsWithVerb := s.IsVietnamese() && VietnameseTaskPattern().MatchString(rest)
	return found && (startsWithVerb || auxiliaryVerbPattern().MatchString(rest))
}

// auxiliaryVerbPattern matches the words that join a subject to its task.
var auxiliaryVerbPattern = lazy.Regexp(`^(?:to|will|shall|should|must|agreed|sẽ|phải|cần|có trách nhiệm) `)

// These patterns match a task that starts with a common verb.
var (
	VietnameseTaskPattern = lazy.Regexp(`^(?i:ban hành|bàn giao|báo cáo|biên soạn|bố trí|bổ sung|cập nhật|chỉ đạo|` +
		`chuẩn bị|chủ trì|chú trọng|công bố|cung cấp|cử|dự thảo|duy trì|đánh giá|đăng ký|đẩy mạnh|đề xuất|điều chỉnh|` +
		`đôn đốc|đổi mới|giải quyết|giám sát|gửi|hoàn tất|hoàn thành|hoàn thiện|hỗ trợ|hướng dẫn|khảo sát|khắc phục|` +
		`khẩn trương|kiểm kê|kiểm tra|kiện toàn|làm|lập|lấy|liên hệ|mời|mua|nâng cao|nghiên cứu|nộp|phát động|` +
		`phát hiện|phân công|phối hợp|quán triệt|rà soát|sắp xếp|soạn|sửa|tăng cường|tập trung|tham mưu|thẩm định|` +
		`theo dõi|thông báo|thực hiện|tiếp thu|tiếp tục|tổ chức|tổng hợp|triển khai|trình|tuyên truyền|xây|mở|tiết kiệm|` +
		`xem xét|xử lý)(?: |$)`)
	EnglishTaskPattern = lazy.Regexp(`^(?i:to|advertise|agree|apply|approach|arrange|ask|book|bring|buy|call|chase|` +
		`check|circulate|collect|compile|complete|confirm|consult|contact|convene|create|discuss|distribute|draft|draw|` +
		`email|ensure|file|finalise|finalize|find|finish|fix|follow|forward|get|give|hire|hold|identify|inform|inspect|` +
		`investigate|invite|issue|keep|liaise|look|make|meet|mend|notify|obtain|open|order|organise|organize|paint|pay|` +
		`post|prepare|present|print|produce|propose|provide|publish|put|raise|remind|renew|repair|replace|reply|report|` +
		`request|review|revise|schedule|seek|send|set|share|sign|speak|submit|take|tell|thank|update|visit|write)` +
		`(?:$| (?:[^o]|o[^f]|of\S))`) // "Review of fees" is a noun
)

// DirectiveWithHonorifics returns a copy of the assigned task d with
// honorifics before the names of its owner and helper. For example, "Lan"
// becomes "Bà Lan" (Ms Lan). Only people listed for the meeting get an
// honorific.
//
// In English it returns d unchanged. It also does so if d has no helper and the
// task's text already starts with the owner's name.
func (w *Writer) DirectiveWithHonorifics(d *meeting.Directive) *meeting.Directive {
	if !w.IsVietnamese() || (d.With == "" && w.TaskAlreadyNamesOwner(d.Text, d.Owner)) {
		return d
	}
	addressed := *d
	if owner := w.ShortNameForSentence(d.Owner); owner != d.Owner {
		addressed.Owner = w.UpperFirstUnlessName(owner)
	}
	addressed.With = w.ShortNameForSentence(d.With)
	return &addressed
}
