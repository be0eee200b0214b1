package templates

import (
	"bytes"
	"cmp"
	"errors"
	"image"
	_ "image/gif"  // see pictureFormats
	_ "image/jpeg" // see pictureFormats
	"image/png"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	_ "golang.org/x/image/bmp" // see pictureFormats
	"golang.org/x/image/draw"
	_ "golang.org/x/image/webp" // see pictureFormats

	"thuky/data/disk"
	"thuky/data/internal/exif"
	"thuky/data/regular"
	"thuky/meeting/lang"
)

// The limits of a logo or background. The pixel count bounds the memory for decoding.
// The side bounds the memory for scaling, which grows with the number of rows.
const (
	maxLogoBytes  = 32 << 20
	maxLogoPixels = 25_000_000
	maxLogoSide   = 16_000 // pixels
)

// pictureFormats lists the formats that are read. Other packages register more.
var pictureFormats = []string{"png", "jpeg", "gif", "bmp", "webp"}

// A pictureUse describes one use of a picture in the organisation's folder.
type pictureUse struct {
	names []string    // of the file, without its extension, in order of preference
	side  int         // the longer side, in pixels, to which a large picture is reduced
	paper image.Image // shows through the transparent parts
	loss  lang.Text   // the consequence of an unusable file
}

var (
	printedLogo = pictureUse{[]string{"logo"}, 800, image.White, lang.Text{
		"văn bản được ghi không có biểu trưng", "the documents have no logo",
	}}
	slideLogo = pictureUse{[]string{"slide-emblem", "logo"}, 800, image.Transparent, lang.Text{
		"hình chiếu không có biểu trưng", "the slides have no logo",
	}}
	slideBackground = pictureUse{[]string{"slide-background", "background"}, 1920, image.Transparent, lang.Text{
		"hình chiếu không có ảnh nền", "the slides have no background picture",
	}}
)

func (u pictureUse) bytesError() error {
	return lang.Errorf(ErrRange, lang.Text{
		"tệp lớn hơn %d MiB nên %s. Hãy dùng một bản nhỏ hơn của ảnh.",
		"the file is larger than %d MiB, so %s. Use a smaller copy of the picture.",
	}, maxLogoBytes>>20, u.loss)
}

func (u pictureUse) formatError() error {
	return lang.Errorf(nil, lang.Text{
		"thuky không đọc được tệp này như ảnh PNG, JPEG, WebP, GIF hay BMP nên %s. Hãy mở ảnh rồi lưu lại dưới dạng PNG.",
		"thuky cannot read the file as a PNG, JPEG, WebP, GIF or BMP picture, so %s. " +
			"Open the picture and save it again as PNG.",
	}, u.loss)
}

func (u pictureUse) sizeError(size image.Config) error {
	return lang.Errorf(ErrRange, lang.Text{
		"ảnh có %d × %d điểm ảnh, vượt giới hạn %d điểm ảnh mỗi cạnh hoặc %d triệu điểm ảnh tất cả, " +
			"nên %s. Hãy dùng một bản nhỏ hơn của ảnh.",
		"the picture is %d × %d pixels and the limit is %d on each side and %d million in all, " +
			"so %s. Use a smaller copy of the picture.",
	}, size.Width, size.Height, maxLogoSide, maxLogoPixels/1_000_000, u.loss)
}

// OwnLogo returns the organisation's logo (logo.png, logo.jpg or the like in
// folder) as an upright, opaque PNG that every format can hold. It returns nil
// if there is no such file.
//
// A file that is not a valid picture is refused with [ErrInput]. So is one that
// exceeds [maxLogoBytes], [maxLogoPixels] or [maxLogoSide], before any pixel is
// decoded; that error also wraps [ErrRange].
func OwnLogo(folder string) ([]byte, error) {
	logo, err := printedLogo.load(folder)
	if logo == nil {
		return nil, err
	}
	var out bytes.Buffer
	err = png.Encode(&out, logo)
	return out.Bytes(), err
}

