package procedure_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/tui"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

const askVoters = "How many have a vote?"

// pasteFirstList pastes the lines as the first members of a meeting of the given type, and presses F4.
func pasteFirstList(t *testing.T, l lang.Lang, key string, lines ...string) *story.Story {
	t.Helper()
	s := openListForm(t, l, key)
	s.Paste(strings.Join(lines, "\n"))
	return s.Press("f4")
}

// tableOf returns the list with the given rows, whose cells are separated by bars.
func tableOf(rows ...string) roster.Roster {
	var cells [][]string
	for _, row := range rows {
		cells = append(cells, strings.Split(row, "|"))
	}
	return story.Roster(cells...)
}

// openUnchecked opens an English annual meeting into which r was imported as “new --from” does.
func openUnchecked(t *testing.T, r roster.Roster) *story.Story {
	t.Helper()
	s, last := openListForm(t, lang.English, "annual").Press("esc"), 0
	m := s.M()
	plan := roster.NewPlan(m, r, func() string {
		last++
		return fmt.Sprint("imported", last)
	})
	s.Backend.Record(t, story.MeetingID, s.Clock, append(plan.Bodies(), plan.BodiesConfirmingTotal(m)...)...)
	draft := attendance.UncheckedListDraft(m, plan, "m.csv")
	if err := s.Backend.SaveDraft(story.MeetingID, ui.VotersDraftKey, draft); err != nil {
		t.Fatal(err)
	}
	s.Restart(inEnglishUI)
	return s
}

func inEnglishUI(o *tui.Options) { o.Lang = lang.English }

// reachQuestion presses F4 until the screen asks how many have a vote, and skips any other step.
func reachQuestion(s *story.Story) *story.Story {
	s.T.Helper()
	for range 12 {
		if s.Press("f4").AsksForVoters() {
			return s
		}
		s.Press("f3")
	}
	s.Want(askVoters)
	return s
}

func TestVoterCount_SavesListThatAgrees(t *testing.T) {
	s := pasteFirstList(t, lang.English, "board", "Ada Reed, Chair", "Ben Holt", "Cy Marsh")
	s.Want(askVoters + " _")
	s.WantNot("3 of 3", "3 rows", "The list has", "this column")
	wantVoters(s.Press("3", "enter"), "Ada Reed", "Ben Holt", "Cy Marsh")
}

func TestVoterCount_BlindKeysNeverPassIt(t *testing.T) {
	s := pasteFirstList(t, lang.Vietnamese, "", "CỤM THI ĐUA SỐ 3", "Vụ Gió", "Vụ Mưa", "Cục Nắng")
	s.WantNoEvents(func() {
		s.Press("f4", "enter", "f4", "ctrl+y", "enter", "ctrl+s", "f4").WantText(text.VotersTypeFirst)
		s.Press("3", "enter", "f4", "enter", "ctrl+y", "f4").WantText(text.VotersInList, 4)
	})

	s.Press("home", "space").WantText(text.VotersAgree)
	wantVoters(s.Press("f4"), "Vụ Gió", "Vụ Mưa", "Cục Nắng")
}

func TestVoterCount_RunsAsVotesAreTaken(t *testing.T) {
	s := pasteFirstList(t, lang.English, "board",
		"Name\tVoting", "Ada Reed\tYes", "Ben Holt\tNo", "Cy Marsh\tYes", "Di Frost\tNo")
	s.Press("2", "f4").Want("The list has 4.")
	s.Press("home", "down", "down", "x").Want("The list has 3.")
	s.Press("end", "x").Want("The list agrees.")
	wantVoters(s.Press("f4"), "Ada Reed", "Cy Marsh")
}

func TestVoterCount_NextDigitReplacesSlip(t *testing.T) {
	s := pasteFirstList(t, lang.English, "board", "Ada Reed", "Ben Holt")
	wantVoters(s.Press("2", "2", "enter", "2", "enter"), "Ada Reed", "Ben Holt")
}

func TestVoterCount_RecordsTotalOfPartialList(t *testing.T) {
	s := pasteFirstList(t, lang.English, "annual", "Ada Reed", "Ben Holt")
	s.Press("1", "enter").WantNot("not all are listed")
	s.Press("4", "0", "enter").Want("Ctrl+K not all are listed")
	m := s.Press("ctrl+k").M()
	s.Assert(len(m.Units) == 2 && m.Turnout().Members == 40, "%d of %d are listed", len(m.Units), m.Turnout().Members)

	m = s.Press("ctrl+z").M()
	s.Assert(len(m.Units) == 0 && m.Turnout().Members == 0, "undo leaves %d members", m.Turnout().Members)
}

