package etcd

import (
	"context"
	"fmt"
	"maps"
	"testing"
	"time"

	"thuky/data/demo"
	"thuky/data/etcd/etcdtest"
	"thuky/data/fault"
	"thuky/data/fixture"
)

const paper = "paper/1"

// has checks what a machine finds half done.
func (x *machine) has(t testing.TB, want string) {
	t.Helper()
	if got, err := x.Draft(demo.ID, paper); err != nil || string(got) != want {
		t.Errorf("%s finds %q, %v, not %q", x.machine, got, err, want)
	}
}

// TestWhatAMachineLeavesHalfDoneIsTakenUp: whether it was closed or did not get to that; what one that is there has in hand is its own.
func TestWhatAMachineLeavesHalfDoneIsTakenUp(t *testing.T) {
	t.Parallel()
	url := etcdtest.Start(t, 1).URL()
	closed, killed, here := enter(t, url, "closed"), enter(t, url, "killed"), enter(t, url, "here")
	for x, marked := range map[*machine]string{closed: "1 x", killed: "2 xx", here: "3 xxx"} {
		fixture.Must(t, x.Enter())
		fixture.Must(t, x.SaveDraft(demo.ID, paper, []byte(marked)))
	}
	enter(t, url, "idle").has(t, "")
	fixture.Must(t, closed.Close())
	killed.cancel() // it answers no more, and has not said so
	left := map[string]bool{}
	for _, name := range []string{"next", "other", "third"} {
		x := enter(t, url, name)
		fixture.Must(t, x.Enter())
		draft, err := x.Draft(demo.ID, paper)
		fixture.Must(t, err)
		left[string(draft)] = true
		x.has(t, string(draft))
	}
	if want := (map[string]bool{"1 x": true, "2 xx": true, "": true}); !maps.Equal(left, want) {
		t.Errorf("the next machines found %v", left)
	}
	here.has(t, "3 xxx")
}

// TestADraftIsRecordedByOneMachine: one that was asleep, and so taken for gone, comes back with what another has gone on with.
func TestADraftIsRecordedByOneMachine(t *testing.T) {
	t.Parallel()
	cluster := etcdtest.Start(t, 1)
	for name, wakes := range map[string]func(x *machine) error{
		"it records at once":   func(*machine) error { return nil },
		"it goes on with that": func(x *machine) error { return x.SaveDraft(demo.ID, paper, []byte("1 xx")) },
	} {
		t.Run(name, func(t *testing.T) {
			next, asleep := enter(t, cluster.URL(), "next"), enter(t, cluster.URL(), "asleep") // which has not entered: nobody answers for it
			record := planned(t, next.Store)
			fixture.Must(t, asleep.SaveDraft(demo.ID, paper, []byte("1 x")))
			next.has(t, "1 x")
			err := wakes(asleep)
			if err == nil {
				err = asleep.note(paper)
			}
			fixture.Fails(t, err, fault.ErrDraftTaken)
			fixture.Must(t, next.note(paper))
			holds(t, next, demo.ID, append(record, next.saved...))
			fixture.Must(t, asleep.note(paper)) // whoever was told may still do so
			fixture.Must(t, next.Delete(demo.ID))
		})
	}
}

// TestWhoHasEnteredAnswersEveryCall, however soon it comes: else what it has in hand would be taken for left.
func TestWhoHasEnteredAnswersEveryCall(t *testing.T) {
	t.Parallel()
	cluster := etcdtest.Start(t, 1)
	for i := range fixture.Times(40, 200) {
		name := fmt.Sprint("m", i)
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		said := cluster.Client().Watch(ctx, machinePrefix+name)
		fixture.Must(t, enter(t, cluster.URL(), name).Enter())
		_, err := cluster.Client().Put(ctx, callKey, "anybody?")
		fixture.Must(t, err)
		answered := false
		for !answered {
			news, open := <-said
			if !open {
				t.Fatalf("%s does not answer", name)
			}
			for _, e := range news.Events {
				answered = answered || string(e.Kv.Value) == "anybody?"
			}
		}
		cancel()
	}
}
