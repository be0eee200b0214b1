package render_test

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"testing"

	"pgregory.net/rapid"

	_ "thuky/meeting/seeded"

	"thuky/tui/internal/roomview/canvas"
)

var whiteOnBlack = canvas.Palette{Inks: []canvas.Blend{{Front: color.RGBA{0xff, 0xff, 0xff, 0xff}}}}

// The tiles add up to the drawing for any size of cell, even if a sixel
// terminal draws only the complete stripes of each.
func TestTiles_LoseNoPixel(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		g := canvas.Grid{
			Columns: rapid.IntRange(1, 40).Draw(t, "columns"), Rows: rapid.IntRange(1, 60).Draw(t, "rows"),
			Cell:     image.Pt(rapid.IntRange(5, 12).Draw(t, "width"), rapid.IntRange(9, 25).Draw(t, "height")),
			FewTiles: rapid.Bool().Draw(t, "few"),
		}
		var d canvas.Drawing
		want, got := image.NewGray(g.Bounds()), image.NewGray(g.Bounds())
		for range rapid.IntRange(1, 12).Draw(t, "boxes") {
			right, bottom := g.Bounds().Dx(), g.Bounds().Dy()-(canvas.SixelHeight-1)
			x, y := rapid.IntRange(0, right-1).Draw(t, "x"), rapid.IntRange(0, bottom-1).Draw(t, "y")
			w, h := rapid.IntRange(1, 200).Draw(t, "w"), rapid.IntRange(1, bottom-y).Draw(t, "h")
			d.Boxes = append(d.Boxes, canvas.Box{X: float64(x), Y: float64(y), W: float64(w), H: float64(h)})
			d.Boxes[len(d.Boxes)-1].Reach = float64(w % 3 * w)
			draw.Draw(want, image.Rect(x, y, x+w, y+h), image.White, image.Point{}, draw.Src)
		}
		tiles := new(canvas.Painter).Tiles(d, whiteOnBlack, g)
		for _, tile := range tiles {
			area := image.Rect(0, 0, tile.Width*g.Cell.X, tile.Height*g.Cell.Y/canvas.SixelHeight*canvas.SixelHeight)
			area = area.Add(image.Pt(tile.X*g.Cell.X, tile.Y*g.Cell.Y))
			draw.Draw(got, area, tile.Image, tile.Image.Bounds().Min, draw.Src)
		}
		if !bytes.Equal(got.Pix, want.Pix) || (g.FewTiles && len(tiles) > 9) {
			t.Fatalf("the %d tiles are too many, or differ from the drawing", len(tiles))
		}
	})
}

func TestTiles_KeysFollowColours(t *testing.T) {
	var p canvas.Painter
	d, g := canvas.Drawing{Boxes: []canvas.Box{{W: 5, H: 5}}}, canvas.Grid{Columns: 1, Rows: 1, Cell: image.Pt(10, 20)}
	red := canvas.Palette{Inks: []canvas.Blend{{Front: color.RGBA{R: 0xff, A: 0xff}}}}
	white, other, again := p.Tiles(d, whiteOnBlack, g), p.Tiles(d, red, g), p.Tiles(d, whiteOnBlack, g)
	if white[0].Key == other[0].Key || white[0].Key != again[0].Key {
		t.Errorf("white has the keys %q and %q, and red %q", white[0].Key, again[0].Key, other[0].Key)
	}
}

func TestCanPaint_CoversVietnameseAndMarks(t *testing.T) {
	for s, want := range map[string]bool{
		"Ẫẫ Ệệ Ỡỡ Ựự Đđ ₫\u00a0✓•–…·“Ж": true, "中": false, "م": false, "e\u0301": false,
	} {
		for _, weight := range []canvas.Weight{canvas.Regular, canvas.Bold} {
			if got := (canvas.Drawing{Texts: []canvas.Text{{Text: s, Weight: weight}}}).CanPaint(); got != want {
				t.Errorf("%q: got %v, want %v", s, got, want)
			}
		}
	}
}
