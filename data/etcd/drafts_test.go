package etcd

import (
	"context"
	"fmt"
	"maps"
	"testing"

	"thuky/data/demo"
	"thuky/data/etcd/etcdtest"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/meeting"
)

const ballotDraftKey = "paper/1"

// checkDraft checks the ballot paper draft that the machine finds.
func (x *testMachine) checkDraft(t testing.TB, want string) {
	t.Helper()
	if got, err := x.Draft(demo.ID, ballotDraftKey); err != nil || string(got) != want {
		t.Errorf("%s finds %q, %v, not %q", x.machine, got, err, want)
	}
}

// The drafts of closed and crashed machines are taken over, each by one
// machine. A running machine keeps its own.
func TestDraft_IsTakenOverFromAbsentMachine(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	url := etcdtest.Start(t, 1).URL()
	closed, killed, here := openMachine(t, url, "closed"), openMachine(t, url, "killed"), openMachine(t, url, "here")
	for x, marked := range map[*testMachine]string{closed: "1 x", killed: "2 xx", here: "3 xxx"} {
		fixture.Must(t, x.registerMachine())
		fixture.Must(t, x.SaveDraft(demo.ID, ballotDraftKey, []byte(marked)))
	}
	openMachine(t, url, "idle").checkDraft(t, "")
	fixture.Must(t, closed.Close())
	killed.cancel() // it stops answering without unregistering
	left := map[string]bool{}
	for _, name := range []string{"next", "other", "third"} {
		x := openMachine(t, url, name)
		fixture.Must(t, x.registerMachine())
		draft, err := x.Draft(demo.ID, ballotDraftKey)
		fixture.Must(t, err)
		left[string(draft)] = true
		x.checkDraft(t, string(draft))
	}
	if want := (map[string]bool{"1 x": true, "2 xx": true, "": true}); !maps.Equal(left, want) {
		t.Errorf("the next machines found %v", left)
	}
	here.checkDraft(t, "3 xxx")
}

// After a power cut, the first machine to restart must not take the other's newer draft.
func TestDraft_OwnWinsOverNewerOne(t *testing.T) {
	t.Parallel()
	url := etcdtest.Start(t, 1).URL()
	names := []string{"first", "second"}
	for _, name := range names {
		fixture.Must(t, openMachine(t, url, name).SaveDraft(demo.ID, ballotDraftKey, []byte("of "+name)))
	}

	for _, name := range names {
		openMachine(t, url, name).checkDraft(t, "of "+name)
	}
}

// The last ping says nothing about a machine that has written since.
func TestDraft_StaysWithMachineThatStartedAfterPing(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	url := etcdtest.Start(t, 1).URL()
	here, late := openMachine(t, url, "here"), openMachine(t, url, "late")
	_, err := here.isMachineGone("late", 0)
	fixture.Must(t, err)

	fixture.Must(t, late.registerMachine())
	fixture.Must(t, late.SaveDraft(demo.ID, ballotDraftKey, []byte("1 x")))
	here.checkDraft(t, "")

	fixture.Must(t, late.SaveDraft(demo.ID, ballotDraftKey, []byte("1 xx")))
	late.cancel() // it stops answering without unregistering
	here.checkDraft(t, "1 xx")
}

// The local copy's drafts replace those on the cluster after work offline, so it needs those that were taken over.
func TestKeeper_CopiesDraftThatItTakesOver(t *testing.T) {
	t.Parallel()
	cluster := etcdtest.Start(t, 1)
	spare := openTestKeeper(t, cluster, t.TempDir())
	fixture.Must(t, spare.Import("m", fixture.Chain(meeting.Event{}, 2, "")))
	fixture.Must(t, openMachine(t, cluster.URL(), "dead").SaveDraft("m", "notes", []byte("ring the plumber")))
	_, err := spare.Draft("m", "notes")
	fixture.Must(t, err)

	spare.endOnline()
	if got, err := spare.Draft("m", "notes"); err != nil || string(got) != "ring the plumber" {
		t.Errorf("offline, the draft is %q, %v", got, err)
	}
}

// A sleeping machine counts as gone. When it wakes, it must not record a draft
// that another machine has taken over.
func TestDraft_IsRecordedByOneMachine(t *testing.T) {
	t.Parallel()
	cluster := etcdtest.Start(t, 1)
	for name, wakes := range map[string]func(x *testMachine) error{
		"records at once": func(*testMachine) error { return nil },
		"edits the draft": func(x *testMachine) error { return x.SaveDraft(demo.ID, ballotDraftKey, []byte("1 xx")) },
	} {
		t.Run(name, func(t *testing.T) {
			next := openMachine(t, cluster.URL(), "next")
			asleep := openMachine(t, cluster.URL(), "asleep") // not registered, so it misses pings
			record := importPlannedDemo(t, next.clusterStore)
			fixture.Must(t, asleep.SaveDraft(demo.ID, ballotDraftKey, []byte("1 x")))
			next.checkDraft(t, "1 x")
			err := wakes(asleep)
			if err == nil {
				err = asleep.recordNote(ballotDraftKey)
			}
			fixture.Fails(t, err, fault.ErrDraftTaken)
			fixture.Must(t, next.recordNote(ballotDraftKey))
			checkRecord(t, next, demo.ID, append(record, next.saved...))
			fixture.Must(t, asleep.recordNote(ballotDraftKey)) // allowed once it has been warned
			fixture.Must(t, next.Delete(demo.ID))
		})
	}
}

// A machine must answer a ping that comes immediately after it registers.
// Otherwise its drafts would be taken over.
func TestRegisterMachine_AnswersImmediatePing(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	cluster := etcdtest.Start(t, 1)
	for i := range fixture.Times(40, 200) {
		name := fmt.Sprint("m", i)
		ctx, cancel := context.WithTimeout(t.Context(), fixture.Timeout)
		updates := cluster.Client().Watch(ctx, machinePrefix+name)
		fixture.Must(t, openMachine(t, cluster.URL(), name).registerMachine())
		_, err := cluster.Client().Put(ctx, pingKey, "anybody?")
		fixture.Must(t, err)
		answered := false
		for !answered {
			response, open := <-updates
			if !open {
				t.Fatalf("%s does not answer", name)
			}
			for _, e := range response.Events {
				answered = answered || string(e.Kv.Value) == "anybody?"
			}
		}
		cancel()
	}
}
