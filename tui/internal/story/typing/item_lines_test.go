package typing_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// boardSize is the number of members in a [preparedBoard].
const boardSize = 12

// preparedBoard returns a board with the given agenda. Its listed members include Alma Reed, Gus Pike
// and Hana Frost, and all are present.
func preparedBoard(t *testing.T, agenda ...string) *storytest.Sitting {
	t.Helper()
	listed := meeting.DefaultsMarked{Confirmed: []meeting.Default{meeting.DefaultTotal}}
	return storytest.PasteAgenda(t, lang.English, "board", agenda...).Record(listed)
}

// typeUnderItem begins an item in a copy of board, and types the lines there. Items count from 1.
func typeUnderItem(board *storytest.Sitting, item int, lines ...string) *story.Story {
	s := board.Copy().Begin(item).Open()
	for range 100 { // the new backend would repeat the IDs of the pasted items
		s.Backend.NewID()
	}

	typeLines(s.Show(ui.AgendaScreen).Press("space"), lines)
	return s
}

// typeUnderHeading types the lines under the second of three items, which has the given heading.
func typeUnderHeading(t *testing.T, heading string, lines ...string) *story.Story {
	t.Helper()
	return typeUnderItem(preparedBoard(t, "1. Welcome", "2. "+heading, "3. Garden"), 2, lines...)
}

func textUnderItem(m *meeting.Meeting, item int) string {
	return storytest.TextUnder(m, paper.Minutes(m), item)
}

func wantEntryWarnings(t *testing.T, m *meeting.Meeting, want ...minutes.Warning) {
	t.Helper()
	var got []minutes.Warning
	for _, e := range minutes.EntriesWithWarnings(paper.MinutesSections(m)) {
		got = append(got, e.Warning)
	}
	if !slices.Equal(got, want) {
		t.Errorf("the warnings are %v, want %v", got, want)
	}
}

func addedMembers(s *story.Story) string {
	var names []string
	for _, u := range s.M().Units[boardSize:] {
		names = append(names, u.Name)
	}
	return strings.Join(names, ", ")
}

// moveWithResult records the meeting's first motion with its result, in one form.
func moveWithResult(s *story.Story, motion, result string) {
	s.T.Helper()
	storytest.FocusField(s.Press("f5", motion), "Result")
	s.Press(result, "enter", "enter")
	s.Assert(len(s.M().Rounds) == 1, "the motion was not recorded")
}

func TestItemLine_RecordsAbsenceAndStillPrints(t *testing.T) {
	for heading, line := range map[string]string{
		"Apologies": "Apologies: Gus Pike", "Roll call": "Absent: Gus Pike",
	} {
		m := typeUnderHeading(t, heading, line).M()

		storytest.WantText(t, textUnderItem(m, 2), line)
		storytest.WantText(t, storytest.PlainText(paper.Minutes(m)), "11 of 12")
		wantEntryWarnings(t, m)
	}
}

func TestItemLine_WarnsOnceRecordDiffers(t *testing.T) {
	lines := []string{"Apologies: Alma Reed", "Next meeting: 3 March 2021"}
	board := storytest.Sitting{T: t, M: typeUnderHeading(t, "Apologies", lines...).M()}
	m := board.Copy().Record(storytest.MarkPresent(1),
		meeting.NextDateSet{Date: "2021-04-07"}).M

	storytest.WantText(t, textUnderItem(m, 2), lines...)
	storytest.WantText(t, storytest.PlainText(paper.Minutes(m)), "7 April 2021")
	wantEntryWarnings(t, m, minutes.AttendanceRepeated, minutes.RecordChanged)
}

func TestItemLine_UnlistedNameAddsNoMember(t *testing.T) {
	board := preparedBoard(t, "1. Welcome", "2. Kites")
	for _, line := range []string{
		"Apologies: Mrs Frost", "Present: Mrs Frost", "Absent: J. Frost", "Apologies: Ivy Stone, Jo Ash",
	} {
		s := typeUnderItem(board, 2)
		s.Resize(80, 24)
		s.Press(line, "enter")

		_, names, _ := strings.Cut(line, ": ")
		s.WantMessage(text.NotAListedName.In(lang.English, names))
		s.Assert(addedMembers(s) == "" && s.M().Present() == boardSize, "%q changed the attendance", line)
		storytest.WantText(t, textUnderItem(s.M(), 2), line)
	}
}

