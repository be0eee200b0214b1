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
			"Treasurer: Send the accounts (due: 3 April 2026)",
		},
		{
			meeting.Britain, "To book the hall", "Ann", "Ben", "Before Easter",
			"Ann: To book the hall (with Ben; due: Before Easter)",
		},
		{
			meeting.Britain, "Report on the roof must reach the council", "Ann", "", "",
			"Ann: Report on the roof must reach the council",
		},
		{meeting.Britain, "Grant application to be sent", "Grant", "", "", "Grant: Grant application to be sent"},
		{meeting.Britain, "Paint the hall", "", "", "2026-04-03", "Paint the hall (due: 3 April 2026)"},
		{meeting.Britain, "Buy:\n- paint", "Ann", "", "spring", "Ann: Buy (due: spring)\n- paint"},
		{
			meeting.Vietnam, "Trình Bộ trưởng kế hoạch", "Sở A", "Các đơn vị", "2021-03-31",
			"Sở A: Trình Bộ trưởng kế hoạch (phối hợp: Các đơn vị; thời hạn: ngày 31 tháng 3 năm 2021)",
		},
		{meeting.Vietnam, "Báo cáo phải đủ", "Sở A", "", "Quý I", "Sở A: Báo cáo phải đủ (thời hạn: Quý I)"},
	} {
		a := meeting.Action{
			Text: c.text, Owner: c.owner, Due: c.due, With: c.with,
		}
		m := &meeting.Meeting{}
		m.Info.Locale.Language = c.language
		w := newWriter(m)
		if got := w.actionSentence(&a, ""); got != c.want {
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
		"Trần Thị Bình": "Đồng chí Trần Thị Bình: Lập dự toán",
		"TS. Lê An":     "TS. Lê An: Lập dự toán",
		"Văn phòng":     "Văn phòng: Lập dự toán",
	} {
		a := &meeting.Action{Text: "Lập dự toán", Owner: owner}
		if got := w.actionSentences([]*meeting.Action{a})[0]; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
