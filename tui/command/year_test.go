package command

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"thuky/data"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// yearEndItems is an agenda that names no year, so any year in its documents comes from the program.
const yearEndItems = "\n1. Khai mạc\n2. Bình xét, đề nghị tặng Cờ thi đua (01 đơn vị)\n" +
	"3. Ký kết giao ước thi đua\n4. Bế mạc"

// programmeOn returns a programme with the given title and day.
func programmeOn(title string, day time.Time) string {
	return title + "\nThời gian: 14h00 ngày " + day.Format("02/01/2006") + yearEndItems
}

// programmeFile saves a programme, and returns its path.
func programmeFile(t *testing.T, programme string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "programme.txt")
	fixture.Write(t, path, []byte(programme))
	return path
}

// createdByCommand runs the new command on the database db, and returns the meeting that it creates.
func createdByCommand(t *testing.T, db string, flags ...string) *meeting.Meeting {
	t.Helper()
	out, _ := runThuky(t, append([]string{"--db", db, "--lang", "vi", "new", "--yes"}, flags...)...)
	store, err := data.Open(db)
	fixture.Must(t, err)
	defer func() { fixture.Must(t, store.Close()) }()

	words := strings.Fields(out)
	m, err := data.Fold(store, words[len(words)-1])
	fixture.Must(t, err)
	return m
}

// createdByCommandAt is like createdByCommand, with the clock at now. The database has the closed
// conference of 2020.
func createdByCommandAt(t *testing.T, now time.Time, flags ...string) (m *meeting.Meeting) {
	t.Helper()
	db := filepath.Join(t.TempDir(), "a.db")
	store, err := data.Open(db)
	fixture.Must(t, err)
	events, err := meeting.Begin(closedConferenceOf2020(), story.StartTime, meeting.SecretarySeat)
	fixture.Must(t, err)
	fixture.Must(t, store.Put(story.MeetingID, events, false))
	fixture.Must(t, store.Close())

	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(now)) // sets the bubble's clock
		m = createdByCommand(t, db, flags...)
	})
	return m
}

func closedConferenceOf2020() []meeting.Body {
	return append(story.WithSetup(story.Begun(3, 3), func(s *meeting.Setup) {
		s.Info.Pledge = "Thực hiện tốt giao ước thi đua năm 2021."
	}), meeting.Closed{Draft: true})
}

// createdByForm returns the conference that the start screen creates from programme at the time now.
func createdByForm(t *testing.T, now time.Time, programme string) *meeting.Meeting {
	t.Helper()
	s := story.Open(t, nil)
	s.Advance(now.Sub(s.Now()))
	s.Press("+", "enter").Paste(programme)
	return savedFromDetails(acceptProgramme(s).Press("Cụm Mây"))
}

// nextMeetingDetails opens the form for the meeting after the conference of 2020, at the time now.
func nextMeetingDetails(t *testing.T, now time.Time, programme string) *story.Story {
	t.Helper()
	s := story.Open(t, closedConferenceOf2020())
	s.Advance(now.Sub(s.Now()))
	s.Find(text.AfterName.Label[lang.Vietnamese])
	s.Paste(programme)
	return acceptProgramme(s)
}

// acceptProgramme accepts the preview of a programme, and checks that the form then shows the year.
func acceptProgramme(s *story.Story) *story.Story {
	s.T.Helper()
	if strings.Contains(s.Footer(), "Xác nhận chỉ tiêu") {
		s.Press("f4")
	}
	s.Press("f4").WantText(text.NewYear)
	return s
}

// savedFromDetails saves the form for a new meeting, and returns that meeting.
func savedFromDetails(s *story.Story) *meeting.Meeting {
	s.T.Helper()
	before := s.MeetingIDs()
	s.Press("f4")
	added := slices.DeleteFunc(s.MeetingIDs(), func(id string) bool { return slices.Contains(before, id) })
	s.Assert(len(added) == 1, "no meeting was created")
	return s.Backend.Replay(s.T, added[0])
}

// createdByEachRoute returns the meeting that each route creates from programme at the time now.
func createdByEachRoute(t *testing.T, now time.Time, programme string) map[string]*meeting.Meeting {
	t.Helper()
	file := programmeFile(t, programme)
	const seats = "--seats=Cờ thi đua Ngành=1" // the last conference had more
	return map[string]*meeting.Meeting{
		"form":         createdByForm(t, now, programme),
		"next meeting": savedFromDetails(nextMeetingDetails(t, now, programme)),
		"new":          createdByCommandAt(t, now, "--agenda", file),
		"new --after":  createdByCommandAt(t, now, "--agenda", file, "--after", story.MeetingID, seats),
	}
}

