package stored

import (
	"thuky/meeting"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/desk/home"
	"thuky/tui/internal/ledger"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/scores"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/shell/retrace"
)

// Store holds the records of meetings and their drafts.
type Store interface {
	ledger.Store
	home.Records
	// Draft returns a saved draft, or nil if there is none.
	Draft(id, key string) ([]byte, error)
}

// A Meeting is a meeting and its drafts, as read from the store.
type Meeting struct {
	ID        string
	Record    *meeting.Meeting
	Drafts    map[string]string
	DraftErrs []error             // errors from drafts that could not be read
	Err       error               // set if the meeting record could not be read
	Followed  *minutebook.Meeting // the meeting before it was brought up to date; nil if it was not
}

// Load reads the meeting with the given ID, and its drafts.
func Load(store Store, id string) Meeting {
	loaded := Meeting{ID: id, Drafts: map[string]string{}}
	loaded.Record, loaded.Err = home.LoadMeeting(store, id)
	if loaded.Err != nil {
		return loaded
	}
	keys := append(ViewKeys(), typing.DraftKey, retrace.DraftKey)
	keys = append(append(keys, ui.DraftKeys(loaded.Record)...), scores.DraftKeys()...)
	for _, r := range loaded.Record.OpenRounds() {
		keys = append(keys, vote.DraftKeys(r)...)
	}
	for _, key := range keys {
		value, err := store.Draft(id, key)
		if err != nil {
			loaded.DraftErrs = append(loaded.DraftErrs, err)
		} else if len(value) > 0 {
			loaded.Drafts[key] = string(value)
		}
	}
	return loaded
}

// FollowAndLoad is like Load, but first brings the meeting up to date with earlier ones.
func FollowAndLoad(store Store, shelf *minutebook.Shelf, clerk minutebook.Clerk, id string) Meeting {
	followed := shelf.Find(id)
	if followed != nil && clerk.Follow(followed) != nil {
		followed = nil // the open meeting tries again, and reports the error
	}
	loaded := Load(store, id)
	loaded.Followed = followed
	return loaded
}
