package boxes_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// headRows returns the rows of a table in testdata/heads.
func headRows(t *testing.T, file string) (rows []guessRow) {
	t.Helper()
	lines := slices.Collect(strings.Lines(string(fixture.Read(t, "testdata/heads/"+file))))
	lines = slices.DeleteFunc(lines, func(line string) bool { return strings.HasPrefix(line, "#") })

	columns := strings.Fields(lines[0])
	for _, line := range lines[1:] {
		row := guessRow{}
		for i, cell := range strings.Split(strings.TrimRight(line, "\r\n"), "\t") {
			row[columns[i]] = strings.ReplaceAll(cell, "⏎", "\n")
		}
		rows = append(rows, row)
	}
	return rows
}

// englishOfHead holds the variant of English for each language of those tables.
var englishOfHead = map[string]meeting.Language{"gb": meeting.Britain, "us": meeting.America}

// previewHead pastes an agenda with the given head for a new meeting. language is vi, gb or us, and
// kind finds the meeting type.
func previewHead(t *testing.T, language, kind, head string) *story.Story {
	t.Helper()
	l, items := lang.English, "\n1. Roof\n2. Gate\n3. Shed"
	if language == "vi" {
		l, items = lang.Vietnamese, "\n1. Mái nhà\n2. Cổng\n3. Nhà kho"
	}
	s := story.OpenIn(t, l, nil, func(o *tui.Options) { o.English = englishOfHead[language] })
	s.Press("+", kind, "enter").Paste(head + items)
	return s
}

// detailsForm accepts the preview, and returns the form that follows.
func detailsForm(s *story.Story) *dialog.Form {
	s.T.Helper()
	for range 5 {
		if form := dialog.FormIn(s.Press("f4").App.Controls().Dialog()); form != nil {
			return form
		}
	}
	s.T.Fatalf("no form follows:\n%s", s.Screen())
	return nil
}

// focusedText returns the text of the focused field of the open form.
func focusedText(s *story.Story) string {
	form := dialog.FormIn(s.App.Controls().Dialog())
	at, _ := form.Focused()
	return strings.Split(form.AllText(), "\n")[at]
}

// detailsWithinOneKey returns the details that head gives in the forms, before and after one Right in each field.
func detailsWithinOneKey(t *testing.T, language, head string) (filled, taken map[string]string) {
	t.Helper()
	s := previewHead(t, language, map[bool]string{true: "giao ban", false: "board"}[language == "vi"], head)
	form := detailsForm(s)
	locale := meeting.Locale{Language: englishOfHead[language]}
	today := story.StartTime.Format(time.DateOnly) // only a proposal

	filled, taken = map[string]string{}, map[string]string{}
	note := func(details map[string]string, id text.FieldID) {
		value := focusedText(s)
		start := ui.FindStart(locale, value, story.StartTime)
		switch {
		case id == text.StartField && start.Date != today:
			details["month-day"], details["time"] = start.Date[min(len(start.Date), len("2027-")):], start.Time
		case id == text.OrganisationField:
			details["organisation"] = value
		case id == text.PlaceField:
			details["place"] = value
		case id == text.OfficerField:
			details["chair"] = value
		}
	}
	for _, field := range storytest.VisibleFields(s, form) {
		note(filled, field.ID)
		if field.Choice.Options == nil {
			s.Press("right")
		}
		note(taken, field.ID)
		s.Press("tab")
	}

	form.Fill(text.StartField, "14:00 2027-01-30")
	reopen(s.Press("f4"), locale.Lang())
	for column, label := range map[string]lang.Text{"chair": text.PrepareChair, "secretary": text.PrepareSecretary} {
		storytest.OpenChecklistRow(s, lang.Same(label[locale.Lang()]))
		filled[column] = cmp.Or(filled[column], focusedText(s))
		taken[column] = cmp.Or(taken[column], focusedText(s.Press("right")))
		for s.App.Controls().Dialog() != nil {
			s.Press("esc")
		}
	}
	return filled, taken
}

// reopen restarts the program on the only meeting.
func reopen(s *story.Story, l lang.Lang) {
	s.Restart(func(o *tui.Options) { o.Lang, o.MeetingID = l, s.MeetingIDs()[0] })
}

