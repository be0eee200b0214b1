package typing_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// typePage types lines on an empty English page.
func typePage(t *testing.T, lines ...string) *story.Story {
	t.Helper()
	s := takeMinutesNow(t, lang.English)
	s.Type(strings.Join(lines, "\n"))
	return s
}

// savedPage saves the page, and returns its meeting.
func savedPage(s *story.Story) *meeting.Meeting {
	s.Press("f2", "esc")
	return pageMeeting(s)
}

// wantItems fails the test unless the items are those given, as "heading: text".
func wantItems(s *story.Story, want ...string) {
	s.T.Helper()
	m := savedPage(s)
	var got []string
	for _, it := range m.Items {
		got = append(got, it.Heading()+": "+strings.Join(strings.Fields(m.ItemText(it)), " "))
	}
	s.Assert(slices.Equal(got, want), "the items are %q, want %q", got, want)
}

// printedPage returns the lines of the minutes, without markup.
func printedPage(s *story.Story) (printed string) {
	for _, section := range paper.MinutesSections(savedPage(s)) {
		for _, e := range section.Entries {
			if e.Printed != nil && len(e.Lines) > 0 {
				printed += strings.Join(e.Lines, "\n") + "\n"
			} else if e.Printed != nil {
				printed += strings.Join(e.GeneratedLines, "\n") + "\n"
			}
		}
	}
	return strings.ReplaceAll(printed, "**", "")
}

// goToText puts the cursor at the start of the line that has the given words.
func goToText(s *story.Story, words string) {
	s.Press("ctrl+home", "ctrl+f", words, "esc", "home")
}

func restartOnPage(s *story.Story) {
	s.Restart(func(o *tui.Options) { o.MeetingID, o.Lang = s.MeetingIDs()[0], lang.English })
}

func TestHeading_IsAddedRenamedAndRemoved(t *testing.T) {
	s := typePage(t, "# Water", "leak", "pump", "# Rents", "## Full plots", "rise")
	wantItems(s, "Water: leak pump", "Rents: ## Full plots rise")
	s.WantRow("    Rents", "item")

	goToText(s, "pump")
	s.Press("# Pump", "enter")
	wantItems(s, "Water: leak", "Pump: pump", "Rents: ## Full plots rise")
	printed := printedPage(s)
	s.Assert(!strings.Contains(printed, "Taken before") && !strings.Contains(printed, "Added"), "%s", printed)

	goToText(s, "Water")
	s.Press("end", " supply")
	goToText(s, "Rents")
	s.Press("delete", "delete")
	wantItems(s, "Water supply: leak", "Pump: pump Rents ## Full plots rise")
	s.Press("ctrl+z")
	wantItems(s, "Water supply: leak", "Pump: pump", "Rents: ## Full plots rise")
}

func TestHeading_UndoMakesItText(t *testing.T) {
	s := typePage(t, "Present: Ann Reed", "# Water", "").Press("ctrl+z")
	wantItems(s, "Business: Present: Ann Reed # Water")
	s.Press("ctrl+y")
	wantItems(s, "Water: ")
}

func TestHeading_MovesByCutAndPaste(t *testing.T) {
	s := typePage(t, "# Water", "leak", "# Rents", "rise", "# Tidy", "skip")
	goToText(s, "Rents")
	s.Press("shift+down", "shift+end", "ctrl+x")
	goToText(s, "Water")
	s.Paste("# Rents\nrise\n")
	wantItems(s, "Rents: rise", "Water: leak", "Tidy: skip")
}

func TestHeading_MovesItsItem(t *testing.T) {
	s := typePage(t, "# Water", "leak", "# Rents", "rise")
	s.Press("up", "ctrl+up", "end", " due")
	wantItems(s, "Rents due: rise", "Water: leak")
}

func TestHeading_KeepsConfidentialTextPrivate(t *testing.T) {
	s := typePage(t, "# Water", "leak", "# Pay", "")
	s.Find(text.ClosedSessionName[lang.English])
	s.Press("ctrl+s")
	s.Type("secret one\n# Secret heading\nPresent: Secret Guest\nsecret two")
	goToText(s, "# Pay")
	s.Press("delete")
	m := savedPage(s)
	public := strings.ToLower(fmt.Sprint(paper.Minutes(m), m.Units))
	s.Assert(len(m.Items) == 3 && !strings.Contains(public, "secret"), "the minutes are %s", public)
}

func TestHeading_StaysOverVote(t *testing.T) {
	s := typePage(t, "Present: Ann Reed, Dev Shah, Sue Lamb", "# Water", "leak", "# Rents", "")
	s.Press("f5", "That rents rise", "ctrl+s")
	s.CountHands("2 1")
	goToText(s, "# Rents")
	s.Press("delete").Want("“Rents” has a vote")
	m := savedPage(s)
	s.Assert(len(m.Items) == 2 && m.Rounds[0].State == meeting.Declared && m.Rounds[0].Item == m.Items[1].ID, "no vote")

	goToText(s, "Present")
	s.Press("end", ", Tom Bright", "down").Want("changes no attendance")
	m = savedPage(s)
	s.Assert(len(m.Units) == 3, "a member was added after the vote")
}

func TestHeading_InPlannedMeetingAddsItem(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("ctrl+n", "# Việc phát sinh", "enter", "Mua loa.", "esc")
	it := s.M().RunningItem()
	s.Assert(it.Name == "Việc phát sinh" && it.Inserted && s.M().ItemText(it) == "Mua loa.", "the item is %+v", it)
}

