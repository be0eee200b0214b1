package dialog_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
	"thuky/tui/internal/theme"
)

// Every line of a field is in the theme's colours, also of one that is not being written in.
func TestEveryLineOfAFieldHasTheThemesColour(t *testing.T) {
	s := story.On(t, []meeting.Body{story.Conference(5)}).Press("f2", "sua thong tin hoi nghi", "enter")
	styled := theme.New(theme.Dark, true, theme.TrueColour).Text.Render("x")
	want := styled[:strings.Index(styled, "x")]
	found := false
	for _, l := range s.LinesAtSize(80, 45) {
		if i := strings.Index(l, "Lưu: VT"); i >= 0 {
			found = true
			if !strings.HasSuffix(l[:i], want) {
				t.Errorf("the line is %q", l)
			}
		}
	}
	if !found {
		t.Error("the receivers are not on the screen")
	}
}

// Only papers can bear marks: where there are none, the form of a rule does not ask about them.
func TestARuleWithoutPapersAsksNothingAboutThem(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("4", "ctrl+e", "tab", "tab", "left")
	s.Want(text.MarksLabel[lang.Vietnamese])
	s.Press("tab", "tab", "right", "right") // by hands
	s.WantNot(text.MarksLabel[lang.Vietnamese], text.BlankLabel[lang.Vietnamese], text.BothLabel[lang.Vietnamese])
	s.Press("ctrl+s")
	s.That(s.M().Titles[0].Rule.Method == meeting.ShowOfHands && s.M().Titles[0].Rule.Marks == 2, "the rule is %+v",
		s.M().Titles[0].Rule)
}

func TestAFormBeginsWhereSomethingIsMissing(t *testing.T) {
	s := story.On(t, story.Created(5))
	s.Press("2", "right", "+") // how a guest is addressed is proposed
	s.Press("Phan Chí Hiếu", "ctrl+s")
	s.That(s.M().Guests[2].Person == meeting.Person{Honorific: "đồng chí", Name: "Phan Chí Hiếu"}, "the guest is %+v",
		s.M().Guests[2])
	s.Press("ctrl+e")
	s.Type("bà Lê Thị Bình, Vụ trưởng") // as it is said, in the one field
	s.Press("ctrl+s")
	s.That(s.M().Guests[2].Person == meeting.Person{Honorific: "bà", Name: "Lê Thị Bình", Office: "Vụ trưởng"},
		"the guest is %+v", s.M().Guests[2])
	s.Press("ctrl+e")
	s.Type("ông Ông Văn Bưởi, Phó Vụ trưởng") // somebody else, with another office
	s.Press("ctrl+s", "ctrl+e", "tab")
	s.Type("Vụ trưởng") // whose name stays
	s.Press("ctrl+s")
	s.That(s.M().Guests[2].Person == meeting.Person{Honorific: "ông", Name: "Ông Văn Bưởi", Office: "Vụ trưởng"},
		"the guest is %+v", s.M().Guests[2])
	s.Press("ctrl+z")
	s.That(s.M().Guests[2].Person.Office == "Phó Vụ trưởng", "the guest is %+v", s.M().Guests[2])
}

// What a form says is replaced by typing, and kept by the arrows: in every field of one line, also where something is edited.
func TestTypingReplacesWhatIsEdited(t *testing.T) {
	s := story.On(t, story.Created(5))
	s.Press("ctrl+e") // nothing is missing of it
	s.Says(text.FormSelected)
	s.Press(" Điểm danh", "tab", "end")
	s.WantNot(text.FormSelected[lang.Vietnamese])
	s.Press(" Cụm", "tab")
	s.Type("7")
	s.Press("ctrl+s")
	it := s.M().Items[0]
	s.That(it.Name == "Điểm danh" && it.Who == "Thư ký Cụm" && it.Minutes == 7, "the item is %+v", it.NewItem)
}

