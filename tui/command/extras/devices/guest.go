package devices

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"time"
	"unicode"

	"thuky/meeting/name"
	"thuky/tui/internal/text"
)

const (
	maxGuests    = 8
	codeLifetime = 15 * time.Minute // of an unused invitation code
)

// Presence is the connection state of a guest.
type Presence int

// The states of a guest, in their usual order.
const (
	Invited Presence = iota // has a code but has not connected
	Waiting                 // entered a correct code and awaits the secretary's approval
	Present                 // admitted and connected
	Away                    // admitted, but the connection was lost
)

// A Guest is a person who has been invited to work at another device.
type Guest struct {
	Role     string // determines what the guest may enter; see meeting.MayEnter
	Name     string // the person's name
	Device   string // the SSH user name and address of the guest's device
	Presence Presence
	Code     string // lets a device connect once

	codeExpiry     time.Time     // zero if Code is valid as long as the server runs
	disconnectedAt time.Time     // when the connection was last lost
	admittedHost   string        // the address of the device that was admitted
	conn           *deviceConn   // the admitted connection, or nil
	waitingConn    *deviceConn   // the connection that awaits admission, or nil
	admitted       chan struct{} // closed when the secretary admits waitingConn
}

// Invite adds a guest with the given role and name, and returns the guest with
// a new code. An existing guest gets a new code unless they are connected. It
// returns an error if there are too many guests.
func (s *Server) Invite(role, guestName string) (Guest, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	g := s.findGuest(Guest{Role: role, Name: guestName})
	switch {
	case g != nil && g.Presence == Present:
		return *g, nil
	case g == nil && len(s.guests) >= maxGuests:
		return Guest{}, text.ErrTooManyDevices
	case g == nil:
		g = &Guest{Role: role, Name: guestName}
		s.guests = append(s.guests, g)
	}
	g.Code, g.codeExpiry = newCode(), time.Now().Add(codeLifetime)
	s.notifyChange()
	return *g, nil
}

// newCode returns a random code of eight digits, which any keyboard can type.
func newCode() string {
	n, _ := rand.Int(rand.Reader, big.NewInt(1e8)) // rand.Reader never fails.
	return fmt.Sprintf("%08d", n)
}

// hashCode returns the keyed hash under which a code is saved. The hash reveals
// nothing without this computer's host key. It cannot be typed instead of the
// code, because it has a dash and dashes are stripped from input.
func (s *Server) hashCode(code string) string {
	if strings.Contains(code, "-") { // It is already a hash, restored from an earlier run.
		return code
	}
	mac := hmac.New(sha256.New, s.key)
	mac.Write([]byte(code))
	return fmt.Sprintf("sum-%x", mac.Sum(nil))
}

// A savedGuest is the stored form of a guest. It is included in backups, so
// Code is a hash.
type savedGuest struct {
	Role         string `json:"Seat"`
	Name         string `json:"Name"`
	Code         string `json:"Code"`
	AdmittedHost string `json:"Known"`
}

// EncodeGuests returns the guests in the form that [Server.Open] accepts, so
// that they can reconnect after a restart. It returns "" if there are none.
func (s *Server) EncodeGuests() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	var saved []savedGuest
	for _, g := range s.guests {
		saved = append(saved, savedGuest{g.Role, g.Name, s.hashCode(g.Code), g.admittedHost})
	}
	if saved == nil {
		return ""
	}
	raw, _ := json.Marshal(saved) // Strings always encode.
	return string(raw)
}

// decodeGuests parses the result of [Server.EncodeGuests].
func decodeGuests(raw string) (guests []*Guest) {
	var saved []savedGuest
	if raw == "" || json.Unmarshal([]byte(raw), &saved) != nil { // The guests must be invited again.
		return nil
	}
	for _, k := range saved[:min(len(saved), maxGuests)] {
		g := &Guest{
			Role: k.Role, Name: k.Name, Code: k.Code, Presence: Away,
			admittedHost: k.AdmittedHost, disconnectedAt: time.Now(),
		}
		if k.AdmittedHost == "" {
			g.Presence, g.codeExpiry = Invited, time.Now().Add(codeLifetime)
		}
		guests = append(guests, g)
	}
	return guests
}

// Guests returns a snapshot of all invited guests.
func (s *Server) Guests() (guests []Guest) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, g := range s.guests {
		guests = append(guests, *g)
	}
	return guests
}

// findGuest returns the guest with g's role and name, or nil. The caller must
// hold s.mu.
func (s *Server) findGuest(g Guest) *Guest {
	i := slices.IndexFunc(s.guests, func(x *Guest) bool { return x.Role == g.Role && name.Equal(x.Name, g.Name) })
	if i < 0 {
		return nil
	}
	return s.guests[i]
}

// Admit admits the waiting device of g. It does nothing if g is not waiting.
func (s *Server) Admit(g Guest) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if guest := s.findGuest(g); guest != nil && guest.Presence == Waiting {
		guest.Presence = Present
		close(guest.admitted)
		s.notifyChange()
	}
}

// Dismiss removes g from the guests and disconnects their devices.
func (s *Server) Dismiss(g Guest) {
	s.mu.Lock()
	defer s.mu.Unlock()
	guest := s.findGuest(g)
	if guest == nil {
		return
	}
	s.guests = slices.DeleteFunc(s.guests, func(y *Guest) bool { return y == guest })
	for _, l := range guest.conns() {
		l.disconnect("")
	}
	s.notifyChange()
}

// conns returns the guest's admitted and waiting connections, omitting nil
// ones.
func (g *Guest) conns() []*deviceConn {
	return slices.DeleteFunc([]*deviceConn{g.conn, g.waitingConn}, func(l *deviceConn) bool { return l == nil })
}

// wrongCodes returns the number of wrong codes entered and the host that sent
// the last one.
func (s *Server) wrongCodes() (n int, lastHost string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.wrongCodeCount, s.wrongCodeHost
}

// redeemCode returns the guest whose invitation code was typed, and replaces
// that code so that it works only once. If the code is wrong or has expired, it
// notes the attempt and the host that made it, and returns nil.
func (s *Server) redeemCode(typed, host string) (found *Guest) {
	code := strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || r == '-' {
			return -1
		}
		return r
	}, typed)
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, g := range s.guests {
		matches := hmac.Equal([]byte(s.hashCode(code)), []byte(s.hashCode(g.Code)))
		if matches && (g.codeExpiry.IsZero() || time.Now().Before(g.codeExpiry)) {
			found = g
		}
	}
	if found == nil {
		s.wrongCodeCount, s.wrongCodeHost = s.wrongCodeCount+1, host
		s.notifyChange()
		return nil
	}
	found.Code, found.codeExpiry = newCode(), time.Time{} // The new code is for reconnecting.
	return found
}

// noteDisconnect updates the connection state of the guest g after one of their
// connections has closed, whether it was admitted or still waiting.
func (s *Server) noteDisconnect(g *Guest, conn *deviceConn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch conn {
	case g.waitingConn:
		g.waitingConn = nil
		switch {
		case g.conn != nil:
			g.Presence = Present
		case g.admittedHost != "":
			g.Presence, g.disconnectedAt = Away, time.Now()
		default:
			g.Presence = Invited
		}
	case g.conn:
		g.conn = nil
		if g.waitingConn == nil {
			g.Presence, g.disconnectedAt = Away, time.Now()
		}
	default:
		return
	}
	s.notifyChange()
}
