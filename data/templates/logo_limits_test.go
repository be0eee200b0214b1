package templates

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"image"
	"image/color"
	"image/jpeg"
	"image/png"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/data/internal/exif"
	"thuky/meeting/lang"
)

// pngHeaderSize is the length of a PNG file's signature and IHDR chunk.
const pngHeaderSize = 33

func pngChunk(name string, data []byte) []byte {
	body := append([]byte(name), data...)
	chunk := append(binary.BigEndian.AppendUint32(nil, uint32(len(data))), body...)
	return binary.BigEndian.AppendUint32(chunk, crc32.ChecksumIEEE(body))
}

// pngHeader returns the start of a 16-bit RGBA PNG file, without pixels.
func pngHeader(width, height int, interlace byte) []byte {
	size := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, uint32(width)), uint32(height))
	return append([]byte("\x89PNG\r\n\x1a\n"), pngChunk("IHDR", append(size, 16, 6, 0, 0, interlace))...)
}

func jpegSegment(marker byte, data []byte) []byte {
	return append(binary.BigEndian.AppendUint16([]byte{0xff, marker}, uint16(len(data)+2)), data...)
}

// jpegHeader returns the start of a progressive CMYK JPEG file, up to the data of its first scan.
func jpegHeader(width, height int) []byte {
	frame := binary.BigEndian.AppendUint16(binary.BigEndian.AppendUint16([]byte{8}, uint16(height)), uint16(width))
	return slices.Concat(
		[]byte{0xff, 0xd8},
		jpegSegment(0xee, []byte("Adobe\x00\x64\x00\x00\x00\x00\x02")),
		jpegSegment(0xdb, append([]byte{0}, bytes.Repeat([]byte{1}, 64)...)),
		jpegSegment(0xc2, append(frame, 4, 1, 0x11, 0, 2, 0x11, 0, 3, 0x11, 0, 4, 0x11, 0)),
		jpegSegment(0xc4, append([]byte{0, 1}, make([]byte, 16)...)), // one code: the bit 0 is a difference of 0
		jpegSegment(0xda, []byte{4, 1, 0, 2, 0, 3, 0, 4, 0, 0, 0, 0}),
	)
}

// logoFolder returns a new folder whose logo is file.
func logoFolder(t *testing.T, file []byte) string {
	t.Helper()
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, "logo.png"), file, 0o600); err != nil {
		t.Fatal(err)
	}
	return folder
}

func wantLogoRefused(t *testing.T, folder string, words ...string) {
	t.Helper()
	logo, err := OwnLogo(folder)
	if logo != nil || !errors.Is(err, ErrInput) || !errors.Is(err, ErrRange) {
		t.Fatalf("OwnLogo = %d bytes, %v; want ErrRange", len(logo), err)
	}
	sentences, _ := lang.Sentence(err)
	for _, sentence := range sentences {
		for _, word := range append(words, "logo.png") {
			if !strings.Contains(sentence, word) {
				t.Errorf("%q does not contain %q", sentence, word)
			}
		}
	}
}

// The files have no pixels, so only their headers can cause these refusals.
func TestOwnLogo_RefusesLargePictureFromHeader(t *testing.T) {
	for _, size := range []image.Point{{1, 25_000_000}, {25_000_000, 1}, {1, maxLogoSide + 1}, {5001, 5000}} {
		want := fmt.Sprintf("%d × %d", size.X, size.Y)
		wantLogoRefused(t, logoFolder(t, pngHeader(size.X, size.Y, 0)), want, "16000", "25")
		if max(size.X, size.Y) < 1<<16 {
			wantLogoRefused(t, logoFolder(t, jpegHeader(size.X, size.Y)), want)
		}
	}
}

func TestOwnLogo_RefusesLargeFile(t *testing.T) {
	folder := logoFolder(t, pngHeader(1, 1, 0))
	if err := os.Truncate(filepath.Join(folder, "logo.png"), maxLogoBytes+1); err != nil {
		t.Fatal(err)
	}
	wantLogoRefused(t, folder, "32 MiB")
}

// The test counts every allocated byte, which is an upper bound for the peak.
// The encodings are those for which the decoders need the most memory.
func TestOwnLogo_LargestPicturesFitInMemory(t *testing.T) {
	fixture.OutsideSample(t)
	sizes := []image.Point{{1, maxLogoSide}, {maxLogoSide, 1}}
	if *fixture.Long {
		short := maxLogoPixels / maxLogoSide
		sizes = append(sizes, image.Pt(5000, 5000), image.Pt(short, maxLogoSide), image.Pt(maxLogoSide, short))
	}
	for _, size := range sizes {
		for format, file := range map[string][]byte{"PNG": interlacedPNG(t, size), "JPEG": progressiveJPEG(size)} {
			folder := logoFolder(t, file)
			if err := os.Truncate(filepath.Join(folder, "logo.png"), maxLogoBytes); err != nil {
				t.Fatal(err)
			}
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			_, err := OwnLogo(folder)
			runtime.ReadMemStats(&after)
			megabytes := (after.TotalAlloc - before.TotalAlloc) / 1e6
			t.Logf("%s %v: %d MB", format, size, megabytes)
			if err != nil || megabytes > 900 {
				t.Errorf("%s %v: allocated %d MB, error %v", format, size, megabytes, err)
			}
		}
	}
}

