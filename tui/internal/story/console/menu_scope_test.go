package console_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestMenu_RanksSelectedRowFirstAndSweepingRemovalLast(t *testing.T) {
	for _, c := range []struct {
		screen int
		typed  string
		want   lang.Text
	}{
		{ui.NominationsScreen, "rút", text.NomineeWithdraw.Label},
		{ui.NominationsScreen, "xóa", text.RowRemove.Label},
		{ui.NominationsScreen, "delete", text.RowRemove.Label},
		{ui.NominationsScreen, "delete election", text.ElectionRemove.Label},
		{ui.AgendaScreen, "delete the election", text.ElectionRemove.Label},
		{ui.NominationsScreen, "xóa mục", text.RowRemove.Label},
		{ui.NominationsScreen, "xóa phiếu", text.PaperBack.Label},
		{ui.NominationsScreen, "tắt máy chiếu", text.ProjectorChoose.Label},
		{ui.AgendaScreen, "change date", text.InfoName.Label},
		{ui.AgendaScreen, "print minutes", text.ExportName.Label},
		{ui.AgendaScreen, "delete motion", text.MotionLeave.Label},
		{ui.AgendaScreen, "bỏ qua", text.SkipOrPostpone.Label},
		{ui.AgendaScreen, "thiết lập v", text.DocumentSettings.Label},
		{ui.AttendanceScreen, "edit member", text.RowEdit.Label},
		{ui.AgendaScreen, "delete the meeting", text.DeleteName.Label},
	} {
		s := story.Open(t, storytest.OpenNominations(2)).Show(c.screen).Press("f2")
		s.Type(c.typed)
		got, _, _ := strings.Cut(append(s.Listed(), "nothing")[0], ":")
		if want := name.Capitalise(s.App.Controls().Frame().T(c.want)); got != want {
			t.Errorf("%q on screen %d finds %q, want %q", c.typed, c.screen+1, got, want)
		}
	}
	story.Open(t, storytest.OpenNominations(2)).Show(ui.NominationsScreen).
		Press("f2", "rút", "enter").WantNot("thôi làm thành viên")
	first := story.Open(t, story.Created(5)).Press("1", "f2", "chương trình").Listed()[0]
	if strings.HasPrefix(first, "Xóa") {
		t.Errorf("a search without a verb finds %q", first)
	}
	story.OpenIn(t, lang.English, story.Begun(5, 5)).Show(ui.NominationsScreen).
		Press("f2", "remove").Want("▸ Remove the election")
	rows := story.OpenIn(t, lang.English, story.Created(5), story.StartAtHome).Press("f2", "delete election").Listed()
	if slices.ContainsFunc(rows, func(row string) bool { return strings.HasPrefix(row, "Delete the meeting") }) {
		t.Errorf("the start screen offers %q", rows)
	}
}

func TestMenu_ListsEachRowCommandOnceWithItsType(t *testing.T) {
	inEveryState(t, func(s *story.Story, l lang.Lang) {
		for _, command := range []lang.Text{
			text.RowEdit.Label, text.RowRemove.Label, text.MoveUp.Label,
			text.MoveDown.Label,
		} {
			count := 0
			for _, e := range s.App.Controls().Menu() {
				if e.Name == name.Capitalise(command[l]) {
					count++
					s.Assert(count == 1 && e.Label != e.Name, "%q is repeated, or names no type of row", e.Label)
				}
			}
		}
	})
}

func TestMenu_FormerLabelAsksForRow(t *testing.T) {
	s := story.OpenIn(t, lang.English, withTwoOfEverything())
	guests := len(s.M().Guests)
	s.WantNoEvents(func() { s.Find("remove guest") })
	s.Press("down", "enter")
	s.Assert(len(s.M().Guests) == guests-1, "%d of %d guests remain", len(s.M().Guests), guests)
}

func TestMenu_OffersRareCommandsAsChoices(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Choose(text.DocumentSettings)
	s.ChooseRow(name.Capitalise(text.HouseStyleName.Label[lang.Vietnamese]))
	s.WantText(text.PlaceDateLine)
	rows := s.Press("esc").Choose(text.CorrectMeeting).Listed()
	s.Assert(len(rows) == 2, "the choices in an open meeting are %q", rows)
}

func TestMenu_OpensDialogAtSoughtPart(t *testing.T) {
	for typed, row := range map[string]lang.Text{
		"second screen": text.ProjectorSecond, "one screen": text.ProjectorMirror, "set up a proj": text.ProjectorNone,
		"change date": text.NewStart, "footer": text.PageHeader, "list absentees": text.AbsentOnes,
		"how voters mark": text.MarkingLabel, "message to the room": text.RoomSendMessage,
		"print ballots": paper.Title("ballot"), "numbering off": text.NumberingLabel,
	} {
		s := story.OpenIn(t, lang.English, story.Created(5))
		s.WantNoEvents(func() { s.Find(typed) })
		s.Want("▸ " + name.Capitalise(row[lang.English]))
	}
}

func TestAttachments_ConfirmsOwnReportsInSameForm(t *testing.T) {
	proposed := meeting.DefaultsMarked{Proposed: []meeting.Default{meeting.DefaultAttachments}}
	s := story.OpenIn(t, lang.English, append(story.Created(5), proposed))
	s.Choose(text.AttachedName).Press("Budget", "tab", "right", "ctrl+s")
	footing := s.M().Footing(meeting.DefaultAttachments, "")
	s.Assert(s.M().Info.Attached == "Budget" && footing != meeting.OnlyProposed, "%q, %v", s.M().Info.Attached, footing)
}

func TestMenu_ListsPlainCommandFirstOnEveryScreen(t *testing.T) {
	page := storytest.TypeOnEmptyPage(t, lang.English, "Present: Alma Reed (chair), Boris Quill", "# The roof")
	for _, s := range []*story.Story{storytest.InCommittee(t), page} {
		for range ui.MinutesScreen + 1 {
			s.Press("esc", "tab", "f2")
			for typed, plain := range map[string][]lang.Text{
				"vote":     {text.MotionOpen.Label, text.RoundOpen.Label},
				"votes":    {text.MotionOpen.Label, text.RoundOpen.Label},
				"motion":   {text.MotionOpen.Label},
				"ballot":   {text.MotionOpen.Label, text.RoundOpen.Label},
				"election": {text.ElectionAdd.Label},
			} {
				s.Press("ctrl+u").Paste(typed)
				isFirst := func(name lang.Text) bool {
					return strings.EqualFold(s.Listed()[0], s.App.Controls().Frame().T(name))
				}
				s.Assert(slices.ContainsFunc(plain, isFirst), "%q finds %q", typed, s.Listed()[0])
			}
			s.Press("ctrl+u", "esc")
		}
	}
}
