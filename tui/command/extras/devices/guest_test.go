package devices

import (
	"net/netip"
	"testing"
)

// Two names that differ in their marks have two seats, however they are written.
func TestEachNameHasItsOwnSeat(t *testing.T) {
	h := newHouse(t)
	hoa := h.invites("Nguyễn Thị Hoa")
	if other := h.invites("Nguyễn Thị Hòa"); other.Name != "Nguyễn Thị Hòa" || other.Code == hoa.Code || len(h.Guests()) != 2 {
		t.Errorf("she has the seat of %+v", other)
	}
	if h.invites("nguyễn thị hoà"); len(h.Guests()) != 2 {
		t.Errorf("the guests are %+v", h.Guests())
	}
}

// Who was seated by an earlier version of the program is still known by its rule, also the time after; who is invited now is not.
func TestWhoWasSeatedStaysWhoTheyWere(t *testing.T) {
	h := newHouse(t)
	kept := `[{"Seat":"count","Name":"Nguyễn Thị Hoa","Code":"12345678","Known":"127.0.0.1"}]`
	for range 2 {
		if err := h.Open(Usual(netip.MustParseAddr(here)), "meeting", kept); err != nil {
			t.Fatal(err)
		}
		h.invites("Nguyễn Thị Hoa")
		h.invites("Nguyễn Thị Hòa")
		if all := h.Guests(); len(all) != 2 || !all[0].Early || all[1].Early {
			t.Fatalf("the guests are %+v", all)
		}
		kept = h.Kept()
	}
}
