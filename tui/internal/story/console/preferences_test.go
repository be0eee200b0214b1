package console_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/theme"
)

// savedPreferences records each language and theme that the program saves.
type savedPreferences []string

// install is an option that makes the program save its preferences in c.
func (c *savedPreferences) install(o *tui.Options) {
	o.SavePreferences = func(l lang.Lang, t theme.Name) error {
		*c = append(*c, l.String()+" "+string(t))
		return nil
	}
}

func (c *savedPreferences) last() string {
	if len(*c) == 0 {
		return ""
	}
	return (*c)[len(*c)-1]
}

func TestLanguage_IsOfferedOnStartScreenAndSaved(t *testing.T) {
	var saved savedPreferences
	s := story.Open(t, nil, saved.install)
	s.WantRow("Ctrl+L", "English")
	s.Press("ctrl+l")
	s.Want("Ctrl+L Tiếng Việt", "F4  New meeting")
	s.Assert(saved.last() == "en dark", "the saved preferences are %q", saved.last())
	s.Press("enter")
	s.WantNot("Ctrl+L") // an open dialog cannot change its language
	s.Press("esc", "ctrl+l")
	s.Want("Ctrl+L English", text.HomeNew[lang.Vietnamese])
	s.Assert(saved.last() == "vi dark", "the saved preferences are %q", saved.last())
}

func TestTheme_IsChosenAndSaved(t *testing.T) {
	var saved savedPreferences
	s := story.Open(t, story.Created(5), saved.install)
	s.Find("giao dien")
	s.WantRow(name.Capitalise(theme.Labels[theme.Dark][lang.Vietnamese]), "✓")
	s.Press("sang", "enter")
	s.Assert(saved.last() == "vi light", "the saved preferences are %q", saved.last())
	s.Find("theme")
	s.WantRow(name.Capitalise(theme.Labels[theme.Light][lang.Vietnamese]), "✓")
}

func TestRoomView_UsesMeetingLanguage(t *testing.T) {
	s := story.Open(t, story.InEnglish(t, story.Begun(5, 5)))
	s.WantText(text.AgendaName)
	s.WantRoom("roll", "5 of 5 present")
	story.OpenIn(t, lang.English, story.Begun(5, 5)).WantRoom("roll", "Có mặt 5/5")
}

func TestMenu_FindsCommandsBySynonym(t *testing.T) {
	for l, words := range map[lang.Lang]map[string][]lang.Text{
		lang.Vietnamese: {
			"in":       {text.ExportName.Label},
			"pdf":      {text.ExportName.Label},
			"phiếu":    {text.RoundOpen.Label, text.MotionOpen.Label, text.VoteName, text.ExportName.Label},
			"bầu cử":   {text.OfficeChange.Label, text.ElectionAdd.Label, text.ElectionEdit.Label, text.RoundOpen.Label, text.NominationsName},
			"túc số":   {text.AttendanceName, text.MarkRest.Label, text.InfoName.Label},
			"ngôn ngữ": {text.LanguageName.Label},
			"theme":    {text.ThemeName.Label},
		},
		lang.English: {
			"print":     {text.ExportName.Label},
			"pdf":       {text.ExportName.Label},
			"ballot":    {text.RoundOpen.Label, text.MotionOpen.Label, text.VoteName, text.QuestionsOpen.Label},
			"election":  {text.ElectionAdd.Label, text.ElectionEdit.Label, text.RoundOpen.Label, text.NominationsName},
			"quorum":    {text.AttendanceName, text.MarkRest.Label, text.InfoName.Label},
			"language":  {text.LanguageName.Label},
			"theme":     {text.ThemeName.Label},
			"amendment": {text.AmendName.Label},
			"adjourn":   {text.CloseMeetingName.Label},
		},
	} {
		s := story.OpenIn(t, l, story.Nominated(5, 5, 3))
		for word, want := range words {
			s.Press("f2")
			s.Press(strings.Split(word, "")...)
			first := strings.ToLower(cursorRow(s.LinesAtSize(80, 24)))
			isFirst := func(w lang.Text) bool { return strings.Contains(first, strings.ToLower(w[l])) }
			if !slices.ContainsFunc(want, isFirst) {
				t.Errorf("%q finds %q first", word, first)
			}
			s.Press("esc", "esc")
		}
	}
}