// isRightDetail reports whether got is one of the values in the cell want of the given column.
func isRightDetail(column, got, want string) bool {
	return want != "" && slices.ContainsFunc(strings.Split(strings.ToLower(want), "|"), func(right string) bool {
		mayHaveMore := column == "place" || column == "chair" || column == "secretary"
		return strings.ToLower(got) == right || (mayHaveMore && strings.Contains(strings.ToLower(got), right))
	})
}

func TestHeads_FillNothingFalseAndOfferTheRest(t *testing.T) {
	t.Parallel()
	for _, file := range []string{"public.tsv", "vietnamese.tsv"} {
		for _, row := range seeded.Sample(headRows(t, file)) {
			t.Run(file+"/"+row["shape"], func(t *testing.T) {
				t.Parallel()
				filled, taken := detailsWithinOneKey(t, row["language"], row["head"])

				for _, column := range []string{"organisation", "month-day", "time", "place", "chair", "secretary"} {
					want, isMiss := row[column], slices.Contains(strings.Fields(row["miss"]), column)
					isRight := isRightDetail(column, taken[column], want) || want+taken[column] == ""
					if filled[column] != "" && !isRightDetail(column, filled[column], want) {
						t.Errorf("the %s is filled with %q, want %q", column, filled[column], want)
					}
					if isRight == isMiss {
						t.Errorf("Right gives the %s %q for %q; is a miss: %t", column, taken[column], want, isMiss)
					}
				}
			})
		}
	}
}

const allotmentHead = "Marsh End Allotment Society\nAnnual General Meeting\n" +
	"Sunday 3 January 2027 at 3pm, The Scout Hut\nChair: Ada Reed\nSecretary: Ben Holt"

// officerNames returns the names of the officers of the last meeting who have the given role.
func officerNames(s *story.Story, role meeting.Role) string {
	return ui.JoinNames(storytest.LastMeeting(s).With(role), func(o meeting.Officer) string { return o.Person.Name })
}

func TestHead_GivesEveryDetailWithoutTyping(t *testing.T) {
	t.Parallel()
	s := previewHead(t, "gb", "annual", allotmentHead)
	s.Want("Meeting details: Marsh End Allotment Society", "Meeting details: Secretary: Ben Holt")
	s.WantNot("Left out")

	detailsForm(s)
	s.WantRow("Organisation", "→ Marsh End Allotment Society")
	s.WantRow("Place", "→ The Scout Hut")
	s.Want("Press → to take “Marsh End Allotment Society”.")
	s.Press("right")
	storytest.FocusField(s, text.NewPlace[lang.English])
	s.Press("right", "f4", "f4").Paste("Ada Reed\nBenjamin Lake\nBen Holt")
	s.Press("f4", "3", "f4", "f4").Want("→ Ben Holt")
	s.Press("right", "f4")

	info := storytest.LastMeeting(s).Info
	got := []string{
		info.KnownOrganisation(), text.FormatDateTime(info.Locale, info.Start), info.Place,
		officerNames(s, meeting.Chair), officerNames(s, meeting.Secretary),
	}
	want := []string{"Marsh End Allotment Society", "3 Jan 2027, 15:00", "The Scout Hut", "Ada Reed", "Ben Holt"}
	s.Assert(slices.Equal(got, want), "the details are %q", got)
}

func TestHead_EnterAndF4TakeNoGuess(t *testing.T) {
	t.Parallel()
	for _, key := range []string{"enter", "f4"} {
		s := previewHead(t, "gb", "annual", allotmentHead)
		for form := detailsForm(s); dialog.FormIn(s.App.Controls().Dialog()) == form; {
			s.Press(key)
			s.Assert(!form.Failed(), "the form is refused")
		}
		storytest.OpenChecklistRow(s, text.PrepareSecretary).Press(key, key, key)

		m := storytest.LastMeeting(s)
		s.Assert(m.Info.LacksOrganisation() && m.Info.Place == "", "%s gives %+v", key, m.Info)
		s.Assert(officerNames(s, meeting.Secretary) == "", "%s names a secretary", key)
	}
}

