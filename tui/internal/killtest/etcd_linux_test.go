package killtest

import (
	"slices"
	"strings"
	"testing"
	"time"

	_ "thuky/data/etcd"
	"thuky/data/etcd/etcdtest"
	"thuky/data/fixture"
	"thuky/meeting/tally"
)

// machine starts the program as on a machine of its own.
func (c *count) machine() *terminal {
	return start(c.t, "env", "XDG_DATA_HOME="+c.t.TempDir(), c.program, "--db", c.db, "--no-motion")
}

// shared is a count on a cluster of three servers.
func shared(t *testing.T) (*count, *etcdtest.Cluster) {
	t.Helper()
	cluster := etcdtest.Start(t, 3)
	c := &count{t: t, program: self(t), db: cluster.URL()}
	c.prepare()
	return c, cluster
}

// A machine dies in the middle of a paper. The next one opens the meeting in progress, and goes on at that paper.
func TestAnotherMachineGoesOnAtTheSamePaper(t *testing.T) {
	t.Parallel()
	c, _ := shared(t)
	first := c.machine()
	first.awaitText(c.title)
	first.press("5\x1b[H\r")
	first.await("the paper", c.draws)
	first.press("1235\r23")
	first.await("half a paper", func(screen string) bool { return c.place(screen) == place{1, "23"} })
	first.kill()
	begin := time.Now()
	second := c.machine()
	second.await("the same paper", func(screen string) bool {
		return c.draws(screen) && c.place(screen) == place{1, "23"}
	})
	took := time.Since(begin)
	t.Logf("it was there after %v", took.Round(10*time.Millisecond))
	second.press("4\r")
	second.await("the next paper", func(screen string) bool { return c.place(screen) == place{papers: 2} })
	c.compare(c.meeting().OpenRounds()[0])
}

// Two tellers count halves of one pile on two machines, while the server that decides is killed, and the next one is stopped for a while.
// Each paper is in the record once, and the record holds.
func TestTwoMachinesCountWhileServersFail(t *testing.T) {
	if !*fixture.Long {
		t.Skip("it waits for servers to elect another: -long")
	}
	t.Parallel()
	for range 4 {
		c, cluster := shared(t)
		tellers := []*terminal{c.machine(), c.machine()}
		for _, x := range tellers {
			x.awaitText(c.title)
			x.press("5\x1b[H\r")
			x.await("the paper", c.draws)
		}
		entered := func(papers int) {
			for _, x := range tellers {
				x.await("all papers", func(screen string) bool {
					return c.draws(screen) && c.place(screen) == place{papers: papers}
				})
			}
		}
		enter := func(from, to int) {
			for i, paper := range pile[from:to] {
				tellers[i%2].press(paper + "\r")
			}
		}
		killed := cluster.Leader()
		enter(0, 2)
		cluster.Kill(killed)
		enter(2, 6)
		entered(6)
		cluster.Restart(killed)
		paused := cluster.Leader()
		enter(6, 8)
		cluster.Pause(paused)
		enter(8, len(pile))
		entered(len(pile))
		cluster.Resume(paused)
		var counted []string
		for _, p := range c.meeting().OpenRounds()[0].Papers {
			counted = append(counted, read(p.Marks))
		}
		slices.Sort(counted)
		if typed := slices.Sorted(slices.Values(pile)); !slices.Equal(typed, counted) {
			t.Errorf("typed were  %s\ncounted are %s", strings.Join(typed, " "), strings.Join(counted, " "))
		}
	}
}

// read is what the teller reads out of a paper.
func read(marks tally.Marks) (names string) {
	for i, mark := range marks {
		if mark == tally.Agree {
			names += string(rune('1' + i))
		}
	}
	return names
}
