package command

import (
	"path/filepath"

	"thuky/data/place"
	"thuky/data/templates"
	"thuky/tui/internal/roomview"
)

// rendererOptions returns the options for drawing slides on this terminal. The
// logo is the one next to the database at the given path, which documents use.
func (p *program) rendererOptions(database string) roomview.RendererOptions {
	return roomview.RendererOptions{
		BlockLetters: place.ReadPreferences().BlockLetters,
		SaveBlockLetters: func(on bool) error {
			saved := place.ReadPreferences() // another window may have changed the others
			saved.BlockLetters, p.prefs.BlockLetters = on, on
			return saved.Save()
		},
		Logo: func() ([]byte, error) { return templates.OwnLogo(filepath.Dir(database)) },
	}
}
