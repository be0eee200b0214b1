package command

import (
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/etcd"
	"thuky/data/etcd/etcdtest"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// A clusterConsole runs the screen on a meeting that a real etcd server holds.
type clusterConsole struct {
	*story.Story
	keeper *etcd.Keeper
}

// startCluster starts a server with a meeting made from bodies, and returns its address.
func startCluster(t *testing.T, bodies []meeting.Body) string {
	t.Helper()
	return importMeeting(t, etcdtest.Start(t, 1).URL(), bodies)
}

// importMeeting stores a meeting made from bodies on the server at url, and returns url.
func importMeeting(t *testing.T, url string, bodies []meeting.Body) string {
	t.Helper()
	fixture.UseHome(t)
	keeper, err := etcd.OpenKeeper(url)
	fixture.Must(t, err)
	fixture.Must(t, keeper.Import(story.MeetingID, story.Open(t, bodies).Backend.Records[story.MeetingID]))
	fixture.Must(t, keeper.Close())
	return url
}

// newConsole opens the meeting at url on a computer that has never seen it.
func newConsole(t *testing.T, url string) *clusterConsole {
	t.Helper()
	fixture.UseHome(t)
	return restartConsole(t, url)
}

// restartConsole opens the meeting at url on the computer that newConsole last set up.
func restartConsole(t *testing.T, url string) *clusterConsole {
	t.Helper()
	keeper, err := etcd.OpenKeeper(url)
	fixture.Must(t, err)
	t.Cleanup(func() { _ = keeper.Close() })

	s := &story.Story{T: t, Clock: &story.Clock{Elapsed: time.Hour}, Outside: []string{"awaitRemoteEvents"}}
	opts := tui.Options{
		Now: s.Now, Theme: "dark", MeetingID: story.MeetingID, Peers: keeper, LocalCopy: keeper, NoAnimation: true,
	}
	s.ManualTimers(&opts)
	s.Run(data.Backend{Keeper: keeper, Out: t.TempDir()}, opts)
	return &clusterConsole{Story: s, keeper: keeper}
}

// stop cuts the console off, without letting it record what it is typing.
func (c *clusterConsole) stop() { fixture.Must(c.T, c.keeper.Close()) }

func (c *clusterConsole) savedMeeting() *meeting.Meeting {
	c.T.Helper()
	m, err := data.Fold(c.keeper.Source(), story.MeetingID)
	fixture.Must(c.T, err)
	return m
}

func (c *clusterConsole) wantMinuted(times int, sentences ...string) {
	c.T.Helper()
	printed := fmt.Sprint(paper.Minutes(c.savedMeeting()).Body)
	for _, s := range sentences {
		c.Assert(strings.Count(printed, s) == times, "%q is not minuted %d times in\n%s", s, times, printed)
	}
}

func (c *clusterConsole) wantOnlyNote(note string) {
	c.T.Helper()
	notes, err := c.keeper.Draft(story.MeetingID, ui.PrivateNotesDraftKey)
	isAlone := strings.Contains(string(notes), note) && strings.Count(string(notes), "//") == 1
	c.Assert(isAlone, "the private notes are %s, %v", notes, err)
}

// wantQuestionOnSave saves the open form, and checks that it warns of an overwrite and records nothing.
func (c *clusterConsole) wantQuestionOnSave() {
	c.T.Helper()
	before := c.savedMeeting().Head().Seq
	c.Press("ctrl+s").Want("vừa sửa nội dung này")
	c.Assert(c.savedMeeting().Head().Seq == before, "the form was saved")
}

// saveAgain presses the key that saves a form, late enough for it not to count as held down.
func (c *clusterConsole) saveAgain() { c.Press("ctrl+s").FireTimers() }

// catchUp waits until the console shows a change from the other one.
func (c *clusterConsole) catchUp(other *clusterConsole) {
	c.T.Helper()
	c.Await(story.Truncate(other.keeper.Machine(), 8))
}

func TestCluster_RestartKeepsOwnTextAndNotes(t *testing.T) {
	url := startCluster(t, story.Begun(5, 5))
	there, here := newConsole(t, url), newConsole(t, url)
	here.Press("The gutter is blocked.\n// ring the plumber\n") // too quick for a paragraph to be recorded
	there.Press("The door sticks.\n// ring the joiner\n")
	here.wantMinuted(0, "gutter", "door")
	here.stop()
	there.stop()

	here = restartConsole(t, url)
	here.wantMinuted(1, "The gutter is blocked.")
	here.wantOnlyNote("ring the plumber")

	spare := newConsole(t, url)
	spare.wantMinuted(1, "The gutter is blocked.", "The door sticks.")
	spare.wantOnlyNote("ring the joiner")
}

func TestCluster_RecordsTextOfStoppedConsoles(t *testing.T) {
	running := story.Begun(5, 5)
	closed := append(story.Begun(5, 5), meeting.Closed{Draft: true})
	press := func(key string) func(*clusterConsole) { return func(c *clusterConsole) { c.Press(key) } }
	handOver := func(c *clusterConsole) { c.Choose(text.HandOverName) }
	for name, c := range map[string]struct {
		bodies []meeting.Body
		run    func(*clusterConsole)
	}{
		"closing":      {running, press("f8")},
		"exporting":    {closed, press("f7")},
		"signing":      {closed, press("f8")},
		"handing over": {running, handOver},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "closing" {
				fixture.OutsideSample(t)
			}
			url := startCluster(t, c.bodies)
			here, first, second := newConsole(t, url), newConsole(t, url), newConsole(t, url)
			first.Press("The door sticks.\n") // too quick for the paragraph to be recorded
			second.Press("A tap drips.\n")
			first.stop()
			second.stop()
			here.Press("The gutter is blocked.", "enter", "// ring the plumber", "enter")
			here.wantMinuted(0, "door", "tap")

			c.run(here)
			here.Assert(here.App.Controls().Dialog() != nil, "the command did not go on")
			here.wantMinuted(1, "The gutter is blocked.", "The door sticks.", "A tap drips.")
			here.wantOnlyNote("ring the plumber")

			restartConsole(t, url).wantMinuted(1, "A tap drips.")
		})
	}
}

