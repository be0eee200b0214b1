package console_test

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/story/teadriver"
)

// largeCongress returns the given number of events for a congress. All n
// delegates are marked present, and ballot papers make up the rest.
func largeCongress(n, events int) []meeting.Body {
	c := story.Conference(5)
	c.Units = nil
	var all []meeting.ID
	for i := range n {
		id := story.MemberID(i + 1)
		c.Units = append(c.Units, meeting.NewUnit{
			ID: id, Name: "Đại biểu số " + strconv.Itoa(i+1) + ", đoàn Cục Kế hoạch - Tài chính",
		})
		all = append(all, id)
	}
	out := []meeting.Body{c, meeting.ItemBegun{Item: story.ItemID(1)}}
	for _, id := range all {
		out = append(out, meeting.UnitsMarked{Units: []meeting.ID{id}, Status: meeting.Present})
	}
	out = append(out, meeting.ItemBegun{Item: story.ItemID(4)})
	for i := range 13 {
		out = append(out, meeting.Nominated{
			Election: story.MinistryAward,
			ID:       meeting.ID("x" + strconv.Itoa(i+1)), Unit: story.MemberID(i + 1),
		})
	}
	out = append(out, meeting.NominationsClosed{Election: story.MinistryAward})
	for r := 1; ; r++ {
		id := meeting.ID("r" + strconv.Itoa(r))
		out = append(out, meeting.RoundOpened{ID: id, Election: story.MinistryAward},
			meeting.PapersIssued{Round: id, Issued: 1_000_000})
		for i := range n - 100 {
			if len(out) == events {
				return out
			}
			m := make(tally.Marks, 13)
			m[i%13], m[(i+r)%13] = tally.Agree, tally.Agree
			out = append(out, meeting.PaperSealed{Round: id, Marks: m})
		}
		out = append(out, meeting.RoundVoided{Round: id, Reason: "kiểm lại từ đầu"})
	}
}

// storeUnchecked stores bodies with valid hashes. It is fast because it does
// not validate them.
func storeUnchecked(tb testing.TB, bodies []meeting.Body) (*story.Backend, *story.Clock) {
	tb.Helper()
	d, now := story.NewBackend(), &story.Clock{}
	var last meeting.Event
	for _, b := range bodies {
		now.Wait(1)
		raw, err := meeting.EncodeBody(b)
		if err != nil {
			tb.Fatal(err)
		}
		e := meeting.Event{At: now.Now(), Occurred: now.Now(), Seat: "secretary", Kind: b.Kind(), Body: raw}.Seal(last)
		d.Records[story.MeetingID] = append(d.Records[story.MeetingID], e)
		last = e
	}
	d.Order = []string{story.MeetingID}
	return d, now
}

// cloneBackend returns a copy of d that can be written to.
func cloneBackend(d *story.Backend) *story.Backend {
	c := story.NewBackend()
	c.Order, c.Records, c.Drafts = d.Order, maps.Clone(d.Records), maps.Clone(d.Drafts)
	return c
}

// BenchmarkKey measures the time from a key press until its frame is on the
// virtual terminal. It moves the cursor on each screen and in the control strip,
// and enters ballot papers. The "work" metrics cover only the update and the
// drawing, without the terminal.
func BenchmarkKey(b *testing.B) {
	for _, size := range []struct{ units, events int }{{13, 200}, {5000, 100_000}} {
		b.Run(fmt.Sprintf("units=%d/events=%d", size.units, size.events), func(b *testing.B) {
			bodies := append(story.Counting(13, 13, 13), meeting.PapersIssued{Round: "r1", Issued: 1_000_000})
			for len(bodies) < size.events && size.units == 13 {
				bodies = append(bodies,
					meeting.ItemNoted{Item: story.ItemID(1), Note: "lần " + strconv.Itoa(len(bodies))})
			}
			if size.units > 13 {
				bodies = largeCongress(size.units, size.events)
			}
			d, now := storeUnchecked(b, bodies)
			for _, at := range []struct {
				name string
				to   []string
				keys []string
			}{
				{"agenda", []string{story.Show(ui.AgendaScreen)}, []string{"down", "up"}},
				{"attendance", []string{story.Show(ui.AttendanceScreen)}, []string{"down", "up"}},
				{"nominations", []string{story.Show(ui.NominationsScreen)}, []string{"down", "up"}},
				{"papers", []string{story.Show(ui.VoteScreen), "end", "up", "enter"}, []string{"1", "2", "enter"}},
				{"minutes", []string{story.Show(ui.MinutesScreen)}, []string{"down", "up"}},
				{"strip", []string{story.Show(ui.AttendanceScreen), "f9"}, []string{"down", "up"}},
			} {
				b.Run(at.name, func(b *testing.B) { benchKeys(b, cloneBackend(d), now, at.to, at.keys) })
			}
		})
	}
}

