package command

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/data/live"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
)

// mustRun runs a command line on the database db and discards its output.
func mustRun(tb testing.TB, db string, args ...string) {
	tb.Helper()
	var stderr strings.Builder
	if status := Run(append(args, "--db", db), io.Discard, &stderr); status != exitOK {
		tb.Fatalf("thuky %q: exit status %d: %s", args, status, stderr.String())
	}
}

// newDatabase returns the path of a new database that holds the same record
// under n IDs, from "m1" upwards.
func newDatabase(tb testing.TB, record []meeting.Event, n int) string {
	tb.Helper()
	path := filepath.Join(tb.TempDir(), "thuky.db")
	db, err := data.Open(path)
	fixture.Must(tb, err)
	for i := range n {
		fixture.Must(tb, db.Import("m"+strconv.Itoa(i+1), record))
	}
	fixture.Must(tb, db.Close())
	return path
}

// largeMeeting returns the record of a club meeting with n members. Each member
// has a telephone number, is marked present singly and answers in a roll call.
func largeMeeting(tb testing.TB, n int) []meeting.Event {
	tb.Helper()
	planned, err := demo.Club.Planned()
	fixture.Must(tb, err)
	var members []meeting.RosterUnit
	for i := range n {
		number := strconv.Itoa(i + 1)
		members = append(members, meeting.RosterUnit{
			ID: meeting.ID("member-" + number), Name: "Member " + number, Phone: "020 7946 0018",
		})
	}
	bodies := []meeting.Body{meeting.RosterImported{Units: members}, meeting.ItemBegun{Item: "roll-call"}}
	for _, member := range members {
		bodies = append(bodies, meeting.UnitsMarked{Units: []meeting.ID{member.ID}, Status: meeting.Present})
	}
	rule := meeting.MotionRule()
	rule.Method = meeting.RollCallVote
	bodies = append(bodies, meeting.RoundOpened{ID: "motion", Question: "That the club buy a shed", Rule: &rule})
	for _, member := range members {
		bodies = append(bodies, meeting.VoteCast{Round: "motion", Unit: member.ID, Marks: tally.Marks{tally.Agree}})
	}
	events, err := meeting.Continue(planned, bodies, planned[0].At.Add(24*time.Hour), meeting.SecretarySeat)
	fixture.Must(tb, err)
	return append(planned, events...)
}

// startUp does the work that precedes the first frame of the program. It opens
// the meeting id, or the list of meetings if id is empty.
func startUp(tb testing.TB, db, id string) {
	tb.Helper()
	keeper, err := data.OpenKeeper(db)
	fixture.Must(tb, err)
	keeper.Vietnamese()
	fixture.Must(tb, keeper.Backup("opening"))
	app, err := tui.New(data.Backend{Keeper: keeper}, tui.Options{Lang: lang.English, Now: time.Now, MeetingID: id})
	fixture.Must(tb, err)
	app.Update(tea.WindowSizeMsg{Width: 120, Height: 40})
	app.View()
	fixture.Must(tb, keeper.Close())
}

// BenchmarkNextMeeting measures "thuky new --after", and opening the meeting
// that it makes.
// Ten times the members should take at most twenty times as long.
func BenchmarkNextMeeting(b *testing.B) {
	fixture.UseCacheDir(b)
	for _, members := range []int{2_000, 20_000} {
		record := largeMeeting(b, members)
		b.Run(fmt.Sprintf("new/%d", members), func(b *testing.B) {
			for b.Loop() {
				b.StopTimer()
				db := newDatabase(b, record, 1)
				b.StartTimer()
				mustRun(b, db, "new", "--after", "m1", "--yes")
			}
		})
		b.Run(fmt.Sprintf("open/%d", members), func(b *testing.B) {
			db := newDatabase(b, record, 1)
			mustRun(b, db, "new", "--after", "m1", "--yes")
			source, closer, err := data.OpenSource(db)
			fixture.Must(b, err)
			ids, err := source.IDs()
			fixture.Must(b, errors.Join(err, closer.Close()))
			startUp(b, db, ids[1]) // Fill the cache, and make the first backup.
			for b.Loop() {
				startUp(b, db, ids[1])
			}
		})
	}
}

// writeShortList writes a list of two members and returns its path.
func writeShortList(tb testing.TB) string {
	tb.Helper()
	path := filepath.Join(tb.TempDir(), "members.csv")
	fixture.Write(tb, path, []byte("Member\nNorthern Branch\nSouthern Branch\n"))
	return path
}

