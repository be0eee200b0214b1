package roomview

import (
	"reflect"
	"time"

	"thuky/tui/internal/widget"
)

// A SlideCache remembers the last slide that was drawn. Large letters are slow
// to lay out, and most keys change only the strip below them. The zero value is
// an empty cache.
type SlideCache struct {
	frame     widget.Frame
	picture   Picture
	lines     []string
	pageLabel string
}

// Draw returns the results of [DrawWithoutFooter], from the cache if the slide has not
// changed. The caller must not modify the returned lines.
func (c *SlideCache) Draw(f widget.Frame, p Picture, shown time.Duration) (lines []string, pageLabel string) {
	turnsPages := c.pageLabel != ""
	if turnsPages || f != c.frame || !reflect.DeepEqual(p, c.picture) {
		c.lines, c.pageLabel = DrawWithoutFooter(f, p, shown)
		c.frame, c.picture = f, p
	}
	return c.lines, c.pageLabel
}
