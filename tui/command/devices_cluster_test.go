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

// Where several machines share one record, a device that was let in at one of them counts for all.
func TestADeviceCountsOnACluster(t *testing.T) {
	if _, err := exec.LookPath("etcd"); err != nil {
		t.Skip("etcd is not installed")
	}
	t.Parallel()
	desk, err := etcd.OpenKeeper(etcdtest.Start(t, 1).URL())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = desk.Close() })
	events, err := demo.Planned()
	if err == nil {
		err = errors.Join(desk.Import(demo.ID, events), desk.SaveSetting("one-screen", []byte("off")))
	}
	if err != nil {
		t.Fatal(err)
	}
	s := &secretary{t: t, clock: &atomic.Int64{}, out: t.TempDir(), store: desk.File()}
	s.at(14, 0)
	server := s.invitesFrom(desk, desk)
	s.issued("1")
	teller := s.seat(server, meeting.CountSeat, "Lan")
	teller.Want("phiếu số 1")
	teller.types("1\r")
	teller.Want("Đã nhập đủ 1 phiếu")
	s.term.Await("F4  Công bố kết quả")
	last := s.meeting().Head()
	if seat, machine := last.EnteredBy(); seat != meeting.CountSeat || machine != "lan" {
		t.Errorf("the paper was entered by %s", last.Seat)
	}
}
