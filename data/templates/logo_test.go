package templates

import (
	"bytes"
	"errors"
	"image"
	"image/jpeg"
	"image/png"
	"os"
	"path/filepath"
	"strings"
	"testing"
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
