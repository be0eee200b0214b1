package console_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/theme"
)

func TestForm_UnfocusedLinesUseThemeColour(t *testing.T) {
	s := story.Open(t, []meeting.Body{story.Conference(5)}).Press("f2", "sua thong tin hoi nghi", "enter")
	s.Press("up", "tab") // opens More
	styled := theme.New(theme.Dark, true, theme.TrueColour).Text.Render("x")
	want := styled[:strings.Index(styled, "x")]
	found := false
	for _, l := range s.LinesAtSize(80, 45) {
		if before, _, ok := strings.Cut(l, "Lưu: VT"); ok {
			found = true
			if !strings.HasSuffix(before, want) {
				t.Errorf("the line is %q", l)
			}
		}
	}
	if !found {
		t.Error("the recipients are not on the screen")
	}
}

func TestForm_HidesBallotPaperFieldsForShowOfHands(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Press("ctrl+e").Answer(text.MarksLabel, "2")
	s.Want(text.MarksLabel[lang.Vietnamese])
	s.Answer(text.MethodLabel, "giơ tay").Press("tab", "tab", "tab")
	s.WantNot(text.MarksLabel[lang.Vietnamese], text.BlankLabel[lang.Vietnamese], text.BothLabel[lang.Vietnamese])
	s.Press("ctrl+s")
	s.Assert(s.M().Elections[0].Rule.Method == meeting.ShowOfHands && s.M().Elections[0].Rule.Marks == 2,
		"the rule is %+v",
		s.M().Elections[0].Rule)
}

func TestForm_StartsAtFirstEmptyField(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.Show(ui.AttendanceScreen).Press("right", "+") // The honorific has a default.
	s.Press("Phan Chí Hiếu", "ctrl+s")
	s.Assert(s.M().Guests[2].Person == meeting.Person{Honorific: "đồng chí", Name: "Phan Chí Hiếu"}, "the guest is %+v",
		s.M().Guests[2])
	s.Press("ctrl+e")
	s.Type("bà Lê Thị Bình, Vụ trưởng") // honorific, name and office in one field
	s.Press("ctrl+s")
	s.Assert(s.M().Guests[2].Person == meeting.Person{Honorific: "bà", Name: "Lê Thị Bình", Office: "Vụ trưởng"},
		"the guest is %+v", s.M().Guests[2])
	s.Press("ctrl+e")
	s.Type("ông Ông Văn Bưởi, Phó Vụ trưởng") // another person with another office
	s.Press("ctrl+s", "ctrl+e", "tab")
	s.Type("Vụ trưởng") // changes only the office
	s.Press("ctrl+s")
	s.Assert(s.M().Guests[2].Person == meeting.Person{Honorific: "ông", Name: "Ông Văn Bưởi", Office: "Vụ trưởng"},
		"the guest is %+v", s.M().Guests[2])
	s.Press("ctrl+z")
	s.Assert(s.M().Guests[2].Person.Office == "Phó Vụ trưởng", "the guest is %+v", s.M().Guests[2])
}

// Typing replaces the value of a one-line field, also in a form that edits
// existing data. Moving the cursor first keeps the value.
func TestForm_TypingReplacesSelectedValue(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.Press("ctrl+e") // No field of this item is empty.
	s.WantText(text.FormSelected)
	s.Press(" Điểm danh", "tab", "end")
	s.WantNot(text.FormSelected[lang.Vietnamese])
	s.Press(" Cụm", "tab")
	s.Type("7")
	s.Press("ctrl+s")
	it := s.M().Items[0]
	s.Assert(it.Name == "Điểm danh" && it.Who == "Thư ký Cụm" && it.Minutes == 7, "the item is %+v", it.NewItem)
}

