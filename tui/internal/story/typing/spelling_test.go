package typing_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

var underlinedPattern = regexp.MustCompile("\x1b\\[4m(.*?)\x1b\\[24m")

// underlinedWords returns the underlined words on the screen.
func underlinedWords(s *story.Story) (words []string) {
	for _, match := range underlinedPattern.FindAllStringSubmatch(s.View().Content, -1) {
		words = append(words, ansi.Strip(match[1]))
	}
	return words
}

func wantUnderlined(s *story.Story, want string) {
	s.T.Helper()
	got := strings.Join(underlinedWords(s), " ")
	s.Assert(got == want, "the underlined words are %q, want %q", got, want)
}

// withWords returns an option that provides *words as the English word list.
func withWords(words *string) func(*tui.Options) {
	return func(o *tui.Options) {
		o.WordList = func(l meeting.Language) (string, string) { return *words, "/lists/" + string(l) }
	}
}

func TestSpelling_UnderlinesFinishedWordsAndChangesNothing(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("Ông Ksor nói về ngiệp")
	wantUnderlined(s, "")
	s.Press(" vụ cuả 5 kg.")
	wantUnderlined(s, "ngiệp cuả")
	s.WantForSelection(name.Capitalise(text.SpellingName.Label[lang.Vietnamese]))
	s.Press("enter", "// ghi chuj riêng", "enter")
	wantUnderlined(s, "ngiệp cuả")
	s.Press("esc")
	storytest.WantEntries(s, storytest.ReportItem, "Ông Ksor nói về ngiệp vụ cuả 5 kg.")
}

func TestSpelling_CorrectsTheLatestSlipAndKeepsTheCursor(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("Về ngiệp vụ và hoatj động", "shift+f7")
	s.Want("“hoatj”", "và [hoatj] động")
	s.Press("enter").Want("“ngiệp” (2/2)")
	s.Press("enter", " chung", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Về nghiệp vụ và hoạt động chung")
	s.Press("space", " ngiệp", "shift+f7", "enter", "ctrl+z", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Về nghiệp vụ và hoạt động chung ngiệp")
}

func TestSpelling_SkipsAndGoesToAWord(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("Về ngiệp vụ và hoatj động", "shift+f7", "bo qua", "enter").Want("“ngiệp” (2/2)")
	s.Press("tu sua", "enter", "ctrl+w", "công", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Về công vụ và hoatj động")
}

func TestSpelling_GoesOnUntilTheCountEnds(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("Mua laptop, gế, wifi và ngiệp vụ", "shift+f7").Want("“ngiệp” (1/4)")
	s.Press("enter").Want("“laptop” (2/4)")
	s.Press("bo qua", "enter").Want("“gế” (3/4)")
	s.Press("enter").Want("“wifi” (4/4)")
	s.Press("them vao", "enter").WantText(text.SpellingRemain, 1)
	s.Press(" chung", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Mua laptop, ghế, wifi và nghiệp vụ chung")
}

func TestSpelling_RemembersAddedWordsUntilRemoved(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("Mua laptop mới", "shift+f7", "them vao", "enter")
	wantUnderlined(s, "")
	s.Restart()
	s.Press("shift+f7").WantText(text.SpellingNothing)
	s.Press("f2", "xoa tu da them", "enter", "enter")
	s.Restart()
	s.Press("shift+f7").Want("“laptop”")
}

func TestSpelling_ExportCountsWithoutBlocking(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(storytest.AtReport(), meeting.DecisionMade{ID: "d", Text: "Mua **thêm** gế"}))
	s.Press("Về ngiệp vụ", "esc", "f7").WantText(text.SpellingOption, 3) // the conclusions repeat the decision
	s.Press("enter").WantText(text.Exported)
	s.Press("esc").Show(ui.DecisionsScreen).Press("f7", "soat loi go", "enter", "enter", "enter")
	s.WantMinutes("Về nghiệp vụ")
	s.Assert(s.M().Decisions[0].Text == "Mua **thêm** ghế", "the decision is %q", s.M().Decisions[0].Text)
	s.Press("f7").WantNot("từ lạ)")
}

func TestSpelling_HidesTheWordFromTheRoom(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("Về ngiệp vụ", "f9", "shift+f7").WantNot("ngiệp", "nghiệp")
	s.Press("f9").Want("ngiệp")
}

func TestSpelling_EnglishNeedsAListAndDoesNotWaitForIt(t *testing.T) {
	t.Parallel()
	words := ""
	s := story.OpenIn(t, lang.English, story.InEnglish(t, storytest.AtReport()), withWords(&words))
	s.Press("We recieved it.", "shift+f7").Want("No English word list", "/lists/en-GB")
	s.Press("esc")
	wantUnderlined(s, "")

	words = "received it"
	s.HoldCommands()
	s.Press("shift+f7")
	s.AllowNewCommands()
	s.Press(" Thanks").Want("We recieved it. Thanks")
	s.ReleaseCommands()
	s.Want("Unknown word: “recieved”")
	s.Press("enter").WantMinutes("We received it. Thanks")

	s.Restart(withWords(&words))
	s.Press("We sentt it.")
	s.Assert(slices.Contains(underlinedWords(s), "sentt"), "the list is not read at the start")
}

func TestSpelling_RightClickOffersCorrectionsOrPaste(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport(), func(o *tui.Options) {
		o.Clipboard = func() (string, error) { return " chung", nil }
	})
	rightClick := func(word string) {
		at := storytest.PointerAt(s, word)
		at.Button = tea.MouseRight
		s.Wait(1)
		s.Send(tea.MouseClickMsg(at))
	}
	s.Press("Về ngiệp vụ và hoatj động")
	rightClick("ngiệp")
	s.Want("“ngiệp” (1/2)")
	s.Press("enter", "esc")
	rightClick(" và hoatj")
	s.Press("enter", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Về nghiệp vụ chung và hoatj động")
}

func TestMacKeys_StandForShiftedKeys(t *testing.T) {
	t.Parallel()
	for mac, standard := range map[string]string{"f13": "shift+f5", "f15": "shift+f7"} {
		after := func(keys ...string) string {
			return story.Open(t, storytest.AtReport()).Press("Về ngiệp vụ").Press(keys...).Screen()
		}
		if got := after(mac); got != after(standard) || got == after() {
			t.Errorf("%s does not act as %s:\n%s", mac, standard, got)
		}
	}
}
