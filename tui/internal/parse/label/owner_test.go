package label_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/parse/label"
)

var (
	kiteClub = committee(meeting.Britain, "Ada Reed", "Cy Marsh", "Lena Frost", "Ed Lake")
	school   = committee(meeting.Vietnam, "Lâm Văn Trực", "Phạm Thu Hà", "Tạ Minh Khôi")
	ministry = cluster("Văn phòng Bộ", "Vụ Kế hoạch - Tài chính", "Thanh tra Bộ", "Ủy ban nhân dân xã Tân Mây",
		"Hội đồng Khoa học")
)

// cluster returns a Vietnamese meeting whose members are the named organisations.
func cluster(names ...string) *meeting.Meeting {
	m := committee(meeting.Vietnam, names...)
	m.Info.Settings.Persons = false
	return m
}

// wantOwners fails the test unless the action with each of the given words has those owners in m.
func wantOwners(t *testing.T, m *meeting.Meeting, owners string, actions ...string) {
	t.Helper()
	for _, words := range actions {
		if got := strings.Join(label.Owners(m, words), ", "); got != owners {
			t.Errorf("%q belongs to %q, want %q", words, got, owners)
		}
	}
}

func TestOwners_OfEverydayTasks(t *testing.T) {
	wantOwners(t, kiteClub, "Ada Reed",
		"Ada to ring the farmer", "Ada will ring the farmer.", "Ada Reed rings the farmer", "AR to ring",
		"Ada Reed agreed to ring", "Ada Reed offered to ring", "Ada Reed volunteered to ring",
		"Ada Reed was asked to ring", "Ada Reed undertook to ring", "Ada Reed is to ring", "Ada Reed has to ring",
		"Ada Reed needs to ring", "Ada to send the accounts. They are late.", "Ada will pay invoice no. 5",
		"Ada will ring Mr. Quill", "Ada to ask Cy and Ed to help", "Ada will ask Cy, Ed and Lena to help",
		"Ada to draft it, Cy to check", "Ada: ring the farmer", "Ada to report what Cy said",
		"Ada Reed (Chair) to sign", "Ada will buy paint, e.g. green", "The gate sticks. Oil it (Ada)",
		"Cy Marsh said that it sticks. Action: Ada Reed")
	wantOwners(t, school, "Phạm Thu Hà",
		"Giao đ/c Hà lập dự toán.", "Đ/c Hà lập dự toán.", "Giao đ/c Hà phối hợp đ/c Khôi lập dự toán.",
		"Giao đ/c Hà lập dự toán. Hoàn thành trước 20/1.", "Giao đ/c Hà phát biểu tại lễ khai giảng.",
		"Đ/c Hà sẽ nêu việc này với xã.", "Đ/c Hà chủ trì, đ/c Khôi phối hợp.", "Giao Hà kiểm tra sổ sách.",
		"Giao Hà tổ chức hội thi.", "Giao Hà tổng hợp số liệu.", "Cô Hà phụ trách văn nghệ.")
	wantOwners(t, ministry, "Văn phòng Bộ",
		"Giao Văn phòng Bộ kiểm tra sổ sách.", "Giao Văn phòng Bộ tổng hợp.", "Giao Văn phòng lập dự toán.",
		"Giao Văn phòng tổ chức hội nghị sơ kết.", "Văn phòng Bộ tham mưu kế hoạch.", "Giao Văn phòng tổng hợp, báo cáo.",
		"Giao Văn phòng Bộ chủ trì, phối hợp với các đơn vị liên quan soạn quy chế.")
}

