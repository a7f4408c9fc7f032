package program

import (
	"fmt"
	"net"
	"net/netip"
)

// exposure returns the lines that say who can reach the server's listeners, and what they can do there. admin is nil if it is disabled.
func (o *serveOptions) exposure(site, admin net.Addr, interfaces func() []netip.Addr) (lines []string) {
	at := addrPort(site)
	direct := !at.Addr().IsLoopback()
	switch {
	case direct:
		lines = remoteURLs("it", at, interfaces)
	case o.url != "":
		lines = []string{fmt.Sprintf("It listens on %s, so other machines reach it only through a proxy on this one.", at)}
	default:
		lines = []string{"Only this machine can reach it."}
	}
	switch {
	case !direct && o.url == "":
	case o.rooms.openKey == "":
		lines = append(lines, "Anyone who reaches it can create classes and rooms. To require a key, set --open-key.")
	default:
		lines = append(lines, "Creating a class or a room needs the key of --open-key.")
	}
	if direct {
		lines = append(lines, fmt.Sprintf("To accept only this machine's connections, set --addr 127.0.0.1:%d.", at.Port()))
	}
	if admin == nil || addrPort(admin).Addr().IsLoopback() {
		return lines
	}
	lines = append(lines, remoteURLs("the admin address", addrPort(admin), interfaces)...)
	return append(lines, fmt.Sprintf("Anyone who reaches that can read the metrics; admin requests need the data directory's secret. "+
		"To keep it private, set --admin-addr 127.0.0.1:%d.", addrPort(admin).Port()))
}

func addrPort(listening net.Addr) netip.AddrPort {
	a := listening.(*net.TCPAddr).AddrPort()
	return netip.AddrPortFrom(a.Addr().Unmap(), a.Port())
}

// remoteURLs returns a heading and the URLs of a listener that is not on loopback.
func remoteURLs(what string, at netip.AddrPort, interfaces func() []netip.Addr) []string {
	hosts := []netip.Addr{at.Addr()}
	if at.Addr().IsUnspecified() {
		hosts = interfaces()
	}
	lines := []string{"Other machines can reach " + what + ", unless a firewall stops them, at:"}
	for _, host := range hosts {
		needsZone := host.Is6() && host.IsLinkLocalUnicast() // which browsers don't accept in a URL
		listens := host.Is4() || at.Addr().Is6()             // the IPv6 wildcard also accepts IPv4
		if listens && !needsZone && !host.IsLoopback() {
			lines = append(lines, "  http://"+netip.AddrPortFrom(host, at.Port()).String())
		}
	}
	if len(lines) == 1 {
		return []string{fmt.Sprintf("Other machines can reach %s on port %d of any network that this one joins.", what, at.Port())}
	}
	return lines
}

// interfaceAddresses returns the addresses of the network interfaces that are up. It leaves out what the system refuses to list, as it
// does under systemd's RestrictAddressFamilies.
func interfaceAddresses() (all []netip.Addr) {
	interfaces, _ := net.Interfaces()
	for _, i := range interfaces {
		if i.Flags&net.FlagRunning == 0 {
			continue
		}
		networks, _ := i.Addrs()
		for _, network := range networks {
			if prefix, err := netip.ParsePrefix(network.String()); err == nil {
				all = append(all, prefix.Addr())
			}
		}
	}
	return all
}
