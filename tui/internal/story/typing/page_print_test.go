package typing_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// wholePage returns the minutes of the last meeting as Markdown, from letterhead to signatures.
func wholePage(t *testing.T, s *story.Story) string {
	t.Helper()
	m := storytest.LastMeeting(s)
	at := slices.IndexFunc(paper.Kinds(), func(k paper.Kind) bool { return k.Name == "minutes" })
	var out strings.Builder
	if err := export.Markdown(&out, paper.Kinds()[at].Build(m)[0]); err != nil {
		t.Fatal(err)
	}
	return strings.NewReplacer("\u00a0", " ", `\`, "", "**", "").Replace(out.String())
}

// wantPrinted fails the test unless the minutes have each text the given number of times.
func wantPrinted(t *testing.T, s *story.Story, times int, texts ...string) {
	t.Helper()
	printed := wholePage(t, s)
	for _, want := range texts {
		s.Assert(strings.Count(printed, want) == times, "want %q %d times in\n%s", want, times, printed)
	}
}

// typeOverLine replaces the line that has the given words, and moves to the end of the page.
func typeOverLine(s *story.Story, words, replacement string) {
	goToText(s, words)
	s.Press("shift+end", replacement, "ctrl+end")
}

func startOf(s *story.Story) string {
	info := storytest.LastMeeting(s).Info
	return info.Start.In(info.Locale.Zone()).Format("2006-01-02 15:04")
}

func TestPage_PrintsWholeMinutesAsTyped(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		file, title, start string
		language           lang.Lang
	}{
		{"parish-en.txt", "Meeting", "2026-11-10 19:30", lang.English},
		{"giao-ban-vi.txt", "Họp giao ban tháng 12/2026", "2026-12-07 08:00", lang.Vietnamese},
	} {
		t.Run(c.file, func(t *testing.T) {
			t.Parallel()
			content, err := os.ReadFile("testdata/" + c.file)
			if err != nil {
				t.Fatal(err)
			}
			head, body, _ := strings.Cut(string(content), "\n\n")
			s := story.OpenIn(t, c.language, nil)
			s.Advance(time.Date(2026, time.December, 28, 10, 0, 0, 0, meeting.Zone).Sub(story.StartTime))
			s.Press("ctrl+n", "ctrl+home", "shift+down", "shift+end", head, "ctrl+end")
			if c.language == lang.Vietnamese {
				var date string
				date, body, _ = strings.Cut(body, "\n")
				typeOverLine(s, "Thời gian bắt đầu", date)
			}
			s.Paste(body)
			s.Press("ctrl+end", "down", "ctrl+a", "delete", "f8", "enter", "esc", "esc")

			words := func(s string) []string {
				return strings.FieldsFunc(s, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
			}
			m, printed := storytest.LastMeeting(s), wholePage(t, s)
			s.Assert(slices.Equal(words(printed), words(string(content))), "printed:\n%s", printed)
			s.Assert(m.Info.Title == c.title && startOf(s) == c.start, "%q starts at %s", m.Info.Title, startOf(s))
			s.Assert(strings.HasPrefix(head, m.Info.Organisation+"\n"), "the organisation is %q", m.Info.Organisation)
			s.Assert(minutes.EntriesWithWarnings(paper.MinutesSections(m)) == nil, "a passage has a warning")
		})
	}
}

func TestPage_PrintsNoUnaskedSentence(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Roof", "The meeting closed at 8.25 pm.")
	s.Press("f8").Want("Meeting date: Friday")
	s.Press("enter", "Garden Club", "enter")
	wantPrinted(t, s, 1, "closed", " pm", "18 December 2020")
	wantPrinted(t, s, 0, "Chair:", "1. Roof")
}

func TestPage_KeepsGivenTimesWhenRedatedAfterClosing(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Roof", "Action: Dev to ring by Monday.").Press("f8", "enter", "Garden Club", "enter")
	s.Press("ctrl+t", "closed", "enter", "11:15", "enter")
	s.Find("meeting details")
	storytest.FocusField(s, "Date and time")
	s.Press("3 March", "ctrl+s")
	wantPrinted(t, s, 1, "Tuesday 3 March 2020", "closed at 11.15 am")
	s.Assert(storytest.LastMeeting(s).Actions[0].Due == "2020-03-09", "the due date was not read again")
	s.Press("ctrl+z")
	wantPrinted(t, s, 1, "Friday 18 December 2020", "closed at 11.15 am")
	m := storytest.LastMeeting(s)
	s.Assert(m.Actions[0].Due == "2020-12-21" && !m.IsEnteredAfterMeeting(), "one undo reversed only a part")
}

func TestPage_ChangesLanguageUntilSigning(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "It leaks.").Press("f8", "enter", "Garden Club", "enter")
	s.Find("meeting details")
	storytest.Choose(s, text.NewLanguage[lang.English], text.Languages[meeting.Vietnam])
	s.Press("ctrl+s")
	wantPrinted(t, s, 1, "BIÊN BẢN", "ngày 18 tháng 12 năm 2020")
}

func TestPage_StoresRetypedTitleAndDate(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Roof")
	typeOverLine(s, "Minutes of", "Minutes of the Spring Meeting")
	goToText(s, "held on")
	s.Press("end", "ctrl+w", "ctrl+w", "ctrl+w", "3rd March 2020", "ctrl+end")
	wantPrinted(t, s, 1, "Spring Meeting", "held on Tuesday 3rd March 2020")
	agenda := fmt.Sprint(paper.KindNamed("programme").Build(storytest.LastMeeting(s)))
	s.Assert(strings.Contains(agenda, "Spring Meeting") && strings.Contains(agenda, "3 March 2020"), "%s", agenda)

	s.Find("meeting details")
	storytest.FocusField(s, "Date and time")
	s.Press("4 March 2020 7pm", "ctrl+s")
	wantPrinted(t, s, 1, "March", "held on Wednesday 4 March 2020 at 7.00 pm")
}

func TestPage_ReadsOrganisationAboveTitle(t *testing.T) {
	t.Parallel()
	const held = "Minutes of the AGM held on 3 March 2020"
	byLine, pasted := takeMinutesNow(t, lang.English), takeMinutesNow(t, lang.English)
	typeOverLine(byLine, "Minutes of", "CHESS CLUB")
	typeOverLine(byLine, "held on", held)
	byLine.Press("# Clocks", "enter")
	pasted.Press("ctrl+home", "shift+down", "shift+end").Paste("CHESS CLUB\n" + held + "\n\n# Clocks\n")
	for _, s := range []*story.Story{byLine, pasted} {
		info := savedPage(s).Info
		s.Assert(info.Title == "AGM" && info.Organisation == "CHESS CLUB", "%q of %q", info.Title, info.Organisation)
		wantPrinted(t, s, 1, "CHESS CLUB", "2020", held, "### Clocks")
	}
}

func TestPage_PrintsLabelledDateAndPlaceOnce(t *testing.T) {
	t.Parallel()
	for l, lines := range map[lang.Lang][]string{
		lang.English:    {"Date: 3 March 2020", "Time: 7.30 - 9 pm", "Venue: Hall B", "# Show", "Date: 9 May"},
		lang.Vietnamese: {"Thời gian: 19h30 ngày 03/3/2020", "Địa điểm: Hall B.", "# Hội", "Thời gian: 9/5"},
	} {
		s := takeMinutesNow(t, l)
		s.Type(strings.Join(lines, "\n") + "\n")
		m := savedPage(s)
		s.Assert(startOf(s) == "2020-03-03 19:30" && m.Info.Place == "Hall B", "%s, %s", startOf(s), m.Info.Place)
		wantPrinted(t, s, 1, "2020", "30", "Hall B")

		typeOverLine(s, lines[0], "backspace")
		s.Assert(strings.HasPrefix(startOf(s), "2020-12-18"), "without its line, the date is %s", startOf(s))
		wantPrinted(t, s, 1, "2020")
	}
}

func TestPage_TakesTitleFromFirstLines(t *testing.T) {
	t.Parallel()
	const page = "Chess Club\nMinutes of the Spring Meeting\nDate: 3 March 2020\n# Clocks\n"
	typed, pasted := takeMinutesNow(t, lang.English), takeMinutesNow(t, lang.English)
	typed.Type(page)
	pasted.Paste(page)
	for _, s := range []*story.Story{typed, pasted} {
		info := savedPage(s).Info
		s.Assert(info.Title == "Spring Meeting" && info.Organisation == "Chess Club", "%q of %q", info.Title,
			info.Organisation)
		wantPrinted(t, s, 1, "Minutes of", "Chess Club", "2020", "### Clocks")
	}
	s := takeMinutesNow(t, lang.Vietnamese).Press("BIÊN BẢN HỌP TỔ CỜ", "enter")
	s.Assert(savedPage(s).Info.Title == "HỌP TỔ CỜ", "the title was not read")
	wantPrinted(t, s, 1, "BIÊN BẢN", "HỌP TỔ CỜ")
}

func TestPage_KeepsTitleForOtherLinesAndAfterUndo(t *testing.T) {
	t.Parallel()
	for _, keys := range [][]string{
		{"Minutes of the last meeting", "enter"},
		{"Minutes of the May meeting agreed", "enter"},
		{"Minutes of the Spring Meeting", "enter", "ctrl+z"},
	} {
		s := takeMinutesNow(t, lang.English).Press(keys...)
		s.Assert(savedPage(s).Info.Title == "Meeting", "%q changed the title", keys)
		wantPrinted(t, s, 1, "Minutes of the Meeting", keys[0])
	}
}

func TestNextPage_ReadsHeadWhereCursorStarts(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "Place: Hall B", "# Roof", "It leaks.").Press("f8", "enter", "Garden Club", "enter")
	s.Find("list of meetings")
	s.Press("ctrl+n", "enter").WantNot("Hall B")
	s.Type("Minutes of the Spring Meeting\nPresent: Alma\nPlace: Pier\nDate: 17 December 2020\nA fair.\nTime: 9 am\n")
	info := savedPage(s).Info
	s.Assert(info.Title == "Spring Meeting" && info.Place == "Pier", "%q at %q", info.Title, info.Place)
	s.Assert(strings.HasPrefix(startOf(s), "2020-12-17") && !strings.HasSuffix(startOf(s), "09:00"), "%s", startOf(s))
	wantPrinted(t, s, 1, "Place:", "17 December", "A fair.")
	wantPrinted(t, s, 0, "Hall B", "held on")
}

func TestNextPage_WarnsOfMisspeltMember(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Roof", "It leaks.").Press("f8", "enter", "Garden Club", "enter")
	s.Find("list of meetings")
	s.Press("ctrl+n", "enter", "Present: Boris Quil", "enter").Want("meant Boris Quill")
	typeOverLine(s, "Present: Boris", "Present: Boris Quill")
	s.Assert(len(savedPage(s).Units) == 4, "the misspelt member remains")
}

func TestPage_WarnsThatHeadingHidesNothing(t *testing.T) {
	t.Parallel()
	s := takeMinutesNow(t, lang.English).Press("# Confidentiality policy", "enter")
	s.WantNot("still public")
	s.Press("# Complaint (confidential)", "enter").Want("still public")
}

func TestConfidential_HidesItemOfSelectedDecisionOrAction(t *testing.T) {
	t.Parallel()
	for _, keys := range [][]string{
		{"esc", story.Show(ui.DecisionsScreen)},
		{"esc", story.Show(ui.DecisionsScreen), "right"},
	} {
		s := pastePage(t, "# Roof", "It leaks.", "# Rent", "Agreed: to sue.", "Action: Dev to evict.", "# Fair", "Fun.")
		s.Press(keys...).Find("item confidential")
		s.Press("ctrl+s")
		wantPrinted(t, s, 0, "to sue", "to evict")
		wantPrinted(t, s, 1, "It leaks.", "Fun.")
	}
}

func TestPage_WarnsOfUnreadDate(t *testing.T) {
	t.Parallel()
	takeMinutesNow(t, lang.English).Press("Date: last week", "enter").Want("has no date")
}

func TestPage_OffersStateMastheadAtClose(t *testing.T) {
	t.Parallel()
	s := takeMinutesNow(t, lang.Vietnamese).Press("Đã họp.", "f8", "enter", "Sở Mây Trắng")
	s.Want("18/12/2020")
	storytest.Choose(s, "Thể thức", "Nhà nước")
	s.Press("ctrl+s", "ctrl+n", "ctrl+home").Want("Sở Mây Trắng")
	wantPrinted(t, s, 1, document.StateName)
	s.Press("up", "up", "up", "up", "ctrl+a", "delete", "ctrl+end").WantNot("Sở Mây Trắng")
	wantPrinted(t, s, 0, document.StateName)
}

func TestFixture_IsTypedOverOrDeletedInFormalMeeting(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, append(committeeInSession(), meeting.Closed{Draft: true})).Press("ctrl+n")
	typeOverLine(s, "meeting closed", "We rose at dusk.")
	wantPrinted(t, s, 1, "We rose at dusk.")
	typeOverLine(s, "We rose", "backspace")
	wantPrinted(t, s, 0, "We rose", "meeting closed")
	goToText(s, "Present")
	s.Press("right", "delete", "ctrl+end")
	wantPrinted(t, s, 1, "Pesent")
}

func TestHeading_KeepsOwnNumberAndOffersNext(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"# 1. Welcome\n# 2. Roof\n# Fund\n":  "[1.|Welcome 2.|Roof 3.|Fund]",
		"# I. Welcome\n# Roof\n# IV. Fund\n": "[I.|Welcome II.|Roof IV.|Fund]",
		"# 24/117 Welcome\n# 2027 budget\n":  "[24/117|Welcome 24/118|2027 budget]",
		"# 2026/27 budget\n# Roof\n":         "[|2026/27 budget |Roof]",
	} {
		s := takeMinutesNow(t, lang.English).Press(typed)
		var got []string
		for _, it := range savedPage(s).Items {
			got = append(got, it.ShownNumber()+"|"+it.Name)
			s.Want("  " + it.Heading())
			wantPrinted(t, s, 1, "# "+it.Heading()+"\n")
		}
		s.Assert(fmt.Sprint(got) == want, "the items are %v, want %s", got, want)
	}
}

func TestHeading_KeepsItemWhenRetypedOrBold(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Roof", "# Money", "All is well.", "# Mower")
	moveAndCount(s, "That we buy one", "3 1 0")
	before := storytest.LastMeeting(s).Items
	typeOverLine(s, "Mower", "Lawn")
	typeOverLine(s, "Money", "ctrl+b")
	wantPrinted(t, s, 1, "### Lawn\n", "### Money\n")
	isSame := func(a, b *meeting.Item) bool { return a.ID == b.ID }
	s.Assert(slices.EqualFunc(before, savedPage(s).Items, isSame), "an item was made anew")
}

func TestPage_TakesFirstCaptionAsTitleAndDate(t *testing.T) {
	for _, c := range []struct {
		l                 lang.Lang
		line, title, date string
	}{
		{lang.English, "Trustee Meeting - 19 October 2019", "Trustee Meeting", "2019-10-19"},
		{lang.Vietnamese, "### Họp nhóm — 26/07/2020", "Họp nhóm", "2020-07-26"},
		{lang.Vietnamese, "# BIÊN BẢN HỌP TUẦN 02", "HỌP TUẦN 02", "2020-12-18"},
		{lang.English, "# Minutes of the AGM", "Meeting", "2020-12-18"},
		{lang.English, "Planning Committee - 3 May", "Meeting", "2020-12-18"},
	} {
		s := storytest.TypeOnEmptyPage(t, c.l, c.line, "Abc.").Press("esc")
		info := storytest.LastMeeting(s).Info
		date := info.Start.In(info.Locale.Zone()).Format(time.DateOnly)
		s.Assert(info.Title == c.title && date == c.date, "%q gives %q on %s", c.line, info.Title, date)
	}
}

func TestPage_SeparatesNamesAtHonorifics(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "Present: Cllr Ann Lee (Chair) Cllr Bob Day Cllr Mrs Eve Fox", "")
	s.Assert(storytest.LastMeeting(s.Press("esc")).Came() == 3, "three people are not present")
}

func TestPage_SubheadingEndsList(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "- roof", "### Finances", "").Press("esc")
	s.Assert(!strings.Contains(fmt.Sprint(paper.Minutes(storytest.LastMeeting(s)).Body), "#"), "the marks are printed")
}

func TestPage_SaysNothingOfUnknownTurnout(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "Present: Ann, Bob and the Clerk", "Agreed: to paint.", "").
		Press("esc")
	for _, k := range paper.Kinds() {
		s.Assert(!strings.Contains(fmt.Sprint(k.Build(storytest.LastMeeting(s))), "not counted"), "%s invents a fact",
			k.Name)
	}
	storytest.TypeOnEmptyPage(t, lang.English, "Agreed: to paint.").Press("f8").
		Want(text.PageNobodyPresent[lang.English])
}
