package dialog

import (
	"strings"
	"testing"

	"thuky/tui/internal/widget/request"
)

// everydayRemarks holds lines that a secretary may type blind while a field waits for a figure.
const everydayRemarks = `The chair thanked the tellers
Cllr Ashe left at 8.15
Ann asked for 2 more minutes
Item 4 was deferred
No. 12 has no ballot paper
Mr Holt arrived
good point
Flat 7 objected to the method
£500 was pledged
Two papers were torn
About 30 members stayed
Action: Clerk to write by 3 March
Agreed to wait 5 minutes
Q3 figures were tabled
(3 left the room)
- 3 members came late
* 2 papers were spoilt
3 members left the room.
2 papers were torn!
10 minutes' break?
4 points were raised:
1. The roof leaks.
7.30pm was agreed.
2027 will be harder.
50% of the hall is booked.
21 were present, and 9 sent proxies.
Chủ trì nhắc các đơn vị ghi rõ
Đ/c Lan ra ngoài lúc 15 giờ
Có 2 đại biểu đến muộn
Tổ kiểm phiếu làm việc
Phiếu số 3 bị rách
Hội nghị nghỉ 10 phút
đề nghị đếm lại
Giao Văn phòng báo cáo trước 15/3
Vụ 1 xin phát biểu
- 2 đơn vị xin rút
2 đơn vị được chúc mừng.
03 đại biểu ra ngoài.
100% đại biểu nhất trí.
15 giờ, hội nghị tiếp tục.`

// kindInForm returns the reading of typed in a form's field for a figure.
func kindInForm(typed string) ReadingKind {
	submit := func([]string) (request.Request, error) { return nil, nil }
	return NewForm("", []Field{{Read: ReadFigure}}, error.Error, submit).read(0, typed).Kind
}

func TestReadFigure_LeavesEverydayRemarksToTheMinutes(t *testing.T) {
	for remark := range strings.SplitSeq(everydayRemarks, "\n") {
		if kind := kindInForm(remark); kind != NoFigure {
			t.Errorf("%q has the reading %d", remark, kind)
		}
	}
}

func TestReadFigure_KeepsWordsAfterFigure(t *testing.T) {
	for _, typed := range []string{"21 in person, 9 by proxy", "35 papers", "12 phiếu", "3 of 5"} {
		if kind := kindInForm(typed); kind != WordyFigure {
			t.Errorf("%q has the reading %d", typed, kind)
		}
	}
}