func TestForm_ErrorNamesEmptyField(t *testing.T) {
	s := story.Open(t, story.Created(5)).Press("+", "tab", "Chủ trì", "ctrl+s")
	s.WantRow("! ", text.ItemNameLabel[lang.Vietnamese])
	s.Type("Chào cờ") // The error moved the focus to this field.
	s.Press("tab", "tab", "mười", "shift+tab", "ctrl+s")
	s.WantError(text.ErrNumber, "mười")
	s.Press("ctrl+u", "10", "ctrl+s")
	it := s.M().Items[1]
	s.Assert(it.Name == "Chào cờ" && it.Who == "Chủ trì" && it.Minutes == 10, "the item is %+v", it.NewItem)

	s.Press("f8", "enter", "f8", "enter", "f6", "Số đơn vị là 5.", "ctrl+s")
	s.WantRow("│ ! ", text.Reason[lang.Vietnamese])
}

// An unambiguous match becomes the known name. Any other text is kept as typed.
func TestForm_ResolvesProposerName(t *testing.T) {
	for typed, want := range map[string]string{
		"thanh tra":      "Thanh tra Bộ",
		"hợp tác":        "Vụ Hợp tác quốc tế",
		"Thanh":          "Thanh",         // may be a given name
		"lê thị":         "Lê Thị Bình",   // the secretary
		"phòng thanh":    "phòng thanh",   // matches no member
		"thanh tra Bộ":   "Thanh tra Bộ",  // differs only in case
		"Văn phòng Bộ":   "Văn phòng Bộ",  // exact
		"ông Thanh tra ": "ông Thanh tra", // has more words than the member's name
	} {
		s := story.Open(t,
			append(story.Begun(5, 5), meeting.OfficerAdded{
				ID: "o9", Role: meeting.Secretary, Person: meeting.Person{Name: "Lê Thị Bình"},
			}))
		s.Show(ui.NominationsScreen).Sign("+").Press("down", "tab")
		s.Type(typed)
		if want != typed && want != strings.TrimSpace(typed) {
			s.WantRow("Enter", want) // The match is shown before it is accepted.
		}
		s.Press("enter")
		by := s.M().Election(story.MinistryAward).Nominees[0].By
		s.Assert(by == want, "%q was resolved to %q", typed, by)
	}

	s := story.Open(t, story.Begun(5, 5)) // An ambiguous name causes a warning first.
	s.Show(ui.NominationsScreen).Sign("+").Press("down", "tab", "vu")
	s.WantRefused("enter", text.ErrSeveral, "vu", 2)
	s.Press("ctrl+y")
	s.Assert(s.M().Election(story.MinistryAward).Nominees[0].By == "vu", "the text was resolved to a member")

	s = story.Open(t, story.Begun(5, 5)) // Moving the cursor keeps the text as typed.
	s.Show(ui.NominationsScreen).Sign("+").Press("down", "tab", "thanh tra", "left", "enter")
	s.Assert(s.M().Election(story.MinistryAward).Nominees[0].By == "thanh tra", "the text was resolved to a member")
	s.Press("esc").Show(ui.SpeakersScreen).Sign("+").Press("down", "tab", "up", "thanh tra")
	s.Press("tab") // Leaving any other name field also accepts the match.
	s.WantRow("Thanh tra Bộ", text.Speaker[lang.Vietnamese])
}

// A paste of several lines must not replace a one-line value. Typing replaces a
// number that was just rejected.
func TestForm_ReplacesSelectionOnlyWithSuitableInput(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	title := s.M().Info.Title
	s.Find("sua thong tin")
	s.FirstField()
	s.Paste("Các đơn vị thi đua:\n1. Hoàn thành nhiệm vụ.")
	s.WantError(text.ErrPaste)
	s.Press("enter")
	s.Want(title)
	s.Paste("Hội nghị tổng kết\n")
	s.Press("ctrl+s")
	s.Assert(s.M().Info.Title == "Hội nghị tổng kết", "the meeting's title is %q", s.M().Info.Title)

	s.Press("f5")
	s.Fill("Thông qua chương trình")
	s.Press("enter")
	s.Type("8")
	s.WantNoEvents(func() { s.Press("ctrl+s") })
	s.Press("backspace", "* 3", "ctrl+s")
	votes := s.M().Rounds[0].Totals.Names[0]
	s.Assert(votes.Agree == 2 && votes.Disagree == 3, "the votes are %+v", votes)
}