func TestVoterCount_EarlierTotalHidesNoDroppedRow(t *testing.T) {
	s := openListForm(t, lang.English, "annual", func(s *story.Story) {
		s.Backend.Record(t, story.MeetingID, s.Clock, meeting.AttendanceCounted{Members: 3})
		s.Restart(inEnglishUI)
	})
	s.Paste("Ada Reed\nBen Holt Cy Marsh")
	s.Press("f4", "3", "f4").Want("The list has 2.")
	wantVoters(s.Press("ctrl+k"), "Ada Reed", "Ben Holt Cy Marsh")
}

func TestVoterCount_AsksBeforeKeepingLargerTotal(t *testing.T) {
	s := openListForm(t, lang.English, "annual", func(s *story.Story) {
		s.Backend.Record(t, story.MeetingID, s.Clock, meeting.AttendanceCounted{Members: 3})
		s.Restart(inEnglishUI)
	})
	s.Paste("Ada Reed\nBen Holt")
	s.Press("f4", "2", "f4").Want("The recorded total is 3.", "Ctrl+K change the total")
	m := s.Press("ctrl+k").M()
	s.Assert(len(m.Units) == 2 && m.Turnout().Members == 2, "%d of %d are listed", len(m.Units), m.Turnout().Members)
}

func TestVoterCount_TakesDigitsBesideUnknownColumn(t *testing.T) {
	s := pasteFirstList(t, lang.Vietnamese, "", "Đơn vị\tTổng điểm\tĐiểm nóng", "Vụ Gió\t95\t1", "Vụ Mưa\t94\t3")
	s.WantText(text.RosterColumnKey)
	wantVoters(s.Press("2", "f4", "f4"), "Vụ Gió", "Vụ Mưa")
	s.Assert(len(s.Backend.Settings[roster.SettingKey]) == 0, "her number has named a column")
}

func TestVoterCount_ReviewShowsEveryRowBeforeSaving(t *testing.T) {
	var names []string
	for i := range 120 {
		names = append(names, fmt.Sprintf("Vụ Mây %03d", i))
	}

	for _, size := range [][2]int{{80, 24}, {68, 18}, {120, 40}} {
		s, shown := pasteFirstList(t, lang.Vietnamese, "", names...), ""
		s.Resize(size[0], size[1])
		shown += s.Press("ctrl+t").Screen()
		s.Press("end") // a jump confirms nothing in between
		for range names {
			if len(s.M().Units) == 0 {
				shown += s.Screen()
				s.Press("f4")
			}
		}

		wantVoters(s, names...)
		for _, member := range names {
			s.Assert(strings.Contains(shown, member), "at %v, the review never showed %s", size, member)
		}
	}
}

func TestVoterCount_AsksAboutWeightedList(t *testing.T) {
	s := pasteFirstList(t, lang.English, "owners", "Elm Court Owners", "Ada Reed\t3", "Ben Holt\t2")
	s.Press("2", "f4").Want("The list has 3.")
	wantVoters(s.Press("home", "space", "f4"), "Ada Reed", "Ben Holt")
}

func TestVoterCount_AsksAboutPasteThatArrivesAsKeys(t *testing.T) {
	s := openListForm(t, lang.English, "board", func(s *story.Story) { s.WithTimers(inEnglishUI) })
	s.TypeBurst("Ada Reed\nBen Holt\nCy Marsh")
	s.Press("f4").Want(askVoters)
}

func TestVoterCount_AsksNothingAboutTypedList(t *testing.T) {
	s := openListForm(t, lang.English, "board", func(s *story.Story) { s.WithTimers(inEnglishUI) })
	for _, member := range []string{"Ada Reed", "Ben Holt"} {
		s.Type(member)
		s.Press("enter").Pause(time.Second)
	}
	wantVoters(s.Press("f4"), "Ada Reed", "Ben Holt")

	s = submitFirstList(t, lang.English, "board", "Ada Reed", "Ben Holt", "Ed Lake (observer)")
	s.Press("esc", "f4").Want("3 of 3 can vote") // the list is still a typed one after its preview
	s.WantNot(askVoters)
}

func TestVoterCount_AsksNothingOfStaffMeetingOrScores(t *testing.T) {
	wantVoters(pasteFirstList(t, lang.Vietnamese, "giao-ban", "Lê Thị Na", "Vũ Văn Bo"), "Lê Thị Na", "Vũ Văn Bo")

	s := previewListFile(openWeatherCluster(t),
		"Đơn vị|Tổng điểm", "Vụ Gió|97", "Vụ Mưa|96", "Cục Nắng|9", "Cục Sương|8")
	s.WantNot(askVoters)
	_, isScored := s.Press("enter").M().Total(story.MemberID(1))
	s.Assert(isScored, "the scores were not imported")
}