// BenchmarkKeyWithWeights measures the same keys in a meeting of 5,000 members,
// with one vote each and with shares. In both, 500 members have given a proxy.
// The ratio should be at most 1.2.
func BenchmarkKeyWithWeights(b *testing.B) {
	const members, proxies = 5000, 500
	plain := largeCongress(members, members+20)[:2] // the set-up and the first item
	weighting := meeting.VotesWeighted{
		Measure: meeting.Shares, Total: 20_000_000_000 * meeting.WholeStake, QuorumInVotes: true,
	}
	arrived := meeting.UnitsMarked{Status: meeting.Present}
	plain = append(plain, meeting.QuorumBasisSet{Basis: meeting.WithProxies})
	for i := 1; i <= members; i++ {
		id := story.MemberID(i)
		stake := meeting.Stake(1000*i) * meeting.WholeStake
		weighting.Stakes = append(weighting.Stakes, meeting.MemberStake{Unit: id, Stake: stake})
		if i > proxies {
			arrived.Units = append(arrived.Units, id)
			continue
		}
		plain = append(plain, meeting.HoldingGiven{
			ID: "for-" + id, Route: meeting.ByProxy, Principal: meeting.Party{Unit: id}, People: 1, Votes: 1,
			Holder: meeting.Party{Unit: story.MemberID(i + proxies)},
		})
	}
	plain = append(plain, arrived, meeting.ItemBegun{Item: story.ItemID(2)})
	for _, at := range []struct {
		name string
		to   []string
	}{{"agenda", story.Keys("1")}, {"attendance", story.Keys("2")}, {"door", story.Keys("2 ctrl+d")}} {
		b.Run(at.name, func(b *testing.B) {
			compareKeys(b, at.to, plain, append(slices.Clip(plain), weighting))
		})
	}
}

// compareKeys opens two meetings and presses the keys in setup. It then moves the
// cursor in each by turns, so that other work on the machine slows both alike.
func compareKeys(b *testing.B, setup []string, plain, weighted []meeting.Body) {
	var stories []*story.Story
	for _, bodies := range [][]meeting.Body{plain, weighted} {
		d, now := storeUnchecked(b, bodies)
		s := &story.Story{T: b, Backend: d, Clock: now}
		s.Restart()
		stories = append(stories, s.Press(setup...))
	}
	var work [2][]time.Duration
	for i := 0; b.Loop(); i++ {
		for j, s := range stories {
			s.Wait(1)
			begun := time.Now()
			s.Program.Press([]string{"down", "up"}[i%2])
			s.View()
			work[j] = append(work[j], time.Since(begun))
		}
	}
	without, with := storytest.PercentileMillis(work[0], 50), storytest.PercentileMillis(work[1], 50)
	b.ReportMetric(without, "plain-p50-ms")
	b.ReportMetric(with, "weighted-p50-ms")
	b.ReportMetric(with/without, "ratio")
}

// benchKeys presses the keys in setup, and then measures those in keys
// repeatedly.
func benchKeys(b *testing.B, d *story.Backend, now *story.Clock, setup, keys []string) {
	// Measure the update and the drawing alone.
	s := &story.Story{T: b, Backend: d, Clock: now}
	s.Restart()
	s.Press(setup...)
	var work []time.Duration
	for i := range 198 { // a multiple of every len(keys)
		k := keys[i%len(keys)]
		s.Wait(1)
		begun := time.Now()
		s.Program.Press(k)
		s.View()
		work = append(work, time.Since(begun))
	}
	term := teadriver.NewTerminal(b, 80, 24)
	term.Run(s.App)
	term.Want("F4")
	var painted []time.Duration
	first := term.BytesWritten()
	for i := 0; b.Loop(); i++ {
		time.Sleep(25 * time.Millisecond) // faster than anyone types
		before, begun := term.BytesWritten(), time.Now()
		term.Type(keySequence(keys[i%len(keys)]))
		term.WaitUntil(func() bool { return term.BytesWritten() > before }, "a frame")
		painted = append(painted, time.Since(begun))
	}
	b.ReportMetric(storytest.PercentileMillis(work, 50), "work-p50-ms")
	b.ReportMetric(storytest.PercentileMillis(work, 99), "work-p99-ms")
	b.ReportMetric(storytest.PercentileMillis(painted, 50), "painted-p50-ms")
	b.ReportMetric(storytest.PercentileMillis(painted, 99), "painted-p99-ms")
	b.ReportMetric(float64(term.BytesWritten()-first)/float64(len(painted)), "bytes/key")
}