// OwnSlidePictures returns the organisation's pictures for slides: its logo, which keeps
// its transparency, and its background (background.png or the like in folder). The
// pictures of [SetSlideEmblem] and [SetSlideBackground] take precedence.
//
// A picture is nil if there is no such file, or if it is refused as [OwnLogo] describes.
// The other picture is still returned, and err gives the first reason.
func OwnSlidePictures(folder string) (logo, background image.Image, err error) {
	logo, logoErr := slideLogo.load(folder)
	background, err = slideBackground.load(folder)
	return logo, background, cmp.Or(logoErr, err)
}

// load returns the first picture in folder that has one of the names of u, or nil if there
// is none.
func (u pictureUse) load(folder string) (image.Image, error) {
	for _, name := range u.names {
		for _, extension := range []string{".png", ".jpg", ".jpeg", ".jfif", ".webp", ".gif", ".bmp"} {
			f, err := regular.Open(filepath.Join(folder, name+extension))
			if err == nil {
				return u.decodeAndClose(f)
			}
			if !errors.Is(err, fs.ErrNotExist) {
				return nil, wrapReadError(filepath.Join(folder, name+extension), err)
			}
		}
	}
	return nil, nil
}

// decodeAndClose returns the picture in f.
func (u pictureUse) decodeAndClose(f *os.File) (image.Image, error) {
	file, err := u.read(f)
	if err = cmp.Or(err, f.Close()); err != nil {
		return nil, wrapReadError(f.Name(), err)
	}
	picture, err := u.decode(file)
	if err != nil {
		return nil, inputError(f.Name(), 0, err)
	}
	return picture, nil
}

// SetSlideEmblem copies the picture at path into folder, where it replaces the logo on slides
// but not in documents. An empty path removes that copy. A picture that is refused, as
// [OwnLogo] describes, changes nothing.
func SetSlideEmblem(folder, path string) error { return slideLogo.save(folder, path) }

// SetSlideBackground is like [SetSlideEmblem] for the background of slides.
func SetSlideBackground(folder, path string) error { return slideBackground.save(folder, path) }

// save writes the picture at path to folder, under the first name of u. It removes that file
// if path is empty.
func (u pictureUse) save(folder, path string) error {
	target := filepath.Join(folder, u.names[0]+".png")
	if path == "" {
		if err := disk.Remove(target); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}
	f, err := regular.Open(path)
	if err != nil {
		return wrapReadError(path, err)
	}
	u.loss = lang.Text{"hình chiếu vẫn như cũ", "the slides are unchanged"}
	picture, err := u.decodeAndClose(f)
	if err != nil {
		return err
	}
	return disk.Write(target, func(f *os.File) error { return png.Encode(f, picture) }, disk.Rename)
}

// read returns the contents of f. It reads nothing if f is too large.
func (u pictureUse) read(f *os.File) ([]byte, error) {
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	if info.Size() > maxLogoBytes {
		return nil, inputError(f.Name(), 0, u.bytesError())
	}
	file := make([]byte, info.Size())
	_, err = io.ReadFull(f, file)
	return file, err
}

// decode converts the content of a file to an upright picture, with no more pixels
// than its use needs.
func (u pictureUse) decode(file []byte) (image.Image, error) {
	size, format, err := image.DecodeConfig(bytes.NewReader(file))
	supported := slices.Contains(pictureFormats, format)
	if err != nil || !supported || size.Width < 1 || size.Height < 1 {
		return nil, u.formatError()
	}
	if max(size.Width, size.Height) > maxLogoSide || size.Width*size.Height > maxLogoPixels {
		return nil, u.sizeError(size)
	}
	picture, _, err := image.Decode(bytes.NewReader(file))
	if err != nil {
		return nil, u.formatError()
	}
	side := max(size.Width, size.Height, u.side)
	width, height := max(1, size.Width*u.side/side), max(1, size.Height*u.side/side)
	flat := image.NewRGBA(image.Rect(0, 0, width, height))
	draw.Draw(flat, flat.Rect, u.paper, image.Point{}, draw.Src)
	draw.BiLinear.Scale(flat, flat.Rect, picture, picture.Bounds(), draw.Over, nil)
	return applyOrientation(flat, exif.Orientation(file)), nil
}