func TestChecklist_WaitsForOrganisation(t *testing.T) {
	t.Parallel()
	s := previewHead(t, "gb", "board", "Kite Club\nBoard meeting\n5 May 2027, 7 pm\nVenue: Elm Hall")
	detailsForm(s)
	reopen(s.Press("f4"), lang.English)

	label := text.PrepareWhen[lang.English]
	s.Find("checklist")
	s.WantRow(label, "○", text.MissingOrganisation[lang.English])
	storytest.OpenChecklistRow(s, text.PrepareWhen).Press("right", "f4").WantRow(label, "✓")
	s.Assert(storytest.LastMeeting(s).Info.Organisation == "Kite Club", "the organisation was not taken")
}

func TestGuess_RightStepsThroughGuessesOnly(t *testing.T) {
	t.Parallel()
	head := "Ash County Council\nCome to a meeting of Elm Town Trust.\nVenue: Elm Hall\nOak Room"
	s := previewHead(t, "gb", "board", head)
	detailsForm(s)
	for _, step := range []struct{ keys, want string }{
		{"right", "Elm Town Trust"},
		{"right", "Ash County Council"},
		{"right", "Elm Town Trust"},
		{"left right right", "Elm Town Trust"},    // the secretary is editing it
		{"tab shift+tab right", "Elm Town Trust"}, // she has accepted it
		{"ctrl+a Kite ctrl+a right", "Kite"},
		{"ctrl+a delete right", "Elm Town Trust"},
		{"ctrl+z", ""},
		{"right , space Inc.", "Elm Town Trust, Inc."},
	} {
		got := focusedText(s.Press(strings.Fields(step.keys)...))
		s.Assert(got == step.want, "%s gives %q, want %q", step.keys, got, step.want)
		if step.keys == "right" {
			s.Want("Press → again for")
			s.WantNot(text.FormSelected[lang.English])
		}
	}

	storytest.FocusField(s, text.NewPlace[lang.English])
	s.Assert(focusedText(s.Press("right")) == "Elm Hall", "the place that was read has changed")
}

func TestGuess_CompletesNameOfCouncil(t *testing.T) {
	t.Parallel()
	const council = "Hội đồng Thi đua - Khen thưởng"
	s := previewHead(t, "vi", "hoi dong thi dua", "Trường Mầm non Mây Trắng\nCHƯƠNG TRÌNH\nHọp xét thi đua")
	detailsForm(s)

	storytest.FocusField(s, text.NewOrganisation[lang.Vietnamese])
	s.Assert(focusedText(s) == council, "the organisation is %q", focusedText(s))
	info := storytest.LastMeeting(s.Press("right", "f4")).Info
	isRight := info.Organisation == council+" Trường Mầm non Mây Trắng" && info.TypeOfCouncil() == meeting.AwardsCouncil
	s.Assert(isRight, "the details are %+v", info)
}

// askForSecretary creates a Vietnamese meeting with the given line in its head and with members, and
// opens the checklist's row for the secretary.
func askForSecretary(t *testing.T, line string, members ...string) *story.Story {
	t.Helper()
	s := previewHead(t, "vi", "giao ban", "Họp giao ban tháng\nĐịa điểm: Văn phòng\n"+line)
	detailsForm(s)
	s.Press("Trường Mây", "f4", "f4").Paste(strings.Join(members, "\n"))
	return storytest.OpenChecklistRow(s.Press("f4"), text.PrepareSecretary)
}

func TestGuess_MemberKeepsFullName(t *testing.T) {
	t.Parallel()
	s := askForSecretary(t, "Thư ký: Cô Na", "Vũ Thị Ổi", "Nguyễn Thị Na, Giáo viên").Press("right", "f4")

	got := storytest.LastMeeting(s).With(meeting.Secretary)
	want := meeting.Person{Name: "Nguyễn Thị Na", Office: "Giáo viên"}
	s.Assert(len(got) == 1 && got[0].Person == want, "the secretaries are %v", got)
}

func TestGuess_ListedSecretaryStays(t *testing.T) {
	t.Parallel()
	s := askForSecretary(t, "Thư ký: Cô Ổi", "Vũ Thị Ổi", "Nguyễn Thị Na, Thư ký").Press("right", "f4")
	s.Assert(officerNames(s, meeting.Secretary) == "Nguyễn Thị Na", "the listed secretary was replaced")
}

