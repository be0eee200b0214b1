package devices

import (
	"net/netip"
	"strings"
	"testing"
)

// Names that differ in diacritics are different guests. Case and tone placement
// make no difference.
func TestInvite_DistinguishesNamesByDiacritics(t *testing.T) {
	h := newTestServer(t)
	hoa := h.mustInvite("Nguyễn Thị Hoa")
	other := h.mustInvite("Nguyễn Thị Hòa")
	if other.Name != "Nguyễn Thị Hòa" || other.Code == hoa.Code || len(h.Guests()) != 2 {
		t.Errorf("the second name was given the invitation %+v", other)
	}
	h.mustInvite("nguyễn thị hoà")
	if len(h.Guests()) != 2 {
		t.Errorf("the guests are %+v", h.Guests())
	}
}

// A saved hash works neither as a code nor on another computer. A plain code
// saved by an earlier version still works.
func TestEncodeGuests_StoresNoUsableCode(t *testing.T) {
	h, other := newTestServer(t), newTestServer(t)
	const code = "12345678"
	reopen := func(h *testServer, guests string) {
		if err := h.Open(h.DefaultPageAddr(netip.MustParseAddr(localHost)), "meeting", guests); err != nil {
			t.Fatal(err)
		}
	}
	reopen(h, `[{"Seat":"count","Name":"Lan","Code":"`+code+`","Known":"127.0.0.1"}]`)
	kept := h.EncodeGuests()
	reopen(h, kept)
	reopen(h, h.EncodeGuests())
	reopen(other, kept)
	hashWorks := h.redeemCode(decodeGuests(kept)[0].Code, localHost) != nil
	worksElsewhere := other.redeemCode(code, localHost) != nil
	if strings.Contains(kept, code) || hashWorks || worksElsewhere {
		t.Errorf("the saved guests %s reveal or accept a code", kept)
	}
	if h.redeemCode(code, localHost) == nil {
		t.Error("the saved guest cannot reconnect with the original code")
	}
}
