package command

import (
	"image"
	"path/filepath"

	"thuky/data/place"
	"thuky/data/table"
	"thuky/data/templates"
	"thuky/tui/internal/roomview/render"
)

// rendererOptions returns the options for drawing slides on this terminal. The
// logo and the background are next to the database at the given path.
func (p *program) rendererOptions(database string) render.RendererOptions {
	return render.RendererOptions{
		BlockLetters: place.ReadPreferences().BlockLetters,
		SaveBlockLetters: func(on bool) error {
			saved := place.ReadPreferences() // another window may have changed the others
			saved.BlockLetters, p.prefs.BlockLetters = on, on
			return saved.Save()
		},
		Artwork: func() (logo, background image.Image, err error) {
			return templates.OwnSlidePictures(filepath.Dir(database))
		},
		SaveEmblem: func(path string) error {
			return templates.SetSlideEmblem(filepath.Dir(database), table.Pasted(path))
		},
		SaveBackground: func(path string) error {
			return templates.SetSlideBackground(filepath.Dir(database), table.Pasted(path))
		},
	}
}
