package procedure_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/editor/abbreviation"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// explain pastes lines into the secretary's list of abbreviations, and saves it.
func explain(s *story.Story, lines string) *story.Story {
	s.T.Helper()
	s.Choose(text.AbbreviationsName).Paste(lines)
	return s.Press("f4")
}

func savedAbbreviations(s *story.Story) string {
	return string(s.Backend.Settings[abbreviation.Setting])
}

// isAsked reports whether the screen has the given title.
func isAsked(s *story.Story, title lang.Text) bool {
	return strings.Contains(s.Screen(), s.App.Controls().Frame().T(title))
}

// tidyAbbreviations tidies, but declines any capitals and full stops, and explains nothing. It presses keys in
// the checklist, if that opens, and then F4.
func tidyAbbreviations(s *story.Story, keys ...string) {
	s.T.Helper()
	if strings.Contains(tidy(s).Screen(), "Before: ") {
		s.Press("ctrl+a", "f4")
	}
	if isAsked(s, text.AbbreviationsAsk) {
		s.Press("f4")
	}
	if isAsked(s, text.TidyNames) {
		s.Press(keys...).Press("f4")
	}
}

// closedWith returns a closed conference whose first item has the given lines.
func closedWith(t *testing.T, lines ...string) *story.Story {
	t.Helper()
	return story.Open(t, append(story.Begun(5, 5), storytest.TypedText(story.ItemID(1), lines...),
		meeting.Closed{Draft: true}))
}

// eventsForExample returns the events that put typed where an example of abbreviations.tsv says. It returns
// nil if the example is entered by keys.
func eventsForExample(where, typed string) []meeting.Body {
	item := story.ItemID(1)
	switch where {
	case "action":
		return []meeting.Body{meeting.ActionGiven{ID: "d", Text: typed}}
	case "motion":
		return []meeting.Body{
			meeting.RoundOpened{ID: "r", Question: typed, Rule: story.HandsRule()},
			meeting.MotionLeft{Round: "r", State: meeting.PutOff},
		}
	case "name of a guest":
		return []meeting.Body{meeting.GuestAdded{ID: "g", Person: meeting.Person{Name: typed}}}
	case "annexed report":
		edit, key := storytest.TypedText(item, "Báo cáo năm", typed), meeting.AnnexedReportKey("a")
		edit.Entries[0].Key, edit.Orders[0].Keys = key, []meeting.EntryKey{key}
		return []meeting.Body{edit}
	case "confidential item":
		hidden := meeting.ConfidentialitySet{Item: item, Confidential: true}
		return []meeting.Body{storytest.TypedText(item, typed), hidden}
	case "private note", "paragraph, by Telex (d, Backspace, đ, v)":
		return nil
	}
	return []meeting.Body{storytest.TypedText(item, typed)}
}

func TestAbbreviations_FollowExamples(t *testing.T) {
	table, err := os.ReadFile("testdata/abbreviations.tsv")
	if err != nil {
		t.Fatal(err)
	}
	conference := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Units[0].Name = "Vụ Thi đua - Khen thưởng"
	})

	for _, row := range strings.Split(strings.TrimSpace(string(table)), "\n")[1:] {
		cells := strings.Split(strings.TrimSpace(row), "\t")
		entries, where, typed, want := cells[0], cells[1], cells[2], cells[3]
		t.Run(where+"/"+typed, func(t *testing.T) {
			t.Parallel()
			bodies, events := conference, eventsForExample(where, typed)
			if strings.HasPrefix(entries, "FC") || strings.HasPrefix(entries, "mtg") {
				bodies = story.Committee(5)
			}
			s := story.OpenIn(t, lang.English, append(bodies[:len(bodies):len(bodies)], events...))
			explain(s, strings.NewReplacer("=", " | ", "; ", "\n").Replace(entries))
			if strings.Contains(where, "Telex") {
				before, after, _ := strings.Cut(typed, " đv ")
				s.Press(before+" d", "backspace", "đ", "v", " "+after, "enter", "esc")
			} else if events == nil {
				s.Press(typed, "enter", "esc")
			}
			if where != "paragraph, before the close" {
				s.Backend.Record(t, story.MeetingID, s.Clock, meeting.Closed{Draft: true})
				s.Restart(inEnglishAtMeeting)
			}

			before := storytest.RecordText(s)
			if strings.Contains(where, "; she ") { // she leaves the row unticked
				tidyAbbreviations(s)
			} else {
				tidyAbbreviations(s, "ctrl+a")
			}
			if want == typed {
				s.Assert(storytest.RecordText(s) == before, "the record has changed:\n%s", storytest.RecordText(s))
				s.Assert(strings.Contains(before+draftsOf(s), strings.TrimPrefix(typed, "// ")), "the text is missing")
				return
			}
			storytest.WantText(t, linesOfMinutes(s.M()), want)
		})
	}
}