func TestItemLine_CountsOnceGivenListedName(t *testing.T) {
	s := typeUnderHeading(t, "Apologies", "Apologies: Cllr Frost")
	typeOverLine(s, "Cllr Frost", "Apologies: Hana Frost")

	s.Assert(addedMembers(s) == "" && s.M().Present() == boardSize-1, "%d are present", s.M().Present())
}

func TestPresentLine_AddsMemberWhoCanVote(t *testing.T) {
	s := typeUnderHeading(t, "Attendance", "Present: Alma Reed, Ivy Stone").Press("f2", "enter")
	moveWithResult(s, "To buy kites", "13 0 0")

	s.Assert(addedMembers(s) == "Ivy Stone" && s.M().Rounds[0].Carried(), "thirteen votes were not accepted")
}

func TestPresentLine_EditAddsNoMemberTwice(t *testing.T) {
	board := preparedBoard(t, "1. Welcome", "2. Attendance")
	for _, c := range []struct{ typed, edited, added string }{
		{"Ivy Stone", "Ivey Stone", "Ivey Stone"},
		{"Ivy Stone", "Mabel Stone", "Mabel Stone"},
		{"Ivy Stone", "Ivy Stone, Mabel Stone", "Ivy Stone, Mabel Stone"},
		{"Hana Frost", "Cllr Frost", ""},
	} {
		s := typeUnderItem(board, 2, "Present: "+c.typed).Press("f7", "ctrl+y", "esc", "up", "end")
		s.Press(slices.Repeat([]string{"backspace"}, len(c.typed))...).Press(c.edited, "esc", "f7", "ctrl+y")

		s.Assert(addedMembers(s) == c.added, "%+v adds %q", c, addedMembers(s))
	}
}

func TestNextMeetingLine_IsNotReadUnderReportOrSubItem(t *testing.T) {
	const line, sentence = "Next meeting: 3 March 2021", "The next meeting is on 3 March."
	board := preparedBoard(t, "1. Hall committee report", "2. Any other business", "a) Garden committee",
		"b) Date of next meeting", "3. Close")
	board.Record(meeting.NextDateSet{Date: "2021-04-07"})

	for i, isRead := range []bool{false, true, false, true} {
		for _, typed := range []string{line, sentence} {
			s := typeUnderItem(board, i+1, typed).Press("esc")
			printed := storytest.PlainText(paper.Minutes(s.M()))

			storytest.WantText(t, printed, typed)
			s.Assert(strings.Contains(printed, "7 April") != isRead, "under item %d:\n%s", i+1, printed)
			next := s.M().NextDate.Date
			s.Assert((next == "2021-03-03") == (isRead && typed == line), "item %d gives %s", i+1, next)
		}
	}
}

func TestNextMeetingLine_DoesNotHideAnotherOnPage(t *testing.T) {
	first, second := "Next meeting: 3 March 2021", "Next meeting: 7 April 2021"
	s := typePage(t, "# Hall", first, "# Garden report", second, "")

	storytest.WantText(t, printedPage(s), first, second)
	s.Assert(pageMeeting(s).NextDate.Date == "2021-04-07", "the next meeting is %v", pageMeeting(s).NextDate)
}