// keySequence returns the bytes that a terminal sends for key.
func keySequence(key string) string {
	sequences := map[string]string{"up": "\x1b[A", "down": "\x1b[B", "end": "\x1b[F", "enter": "\r", "f9": "\x1b[20~"}
	return cmp.Or(sequences[key], key)
}

// BenchmarkBallotPaper measures the bytes sent to an 80×24 terminal for each
// ballot paper, including the animation of the bars. It counts 13 papers for 13
// candidates, on the console and in the room view, with various numbers of
// marks.
func BenchmarkBallotPaper(b *testing.B) {
	for _, view := range []string{"console", "room"} {
		for _, marks := range []int{1, 2, 4} {
			b.Run(fmt.Sprintf("%s/marks=%d", view, marks), func(b *testing.B) {
				marked, counted, papers := 0, 0, 0
				for b.Loop() {
					m, c := measureCountOutput(b, view, marks)
					marked, counted, papers = marked+m, counted+c, papers+13
				}
				b.ReportMetric(float64(counted)/float64(papers), "bytes/paper")
				b.ReportMetric(float64(marked)/float64(papers*marks), "bytes/mark")
			})
		}
	}
}

// measureCountOutput enters 13 ballot papers. It returns the bytes sent while
// marking them, and while counting them until the bars stop. It also presses
// each key in a program with no terminal, whose screen shows what to wait for.
func measureCountOutput(b *testing.B, view string, marks int) (marked, counted int) {
	election := story.Conference(13).Elections[0]
	election.Rule.Marks, election.Rule.Quota = 4, 4
	bodies := append(story.Nominated(13, 13, 13), meeting.ElectionChanged{NewElection: election},
		meeting.RoundOpened{ID: "r1", Election: election.ID}, meeting.PapersIssued{Round: "r1", Issued: 13})
	var frames []tea.Msg
	s := story.Open(b, bodies)
	s.Restart(func(o *tui.Options) {
		o.After = func(d time.Duration, msg func(time.Time) tea.Msg) tea.Cmd {
			if d < 100*time.Millisecond { // an animation frame, not a clock tick
				frames = append(frames, msg(s.Now()))
			}
			return nil
		}
	})
	mirror := story.Open(b, bodies)
	mirror.Clock = s.Clock
	mirror.Restart(func(o *tui.Options) {
		o.After = func(time.Duration, func(time.Time) tea.Msg) tea.Cmd { return nil }
	})
	term := teadriver.NewTerminal(b, 80, 24)
	term.Run(mirror.App)
	awaitScreen := func() {
		term.WaitUntil(func() bool { return term.Screen() == s.Framed() }, "this:\n"+s.Framed())
	}
	press := func(key string) (bytes int) {
		before := term.BytesWritten()
		s.Program.Press(key)
		term.Type(keySequence(key))
		awaitScreen()
		return term.BytesWritten() - before
	}
	for _, key := range []string{"5", "enter", "end", "up", "enter"} {
		press(key)
	}
	if view == "room" {
		press("f9")
	}
	for paper := range 13 {
		for i := range marks {
			name := strconv.Itoa((paper*3+i*(2+paper%2))%10 + 1) // vary the candidates
			for _, key := range name + " " {                     // the space ends the number
				marked += press(string(key))
			}
		}
		counted += press("enter")
		before := term.BytesWritten()
		for len(frames) > 0 {
			due := frames
			frames = nil
			s.Advance(50 * time.Millisecond)
			for _, msg := range due {
				s.Send(msg)
				term.Send(msg)
			}
			awaitScreen()
		}
		counted += term.BytesWritten() - before
	}
	return marked, counted
}
