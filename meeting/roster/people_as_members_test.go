package roster

import (
	"strings"
	"testing"

	"thuky/meeting"
)

// In an organisation of people, the personal names are the members, regardless
// of column order and workplace.
func TestNewPlan_PeopleAsMembers(t *testing.T) {
	sheet := func(rows ...[]string) []Sheet {
		s := Sheet{}
		for i, cells := range rows {
			s.Lines = append(s.Lines, Line{Number: i + 1, Cells: cells})
		}
		return []Sheet{s}
	}
	ofPersons := meeting.Setup{Info: meeting.Info{Settings: meeting.Settings{Persons: true}}}
	clubs, err := Find(sheet(
		[]string{"Member", "Representative", "Office"},
		[]string{"Northern Branch", "Mr Ben Jones", "Secretary"},
	), "")
	if err != nil || clubs.Fit(ofPersons).Info.Settings.Persons {
		t.Errorf("members with representatives are treated as people: %v", err)
	}
	whole, err := Find(sheet([]string{"Name", "Office"}, []string{"O'Brien, Seán", "Chair"}), "")
	row := whole.Rows[0].Person()
	if err != nil || row.Unit != "O'Brien, Seán" || row.Representative.Office != "Chair" {
		t.Errorf("a surname that goes first: %+v, %v", row, err)
	}
	for name, lines := range map[string][][]string{
		"a name and an office":       {{"Họ và tên", "Chức vụ"}, {"Bà Lê Thị Bình", "Giám đốc, Sở Nội vụ"}, {"Trần Văn Cường", "Giám đốc, Sở Nội vụ"}},
		"where they work":            {{"STT", "Họ và tên", "Chức vụ", "Đơn vị công tác"}, {"1", "bà Lê Thị Bình", "Giám đốc", "Sở Nội vụ"}, {"2", "Trần Văn Cường", "Giám đốc", "Sở Nội vụ"}},
		"a name in two columns":      {{"Đơn vị", "Họ và đệm", "Tên", "Chức vụ"}, {"Sở Nội vụ", "bà Lê Thị", "Bình", "Giám đốc"}, {"Sở Nội vụ", "Trần Văn", "Cường", "Giám đốc"}},
		"where they work goes first": {{"Đơn vị", "Họ và tên", "Chức vụ"}, {"Sở Nội vụ", "bà Lê Thị Bình", "Giám đốc"}, {"Sở Nội vụ", "Trần Văn Cường", "Giám đốc"}},
	} {
		r, err := Find(sheet(lines...), "")
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		m := &meeting.Meeting{Info: r.Fit(ofPersons).Info}
		p := NewPlan(m, r, func() string { return "x" })
		if len(p.Entries) != 2 || p.Count(New) != 2 {
			t.Errorf("%s: %+v", name, p.Entries)
			continue
		}
		if len(p.LeftOut) > 0 {
			t.Errorf("%s: skipped columns %+v", name, p.LeftOut)
		}
		first, want := p.Entries[0].Row, meeting.Person{Honorific: "bà", Office: "Giám đốc, Sở Nội vụ"}
		if member := p.Entries[0].member; member.Representative != want {
			t.Errorf("%s: imported as %+v", name, member)
		}
		if first.Unit != "Lê Thị Bình" || first.Representative != want || p.Entries[1].Unit != "Trần Văn Cường" {
			t.Errorf("%s: %+v", name, first)
		}
	}
}

func TestNewPlan_PeopleFromFormsAndClubLists(t *testing.T) {
	const microsoft = "ID;Start time;Completion time;Email;Name;Last modified time;"
	for list, want := range map[string]string{
		microsoft + "Phone number\n1;9:14;9:15;b@example.org;Ben Jones;;07700 900123": "Ben Jones |  |  | 07700 900123",
		microsoft + "Full name;Post\n1;9:14;9:15;anonymous;;;Ben Jones;Chair":         "Ben Jones |  | Chair | ",
		"Timestamp;Your name\n2026/11/02 9:14;Ben Jones":                              "Ben Jones |  |  | ",
		"hoTen;chucVu\nLê Bình;Tổ trưởng":                                             "Lê Bình |  | Tổ trưởng | ",
		"Name;Surname;Designation;Contact number\nBen;Jones;Chair;07700 900123":       "Ben Jones |  | Chair | 07700 900123",
		"STT;hoTen;Khoa;Chức vụ\n1;Lê An;Nội;Bác sĩ":                                  "Lê An |  | Bác sĩ, Nội | ",
		"Họ đệm;Tên;Tổ;Ban\nLê Văn;An;Toán;Tự nhiên":                                  "Lê Văn An |  | Toán, Tự nhiên | ",
		"Title;Name\nLady;Jo Kelly\nMr;Al Roy":                                        "Jo Kelly | Lady |  | ",
		"Title;Name\nChair;Jo Kelly\nDr;Al Roy\nTreasurer;Sam Day":                    "Jo Kelly |  | Chair | ",
		"Title;Name;Post\nSir;Ben Jones;Chair":                                        "Ben Jones | Sir | Chair | ",
		"STT;Đơn vị;Người đại diện;\n;;Họ và tên;Chức vụ\n1;Sở A;Lê Bình;Giám đốc":    "Lê Bình |  | Giám đốc, Sở A | ",
	} {
		var s Sheet
		for i, line := range strings.Split(list, "\n") {
			s.Lines = append(s.Lines, Line{Number: i + 1, Cells: strings.Split(line, ";")})
		}
		r, err := Find([]Sheet{s}, "")
		if err != nil {
			t.Errorf("%s: %v", list, err)
			continue
		}
		m := &meeting.Meeting{Info: meeting.Info{Settings: meeting.Settings{Persons: true}}}
		p := NewPlan(m, r, func() string { return "x" })
		e := p.Entries[0]
		got := strings.Join([]string{e.Unit, e.Representative.Honorific, e.Representative.Office, e.Phone}, " | ")
		if got != want || p.Left() != nil {
			t.Errorf("%s: %s, %v", list, got, p.Left())
		}
	}
}