func TestCluster_TypingDoesNotJoinTextOfStoppedConsole(t *testing.T) {
	url := startCluster(t, story.Begun(5, 5))
	here, there := newConsole(t, url), newConsole(t, url)
	there.Press("The door sticks.", "enter", "And the window")
	there.stop()

	here.Press("The gutter is blocked.", "enter", "f8", "esc", "A tap drips.", "enter", "esc")
	here.wantMinuted(1, "The gutter is blocked.", "And the window", "A tap drips.")
	here.wantMinuted(0, "windowA", "window A")
}

func TestCluster_RecordsSpeechNoteOfStoppedConsole(t *testing.T) {
	fixture.OutsideSample(t)
	queued := meeting.SpeechQueued{ID: "s1", Speaker: "Thanh tra"}
	url := startCluster(t, append(story.Begun(5, 5), queued, meeting.SpeechBegun{Speech: "s1"}))
	here, there := newConsole(t, url), newConsole(t, url)
	there.Show(ui.SpeakersScreen).Press("ctrl+n", "The door sticks.")
	there.stop()
	here.wantMinuted(0, "door")

	here.Choose(text.HandOverName)
	here.wantMinuted(1, "door sticks")
	here.Press("esc")
	here.Assert(here.App.Controls().Dialog() == nil, "the other console's note is open")
}

func TestCluster_ClosingLeavesRunningConsoleItsSentence(t *testing.T) {
	url := startCluster(t, story.Begun(5, 5))
	here, there := newConsole(t, url), newConsole(t, url)
	there.Press("The roof leaks.", "enter", "The door")

	here.Press("f8", "f4")
	here.Assert(here.savedMeeting().Finishing(), "the meeting is not closed")
	here.wantMinuted(0, "The door")

	there.Press(" sticks.", "enter", "esc")
	here.wantMinuted(1, "The door", "The door sticks.", "The roof leaks.")
}

