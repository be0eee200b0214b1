package devices

import (
	"net"
	"net/netip"
)

// Address is one at which this machine can be reached, and the network that it is in.
type Address struct {
	Network string // as the system calls it: "Wi-Fi"
	Host    netip.Addr
}

// Addresses lists them; the last one is for this machine alone.
func Addresses() []Address {
	var out []Address
	networks, _ := net.Interfaces() // without any there is still this machine
	for _, n := range networks {
		if n.Flags&net.FlagUp == 0 || n.Flags&net.FlagLoopback != 0 {
			continue
		}
		all, _ := n.Addrs()
		for _, a := range all {
			if p, err := netip.ParsePrefix(a.String()); err == nil && p.Addr().Is4() && !p.Addr().IsLinkLocalUnicast() {
				out = append(out, Address{n.Name, p.Addr()})
			}
		}
	}
	return append(out, Address{Host: netip.AddrFrom4([4]byte{127, 0, 0, 1})})
}
