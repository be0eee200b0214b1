package paper

import (
	"thuky/meeting"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// HeadSignature returns the signature block that ends the documents which the
// organisation's head signs, such as the notice of conclusions.
func HeadSignature(m *meeting.Meeting) document.Signature { return prose.NewWriter(m).HeadSignature() }