func TestItemLines_PrintOnceAndInOrder(t *testing.T) {
	const newcomer = "Present: Boris Quill, Ivy Stone"
	board := preparedBoard(t, "1. Welcome", "2. Apologies", "3. Hall report", "4. Kites", "5. Next meeting")
	for seed := range story.Repeats(24, 300) {
		lines := []string{
			newcomer, "Present: Alma Reed", "Present: Mr Moss", "Apologies: Gus Pike", "Apologies: Cllr Frost",
			"Absent: Alma Reed", "Absent: Jo Ash", "Absent: None", "Excused: Eva Thorn (ill)", "Chair: Jill Wren",
			"Secretary: Ivo Lake", "Next meeting: 3 March 2021", "Next meeting: 7 April 2021 at 7pm",
			"Next meeting: to be fixed", "Venue: Red Barn", "Date: 9 May 2021", "The next meeting is on 2 June.",
			"The meeting closed at 8.15 pm.",
		}
		random := rand.New(rand.NewPCG(seed, 0))
		random.Shuffle(len(lines), func(i, j int) { lines[i], lines[j] = lines[j], lines[i] })
		lines = lines[:2+random.IntN(5)]
		item := 1 + random.IntN(len(board.M.Items))

		s := typeUnderItem(board, item, lines...).Press("esc")

		printed := slices.DeleteFunc(strings.Split(textUnderItem(s.M(), item), "\n"), func(line string) bool {
			return !slices.Contains(lines, line)
		})
		s.Assert(slices.Equal(printed, lines), "seed %d: typed %q, printed %q", seed, lines, printed)
		s.Assert(addedMembers(s) == "", "seed %d: %q adds %q unasked", seed, lines, addedMembers(s))
	}
}

func TestItemLines_StayInSignedMinutes(t *testing.T) {
	lines := []string{"Apologies: Gus Pike", "Next meeting: 3 March 2021", "Next meeting: 7 April 2021"}
	s := typeUnderHeading(t, "Apologies", lines...)
	closed := (&storytest.Sitting{T: t, M: s.M()}).Copy().Begin(3).Write(3, "It is in flower.")
	closed.Record(meeting.Closed{Draft: true})

	storytest.WantText(t, textUnderItem(closed.Record(paper.Sign(closed.M)...).M, 2), lines...)
}

func restartInEnglish(s *story.Story) {
	s.Restart(func(o *tui.Options) { o.Lang = lang.English })
}

func TestRestart_NextLineDoesNotJoinLastOne(t *testing.T) {
	s := typeUnderHeading(t, "Kites").Press("The roof leaks.")
	restartInEnglish(s)
	s.Press("Action: Gus to ring the bank", "enter", "esc")

	storytest.WantText(t, textUnderItem(s.M(), 2), "The roof leaks.\n", "ring the bank")
	s.Assert(len(s.M().Actions) == 1, "there are %d actions", len(s.M().Actions))
}

func TestRestart_NextLineDoesNotJoinPrivateNote(t *testing.T) {
	s := typeUnderHeading(t, "Kites").Press("// ask about the cheque", "ctrl+q", "enter")
	restartInEnglish(s)
	s.Press("esc", "There is a surplus.", "enter", "esc")

	storytest.WantText(t, textUnderItem(s.M(), 2), "There is a surplus.", "!cheque")
}

func TestRestart_RetypedMotionHasItsWordsOnce(t *testing.T) {
	s := typeUnderHeading(t, "Kites").Press("f5", "To buy a long")
	restartInEnglish(storytest.ForgetDialogs(s))
	moveWithResult(s, "To buy a long rope", "+")

	s.Assert(s.M().Rounds[0].Subject == "To buy a long rope", "the motion is %q", s.M().Rounds[0].Subject)
}

func TestMotion_StaysInRunningItemAfterEarlierItemIsEdited(t *testing.T) {
	board := preparedBoard(t, "1. Footbridge", "2. Kites").Begin(1).Write(1, "No quotation had come")
	s := typeUnderItem(board, 2, "They are cheap.")
	goToText(s, "No quotation")
	s.Press("end", ".")
	moveWithResult(s, "That ten kites be bought", "+")
	s.Press("They come in May.", "enter", "esc")

	storytest.WantText(t, textUnderItem(s.M(), 1), "had come.")
	storytest.WantText(t, textUnderItem(s.M(), 2), "ten kites", "in May")
}

func TestMotionForm_IsEmptyAfterResultIsDeclared(t *testing.T) {
	s := typeUnderHeading(t, "Kites")
	moveWithResult(s, "To buy a rope", "+")

	s.Press("f5")
	s.Assert(!strings.Contains(s.LineWith("▸ Motion"), "rope"), "the recorded words returned as a draft")
}
