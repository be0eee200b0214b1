package procedure_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/slice"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

var (
	reportItem  = meeting.Owner{Item: story.ItemID(2)}
	withReports = append(story.Created(3),
		story.Attached("a1", reportItem, story.SlidesFile), story.Attached("a2", reportItem, "số liệu.xlsx"))
)

func wantTitles(s *story.Story, want ...string) {
	s.T.Helper()
	got := slice.Map(s.M().Attachments, func(a meeting.Attachment) string { return a.Title })
	s.Assert(slices.Equal(got, want), "the attachments are %q, want %q", got, want)
}

// openPath opens the file at a path.
func openPath(s *story.Story, path string) *story.Story {
	s.Choose(text.OpenFileName).Paste(path)
	return s.Press("enter")
}

// manage chooses a command for the attachment that query finds.
func manage(s *story.Story, query, command string) *story.Story {
	return s.Choose(text.AttachmentsName).Press(query, "enter", command, "enter")
}

func TestAttach_AsksForOwnerAndTitle(t *testing.T) {
	s := story.Open(t, story.Created(3))
	openPath(s, story.SlidesFile).WantText(text.AttachWhose, "trình chiếu")
	s.Press("tổng kết", "enter").Fill("Báo cáo năm")
	s.WantText(text.AttachDone, 1)
	wantTitles(s, "Báo cáo năm")
	s.Assert(s.M().Attachments[0].Owner == reportItem, "it belongs to %+v", s.M().Attachments[0].Owner)

	s.Press("ctrl+z")
	wantTitles(s)
}

func TestAttach_IsLastAnswerForOtherFilesAndAdvisesPDF(t *testing.T) {
	s := story.Open(t, story.Created(3))
	openPath(s, "báo cáo.docx").Press("đính kèm", "enter", "enter").WantWrapped(text.AttachAsPDF[0])
	s.Press("enter")
	wantTitles(s, "báo cáo")
}

func TestAttach_NoKeyWaitsForCopy(t *testing.T) {
	s := story.Open(t, story.Begun(3, 3))
	openPath(s, story.SlidesFile).Press("enter")
	s.HoldCommands()
	s.Press("enter", "f2")
	isInMenu := func() bool { return dialog.TraitsOf(s.App.Controls().Dialog()).IsMenu }
	for !isInMenu() && s.RunNextHeld() { // the key waits for a draft to save
		wantTitles(s)
	}
	s.Assert(isInMenu(), "F2 has not opened the menu")
	wantTitles(s)

	s.ReleaseCommands()
	wantTitles(s, "trình chiếu")
}

func TestQuit_WarnsOfFileThatIsNotRecordedYet(t *testing.T) {
	s := story.Open(t, story.Created(3))
	openPath(s, story.SlidesFile).Press("enter")
	s.HoldCommands()
	s.Press("enter", "ctrl+q")
	for !strings.Contains(s.Screen(), text.QuitQuestion[0]) && s.RunNextHeld() { // the key waits for a draft to save
		wantTitles(s)
	}
	s.WantWrapped(text.QuitAttaching[0])

	s.ReleaseCommands()
	wantTitles(s, "trình chiếu")
	s.Press("ctrl+q").WantWrapped(text.QuitLine[0])
}

func TestAttach_NamesRefusedFile(t *testing.T) {
	s := story.Open(t, story.Created(3))
	s.WantNoEvents(func() { openPath(s, story.DamagedFile).Press("enter", "enter") })
	s.Want("“hỏng.pdf” bị hỏng")
}

func TestAttach_FolderOffersOwnersByName(t *testing.T) {
	s := story.Open(t, story.Created(4))
	openPath(s, story.ReportsFolder+":"+story.MemberNames[0]+","+story.MemberNames[2])
	s.WantText(text.AttachFolderAll, 2)
	s.WantRow("khác.pdf", text.AttachFolderLeave[0])

	s.Press("khác", "enter", story.MemberNames[1], "enter").WantText(text.AttachFolderAll, 3)
	s.Press("enter")
	owners := slice.Map(s.M().Attachments, func(a meeting.Attachment) meeting.ID { return a.Unit })
	s.Assert(slices.Equal(owners, []meeting.ID{story.MemberID(1), story.MemberID(3), story.MemberID(2)}), "got %v",
		owners)

	s.Choose(text.AttachmentsName).Press("down").WantText(text.AttachmentsOwed, 1)
	s.Want(story.MemberNames[3])
	s.Press("esc", "ctrl+z")
	wantTitles(s)
}

