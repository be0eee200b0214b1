package console_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// openDocumentChecklist opens the export menu with key and chooses the list of
// individual documents.
func openDocumentChecklist(s *story.Story, key string) {
	s.T.Helper()
	s.Press(key, "tung van ban", "enter")
}

// The documents to print beforehand, to sign and to send are one menu entry
// each. The menu also offers to fill in missing details.
func TestExport_DocumentSets(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.Backend.ExtraDocuments = []string{"invitation", "draft", "news"}
	s.Press("f7", "down")
	s.Want("▸ In trước hội nghị", "gồm 1 văn bản  │", "Giấy mời", "Bổ sung: chưa có thư ký")
	s.WantNoEvents(func() { s.Press("enter") })
	s.Assert(strings.Join(s.Backend.ExportArgs, " ") == "invitation ballot docx pdf", "requested %v",
		s.Backend.ExportArgs)
	s.Press("esc").Show(ui.AgendaScreen).Press("enter", "f8", "enter", "f7")
	s.Want("▸ Bản chính thức, để ký")
	s.Press("down", "enter")
	s.Assert(strings.Join(s.Backend.ExportArgs, " ") == "draft docx pdf", "requested %v", s.Backend.ExportArgs)
	s.Press("esc", "f7", "thư ký", "enter")
	s.Fill(story.Keep, "Bà", "Lê Thị Minh", "Chuyên viên")
	s.Assert(len(s.M().With(meeting.Secretary)) == 1, "the officers are %v", s.M().Officers)
	s.Press("f7")
	s.WantNot("chưa có thư ký")
}

func TestExport_DuringMeeting(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.MinutesScreen)
	openDocumentChecklist(s, "enter")
	s.Want("[✓] Biên bản Hội nghị", "[✓] Phiếu bầu", "[✓] Word", "[✓] PDF", "[ ] Markdown")
	s.Press("down", "space", "enter")
	s.WantText(text.Exported)
	s.Want("giấy", "bien-ban.docx", "bien-ban.pdf")
	s.Press("enter")
	s.Assert(len(s.Backend.Exported) == 1 && s.Backend.Exported[0].Present() == 5, "exported %v", s.Backend.Exported)
	s.Assert(len(s.Backend.Opened) == 1 && s.Backend.Opened[0] == "giấy", "opened %v", s.Backend.Opened)
	s.Assert(strings.Join(s.Backend.ExportArgs, " ") == "minutes docx pdf", "requested %v", s.Backend.ExportArgs)
	s.Show(ui.AgendaScreen)
	openDocumentChecklist(s, "f7")
	s.Want("[ ] Phiếu bầu")           // The selection is remembered.
	s.Press("enter", "down", "enter") // Export, then open a file.
	s.Assert(s.Backend.Opened[1] == "giấy/bien-ban.docx", "opened %v", s.Backend.Opened)
	s.FinishItem()
	s.Assert(len(s.Backend.Exported) == 2 && s.M().RunningItem() == nil, "exported %v", s.Backend.Exported)
	s.Assert(s.Backend.Exported[1].RunningItem() != nil, "the exported snapshot changed with the meeting")
}

// Once the meeting has closed, ballot papers and other blank forms are not
// ticked by default, but can still be chosen.
func TestExport_BlankFormsUntickedAfterClose(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	openDocumentChecklist(s, "f7")
	s.Press("enter", "esc", "f8", "enter")
	openDocumentChecklist(s, "f7")
	s.Want("[✓] Biên bản Hội nghị", "[ ] Phiếu bầu", "[✓] Word")
	s.Press("down", "space", "enter", "esc")
	openDocumentChecklist(s, "f7")
	s.Want("[✓] Phiếu bầu") // The explicit choice is remembered.
	for _, k := range []string{"ballot", "signin", "tally", "blank-count"} {
		if !paper.ByHand(k) {
			t.Errorf("%s is not a document that is filled in by hand", k)
		}
	}
}

// The checklist marks a document that has no content yet, and Right opens the
// form that supplies it.
func TestExport_EmptyDocumentOffersFix(t *testing.T) {
	s := story.Open(t, story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) { s.Info.Pledge = "" }))
	s.Backend.ExtraDocuments = []string{"pledge"}
	openDocumentChecklist(s, "f7")
	s.Want("Bản giao ước thi đua · chưa có")
	for !strings.Contains(s.LineWith("▸"), "Bản giao ước") {
		s.Press("down")
	}
	s.Want("→ bổ sung · Chưa có nội dung giao ước (")
	s.Press("right", "Thi đua", "ctrl+s")
	s.Assert(s.M().Info.Pledge == "Thi đua", "the pledge says %q", s.M().Info.Pledge)
}

func TestExport_OffersShortMinutes(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f7")
	s.Want("Bản chính thức, để ký", "Biên bản rút gọn để đọc")
	s.Press("rut gon", "enter")
	s.Assert(strings.Join(s.Backend.ExportArgs, " ") == "reading docx pdf", "requested %v", s.Backend.ExportArgs)
}

func TestOpenMenu_StartsOnSameRowAtEachStage(t *testing.T) {
	t.Parallel()
	staff := story.StaffMeeting(t)
	staff = append(staff, meeting.ItemBegun{Item: storytest.BuildMeeting(t, staff).Items[0].ID})
	meetings := [][]meeting.Body{story.InEnglish(t, story.Committee(5)), story.Begun(5, 5), staff}
	for _, begun := range meetings {
		signed := append(begun, meeting.Closed{Draft: true}, meeting.MinutesSigned{})
		for events, want := range map[int]lang.Text{
			1: paper.Title("programme"), len(begun): paper.Title("draft"), len(signed) - 1: text.SetSign,
			len(signed): paper.Title("minutes"),
		} {
			s := story.OpenIn(t, lang.English, signed[:events])
			s.Backend.ExtraDocuments = []string{"programme", "draft", "conclusions"}
			s.Press("f7", "down", "esc", "f7").Want("▸ " + want[lang.English])
		}
	}
}

func TestOpenMenu_NextStepPrintsTheMinutesToSign(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, append(story.InEnglish(t, story.Committee(5)), meeting.Closed{Draft: true}))
	s.Skip() // name no secretary
	s.Backend.ExtraDocuments = []string{"draft"}
	s.Want("Export the minutes")
	got := strings.Join(s.Press("f4", "enter").Backend.ExportArgs, " ")
	s.Assert(got == "minutes docx pdf", "requested %s", got)
}

func TestExport_ClosedMeetingNamesLastFolderInPrivate(t *testing.T) {
	const note = "Lần xuất gần nhất: giấy"
	s := story.Open(t, story.Begun(5, 5)).Press("f8", "enter").Show(ui.MinutesScreen)
	s.WantNot("Lần xuất")

	s.Press("f7", "enter")
	s.Restart()
	s.Show(ui.AgendaScreen).Want(note)
	s.Show(ui.MinutesScreen).Want(note)

	s.UseOneScreen()
	s.WantNot(note)
	s.Press("f9").WantNot(note)
}

func TestExport_HidesPathOnceRoomSeesScreen(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Backend.ExportRoot = "personal/"
	s.Press("f7", "enter").Want("personal")

	s.Press("f9").Want("giấy")
	s.WantNot("personal")
}
