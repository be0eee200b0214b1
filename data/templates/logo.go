package templates

import (
	"bytes"
	"errors"
	"image"
	_ "image/jpeg" // a logo may be one
	"image/png"
	"io"
	"io/fs"
	"path/filepath"

	"golang.org/x/image/draw"

	"thuky/data/regular"
	"thuky/meeting/lang"
)

// OwnLogo is the office's logo in a folder, logo.png or logo.jpg, as a PNG that every format can hold; nil where there is none.
func OwnLogo(folder string) ([]byte, error) {
	for _, name := range []string{"logo.png", "logo.jpg", "logo.jpeg"} {
		path := filepath.Join(folder, name)
		f, err := regular.Open(path)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, refused(path, err)
		}
		logo, ok := printable(f)
		if err := f.Close(); err != nil || ok {
			return logo, refused(path, err)
		}
		return nil, inFile(path, 0, lang.Errorf(nil, lang.Text{
			"không phải ảnh PNG hay JPEG đến 25 triệu điểm ảnh, nên văn bản được ghi không có biểu trưng: lưu lại ảnh nhỏ hơn, hoặc xóa tệp.",
			"is no PNG or JPEG of at most 25 million pixels, so the papers were written without it: save a smaller picture, or delete the file.",
		}))
	}
	return nil, nil
}

// printable reads a picture and sets it on white, no larger than print can show.
func printable(src io.ReadSeeker) ([]byte, bool) {
	const most, longest = 25_000_000, 800 // pixels that are read, and that are kept of the longer side
	size, _, err := image.DecodeConfig(src)
	if err != nil || size.Width < 1 || size.Height < 1 || size.Width > most/size.Height {
		return nil, false
	}
	if _, err := src.Seek(0, io.SeekStart); err != nil {
		return nil, false
	}
	picture, _, err := image.Decode(src)
	if err != nil {
		return nil, false
	}
	side := max(size.Width, size.Height, longest)
	flat := image.NewRGBA(image.Rect(0, 0, max(1, size.Width*longest/side), max(1, size.Height*longest/side)))
	draw.Draw(flat, flat.Rect, image.White, image.Point{}, draw.Src)
	draw.BiLinear.Scale(flat, flat.Rect, picture, picture.Bounds(), draw.Over, nil)
	var out bytes.Buffer
	err = png.Encode(&out, flat)
	return out.Bytes(), err == nil
}
