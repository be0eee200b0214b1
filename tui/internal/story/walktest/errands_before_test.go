package walktest_test

import (
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// startScreenErrands returns the errands that begin before a meeting is open.
func startScreenErrands() []scenario {
	notes := openingText("Minutes", "Present: Ada, Ben", "The show will be in May.")
	return []scenario{
		errand("home.askForDate", nil, notes).inEnglish(),
		errand("home.takeMinutesNow", storytest.ClosedPage(), goingHome, giving(text.HomePage)),
		errand("openfile.askWhichMeeting", story.Created(5), goingHome, openingText("Báo cáo tổng kết", report)),
		errand("importer.meetingTypePicker", nil,
			openingList("Họ và tên|Chức vụ", "Lê Thị Na|Kế toán", "Đỗ Văn Tí|Lái xe")),
	}
}

// report is the text of a file that holds a report.
const report = "Năm qua có nhiều sáng kiến."

// goingHome restarts the program on its start screen.
func goingHome(s *story.Story) { s.Restart(story.StartAtHome) }

// openingText returns an action that opens a file with the given lines, as the type of file that is proposed.
func openingText(lines ...string) action {
	return func(s *story.Story) {
		s.Backend.Reports = map[string]string{"/file.txt": strings.Join(lines, "\n")}
		s.Choose(text.OpenFileName).Press("/file.txt", "enter", "enter")
	}
}

// openingList returns an action that opens a spreadsheet with the given rows, whose cells are separated by "|".
func openingList(rows ...string) action {
	return func(s *story.Story) {
		s.SetRosterFile("/list.xlsx", listOf(rows...))
		s.Choose(text.OpenFileName).Press("/list.xlsx", "enter", "enter")
	}
}

// listOf returns the list that a spreadsheet with the given rows is read as; see [openingList].
func listOf(rows ...string) roster.Roster {
	var cells [][]string
	for _, row := range rows {
		cells = append(cells, strings.Split(row, "|"))
	}
	return story.Roster(cells...)
}

// fileErrands returns the errands that open a file in a meeting.
func fileErrands() []scenario {
	planned := story.Created(3)
	oldFile := func(s *story.Story) {
		s.Backend.Rosters = map[string]roster.Roster{"/old.csvtcvn3": listOf("Đơn vị", "Vụ Gió")}
		s.Show(ui.AttendanceScreen).Press("ctrl+o", "/old.csv", "enter")
	}
	savesPictures := func(o *tui.Options) {
		o.Slides.SaveEmblem = func(string) error { return nil }
		o.Slides.SaveBackground = o.Slides.SaveEmblem
	}
	save := pressing("f4")

	return []scenario{
		errand("importer.encodingPicker", planned, oldFile),
		errand("importer.askAboutMissing", planned,
			openingList("Đơn vị", story.MemberNames[0], story.MemberNames[1], "Vụ Gió"), save),
		errand("importer.meaningPicker", planned, openingList("Đơn vị", "Vụ Gió"), pressing("right", "enter")),
		errand("importer.askAboutRepeat", planned, openingList("Đơn vị|Tổng điểm", "Vụ Gió|95"), save),
		errand("importer.askAboutPairs", planned, openingList("Đơn vị|Tổng điểm", "Vụ TCCB|95"), save),
		errand("importer.thousandsPicker", story.Created(0),
			openingList("Đơn vị|Tổng điểm", "Vụ Gió|1.250", "Vụ Mưa|1.125"), save),
		errand("importer.votesPicker", storytest.FiveOwners(meeting.Britain, tally.Agree)[:3],
			openingList("Name|Percentage|Percentage", "Ada Reed|10|30", "Ben Moss|20|45"), save),
		errand("editorpane.reportItemPicker", planned, openingText("Báo cáo tổng kết", report)),
		errand("projector.AskWhatPictureIs", planned, giving(text.OpenFileName), pressing("star.png", "enter")).
			with(savesPictures),
	}
}

// planningErrands returns the errands that prepare the members and the agenda.
func planningErrands() []scenario {
	noMembers := story.WithSetup(story.Committee(0)[:1], func(s *meeting.Setup) { s.Units = nil })
	noAwards := story.WithSetup(story.Created(5), func(s *meeting.Setup) { s.Elections = nil })
	board := standardMeeting("board", 0)
	aWeekLater := func(s *story.Story) { s.Advance(7 * 24 * time.Hour) }
	agenda := showing(ui.AgendaScreen)

	return []scenario{
		errand("importer.groupPicker", noMembers, giving(text.MembersList),
			pasting("Committee:", "Ada Reed", "Ben Moss", "Observers:", "Cy Marsh"), pressing("f4", "enter")),
		errand("attendance.askOneOrSeveral", noMembers, giving(text.MembersList),
			pressing("Ada Reed, Ben Moss, Cy Marsh", "f4")),
		errand("workspace.agendaOrMembersPicker", noMembers, openingChecklist, pasting("Ada Reed", "Ben Moss")),
		errand("agendaimport.offerDetails", board, agenda,
			pasting("Place: The old mill", "1. Welcome", "2. Drains", "3. Close"), pressing("f4")).inEnglish(),
		errand("agendaimport.sourcePicker", noAwards, agenda,
			pasting("1. Khai mạc", "2. Bình xét 2 Cờ thi đua của Bộ", "3. Bình xét 1 Cờ thi đua của Chính phủ"),
			pressing("f4")),
		errand("agendaedit.offerForm", board, agenda, pasting("1. Welcome", "2. Election of trustees", "3. Close"),
			pressing("f4"), checking(text.PrepareElection)).inEnglish(),
		errand("motions.PlannedMotionForm", noAwards, agenda,
			pasting("1. Khai mạc", "2. Mua bàn", "3. Bế mạc"), pressing("down", "f5", "down", "ctrl+e")),
		errand("writeup.alreadyTookPlaceDialog", story.Created(5), aWeekLater, showing(ui.AgendaScreen, "enter")),
	}
}

func openingChecklist(s *story.Story) { s.Find("checklist") }

// checking returns an action that opens the row of the checklist that has the given label.
func checking(label lang.Text) action {
	return func(s *story.Story) { storytest.OpenChecklistRow(s, label) }
}
