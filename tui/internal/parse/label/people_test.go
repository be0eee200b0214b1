package label

import (
	"fmt"
	"testing"

	"thuky/meeting"
)

func TestReadDetail_PeopleAndDates(t *testing.T) {
	m := committee(meeting.Britain, "Ann Reed")
	m.Info.Start, m.Units[0].ID = meetingDay, "ann"
	for line, want := range map[string]string{
		"Present: Ann, Dr Jo de Wit and Al Roy.":           "[ann:Ann Reed new:Dr Jo de Wit new:Al Roy]",
		"Present: Al Roy, Treasurer; Jo Ash":               "[new:Al Roy, Treasurer new:Jo Ash]",
		"Present: Al Roy and 3 residents":                  "[new:Al Roy] more",
		"Present: Al Roy, Vice Chair, Councillor Xu Li":    "[new:Al Roy new:Councillor Xu Li] more",
		"Present: everyone":                                "[]",
		"Present: Cllrs Drury (Chair), Newton":             "[new:Cllr Drury new:Newton] more",
		"Present: Councillors Xu Li and Mrs Roy":           "[new:Xu Li new:Mrs Roy]",
		"Present: James Roy, Ms Ash":                       "[new:James Roy new:Ms Ash]",
		"Có mặt: Các ông Lê An, Lê Hà":                     "[new:ông Lê An new:Lê Hà]",
		"Apologies: Al Roy (ill, at home), Jo Ash":         "[new:Al Roy (ill, at home) new:Jo Ash]",
		"Absent: Al Roy (City Liaison)":                    "[new:Al Roy] more",
		"Chủ trì: Ông Lê An - Trưởng phòng Tài và Chính":   "[new:ông Lê An, Trưởng phòng Tài và Chính]",
		"Chair: thanked everyone":                          "[]",
		"Next meeting: 9 February 2027, 7.30 pm, at Sue's": "[] 2027-02-0919:30 more",
		"Next meeting: to be arranged":                     "[]",
	} {
		stated := ReadDetail(m, Detail(line).Key("k"), line, func() meeting.ID { return "new" })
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
	people := ReadDetail(m, Detail(line).Key("k"), line, func() meeting.ID { return "new" }).People
	if len(people) != 2 || people[0].Excuse != "ốm, có xin phép" || people[1].Excuse != "" {
		t.Errorf("the people are %+v", people)
	}
}
