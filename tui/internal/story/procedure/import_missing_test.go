package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// previewListFile opens the preview of a file with the given rows, whose cells are separated by "|".
func previewListFile(s *story.Story, rows ...string) *story.Story {
	var cells [][]string
	for _, row := range rows {
		cells = append(cells, strings.Split(row, "|"))
	}
	s.SetRosterFile("/list.xlsx", story.Roster(cells...))
	return s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter")
}

// openWeatherCluster opens a planned conference of four members, with English screens. Only the
// first, Vụ Gió, has a representative. The chair is known only by an office.
func openWeatherCluster(t *testing.T, more ...meeting.Body) *story.Story {
	t.Helper()
	bodies := story.WithSetup(story.Created(4), func(s *meeting.Setup) {
		for i, member := range []string{"Vụ Gió", "Vụ Mưa", "Cục Nắng", "Cục Sương"} {
			s.Units[i].Name, s.Units[i].Representative = member, meeting.Person{}
		}
		s.Units[0].Representative.Name = "Lê Thị Na"
	})
	s := story.OpenIn(t, lang.English, append(bodies, more...))
	s.Resize(120, 40)
	return s
}

// mergedCluster is a newer list for openWeatherCluster, whose first two members have merged.
var mergedCluster = []string{"Đơn vị", "Cục Nắng", "Cục Sương", "Vụ Thời tiết"}

// answerAndWait chooses the answers about missing members, which must save nothing yet.
func answerAndWait(s *story.Story, answers ...string) *story.Story {
	s.T.Helper()
	s.WantNoEvents(func() { storytest.PickEach(s.Press("f4"), answers...) })
	return s
}

func TestNewerList_RenamesAndRemovesMissingMembers(t *testing.T) {
	task := storytest.CarriedActions("Đo gió")
	task.FollowUps[0].Owner = "Vụ Gió"
	s := previewListFile(openWeatherCluster(t, task), mergedCluster...)
	s.Want("Not in this list: Vụ Gió; Vụ Mưa.")
	answerAndWait(s, "thoi tiet", "remove").Want("Vụ Gió → now called Vụ Thời tiết", "Vụ Mưa → remove")
	wantVoters(s.Press("3", "f4"), "Vụ Thời tiết", "Cục Nắng", "Cục Sương")
	s.Want("Removed 1, renamed 1.")

	year := s.M().UnitYear("Vụ Thời tiết")
	s.Assert(year.Unit.Formerly == "Vụ Gió" && len(year.Actions) == 1, "the renamed member has %+v", year)
	s.Assert(len(s.M().With(meeting.Chair)) == 1, "the chair, who has no name, left with a member")

	wantVoters(s.Press("ctrl+z"), "Vụ Gió", "Vụ Mưa", "Cục Nắng", "Cục Sương")
	s.Assert(s.M().Actions[0].Owner == "Vụ Gió", "after undo, the action is %+v", s.M().Actions[0])
}

// A new name reaches its copies, but a new representative is another person.
func TestNewerList_GivesNewRepresentativeNoPost(t *testing.T) {
	secretary := meeting.Officer{ID: "o9", Role: meeting.Secretary, Person: meeting.Person{Name: "Lê Thị Na"}}
	s := previewListFile(openWeatherCluster(t, meeting.OfficerAdded{Officer: secretary}),
		"Đơn vị|Người đại diện", "Vụ Gió|Vũ Văn Bo", "Vụ Bão|Đỗ Văn Dũng",
		"Cục Nắng|Hà Thị Cúc", "Cục Sương|Tạ Văn Quý")
	wantVoters(answerAndWait(s, "bao").Press("4", "f4"), "Vụ Gió", "Vụ Bão", "Cục Nắng", "Cục Sương")
	s.Assert(s.M().With(meeting.Secretary)[0] == secretary, "the officers are %v", s.M().Officers)
}

func TestNewerList_ReplacesRemovedChair(t *testing.T) {
	s := submitFirstList(t, lang.English, "annual", "Ada Reed, Chair", "Ben Holt, Secretary", "Cy Marsh", "Gus Pike")
	pasteMembers(s.Choose(text.MembersList), "Ivy Stone, Chair\nBen Holt, Secretary\nCy Marsh\nGus Pike, Treasurer")
	s.Press("end", "space").Want("(skipped by you)", "Not in this list: Ada Reed.")
	answerAndWait(s, "remove").Want("Ada Reed is no longer the chair. Ivy Stone will chair.")

	storytest.WantText(t, s.Press("4", "f4").MinutesText(), "Ivy Stone", "!Ada Reed")
	storytest.WantText(t, s.Press("ctrl+z").MinutesText(), "Ada Reed", "!Ivy Stone")
}