func TestHeader_IsTheAttendance(t *testing.T) {
	s := typePage(t, "Present:", "- Ann Red", "Dev Shah", "", "Absent: Sue Lamb", "Chair: Ann Reed", "# Water", "")
	s.WantRow("Sue Lamb", "1 absent")
	goToText(s, "Ann Red")
	s.Press("end", "left", "e")
	goToText(s, "Absent")
	s.Press("shift+end", "Apologies: Tom Bright", "f4", "enter", "esc")
	var got []string
	for _, u := range pageMeeting(s).Units {
		got = append(got, u.Name+" "+string(u.Status))
	}
	s.Assert(fmt.Sprint(got) == "[Ann Reed present Dev Shah present Tom Bright excused]", "the members are %q", got)
	printed := printedPage(s)
	s.Assert(strings.Count(printed, "Dev Shah") == 1 && strings.Count(printed, "Chair") == 1, "%s", printed)
}

func TestHeader_GainsRemarkOnLaterChange(t *testing.T) {
	s := typePage(t, "Present: Ann Reed, Dev Shah", "# Water", "").Press("esc").Show(ui.AttendanceScreen).Sign("-")
	printed := printedPage(s)
	s.Assert(strings.Count(printed, "Dev Shah") == 1 && strings.Contains(printed, "Shah\nAnn Reed: left"),
		"%s", printed)
}

func TestPage_SurvivesPowerCutBeforeSave(t *testing.T) {
	s := takeMinutesNow(t, lang.English)
	s.Backend.Fail(story.Failure{Err: story.ErrDisk})
	s.Paste("Present: Ann Reed\n# Water\nAction: Ann to ring\n# Rents\nrise")
	s.Backend.Fail()
	restartOnPage(s)
	s.Press(" again")
	wantItems(s, "Water: ", "Rents: rise again")
	m := pageMeeting(s)
	s.Assert(len(m.Actions) == 1 && m.Actions[0].Owner == "Ann Reed", "the actions are %+v", m.Actions)
}

// TestPage_RandomEditsAgreeWithRecord checks that what the page shows is what a
// restart reads back from the record.
func TestPage_RandomEditsAgreeWithRecord(t *testing.T) {
	keys := []string{
		"up", "up", "down", "home", "end", "enter", "enter", "backspace", "delete", "shift+down", "shift+up", "ctrl+x",
		"ctrl+z", "ctrl+z", "ctrl+y", "ctrl+up", "ctrl+down", "ctrl+home", "ctrl+end", "ctrl+u",
	}
	lines := []string{"# H%d\n", "\n# H%d\n", "w%d\n", "\nPresent: Ann Reed, w%d\n", "\nAgreed: w%d\n", "\n// n%d\n"}
	for seed := range story.Repeats(25, 1000) {
		random, s := rand.New(rand.NewPCG(seed, 1)), takeMinutesNow(t, lang.English)
		var pressed []string
		for step := range 60 {
			line := fmt.Sprintf(lines[random.IntN(len(lines))], step)
			switch random.IntN(6) {
			case 0:
				s.Type(line)
			case 1:
				s.Paste(line + line)
			default:
				line = keys[random.IntN(len(keys))]
				s.Press(line)
			}
			pressed = append(pressed, line)
		}
		for s.App.Controls().Dialog() != nil { // a line that waits below a question is not on the page
			s.Press("esc")
		}
		before := wordsOnPage(s)
		savedPage(s)
		restartOnPage(s)
		after := wordsOnPage(s)
		s.Assert(before == after, "seed %d, %q:\n%s\nbecame\n%s", seed, pressed, before, after)
	}
}

// wordsOnPage returns the numbered words of the page, such as H3 and w12, in order.
func wordsOnPage(s *story.Story) string {
	s.Resize(100, 400)
	s.Press("ctrl+home")
	_, page, _ := strings.Cut(s.Screen(), "draft") // the title may have been deleted
	page, _, _ = strings.Cut(page, "F4")
	page, _, _ = strings.Cut(page, "Not counted") // a warning above the footer
	return strings.Join(slices.DeleteFunc(strings.Fields(page), func(word string) bool {
		return !strings.ContainsAny(word[:1], "Hw") || !strings.ContainsAny(word, "0123456789")
	}), " ")
}

func TestHeading_OfPreparedItemIsEditedInPlace(t *testing.T) {
	s := story.OpenIn(t, lang.English, committeeInSession())
	old := s.M().Items[2].Name
	wantName := func(want string) {
		t.Helper()
		it := s.M().Items[2]
		reworded := s.M().Wording(meeting.HeadingKey(meeting.ItemSection(it.ID))).Lines
		s.Assert(it.Name == want && reworded == nil, "the item is %q, reworded as %q", it.Name, reworded)
	}
	s.Press("ctrl+f", "3. "+old, "esc", " on ", "f2", "esc", "rentz", "backspace", "s", "enter", "Noted.", "esc")
	wantName(old + " on rents")
	s.Assert(s.ItemText(2) == "Noted.", "the text is %q", s.ItemText(2))

	s.Press("ctrl+f", "on rents", "esc", " due", "esc")
	wantName(old + " on rents due")
	s.Press("ctrl+z")
	wantName(old + " on rents")
}

func TestPage_ReadsLabelOfLineCutOffByCrash(t *testing.T) {
	s := typePage(t, "Present: Ann Reed", "# Water", "Action: Ann to ring")
	restartOnPage(s)
	m := savedPage(s)
	s.Assert(len(m.Actions) == 1 && m.Actions[0].Owner == "Ann Reed", "the actions are %+v", m.Actions)
	s.Assert(strings.Count(printedPage(s), "Ann to ring") == 1, "%s", printedPage(s))
}
