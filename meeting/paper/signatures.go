package paper

import (
	"thuky/meeting"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// HeadSignature returns the signature block that ends the documents which the
// organisation's head signs, such as the notice of conclusions.
func HeadSignature(m *meeting.Meeting) document.Signature { return prose.NewWriter(m).HeadSignature() }

// OrderToSign reports false.
//
// Deprecated: Signing stores the text of the minutes, and so their order; see [Sign].
func OrderToSign(*meeting.Meeting) (edit meeting.MinutesEdited, needed bool) { return edit, false }