// The handbook follows the keys, in the console's language and without material
// for programmers.
func TestHelp_IncludesHandbook(t *testing.T) {
	s := story.Open(t, nil).Press("f1")
	s.Want("→ " + text.HelpMore[lang.Vietnamese])
	s.Press("tab", "tab")
	s.Want("Sổ tay thư ký")
	s.Press("right")
	s.Want("Sổ tay · ")
	s.Press("right", "right", "right") // the tour has its keys, but not its animation
	s.Want("F4 F4")
	s.WantNot("!Hội nghị")
	s.Press("esc", "ctrl+l", "f1", "left") // the last chapter
	s.Want("Handbook · Troubleshooting")
	for range 12 {
		s.WantNot("Bubble Tea", "**", "`", "](", "!Counting")
		s.Press("left")
	}
}

func TestNewMeeting_InEnglishHasNoVietnameseDefaults(t *testing.T) {
	s := story.Open(t, nil, func(o *tui.Options) { o.Lang = lang.English }).Press("enter", "annual", "down", "enter")
	s.Press("f4").Fill("Lakeside Association", story.Keep, "2:30 pm 13/4/2026")
	s.Want("is not a date and time such as Dec 18, 2020,")
	s.Fill("2:30 pm April 3, 2026")
	s.Press("f4")
	s.Paste("Jane Smith\nTom Brown | Mr Tom Brown, Treasurer | 555 0100\n")
	s.Press("ctrl+s", "2", "f4").Show(ui.NominationsScreen)
	s.Want("Chair", "Vice-Chair", "Secretary", "Treasurer")
	s.Find("time zone")
	for !strings.Contains(s.Screen(), "▸ Time zone") {
		s.Press("tab")
	}
	s.Press("Boston", "ctrl+s")
	s.Want("is not a time zone")
	s.Press("ctrl+u", "new yo")
	s.Want("Enter New York (Eastern Time)")
	s.Press("enter", "ctrl+s")
	m := s.Backend.Replay(t, s.MeetingIDs()[0])
	s.Assert(m.Info.Locale == meeting.Locale{Language: meeting.America, Offset: -4 * 60}, "its locale is %+v",
		m.Info.Locale)
	s.Assert(m.Info.Start.UTC().Format("2006-01-02 15:04") == "2026-04-03 18:30", "it begins at %v", m.Info.Start)
	s.Assert(len(m.Units) == 2 && m.Units[0].Representative.IsZero(), "the members are %+v", m.Units[0])
	s.Assert(m.Elections[0].Office == meeting.HeadOffice && m.Elections[1].Office == meeting.DeputyOffice,
		"the elections are %+v", m.Elections)
	raw, err := meeting.EncodeBody(meeting.Created{Info: m.Info})
	s.Assert(err == nil && !vietnameseLetter.Match(raw), "%s, %v", raw, err)
	s.Press("f7", "documents and formats")
	s.Press("enter") // only the documents for this meeting type
	s.Want("[✓] Minutes")
	s.WantNot("Pledge", "Proposed awards", "Table of scores")
}

func TestMeetingDetails_ChangeLanguageAndTimeZone(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.Find("mui gio")
	s.FirstField()
	s.Press("tab", "tab", "tab", "tab", "tab", "+01:00", "tab", "right", "ctrl+s")
	i := s.M().Info
	s.Assert(i.Locale == meeting.Locale{Language: meeting.Britain, Offset: 60}, "its locale is %+v", i.Locale)
	s.Assert(i.Start.Equal(story.StartTime.Add(6*3600e9)), "it begins at %v, want the same hour in the new zone",
		i.Start)
	s.Press("f3")
	s.Want("Múi giờ: +07:00 → +01:00", "Ngôn ngữ: Tiếng Việt →")
}
