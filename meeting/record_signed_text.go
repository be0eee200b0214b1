package meeting

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/phrase"
)

// SignedTextStored stores a part of the text of the minutes as they were signed, so that no later
// version of the program can reword them. These events directly follow [MinutesSigned], and are
// undone with it. Function Sign of package paper builds them.
//
// The Text of all public parts, joined in order, is one JSON value, and so is that of the
// confidential parts. This package does not decode it. Version 1 has the form that package
// meeting/internal/signedtext defines.
type SignedTextStored struct {
	AsOf         uint64   `json:"as_of"` // the last event before the signing
	Confidential bool     `json:"confidential,omitempty"`
	Text         []string `json:"text"`
	More         bool     `json:"more,omitempty"`   // another part follows
	Merged       bool     `json:"merged,omitempty"` // some part has a table with merged cells
}

var _ = registerEvent[SignedTextStored]()

var errChangedWhileSigning = newUserError("the record changed after the minutes were written", lang.Text{
	"Hồ sơ vừa có thay đổi nên chưa ghi là đã ký. Hãy xem lại biên bản rồi xác nhận lại.",
	"The record has just changed, so the minutes are not marked as signed. Check them and try again.",
})

// SignedText holds the minutes that were stored at the signing. Its slices must not be modified.
type SignedText struct {
	// Public and Confidential hold the Text of the [SignedTextStored] events. A view from
	// [Meeting.Public] has no Confidential text.
	Public, Confidential []string

	Letterhead  Letterhead // at the signing
	Phrases     phrase.Set // at the signing
	Corrections int        // the number of Meeting.Amendments at the signing
}

// storedSigning collects the [SignedTextStored] events of a signing.
type storedSigning struct {
	SignedText
	parts      uint64
	isComplete bool
}

// SignedText returns the stored text of the signed minutes. It reports false if the minutes are
// not signed, or if [Meeting.IsSignedWithoutText].
func (m *Meeting) SignedText() (text SignedText, stored bool) {
	if !m.signed.isComplete {
		return SignedText{}, false
	}
	return m.signed.SignedText, true
}

// IsSignedWithoutText reports whether the minutes are signed, but the record lacks their text, so
// that they must be written afresh. Earlier releases stored none, and a recovered record may end
// before the last part.
func (m *Meeting) IsSignedWithoutText() bool { return !m.Signing.IsZero() && !m.signed.isComplete }

// SignWithText returns the event payloads that sign the minutes and store the given text; see
// [SignedTextStored]. No string may exceed [MaxText]. Save the result in one write.
func (m *Meeting) SignWithText(public, confidential []string) []Body {
	const maxBytesPerRune = len(`\u0000`)
	const stringsPerEvent = MaxEventSize/(MaxText*maxBytesPerRune) - 1
	var parts []SignedTextStored
	for text := range slices.Chunk(public, stringsPerEvent) {
		parts = append(parts, SignedTextStored{Text: text})
	}
	for text := range slices.Chunk(confidential, stringsPerEvent) {
		parts = append(parts, SignedTextStored{Text: text, Confidential: true})
	}

	// The key may lie across two parts. Within a JSON string, its quotes would be escaped.
	hasMerges := strings.Contains(strings.Join(slices.Concat(public, confidential), ""), `"merges":`)
	bodies := []Body{m.Sign()}
	for i, part := range parts {
		part.AsOf, part.More, part.Merged = m.Head().Seq, i < len(parts)-1, hasMerges
		bodies = append(bodies, part)
	}
	return bodies
}

// Kind returns the name and version of the event in the record.
func (b SignedTextStored) Kind() string {
	return eventKindWithFeatures("signed-text-stored/1", mergedFeature.asSliceIf(b.Merged))
}

func (SignedTextStored) isUndoneWithPreviousEvent() bool { return true }

// check also rejects a text that was written before the last change to the record. It might
// lack that change, or publish an item that has become confidential.
func (b SignedTextStored) check(m *Meeting, _ time.Time) error {
	last := m.history.last
	mayPrecede := []string{MinutesSigned{}.Kind(), MinutesSigned{FullNotes: true}.Kind(), b.Kind()}
	return firstError(
		refuseIf(m.Signing.IsZero(), ErrNotAdjourned),
		refuseIf(m.signed.isComplete || !slices.Contains(mayPrecede, last.Kind), ErrAdjourned),
		refuseIf(len(b.Text) == 0, ErrNoChange),
		refuseIf(b.AsOf != last.Seq-m.signed.parts-1, errChangedWhileSigning),
	)
}

func (b SignedTextStored) apply(m *Meeting, _ Event) {
	s := &m.signed
	if b.Confidential {
		s.Confidential = slices.Concat(s.Confidential, b.Text)
	} else {
		s.Public = slices.Concat(s.Public, b.Text)
	}
	s.Letterhead, s.Phrases, s.Corrections = m.Info.Letterhead, m.Phrases, len(m.Amendments)
	s.parts, s.isComplete = s.parts+1, !b.More
}
