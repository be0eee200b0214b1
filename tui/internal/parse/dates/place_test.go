package dates_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/parse/dates"
)

func TestFindPlace_TakesWordsAfterDateAndTime(t *testing.T) {
	for line, want := range map[string]string{
		"(Từ 14 giờ 30, ngày 31 tháng 12 năm 2026, tại Hội trường A, trụ sở Bộ)": "Hội trường A, trụ sở Bộ",
		"Ngày 05/3/2027 (thứ Sáu) tại Quảng trường 2/9.":                         "Quảng trường 2/9",
		"Từ 8h00 đến 11h30, ngày 5/3/2027 - Phòng 2 (nhà B)":                     "Phòng 2 (nhà B)",
		"(8h, ngày 5/3/2027, Phòng 2 (nhà B))":                                   "Phòng 2 (nhà B)",
		"5/3/2027 (Hội trường Mây – Gió)":                                        "Hội trường Mây – Gió",
		"We meet at 11:00 on Saturday March 8 2031, in the Boat House.":          "The Boat House",
		"6 April 2027, 7-9 pm BST, Sunday School Hall":                           "Sunday School Hall",
		"6 April 2027 at 7.30 at 12 May Street, next to the mill":                "12 May Street",
		"6 April 2027 at 7 pm at the Rose and Crown":                             "The Rose and Crown",
		"6 April 2027 at 7 pm in Elm Hall - Council Chamber":                     "Elm Hall - Council Chamber",
		"6 April 2027 at 7 pm in Elm Hall - All Welcome":                         "Elm Hall",
		"6 April 2027 at 7 pm in Elm Hall - Room to be confirmed":                "Elm Hall",
		"6 April 2027 at 7 pm in Elm Hall - Room 2":                              "Elm Hall - Room 2",
		"6 April 2027 at 7 pm in Elm Hall - Committee Room B":                    "Elm Hall - Committee Room B",
		"6 April 2027 at 7 pm in Elm Hall - Parking At Leisure Centre":           "Elm Hall",
		"6 April 2027 at 7 pm in the village hall, Mill Lane":                    "The village hall, Mill Lane",
		"6 April 2027 at 7 pm in the village hall, Members may bring a guest":    "The village hall",
		"6 April 2027 at 7 pm at the Guildhall, Elmby upon Wren":                 "The Guildhall, Elmby upon Wren",
		"6 April 2027 at 7 pm in the boardroom":                                  "The boardroom",
		"6 April 2027 at 7 pm in the parish office":                              "The parish office",
		"6 April 2027 at 7 pm in the school staff room":                          "The school staff room",
		"6 April 2027 at 7 pm at St Ada's church hall":                           "St Ada's church hall",
		"6 April 2027 at 7 pm in Room 2.14":                                      "Room 2.14",
		"14h00 ngày 8/1/2027. Địa điểm: Nhà khách Mây":                           "Nhà khách Mây",
		"14h00 ngày 8/1/2027; địa điểm: tại Hội trường A":                        "Hội trường A",
		"14h00 ngày 8/1/2027, Phòng Hội đồng":                                    "Phòng Hội đồng",
		"6 April 2027 in Elm Hall at 7 pm":                                       "Elm Hall",
		"6 April 2027, 7 pm, online":                                             "",
		"8h00 ngày 5/3/2027, phòng họp số 2":                                     "Phòng họp số 2",
		"8h00 ngày 5/3/2027 (tại hội trường)":                                    "Hội trường",
	} {
		if got := dates.FindPlace(meeting.Locale{}, line); got != want {
			t.Errorf("%q gives %q, want %q", line, got, want)
		}
	}
}

func TestFindPlace_IgnoresWeekdayEndTimeAndZone(t *testing.T) {
	for _, line := range []string{
		"", "Elm Hall", "Hà Nội, ngày 22 tháng 12 năm 2026", "14h00, thứ Tư, ngày 30/12/2026",
		"01 buổi, bắt đầu từ 14h00 ngày 30/12/2026 (thứ Tư)", "Ngày 30/12/2026, từ 14h00 đến 17h00",
		"8h00 ngày 5/3/2027 đến 17h00 ngày 6/3/2027", "14h00 ngày 5/3/2027 (giờ Hà Nội)",
		"6 April 2027, 7 pm to 9 pm", "6 April 2027, 7 pm - 9 pm (EST)", "6 April 2027, 7 pm Eastern Time",
		"6 April 2027, 7 pm (UTC+1)", "6 April 2027, Tuesday", "6 April 2027 at 12 noon", "6 April 2027 at 7",
		"6 April 2027, 7 for 7.30 pm", "6 April 2027 at 7 pm to transact the following business",
		"14h00 ngày 30/12/2026 (dự kiến)", "8h00, ngày 30/12/2026 (01 buổi)", "Ngày 30/12/2026 (Sáng thứ Tư)",
		"6 April 2027, 7 pm (doors open 6.30)", "6 April 2027, 7 pm - finish by 9 pm",
		"Boat House, Saturday 8 March 2031 at 7pm - all welcome", "8 March 2031 at 7pm, after the training session",
		"6 April 2027, 7 pm, Refreshments in the hall", "6 April 2027, 7 pm - Issued By The Parish Office",
		"14h00 ngày 8/1/2027, địa điểm thông báo sau", "14h00 ngày 8/1/2027. Địa điểm: sẽ thông báo sau",
		"We meet on Saturday 8 March 2031. We shall begin at 7pm sharp in the Boat House.",
	} {
		if got := dates.FindPlace(meeting.Locale{}, line); got != "" {
			t.Errorf("%q gives %q", line, got)
		}
	}
}
