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
	mostSeats = 8
	valid     = 15 * time.Minute // a code that nobody has used
)

// Presence says how far somebody has come.
type Presence int

// From the invitation to the seat, and away from it where the link was cut.
const (
	Invited Presence = iota
	Waiting          // at the door: the code was right, and the secretary has yet to say so
	Present
	Away
)

// Guest is somebody who was invited to a seat.
type Guest struct {
	Seat string // says what may be entered there: see meeting.MayEnter
	Name string // the person's
	From string // the device: who is logged in there, and its address
	Here Presence
	Code string // lets a device in, once
	// Early says that an earlier version of the program gave the seat, by whose rule the record names the device.
	Early bool

	until time.Time     // the code is valid; zero: as long as the server listens
	lost  time.Time     // its link, the last time
	known string        // the address of the device that was let in
	link  *link         // of the seat; nil while there is none
	door  *link         // that waits to be let in
	let   chan struct{} // closed once the secretary lets it in
}

// Invite makes a seat for somebody, and the code that opens it.
func (s *Server) Invite(seat, who string) (Guest, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	g := s.find(Guest{Seat: seat, Name: who})
	switch {
	case g != nil && g.Here == Present:
		return *g, nil
	case g == nil && len(s.guests) >= mostSeats:
		return Guest{}, text.ErrTooManyDevices
	case g == nil:
		g = &Guest{Seat: seat, Name: who}
		s.guests = append(s.guests, g)
	}
	g.Code, g.until = newCode(), time.Now().Add(valid)
	s.tell()
	return *g, nil
}

// newCode is eight digits, which any keyboard has.
func newCode() string {
	n, _ := rand.Int(rand.Reader, big.NewInt(1e8)) // it never fails
	return fmt.Sprintf("%08d", n)
}

// sum is what is kept of a code. Without this computer's key it tells nothing, and with its dash it cannot be typed in the code's place.
func (s *Server) sum(code string) string {
	if strings.Contains(code, "-") { // it is one, of the last time
		return code
	}
	mac := hmac.New(sha256.New, s.key)
	mac.Write([]byte(code))
	return fmt.Sprintf("sum-%x", mac.Sum(nil))
}

// kept is what is known of a guest the next time that the program runs. It gets into backups, so that Code is a sum.
type kept struct {
	Seat  string `json:"Seat"`
	Name  string `json:"Name"`
	Code  string `json:"Code"`
	Known string `json:"Known"`
	Exact bool   `json:"Exact"` // not in what an earlier version has kept: see Guest.Early
}

// Kept is what is to be given to Open, so that those who were here come back; empty where there is nobody.
func (s *Server) Kept() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	var all []kept
	for _, g := range s.guests {
		all = append(all, kept{g.Seat, g.Name, s.sum(g.Code), g.known, !g.Early})
	}
	if all == nil {
		return ""
	}
	raw, _ := json.Marshal(all) // texts
	return string(raw)
}

// recall gives the guests that Kept has told.
func recall(raw string) (guests []*Guest) {
	var all []kept
	if raw == "" || json.Unmarshal([]byte(raw), &all) != nil { // they are invited anew
		return nil
	}
	for _, k := range all[:min(len(all), mostSeats)] {
		g := &Guest{
			Seat: k.Seat, Name: k.Name, Code: k.Code, known: k.Known, Here: Away, Early: !k.Exact, lost: time.Now(),
		}
		if k.Known == "" {
			g.Here, g.until = Invited, time.Now().Add(valid)
		}
		guests = append(guests, g)
	}
	return guests
}

// Guests are all who were invited, as things stand.
func (s *Server) Guests() (all []Guest) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, g := range s.guests {
		all = append(all, *g)
	}
	return all
}

// find gives the guest with a name at a seat.
func (s *Server) find(g Guest) *Guest {
	i := slices.IndexFunc(s.guests, func(x *Guest) bool { return x.Seat == g.Seat && name.Equal(x.Name, g.Name) })
	if i < 0 {
		return nil
	}
	return s.guests[i]
}

// LetIn lets a device in that waits.
func (s *Server) LetIn(g Guest) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if x := s.find(g); x != nil && x.Here == Waiting {
		x.Here = Present
		close(x.let)
		s.tell()
	}
}

// Dismiss takes a seat away, and its device with it.
func (s *Server) Dismiss(g Guest) {
	s.mu.Lock()
	defer s.mu.Unlock()
	x := s.find(g)
	if x == nil {
		return
	}
	s.guests = slices.DeleteFunc(s.guests, func(y *Guest) bool { return y == x })
	for _, l := range x.links() {
		l.part("")
	}
	s.tell()
}

// links are those of the guest's devices.
func (g *Guest) links() []*link {
	return slices.DeleteFunc([]*link{g.link, g.door}, func(l *link) bool { return l == nil })
}

// wrongCodes is how many codes were typed that let nobody in, and at which address the last.
func (s *Server) wrongCodes() (n int, from string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.wrong, s.wrongAt
}

// enter finds whom a code was made for. It is used up by that.
func (s *Server) enter(typed, from string) (found *Guest) {
	code := strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || r == '-' {
			return -1
		}
		return r
	}, typed)
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, g := range s.guests {
		if hmac.Equal([]byte(s.sum(code)), []byte(s.sum(g.Code))) && (g.until.IsZero() || time.Now().Before(g.until)) {
			found = g
		}
	}
	if found == nil {
		s.wrong, s.wrongAt = s.wrong+1, from
		s.tell()
		return nil
	}
	found.Code, found.until = newCode(), time.Time{} // the next time, after a cut link
	return found
}

// left notes that a link has gone, from the seat or from the door.
func (s *Server) left(g *Guest, l *link) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch l {
	case g.door:
		switch g.door = nil; {
		case g.link != nil:
			g.Here = Present
		case g.known != "":
			g.Here, g.lost = Away, time.Now()
		default:
			g.Here = Invited
		}
	case g.link:
		if g.link = nil; g.door == nil {
			g.Here, g.lost = Away, time.Now()
		}
	default:
		return
	}
	s.tell()
}
