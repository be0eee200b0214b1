package typing_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// openFileAs opens a file that could be of any type, and answers the question about it.
func openFileAs(s *story.Story, answer string) {
	s.T.Helper()
	s.Backend.Reports = map[string]string{"any.txt": "1. Gutters\n2. Drains\n3. Fences"}
	s.SetRosterFile("any.txt", story.Roster([]string{"Name"}, []string{"Zed Quill"}))
	s.Choose(text.OpenFileName).ChooseRow("any.txt")
	s.Want("What is any.txt?")
	s.ChooseRow(answer)
}

func TestOpenFile_EveryAnswerLeadsSomewhere(t *testing.T) {
	const leave, include, notes = "Leave this meeting?", "Which item does any.txt belong to?", "Minutes from your notes"
	answers := []string{"A list of members", "An agenda", "A report", "Notes"}
	for state, c := range map[string]struct {
		bodies []meeting.Body
		want   []string // for each answer, the screens that Enter leads through
	}{
		"start screen": {nil, []string{"Zed Quill", "Gutters", "no meeting yet", notes}},
		"planned":      {story.Committee(5)[:1], []string{"Zed Quill", "Gutters", include, leave + ">" + notes}},
		"running":      {story.Committee(5), []string{"Zed Quill", leave + ">Gutters", include, leave + ">" + notes}},
		"closed": {
			storytest.ClosedPage(),
			[]string{leave + ">Zed Quill", leave + ">Gutters", "annex", leave + ">" + notes},
		},
	} {
		for i, answer := range answers {
			t.Run(state+"/"+answer, func(t *testing.T) {
				s := story.OpenIn(t, lang.English, c.bodies)
				openFileAs(s, answer)
				for want := range strings.SplitSeq(c.want[i], ">") {
					if strings.Contains(s.Screen(), text.MeetingTypePick[lang.English]) {
						s.Press("enter")
					}
					s.Want(want)
					s.Press("enter")
				}
			})
		}
	}
}

func TestOpenFile_ProposesLikelyTypeFirst(t *testing.T) {
	const agenda, report, members = "An agenda", "A report", "A list of members"
	const figures = "| Item | Amount |\n| Hall Hire | 450 |\n| Summer Outing | £1,200 |\n| Tea Money | 86.30 |"
	for content, want := range map[string]string{
		"SỞ MÂY\nCHƯƠNG TRÌNH\nHội nghị\n|1|14h00|Báo cáo tổng kết|":                        agenda,
		"Kite Club\nAgenda\n1. Treasurer's report\n2. Gutters":                              agenda,
		"Apologies\nTreasurer's report\nThe roof\nAny other business":                       agenda,
		"1. Gutters\n2. Drains\n3. Fences":                                                  agenda,
		"|SỞ MÂY|CỘNG HÒA|\nBÁO CÁO\nI. KẾT QUẢ\n|TT|Đơn vị|Điểm|\nĐã xong.":                report,
		"The roof\nIt leaks in two places.\nA new one costs too much.":                      report,
		"Our year\nWe took more than we spent.\n" + figures:                                 report,
		"Our year\nThe figures are as follows:\nHall Hire\t450\nTea Money\t86\nKite Day\t9": report,
		"Kite Club\nThese people have paid for this year:\nAda Reed\nBen Holt\nCy Marsh":    members,
		"Minutes of the Kite Club\nWe met at seven.":                                        "Notes",
		"1. Ada Reed, Chair\n2. Ben Holt\n3. Cy Marsh":                                      members,
		"DANH SÁCH ĐƠN VỊ\n1. Phòng Mây xanh\n2. Phòng Gió mát":                             members,
	} {
		s := story.OpenIn(t, lang.English, story.Committee(5)[:1])
		s.Backend.Reports = map[string]string{"any.txt": content}
		s.Choose(text.OpenFileName).ChooseRow("any.txt")
		s.Assert(s.Listed()[0] == want, "for %q, the answers are %q", content, s.Listed())
	}
}

func TestOpenFile_IsOnEveryScreen(t *testing.T) {
	s := storytest.InCommittee(t)
	for screen := range strings.SplitSeq("12345678", "") {
		s.Sign(screen).Choose(text.OpenFileName).Want(text.OpenFilePick[lang.English])
		s.Press("esc")
	}
	s.Show(ui.MinutesScreen).Press("ctrl+o").Want(text.OpenFilePick[lang.English])
	s.Press("list.xlsx", "enter")
	want := []string{"A list of members", "An agenda", "An attachment"}
	s.Assert(slices.Equal(s.Listed(), want), "the answers are %q", s.Listed())
}

func TestOpenFile_PlansMeetingWithAgenda(t *testing.T) {
	s := story.OpenIn(t, lang.English, nil)
	openFileAs(s, "An agenda")
	s.Press("annual", "enter").Want("Drains")
	s.Press("enter")
	storytest.FocusField(s, "Organisation")
	s.Press("Elm Club", "ctrl+s")
	items := storytest.LastMeeting(s).Items
	s.Assert(len(items) == 3 && items[1].Name == "Drains", "the agenda is %v", items)
}

func TestOpenFile_AsksWhichMeetingTakesReport(t *testing.T) {
	s := storytest.InCommittee(t).Choose(text.HomeName)
	openFileAs(s, "A report")
	s.Want(text.FileWhichMeeting[lang.English])
	s.Press("enter", "enter").WantMinutes("Drains")
}

func TestOpenFile_RecognisesHandoverAndSavesPageFirst(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "Half a sentence")
	page := s.MeetingIDs()[0]
	s.Backend.Handovers["theirs"] = storytest.InCommittee(t).Backend.Records[story.MeetingID]
	s.Choose(text.OpenFileName).ChooseRow("theirs.thuky")
	s.Want(text.FileIsHandover[lang.English])
	s.Press("enter").Want(text.GoOnTitle[lang.English])
	saved := storytest.MinutesAsMarkdown(t, s.Backend.Replay(t, page))
	s.Assert(strings.Contains(saved, "Half a sentence"), "the page has %q", saved)
}

func TestMenu_ListsOneCommandForFiles(t *testing.T) {
	for _, bodies := range [][]meeting.Body{nil, story.Committee(5)[:1]} {
		listed := story.CommandNames(story.OpenIn(t, lang.English, bodies).App.Controls().Menu())
		for _, title := range []*text.Command{text.OpenFileName, text.RosterMembers, text.IncludeFile} {
			label := name.Capitalise(title.Label[lang.English])
			if got := slices.Contains(listed, label); got != (title == text.OpenFileName) {
				t.Errorf("%q is listed: %v", label, got)
			}
		}
	}
}
