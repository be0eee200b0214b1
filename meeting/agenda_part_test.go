package meeting

import (
	"slices"
	"testing"
)

// Every item of the templates is told by its name alone, and so is what others call it.
func TestAnItemIsToldByItsName(t *testing.T) {
	for _, k := range slices.Concat(Templates(), EnglishTemplates(), TemplatesOf(America, nil)) {
		for _, it := range k.Agenda("item", 2026) {
			if got := PartOf(it.Name); got != it.Part && it.Part != Other {
				t.Errorf("%s: %s is %s, not %s", k.Key, it.Name, got, it.Part)
			}
		}
	}
	for name, want := range map[string]Part{
		"THẢO LUẬN": Discussion, "Bầu ban kiểm phiếu": Tellers, "Giải lao": Other, "": Other, "Phát biểu của lãnh đạo cấp trên (chỉ đạo)": Directing,
		"Giới thiệu Trưởng Cụm": Opening, "Chấm điểm chéo": Scores, "Bàn giao Trưởng Cụm": NewHeads, "Thông qua biên bản": Closing,
		"Trưởng Cụm phát biểu khai mạc": Opening, "Trưởng Cụm báo cáo tổng kết": Report, "Phó Trưởng Cụm trình bày dự thảo giao ước": Report,
		"Công bố Trưởng Cụm, Phó Trưởng Cụm năm 2027": NewHeads, "Bầu Trưởng Khối": NewHeads,
		"Apologies": RollCall, "Roll Call": RollCall, "Call to order": Opening, "Approval of the minutes": LastTime, "Thông qua biên bản cuộc họp trước": LastTime, "Minutes and matters arising": FollowUp,
		"Unfinished business": FollowUp, "Treasurer's report": Report, "Nominations and elections": Balloting, "Election of Officers": Balloting, "Report of the Selection Committee": Report,
		"Election of tellers": Tellers, "New business": Discussion, "AOB": Discussion, "Adjournment": Closing, "Date of next meeting": Closing, "Disclosures": Other, "Correspondence": Other,
	} {
		if got := PartOf(name); got != want {
			t.Errorf("%s is %s, not %s", name, got, want)
		}
	}
}

func TestWhatADecisionOnProcedureIs(t *testing.T) {
	for text, want := range map[string]Part{
		"Thông qua biên bản Hội nghị": Closing, "Nhất trí thông qua dự thảo biên bản.": Closing,
		"Thông qua biên bản cuộc họp trước": LastTime, "Thông qua biên bản ngày 05/11/2026": LastTime,
		"That the minutes of the last meeting be approved": LastTime, "The minutes of 5 May 2026 were accepted": LastTime,
		"Thông qua danh sách Tổ kiểm phiếu gồm bà Lê A": Tellers, "Cử bà Lê A làm Tổ trưởng Tổ kiểm phiếu": Tellers,
		"Bầu 03 thành viên Ban kiểm phiếu": Tellers, "That Ann Lee and Bob Ray be appointed as tellers": Tellers,
		"Thông qua biên bản kiểm phiếu": "", "Thông qua báo cáo của Tổ kiểm phiếu": "", "Gửi biên bản Hội nghị cho các đơn vị": "",
		"Thông qua biên bản ghi nhớ": "", "That the minutes of the Finance Committee be accepted": "",
		"That the minutes be sent to all members": "", "That the tellers be thanked": "", "Thông qua thể lệ giải cờ": "",
	} {
		if got := new(Meeting).Procedure(&Decision{Text: text}); got != want {
			t.Errorf("%s: %q", text, got)
		}
	}
}
