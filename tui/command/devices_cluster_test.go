package command

import (
	"errors"
	"os/exec"
	"sync/atomic"
	"testing"

	"thuky/data/demo"
	"thuky/data/etcd"
	"thuky/data/etcd/etcdtest"
	"thuky/meeting"
)

// A device that one machine has admitted enters ballot papers into the record
// that the cluster shares.
func TestDevices_CountOnCluster(t *testing.T) {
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