func TestGuess_TwoSecretariesAreTwoPeople(t *testing.T) {
	t.Parallel()
	s := askForSecretary(t, "Thư ký: Đ/c Bùi Thu Cam và đ/c Lý Văn Bưởi", "Bùi Thu Cam", "Lý Văn Bưởi")
	s.Press("right", "f4")
	storytest.OpenChecklistRow(s, text.PrepareSecretary).Press("esc").Sign("+").Press("right", "f4")

	got := storytest.LastMeeting(s).With(meeting.Secretary)
	isRight := len(got) == 2 && got[0].Person.Name == "Bùi Thu Cam" && got[1].Person.Name == "Lý Văn Bưởi"
	s.Assert(isRight, "the secretaries are %v", got)
}

func TestGuess_RankStaysInNameAsIfTyped(t *testing.T) {
	t.Parallel()
	for _, keys := range []string{"right", "f6 ninh enter"} {
		s := askForSecretary(t, "Chủ trì: Đại tá Khúc Văn Đàn\nThư ký: Thiếu tá Ninh Thị Sen",
			"Vũ Thị Ổi", "Lê Văn Mít")
		s.Press(strings.Fields(keys)...).Press("f4")

		got := storytest.LastMeeting(s).With(meeting.Secretary)
		want := meeting.Person{Name: "Thiếu tá Ninh Thị Sen"}
		s.Assert(len(got) == 1 && got[0].Person == want, "%s gives %v", keys, got)
		s.Assert(officerNames(s, meeting.Chair) == "Đại tá Khúc Văn Đàn", "the chair's rank and name are no name")
		for _, p := range who.LackingHonorific(storytest.LastMeeting(s)) {
			s.Assert(!strings.Contains(p.Name, " tá "), "%s is asked for an honorific", p.Name)
		}
	}
}

func TestGuess_ComesFromStoredHead(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.WithSetup(story.Created(3), func(s *meeting.Setup) { s.Officers = nil }))
	storytest.LoadDrafts(s, "drafts-of-a-head.json")
	s.Restart()
	storytest.OpenChecklistRow(s, text.PrepareSecretary).Want("→ Ben Holt")
}

func TestMemberList_PointsOutRowWithoutName(t *testing.T) {
	t.Parallel()
	s := previewHead(t, "gb", "board", "Board meeting")
	detailsForm(s)
	s.Press("Kite Club", "f4", "f4")
	s.Paste("Member ID\tEmail\tName\n101\tada@example.org\tAda Reed\n102\tben@example.org\t\n" +
		"103\tcy@example.org\tCy Marsh")
	s.Press("f4").Want("Row 3", "name is missing")
}

func TestHead_GivesSchoolYearBelowTitle(t *testing.T) {
	t.Parallel()
	s := previewHead(t, "vi", "hoi dong thi dua", "Họp Hội đồng thi đua\nNăm học 2020-2021\n8h00 ngày 28/5/2021")
	detailsForm(s)

	info := storytest.LastMeeting(s.Press("f4")).Info
	s.Assert(info.YearName(info.Year) == "học 2020-2021", "the details are %+v", info)
}

func TestGuess_SpellsCapitalsAsItemsDoOrSaysThatTheyPrint(t *testing.T) {
	t.Parallel()
	const head, spelt = "KHỐI THI ĐUA TỈNH GIÓ\nCHƯƠNG TRÌNH\nHội nghị tổng kết", "Khối thi đua tỉnh Gió"
	warning := text.CapitalsPrint.In(lang.Vietnamese, "KHỐI THI ĐUA TỈNH GIÓ")

	s := previewHead(t, "vi", "tong ket cum", head)
	detailsForm(s)
	s.WantNot("chữ hoa")
	s.Press("right").WantWrapped(warning)
	s.Press("enter", "enter").WantWrapped(warning) // until she saves the form

	s = previewHead(t, "vi", "tong ket cum", head)
	s.Paste("4. Báo cáo của " + spelt)
	detailsForm(s)
	s.Assert(focusedText(s.Press("right")) == spelt, "the organisation is %q", focusedText(s))
	s.WantNot("chữ hoa")
}

