package who_test

import (
	"strings"
	"testing"

	"thuky/tui/internal/parse/who"
)

func TestIsOnlyNames(t *testing.T) {
	d := who.New(who.List{Expected: []string{"Gus Pike", "Ada Reed", "Lê Văn Dũng", "Phạm Thu Hà", "Huỳnh Văn Tám"}})
	const names = "ông Tám|bà Sương|anh Đức|chị Lý Thị Sen|ông Tám, bà Hà|Mrs Quill|Gus and Mrs Quill|Guss Pike|" +
		"Mrs Quill, Head Teacher|Đinh Thị Mến - Giáo viên|Bà Lê Thị Na, cán bộ nông nghiệp|" +
		"Ông Trần Văn Ổi, Phó Chủ tịch UBND xã Mây Trắng|Đ/c Vũ Thị Mít (Chi đoàn 11B)|" +
		"Zoe Quill, Deputy Mayor of the Borough of Slate|Ian Rook, county councillor|Mrs Quill, Head teacher|" +
		"Bà Lê Thị Na, Chủ tịch Hội Phụ nữ xã|" +
		"Ông Ổi, Trưởng phòng Giáo dục và Đào tạo|Ông Ổi, Bí thư Đảng ủy, Chủ tịch HĐND xã"
	const remarks = "|Gus declined|Ada left the room|No other candidates|Vote of thanks to Gus|" +
		"Teller: Zed|" +
		"Nominations closed|chair asked for volunteers|Gus Pike, who was late|Ada Reed, Chair, opened nominations|" +
		"Gus Pike: Not this year|Mrs Quill, Head Teacher, welcomed everyone|Gus and Ada left|Gus (left early)|" +
		"Mr Quill asked about the roof|Ada Reed - not standing|Any other nominations|Gus Pike (sent apologies)|" +
		"Zoe Quill, our guest, gave a talk|thanks to Mrs Quill|Vote by show of hands|Lê Văn Dũng, giáo viên yếu|" +
		"ông Tám xin rút|bà Hà vắng mặt|Không có ai ứng cử|Chốt danh sách|Đại hội giải lao|Bầu bằng phiếu kín|" +
		"Ông Tám: Cần thêm người trẻ|Ông Trần Văn Ổi, Chủ tịch xã phát biểu chào mừng|cần có cơ cấu nữ|" +
		"Bà Lê Thị Na, xin phép về sớm|Hội đồng thảo luận, phân tích thành tích|Chủ tọa nêu tiêu chuẩn|" +
		"anh em nhất trí|cô Hà nghỉ thai sản 6 tháng|Nhất trí 100%|Có ý kiến đề xuất khác|chú ý giữ trật tự|" +
		"Bà Lê Thị Na, Hiệu trưởng đến muộn|ko co y kien khac|Gus Pike (Not standing)|Ada Reed - No thanks|" +
		"Ada Reed, Secretary, took the chair|Ông Tám, Chủ tịch HĐQT điều hành bầu cử|Bà Hà, Tổ trưởng rút tên|" +
		"Bà Hà, Thư ký thông qua chương trình|Ông Ổi, Phó Chủ tịch xã tặng hoa|" +
		"Ada Reed, Chair, invites nominations|Mr Quill, Returning Officer, presiding|Tom Bell, Treasurer, stood down|" +
		"Mrs Green, County Councillor, in the chair for this item|Mrs Green, County Councillor, sent apologies|" +
		"PC Dunn, Community Officer, came at 7.30|Mr Quill, Head Teacher, read the report|" +
		"Bà Hoa, Chủ tịch Công đoàn nhất trí với danh sách|Đ/c Nam, Bí thư Đảng ủy chỉ đạo đại hội|" +
		"Ông Khoa, Phó Chủ tịch xã trao giấy khen|Bà Hoa, Chủ tịch Hội Phụ nữ về sớm|Ông Tám, Chủ tịch kết luận"

	for lines, want := range map[string]bool{names: true, remarks: false} {
		for line := range strings.SplitSeq(lines, "|") {
			if d.IsOnlyNames(line) != want {
				t.Errorf("IsOnlyNames(%q) = %t", line, !want)
			}
		}
	}
}
