package label_test

import (
	"fmt"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/parse/label"
)

func TestReadDetail_PeopleAndDates(t *testing.T) {
	m := committee(meeting.Britain, "Ann Reed")
	m.Info.Start, m.Units[0].ID = meetingDay, "ann"
	for line, want := range map[string]string{
		"Present: Ann, Dr Jo de Wit and Al Roy.":             "[ann:Ann Reed new:Dr Jo de Wit new:Al Roy]",
		"Present: Al Roy, Treasurer; Jo Ash":                 "[new:Al Roy, Treasurer new:Jo Ash]",
		"Present: Al Roy and 3 residents":                    "[new:Al Roy] more",
		"Present: Al Roy, Vice Chair, Councillor Xu Li":      "[new:Al Roy new:Councillor Xu Li] more",
		"Present: Al Roy, Jo Ash. Apologies: Xu Li, Di Fox":  "[new:Al Roy new:Jo Ash] more",
		"Present: Al Stone. Also there were Xu Li, Di Fox":   "[new:Al Stone] more",
		"Present: Al Roy, apologies from Xu Li and Di Fox":   "[new:Al Roy] more",
		"Present: All except Xu Li, Ann":                     "[]",
		"Present: Ann (absent), Xu Li - apologies, J. Fox":   "[new:J. Fox] more",
		"Present:\tAl Roy\tJo Ash    Xu Li":                  "[new:Al Roy new:Jo Ash new:Xu Li]",
		"Present: Al Roy Jo Ash Xu Li":                       "[]",
		"Present: Katherine (Kitty) Lowell":                  "[new:Katherine Lowell]",
		"Present: Al Roy, Members of the Public":             "[new:Al Roy] more",
		"Absent: N/A":                                        "[]",
		"Có mặt: Các đ/c: Lê An, chị Hà, vắng Lê Bình":       "[new:đồng chí Lê An new:chị Hà] more",
		"Next meeting: Tuesday 6th April":                    "[] 2027-04-06",
		"Next meeting: 6 April at 7.30 in the hall":          "[] 2027-04-0619:30 more",
		"Present: Al Roy, Capt. Jo Ash, Xu Li":               "[new:Al Roy new:Capt. Jo Ash new:Xu Li]",
		"Present: Al Roy, Mary. Jo Ash sent a note":          "[new:Al Roy new:Mary] more",
		"Present: Al Roy (had to leave at 8)":                "[new:Al Roy] more",
		"Present: Nguyen The Anh, Lê Văn Đủ":                 "[new:Nguyen The Anh new:Lê Văn Đủ]",
		"Có mặt: Lê An (xin phép về sớm), Lê Hà (phép)":      "[new:Lê An] more",
		"Có mặt: Lê An - Trưởng phòng Cấp phép":              "[new:Lê An, Trưởng phòng Cấp phép]",
		"Next meeting: 6 April, 12 Mill Lane":                "[] 2027-04-06 more",
		"Next meeting: 6 April 2028 Town Hall":               "[] 2028-04-06 more",
		"Next meeting: Tuesday at 7pm, 6 April":              "[] 2027-04-0619:00",
		"Họp lần sau: thứ Hai, 14h ngày 5/4":                 "[] 2027-04-0514:00",
		"Next meeting: 6 April at 7 in the hall":             "[] 2027-04-0619:00 more",
		"Next meeting: 6 April 1 - 2pm":                      "[] 2027-04-06 more",
		"Next meeting: Tuesday, probably 6 April":            "[]",
		"Next meeting: 2-3 weeks":                            "[]",
		"Apologies: Ann (for lateness), Al Roy":              "[new:Al Roy] more",
		"Present: Ann (apologies for lateness)":              "[ann:Ann Reed] more",
		"Present: Al Roy. Guests: Jo Ash, Xu Li":             "[new:Al Roy] more",
		"Chair: Congratulations":                             "[]",
		"Apologies were received from: Cllr T Lusby (away).": "[new:Cllr T Lusby (away)]",
		"Chairman: Welcome":                                  "[]",
		"Có mặt: Lê An (đi công tác), Lê Hà":                 "[new:Lê Hà] more",
		"Có mặt: Lê An - Phòng Công tác sinh viên":           "[new:Lê An, Phòng Công tác sinh viên]",
		"Absent: Ann, present Tom, Mark":                     "[ann:Ann Reed] more",
		"Absent: Ann (present from 8), Al (not present)":     "[new:Al] more",
		"Vắng: Lê An, có mặt Lê Hà, Lê Tú":                   "[new:Lê An] more",
		"Present: Ann, Tom and Mark sent apologies":          "[ann:Ann Reed] more",
		"Present: Ann and apologies from Mark":               "[ann:Ann Reed] more",
		"Present: everyone":                                  "[]",
		"Present: Cllrs Drury (Chair), Newton":               "[new:Cllr Drury new:Newton] more",
		"Present: Councillors Xu Li and Mrs Roy":             "[new:Xu Li new:Mrs Roy]",
		"Present: James Roy, Ms Ash":                         "[new:James Roy new:Ms Ash]",
		"Có mặt: Các ông Lê An, Lê Hà":                       "[new:ông Lê An new:Lê Hà]",
		"Apologies: Al Roy (ill, at home), Jo Ash":           "[new:Al Roy (ill, at home) new:Jo Ash]",
		"Absent: Al Roy (City Liaison)":                      "[new:Al Roy] more",
		"Chủ trì: Ông Lê An - Trưởng phòng Tài và Chính":     "[new:ông Lê An, Trưởng phòng Tài và Chính]",
		"Chair: thanked everyone":                            "[]",
		"Next meeting: 9 February 2027, 7.30 pm, at Sue's":   "[] 2027-02-0919:30 more",
		"Next meeting: to be arranged":                       "[]",
	} {
		stated := label.ReadDetail(m, label.Detail(line).Key("k"), line, func() meeting.ID { return "new" })
		var people []string
		for _, p := range stated.People {
			people = append(people, string(p.ID)+":"+p.Person.String())
			if p.Excuse != "" {
				people = append(people, "("+p.Excuse+")")
			}
		}
		got := fmt.Sprint(people)
		if stated.Next.Date != "" {
			got += " " + stated.Next.Date + stated.Next.Time
		}
		if stated.More {
			got += " more"
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", line, got, want)
		}
	}
}