// BenchmarkManyMeetings measures start-up, "list" and "new" beside "verify",
// which replays every meeting. "first-list" starts without a summary cache.
// With a full cache, each should take at most a fifth as long as "verify".
func BenchmarkManyMeetings(b *testing.B) {
	record, err := demo.Conference(lang.English).Finished()
	fixture.Must(b, err)
	list := writeShortList(b)
	for _, meetings := range []int{50, 500} {
		cache := fixture.UseCacheDir(b)
		db := newDatabase(b, record, meetings)
		measure := func(name string, do func(b *testing.B)) {
			b.Run(fmt.Sprintf("%s/%d", name, meetings), func(b *testing.B) {
				do(b) // Fill the cache, and make the first backup.
				for b.Loop() {
					do(b)
				}
			})
		}
		measure("verify", func(b *testing.B) { mustRun(b, db, "verify") })
		measure("first-list", func(b *testing.B) {
			fixture.Must(b, os.RemoveAll(cache))
			mustRun(b, db, "list")
		})
		measure("list", func(b *testing.B) { mustRun(b, db, "list") })
		measure("start-up", func(b *testing.B) { startUp(b, db, "") })
		measure("new-from", func(b *testing.B) { mustRun(b, db, "new", "--from", list, "--yes") })
		measure("new-after", func(b *testing.B) { mustRun(b, db, "new", "--after", "m1", "--yes") })
	}
}

// countAllocations returns the number of heap allocations that do makes. Unlike
// time, it does not depend on the load of the machine. The calling test must
// not run in parallel.
func countAllocations(do func()) float64 { return testing.AllocsPerRun(1, do) }

func TestManyMeetings_CommandsDoNotReplay(t *testing.T) {
	fixture.OutsideSample(t)
	finished, err := demo.Conference(lang.English).Finished()
	fixture.Must(t, err)
	list := writeShortList(t)
	for name, test := range map[string]struct {
		record []meeting.Event
		count  int
	}{"finished": {finished, 40}, "planned": {finished[:1], 300}} {
		t.Run(name, func(t *testing.T) {
			if name != "finished" {
				fixture.OutsideSample(t)
			}
			fixture.UseCacheDir(t)
			db := newDatabase(t, test.record, test.count)
			limit := countAllocations(func() { mustRun(t, db, "verify") }) / 5
			check := func(what string, do func()) {
				if got := countAllocations(do); got > limit {
					t.Errorf("%s made %v allocations, want at most %v", what, got, limit)
				}
			}
			check("list", func() { mustRun(t, db, "list") })
			check("new --from", func() { mustRun(t, db, "new", "--from", list, "--yes") })
			if len(test.record) > 1 {
				check("start-up", func() { startUp(t, db, "") })
				check("new --after", func() { mustRun(t, db, "new", "--after", "m1", "--yes") })
			}

			server, err := live.Serve(fixture.At(data.Open)(t, db))
			if err != nil {
				t.Skip("this system has no sockets: ", err)
			}
			defer func() { fixture.Must(t, server.Close()) }()
			check("list beside a running program", func() { mustRun(t, db, "list") })
		})
	}
}

func TestList_ReportsDamageDespiteCache(t *testing.T) {
	fixture.UseCacheDir(t)
	record, err := demo.Conference(lang.English).Finished()
	fixture.Must(t, err)
	db := newDatabase(t, record, 10)
	mustRun(t, db, "list")
	fixture.Spoil(t, db, record[10])
	var stdout, stderr strings.Builder
	status := Run([]string{"list", "--db", db, "--lang", "en"}, &stdout, &stderr)
	if status == exitOK || stdout.Len() > 0 || !strings.Contains(stderr.String(), "damaged") {
		t.Errorf("exit status %d, output %q, error %q", status, stdout.String(), stderr.String())
	}
}

func TestNewAfter_GrowsLinearly(t *testing.T) {
	fixture.OutsideSample(t)
	fixture.UseCacheDir(t)
	allocated := func(members int) uint64 {
		db := newDatabase(t, largeMeeting(t, members), 1)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		mustRun(t, db, "new", "--after", "m1", "--yes")
		runtime.ReadMemStats(&after)
		return after.TotalAlloc - before.TotalAlloc
	}
	if small, large := allocated(200), allocated(2_000); large > 20*small {
		t.Errorf("ten times the members took %d bytes instead of %d", large, small)
	}
}
