package archive

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// Gaps lists the events that are missing from a meeting record that was
// recovered from a damaged database.
type Gaps struct {
	Known   uint64 // the original number of events, or 0 if that is unknown
	Missing []Span // in order, up to Known or the last surviving event
}

// A Span is an inclusive range of event sequence numbers.
type Span struct{ From, To uint64 }

// GapsIn returns the ranges of sequence numbers that are missing from events,
// which must be sorted by Seq. The known argument is the original number of
// events, or 0 if that is unknown.
func GapsIn(events []meeting.Event, known uint64) *Gaps {
	g := &Gaps{Known: known}
	addGap := func(from, to uint64) {
		if from <= to {
			g.Missing = append(g.Missing, Span{from, to})
		}
	}
	next := uint64(1)
	for _, e := range events {
		addGap(next, e.Seq-1)
		next = e.Seq + 1
	}
	addGap(next, known)
	return g
}

// validate returns an error if g contradicts itself. If g states the original
// number of events, some must be missing, and the last event must not lie
// beyond that number. A nil g is valid.
func (g *Gaps) validate(last meeting.Event) error {
	if g != nil && g.Known != 0 && (len(g.Missing) == 0 || g.Known < last.Seq) {
		return fmt.Errorf("a salvage of %d events that lacks none", g.Known)
	}
	return nil
}

// A gapsHeader is the part of an archive header that marks the record as
// incomplete.
type gapsHeader struct {
	Known   uint64 `json:"of"`
	Missing string `json:"missing"` // "5, 9-12"
}

// toHeader returns g as written in an archive header, or nil if g is nil.
func (g *Gaps) toHeader() *gapsHeader {
	if g == nil {
		return nil
	}
	return &gapsHeader{g.Known, g.Numbers(len(g.Missing))}
}

// Numbers formats the sequence numbers of the missing events, as in "5, 9-12".
// After maxSpans ranges it ends the list with an ellipsis.
func (g *Gaps) Numbers(maxSpans int) string {
	var ranges []string
	for _, s := range g.Missing[:min(maxSpans, len(g.Missing))] {
		text := strconv.FormatUint(s.From, 10)
		if s.To > s.From {
			text += "-" + strconv.FormatUint(s.To, 10)
		}
		ranges = append(ranges, text)
	}
	if len(g.Missing) > maxSpans {
		ranges = append(ranges, "…")
	}
	return strings.Join(ranges, ", ")
}

// maxSpansInMessage is the number of missing ranges that a message lists.
const maxSpansInMessage = 12

// Words returns a phrase that describes the gaps, such as "missing events: 5,
// 9-12".
func (g *Gaps) Words() lang.Text {
	missing := lang.Text{"thiếu bản ghi %s", "missing events: %s"}.With(g.Numbers(maxSpansInMessage))
	unknownEnd := lang.Text{"có thể thiếu phần cuối", "the end may be missing"}
	switch {
	case g.Known != 0:
		return missing
	case len(g.Missing) == 0:
		return unknownEnd
	}
	return lang.Same("%s, %s").With(missing, unknownEnd)
}

// partialError returns the fault.ErrPartial which reports that the archive read
// from path has missing events.
func (a Archive) partialError(path string) error {
	return lang.Errorf(fault.ErrPartial, lang.Text{
		"Tệp %s là hồ sơ %s được khôi phục nhưng không đầy đủ. Tệp có %d bản ghi còn nguyên vẹn (%s).",
		"%s is an incomplete recovered record of meeting %s. It has %d intact event(s) (%s).",
	}, fault.OneLine(path), a.ID, len(a.Events), a.Gaps.Words())
}

// Partial reports whether err wraps fault.ErrPartial, which means that a record
// has missing events but the remaining ones are valid.
func Partial(err error) bool { return errors.Is(err, fault.ErrPartial) }