func TestVoterCount_AsksInStripWithoutShowingRows(t *testing.T) {
	s := openListForm(t, lang.English, "board", (*story.Story).UseOneScreen)
	s.Paste("Ada Reed\nBen Holt\nCy Marsh")
	s.Press("f4").WantStrip(askVoters)
	s.WantNoEvents(func() {
		s.Press("2", "enter").WantStrip("The list has 3.", "F9")
		s.Press("ctrl+t", "f4", "enter").WantNot("Ben Holt")
	})
	wantVoters(s.Press("f9", "f4"), "Ada Reed", "Ben Holt", "Cy Marsh")
}

func TestVoterCount_KeepsNamesakes(t *testing.T) {
	s := pasteFirstList(t, lang.English, "annual",
		"Name\tFlat", "Ada Reed\t1", "Jo Pike\t2", "Jo Pike\t7", "Cy Marsh\t8")
	wantVoters(s.Press("f4", "4", "f4", "f4"), "Ada Reed", "Jo Pike (1)", "Jo Pike (2)", "Cy Marsh")

	// Nothing tells these two apart but her number.
	s = pasteFirstList(t, lang.English, "annual", "No.\tName", "1\tAda Reed", "2\tJo Pike", "3\tJo Pike")
	s.Press("3", "f4").Want("The list has 2.")
	wantVoters(s.Press("end", "space", "f4"), "Ada Reed", "Jo Pike (1)", "Jo Pike (2)")
}

func TestListPreview_SkippedColumnMarksNoRow(t *testing.T) {
	s := pasteFirstList(t, lang.English, "board", "Name\tWard\tRole",
		"Ada Reed\tNorth End\tChair", "Ben Holt\tMill Lane\t", "Cy Marsh\tOld Town\t", "Di Frost\tEast Side\tObserver")
	s.Assert(strings.Count(s.Screen(), "? yes") == 1, "not only the observer is marked")
	s.WantRow("Di Frost", "? yes")
}

func TestListPreview_EnterListsContentsOfColumn(t *testing.T) {
	rows := []string{"Name\tJob", "Ada Reed\tBaker", "Ben Holt\tJoiner"}
	for _, keys := range [][]string{{"enter", "position", "enter"}, {"3"}} {
		s := pasteFirstList(t, lang.English, "board", rows...).Press("right")
		s.Want(askVoters, "Press Enter to say what this column contains.")
		office := s.Press(keys...).Press("2", "enter").M().Units[1].Representative.Office
		s.Assert(office == "Joiner", "after %q, the office is %q", keys, office)
	}
}

var rowsWithVotingColumn = []string{
	"Name|Position|Voting", "Ada Reed|Chair|Yes", "Ben Holt|Treasurer|No", "Cy Marsh||Yes", "Vacant||",
}

func TestUncheckedList_MismatchShowsRowsOfFile(t *testing.T) {
	s := reachQuestion(openUnchecked(t, tableOf(rowsWithVotingColumn...)))
	s.Press("2", "enter").Want("The list has 4.", "Voting")
	s.WantRow("Ben Holt", "No")

	s.Press("end", "space", "up", "up", "x").Want("The list agrees.")
	wantVoters(s.Press("f4"), "Ada Reed", "Cy Marsh")
	s.Assert(len(s.M().Units) == 3, "the members are %q", namesOfMembers(s.M()))

	s.Restart(inEnglishUI)
	s.Find("checklist")
	s.WantNot("not yet checked")
}

func TestUncheckedList_KeepsHerCorrections(t *testing.T) {
	s := openUnchecked(t, tableOf(rowsWithVotingColumn...))
	units := s.M().Units
	renamed := meeting.NewUnit{ID: units[1].ID, Name: "Ben Holte", Representative: meeting.Person{Office: "Auditor"}}
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.UnitChanged{NewUnit: renamed},
		meeting.UnitRemoved{Unit: units[3].ID}, meeting.UnitAdded{ID: "late", Name: "Di Frost"})
	s.Restart(inEnglishUI)

	reachQuestion(s).Want("Di Frost")
	s.WantNoEvents(func() { s.Press("4", "enter").WantNot(askVoters) })
	wantVoters(s, "Ada Reed", "Ben Holte", "Cy Marsh", "Di Frost")
}