func inEnglishAtMeeting(o *tui.Options) { o.Lang, o.MeetingID = lang.English, story.MeetingID }

func draftsOf(s *story.Story) (all string) {
	for _, draft := range s.Backend.Drafts {
		all += string(draft)
	}
	return all
}

// linesOfMinutes returns the lines of the minutes of m as the editor has them, including confidential ones.
func linesOfMinutes(m *meeting.Meeting) (lines string) {
	for _, section := range paper.MinutesSections(m) {
		for _, e := range section.Entries {
			if len(e.Lines) == 0 {
				e.Lines = e.GeneratedLines
			}
			lines += strings.Join(e.Lines, "\n") + "\n"
		}
	}
	return lines
}

func TestAbbreviations_ExplainedOnceServeNextMeeting(t *testing.T) {
	t.Parallel()
	s := story.Open(t, nil)
	hold := func(line string) {
		s.Restart(story.StartAtHome)
		if s.Press("ctrl+n").App.Controls().Dialog() != nil {
			s.Press("enter") // the meeting follows the last one
		}
		s.Press("BIÊN BẢN HỌP TỔ\n"+line+"\n", "f8", "enter")
		if s.App.Controls().Dialog() != nil { // it asks for the details that the page lacks
			s.Press("esc")
		}
		s.Assert(storytest.LastMeeting(s).Finishing(), "the meeting has not closed")
	}
	wantLine := func(line string) {
		t.Helper()
		storytest.WantText(t, linesOfMinutes(storytest.LastMeeting(s)), line)
	}

	hold("Các đv gửi BC cho TTB trước HN tại UBND.")
	tidy(s).Want("Các [đv] gửi BC")
	s.Press("đơn vị", "enter", "báo cáo", "enter", "Thanh tra Bộ", "enter", "Hội nghị", "f4")
	s.Want("[✓] đv → đơn vị", "[✓] HN → Hội nghị")
	wantLine("Các đv gửi BC")
	s.Press("f4")
	wantLine("Các đơn vị gửi báo cáo cho Thanh tra Bộ trước Hội nghị tại UBND.")

	const typed = "BC của TTB được HN gửi các đv. Đv nào cũng đọc BC."
	hold(typed)
	s.Assert(len(s.MeetingIDs()) == 2, "there is no second meeting")
	tidy(s).Want("[ ] BC → báo cáo", "[ ] đv → đơn vị", "Ctrl+A", "F4 Giữ nguyên")
	s.Press("ctrl+a").Want("F4 Nhận")
	s.Press("f4")
	wantLine("Báo cáo của Thanh tra Bộ được Hội nghị gửi các đơn vị. Đơn vị nào cũng đọc báo cáo.")
	s.Press("ctrl+z")
	wantLine(typed)
	s.Assert(strings.Count(savedAbbreviations(s), "|") == 4, "the list is %q", savedAbbreviations(s))
}

func TestAbbreviations_WordWithOwnStopStartsUnticked(t *testing.T) {
	t.Parallel()
	s := closedWith(t, "Đoàn đến TP. Huế thăm các đv. Mỗi đv cử một người.")
	tidy(s).Press("Thành phố", "enter", "đơn vị", "f4").Want("[ ] TP → Thành phố", "[✓] đv → đơn vị")
	s.Press("f4")
	storytest.WantText(t, linesOfMinutes(s.M()), "Đoàn đến TP. Huế thăm các đơn vị. Mỗi đơn vị cử một người.")
}

func TestAbbreviations_F4AloneChangesNothing(t *testing.T) {
	t.Parallel()
	s := closedWith(t, "Các đv gửi BC.")
	s.WantNoEvents(func() {
		tidy(s).WantText(text.AbbreviationsAsk)
		s.Press("f4")
	})
	s.Assert(s.App.Controls().Dialog() == nil && savedAbbreviations(s) == "", "the form has not simply closed")

	s = stepTo(closedWith(t, "các đv gửi BC"), "Soát chữ hoa").Press("f4", "f4")
	s.WantText(text.AbbreviationsAsk)
	s.Press("f4").WantMinutes("Các đv gửi BC.")
	s.Assert(s.App.Controls().Dialog() == nil && !strings.Contains(s.Footer(), "Soát"), "the step is still due")
}