func TestOwners_LeaveOutReporter(t *testing.T) {
	for _, c := range []struct {
		m               *meeting.Meeting
		words, possible string
	}{
		{kiteClub, "Ada Reed said the hedge was still uncut. Cy to chase the farmer", "Cy Marsh"},
		{kiteClub, "Ada Reed reported that the gate sticks and Ed is to oil it", "Ed Lake"},
		{kiteClub, "Ada will be away in March. Cy to take the chair.", "Cy Marsh"},
		{kiteClub, "Ada Reed (Chair) raised the roof; the builder is to be rung", "Ada Reed"},
		{kiteClub, "Ada Reed has the key, so Lena will fetch it", "Lena Frost"},
		{kiteClub, "Ada to step down. Cy to find a successor", "Ada Reed"},
		{kiteClub, "Ada Reed wrote about the hedge - Cy to chase", "Cy Marsh"},
		{kiteClub, "Ada: hedge uncut, Cy to chase", "Cy Marsh"},
		{school, "Đ/c Hà báo cáo máy chiếu bị hỏng, giao đ/c Khôi sửa.", "Tạ Minh Khôi"},
		{school, "Đ/c Hà báo cáo việc thu quỹ. Đ/c Khôi nhắc các lớp.", "Tạ Minh Khôi"},
		{school, "Đ/c Hà phản ánh mái dột, cần sửa ngay.", "Phạm Thu Hà"},
	} {
		wantOwners(t, c.m, "", c.words)
		if got := label.PossibleOwner(c.m, c.words); got != c.possible {
			t.Errorf("%q offers %q, want %q", c.words, got, c.possible)
		}
	}
}

func TestOwners_AreOnlyOfferedIfAnotherPersonIsNamed(t *testing.T) {
	for _, words := range []string{
		"Đ/c Hà báo cáo máy in hỏng, đ/c Khôi phối hợp với nhà cung cấp sửa", "Đ/c Hà báo mái dột nên đ/c Khôi gọi thợ",
		"Đ/c Hà báo thiếu ghế và đ/c Khôi mua thêm", "Đ/c Hà chuẩn bị báo cáo, Khôi phối hợp",
		"Đ/c Hà báo mất điện nên Khôi gọi thợ", "Đ/c Hà báo đ/c Trực, đ/c Khôi gọi thợ",
		"Đ/c Hà báo khóa hỏng, ông Sấu thay", "Đ/c Hà báo cáo máy in hỏng, vì vậy đ/c Khôi gọi thợ",
		"Đ/c Hà báo thiếu ghế do đó Khôi mua thêm", "Đ/c Hà báo hết giấy thì đ/c khôi mua",
		"Đ/c Hà báo mất điện, nhờ anh Sấu sửa", "Đ/c Hà gửi báo cáo cho đ/c Trực", "Đ/c Hà liên hệ kế toán (Khôi)",
	} {
		wantOwners(t, school, "", words)
		if got := label.PossibleOwner(school, words); got != "Phạm Thu Hà" {
			t.Errorf("%q offers %q", words, got)
		}
	}
	wantOwners(t, kiteClub, "", "Ada Reed mentions the leak so Cy Marsh rings the plumber",
		"Ada Reed mentions the leak, therefore Cy rings the plumber", "Ada Reed mentions it and then Mr Quill rings",
		"Ada Reed rings the treasurer (Cy Marsh)")
	wantOwners(t, ministry, "", "Văn phòng Bộ báo cáo thiếu hồ sơ, vì vậy Thanh tra Bộ kiểm tra")
}

func TestOwners_StayIfAssignedOutrightOrAlone(t *testing.T) {
	wantOwners(t, school, "Phạm Thu Hà", "Đ/c Hà lập dự toán rồi đ/c Hà gửi xã", "Đ/c Hà dạy bù tiếng Anh cho lớp 5",
		"Giao đ/c Hà lập dự toán, đ/c Khôi phối hợp", "Đ/c Hà sẽ báo xã để đ/c Khôi đi họp")
	wantOwners(t, committee(meeting.Vietnam, "Phạm Thu Hà", "Lê Văn Nam"), "Phạm Thu Hà",
		"Đ/c Hà chuẩn bị ngày Nhà giáo Việt Nam cho trường")
	wantOwners(t, school, "Phạm Thu Hà, Tạ Minh Khôi", "Đ/c Hà và đ/c Khôi lập dự toán")
	wantOwners(t, kiteClub, "Ada Reed", "Ada Reed to ring Cy Marsh and Ed Lake about the gate")
}

