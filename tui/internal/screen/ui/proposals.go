package ui

import (
	"encoding/json"

	"thuky/meeting"
)

// proposalsDraftKey is the key under which a meeting's [meeting.Proposals] are kept. As a draft,
// they cannot reach a document.
const proposalsDraftKey = "proposals"

// Proposals returns the facts of the last meeting that the open one proposes, including any that
// the secretary has accepted. The caller may change the result.
func (c *Context) Proposals() (p meeting.Proposals) {
	if c.Draft != nil {
		_ = json.Unmarshal([]byte(c.Draft(proposalsDraftKey)), &p) // a missing or damaged draft proposes nothing
	}
	return p
}

// SaveProposals returns the request that keeps p for the open meeting.
func SaveProposals(p meeting.Proposals) SaveDraft {
	raw, _ := json.Marshal(p) // It consists of strings, so this cannot fail.
	return SaveDraft{Key: proposalsDraftKey, Value: string(raw)}
}

// FollowsAnother reports whether the open meeting got proposals, even empty ones, from an earlier meeting.
func (c *Context) FollowsAnother() bool { return c.Draft != nil && c.Draft(proposalsDraftKey) != "" }
