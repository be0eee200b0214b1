package console_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/seeded"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// wantFound fails the test unless the menu lists the command for the typed
// words. It compares only the start of the name, because the rest may be cut.
func wantFound(s *story.Story, typed, command string) {
	s.T.Helper()
	s.Press("f2")
	s.Type(typed)
	command, _, _ = strings.Cut(command, "%")
	s.WantNot(text.PickNone[:]...)
	s.Want(story.Truncate(name.Capitalise(command), 24))
}

// The first handbooks told people to type these words after F2. They must keep
// working when a command is renamed. The words that invite other devices are
// tested in package command, which provides that feature.
func TestMenu_FindsWordsOfFirstHandbooks(t *testing.T) {
	begun := story.Begun(5, 5)
	closed := append(story.Begun(5, 5), meeting.Closed{})
	twoVotes := story.WithSetup(begun, func(s *meeting.Setup) { s.Elections[1].From = "" })
	counted := story.Counting(5, 5, 3, "aa-", "a-a", "aa-", "a-a", "a--")
	declare := []string{story.Show(ui.VoteScreen), "enter", "ctrl+r", "enter", "enter"}
	nominations := []string{story.Show(ui.NominationsScreen)}
	readOut := append(slices.Clip(declare), "enter", "enter", "enter", "enter")
	elected := story.WithSetup(counted, func(s *meeting.Setup) { s.Elections[0].Office = meeting.DeputyOffice })
	for _, c := range seeded.Sample([]struct {
		typed   lang.Text
		command *text.Command
		events  []meeting.Body
		keys    []string
	}{
		{lang.Text{"", "print"}, text.ExportName, begun, nil},
		{lang.Text{"in bien ban", "print the minutes"}, text.ExportName, closed, nil},
		{lang.Text{"ve danh sach", "list of meetings"}, text.HomeName, begun, nil},
		{lang.Text{"bieu quyet", ""}, text.MotionOpen, begun, nil},
		{lang.Text{"be mac", ""}, text.CloseMeetingName, begun, nil},
		{lang.Text{"cua minh", "own"}, text.HomeOwn, begun, nil},
		{lang.Text{"dien tap", "rehearse"}, text.RehearseName, begun, nil},
		{lang.Text{"ket thuc dien tap", ""}, text.RehearseEnd, begun, []string{"f2", "dien tap", "enter"}},
		{lang.Text{"sua thong tin", "details"}, text.InfoName, begun, nil},
		{lang.Text{"thong tin", ""}, text.InfoName, begun, nil},
		{lang.Text{"phan dau", "signatures"}, text.InfoName, begun, nil},
		{lang.Text{"cau chu", "wording"}, text.PhrasesName, begun, nil},
		{lang.Text{"chuyển quyền điều hành", "hand over the chair"}, text.ChairHand, begun, nil},
		{lang.Text{"lợi ích", "interest"}, text.InterestName, begun, nil},
		{lang.Text{"từ chối", "declines"}, text.Decline, elected, declare},
		{lang.Text{"không chọn ai", "none of these"}, text.ElectionEdit, begun, nil},
		{lang.Text{"phieu chung", "one ballot paper"}, text.CombinedPaperChoose, twoVotes, nominations},
		{lang.Text{"doc lai", "read"}, text.ReadAgain, storytest.ThreeWinners(), readOut},
		{lang.Text{"so tong hop", "totals"}, text.ElectionEdit, begun, nominations},
		{lang.Text{"cach ghi phieu", "how voters mark"}, text.ElectionEdit, begun, nominations},
		{lang.Text{"giao uoc", ""}, text.PledgeWrite, begun, nil},
		{
			lang.Text{"ghi tài liệu kèm theo biên bản", "list what is attached to the minutes"},
			text.AttachedName,
			begun, nil,
		},
		{
			lang.Text{"nêu tên người vắng hay không", "name the absent, or only count them"},
			text.HouseStyleName,
			begun, nil,
		},
		{lang.Text{"ke tiep", "next meeting"}, text.AfterName, closed, nil},
		{lang.Text{"mot man hinh", "one screen"}, text.ProjectorChoose, begun, nil},
		{lang.Text{"phong xem gi", "what the room sees"}, text.RoomShow, begun, nil},
		{lang.Text{"giao dien", "theme"}, text.ThemeName, begun, nil},
		{lang.Text{"chuot", "mouse"}, text.MouseEnd, begun, nil},
		{lang.Text{"noi sao luu", "backups"}, text.SecondBackupName, begun, nil},
	}) {
		for l, typed := range c.typed {
			if typed == "" {
				continue // only the other handbook has such an instruction
			}
			t.Run(typed, func(t *testing.T) {
				s := story.OpenIn(t, lang.Lang(l), c.events, func(o *tui.Options) {
					o.Demo, o.RoomPublisher = c.command == text.HomeOwn, &story.RoomRecorder{Open: true}
				})
				wantFound(s.Press(c.keys...), typed, c.command.Label[l])
			})
		}
	}
}
