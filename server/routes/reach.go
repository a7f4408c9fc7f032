package routes

import (
	"net"
	"net/http"
	"net/netip"
	"slices"
)

// reachable are the addresses at which the class finds this site, the likeliest first: the one that the server was told, else
// those of this machine in its networks. There is none where only this machine can ask.
func (s *Server) reachable(r *http.Request) []string {
	if s.URL != "" {
		return []string{s.URL}
	}
	var all []string
	host, port, err := net.SplitHostPort(r.Host)
	if err != nil {
		host, port = r.Host, ""
	}
	if !isThisMachine(host) {
		all = append(all, s.origin(r)) // whoever asks has found it by that
	}
	listens, err := netip.ParseAddrPort(s.listens())
	if err != nil || r.TLS != nil {
		return all
	}
	if port == "" {
		port = "80"
	}
	for _, ip := range inNetworks(listens.Addr()) {
		if address := "http://" + net.JoinHostPort(ip.String(), port); !slices.Contains(all, address) {
			all = append(all, address)
		}
	}
	return all
}

// listens is where the server listens; "" before it does.
func (s *Server) listens() string {
	if a, ok := s.listening.Load().(string); ok {
		return a
	}
	return ""
}

func isThisMachine(host string) bool {
	ip, err := netip.ParseAddr(host)
	return host == "localhost" || err == nil && ip.IsLoopback()
}

// isNear tells whether a host is found in its own network alone: a phone with mobile data does not get there.
func isNear(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	ip, err := netip.ParseAddr(host)
	return err == nil && ip.IsPrivate()
}

// inNetworks are the addresses under which other machines reach a listener, the one that leads out first: the others may be
// those of virtual machines on this one.
func inNetworks(listens netip.Addr) []netip.Addr {
	if listens.IsLoopback() {
		return nil
	}
	if !listens.IsUnspecified() {
		return []netip.Addr{listens.Unmap()}
	}
	own, err := net.InterfaceAddrs()
	if err != nil {
		return nil // nobody is told an address then: the page says how to give one
	}
	var all []netip.Addr
	for _, a := range own {
		prefix, err := netip.ParsePrefix(a.String())
		if ip := prefix.Addr(); err == nil && ip.Is4() && ip.IsGlobalUnicast() {
			all = append(all, ip)
		}
	}
	if i := slices.Index(all, leadsOut()); i > 0 {
		all[0], all[i] = all[i], all[0]
	}
	return all
}

// leadsOut is this machine's address towards the rest of the world. Nothing is sent for it: a datagram socket only looks the
// way up. The address asked for is one of those that are kept for documentation.
func leadsOut() netip.Addr {
	way, err := net.Dial("udp4", "192.0.2.1:9")
	if err != nil {
		return netip.Addr{} // there is no such way
	}
	defer way.Close()
	from, _ := netip.ParseAddrPort(way.LocalAddr().String())
	return from.Addr()
}