func TestOwners_TakeNoPartOfNameForVerb(t *testing.T) {
	wantOwners(t, ministry, "", "Giao Ủy ban kiểm tra Đảng ủy xem xét đơn.", "Giao Ủy ban kiểm tra báo cáo.",
		"Giao Hội đồng xử lý kỷ luật họp.", "Giao Ủy ban chỉ đạo phòng chống lụt bão báo cáo.",
		"Giao Văn phòng tổng hợp Tỉnh ủy gửi số liệu.")
}

func TestOwners_TakeVerbOfNamesBeforeCapital(t *testing.T) {
	wantOwners(t, ministry, "Văn phòng Bộ", "Giao Văn phòng tham mưu Bộ trưởng ký quyết định.",
		"Giao Văn phòng tổ chức Hội nghị tổng kết trong tháng 3.", "Giao Văn phòng tổ chức Lễ ký kết giao ước.",
		"Giao Văn phòng tổng hợp Báo cáo quý I.", "Giao Văn phòng kiểm tra, báo cáo trước ngày 15/3.")
	wantOwners(t, ministry, "Thanh tra Bộ", "Giao Thanh tra kiểm tra Trường Mây.")
}

func TestOwners_CentreOrganisesButCommitteeMayBeNamedSo(t *testing.T) {
	m := cluster("Trung tâm Y tế", "Ban Dân tộc")
	wantOwners(t, m, "Trung tâm Y tế", "Giao Trung tâm tổ chức khám sức khỏe.")
	wantOwners(t, m, "", "Giao Ban tổ chức chuẩn bị hội trường.", "Giao Trung tâm xử lý nước thải báo cáo.")
}

func TestOwners_IgnoreUnnamedHelpers(t *testing.T) {
	wantOwners(t, ministry, "Văn phòng Bộ", "Giao Văn phòng Bộ và các đơn vị liên quan lập dự toán.",
		"Giao Văn phòng Bộ cùng các đơn vị trong Cụm chuẩn bị.", "Văn phòng Bộ, các cơ quan có liên quan xây dựng đề án.",
		"Giao Văn phòng Bộ và các sở, ban, ngành liên quan tổ chức hội thi.", "Giao Văn phòng Bộ và các trường báo cáo.")
	wantOwners(t, ministry, "Văn phòng Bộ, Thanh tra Bộ", "Giao Văn phòng Bộ, Thanh tra Bộ và các đơn vị khác rà soát.")
	wantOwners(t, school, "Phạm Thu Hà", "Giao đ/c Hà và các đồng chí khác sắp xếp hội trường.")
	wantOwners(t, kiteClub, "Lena Frost", "Lena and others to clear the shed", "Lena and the team to paint it")
	wantOwners(t, ministry, "Thanh tra Bộ", "Giao Thanh tra Bộ và đơn vị liên quan xây dựng dự toán.",
		"Giao Thanh tra Bộ và các bên liên quan lập dự toán.")

	wantOwners(t, ministry, "", "Giao Văn phòng Bộ và các Vụ Pháp chế, Tổ chức lập dự toán.",
		"Giao Văn phòng Bộ và các đơn vị liên quan và Cục Con nuôi soạn.", "Giao Văn phòng Bộ và các vụ pháp chế soạn.",
		"Giao Văn phòng Bộ và các đơn vị: Vụ Pháp chế, Cục Con nuôi soạn.", "Giao Văn phòng Bộ và Cục Con nuôi soạn.",
		"Giao Văn phòng Bộ, các đơn vị trong Cụm rà soát quy chế.",
		"Giao Văn phòng Đảng ủy và các đơn vị liên quan chuẩn bị.", "Giao các đơn vị gửi báo cáo về Văn phòng Bộ.")
	wantOwners(t, school, "", "Giao đ/c Hà và các đ/c Mận, Khế trực.")
}
