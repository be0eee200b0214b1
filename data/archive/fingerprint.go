package archive

import (
	"strconv"
	"strings"

	"thuky/data/fault"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
)

// A Fingerprint is an event count and a short hash, printed on a document such
// as the minutes. It identifies the state of the meeting record from which the
// document was made.
type Fingerprint struct {
	Events uint64 // the number of events at the time of printing
	Code   string // meeting.Hash.Fingerprint of the last of them
}

// fingerprintPattern matches the event count and the code in printed text, with
// or without surrounding words. The count is the last number before the code.
var fingerprintPattern = lazy.Regexp(`(?:^|[^0-9a-f])([0-9]{1,18})(?: | [^0-9]*[^0-9a-f])` +
	`([0-9a-f]{4}) ?([0-9a-f]{4}) ?([0-9a-f]{4}) ?([0-9a-f]{4})[^\pL\pM\pN]*$`)

// ParseFingerprint parses a printed fingerprint, either bare ("57 1a2b 3c4d
// 5e6f 7a8b") or within its sentence. It returns fault.ErrNotFingerprint if
// text contains none.
func ParseFingerprint(text string) (Fingerprint, error) {
	plain := strings.ToLower(strings.Join(strings.Fields(text), " ")) // documents may use non-breaking spaces
	if parts := fingerprintPattern().FindStringSubmatch(plain); parts != nil {
		if n, err := strconv.ParseUint(parts[1], 10, 64); err == nil && n > 0 {
			return Fingerprint{n, strings.Join(parts[2:], " ")}, nil
		}
	}
	return Fingerprint{}, &fault.Error{Kind: fault.ErrNotFingerprint, Typed: text}
}

// Printed checks that a document with the given fingerprint was printed from
// this record, and returns fault.ErrOtherRecord if not. If the record was
// recovered from a damaged database and lacks the event that the fingerprint
// names, the answer is unknown and the error is fault.ErrPartial.
func (v Verified) Printed(printed Fingerprint) error {
	for _, event := range v.events {
		if event.Seq != printed.Events {
			continue
		}
		if found := event.Hash.Fingerprint(); found != printed.Code {
			return lang.Errorf(fault.ErrOtherRecord, lang.Text{
				"Mã không khớp: hồ sơ %s tại bản ghi số %d có mã %s, không phải %s. " +
					"Hãy kiểm tra mã đã nhập, hoặc tìm đúng hồ sơ đã dùng để in văn bản.",
				"The fingerprint does not match: meeting %s at event %d has %s, not %s. " +
					"Check what you typed, or find the record that the document was printed from.",
			}, v.ID, printed.Events, found, printed.Code)
		}
		return nil
	}
	if v.partialErr != nil {
		return v.partialErr
	}
	return lang.Errorf(fault.ErrOtherRecord, lang.Text{
		"Hồ sơ %s không có bản ghi số %d, chỉ có %d bản ghi. " +
			"Hồ sơ bị thiếu phần cuối, hoặc văn bản được in từ hồ sơ khác.",
		"Meeting %s has no event %d, only %d event(s). " +
			"Its record is incomplete, or the document was printed from another record.",
	}, v.ID, printed.Events, v.Events)
}
