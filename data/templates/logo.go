package templates

import (
	"bytes"
	"cmp"
	"errors"
	"image"
	_ "image/jpeg" // a logo may be a JPEG
	"image/png"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/image/draw"

	"thuky/data/regular"
	"thuky/meeting/lang"
)

// The limits of a logo file. The pixel count bounds the memory for decoding.
// The side bounds the memory for scaling, which grows with the number of rows.
const (
	MaxLogoBytes  = 32 << 20
	MaxLogoPixels = 25_000_000
	MaxLogoSide   = 16_000 // pixels
)

// printedLogoSide is the longer side, in pixels, to which a large logo is reduced.
const printedLogoSide = 800

var (
	errLogoBytes = lang.Errorf(ErrRange, lang.Text{
		"tệp lớn hơn %d MiB nên văn bản được ghi không có biểu trưng. Hãy lưu ảnh nhỏ hơn hoặc xóa tệp.",
		"the file is larger than %d MiB, so the documents have no logo. Save a smaller picture, or delete the file.",
	}, MaxLogoBytes>>20)
	errLogoFormat = lang.Errorf(nil, lang.Text{
		"tệp bị hỏng hoặc không phải ảnh PNG hay JPEG nên văn bản được ghi không có biểu trưng. " +
			"Hãy lưu lại ảnh dưới dạng PNG hoặc JPEG, hoặc xóa tệp.",
		"the file is damaged or is not a PNG or JPEG picture, so the documents have no logo. " +
			"Save the picture again as PNG or JPEG, or delete the file.",
	})
)

func logoSizeError(size image.Config) error {
	return lang.Errorf(ErrRange, lang.Text{
		"ảnh có %d × %d điểm ảnh, vượt giới hạn %d điểm ảnh mỗi cạnh hoặc %d triệu điểm ảnh tất cả, " +
			"nên văn bản được ghi không có biểu trưng. Hãy lưu ảnh nhỏ hơn hoặc xóa tệp.",
		"the picture is %d × %d pixels and the limit is %d on each side and %d million in all, " +
			"so the documents have no logo. Save a smaller picture, or delete the file.",
	}, size.Width, size.Height, MaxLogoSide, MaxLogoPixels/1_000_000)
}

// OwnLogo returns the organisation's logo (logo.png, logo.jpg or logo.jpeg in
// folder) as an upright, opaque PNG that every format can hold. It returns nil
// if there is no such file.
//
// A file that is not a valid picture is refused with [ErrInput]. So is one that
// exceeds [MaxLogoBytes], [MaxLogoPixels] or [MaxLogoSide], before any pixel is
// decoded; that error also wraps [ErrRange].
func OwnLogo(folder string) ([]byte, error) {
	for _, name := range []string{"logo.png", "logo.jpg", "logo.jpeg"} {
		path := filepath.Join(folder, name)
		f, err := regular.Open(path)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, wrapReadError(path, err)
		}
		file, err := readLogoFile(f)
		if err = cmp.Or(err, f.Close()); err != nil {
			return nil, wrapReadError(path, err)
		}
		logo, err := printableLogo(file)
		if err != nil {
			return nil, inputError(path, 0, err)
		}
		return logo, nil
	}
	return nil, nil
}

// readLogoFile returns the contents of f. It reads nothing if f is too large.
func readLogoFile(f *os.File) ([]byte, error) {
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	if info.Size() > MaxLogoBytes {
		return nil, inputError(f.Name(), 0, errLogoBytes)
	}
	file := make([]byte, info.Size())
	_, err = io.ReadFull(f, file)
	return file, err
}

// printableLogo converts a PNG or JPEG file to an upright PNG on a white
// background, with no more pixels than print can show.
func printableLogo(file []byte) ([]byte, error) {
	size, format, err := image.DecodeConfig(bytes.NewReader(file))
	supported := format == "png" || format == "jpeg" // other packages register more formats
	if err != nil || !supported || size.Width < 1 || size.Height < 1 {
		return nil, errLogoFormat
	}
	if max(size.Width, size.Height) > MaxLogoSide || size.Width*size.Height > MaxLogoPixels {
		return nil, logoSizeError(size)
	}
	picture, _, err := image.Decode(bytes.NewReader(file))
	if err != nil {
		return nil, errLogoFormat
	}
	side := max(size.Width, size.Height, printedLogoSide)
	width, height := max(1, size.Width*printedLogoSide/side), max(1, size.Height*printedLogoSide/side)
	flat := image.NewRGBA(image.Rect(0, 0, width, height))
	draw.Draw(flat, flat.Rect, image.White, image.Point{}, draw.Src)
	draw.BiLinear.Scale(flat, flat.Rect, picture, picture.Bounds(), draw.Over, nil)
	var out bytes.Buffer
	err = png.Encode(&out, applyOrientation(flat, exifOrientation(file)))
	return out.Bytes(), err
}
