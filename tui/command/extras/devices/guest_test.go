package devices

import (
	"net/netip"
	"strings"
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

// What is kept lets nobody in by itself, nor on another computer. A code that an earlier version has kept as it is works still.
func TestNoCodeIsKept(t *testing.T) {
	h, other := newHouse(t), newHouse(t)
	const code = "12345678"
	reopen := func(h *house, guests string) {
		if err := h.Open(Usual(netip.MustParseAddr(here)), "meeting", guests); err != nil {
			t.Fatal(err)
		}
	}
	reopen(h, `[{"Seat":"count","Name":"Lan","Code":"`+code+`","Known":"127.0.0.1"}]`)
	kept := h.Kept()
	reopen(h, kept)
	reopen(h, h.Kept())
	reopen(other, kept)
	if strings.Contains(kept, code) || h.enter(recall(kept)[0].Code, here) != nil || other.enter(code, here) != nil {
		t.Errorf("%s lets somebody in", kept)
	}
	if h.enter(code, here) == nil {
		t.Error("she does not come back")
	}
}
