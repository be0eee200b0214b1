package typing_test

import (
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// returnAttendance returns a story whose attendance is typed, and has come back with
// words as its apologies. The events in later are recorded before the minutes are sent.
func returnAttendance(t *testing.T, words string, later ...meeting.Body) roundTrip {
	t.Helper()
	s := story.OpenIn(t, lang.English, story.InEnglish(t, story.Committee(5)))
	var names []string
	for _, u := range s.M().Units {
		names = append(names, u.Name)
	}
	s.Paste("Present: " + strings.Join(names, ", ") + ", the caretaker\nApologies: Joe Lamb\n")
	s.Press("esc")
	if later != nil {
		s.Backend.Record(t, story.MeetingID, s.Clock, later...)
	}
	r := roundTrip{s, backend{s.Backend, filepath.Join(t.TempDir(), "back.docx")}, tui.Options{
		Now: s.Now, Theme: "dark", Lang: lang.English, MeetingID: story.MeetingID,
	}}
	r.restart()
	paths, _, err := export.Office{}.Meeting(s.M(), t.TempDir(), []string{"minutes"}, []string{"docx"}, nil)
	fixture.Must(t, err)
	files := fixture.Unzip(t, fixture.Read(t, paths[0]))
	files["word/document.xml"] = strings.Replace(files["word/document.xml"], "Joe Lamb", words, 1)
	fixture.Write(t, r.backend.path, fixture.Zip(t, files))
	return r
}

func (r roundTrip) wantOneAttendance(apologies string) {
	r.T.Helper()
	printed := export.Text(paper.Minutes(r.M()))
	r.Assert(strings.Count(printed, "Apologies") == 1 && strings.Contains(printed, apologies), "%s", printed)
	r.Assert(minutes.EntriesWithWarnings(paper.MinutesSections(r.M())) == nil, "there is a warning")
}

func TestDialog_AppliesAttendanceThatTheRecordFollows(t *testing.T) {
	t.Parallel()
	returnAttendance(t, "Joe Lamb, Kim Fox").open().accepted().wantOneAttendance("Joe Lamb, Kim Fox")
	returnAttendance(t, "Joe Lambe", vote()...).open().accepted().wantOneAttendance("Joe Lambe")
}

func (r roundTrip) accepted() roundTrip {
	r.T.Helper()
	r.Press("+")
	r.Want("0 of 1 left")
	return r
}

func TestDialog_OnlyShowsAttendanceChangedAfterVote(t *testing.T) {
	t.Parallel()
	for _, words := range []string{"Joe Lamb, Kim Fox", "Kim Fox", "none"} {
		r := returnAttendance(t, words, vote()...).open()
		r.Want("by hand", "The record would not follow")
		r.WantNoEvents(func() { r.Press("+") })
		r.wantOneAttendance("Joe Lamb")
	}
}

func TestEditor_WarnsOfAttendancePrintedTwice(t *testing.T) {
	t.Parallel()
	const warning = "the attendance is printed twice"
	r := returnAttendance(t, "Joe Lamb, Kim Fox", vote()...).open()
	r.Press("enter", "end", ", Kim Fox", "esc", "esc")
	r.Backend.Record(t, story.MeetingID, r.Clock, meeting.Closed{Draft: true})
	r.restart()
	r.Show(ui.MinutesScreen).Press("f7")
	r.Want(warning)
	r.Press("esc", "f8")
	r.Want(warning)
}

func TestDialog_EnterGoesToTheChangedWords(t *testing.T) {
	t.Parallel()
	r := newRoundTrip(t, lang.English).open()
	r.Press("enter", "often ", "esc")
	r.wantText("old hall often leaks whenever")
}

// vote returns the events of a motion that is put to the vote, and then put off.
func vote() []meeting.Body {
	return []meeting.Body{
		meeting.RoundOpened{ID: "r1", Question: "Buy chairs", Rule: story.HandsRule()},
		meeting.MotionLeft{Round: "r1", State: meeting.PutOff},
	}
}
