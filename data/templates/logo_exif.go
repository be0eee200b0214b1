package templates

import "image"

// applyOrientation returns a copy of src, rotated and mirrored as its EXIF orientation
// requires. The bounds of src must start at the origin.
func applyOrientation(src *image.RGBA, orientation int) *image.RGBA {
	// The stored picture is mirrored first, then its axes are swapped.
	steps := [...]struct{ mirrorX, mirrorY, swap bool }{
		2: {mirrorX: true},
		3: {mirrorX: true, mirrorY: true},
		4: {mirrorY: true},
		5: {swap: true},
		6: {mirrorY: true, swap: true},
		7: {mirrorX: true, mirrorY: true, swap: true},
		8: {mirrorX: true, swap: true},
	}[orientation]

	width, height := src.Rect.Dx(), src.Rect.Dy()
	bounds := src.Rect
	if steps.swap {
		bounds = image.Rect(0, 0, height, width)
	}

	dst := image.NewRGBA(bounds)
	for y := range height {
		for x := range width {
			toX, toY := x, y
			if steps.mirrorX {
				toX = width - 1 - x
			}
			if steps.mirrorY {
				toY = height - 1 - y
			}
			if steps.swap {
				toX, toY = toY, toX
			}
			dst.SetRGBA(toX, toY, src.RGBAAt(x, y))
		}
	}
	return dst
}