func TestUncheckedList_AsksBeforeOpeningEvenIfSkipped(t *testing.T) {
	s := openUnchecked(t, tableOf("Name", "Ada Reed", "Ben Holt"))
	s.Show(ui.AgendaScreen).Press("home", "enter").Want(askVoters)
	s.Press("f4", "enter", "esc")
	s.Restart(inEnglishUI)
	s.Assert(s.M().Phase() == meeting.Planned, "the meeting opened unchecked")

	s.Show(ui.AgendaScreen).Press("home", "enter", "2", "enter")
	s.Assert(s.M().Phase() != meeting.Planned, "the answer did not open the meeting")
}

// A spoiltList is a list of members with one row that the program reads wrongly.
type spoiltList struct {
	voters []string // the truth
	rows   []string // with a header
	roster roster.Roster
	line   int    // of the misread row
	mend   string // the key that corrects it
}

// spoilList returns a random list in which one row is added, dropped or disfranchised. If inText is true,
// the rows themselves mislead the reader, so that they can be pasted.
func spoilList(random *rand.Rand, inText bool) (l spoiltList) {
	given, family := strings.Fields("Ada Ben Cy Di Ed Flo Gus"), strings.Fields("Reed Holt Marsh Frost Lake")
	for _, i := range random.Perm(len(given) * len(family))[:3+random.IntN(25)] {
		l.voters = append(l.voters, given[i%len(given)]+" "+family[i/len(given)])
	}

	at, names := 1+random.IntN(len(l.voters)-1), slices.Clone(l.voters)
	l.line, l.mend = at+2, "space"
	spoil := func(r roster.Roster) roster.Roster { return r }
	switch way := random.IntN(3); {
	case way == 0:
		names = slices.Insert(names, at, []string{"Vacant", "Kite Club", "Ivy Stone"}[random.IntN(3)])
	case inText: // a namesake looks like a repeated row
		names[at], l.voters[at] = names[0], names[0]+" (2)"
		l.voters[0] += " (1)"
	case way == 1:
		spoil = func(r roster.Roster) roster.Roster {
			r, _ = r.Deciding(l.line, false)
			return r
		}
	default:
		spoil, l.mend = func(r roster.Roster) roster.Roster { return r.TogglingVotes([]int{l.line}) }, "x"
	}

	l.rows = []string{"No.|Name"}
	for i, member := range names {
		l.rows = append(l.rows, fmt.Sprint(i+1, "|", member))
	}
	l.roster = spoil(tableOf(l.rows...))
	return l
}

// A secretary who types the true number, among any keys that change no row, never opens the meeting or saves
// the list with the wrong voters. Once she has mended the row, the same number passes.
func TestVoterCount_CatchesEverySpoiltReading(t *testing.T) {
	for seed := range story.Repeats(60, 900) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random, route := rand.New(rand.NewPCG(seed, 1)), seed%3
			list := spoilList(random, route == 0)
			open := func() *story.Story {
				switch route {
				case 0:
					return pasteFirstList(t, lang.English, "annual", list.rows...)
				case 1:
					s := openListForm(t, lang.English, "annual").Press("esc")
					s.SetRosterFile("/list.xlsx", list.roster)
					return s.Press("ctrl+o", "enter")
				}
				return reachQuestion(openUnchecked(t, list.roster))
			}

			s, number := open(), strconv.Itoa(len(list.voters))
			keys := []string{
				"f4", "f4", "enter", "enter", number, number, "ctrl+y", "f3", "down", "end", "right", "esc",
			}
			for range 25 {
				key := keys[random.IntN(len(keys))]
				if key == number && !strings.Contains(s.Screen(), askVoters) {
					continue
				}
				if key == number {
					s.Press("f4", "ctrl+u") // she answers in the field, and only once
				}

				m := s.Press(key).M()
				if strings.Contains(s.Screen(), "Correcting") { // that may open the meeting, whose first vote asks
					break
				}
				voters := namesOfMembers(m.WithVotersOnly())
				isUnchecked := route == 2 && m.Phase() == meeting.Planned
				s.Assert(len(voters) == 0 || isUnchecked, "%q passed with the voters %q", key, voters)
			}

			s = open().Press(number, "f4", "home").Press(slices.Repeat([]string{"down"}, list.line-1)...)
			got := namesOfMembers(s.Press(list.mend, "f4").M().WithVotersOnly())
			if route == 2 { // a member whom she includes comes last
				slices.Sort(got)
				slices.Sort(list.voters)
			}
			s.Assert(slices.Equal(got, list.voters), "the voters are %q, want %q", got, list.voters)
		})
	}
}
