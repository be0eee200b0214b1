package command

import (
	"errors"
	"os/exec"
	"sync/atomic"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/etcd"
	"thuky/data/etcd/etcdtest"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story/teadriver"
)

// A device that one machine has admitted enters ballot papers into the record
// that the cluster shares.
func TestDevices_CountOnCluster(t *testing.T) {
	fixture.OutsideSample(t)
	if _, err := exec.LookPath("etcd"); err != nil {
		t.Skip("etcd is not installed")
	}
	t.Parallel()
	keeper, err := etcd.OpenKeeper(etcdtest.Start(t, 1).URL())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = keeper.Close() })
	events, err := demo.Planned()
	if err == nil {
		err = errors.Join(keeper.Import(demo.ID, events), skipProjectorQuestion(keeper))
	}
	if err != nil {
		t.Fatal(err)
	}
	s := &secretary{t: t, meetingID: demo.ID, clock: &atomic.Int64{}, exportDir: t.TempDir(), store: keeper.File()}
	s.setClock(14, 0)
	server := s.startSharingWith(keeper, keeper)
	s.openElection("1")
	teller := s.admitDevice(server, meeting.CountSeat, "Lan")
	teller.Want("phiếu số 1")
	teller.typeKeys("1\r")
	teller.Want("Đã nhập đủ 1 phiếu")
	s.term.Await("F4  Công bố kết quả")
	last := s.savedMeeting().Head()
	if seat, machine := last.EnteredBy(); seat != meeting.CountSeat || machine != "lan" {
		t.Errorf("the paper was entered by %s", last.Seat)
	}
}

func TestBook_FollowsChangeOnClusterBeforeExport(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	w := newChainWriter(t, etcdtest.Start(t, 1).URL())
	t.Cleanup(func() { _ = w.Close() })
	for _, id := range []string{"first", "second"} {
		w.hold()
		w.saveAndSchedule(id)
	}
	app, err := tui.New(w.Backend, tui.Options{Now: time.Now, Lang: lang.English, Peers: w.Keeper.(tui.Peers)})
	fixture.Must(t, err)
	term := teadriver.NewTerminal(t, 140, 40)
	term.Run(app)
	term.Want("8 open")
	term.Type("\r")
	term.Want("· unsigned")

	first, err := data.Fold(w.Source(), "first")
	fixture.Must(t, err)
	w.m = first
	w.record(time.Now(), meeting.ConfidentialitySet{Item: "boats", Confidential: true})
	fixture.Must(t, w.Append("first", w.m.Head()))
	term.Send(tea.KeyPressMsg{Code: tea.KeyF7})
	term.Want("now confidential")
	second, err := data.Fold(w.Source(), "second")
	if err != nil || len(second.Carried()) > 0 {
		t.Errorf("the actions were not withheld: %v", err)
	}
}
