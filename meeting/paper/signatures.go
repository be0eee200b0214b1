package paper

import (
	"thuky/meeting"
	"thuky/meeting/paper/internal/awards"
	"thuky/meeting/paper/internal/prose"
)

// ProposedSigners returns the initial values for a custom list of the signers of a
// document: the secretary and the chair, if m has them. Each signs under their
// own position, such as "Clerk", or else under the standard title.
func ProposedSigners(m *meeting.Meeting) (signers []meeting.Signer) {
	return prose.ProposedSigners(m)
}

// HeadSignature returns the signature block that ends the documents which the
// organisation's head signs, such as the notice of conclusions.
func HeadSignature(m *meeting.Meeting) Signature { return prose.NewWriter(m).HeadSignature() }

// ProposalSignature returns the usual signature block of the award proposal.
func ProposalSignature(m *meeting.Meeting) Signature { return awards.ProposalSignature(m) }

// SignatureRows divides signatures into rows of at most three. A signature with
// StartsRow set begins a new group. Each group is spread evenly over its rows,
// with longer rows first. Signatures with InGrid set fill rows of their own.
func SignatureRows(signatures []Signature) (rows [][]Signature) {
	return prose.SignatureRows(signatures)
}

// OrderToSign reports false.
//
// Deprecated: Signing stores the text of the minutes, and so their order; see [Sign].
func OrderToSign(*meeting.Meeting) (edit meeting.MinutesEdited, needed bool) { return edit, false }