func TestAttachments_CanBeManagedAfterSigning(t *testing.T) {
	s := story.Open(t, append(slices.Clone(withReports), meeting.ItemBegun{Item: story.ItemID(1)}, meeting.Closed{}))
	minutes := paper.Minutes(s.M()).Body

	manage(s, "số liệu", "lên trước").Press("esc")
	wantTitles(s, "số liệu", "trình chiếu")
	manage(s, "số liệu", "xuống sau").Press("esc")
	manage(s, "số liệu", "đổi tên").Fill("Phụ lục")
	manage(s.Press("esc"), "phụ lục", "mở")
	s.Assert(slices.Equal(s.Backend.Opened, []string{"Phụ lục"}), "it opened %q", s.Backend.Opened)

	manage(s, "phụ lục", "thay").Press("enter").WantText(text.AttachReplaced)
	manage(s, "phụ lục", "chuyển").Press(story.MemberNames[0], "enter", "esc")
	changed, _ := s.M().Attachment("a2")
	s.Assert(changed.File == story.StoredFile(story.ScanFile).File && changed.Unit == story.MemberID(1), "got %+v",
		changed)

	manage(s, "trình chiếu", "bỏ tệp")
	wantTitles(s, "Phụ lục")
	s.Press("ctrl+z")
	wantTitles(s, "trình chiếu", "Phụ lục")
	s.Assert(reflect.DeepEqual(paper.Minutes(s.M()).Body, minutes), "the minutes have changed")
}

func TestAttachments_SameBytesRestoreMissingFile(t *testing.T) {
	s := story.Open(t, withReports)
	lost := []string{story.StoredFile(story.SlidesFile).File.Sum}
	s.Backend.LostFiles = lost
	s.Choose(text.AttachmentsName).WantRow("trình chiếu", text.AttachmentMissing[0])

	s.WantNoEvents(func() {
		s.Press("trình chiếu", "enter", "enter", "enter").Want("không phải là tệp đã đính kèm")
		openPath(s.Press("esc"), story.SlidesFile).Press("tổng kết", "enter", "enter").WantText(text.AttachKnown)
	})
	s.Assert(len(s.Backend.LostFiles) == 0, "the file is still missing")
}

func TestAttachments_OtherExtensionRestoresNothing(t *testing.T) {
	lost := story.Attached("a1", reportItem, story.ScanFile)
	lost.File.Extension = ".ai"
	s := story.Open(t, append(story.Created(3), lost))
	s.Backend.LostFiles = []string{lost.File.Sum}
	manage(s, "quét", "tìm lại").Press("enter").Want("không phải là tệp đã đính kèm")
}

func TestAttach_GivesMissingFileToNewOwnerToo(t *testing.T) {
	s := story.Open(t, withReports)
	s.Backend.LostFiles = []string{story.StoredFile(story.SlidesFile).File.Sum}
	openPath(s, story.SlidesFile).Press(story.MemberNames[0], "enter", "enter")
	wantTitles(s, "trình chiếu", "số liệu", "trình chiếu")
}

func TestAttachments_AskBeforeConfidentialFileBecomesPublic(t *testing.T) {
	s := story.Open(t,
		append(slices.Clone(withReports), meeting.ConfidentialitySet{Item: reportItem.Item, Confidential: true}))
	s.WantNoEvents(func() {
		manage(s, "số liệu", "chuyển").Press("thảo luận", "enter", "enter").WantText(text.AttachmentPublishes)
	})
	s.Press("ctrl+y")
	s.Assert(len(s.M().Public().Attachments) == 1, "the public attachments are %v", s.M().Public().Attachments)
}

func TestExportMenu_WritesPack(t *testing.T) {
	s := story.Open(t, withReports).Press("f7", "tập tài liệu", "enter")
	s.Assert(slices.Equal(s.Backend.ExportArgs, []string{paper.PackKind, "pdf"}), "it exported %q",
		s.Backend.ExportArgs)
}
