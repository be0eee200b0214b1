package minutes

import (
	"testing"

	"thuky/meeting"
)

func TestActionSentence_SaysWhoDoesWhatByWhen(t *testing.T) {
	for _, c := range []struct {
		language                     meeting.Language
		text, owner, with, due, want string
	}{
		{
			meeting.Britain, "Send the accounts.", "Treasurer", "", "2026-04-03",
			"Treasurer to send the accounts by 3 April 2026",
		},
		{
			meeting.Britain, "To book the hall", "Ann", "Ben", "Before Easter",
			"Ann, with Ben, to book the hall before Easter",
		},
		{meeting.Britain, "Review of fees", "Ann", "", "spring", "Ann: Review of fees (due: spring)"},
		{meeting.Britain, "Ann will ring the bank", "Ann", "", "", "Ann will ring the bank"},
		{meeting.Britain, "Grant application to be sent", "Grant", "", "", "Grant: Grant application to be sent"},
		{meeting.Britain, "Paint the hall", "", "", "2026-04-03", "Paint the hall by 3 April 2026"},
		{
			meeting.Vietnam, "Trình Bộ trưởng kế hoạch", "Sở A", "Các đơn vị", "2021-03-31",
			"Sở A chủ trì, phối hợp với các đơn vị, trình Bộ trưởng kế hoạch, chậm nhất ngày 31 tháng 3 năm 2021",
		},
		{meeting.Vietnam, "Kế hoạch năm", "Sở A", "", "Quý I", "Giao Sở A: Kế hoạch năm (thời hạn: Quý I)"},
		{meeting.Vietnam, "Số hóa hồ sơ", "Các đơn vị", "", "", "Giao các đơn vị: Số hóa hồ sơ"},
		{meeting.Vietnam, "Giao Sở A lập dự toán", "Sở A", "", "Trong tháng 5", "Giao Sở A lập dự toán, trong tháng 5"},
	} {
		d := meeting.Directive{
			NewDirective: meeting.NewDirective{Text: c.text, Owner: c.owner, Due: c.due}, With: c.with,
		}
		m := &meeting.Meeting{}
		m.Info.Locale.Language = c.language
		w := newWriter(m)
		if got := w.actionSentence(&d, w.needsOwnerLabel(&d)); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestActionSentence_AddressesListedOwner(t *testing.T) {
	m := &meeting.Meeting{}
	m.Info.Locale.Language, m.HouseStyle.Address = meeting.Vietnam, meeting.Comrades
	for _, listed := range []string{"Trần Thị Bình", "TS. Lê An"} {
		m.Guests = append(m.Guests, meeting.Guest{Person: meeting.Person{Name: listed}})
	}
	w := newWriter(m)
	for owner, want := range map[string]string{
		"Trần Thị Bình": "Đồng chí Trần Thị Bình lập dự toán",
		"TS. Lê An":     "TS. Lê An lập dự toán",
		"Văn phòng":     "Văn phòng lập dự toán",
	} {
		d := &meeting.Directive{NewDirective: meeting.NewDirective{Text: "Lập dự toán", Owner: owner}}
		if got := w.actionSentences([]*meeting.Directive{d})[0]; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
