package meeting

import (
	"bytes"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Hash is the SHA-256 that ties an event to the one before it.
type Hash [sha256.Size]byte

// String gives the hash as 64 lower-case hexadecimal digits.
func (h Hash) String() string { return hex.EncodeToString(h[:]) }

// Short gives the first eight digits, enough to tell things apart.
func (h Hash) Short() string { return h.String()[:8] }

// Fingerprint gives the first sixteen digits, in fours: the form printed on paper, long enough that nobody finds another
// record with the same.
func (h Hash) Fingerprint() string {
	s := h.String()
	return s[:4] + " " + s[4:8] + " " + s[8:12] + " " + s[12:16]
}

// MaxEventSize is the largest encoded event, in bytes, that is read or written. The largest honest one, the
// set-up of a meeting with thousands of delegates, stays well below it.
const MaxEventSize = 4 << 20

// timeLayout is how an event's times are written: UTC, milliseconds, always the same width.
const timeLayout = "2006-01-02T15:04:05.000Z"

// Errors of a record, not of a decision: what is read is not what was written.
var (
	// ErrEventForm is returned for a line that is not an event in its one canonical form.
	ErrEventForm = fault("not an event in canonical form", lang.Text{"Bản ghi bị hỏng.", "The record is damaged."})
	// ErrChain is returned for an event that does not follow from the one before it.
	ErrChain = fault("event does not follow the one before it",
		lang.Text{"Bản ghi không nối tiếp nhau.", "The record's chain is broken."})
)

// SecretarySeat is the seat of who keeps the record: unless another is named, it is there that things are entered.
const SecretarySeat = "secretary"

// Event is one line of the record. It is never changed once sealed: what happened later is a later event.
type Event struct {
	Seq      uint64          // 1 for the first, no gaps
	At       time.Time       // when it was recorded; UTC, whole milliseconds
	Occurred time.Time       // when it happened; the secretary may have set it back
	Seat     string          // who entered it: SecretarySeat, or who helps there; of several machines with its own: "secretary/laptop-2"
	Kind     string          // what it is, with its version: "item-begun/1"
	Body     json.RawMessage // the Body of that kind, compact JSON, as first written
	Prev     Hash            // the hash of the event before; zero for the first
	Hash     Hash            // over all of the above
}

// EnteredBy is the seat without the machine it is at, and that machine: empty where one machine holds the record.
func (e Event) EnteredBy() (seat, machine string) {
	seat, machine, _ = strings.Cut(e.Seat, "/")
	return seat, machine
}

// enteredAt reports whether e was entered at a machine; the empty name stands for all of them but the devices of those who help. What
// names none, from before the record came to several machines, is everybody's.
func (e Event) enteredAt(machine string) bool {
	seat, at := e.EnteredBy()
	if _, helps := seatKinds[seat]; helps && at != "" {
		return at == machine
	}
	return machine == "" || at == "" || at == machine
}

// Seal gives e its place after prev and computes its hash. Pass the zero Event to seal a first event.
func (e Event) Seal(prev Event) Event {
	e.Seq, e.Prev = prev.Seq+1, prev.Hash
	e.At, e.Occurred = e.At.UTC().Truncate(time.Millisecond), e.Occurred.UTC().Truncate(time.Millisecond)
	e.Hash = e.digest()
	return e
}

// Follows reports, as an error that wraps ErrChain, why e cannot stand after prev in a record.
func (e Event) Follows(prev Event) error {
	sum := e.digest()
	switch {
	case e.Seq != prev.Seq+1:
		return fmt.Errorf("%w: event %d stands after event %d", ErrChain, e.Seq, prev.Seq)
	case e.Prev != prev.Hash:
		return fmt.Errorf("%w: event %d names another predecessor", ErrChain, e.Seq)
	case subtle.ConstantTimeCompare(sum[:], e.Hash[:]) != 1:
		return fmt.Errorf("%w: event %d does not match its own hash", ErrChain, e.Seq)
	}
	return nil
}

// digest hashes the length-prefixed raw bytes of every field but Hash, so that no two events share an input.
func (e Event) digest() Hash {
	var buf bytes.Buffer
	field := func(b []byte) {
		buf.Write(binary.BigEndian.AppendUint64(nil, uint64(len(b))))
		buf.Write(b)
	}
	field(binary.BigEndian.AppendUint64(nil, e.Seq))
	field([]byte(e.At.UTC().Format(timeLayout)))
	field([]byte(e.Occurred.UTC().Format(timeLayout)))
	field([]byte(e.Seat))
	field([]byte(e.Kind))
	field(e.Body)
	field(e.Prev[:])
	return sha256.Sum256(buf.Bytes())
}

// Encode writes e as one line of JSON without a line break, the only form DecodeEvent accepts.
func (e Event) Encode() []byte {
	b := make([]byte, 0, len(e.Body)+320)
	b = append(b, `{"seq":`...)
	b = strconv.AppendUint(b, e.Seq, 10)
	b = append(b, `,"at":"`...)
	b = e.At.UTC().AppendFormat(b, timeLayout)
	b = append(b, `","occurred":"`...)
	b = e.Occurred.UTC().AppendFormat(b, timeLayout)
	b = append(b, `","seat":"`...)
	b = append(b, e.Seat...)
	b = append(b, `","kind":"`...)
	b = append(b, e.Kind...)
	b = append(b, `","body":`...)
	b = append(b, e.Body...)
	b = append(b, `,"prev":"`...)
	b = hex.AppendEncode(b, e.Prev[:])
	b = append(b, `","hash":"`...)
	b = hex.AppendEncode(b, e.Hash[:])
	return append(b, `"}`...)
}

// writable says why a new event could not be read back. Its body is for DecodeBody to look at.
func (e Event) writable() error {
	if n := len(e.Encode()); n > MaxEventSize {
		return tooLarge(n)
	}
	if !plainWord(e.Seat) {
		return fmt.Errorf("%w: the seat %q is not one word", ErrEventForm, e.Seat)
	}
	return nil
}

func tooLarge(n int) error {
	return fmt.Errorf("%w: %d bytes, more than %d", ErrEventForm, n, MaxEventSize)
}

// DecodeEvent reads one encoded event. A line that would not be written again byte for byte is refused with an
// error that wraps ErrEventForm; whether the event follows from the one before is for Follows to say.
func DecodeEvent(line []byte) (Event, error) {
	if len(line) > MaxEventSize {
		return Event{}, tooLarge(len(line))
	}
	var raw struct {
		Seq      uint64          `json:"seq"`
		At       string          `json:"at"`
		Occurred string          `json:"occurred"`
		Seat     string          `json:"seat"`
		Kind     string          `json:"kind"`
		Body     json.RawMessage `json:"body"`
		Prev     string          `json:"prev"`
		Hash     string          `json:"hash"`
	}
	if err := json.Unmarshal(line, &raw); err != nil {
		return Event{}, fmt.Errorf("%w: %w", ErrEventForm, err)
	}
	e := Event{Seq: raw.Seq, Seat: raw.Seat, Kind: raw.Kind, Body: raw.Body}
	var errs [4]error
	e.At, errs[0] = time.Parse(timeLayout, raw.At)
	e.Occurred, errs[1] = time.Parse(timeLayout, raw.Occurred)
	errs[2] = decodeHash(&e.Prev, raw.Prev)
	errs[3] = decodeHash(&e.Hash, raw.Hash)
	if err := errors.Join(errs[:]...); err != nil {
		return Event{}, fmt.Errorf("%w: %w", ErrEventForm, err)
	}
	var compact bytes.Buffer
	if err := json.Compact(&compact, e.Body); err != nil || !bytes.Equal(compact.Bytes(), e.Body) {
		return Event{}, fmt.Errorf("%w: the body of event %d is not compact", ErrEventForm, e.Seq)
	}
	if !plainWord(e.Seat) || !plainWord(e.Kind) || !bytes.Equal(e.Encode(), line) {
		return Event{}, fmt.Errorf("%w: event %d is not written as this program writes it", ErrEventForm, e.Seq)
	}
	return e, nil
}

func decodeHash(h *Hash, s string) error {
	if len(s) != 2*len(h) {
		return fmt.Errorf("a hash has %d digits, not %d", 2*len(h), len(s))
	}
	_, err := hex.Decode(h[:], []byte(s))
	return err
}

// plainWord reports whether s needs no escaping: lower-case letters, digits, '-' and '/'.
func plainWord(s string) bool {
	for i := range len(s) {
		c := s[i]
		if (c < 'a' || c > 'z') && (c < '0' || c > '9') && c != '-' && c != '/' {
			return false
		}
	}
	return s != ""
}

// MaxText is the longest text, in runes, that any field of an event may hold.
const MaxText = 20_000

// Body is what happened: one of the exported types of this package that end in a past participle. A body is both
// the question ("may the item begin?") and, once recorded, the answer.
type Body interface {
	// Kind is the body's name in the record, with its version. The form of a version never changes: records of earlier years
	// must fold for ever.
	Kind() string
	// check says why the body may not happen to m at that time, as a Refusal, or nil.
	check(m *Meeting, at time.Time) error
	// apply makes it so. It cannot fail: the body has been checked, or fits.
	apply(m *Meeting, e Event)
}

// fitter is a body whose event keeps what was decided. Its rules are asked once, by Decide; whoever reads the event only asks
// whether it fits, and apply copies it. So a rule may change without a new version. A body that is no fitter is held to its check
// whenever it is read: what must be stricter there becomes the next version.
type fitter interface {
	// fits says why apply could not make it so: what it names is not there, or a number is out of range.
	fits(m *Meeting) error
}

// completer is a body that one asks for with less than its event keeps: the rules give the rest.
type completer interface {
	// complete is the body with the rest. Where the rules give none it stays as it is, and its check says why.
	complete(m *Meeting) Body
}

// complete is a body as its event keeps it.
func (m *Meeting) complete(b Body) Body {
	if c, ok := b.(completer); ok {
		return c.complete(m)
	}
	return b
}

// kinds decodes each kind there is.
var kinds = map[string]func([]byte) (Body, error){}

// register makes a body known under its kind, and under the kinds of the later versions of its form.
func register[B Body](later ...string) struct{} {
	var zero B
	decode := func(raw []byte) (Body, error) {
		var b B
		dec := json.NewDecoder(bytes.NewReader(raw))
		dec.DisallowUnknownFields()
		if err := dec.Decode(&b); err != nil {
			return nil, err
		}
		if _, err := dec.Token(); err != io.EOF {
			return nil, fmt.Errorf("something stands after the body")
		}
		return b, nil
	}
	for _, kind := range append(later, zero.Kind()) {
		kinds[kind] = decode
	}
	return struct{}{}
}

// versioned is a kind in its second version where a body needs that, else in its first.
func versioned(kind string, second bool) string {
	if second {
		return kind + "/2"
	}
	return kind + "/1"
}

// Kinds lists every kind of event, sorted.
func Kinds() []string { return slices.Sorted(maps.Keys(kinds)) }

// EncodeBody writes a body as compact JSON. Text that is not clean (see name.NormalizeText) is refused with ErrText.
func EncodeBody(b Body) (json.RawMessage, error) {
	var buf bytes.Buffer
	enc := json.NewEncoder(&buf)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(b); err != nil {
		return nil, refuse(ErrBody, err.Error())
	}
	raw := bytes.TrimSuffix(buf.Bytes(), []byte("\n"))
	if err := checkText(raw); err != nil {
		return nil, err
	}
	return raw, nil
}

// sameBody reports whether two bodies would be recorded alike.
func sameBody(a, b Body) (bool, error) {
	x, err := EncodeBody(a)
	y, err2 := EncodeBody(b)
	return bytes.Equal(x, y), first(err, err2)
}

// DecodeBody reads the body of an event: a known kind, no unknown or repeated field, clean text.
func DecodeBody(e Event) (Body, error) {
	decode, ok := kinds[ListedKind(e.Kind)]
	if !ok {
		return nil, refuse(ErrUnknownKind, e.Kind)
	}
	b, err := decode(e.Body)
	if err != nil {
		return nil, refuse(ErrBody, e.Kind, err.Error())
	}
	// Writing it again shows repeated fields, other spellings of a number and whatever else a lenient reader lets by.
	again, err := EncodeBody(b)
	if err != nil {
		return nil, err
	}
	if !bytes.Equal(again, e.Body) || b.Kind() != e.Kind {
		return nil, refuse(ErrBody, e.Kind)
	}
	return b, nil
}

// checkText looks at every string in raw, which encoding/json has written.
func checkText(raw []byte) error {
	for i := 0; i < len(raw); i++ {
		if raw[i] != '"' {
			continue
		}
		begin, plain := i, true
		for i++; raw[i] != '"'; i++ {
			if raw[i] <= ' ' || raw[i] >= 0x7f || raw[i] == '\\' {
				plain = false
			}
			if raw[i] == '\\' {
				i++
			}
		}
		if plain && i-begin <= MaxText {
			continue // a word of ASCII, as most are, is clean
		}
		var s string
		if within := raw[begin+1 : i]; bytes.IndexByte(within, '\\') < 0 && utf8.Valid(within) { // it stands for itself
			s = string(within)
		} else if err := json.Unmarshal(raw[begin:i+1], &s); err != nil {
			return refuse(ErrBody, err.Error())
		}
		if !name.Recordable(s) || utf8.RuneCountInString(s) > MaxText {
			return refuse(ErrText, name.Normalize(s))
		}
	}
	return nil
}

// identityFields keeps what identities has found, by the type of body.
var identityFields sync.Map

// identities are the fields of a body that name a thing of the meeting.
func identities(b Body) map[string][]int {
	body := reflect.TypeOf(b)
	if fields, known := identityFields.Load(body); known {
		return fields.(map[string][]int)
	}
	fields := map[string][]int{}
	if body != nil && body.Kind() == reflect.Struct {
		for _, f := range reflect.VisibleFields(body) {
			if f.Type == reflect.TypeFor[ID]() {
				fields[f.Name] = f.Index
			}
		}
	}
	identityFields.Store(body, fields)
	return fields
}

// named is the identity that a body has in a field; empty where there is no such field.
func named(b Body, field string) ID {
	at, ok := identities(b)[field]
	if !ok {
		return ""
	}
	return ID(reflect.ValueOf(b).FieldByIndex(at).String())
}

// sameThing reports whether two bodies of one type are about the same thing, as far as they name one.
func sameThing(a, b Body) bool {
	if reflect.TypeOf(a) != reflect.TypeOf(b) {
		return false
	}
	one := false
	for field := range identities(a) {
		id := named(a, field)
		if id != named(b, field) {
			return false
		}
		one = one || id != ""
	}
	return one
}

// SetsAnew reports whether a body gives something a value that another has given one: whoever decides it should have seen that.
// What only adds, as a paper to its pile, does not.
func SetsAnew(b, set Body) bool {
	switch b := b.(type) {
	case InfoChanged, LetterheadAmended, PhrasesSet, CriteriaSet, ClusterHeadsNamed: // there is one of each
		return reflect.TypeOf(b) == reflect.TypeOf(set)
	case PaperMended:
		other, ok := set.(PaperMended)
		return ok && b.Round == other.Round && b.Paper == other.Paper
	case PaperSealed, PaperRecounted, PaperHanded:
		return false
	}
	return sameThing(b, set)
}

// RoundOf is the round that an event is about, or nil: the one it has opened, or changed in whatever way.
func (m *Meeting) RoundOf(b Body) *Round {
	if r := m.Round(named(b, "Round")); r != nil {
		return r
	}
	return m.Round(named(b, "ID"))
}

// DecisionOf is the decision that an event has made, or nil.
func (m *Meeting) DecisionOf(b Body) *Decision { return m.Decision(named(b, "ID")) }

// TitleOf is the title whose candidates an event has changed, or nil.
func (m *Meeting) TitleOf(b Body) *Title { return m.Title(named(b, "Title")) }

// Seats of those who help the secretary. Each enters what is its own and nothing else, and takes back only that.
const (
	TellerSeat = "second-teller" // the teller who counts again
	CountSeat  = "teller"        // a teller who counts in another room
	NotesSeat  = "deputy"        // who writes down what is said
	// ObserverSeat is that of somebody who only reads.
	ObserverSeat = "observer"
)

// seatKinds is what is entered at a seat, by its kind without the version. Who is not in it may enter everything.
var seatKinds = map[string][]string{
	TellerSeat:   {"recount-begun", "paper-recounted", "recount-ended"},
	CountSeat:    {"paper-sealed", "paper-mended"},
	ObserverSeat: nil,
	NotesSeat:    {"speech-noted", "directive-given", "directive-changed"},
}

// MayEnter says why something is not for a seat to enter, or nil.
func MayEnter(seat string, b Body) error {
	seat, _, _ = strings.Cut(seat, "/")
	kinds, bound := seatKinds[seat]
	if !bound {
		return nil
	}
	switch b.(type) {
	case Undone, UndoneAlone, Redone:
		return nil // of what, the meeting knows
	}
	kind, _, _ := strings.Cut(b.Kind(), "/")
	return refuseIf(!slices.Contains(kinds, kind), ErrSeat)
}

// entitled says why an event does not belong to the seat at which it was entered, or nil.
func (m *Meeting) entitled(e Event, b Body) error {
	if err := MayEnter(e.Seat, b); err != nil {
		return err
	}
	var seq uint64
	switch b := b.(type) {
	case Undone:
		seq = b.Seq
	case UndoneAlone:
		seq = b.Seq
	case Redone:
		seq = b.Seq
	}
	seat, _ := e.EnteredBy()
	if _, bound := seatKinds[seat]; !bound || seq == 0 || seq > uint64(len(m.history.trail)) {
		return nil
	}
	return refuseIf(m.history.trail[seq-1].Event.Seat != e.Seat, ErrSeat)
}