func TestReadDetail_VietnameseReasonExcusesButOfficeDoesNot(t *testing.T) {
	m, line := committee(meeting.Vietnam), "Vắng: bà Vũ Thị Mai (ốm, có xin phép), Lê Hà (Tổ trưởng)"
	people := label.ReadDetail(m, label.Detail(line).Key("k"), line, func() meeting.ID { return "new" }).People
	if len(people) != 2 || people[0].Excuse != "ốm, có xin phép" || people[1].Excuse != "" {
		t.Errorf("the people are %+v", people)
	}
}

func TestReadDetail_DeniedReasonExcusesNobody(t *testing.T) {
	for line, want := range map[string]string{
		"Vắng: Lê Hà (không phép)":                     "",
		"Vắng: Lê Hà (không có lý do)":                 "",
		"Vắng: Lê Hà (chưa rõ lý do)":                  "",
		"Vắng không lý do: Lê Hà (lần thứ hai)":        "",
		"Vắng: Lê Hà (không khỏe), Lê An (không phép)": "không khỏe",
	} {
		l := label.ReadDetail(committee(meeting.Vietnam), label.Detail(line).Key("k"), line,
			func() meeting.ID { return "new" })
		if len(l.People) == 0 || l.People[0].Excuse != want || !l.More {
			t.Errorf("%s: got %+v, want the excuse %q", line, l, want)
		}
	}
}

func TestReadOfficers_ReadsOfficesThatDocumentsPrint(t *testing.T) {
	for line, want := range map[string]string{
		"Present: Al Roy (Chairman), Jo Ash (secretary)": "chair Al Roy;secretary Jo Ash;",
		"Present: Al Roy (chair, absent)":                "",
		"- Đ/c Lê An - Giám đốc, chủ trì":                "chair đồng chí Lê An, Giám đốc;",
	} {
		got, key := "", meeting.PresentDetail.Key("k")
		newID := func() meeting.ID { return "new" }
		for _, l := range label.ReadOfficers(committee(meeting.Britain), key, line, newID) {
			for _, p := range l.People {
				got += fmt.Sprintf("%s %s;", l.Key.Detail(), p.Person)
			}
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}

func TestDetail_ReadsLabelsThatDocumentsPrint(t *testing.T) {
	for want, labels := range map[meeting.Detail][]string{
		meeting.PresentDetail:   {"Present", "Có mặt", "Thành phần tham dự", "Người dự họp"},
		meeting.ExcusedDetail:   {"Apologies", "Excused", "Vắng có lý do"},
		meeting.AbsentDetail:    {"Absent", "Vắng mặt", "Vắng không lý do"},
		meeting.ChairDetail:     {"Chair", "In the chair", "Chủ trì", "Chủ tọa"},
		meeting.SecretaryDetail: {"Secretary", "Thư ký"},
		meeting.NextDateDetail:  {"Next meeting", "Lần họp tiếp theo"},
	} {
		for _, typed := range labels {
			if got := label.Detail(typed + ": Lê An"); got != want {
				t.Errorf("%q states %q, want %q", typed, got, want)
			}
		}
	}
}

func TestReadAll_AbsenteesEndListOfThosePresent(t *testing.T) {
	for item, want := range map[string]label.Kind{
		"- Directors Absent": label.Text, "- Apologies:": label.Away, "- Jo absent": label.Present, "- Absent: Jo": label.Present,
	} {
		if got := label.ReadAll([]string{"Present:", "- Al Roy", item, "- Xu Li"})[3].Kind; got != want {
			t.Errorf("the name below %q has the kind %v, want %v", item, got, want)
		}
	}
}
