package vote

import (
	"errors"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/text"
)

// mixedElection returns a vote among people and organisations, with names in both languages.
func mixedElection() *meeting.Round {
	r := &meeting.Round{}
	r.Election = "committee"
	for _, called := range []string{
		"Carla Diaz", "Owen King", "Cllr Mark O'Neill", "Ann Pell-Hartley, Treasurer", "Martin (Marty) Sorel",
		"Department of Planning", "Civil Registry", "Lê Thị Trang", "ông Đỗ Anh Dũng", "TS. Phạm Thu Hà",
		"Vụ Pháp luật quốc tế", "Sở Tư pháp Bà Rịa",
	} {
		r.Candidates = append(r.Candidates, meeting.Candidate{Name: called})
	}
	return r
}

func TestCheckNoNames_CatchesNames(t *testing.T) {
	r := mixedElection()
	for _, typed := range []string{
		"carla", "CARLA", "Carla Diaz", "Diaz, Carla", "C Diaz", "car", "Ms Diaz", "Ms Carla", "Mrs King", "calra",
		"Ms Daiz", "Carla Daiz", "carla owen", "carla/owen", "civil, planning", "Department of Planning",
		"planing", "O'Neill", "oneill", "O’Neill", "Cllr O'Neill", "hartley", "treasurer", "marty", "trang",
		"le thi trang", "Lê Thị Trnag", "đ/c Trang", "chị Hà", "TS. Hà", "Anh Dũng", "dung", "Trang, Dũng, Hà",
		"pháp luật", "Bà Rịa", "carla and owen", "Trang và Hà", "Ms Diaz, Mr King", "Owen, Calra",
		"PLQT", "Vụ PLQT, Sở TP", "plqt và Trang", "Trang, PLQT Sở TP, Hà", "CD",
	} {
		if checkNoNames(nil, r, typed) == nil {
			t.Errorf("%q is not taken for names", typed)
		}
	}
}

func TestCheckNoNames_LeavesOtherLines(t *testing.T) {
	r := mixedElection()
	for _, typed := range []string{
		"", "1 2 3", "13", "x", "xx", "yn", "cd", "OK", "ok", "no", "none", "all", "blank", "spoilt", "abstain",
		"recount", "Carla Diaz.", "- Carla Diaz", "Carla left", "Owen asked for a recount", "2 papers are torn",
		"Mark is unclear", "Planning objected", "Miss two", "Lord Mayor arrived", "Mr Holt", "Chair King",
		"short break", "the tellers agree", "trắng", "phiếu trắng", "ba trắng", "thay trang", "co dung", "đúng",
		"dừng", "không hợp lệ", "Chú ý", "Bác bỏ", "Anh em nhất trí", "Bà Rịa vắng", "Ban kiểm phiếu", "đồng ý",
		"Trang xin rút", "đ/c Hà phát biểu", "nghỉ giải lao", "hạ", "PLQT xin rút", "Carla and Owen left",
		"Owen, please", "2 papers were folded together", "Late: Ivy Dunn", "Ông Lê Văn Nam, Vụ Gió", "Zoe Quill",
		"1 Zoe Quill.", "3 Members left the room", "1. Ban kiểm phiếu báo cáo", "15:30 Break", "1 zoe quill",
	} {
		if checkNoNames(nil, r, typed) != nil {
			t.Errorf("%q is taken for names", typed)
		}
	}
}

func TestCheckNoNames_CatchesWriteIns(t *testing.T) {
	r := mixedElection()
	for _, typed := range []string{
		"1 Zoe Quill", "13 Zoe", "1,3, Zoe Quill, Ivy Dunn", "1 2- Zoe Quill", "= Zoe Quill", "1 Zoe Quill 3",
		"2 Mr Quill", "2 ông Lê Văn Nam", "1 Vụ Khí tượng", "1 Department of Planning", "10 Minute Recess",
		"2 Tạ Văn Tú (ghi thêm)", "1 Zoe Quill (written in)",
	} {
		if err := checkNoNames(nil, r, typed); !errors.Is(err, text.ErrWriteInOnPaper) {
			t.Errorf("%q gives %v", typed, err)
		}
	}
}
