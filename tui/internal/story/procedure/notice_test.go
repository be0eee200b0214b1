package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// The notice is the first step after closing. Its signer and recipients carry
// over to the next meeting.
func TestStaffMeeting_LeadsToNoticeOfConclusions(t *testing.T) {
	n := 0
	id := func() meeting.ID { n++; return meeting.ID(fmt.Sprint("t", n)) }
	setup := meeting.TemplateOf("giao-ban", meeting.Templates()).For("Sở Nội vụ").Setup(2020, story.StartTime, id)
	chair := meeting.Person{Name: "Nguyễn Văn An", Office: "Giám đốc Sở"}
	setup.Info.Place = "Phòng họp"
	setup.Units = []meeting.NewUnit{
		{ID: "u1", Name: "Lê Thị Bình", Representative: meeting.Person{Office: "Chánh Văn phòng"}},
	}
	setup.Officers = []meeting.Officer{
		{ID: "o1", Role: meeting.Chair, Person: chair},
		{ID: "o2", Role: meeting.Secretary, Person: meeting.Person{Name: "Hồ Chi"}},
	}
	s := story.Open(t, []meeting.Body{
		meeting.Created{Setup: setup},
		meeting.UnitsMarked{Units: []meeting.ID{"u1"}, Status: meeting.Present},
		meeting.ItemBegun{Item: setup.Items[0].ID},
		meeting.ActionGiven{
			ID: "v1", Text: "Gửi báo cáo quý", Owner: "Văn phòng",
		},
		meeting.Closed{Draft: true},
	})
	s.WantText(text.DueNotice)
	s.Press("f4")
	s.Fill("52", story.Keep, "SNV", "An Bình", "TL.", "Chánh Văn phòng", story.Keep, "Các phòng")
	s.Assert(len(s.Backend.Exported) == 1 && slices.Equal(s.Backend.ExportArgs, []string{"conclusions", "docx", "pdf"}),
		"written: %v", s.Backend.ExportArgs)
	content := fmt.Sprint(paper.KindNamed("conclusions").Build(s.Backend.Exported[0]))
	for _, want := range []string{
		"Số: 52/TB-SNV", "An Bình, ngày 18", "giao ban (ngày 18/12/2020)", "TL. GIÁM ĐỐC CHÁNH VĂN PHÒNG   Lê Thị Bình",
		"Các phòng]",
	} {
		s.Assert(strings.Contains(content, want), "%q is not in %s", want, content)
	}
	s.Press("esc")
	s.WantText(text.DueMinutes)
	s.Press("f7", "enter", "ctrl+s") // export again unchanged
	s.Assert(len(s.Backend.Exported) == 2, "it was written %d times", len(s.Backend.Exported))

	bodies, err := fixture.NextMeeting(s.M(), id)
	s.Assert(err == nil, "no next meeting: %v", err)
	was, next := s.M().Info, bodies[0].(meeting.Created).Info
	s.Assert(next.Conclusions == meeting.Dated{} && next.City == was.City && len(was.Changes(next.Letterhead)) == 0,
		"next week has %+v", next)
}

func TestProposal_AsksForAddresseeBeforePrinting(t *testing.T) {
	counted := story.Counting(3, 3, 1, "a", "a", "a")
	m := story.Open(t, counted).M()
	declared, err := m.Declare(m.Rounds[0], "")
	if err != nil {
		t.Fatal(err)
	}
	secretary := meeting.Officer{
		ID: "o9", Role: meeting.Secretary, Person: meeting.Person{Honorific: "bà", Name: "Hồ Chi"},
	}
	s := story.Open(t, append(counted, declared, meeting.OfficerAdded{Officer: secretary}, meeting.Closed{Draft: true}))
	s.WantText(text.DueAddressee)
	s.Press("f4", "Hội đồng tỉnh", "ctrl+s")
	s.Press("f7")
	s.WantText(text.MissingSigner)
	s.Press("căn cứ", "enter")
	s.Fill(story.Keep, "Chủ tịch tỉnh", "Quy chế của Cụm", story.Keep, story.Keep, "Hồ Văn Tư")
	s.WantText(text.DueMinutes)
	content := fmt.Sprint(paper.Proposal(s.M()))
	for _, want := range []string{
		"Kính gửi: Hội đồng tỉnh", "Căn cứ Quy chế của Cụm.", "trình Chủ tịch tỉnh:", "Hồ Văn Tư",
	} {
		s.Assert(strings.Contains(content, want), "%q is missing from %s", want, content)
	}
}

func TestGroupMeeting_LeadsToMinutesIfNoticeIsSkipped(t *testing.T) {
	n := 0
	id := func() meeting.ID { n++; return meeting.ID(fmt.Sprint("t", n)) }
	setup := meeting.TemplateOf("hop-chung", meeting.Templates()).For("Lớp 5A").Setup(2020, story.StartTime, id)
	setup.Info.Place = "Phòng học"
	setup.Officers = []meeting.Officer{
		{ID: "o1", Role: meeting.Chair, Person: meeting.Person{Name: "Nguyễn Văn An"}},
		{ID: "o2", Role: meeting.Secretary, Person: meeting.Person{Name: "Hồ Chi"}},
	}
	s := story.Open(t, []meeting.Body{
		meeting.Created{Setup: setup},
		meeting.ItemBegun{Item: setup.Items[0].ID},
		meeting.ActionGiven{ID: "v1", Text: "Mua sách", Owner: "Lớp trưởng"},
		meeting.Closed{Draft: true},
	})
	s.WantText(text.DueNotice)
	s.Skip()
	s.WantText(text.DueMinutes)
	s.Press("f4", "enter")
	s.Assert(slices.Contains(s.Backend.ExportArgs, "minutes"), "written: %v", s.Backend.ExportArgs)
}