func TestCluster_SentenceOfSleepingConsoleIsMinutedOnce(t *testing.T) {
	cluster := etcdtest.Start(t, 1)
	url := importMeeting(t, cluster.URL(), story.Begun(5, 5))
	here, asleep := newConsole(t, url), newConsole(t, url)
	asleep.Press("The roof leaks.", "enter", "The door")
	asleep.sleep(cluster)

	here.Press("f7", "esc")
	here.wantMinuted(0, "The door")
	here.Press("f8", "f4")
	here.wantMinuted(1, "The door")

	asleep.Press(" sticks.", "enter", "esc")
	here.wantMinuted(1, "The roof leaks.", "The door", "The door sticks.")
}

// sleep makes the console miss every ping, as if its computer were asleep.
func (c *clusterConsole) sleep(cluster *etcdtest.Cluster) {
	c.T.Helper()
	_, err := cluster.Client().Delete(c.T.Context(), "thuky/1/machine/"+c.keeper.Machine())
	fixture.Must(c.T, err)
}

// wantFacts checks how many decisions, actions and agenda items the meeting has gained since before.
func (c *clusterConsole) wantFacts(before *meeting.Meeting, want int) {
	c.T.Helper()
	count := func(m *meeting.Meeting) int { return len(m.Decisions) + len(m.Actions) + len(m.Items) }
	got := count(c.savedMeeting()) - count(before)
	c.Assert(got == want, "there are %d new decisions, actions and items, want %d", got, want)
}

func TestCluster_UnfinishedLineOfSleepingConsoleStaysText(t *testing.T) {
	for name, c := range map[string]struct {
		asleep, awake []string
		once          string // is minuted once in the end
	}{
		"decision":         {[]string{"Agreed: to pay 200"}, []string{"0 pounds."}, "to pay 200"},
		"below text":       {[]string{"Chi ít thôi.\nKết luận: chi 200"}, []string{"0."}, "Chi ít"},
		"below saved text": {[]string{"Chi ít thôi.", "enter", "Kết luận: trả 200"}, []string{"0."}, "trả 200"},
		"action":           {[]string{"Action: mend 2"}, []string{"0 kites."}, "end 2"},
		"changed":          {[]string{"Agreed: to pay 200"}, []string{"backspace", "backspace", "50."}, "to pay 2"},
		"only Enter":       {[]string{"Agreed: to pay 200"}, nil, "to pay 200"},
		"heading":          {[]string{"# Any oth"}, []string{"er kites"}, "Any oth"},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "decision" {
				fixture.OutsideSample(t)
			}
			cluster := etcdtest.Start(t, 1)
			url := importMeeting(t, cluster.URL(), story.Begun(5, 5))
			here, asleep := newConsole(t, url), newConsole(t, url)
			before := here.savedMeeting()
			asleep.Press(c.asleep...)
			asleep.sleep(cluster)

			here.Press("f8", "f4")
			here.Assert(here.savedMeeting().Finishing(), "the meeting is not closed")
			here.wantFacts(before, 0)

			asleep.Press(c.awake...).Press("enter", "esc")
			here.wantFacts(before, 1)
			here.wantMinuted(1, c.once)
		})
	}
}

func TestCluster_SpareComputerReadsUnfinishedLineOnlyIfContinued(t *testing.T) {
	for keys, facts := range map[string]int{"\nSeen.": 0, "0 pounds.\n": 1} {
		url := startCluster(t, story.Begun(5, 5))
		dead := newConsole(t, url)
		before := dead.savedMeeting()
		dead.Press("Agreed: to pay 200")
		dead.stop()

		spare := newConsole(t, url)
		spare.wantFacts(before, 0)
		spare.Press(keys, "esc")
		spare.wantFacts(before, facts)
		spare.wantMinuted(1, "to pay 200")
	}
}

func TestCluster_UnfinishedLineOfSpeechNoteStaysInNote(t *testing.T) {
	fixture.OutsideSample(t)
	queued := meeting.SpeechQueued{ID: "s1", Speaker: "Thanh tra"}
	url := startCluster(t, append(story.Begun(5, 5), queued, meeting.SpeechBegun{Speech: "s1"}))
	here, there := newConsole(t, url), newConsole(t, url)
	before := here.savedMeeting()
	there.Show(ui.SpeakersScreen).Press("ctrl+n", "Action: oil the door.", "enter", "Action: mend 2")
	there.stop()

	here.Choose(text.HandOverName)
	here.wantFacts(before, 1)
	note := here.savedMeeting().Speeches[0].Note
	here.Assert(note == "Action: mend 2", "the note is %q", note)
}

