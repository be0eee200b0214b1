package screen

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/text"
)

// Told says in short what was done last, and where, for who did not do it.
func Told(c *Context) string {
	trail := c.M.Trail()
	at := len(trail) - 1
	for at > 0 && !moves(trail[at].Body) && len(c.M.Together(&trail[at])) == 0 { // it goes with the one before it
		at--
	}
	return text.Capital(text.EnteredBy(c.Frame, trail[at].Event)) + ": " + undoing(c, &trail[at], c.M.WithoutLast)
}

// Settings are kept for every meeting: see tui.Backend.
type Settings interface {
	Setting(key string) ([]byte, error)
	SaveSetting(key string, value []byte) error
}

// Keep saves a setting to which other machines add too. say gives what is to be saved. Where another machine has saved it since it was
// read, say is asked again, with what it is now.
func Keep(in Settings, key string, say func(now []byte) ([]byte, error)) error {
	value, err := say(nil)
	for err == nil {
		if err = in.SaveSetting(key, value); !errors.Is(err, meeting.ErrChain) {
			return err //nolint:wrapcheck // the backend's own
		}
		var now []byte
		if now, err = in.Setting(key); err == nil {
			value, err = say(now)
		}
	}
	return err
}

// hand tells the paper in hand from the one before it, by who has it and what was entered there last of the round: its number moves as
// others enter papers too.
func (c *Context) hand(r *meeting.Round) string {
	who := cmp.Or(c.Seat, "/"+c.Machine)
	return who + "@" + c.lastPaper(r, who)
}

// inHandStill reports whether marks that were kept are of a paper that is still to be entered, be it that another machine goes on with it.
func (c *Context) inHandStill(r *meeting.Round, hand string) bool {
	who, last, found := strings.Cut(hand, "@")
	return found && c.lastPaper(r, who) == last
}

// lastPaper is the event by which somebody has entered a paper of the round last: a seat or, after a stroke, whoever is at a machine.
func (c *Context) lastPaper(r *meeting.Round, who string) string {
	own := c.M.Round(r.ID)
	for _, s := range slices.Backward(c.M.InForce()) {
		_, machine := s.Event.EnteredBy()
		if _, mended := s.Body.(meeting.PaperMended); !mended && (s.Event.Seat == who || "/"+machine == who) && c.pile(s.Body) == own {
			return strconv.FormatUint(s.Event.Seq, 10)
		}
	}
	return ""
}
