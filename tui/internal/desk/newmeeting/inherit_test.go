package newmeeting

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"thuky/meeting"
)

// A new field of meeting.Info must be copied by withEnteredDetails, or be listed here.
var inheritedDetails = []string{
	"Agency", "Symbol", "Receiver", "Number", "ProposalNumber", "ProposalDate", "Addressee", "Proposal", "Authority",
	"Signatory", "Signer", "Quorum", "Head", "Deputy", "Pledge", "Notice", "Settings", "Submitter", "Attached",
	"Conclusions",
}

func TestWithEnteredDetails_CopiesOrLeavesEveryField(t *testing.T) {
	for _, field := range reflect.VisibleFields(reflect.TypeFor[meeting.Info]()) {
		if field.Anonymous {
			continue
		}
		var entered meeting.Info
		setNonZero(reflect.ValueOf(&entered).Elem().FieldByIndex(field.Index))
		isCopied := !reflect.ValueOf(withEnteredDetails(meeting.Info{}, entered)).IsZero()
		if isListed := slices.Contains(inheritedDetails, field.Name); isCopied == isListed {
			t.Errorf("Info.%s is copied: %t; it is listed as inherited: %t", field.Name, isCopied, isListed)
		}
	}
}

// setNonZero gives v, or the first field of v, a value other than zero.
func setNonZero(v reflect.Value) {
	switch {
	case v.Type() == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf(time.Unix(1, 0)))
	case v.Kind() == reflect.Struct:
		setNonZero(v.Field(0))
	case v.Kind() == reflect.String:
		v.SetString("x")
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
	default:
		v.SetInt(1)
	}
}