func TestCluster_SigningNamesConsoleWithUnrecordedText(t *testing.T) {
	url := startCluster(t, append(story.Begun(5, 5), meeting.Closed{Draft: true}))
	here, there := newConsole(t, url), newConsole(t, url)
	warning := story.Truncate(text.OthersStillTyping.With(there.keeper.Machine())[lang.Vietnamese], 16)

	there.Press("The door")
	here.Press("f8").Want(warning)

	there.Press(" sticks.", "esc")
	here.Press("esc", "f8").WantNot(warning)
	here.WantText(text.SignLine)
}

func TestCluster_AsksBeforeReplacingScore(t *testing.T) {
	url := startCluster(t, story.Begun(5, 5))
	a, b := newConsole(t, url), newConsole(t, url)
	a.Choose(text.ScoresCrossed).Press("home", "50", "enter", "ctrl+s")
	b.catchUp(a)
	score := func(member int) string {
		m := a.savedMeeting()
		points, _ := m.Score(story.MemberID(member), m.Criteria[0].ID, meeting.CrossChecked)
		return text.FormatPoints(lang.English, points)
	}
	enter := func(c *clusterConsole, member int, points string) {
		c.Choose(text.ScoresCrossed).Press("up", "up", "up", "up")
		for range member - 1 {
			c.Press("down")
		}
		c.Press(points, "enter")
	}

	enter(a, 1, "11")
	enter(b, 2, "12")
	a.Press("ctrl+s")
	b.Press("ctrl+s")
	b.Assert(score(1) == "11" && score(2) == "12", "different scores are %s and %s", score(1), score(2))

	enter(a, 3, "19")
	enter(b, 3, "17")
	a.Press("ctrl+s")
	b.wantQuestionOnSave()
	b.saveAgain()
	b.Assert(score(3) == "17", "the replaced score is %s", score(3))
}

// editMember opens the form of the member in the given row, and changes one field.
func (c *clusterConsole) editMember(row int, field lang.Text, value string) {
	c.T.Helper()
	c.GoTo(ui.AttendanceScreen).Press("home")
	for range row - 1 {
		c.Press("down")
	}
	c.Press("ctrl+e").Answer(field, value)
}

func TestCluster_AsksBeforeReplacingMembersDetails(t *testing.T) {
	url := startCluster(t, story.Begun(5, 5))
	a, b := newConsole(t, url), newConsole(t, url)
	member := func(row int) *meeting.Unit { return a.savedMeeting().Unit(story.MemberID(row)) }

	a.editMember(2, text.Formerly, "Ban Diều")
	b.editMember(3, text.Phone, "0123 456")
	a.Press("ctrl+s")
	b.Press("ctrl+s")
	b.Assert(member(2).Formerly != "" && member(3).Phone != "", "an edit of a different member is missing")

	a.editMember(4, text.Formerly, "Ban Cờ")
	b.editMember(4, text.Phone, "0123 789")
	a.Press("ctrl+s")
	b.wantQuestionOnSave()
	b.saveAgain()
	b.Assert(member(4).Phone != "", "saving again did not replace the details")
}

func TestCluster_CarriesOnlyEventOfAttachment(t *testing.T) {
	url, file := startCluster(t, story.Created(3)), filepath.Join(t.TempDir(), "Số liệu.xlsx")
	fixture.Write(t, file, []byte("cells"))
	runThuky(t, "--db", url, "attach", file, "--to", "2")
	runThuky(t, "--db", url, "verify")

	fixture.UseHome(t) // another computer
	var problems strings.Builder
	status := Run([]string{"--db", url, "--lang", "en", "verify"}, io.Discard, &problems)
	if status != exitCheckFailed || !strings.Contains(problems.String(), "“Số liệu” is not on this computer") {
		t.Errorf("verify exits with %d, and says %q", status, &problems)
	}
	runThuky(t, "--db", url, "attach", file)
	runThuky(t, "--db", url, "verify")
}
