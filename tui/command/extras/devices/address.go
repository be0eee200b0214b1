package devices

import (
	"net"
	"net/netip"
)

// A LocalAddress is an IP address at which this machine can be reached.
type LocalAddress struct {
	Network string // the name of the network interface, such as "Wi-Fi"
	Host    netip.Addr
}

var loopback = LocalAddress{Host: netip.AddrFrom4([4]byte{127, 0, 0, 1})}

// LocalAddresses returns the IPv4 addresses of the active network interfaces,
// except link-local ones. The last element is always the loopback address.
func LocalAddresses() []LocalAddress {
	var out []LocalAddress
	networks, _ := net.Interfaces() // On failure, the loopback address remains.
	for _, n := range networks {
		if n.Flags&net.FlagUp == 0 || n.Flags&net.FlagLoopback != 0 {
			continue
		}
		addrs, _ := n.Addrs()
		for _, a := range addrs {
			p, err := netip.ParsePrefix(a.String())
			if err == nil && p.Addr().Is4() && !p.Addr().IsLinkLocalUnicast() {
				out = append(out, LocalAddress{n.Name, p.Addr()})
			}
		}
	}
	return append(out, loopback)
}
