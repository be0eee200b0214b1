package procedure_test

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// savePicture saves the screen as SVG if the -pictures flag is set.
func savePicture(s *story.Story, name string) {
	if *storytest.PicturesDir != "" {
		s.Resize(120, 36)
		s.WriteSVG(filepath.Join(*storytest.PicturesDir, name+".svg"))
		s.Resize(80, 24)
	}
}

func TestStaffMeeting_TreatsMembersAsPeople(t *testing.T) {
	s := story.Open(t, story.StaffMeeting(t)).Show(ui.AttendanceScreen)
	s.Want("Nguyễn Thị Hạnh, Trưởng phòng Tổ chức")

	s.Press("+") // add a member, with honorific and job title
	savePicture(s, "person-form")
	s.Fill(story.Keep, "bà Đỗ Thị Dung, Chánh Văn phòng")
	s.Press("end", "ctrl+e") // correct the job title
	s.Fill(story.Keep, story.Keep, "Phó Chánh Văn phòng")
	s.Want("Đỗ Thị Dung, Phó Chánh Văn phòng")
	u := s.M().Units[4]
	want := meeting.Person{Honorific: "bà", Office: "Phó Chánh Văn phòng"}
	s.Assert(u.Name == "Đỗ Thị Dung" && u.Representative == want, "the member is %+v", u.NewUnit)

	s.Show(ui.AgendaScreen).Press("enter").Show(ui.AttendanceScreen).
		Press("home", "down", "down", "enter", "down", "down", "enter") // Lê Văn Bình is excused
	s.WantRow("Lê Văn Bình, Trưởng phòng Kế hoạch", "○", text.Statuses[meeting.Excused][lang.Vietnamese])
	s.Press("end", "enter", "du thay")
	savePicture(s, "stand-in")
	s.Press("enter")
	s.Fill("ông", "Vũ Văn Em", "Chuyên viên")
	s.Press("ctrl+a")
	s.Want("(dự thay) ông Vũ Văn Em, Chuyên viên")
	savePicture(s, "attendance")
	s.Press("f9")
	s.Want("Có mặt 4/5")
	savePicture(s, "room-roll")
	s.Press("f9")

	s.Show(ui.SpeakersScreen).Sign("+").Press("hanh", "tab", "ctrl+s", "enter", "f9")
	s.Want("Nguyễn Thị Hạnh", "Trưởng phòng Tổ chức")
	savePicture(s, "room-speaker")
	s.Press("f9")
	s.WaitMinutes(3)
	s.Press("enter", "f8", "enter").Show(ui.MinutesScreen)
	s.WantMinutes("Có mặt 04 trên 05 thành viên:", "Ông Trần Văn An, Giám đốc",
		"Ông Vũ Văn Em, Chuyên viên (dự thay bà Đỗ Thị Dung)", "Vắng có lý do: Ông Lê Văn Bình, Trưởng phòng Kế hoạch.",
		"Bà Nguyễn Thị Hạnh, Trưởng phòng Tổ chức, phát biểu.", "Cuộc họp kết thúc vào")
	savePicture(s, "minutes")
}

func TestStaffMeeting_HasNoConferenceTermsOrScreens(t *testing.T) {
	s := story.Open(t, story.StaffMeeting(t))
	conference := regexp.MustCompile(`(?i)danh hiệu|giao ước|tờ trình|trưởng, phó|cấp phó năm|bảng điểm|` +
		`năm tổng kết|khai mạc|bế mạc|quyết định|chỉ đạo|dự họp`)
	checkScreens := func(keys string) {
		s.Resize(160, 70)
		for _, key := range story.Keys(keys) {
			s.Press(key)
			storytest.CheckNoMatch(t, conference, key, s.Screen())
		}
		s.Resize(80, 24)
	}
	checkScreens("1 2 left 3 4 5 esc 6 right 7 f2 esc")
	s.Find("sua thong tin")
	checkScreens("end")
	s.WantText(text.NewOrganisation)
	s.Press("esc").Show(ui.AgendaScreen).Press("enter")
	checkScreens("6 + esc") // the form for an action
	s.Press("left").Sign("+")
	s.Fill("Họp vào sáng thứ Hai")
	s.Find("phong xem gi")
	s.Press("ket luan", "enter")
	checkScreens("f9")
	s.Want("Kết luận số 1")
	checkScreens("f9 1 tab tab tab tab tab")
	s.Want("BIÊN BẢN")
	s.Press("tab") // there are no tabs for candidates and scores
	s.Want("Mục 1 / 6")

	s.Sign("+") // an item for scoring adds that screen
	s.Press("Chấm điểm thi đua", "tab", "tab", "tab")
	for range meeting.ItemTypes() {
		s.Press("right")
		part := strings.Replace(s.LineWith("▸"), "Phát biểu chỉ đạo", "", 1) // any meeting may have a leader's speech
		storytest.CheckNoMatch(t, conference, "the parts of an agenda", part)
	}
	s.Press("esc", "esc").Sign("+").Press("Chấm điểm thi đua", "ctrl+s").Show(ui.ScoresScreen)
	s.WantText(text.ScoresNone)
}

