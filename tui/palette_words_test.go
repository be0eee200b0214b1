package tui_test

import (
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestPalette_FindsLetterheadBeforeSigning(t *testing.T) {
	for _, c := range []struct {
		language lang.Lang
		typed    string
	}{
		{lang.English, "signatures"},
		{lang.English, "letterhead"},
		{lang.Vietnamese, "nguoi ky"},
		{lang.Vietnamese, "phan dau"},
	} {
		t.Run(c.typed, func(t *testing.T) {
			s := story.OpenIn(t, c.language, story.Begun(5, 5))
			s.Find(c.typed)
			s.Want(text.NewAgency.In(c.language), text.NewReceivers.In(c.language))
		})
	}
}