func TestGuess_OffersParentBodyAboveOrganisation(t *testing.T) {
	t.Parallel()
	s := previewHead(t, "vi", "tong ket cum", "BỘ MÂY\nCỤM THI ĐUA SỐ 1\nCHƯƠNG TRÌNH\nHội nghị tổng kết")
	detailsForm(s)

	storytest.FocusField(s.Press("right"), text.NewSuperior[lang.Vietnamese])
	s.Assert(focusedText(s) == "", "the parent body is filled with %q", focusedText(s))
	info := storytest.LastMeeting(s.Press("right", "f4")).Info
	s.Assert(info.Organisation == "Cụm thi đua số 1" && info.Superior == "BỘ MÂY", "the details are %+v", info)
}

func TestGuess_CouncilKeepsBothNamesOfLetterhead(t *testing.T) {
	t.Parallel()
	s := previewHead(t, "vi", "hoi dong thi dua", "UBND XÃ GIÓ\nTRƯỜNG MẦM NON MÂY\nCHƯƠNG TRÌNH\nHọp bình xét")
	detailsForm(s)

	storytest.FocusField(s.Press("right"), text.NewSuperior[lang.Vietnamese])
	info := storytest.LastMeeting(s.Press("right", "f4")).Info
	s.Assert(strings.HasSuffix(info.Organisation, "Khen thưởng TRƯỜNG MẦM NON MÂY") && info.Superior == "UBND XÃ GIÓ",
		"the details are %+v", info)
}

func TestGuess_OffersParentBodyThatNameIncludes(t *testing.T) {
	t.Parallel()
	for _, head := range []string{"BỘ MÂY\nCỤM THI ĐUA SỐ 1", "BỘ MÂY", "CHÍNH PHỦ\nBỘ MÂY"} {
		s := previewHead(t, "vi", "tong ket cum", head+"\nCHƯƠNG TRÌNH\nHội nghị tổng kết")
		detailsForm(s)

		s.Type("Cụm thi đua số 1 Bộ Mây")
		storytest.FocusField(s, text.NewSuperior[lang.Vietnamese])
		s.Assert(focusedText(s.Press("right")) == "BỘ MÂY", "below %q, the parent body is %q", head, focusedText(s))
	}
}

func TestGuess_OffersListedOfficerFirst(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		role    lang.Text
		offices []string // the last is to be offered
	}{
		{text.PrepareChair, []string{"Past President", "Honorary President", "Vice President", "President"}},
		{text.PrepareChair, []string{"President-elect", "Chair of Finance", "Vice-Chair"}},
		{text.PrepareChair, []string{"Chủ tịch danh dự", "Phó Chủ tịch", "Chủ tịch Hội đồng"}},
		{text.PrepareSecretary, []string{"Membership Secretary", "Secretary/Treasurer"}},
		{text.PrepareSecretary, []string{"Ủy viên", "Thư ký Hội đồng"}},
	} {
		s := story.OpenIn(t, lang.English, story.WithSetup(story.Created(len(c.offices)), func(s *meeting.Setup) {
			s.Officers, s.Info.Settings.Persons = nil, true
			for i, office := range c.offices {
				s.Units[i].Name = "Ada " + []string{"Reed", "Holt", "Marsh", "Frost"}[i]
				s.Units[i].Representative = meeting.Person{Office: office}
			}
		}))
		storytest.OpenChecklistRow(s, c.role)
		s.Assert(focusedText(s) == "", "the name is filled in")
		s.Assert(focusedText(s.Press("right")) == s.M().Units[len(c.offices)-1].Name, "%q is misread", c.offices)
	}
}

func TestStart_TakesTomorrowOnlyFromItsField(t *testing.T) {
	t.Parallel()
	s := previewHead(t, "gb", "board", "Board meeting\nDate: tomorrow\nTime: 6pm")
	detailsForm(s)
	storytest.FocusField(s.Press("Kite Club"), text.NewStart[lang.English])
	s.Assert(strings.HasPrefix(focusedText(s), "18 Dec 2020"), "the agenda gives %q", focusedText(s))

	s.Press("ctrl+a", "tomorrow 7.30pm").Want("Saturday, 19 December 2020")
	info := storytest.LastMeeting(s.Press("f4")).Info
	s.Assert(text.FormatDateTime(info.Locale, info.Start) == "19 Dec 2020, 19:30", "it starts at %s", info.Start)
}