func TestAbbreviations_AnswerSurvivesKillAndCanBeWithdrawn(t *testing.T) {
	t.Parallel()
	s := tidy(closedWith(t, "Các đv gửi BC.")).Press("đơn vị")
	s.Restart()
	s.Press("f4").Want("[✓] đv → đơn vị")
	s.Press("esc", "ctrl+u", "f4")
	s.Assert(savedAbbreviations(s) == "", "the list is %q", savedAbbreviations(s))

	tidy(s).Press("đơn vị", "f4").Restart()
	s.Press("f4").WantNot("BC → đơn vị")
	s.Assert(savedAbbreviations(s) == "đv | đơn vị", "the list is %q", savedAbbreviations(s))
}

func TestAbbreviations_OpenFormStaysOutOfRoomView(t *testing.T) {
	t.Parallel()
	s := tidy(closedWith(t, "Các ZQX gửi bài."))
	s.WantText(text.AbbreviationsAsk)
	storytest.PressWatched(s, "f9")
}

func TestAbbreviations_MakeStepDueOnlyOnceExplained(t *testing.T) {
	t.Parallel()
	s, step := closedWith(t, "Các đv nhất trí."), text.TidyNamesDue[lang.Vietnamese]
	for range 6 {
		s.WantNot(step)
		s.Press("f4").Skip()
	}

	s = closedWith(t, "Các đv nhất trí.")
	stepTo(explain(s, "đv | đơn vị"), step).Press("f4", "ctrl+a", "f4").WantMinutes("Các đơn vị nhất trí.")
}

func TestAbbreviations_FormOmitsListedNamesAndEnglishMinutes(t *testing.T) {
	t.Parallel()
	s := tidy(openDraft(awardsConference(t, lang.Vietnamese).Write(1, "Cần hỏi Vụ PLQT.")).Story)
	s.Want(text.TidyNames[lang.English])
	tidy(openDraft(awardsConference(t, lang.English).Write(1, "Ask the FC about it.")).Story).
		Want(text.TidyNothing[lang.English])
}

func TestAbbreviations_RefusedEntrySaysWhy(t *testing.T) {
	t.Parallel()
	s := tidy(closedWith(t, "Mời BV dự.")).Press("BV Mây", "f4")
	s.WantText(text.AbbreviationInFullForm, "BV")
	explain(s.Press("esc", "esc"), "đv\tđơn vị\n12\tmười hai").WantText(text.AbbreviationNoLetter, "12")
	s.Assert(savedAbbreviations(s) == "", "the list is %q", savedAbbreviations(s))
}

func TestAbbreviations_ListTakesPastesAndCanBeEmptied(t *testing.T) {
	t.Parallel()
	s := explain(story.Open(t, story.Begun(5, 5)), "đv\tđơn vị\r\n")
	s.Restart()
	explain(s, ";DO NOT DELETE THIS LINE*** version=1 ***\r\nBC:báo cáo")
	s.Assert(savedAbbreviations(s) == "BC | báo cáo\nđv | đơn vị", "the list is %q", savedAbbreviations(s))

	s.Choose(text.AbbreviationsName).Press("esc")
	s.Assert(s.App.Controls().Dialog() == nil, "the unchanged list needs a second Esc")
	s.Choose(text.AbbreviationsName).Press("ctrl+a", "delete", "f4")
	s.Assert(savedAbbreviations(s) == "", "the list is %q", savedAbbreviations(s))
}

func TestAbbreviations_SameListIsSavedAfterFailure(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5))
	s.Backend.SettingErr = os.ErrPermission
	explain(s, "đv | đơn vị").WantNot(text.AbbreviationsSaved[lang.Vietnamese])

	s.Backend.SettingErr = nil
	explain(s, "đv|đơn vị").WantText(text.AbbreviationsSaved)
	s.Assert(savedAbbreviations(s) == "đv | đơn vị", "the list is %q", savedAbbreviations(s))
}