func TestARefusalNamesWhatIsMissing(t *testing.T) {
	s := story.On(t, story.Created(5)).Press("+", "tab", "Chủ trì", "ctrl+s")
	s.Row("! ", text.ItemNameLabel[lang.Vietnamese])
	s.Type("Chào cờ") // the cursor stands there
	s.Press("tab", "tab", "mười", "shift+tab", "ctrl+s")
	s.Explains(text.ErrNumber, "mười")
	s.Press("10", "ctrl+s")
	it := s.M().Items[1]
	s.That(it.Name == "Chào cờ" && it.Who == "Chủ trì" && it.Minutes == 10, "the item is %+v", it.NewItem)

	s.Press("f8", "enter", "f8", "enter", "f6", "Số đơn vị là 5.", "ctrl+s")
	s.Row("│ ! ", text.Reason[lang.Vietnamese])
}

// Who has proposed a name is the one who is known where what was typed can be no other; anybody else is asked about, and stays as typed.
func TestAProposerIsTheUnitThatIsMeant(t *testing.T) {
	for typed, want := range map[string]string{
		"thanh tra":      "Thanh tra Bộ",
		"hợp tác":        "Vụ Hợp tác quốc tế",
		"Thanh":          "Thanh",         // somebody's given name
		"lê thị":         "Lê Thị Bình",   // the secretary
		"phòng thanh":    "phòng thanh",   // no unit
		"thanh tra Bộ":   "Thanh tra Bộ",  // but for a letter
		"Văn phòng Bộ":   "Văn phòng Bộ",  // as it is
		"ông Thanh tra ": "ông Thanh tra", // more than its name
	} {
		s := story.On(t,
			append(story.Begun(5, 5), meeting.OfficerAdded{
				Officer: meeting.Officer{
					ID: "o9", Role: meeting.Secretary, Person: meeting.Person{Name: "Lê Thị Bình"},
				},
			}))
		s.Press("4", "+", "enter")
		s.Type(typed)
		if want != typed && want != strings.TrimSpace(typed) {
			s.Row("Enter", want) // seen before it is taken
		}
		s.Press("enter")
		if want == strings.TrimSpace(typed) && want != "Văn phòng Bộ" {
			s.Explains(text.ErrNoMember, want)
			s.Press("enter")
		}
		by := s.M().Title(story.Ministry).Nominees[0].By
		s.That(by == want, "%q was taken for %q", typed, by)
	}

	s := story.On(t, story.Begun(5, 5)) // where several can be meant, that is said before it is taken as it was typed
	s.Press("4", "+", "enter", "vu")
	s.Refuses("enter", text.ErrSeveral, "vu", 2)
	s.Press("enter")
	s.That(s.M().Title(story.Ministry).Nominees[0].By == "vu", "it was taken for a unit")

	s = story.On(t, story.Begun(5, 5)) // an arrow keeps what was typed
	s.Press("4", "+", "enter", "thanh tra", "left", "enter")
	s.That(s.M().Title(story.Ministry).Nominees[0].By == "thanh tra", "it was taken for a unit")
	s.Press("3", "+", "enter", "up", "thanh tra")
	s.Press("tab") // in other fields too, once they are left
	s.Row("Thanh tra Bộ", text.Speaker[lang.Vietnamese])
}

// A text of several lines never takes the place of a name, and a refused number gives way to the next.
func TestWhatIsMarkedGivesWayToWhatFits(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	title := s.M().Info.Title
	s.Find("sua thong tin")
	s.First()
	s.Paste("Các đơn vị thi đua:\n1. Hoàn thành nhiệm vụ.")
	s.Explains(text.ErrPaste)
	s.Press("enter")
	s.Want(title)
	s.Paste("Hội nghị tổng kết\n")
	s.Press("ctrl+s")
	s.That(s.M().Info.Title == "Hội nghị tổng kết", "its name is %q", s.M().Info.Title)

	s.Press("f5")
	s.Fill("Thông qua chương trình")
	s.Press("enter")
	s.Type("8")
	s.Unchanged(func() { s.Press("enter") })
	s.Press("* 3", "enter")
	votes := s.M().Rounds[0].Totals.Names[0]
	s.That(votes.Agree == 2 && votes.Disagree == 3, "the votes are %+v", votes)
}