func TestNewerList_KeepsSecretaryWhoRepresentsAnotherMember(t *testing.T) {
	secretary := meeting.Officer{ID: "o9", Role: meeting.Secretary, Person: meeting.Person{Name: "Lê Thị Na"}}
	for representative, want := range map[string]int{"Lê Thị Na": 1, "Vũ Văn Bo": 0} {
		s := previewListFile(openWeatherCluster(t, meeting.OfficerAdded{Officer: secretary}),
			"Đơn vị|Người đại diện", "Vụ Mưa|"+representative, "Cục Nắng|Hà Thị Cúc", "Cục Sương|Tạ Văn Quý")
		m := answerAndWait(s, "remove").Press("3", "f4").M()
		s.Assert(len(m.Units) == 3 && len(m.With(meeting.Secretary)) == want, "the officers are %v", m.Officers)
	}
}

func TestNewerList_AsksAgainForRemovedHead(t *testing.T) {
	for _, heads := range []meeting.ClusterHeads{
		{Head: meeting.Person{Name: "Vụ Gió"}},
		{Head: meeting.Person{Name: "Lê Thị Na"}, Deputies: []meeting.Person{{Name: "Cục Nắng"}}},
		{Head: meeting.Person{Name: "Vũ Văn Bo", Office: "Vụ trưởng Vụ Mưa"}},
	} {
		s := previewListFile(openWeatherCluster(t, meeting.ClusterHeadsNamed{ClusterHeads: heads}), mergedCluster...)
		answerAndWait(s, "remove all").Want(heads.Head.Name + " is no longer the Trưởng Cụm.")

		got := ui.OrZero(s.Press("3", "f4").M().ClusterHeads)
		s.Assert(got.Head.IsZero() && slices.Equal(got.Deputies, heads.Deputies), "the heads are %+v", got)
		s.Find("checklist")
		s.WantRow(text.PrepareNoHead[lang.English], "○")

		got = ui.OrZero(s.Press("ctrl+z").M().ClusterHeads)
		s.Assert(got.Head == heads.Head, "after undo, the heads are %+v", got)
	}
}

func TestNewerList_RenamesHeadAndRemovesDeputy(t *testing.T) {
	heads := meeting.ClusterHeads{Head: meeting.Person{Name: "Vụ Gió"}, Deputies: []meeting.Person{{Name: "Vụ Mưa"}}}
	s := previewListFile(openWeatherCluster(t, meeting.ClusterHeadsNamed{ClusterHeads: heads}), mergedCluster...)
	answerAndWait(s, "thoi tiet", "remove").Want("Vụ Mưa is no longer the Phó Trưởng Cụm.")

	got := s.Press("3", "f4").M().ClusterHeads
	s.Assert(got.Head.Name == "Vụ Thời tiết" && len(got.Deputies) == 0, "the heads are %+v", got)

	wantVoters(s.Press("ctrl+z"), "Vụ Gió", "Vụ Mưa", "Cục Nắng", "Cục Sương")
	got = s.M().ClusterHeads
	s.Assert(got.Head == heads.Head && len(got.Deputies) == 1, "after undo, the heads are %+v", got)
}

func TestNewerList_CannotRemoveRegisteredMember(t *testing.T) {
	entered := []meeting.NewRegistration{{ID: "r", Election: story.MinistryAward, Unit: story.MemberID(2)}}
	s := previewListFile(openWeatherCluster(t, meeting.Registered{Registrations: entered}), mergedCluster...)
	answerAndWait(s, "remove all").Want("Vụ Gió is not in this list", "Cờ thi đua Ngành")
}

func TestNewerList_HelpNamesAllWhoAreMissing(t *testing.T) {
	s := previewListFile(story.OpenIn(t, lang.English, story.Created(12)),
		append([]string{"Đơn vị"}, story.MemberNames[:7]...)...)
	s.WantWrapped(" more.")
	s.Press("f1").WantWrapped(strings.Join(story.MemberNames[7:12], "; "))
}

func TestImport_PartialListLacksNobody(t *testing.T) {
	for _, rows := range [][]string{
		{"Đơn vị", "Vụ Mây", "Vụ Bão", "Vụ Tuyết"}, // only newcomers
		{"Đơn vị", "Vụ Gió", "Vụ Mây"},             // only half as long
	} {
		s := previewListFile(openWeatherCluster(t), rows...)
		s.WantNot("Not in this list", "can vote")
		s.Assert(len(s.ConfirmRows().M().Units) > 4, "%q is not imported", rows)
	}
}

func TestImport_RankedScoresKeepOrderOfMembers(t *testing.T) {
	s := previewListFile(openWeatherCluster(t),
		"STT|Đơn vị|Tổng điểm", "1|Cục Sương|99", "2|Vụ Mưa|97", "3|Cục Nắng|93", "4|Vụ Gió|90")
	s.Press("f4").Want("updated 4")
	wantVoters(s, "Vụ Gió", "Vụ Mưa", "Cục Nắng", "Cục Sương")
}