// withSecretAbbreviations returns a closed conference with abbreviations in a public item, a private note and
// a confidential item. The last two have the marker of secrets, and so does the list.
func withSecretAbbreviations(t *testing.T) *story.Story {
	t.Helper()
	s := story.Open(t, story.Begun(5, 5)).Press("Các đv gửi BC.\n// hỏi ZQXA zqx\n", "esc")
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.ItemBegun{Item: story.ItemID(2)}, storytest.SecondItemHidden,
		storytest.TypedText(story.ItemID(2), "Xét zqx đv ZQXB và ZQXC."),
		meeting.ActionGiven{ID: "d", Text: "Báo ZQXD."},
		meeting.ItemBegun{Item: story.ItemID(3)}, meeting.Closed{Draft: true})
	s.Restart()
	return explain(s, "ZQXC | zqx kín")
}

func TestAbbreviations_FormAndExportsHaveNoSecret(t *testing.T) {
	t.Parallel()
	s := tidy(withSecretAbbreviations(t))
	form := dialog.FormIn(s.App.Controls().Dialog())
	fields := storytest.VisibleFields(s, form)
	s.Assert(len(fields) == 2 && !storytest.HasMarker(fmt.Sprint(fields)), "the form asks about %v", fields)

	s.Press("đơn vị", "f4", "ctrl+a", "f4")
	storytest.WantText(t, linesOfMinutes(s.M()), "Các đơn vị gửi BC.", "Xét zqx đơn vị ZQXB và zqx kín.")
	var exported strings.Builder
	if err := export.JSON(&exported, s.M()); err != nil {
		t.Fatal(err)
	}
	public := exported.String() + textOf(s.M(), "minutes", "conclusions", "follow-ups")
	s.Assert(!storytest.HasMarker(public), "the exports have a secret:\n%s", public)
}

func TestAbbreviations_MirroredShowsOnlyTheirNumberFirst(t *testing.T) {
	t.Parallel()
	s := withSecretAbbreviations(t)
	s.UseOneScreen()
	s.Choose(text.AbbreviationsName)
	storytest.PressWatched(s, "up up f4")
	s.WantNoEvents(func() {
		tidy(s).WantText(text.AbbreviationsUnexplained, 2)
		s.WantNot("đv")
		s.Press("f4").WantText(text.AbbreviationsWithheld)
	})

	storytest.PressWatched(tidy(s), "down enter")
	s.Press("đơn vị")
	s.WantNoEvents(func() { storytest.PressWatched(s, "f4 f4") }) // she has not seen the places
	storytest.PressWatched(tidy(s), "f4 right ctrl+a f4")
	storytest.WantText(t, linesOfMinutes(s.M()), "Các đơn vị gửi BC.", "Xét zqx đv ZQXB và ZQXC.")
}

func TestAbbreviations_NameNobody(t *testing.T) {
	t.Parallel()
	nominate := func(s *story.Story) string {
		return storytest.RecordText(s.Show(ui.NominationsScreen).Press("+", "enter", "QQ", "enter", "ctrl+y"))
	}
	plain, taught := story.Open(t, storytest.OpenNominations(1)), story.Open(t, storytest.OpenNominations(1))
	taught.Backend.Settings[abbreviation.Setting] = []byte("QQ | " + taught.M().Units[3].Name)
	plain.Restart()
	taught.Restart()
	taught.Assert(nominate(taught) == nominate(plain), "the list has changed a nomination")
}

func TestHelp_FindsAbbreviations(t *testing.T) {
	t.Parallel()
	for l, query := range (lang.Text{"viết tắt", "abbreviation"}) {
		s := story.OpenIn(t, lang.Lang(l), story.Begun(5, 5)).Press("f1", query)
		s.Want(lang.Text{"Viết đầy đủ chữ viết tắt", "Write out your abbreviations"}[l])
	}
}

func TestTidy_LeavesCursorOnEmptyLine(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"các đv ra về", "Các đv ra về.", "- Các đv ra về."} {
		s := explain(story.Open(t, story.Begun(5, 5)), "đv | đơn vị").Press(line, "enter", "f8", "enter")
		if strings.Contains(tidy(s).Screen(), "Trước: ") {
			s.Press("f4")
		}
		s.Press("ctrl+a", "f4", "Hết giờ.", "esc")
		storytest.WantText(t, linesOfMinutes(s.M()), "Các đơn vị ra về.\n", "Hết giờ.")
	}
}