// setupWithFivePeople returns a meeting of the given type with five individual
// members.
func setupWithFivePeople(kind meeting.Template) meeting.Setup {
	n := 0
	setup := kind.Setup(2020, story.StartTime, func() meeting.ID { n++; return meeting.ID(fmt.Sprintf("t-%d", n)) })
	for i, office := range []string{"Giám đốc", "Trưởng phòng", "", "Chuyên viên", "Treasurer"} {
		setup.Units = append(setup.Units, meeting.NewUnit{
			ID:             story.MemberID(i + 1),
			Name:           "Person " + string(rune('A'+i)),
			Representative: meeting.Person{Office: office},
		})
	}
	setup.Officers = []meeting.Officer{
		{ID: "o1", Role: meeting.Chair, Person: meeting.Person{Name: "Person A"}},
		{ID: "o2", Role: meeting.Secretary, Person: meeting.Person{Name: "Person D"}},
		{ID: "o3", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Person C"}},
	}
	return setup
}

// markBallotPaper enters a ballot paper for the election e, without confirming it.
// The card number is needed only if votes are weighted.
func markBallotPaper(s *story.Story, e *meeting.Election, card int) {
	if e.Rule.Weighted {
		s.Press(fmt.Sprint(card), "enter")
	}
	switch {
	case e.Rule.Paper == tally.Cumulative:
		s.Fill("*")
	case e.GivesEveryCandidateAGrade(): // each name needs a level
		s.Press("2", "1")
	default:
		s.Press("1")
	}
}

// Each meeting type with individual members uses its own terms on every screen,
// in the room view and in its documents.
func TestMeetingTypes_UseOwnTermsThroughout(t *testing.T) {
	templates := map[lang.Lang][]meeting.Template{
		lang.Vietnamese: meeting.Templates(), lang.English: meeting.EnglishTemplates(),
	}
	for l, kinds := range templates {
		kinds = slices.DeleteFunc(kinds, func(kind meeting.Template) bool { return !kind.Settings.Persons })
		for _, kind := range seeded.Sample(kinds) {
			t.Run(kind.Key, func(t *testing.T) {
				t.Parallel()
				forbidden := regexp.MustCompile(`(?i)đơn vị|cụm|đại diện|trưởng, phó`)
				switch {
				case l == lang.English:
					forbidden = regexp.MustCompile(`(?i)\bunits?\b|cluster|represent|emulation|award|\bleads\b|` +
						`ceiling|pledge|proposal\b|scores?\b`)
				case kind.Settings.Called != "":
					forbidden = storytest.ConferencePattern
				}
				created := meeting.Created{Setup: setupWithFivePeople(kind)}
				s := story.Open(t, []meeting.Body{created}, func(o *tui.Options) { o.Lang = l })
				checkScreens := func(at string) {
					s.Resize(160, 70)
					const tour = "1 2 left left left 3 4 5 esc 6 right right right 7 " +
						"f1 esc f2 esc f3 esc f5 esc f7 esc f9 f9"
					for _, key := range story.Keys(tour) {
						s.Press(key)
						// The command that opens the hidden scores screen must name it.
						shown := strings.ReplaceAll(s.Screen(), "Screen: Scores", "")
						storytest.CheckNoMatch(t, forbidden, at+" "+key, shown)
					}
					s.Resize(80, 24)
					if !*story.Long { // meeting/paper also tests these documents
						return
					}
					for _, k := range paper.Kinds() {
						for _, d := range k.Build(s.M()) {
							storytest.CheckNoMatch(t, forbidden, at+" "+k.Name, fmt.Sprintf("%+v", d))
						}
					}
				}
				if *story.Long {
					checkScreens("before")
				}
				s.Show(ui.AttendanceScreen).Press("ctrl+a").Show(ui.AgendaScreen).Press("enter").
					Show(ui.SpeakersScreen).Sign("+").Press("Person B", "tab", "ctrl+s", "enter", "enter", "f5")
				s.Fill("X")
				s.Press("4 1", "ctrl+s", "enter", "enter")
				votes := 1
				if elections := s.M().Elections; len(elections) > 0 {
					votes = 2
					s.Show(ui.NominationsScreen).Press("home").Sign("+").Press("down", "enter", "down", "down", "enter")
					s.Press("esc", "space").Show(ui.VoteScreen).Press("esc", "home", "enter")
					if elections[0].Rule.Weighted {
						s.Press("ctrl+s", "enter")
						storytest.CheckNoMatch(t, forbidden, "issuing", s.Screen())
						s.Press("ctrl+s")
					} else {
						s.Press("enter", "5", "ctrl+s")
					}
					for card := 1; card <= 5; card++ {
						markBallotPaper(s, elections[0], card)
						storytest.CheckNoMatch(t, forbidden, "paper", s.Screen())
						s.Press("enter", "f9")
						storytest.CheckNoMatch(t, forbidden, "count", s.Screen())
						s.Press("f9")
						storytest.CheckNoMatch(t, forbidden, "papers", s.Screen())
					}
					s.Press("enter", "enter", "enter")
				}
				checkScreens("while it lasts")
				s.Press("f8", "enter")
				checkScreens("after it")
				m := s.M()
				s.Assert(m.Phase() == meeting.Ended && len(m.Speeches) == 1 && len(m.Rounds) == votes &&
					m.Rounds[votes-1].State == meeting.Declared,
					"the meeting is incomplete: %d speeches, %d votes", len(m.Speeches), len(m.Rounds))
			})
		}
	}
}

// Signing warns of an absent chair. The replacement is found by part of a name,
// with the job title.
func TestAbsentChair_IsReportedAndReplaced(t *testing.T) {
	s := story.Open(t, story.StaffMeeting(t))
	m := s.M()
	s.Backend.Record(t, story.MeetingID, s.Clock,
		meeting.UnitsMarked{Units: []meeting.ID{m.Units[0].ID}, Status: meeting.Excused},
		meeting.UnitsMarked{Units: []meeting.ID{m.Units[1].ID, m.Units[2].ID}, Status: meeting.Present},
		meeting.ItemBegun{Item: m.Items[0].ID})
	s.Restart()
	s.Press("f8", "enter", "f8") // close the meeting, then try to sign
	s.WantText(text.MissingPresence, "Trần Văn An")
	s.Press("esc").Show(ui.AttendanceScreen).Press("left", "enter", "ctrl+u", "hạnh", "tab", "ctrl+s")
	chair := s.M().With(meeting.Chair)[0].Person
	s.Assert(chair.Name == "Nguyễn Thị Hạnh" && chair.Office == "Trưởng phòng Tổ chức", "in the chair is %+v", chair)
}

func TestOfficer_CorrectionStartsAtName(t *testing.T) {
	s := storytest.InCommittee(t, meeting.Closed{Draft: true})
	s.Show(ui.MinutesScreen).Choose(text.CorrectThis).Press("Chair", "enter", "enter", "Joan Whitby", "f4")
	chair := s.M().With(meeting.Chair)[0].Person
	s.Assert(chair.Name == "Joan Whitby", "the chair is %+v", chair)
}

func TestNonMember_HintNamesKeyThatAccepts(t *testing.T) {
	storytest.InCommittee(t).Show(ui.NominationsScreen).Press("zed quux").Want(text.NewNameOrText[lang.English])
}

func TestLatecomer_MenuAsksWho(t *testing.T) {
	s := story.OpenMirrored(t, append(story.Begun(5, 4), meeting.ItemBegun{Item: story.ItemID(2)}))
	s.Show(ui.AttendanceScreen).Press("end").Show(ui.AgendaScreen).Press("f2", "den muon", "enter")
	s.WantNoEvents(func() { s.Press("enter").WantText(text.AskWho) })
	s.Press("down", "enter")
	s.Assert(s.M().Units[4].Status == meeting.Present, "the member is %+v", s.M().Units[4])
}

func TestTellers_FormReopensAfterEveryName(t *testing.T) {
	t.Parallel()
	for _, finish := range []string{"f4", "esc"} {
		s := story.OpenMirrored(t, storytest.AtItemOfType(meeting.Tellers, "Bầu Tổ kiểm phiếu")).Press("f4", "f4")
		for i, save := range [][]string{{"f4"}, {"enter", "enter"}, {"ctrl+s"}, {"f4"}} {
			s.Press([]string{"Bùi Mẫu", "Đỗ Thử", "Ngô Giả", "Lý Ví"}[i]).Press(save...)
			tellers := s.M().With(meeting.HeadTeller, meeting.Teller)
			s.Assert(len(tellers) == i+1, "after %v, the tellers are %v", save, tellers)
			s.WantStrip("Họ tên")
		}
		s.WantStrip("Không còn ai, làm tiếp")
		s.WantNoEvents(func() { s.Press(finish).WantStrip("Biểu quyết") })
	}
}