// holdYearEnd takes the agenda of the planned conference m, with its award and its pledge.
func holdYearEnd(m *meeting.Meeting) *meeting.Meeting {
	for _, unit := range []string{"Vụ Mây", "Vụ Gió", "Vụ Mưa"} {
		storytest.TryToRecord(m, meeting.UnitAdded{ID: data.Backend{}.NewID(), Name: unit})
	}
	if m.Info.Pledge == "" {
		info := m.Info
		info.Pledge = "Hoàn thành tốt nhiệm vụ."
		storytest.TryToRecord(m, meeting.InfoChanged{Info: info})
	}

	teller := meeting.Officer{ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Hồ Văn Đếm"}}
	storytest.TryToRecord(m, meeting.OfficerAdded{Officer: teller})
	storytest.EventsToTakeAgenda(m)
	for _, u := range m.Units {
		storytest.TryToRecord(m, meeting.PledgeSigned{Units: []meeting.ID{u.ID}})
	}
	return m
}

var (
	// printedYear matches a year in lower-case text, with the three words before it.
	printedYear = regexp.MustCompile(`((?:\S+ ){0,3})năm ((?:học \d{4}-)?\d{4})`)
	// beforeComingYear and beforeYearOfDate match those words.
	beforeComingYear = regexp.MustCompile(`(?:ước thi đua|phương hướng|nhiệm vụ|cụm|cụm phó) $`)
	beforeYearOfDate = regexp.MustCompile(`tháng \S+ $`)
)

// wantYearsInDocuments checks every year in every document of m, apart from dates. The pledge, the
// plans and the new heads must be for the coming year, and all else for the reviewed one.
func wantYearsInDocuments(t *testing.T, m *meeting.Meeting, reviewed, coming string) {
	t.Helper()
	checked := map[string]bool{}
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(m) {
			printed := storytest.Normalise(storytest.PlainText(d))
			for _, action := range m.Carried() { // its origin is the title of an earlier meeting
				printed = strings.ReplaceAll(printed, action.Origin, "")
			}

			for _, match := range printedYear.FindAllStringSubmatch(strings.ToLower(printed), -1) {
				want := reviewed
				if beforeYearOfDate.MatchString(match[1]) {
					continue
				}
				if beforeComingYear.MatchString(match[1]) {
					want = coming
				}

				checked[kind.Name] = true
				if match[2] != want {
					t.Errorf("the %s has %q, want %s", kind.Name, match[0], want)
				}
			}
		}
	}

	if !checked["minutes"] || !checked["pledge"] || !checked["proposal"] {
		t.Errorf("only these documents name a year: %v\n%s", checked, storytest.PlainText(paper.Minutes(m)))
	}
}

func TestYear_FollowsTitleInEveryMonthByEveryRoute(t *testing.T) {
	t.Parallel()
	const title = "Hội nghị tổng kết công tác thi đua, khen thưởng năm %d và ký kết giao ước thi đua năm %d"
	for _, month := range seeded.Sample([]time.Month{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}) {
		now := time.Date(2022, month, 10, 9, 0, 0, 0, meeting.Zone)
		for _, year := range seeded.Sample([]int{2021, 2022}) {
			programme := programmeOn(fmt.Sprintf(title, year, year+1), now.AddDate(0, 0, 5))
			for route, m := range createdByEachRoute(t, now, programme) {
				t.Run(fmt.Sprint(month, year, " by ", route), func(t *testing.T) {
					wantYearsInDocuments(t, holdYearEnd(m), fmt.Sprint(year), fmt.Sprint(year+1))
				})
			}
		}
	}
}

func TestYear_RoutesAgreeOnEveryHead(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	rows := slices.DeleteFunc(programmeHeads(t), func(row map[string]string) bool { return row["year"] == "-" })
	for i, row := range rows {
		now := time.Date(2030, time.Month(1+i%12), 10, 9, 0, 0, 0, meeting.Zone)
		for route, m := range createdByEachRoute(t, now, row["head"]+yearEndItems) {
			if got := m.Info.YearInFigures(m.Info.Year); got != row["year"] {
				t.Errorf("in %s, %s gives %s, want %s, for:\n%s", now.Month(), route, got, row["year"], row["head"])
			}
		}
	}
}

func TestNew_TakesYearFromTitleOrElseDate(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		kind, date, title string
		want              int
	}{
		{"year-end", "", "", 2030},
		{"year-end", "30/4/2031", "", 2030},
		{"year-end", "1/5/2031", "", 2031},
		{"year-end", "15/6/2031", "Hội nghị tổng kết năm 2030", 2030},
		{"hoi-dong", "28/5/2031", "Họp Hội đồng Thi đua - Khen thưởng năm học 2030-2031", 2031},
		{"hoi-dong", "5/4/2031", "Phiên họp Hội đồng Thi đua - Khen thưởng quý I", 2031},
		{"giao-ban-thang", "15/1/2031", "Giao ban tổng kết năm 2030", 2031},
	} {
		now := time.Date(2031, 1, 10, 9, 0, 0, 0, time.UTC)
		info := createdByCommandAt(t, now, "--kind", c.kind, "--date", c.date, "--title", c.title).Info
		isInTitle := c.title != "" || strings.Contains(info.Title, fmt.Sprint("khen thưởng năm ", c.want))
		if info.Year != c.want || !isInTitle {
			t.Errorf("%+v gives %q, for %d", c, info.Title, info.Year)
		}
	}
}

