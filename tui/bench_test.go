package tui_test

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
	"thuky/tui/internal/story"
	"thuky/tui/internal/teatest"
)

// thousands is a congress: n delegates, each of them ticked, and rounds of papers until the record has so many events.
func thousands(n, events int) []meeting.Body {
	c := story.Conference(5)
	c.Units = nil
	var all []meeting.ID
	for i := range n {
		id := story.Unit(i + 1)
		c.Units = append(c.Units, meeting.NewUnit{
			ID: id, Name: "Đại biểu số " + strconv.Itoa(i+1) + ", đoàn Cục Kế hoạch - Tài chính",
		})
		all = append(all, id)
	}
	out := []meeting.Body{c, meeting.ItemBegun{Item: story.Item(1)}}
	for _, id := range all {
		out = append(out, meeting.UnitsMarked{Units: []meeting.ID{id}, Status: meeting.Present})
	}
	out = append(out, meeting.ItemBegun{Item: story.Item(4)})
	for i := range 13 {
		out = append(out, meeting.Nominated{
			Title:      story.Ministry,
			NewNominee: meeting.NewNominee{ID: meeting.ID("x" + strconv.Itoa(i+1)), Unit: story.Unit(i + 1)},
		})
	}
	out = append(out, meeting.NominationsClosed{Title: story.Ministry})
	for r := 1; ; r++ {
		id := meeting.ID("r" + strconv.Itoa(r))
		out = append(out, meeting.RoundOpened{ID: id, Title: story.Ministry},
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

// recorded puts a long record on a desk, with its hashes, much faster than deciding each event would.
func recorded(tb testing.TB, bodies []meeting.Body) (*story.Desk, *story.Watch) {
	tb.Helper()
	d, now := story.NewDesk(), &story.Watch{}
	var last meeting.Event
	for _, b := range bodies {
		now.Wait(1)
		raw, err := meeting.EncodeBody(b)
		if err != nil {
			tb.Fatal(err)
		}
		e := meeting.Event{At: now.Now(), Occurred: now.Now(), Seat: "secretary", Kind: b.Kind(), Body: raw}.Seal(last)
		d.Records[story.ID] = append(d.Records[story.ID], e)
		last = e
	}
	d.Order = []string{story.ID}
	return d, now
}

// copied is the desk as it is now, to be written on.
func copied(d *story.Desk) *story.Desk {
	c := story.NewDesk()
	c.Order, c.Records, c.Drafts = d.Order, maps.Clone(d.Records), maps.Clone(d.Drafts)
	return c
}

// BenchmarkKey measures how long a key takes until its frame is on the virtual terminal: on each screen with the cursor
// going up and down, and while papers are marked and entered. "work" is what a key makes of the state and the frame,
// without the terminal.
func BenchmarkKey(b *testing.B) {
	for _, size := range []struct{ units, events int }{{13, 200}, {5000, 100_000}} {
		b.Run(fmt.Sprintf("units=%d/events=%d", size.units, size.events), func(b *testing.B) {
			bodies := append(story.Counting(13, 13, 13), meeting.PapersIssued{Round: "r1", Issued: 1_000_000})
			for len(bodies) < size.events && size.units == 13 {
				bodies = append(bodies,
					meeting.ItemNoted{Item: story.Item(1), Note: "lần " + strconv.Itoa(len(bodies))})
			}
			if size.units > 13 {
				bodies = thousands(size.units, size.events)
			}
			d, now := recorded(b, bodies)
			for _, at := range []struct {
				name string
				to   []string
				keys []string
			}{
				{"agenda", []string{"1"}, []string{"down", "up"}},
				{"attendance", []string{"2"}, []string{"down", "up"}},
				{"nominations", []string{"4"}, []string{"down", "up"}},
				{"papers", []string{"5", "end", "up", "enter"}, []string{"1", "2", "enter"}},
				{"minutes", []string{"7"}, []string{"down", "up"}},
			} {
				b.Run(at.name, func(b *testing.B) { benchKeys(b, copied(d), now, at.to, at.keys) })
			}
		})
	}
}

func benchKeys(b *testing.B, d *story.Desk, now *story.Watch, to, keys []string) {
	// The program's own work: what a key makes of the state, and the frame.
	s := &story.Story{T: b, Desk: d, Watch: now}
	s.Restart()
	s.Press(to...)
	var work []time.Duration
	for i := range 198 { // whole rounds of keys
		k := keys[i%len(keys)]
		s.Wait(1)
		begun := time.Now()
		s.Program.Press(k)
		s.View()
		work = append(work, time.Since(begun))
	}
	term := teatest.NewTerminal(b, 80, 24)
	term.Run(s.App)
	term.Want("F4")
	var painted []time.Duration
	first := term.BytesWritten()
	for i := 0; b.Loop(); i++ {
		time.Sleep(25 * time.Millisecond) // no hand is faster
		before, begun := term.BytesWritten(), time.Now()
		term.Type(sent(keys[i%len(keys)]))
		term.WaitUntil(func() bool { return term.BytesWritten() > before }, "a frame")
		painted = append(painted, time.Since(begun))
	}
	b.ReportMetric(ms(work, 50), "work-p50-ms")
	b.ReportMetric(ms(work, 99), "work-p99-ms")
	b.ReportMetric(ms(painted, 50), "painted-p50-ms")
	b.ReportMetric(ms(painted, 99), "painted-p99-ms")
	b.ReportMetric(float64(term.BytesWritten()-first)/float64(len(painted)), "bytes/key")
}

// sent is what a terminal sends for a key.
func sent(key string) string {
	return cmp.Or(map[string]string{"up": "\x1b[A", "down": "\x1b[B", "end": "\x1b[F", "enter": "\r", "f9": "\x1b[20~"}[key],
		key)
}

func ms(d []time.Duration, percent int) float64 {
	slices.Sort(d)
	return float64(d[min(len(d)-1, len(d)*percent/100)]) / float64(time.Millisecond)
}

// BenchmarkPaper counts the bytes that a paper sends to the terminal at 80×24 when it is counted, all frames of the growing bars
// included, over a whole vote of 13 papers on 13 names: on the console and in the room view, with so many names marked.
func BenchmarkPaper(b *testing.B) {
	for _, view := range []string{"console", "room"} {
		for _, marks := range []int{1, 2, 4} {
			b.Run(fmt.Sprintf("%s/marks=%d", view, marks), func(b *testing.B) {
				marked, counted, papers := 0, 0, 0
				for b.Loop() {
					m, c := countedBytes(b, view, marks)
					marked, counted, papers = marked+m, counted+c, papers+13
				}
				b.ReportMetric(float64(counted)/float64(papers), "bytes/paper")
				b.ReportMetric(float64(marked)/float64(papers*marks), "bytes/mark")
			})
		}
	}
}

// countedBytes enters 13 papers: what marking them sends, and what counting them does, until every bar stands still. Each key is pressed
// in a program without a terminal too, whose screen is the one that is waited for.
func countedBytes(b *testing.B, view string, marks int) (marked, counted int) {
	title := story.Conference(13).Titles[0]
	title.Rule.Marks, title.Rule.Quota = 4, 4
	bodies := append(story.Nominated(13, 13, 13), meeting.TitleChanged{NewTitle: title},
		meeting.RoundOpened{ID: "r1", Title: title.ID}, meeting.PapersIssued{Round: "r1", Issued: 13})
	var frames []tea.Msg
	s := story.On(b, bodies)
	s.Restart(func(o *tui.Options) {
		o.After = func(d time.Duration, msg func(time.Time) tea.Msg) tea.Cmd {
			if d < 100*time.Millisecond { // a frame; not the clock
				frames = append(frames, msg(s.Now()))
			}
			return nil
		}
	})
	seen := story.On(b, bodies)
	seen.Watch = s.Watch
	seen.Restart(func(o *tui.Options) { o.After = func(time.Duration, func(time.Time) tea.Msg) tea.Cmd { return nil } })
	term := teatest.NewTerminal(b, 80, 24)
	term.Run(seen.App)
	shown := func() {
		term.WaitUntil(func() bool { return term.Screen() == s.Screen() }, "this:\n"+s.Screen())
	}
	press := func(key string) (bytes int) {
		before := term.BytesWritten()
		s.Program.Press(key)
		term.Type(sent(key))
		shown()
		return term.BytesWritten() - before
	}
	for _, key := range []string{"5", "end", "up", "enter"} {
		press(key)
	}
	if view == "room" {
		press("f9")
	}
	for paper := range 13 {
		for i := range marks {
			name := strconv.Itoa((paper*3+i*(2+paper%2))%10 + 1) // now one, now another
			for _, key := range name + " " {                     // which ends the number
				marked += press(string(key))
			}
		}
		counted += press("enter")
		before := term.BytesWritten()
		for len(frames) > 0 {
			due := frames
			frames = nil
			s.Moment(50 * time.Millisecond)
			for _, msg := range due {
				s.Send(msg)
				term.Send(msg)
			}
			shown()
		}
		counted += term.BytesWritten() - before
	}
	return marked, counted
}
