package walktest_test

import (
	"io/fs"
	"maps"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// exportErrands returns the errands that precede or follow an export.
func exportErrands(t *testing.T) []scenario {
	begun, export := story.Begun(5, 5), pressing("f7", "enter")
	failing := func(err error) action { return func(s *story.Story) { s.Backend.ExportErr = err } }
	withMotion := extended(decidedElection(t),
		meeting.RoundOpened{ID: "m1", Question: "Tặng giấy khen", Rule: story.HandsRule()},
		meeting.ResultStated{Round: "m1", Word: meeting.WordCarried}, meeting.Closed{})
	offersProposal := func(s *story.Story) { s.Backend.ExtraDocuments = []string{"proposal"} }

	return []scenario{
		errand("exporter.reportResult", begun, failing(exportWarning{}), export),
		errand("exporter.HandOver", signed(t, begun), giving(text.HandOverName)),
		errand("exporter.reportFailure", begun, failing(story.ErrDisk), export),
		errand("exporter.reportFailure", begun, failing(&fs.PathError{Op: "mkdir", Err: fs.ErrPermission}), export),
		errand("exporter.compareBefore", extended(decidedElection(t), meeting.Closed{Draft: true}),
			searchingMinutes("phiếu"), pressing("esc", "end", " lâm thời", "esc"), export),
		errand("exporter.warnOfMotionsLeftOut", withMotion, offersProposal, pressing("f7", "to trinh", "enter")),
		errand("openfile.ChooseResolution", vietnameseMeeting("dai-hoi", "Hội Diều"),
			pressing("f7", "nghi quyet", "enter")),
	}
}

// holding delays all work in the background, as a slow disk does.
func holding(s *story.Story) { s.HoldCommands() }

// An exportWarning is an error after which the files have still been written.
type exportWarning struct{}

func (exportWarning) Error() string { return "a placeholder is empty" }
func (exportWarning) Warning() bool { return true }

// bookErrands returns the errands that import, search, create and delete meetings on the start screen.
func bookErrands(t *testing.T) []scenario {
	years, closed := story.ThreeYears(), extended(story.Begun(3, 3), meeting.Closed{Draft: true})
	damage := func(s *story.Story) { s.Backend.Records["2021-thu"][0].Kind = "created/9" }
	receiving := func(events []meeting.Body, path string) action {
		return func(s *story.Story) {
			s.Backend.Handovers = maps.Clone(story.Open(s.T, events).Backend.Records)
			s.Restart(story.StartAtHome, func(o *tui.Options) { o.ImportFiles = []string{path} })
		}
	}
	file := story.MeetingID + ".thuky"
	notes := pasting("Minutes of 3 November 2020", "Present: Ada, Ben", "1. Roof", "It leaks.", "2. Show", "In May.")
	createTwice := func(s *story.Story) {
		storytest.CreateMeeting(s, "Cụm 2")
		s.Choose(text.HomeName).CreateMeeting("Hội nghị B", "Cụm 2")
	}
	secret := extended(storytest.AfterClosedSession(), meeting.Closed{})
	searchSecrets := func(s *story.Story) {
		*s = *story.OpenMirrored(s.T, secret, story.StartAtHome)
		s.Press("ctrl+f", "mua").Choose(text.SearchClosed)
	}
	failingReads := func(s *story.Story) {
		s.Backend.Fail(story.Failure{}, story.Failure{}, story.Failure{Err: story.ErrDisk})
	}
	openHandover := inTurn(giving(text.OpenFileName), pressing(file, "enter"))

	return []scenario{
		errand("home.notesPreview", nil, notes, pressing("f4")).inEnglish(),
		errand("home.refuseNotes", nil, pasting(strings.Repeat("a\n", editor.MaxPaste))),
		errand("retrace.TakeMessage", nil, pressing("+", "enter", "1. Khai mạc"), restarting),
		errand("home.NewMeetingForm", nil, createTwice),
		errand("home.searchActions", nil, searchSecrets),
		errand("home.loadAndConfirmDeletion", years, damage, pressing("delete")),
		errand("home.deleteMeeting", years, pressing("delete"), holding, pressing(dialog.YesKey)),
		errand("home.finishDeletion", years, failingBackups(story.ErrDisk), pressing("delete", dialog.YesKey)),
		errand("tui.finishOpening", years, damage, pressing("enter")),
		errand("home.afterHandoverDialog", nil, receiving(closed, file)),
		errand("home.afterHandoverDialog", nil, receiving(signed(t, story.Begun(3, 3)), file)),
		errand("home.reportImportedBook", nil, receiving(closed, story.BookFile)),
		errand("home.reportFailure", nil, failingReads, openHandover),
		errand("openfile.previewFile", nil, openHandover).with(func(o *tui.Options) { o.Demo = true }),
		errand("openfile.askWhichMeeting", nil, openingText("Báo cáo tổng kết", report)),
		errand("importer.Update", story.Created(0), openingList("Đơn vị", "Vụ Gió"), pressing("f1")),
		errand("newmeeting.OfferElectedOfficers", nil, electingAfterScheduling).inEnglish(),
	}
}

// electingAfterScheduling schedules the next meeting of a club, then elects a chair at an earlier one, and
// opens the scheduled meeting.
func electingAfterScheduling(s *story.Story) {
	*s = *storytest.TypeOnEmptyPage(s.T, lang.English, "Present: Alma Reed (chair), Cleo Marsh", "It leaks.")
	goHome := func() { s.Restart(story.StartAtHome, func(o *tui.Options) { o.Lang = lang.English }) }
	record := func(event func(*meeting.Meeting) meeting.Body) {
		s.Backend.Record(s.T, s.MeetingIDs()[2], s.Clock, event(storytest.LastMeeting(s)))
		goHome()
	}

	s.Press("f8", "enter", "Garden Club", "f4")
	goHome()
	storytest.KeepAgenda(s.Press("f4"), "").Press("f4")
	goHome()

	s.Press("+", "annual", "enter", "f4", "f4")
	record(func(m *meeting.Meeting) meeting.Body { return meeting.ItemBegun{Item: m.Items[0].ID} })
	s.Show(ui.AttendanceScreen).Press("ctrl+a").Show(ui.NominationsScreen).Find("Name the winners")
	s.Press("Cleo Marsh", "f4", "down", "enter").Declare()
	record(func(*meeting.Meeting) meeting.Body { return meeting.Closed{Draft: true} })
	s.Press("f4")
}
