package minutebook

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
)

// A modelAction is what the test knows of an action, which it has in one place only.
type modelAction struct {
	id, item          meeting.ID
	meeting, text     string
	isDone, isDeleted bool
	isSecret          bool
}

// A chain is a random series of meetings, of which at most the last is planned.
type chain struct {
	*club
	random  *rand.Rand
	actions []*modelAction
}

func (c *chain) last() *Meeting { return c.get(c.ids[len(c.ids)-1]) }

// advance schedules the next meeting, or holds it if it is planned.
func (c *chain) advance() {
	m := c.last()
	if m.State == meeting.Ended {
		c.schedule(string(c.newID()), m.ID, c.random.IntN(2) == 0)
		return
	}
	c.check(c.clerk.Follow(m))
	for _, it := range m.Record.Items[len(m.Record.Items)-2:] {
		if it.State() != meeting.ItemRunning {
			c.do(m.ID, meeting.ItemBegun{Item: it.ID})
		}
		c.assign(m.ID)
	}
	c.do(m.ID, closeDraft)
}

func (c *chain) assign(id string) {
	a := &modelAction{id: c.newID(), meeting: id, text: "Job " + string(c.newID())}
	c.do(id, assign(a.id, a.text))
	m := c.get(id).Record
	a.item, a.isSecret = m.Actions[len(m.Actions)-1].Item, m.Secrets().IsConfidential(a.id)
	c.actions = append(c.actions, a)
}

func (c *chain) conceal(a *modelAction) {
	c.do(a.meeting, conceal(a.item))
	for _, other := range c.actions {
		other.isSecret = other.isSecret || other.item == a.item
	}
}

// tick ticks a between meetings. The program is sometimes killed before it has saved.
func (c *chain) tick(a *modelAction) {
	listed := c.read().Books[0].Actions
	c.isDying = c.random.IntN(4) == 0
	at := slices.IndexFunc(listed, func(x *Action) bool { return x.Text == a.text })
	if err := c.clerk.Tick(listed[at], !a.isDone); errors.Is(err, errKilled) {
		c.shelf, c.isDying = NewShelf(c), false
	} else {
		c.check(err)
		a.isDone = !a.isDone
	}
}

func (c *chain) step() {
	a := c.actions[c.random.IntN(len(c.actions))]
	switch n := c.random.IntN(12); {
	case n < 3 || a.isDeleted || a.isSecret:
		c.advance()
	case n < 5:
		c.tick(a)
	case n < 7:
		a.text = "Job " + string(c.newID())
		c.do(a.meeting, reword(a.id, a.text))
	case n == 7:
		c.assign(a.meeting)
	case n == 8:
		a.isDeleted = true
		c.do(a.meeting, meeting.ActionStruck{Action: a.id})
	case n == 9 && a.item != "":
		c.conceal(a)
	case n == 10 && c.last().State == meeting.Planned:
		c.remove(c.last().ID)
	default:
		c.check(c.clerk.Follow(c.read().Books[0].Meetings...))
		if slices.ContainsFunc(c.read().Books[0].Meetings, (*Meeting).IsBehind) {
			c.Fatal("a meeting is behind after following")
		}
	}
}

// compare checks the book, and the open actions of the planned meeting, against the model.
func (c *chain) compare() {
	want, got, b := map[string]bool{}, map[string]bool{}, c.read().Books[0]
	for _, a := range c.actions {
		if !a.isDeleted && !a.isSecret {
			want[a.text] = a.isDone
		}
		isCopy := func(action *meeting.Action) bool { return action.Text == a.text || action.ID == a.id }
		shows := func(m *Meeting) bool { return slices.ContainsFunc(m.View.Actions, isCopy) }
		if a.isSecret && slices.ContainsFunc(b.Meetings, shows) {
			c.Fatalf("a meeting shows the confidential %+v", a)
		}
	}
	for _, a := range b.Actions {
		got[a.Text] = a.Done
	}
	if !maps.Equal(got, want) || len(b.People) != 1 || len(b.People[0].Actions) != len(want) {
		c.Fatalf("the book has %v, want %v", got, want)
	}
	clear(got)
	for _, action := range c.last().View.Actions {
		got[action.Text] = action.Done
	}
	isDone := func(_ string, done bool) bool { return done }
	maps.DeleteFunc(got, isDone)
	maps.DeleteFunc(want, isDone)
	if c.last().State == meeting.Planned && !maps.Equal(got, want) {
		c.Fatalf("the planned meeting has %v, want %v", got, want)
	}
}

func TestBook_AgreesWithModel(t *testing.T) { holdChains(t, 0, 12) }

func TestBook_AgreesWithModelInManyChains(t *testing.T) {
	fixture.Slow(t, "it holds 188 chains of meetings")
	holdChains(t, 12, 200)
}

func holdChains(t *testing.T, firstSeed, lastSeed uint64) {
	for seed := firstSeed; seed < lastSeed; seed++ {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			c := chain{club: newClub(t), random: rand.New(rand.NewPCG(seed, 0))}
			c.found("a", "Rowing Club", "Ben Otter")
			c.advance()
			for range 30 {
				c.step()
				c.compare()
			}
		})
	}
}