func TestNextMeeting_DateWithoutYearSkipsNoYear(t *testing.T) {
	t.Parallel()
	now := story.StartTime.AddDate(0, 0, 1)
	for typed, want := range map[string]string{"8:00 9/7": "2021-07-09 08:00", "8:00 20/12": "2021-12-20 08:00"} {
		s := nextMeetingDetails(t, now, "Hội nghị sơ kết công tác thi đua"+yearEndItems)
		wantStart(t, savedFromDetails(s.Press(typed)), want)
		wantStart(t, createdByCommandAt(t, now, "--after", story.MeetingID, "--date", typed), want)
	}

	usual := meeting.Yearly.After(story.StartTime).Format(time.DateOnly)
	wantStart(t, createdByCommandAt(t, now, "--after", story.MeetingID, "--date", "8:00"), usual+" 08:00")
}

func TestNextMeeting_KeepsTypedYear(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"2023": "2023", "2021-2022": "2021-2022", "năm học 2021 – 2022": "2021-2022",
	} {
		s := nextMeetingDetails(t, story.StartTime.AddDate(0, 0, 1), "Hội nghị tổng kết"+yearEndItems)
		storytest.FocusField(s, text.NewYear[lang.Vietnamese])
		info := savedFromDetails(s.Press("ctrl+u", typed, "tab", "15/3/2022")).Info
		s.Assert(info.YearInFigures(info.Year) == want, "%q gives %+v", typed, info)
	}
}

func TestSchoolYear_IsNamedInDocumentsAndJSON(t *testing.T) {
	t.Parallel()
	day := time.Date(2031, 5, 28, 0, 0, 0, 0, meeting.Zone)
	programme := programmeOn("Hội nghị tổng kết năm học 2030-2031", day)
	m := createdByForm(t, day.AddDate(0, 0, -7), programme)
	wantYearsInDocuments(t, holdYearEnd(m), "học 2030-2031", "học 2031-2032")

	db, out := filepath.Join(t.TempDir(), "a.db"), t.TempDir()
	createdByCommand(t, db, "--agenda", programmeFile(t, programme))
	runThuky(t, "--db", db, "export", "--format", "json", "--out", out)
	files, _ := filepath.Glob(filepath.Join(out, "*", "[^.]*.json"))
	if len(files) != 1 {
		t.Fatalf("the files are %q", files)
	}
	storytest.WantText(t, string(readFile(t, files[0])), `"year": 2031`, `"schoolYear": true`)
}

func TestSchoolYear_IsNamedOnWall(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(storytest.AtItemOfType(meeting.Pledging, "Ký kết"), func(s *meeting.Setup) {
		s.Info.SchoolYear = true
	})
	s := story.Open(t, append(bodies, meeting.ItemBegun{Item: story.ItemID(2)})).UseSecondScreen()

	picture, _ := s.App.RoomPicture()
	storytest.WantText(t, fmt.Sprint(picture), "ước thi đua năm học 2020-2021")
}

func TestDetails_KeepStoredYearThatDiffersFromTitle(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.WithSetup(story.Created(3), func(s *meeting.Setup) { s.Info.Title = "Tổng kết năm 2019" }))
	storytest.FocusField(s.Choose(text.InfoName), text.NewPlace[lang.Vietnamese])

	info := s.Press("ctrl+u", "Phòng Mây", "f4").M().Info
	s.Assert(info.Year == 2020 && info.Place == "Phòng Mây", "the details are %+v", info)
}

func TestDetails_KeepYearOfConferencePostponedIntoMay(t *testing.T) {
	t.Parallel()
	title := meeting.TemplatesOf(meeting.Vietnam, nil)[0].TitleIn(2020)
	s := story.Open(t, story.WithSetup(story.Created(3), func(s *meeting.Setup) {
		s.Info.Title, s.Info.Start = title, time.Date(2021, 4, 25, 8, 0, 0, 0, meeting.Zone)
	}))
	storytest.FocusField(s.Choose(text.InfoName), text.NewStart[lang.Vietnamese])

	info := s.Press("ctrl+u", "5/5/2021 8:00", "f4").M().Info
	s.Assert(info.Start.Month() == time.May && info.Year == 2020 && info.Title == title, "the details are %+v", info)
}

func TestAgendaImport_ShowsYearBeforeChangingIt(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Created(3)).Show(ui.AgendaScreen)
	s.Paste(programmeOn("Hội nghị tổng kết năm 2021", story.StartTime.AddDate(1, 1, 0)))
	acceptProgramme(s).WantRow(text.NewYear[lang.Vietnamese], "2021")

	s.Assert(s.M().Info.Year == 2020, "the year changed before the form was saved")
	s.Assert(s.Press("f4").M().Info.Year == 2021, "the year did not change")
}