func interlacedPNG(t *testing.T, size image.Point) []byte {
	t.Helper()
	var pixels bytes.Buffer
	w, _ := zlib.NewWriterLevel(&pixels, zlib.BestSpeed)
	passes := []struct{ x, y, stepX, stepY int }{
		{0, 0, 8, 8}, {4, 0, 8, 8}, {0, 4, 4, 8}, {2, 0, 4, 4}, {0, 2, 2, 4}, {1, 0, 2, 2}, {0, 1, 1, 2},
	}
	for _, pass := range passes {
		width := (size.X - pass.x + pass.stepX - 1) / pass.stepX
		row := make([]byte, 1+8*width)
		for y := pass.y; y < size.Y && width > 0; y += pass.stepY {
			_, _ = w.Write(row) // Close reports any error
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return slices.Concat(pngHeader(size.X, size.Y, 1), pngChunk("IDAT", pixels.Bytes()), pngChunk("IEND", nil))
}

func progressiveJPEG(size image.Point) []byte {
	blocks := 4 * ((size.X + 7) / 8) * ((size.Y + 7) / 8) // one bit each
	return slices.Concat(jpegHeader(size.X, size.Y), make([]byte, (blocks+7)/8), []byte{0xff, 0xd9})
}

// exifData returns EXIF data in which another tag precedes the orientation.
func exifData(order binary.AppendByteOrder, orientation int) []byte {
	data := []byte("II*\x00")
	if order == binary.BigEndian {
		data = []byte("MM\x00*")
	}
	data = order.AppendUint16(order.AppendUint32(data, 8), 2)
	for _, entry := range [][2]uint16{{0x0100, 7}, {0x0112, uint16(orientation)}} {
		data = order.AppendUint32(order.AppendUint16(order.AppendUint16(data, entry[0]), 3), 1)
		data = append(order.AppendUint16(data, entry[1]), 0, 0)
	}
	return order.AppendUint32(data, 0)
}

// orientedFiles returns a wide picture as a PNG and a JPEG file with EXIF data.
// Its quarters have the grey levels 0 and 1 above 2 and 3, in steps of 80.
func orientedFiles(t testing.TB, exif []byte) [][]byte {
	t.Helper()
	picture := image.NewGray(image.Rect(0, 0, 64, 32))
	for y := range 32 {
		for x := range 64 {
			picture.SetGray(x, y, color.Gray{Y: uint8(80 * (x/32 + 2*(y/16)))})
		}
	}
	var p, j bytes.Buffer
	if err := errors.Join(png.Encode(&p, picture), jpeg.Encode(&j, picture, nil)); err != nil {
		t.Fatal(err)
	}
	xmp := jpegSegment(0xe1, []byte("http://ns.adobe.com/xap/1.0/\x00"))
	return [][]byte{
		slices.Insert(p.Bytes(), pngHeaderSize, pngChunk("eXIf", exif)...),
		slices.Insert(j.Bytes(), 2, append(xmp, jpegSegment(0xe1, append([]byte("Exif\x00\x00"), exif...))...)...),
	}
}

func TestOwnLogo_AppliesEXIFOrientation(t *testing.T) {
	// Each result is the size, then the quarters in reading order. Orientations 0 and 9 are invalid.
	for orientation, want := range []string{
		"64x32 0123", "64x32 0123", "64x32 1032", "64x32 3210", "64x32 2301",
		"32x64 0213", "32x64 2031", "32x64 3120", "32x64 1302", "64x32 0123",
	} {
		for _, order := range []binary.AppendByteOrder{binary.LittleEndian, binary.BigEndian} {
			for _, file := range orientedFiles(t, exifData(order, orientation)) {
				logo, err := OwnLogo(logoFolder(t, file))
				if err != nil {
					t.Fatal(err)
				}
				picture, err := png.Decode(bytes.NewReader(logo))
				if err != nil {
					t.Fatal(err)
				}
				size := picture.Bounds().Size()
				got := fmt.Sprintf("%dx%d ", size.X, size.Y)
				for quarter := range 4 {
					level, _, _, _ := picture.At(size.X*(1+quarter%2*2)/4, size.Y*(1+quarter/2*2)/4).RGBA()
					got += fmt.Sprint((level>>8 + 40) / 80)
				}
				if got != want || exif.Orientation(logo) != 1 {
					t.Errorf("orientation %d, %v, file %q: got %s, want %s", orientation, order, file[:4], got, want)
				}
			}
		}
	}
}

func FuzzEXIFOrientation(f *testing.F) {
	for _, order := range []binary.AppendByteOrder{binary.LittleEndian, binary.BigEndian} {
		exif := exifData(order, 6)
		f.Add(exif)
		for _, file := range orientedFiles(f, exif) {
			f.Add(file[:min(len(file), 120)])
		}
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		chunk := binary.BigEndian.AppendUint32([]byte("\x89PNG\r\n\x1a\n"), uint32(len(data)))
		inPNG := slices.Concat(chunk, []byte("eXIf"), data, make([]byte, 4))
		for _, got := range []int{exif.Orientation(data), exif.Orientation(inPNG)} {
			if got < 1 || got > 8 {
				t.Errorf("orientation = %d, want 1 to 8", got)
			}
		}
	})
}
