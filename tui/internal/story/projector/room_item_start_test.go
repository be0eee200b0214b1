package projector_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// withItem returns bodies followed by the start of a new item of the given part.
func withItem(bodies []meeting.Body, itemType meeting.ItemType) []meeting.Body {
	it := meeting.NewItem{ID: "i9", Name: "Mục mới", Type: itemType}
	return append(slices.Clip(bodies), meeting.ItemInserted{NewItem: it}, meeting.ItemBegun{Item: it.ID})
}

func nominate(member int) meeting.Body {
	nominee := meeting.NewNominee{ID: "x" + story.MemberID(member), Unit: story.MemberID(member)}
	return meeting.Nominated{Election: story.MinistryAward, NewNominee: nominee}
}

func TestNominations_ShownFromStartOfItem(t *testing.T) {
	const heading = "Danh sách đề cử: Cờ thi đua Ngành"
	s := story.Open(t, withItem(story.Begun(5, 5), meeting.Nomination))
	s.WantRoom("nominees", heading, "Mời đề cử")
	s.Press("f4", "thanh tra", "enter", "enter")
	s.WantRoom("nominees", heading, "1 Thanh tra Bộ")
	s.Press("to chuc", "enter", "enter")
	s.WantRoom("nominees", heading, "1 Thanh tra Bộ", "2 Vụ Tổ chức cán bộ")

	prepared := append(story.Created(5), nominate(1))
	story.Open(t, prepared).WantRoom("title")
	story.Open(t, withItem(prepared, meeting.Nomination)).WantRoom("nominees", "1 "+story.MemberNames[0])
}

func TestPledge_ShownFromStartOfItem(t *testing.T) {
	story.Open(t, withItem(story.Begun(5, 5), meeting.Pledging)).WantRoom("pledge", "Ký giao ước thi đua năm 2021")
}

func TestHeads_ShownOnceSaved(t *testing.T) {
	begun := withItem(story.Begun(5, 5), meeting.NewHeads)
	story.Open(t, begun).WantRoom("item", "Mục mới")
	heads := meeting.Heads{
		ID:       "h1",
		Year:     2021,
		Head:     meeting.Person{Name: "Trần Văn Mẫu"},
		Deputies: []meeting.Person{{Name: "Lê Thị Thử"}},
	}
	story.Open(t, append(begun, meeting.HeadsAnnounced{Heads: heads})).
		WantRoom("heads", "Trưởng Cụm năm 2021", "Trần Văn Mẫu", "Phó Trưởng Cụm năm 2021", "Lê Thị Thử")
}

func TestHeading_SaysProposedUnlessMeetingDecides(t *testing.T) {
	for _, c := range []struct {
		language  meeting.Language
		persons   bool
		addressee string
		office    meeting.Office
		title     string
		want      string
	}{
		{meeting.Vietnam, false, "", meeting.Award, "Bằng khen", "Đề nghị tặng Bằng khen"},
		{meeting.Vietnam, true, "", meeting.Award, "Bằng khen", "Đề nghị tặng Bằng khen"},
		{meeting.Vietnam, false, "", meeting.Award, "Đề nghị Bằng khen", "Đề nghị Bằng khen"},
		{meeting.Vietnam, false, "", meeting.Award, "Đề tài hay", "Đề nghị tặng Đề tài hay"},
		{meeting.Vietnam, false, "", meeting.DeputyOffice, "Phó Trưởng Cụm", "Trúng cử: Phó Trưởng Cụm"},
		{meeting.Britain, false, "", meeting.Award, "Silver Cup", "Proposed for: Silver Cup"},
		{meeting.Britain, true, "The League", meeting.Award, "Silver Cup", "Proposed for: Silver Cup"},
		{meeting.Britain, true, "", meeting.Award, "Silver Cup", "Silver Cup"},
	} {
		bodies := story.WithSetup(story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "aa-", "a--"), func(s *meeting.Setup) {
			s.Info.Locale.Language, s.Info.Settings.Persons, s.Info.Addressee = c.language, c.persons, c.addressee
			s.Elections[0].Name, s.Elections[0].Office = c.title, c.office
		})
		verdict, err := storytest.BuildMeeting(t, bodies).Round("r1").Count()
		if err != nil {
			t.Fatal(err)
		}
		declared := meeting.RoundDeclared{Round: "r1", Verdict: verdict, Calculator: tally.Version, Decision: "r1"}
		m := storytest.BuildMeeting(t, append(bodies, declared))
		p := roomview.Describe(c.language.Lang(), roomview.State{M: m})
		if !strings.Contains(p.String(), "\n"+c.want+"\n") {
			t.Errorf("%+v shows\n%s", c, p)
		}
	}
}

// No slide names an award without saying that it is only proposed, or not yet decided.
func TestHeading_SaysProposedOnEverySlide(t *testing.T) {
	for _, v := range story.RoomScenarios(t) {
		p, _ := v.Open(t, lang.Vietnamese).App.RoomPicture()
		qualified := 0
		for _, prefix := range []string{
			"Đề nghị tặng ", "đề cử: ", "Danh sách đã chốt: ", "Bỏ phiếu: ", "kiểm phiếu: ", "Bằng phiếu: ",
		} {
			qualified += strings.Count(p.String(), prefix+"Cờ thi đua")
		}
		if strings.Count(p.String(), "Cờ thi đua") != qualified {
			t.Errorf("%s shows\n%s", v.Name, p)
		}
	}
}
