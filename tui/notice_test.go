package tui_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// What a staff waits for comes first once it has met; who signs it and who gets it is typed once, for all weeks.
func TestAStaffMeetingLeadsToItsNotice(t *testing.T) {
	n := 0
	id := func() meeting.ID { n++; return meeting.ID(fmt.Sprint("t", n)) }
	set := meeting.TemplateOf("giao-ban", meeting.Templates()).For("Sở Nội vụ").Setup(2020, story.Start, id)
	chair := meeting.Person{Name: "Nguyễn Văn An", Office: "Giám đốc Sở"}
	set.Info.Place = "Phòng họp"
	set.Units = []meeting.NewUnit{
		{ID: "u1", Name: "Lê Thị Bình", Representative: meeting.Person{Office: "Chánh Văn phòng"}},
	}
	set.Officers = []meeting.Officer{
		{ID: "o1", Role: meeting.Chair, Person: chair},
		{ID: "o2", Role: meeting.Secretary, Person: meeting.Person{Name: "Hồ Chi"}},
	}
	s := story.On(t, []meeting.Body{
		meeting.Created{Setup: set},
		meeting.UnitsMarked{Units: []meeting.ID{"u1"}, Status: meeting.Present},
		meeting.ItemBegun{Item: set.Items[0].ID},
		meeting.DirectiveGiven{
			NewDirective: meeting.NewDirective{ID: "v1", Text: "Gửi báo cáo quý", Owner: "Văn phòng"},
		},
		meeting.Closed{Draft: true},
	})
	s.Says(text.DueNotice)
	s.Press("f4")
	s.Fill("52", story.AsItIs, "SNV", "An Bình", "TL.", "Chánh Văn phòng", story.AsItIs, "Các phòng")
	s.That(len(s.Desk.Exported) == 1 && slices.Equal(s.Desk.Wanted, []string{"conclusions", "docx", "pdf"}),
		"written: %v", s.Desk.Wanted)
	said := fmt.Sprint(paper.Conclusions(s.Desk.Exported[0]))
	for _, want := range []string{
		"Số: 52/TB-SNV", "An Bình, ngày 18", "giao ban ngày 18/12/2020", "TL. GIÁM ĐỐC CHÁNH VĂN PHÒNG   Lê Thị Bình",
		"Các phòng]",
	} {
		s.That(strings.Contains(said, want), "%q is not in %s", want, said)
	}
	s.Press("esc")
	s.Says(text.DueMinutes)
	s.Press("f7", "enter", "ctrl+s") // as it is
	s.That(len(s.Desk.Exported) == 2, "it was written %d times", len(s.Desk.Exported))

	bodies, err := meeting.After(s.M(), id)
	s.That(err == nil, "no next meeting: %v", err)
	was, next := s.M().Info, bodies[0].(meeting.Created).Info
	s.That(next.Conclusions == meeting.Dated{} && next.City == was.City && len(was.Changes(next.Letterhead)) == 0,
		"next week has %+v", next)
}

func TestTheAddresseeOfAProposalIsAskedForBeforeItIsPrinted(t *testing.T) {
	counted := story.Counting(3, 3, 1, "a", "a", "a")
	m := story.On(t, counted).M()
	declared, err := m.Declare(m.Rounds[0], "")
	if err != nil {
		t.Fatal(err)
	}
	secretary := meeting.Officer{ID: "o9", Role: meeting.Secretary, Person: meeting.Person{Name: "Hồ Chi"}}
	s := story.On(t, append(counted, declared, meeting.OfficerAdded{Officer: secretary}, meeting.Closed{Draft: true}))
	s.Says(text.DueAddressee)
	s.Press("f4", "Hội đồng tỉnh", "ctrl+s")
	s.Says(text.DueMinutes)
	said := fmt.Sprint(paper.Proposal(s.M()))
	s.That(strings.Contains(said, "Kính gửi: Hội đồng tỉnh"), "%s", said)
}
