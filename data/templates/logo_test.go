package templates

import (
	"bytes"
	"errors"
	"image"
	"image/gif"
	"image/jpeg"
	"image/png"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/image/bmp"

	"thuky/data/table"
)

func TestOwnLogo_ScalesJPEGAndRejectsTruncatedFile(t *testing.T) {
	folder := t.TempDir()
	if logo, err := OwnLogo(folder); logo != nil || err != nil {
		t.Fatalf("without a file: %d bytes, %v", len(logo), err)
	}
	var photo bytes.Buffer
	err := jpeg.Encode(&photo, image.NewGray(image.Rect(0, 0, 1600, 400)), nil)
	if err = errors.Join(err, os.WriteFile(filepath.Join(folder, "logo.jpg"), photo.Bytes(), 0o600)); err != nil {
		t.Fatal(err)
	}
	logo, err := OwnLogo(folder)
	if size, _ := png.DecodeConfig(bytes.NewReader(logo)); err != nil || size.Width != 800 || size.Height != 200 {
		t.Errorf("it is %d by %d: %v", size.Width, size.Height, err)
	}
	if err := os.WriteFile(filepath.Join(folder, "logo.png"), photo.Bytes()[:300], 0o600); err != nil {
		t.Fatal(err)
	}
	logo, err = OwnLogo(folder)
	if logo != nil || !errors.Is(err, ErrInput) || !strings.Contains(err.Error(), "logo.png") {
		t.Errorf("truncated picture: %d bytes, %v", len(logo), err)
	}
}

func TestOwnSlidePictures_KeepsTransparentLogoBesideBadBackground(t *testing.T) {
	folder := t.TempDir()
	write := func(name string, width, cut int) {
		var file bytes.Buffer
		err := png.Encode(&file, image.NewNRGBA(image.Rect(0, 0, width, 2)))
		err = errors.Join(err, os.WriteFile(filepath.Join(folder, name), file.Bytes()[:file.Len()-cut], 0o600))
		if err != nil {
			t.Fatal(err)
		}
	}
	write("logo.png", 2, 0)
	for _, c := range []struct {
		width, cut int
		want       error
	}{{9, 0, nil}, {9, 20, ErrInput}, {maxLogoSide + 1, 0, ErrRange}} {
		write("background.png", c.width, c.cut)
		logo, background, err := OwnSlidePictures(folder)
		if _, _, _, alpha := logo.At(0, 0).RGBA(); alpha != 0 {
			t.Error("the logo has lost its transparency")
		}
		isExplained := err != nil && strings.Contains(err.Error(), "the slides have no background picture")
		if !errors.Is(err, c.want) || isExplained != (background == nil) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func TestSetSlideEmblem_ReadsPictureByContent(t *testing.T) {
	const webP = "RIFF\x1a\x00\x00\x00WEBPVP8L\x0d\x00\x00\x00\x2f\x00\x00\x00\x10\x07\x10\x11\x11\x88\x88\xfe\x07\x00"
	var asGIF, asBMP, asJPEG bytes.Buffer
	dot := image.NewGray(image.Rect(0, 0, 1, 1))
	err := errors.Join(gif.Encode(&asGIF, dot, nil), bmp.Encode(&asBMP, dot), jpeg.Encode(&asJPEG, dot, nil))
	if err != nil {
		t.Fatal(err)
	}
	for name, content := range map[string][]byte{
		"a.png": []byte(webP), "a.jpg": asGIF.Bytes(), "a": asBMP.Bytes(), "a.txt": asJPEG.Bytes(),
	} {
		folder := t.TempDir()
		path := filepath.Join(folder, name)
		err := errors.Join(os.WriteFile(path, content, 0o600), SetSlideEmblem(folder, path))
		if logo, _, _ := OwnSlidePictures(folder); logo == nil || err != nil {
			t.Errorf("%s was not read: %v", name, err)
		}
		if _, err := table.Read(path, table.Auto); !errors.Is(err, table.ErrPicture) {
			t.Errorf("%s is not recognised as a picture: %v", name, err)
		}
	}
}
