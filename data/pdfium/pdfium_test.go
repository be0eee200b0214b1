package pdfium

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/image/draw"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
)

var children = map[string]fixture.Child{}

func TestMain(m *testing.M) { fixture.Main(m, children) }

func newProcess(t testing.TB) *Process {
	p := &Process{Patience: fixture.Timeout}
	t.Cleanup(p.Close)
	return p
}

// bind returns the path of a book of the given parts.
func bind(t testing.TB, p *Process, pages int, parts ...Source) string {
	t.Helper()
	var out bytes.Buffer
	scratch, done := t.TempDir(), 0
	book := Book{Title: "Tập (tài liệu)", Parts: parts, Pages: pages}
	fixture.Must(t, p.Bind(t.Context(), &out, book, scratch, func(n int) { done = n }))
	if left, _ := os.ReadDir(scratch); done != pages || len(left) > 0 {
		t.Errorf("the progress reached %d of %d pages, and %v remain", done, pages, left)
	}
	return save(t, "book.pdf", out.Bytes()).Path
}

// poppler returns a page, from 1, as an independent program draws it.
func poppler(t *testing.T, path string, page int) image.Image {
	t.Helper()
	number := strconv.Itoa(page)
	picture, err := png.Decode(bytes.NewReader(
		fixture.Output(t, "pdftoppm", "-png", "-cropbox", "-r", "72", "-f", number, "-l", number, path)))
	fixture.Must(t, err)
	return picture
}

// difference returns the largest difference in brightness, from 0 to 255, between the cells of a coarse
// grid over two pictures.
func difference(a image.Image, areaOfA image.Rectangle, b image.Image) (most int) {
	const cells = 12
	coarse := func(picture image.Image, area image.Rectangle) []byte {
		grid := image.NewGray(image.Rect(0, 0, cells, cells))
		draw.BiLinear.Scale(grid, grid.Rect, picture, area, draw.Src, nil)
		return grid.Pix
	}
	other := coarse(b, b.Bounds())
	for i, value := range coarse(a, areaOfA) {
		most = max(most, int(value)-int(other[i]), int(other[i])-int(value))
	}
	return most
}

// wantSameLook checks that the first page of s looks as in Poppler, both when it is shown and when it is bound.
func wantSameLook(t *testing.T, s Source, pages int) {
	t.Helper()
	const tolerance = 16 // a missing stamp or field makes at least twice as much
	p, want := newProcess(t), poppler(t, s.Path, 1)
	shown, err := p.Draw(t.Context(), s, 0)
	fixture.Must(t, err)
	if d := difference(shown, shown.Rect, want); d > tolerance || !shown.Opaque() {
		t.Errorf("the page that is shown differs by %d, or is transparent", d)
	}

	book := bind(t, p, pages, s)
	bound := poppler(t, book, 1)
	extra := bound.Bounds().Size().Sub(want.Bounds().Size())
	if extra.X != 0 || math.Abs(float64(extra.Y-stripHeight)) > 1 {
		t.Fatalf("the bound page is larger by %v, want a strip below it", extra)
	}
	if d := difference(bound, want.Bounds(), want); d > tolerance {
		t.Errorf("the bound page differs by %d", d)
	}

	text := string(fixture.Output(t, "pdftotext", book, "-"))
	for word := range strings.FieldsSeq(string(fixture.Output(t, "pdftotext", s.Path, "-")) + " 1 /") {
		if !strings.Contains(text, word) {
			t.Errorf("the bound page lacks %q: %q", word, text)
		}
	}

	var picture bytes.Buffer
	fixture.Must(t, png.Encode(&picture, shown))
	fixture.Write(t, filepath.Join(t.ArtifactDir(), "shown.png"), picture.Bytes())
	fixture.Write(t, filepath.Join(t.ArtifactDir(), "bound.pdf"), fixture.Read(t, book))
}

func TestPages_LookAsInPoppler(t *testing.T) {
	for name, file := range map[string]func(*testing.T) []byte{
		"scan":   func(t *testing.T) []byte { return scan(t) },
		"form":   func(*testing.T) []byte { return form() },
		"signed": func(t *testing.T) []byte { return fixture.SignedPDF(t, "Proposal") },
		"90":     func(*testing.T) []byte { return rotated(90) },
		"180":    func(*testing.T) []byte { return rotated(180) },
		"270":    func(*testing.T) []byte { return rotated(270) },
		"translucent": func(*testing.T) []byte {
			return fixture.OnePagePDF("",
				"/Group<</S/Transparency>>/Resources<</ExtGState<</G<</ca 0.5/BM/Multiply>>>>>>",
				"/G gs 1 0 0 rg 0 0 300 400 re f")
		},
	} {
		t.Run(name, func(t *testing.T) { wantSameLook(t, save(t, "a.pdf", file(t)), 1) })
	}
}

func TestSlidesFromImpress_LookAsInPoppler(t *testing.T) {
	fixture.Slow(t, "it starts LibreOffice")
	slides := impressSlides(t, 2)
	wantSameLook(t, slides, 2)
	if summary, err := newProcess(t).Inspect(t.Context(), slides); err != nil || summary != (Summary{Pages: 2}) {
		t.Errorf("got %+v, %v", summary, err)
	}
}

// This test needs no other program, so it also runs under Wine.
func TestBind_GivesPagesThatCanBeShown(t *testing.T) {
	p := newProcess(t)
	defer p.Close() // Windows cannot remove the book while it is open
	book := Source{Path: bind(t, p, 4,
		Source{Name: "Agenda", Content: fixture.TextPDF("one", "two")},
		save(t, "photo.jpg", photograph(t, 300, 400)), save(t, "a.pdf", rotated(90)))}
	if summary, err := p.Inspect(t.Context(), book); err != nil || summary != (Summary{Pages: 4, Portrait: "0010"}) {
		t.Fatalf("got %+v, %v", summary, err)
	}

	page, err := p.Draw(t.Context(), book, 3)
	fixture.Must(t, err)
	if page.Rect.Dy() != screenHeight || page.RGBAAt(page.Rect.Dx()-50, 50).R != 0 || page.RGBAAt(50, 50).R != 0xff {
		t.Errorf("the page of %v lacks its black corner at the top right", page.Rect)
	}
}

func TestBind_AddsBookmarksAndDropsCommentsAndSignatures(t *testing.T) {
	hostile := `Thu (chi) \ >> /Type ế`
	claim, signed := save(t, "a.pdf", form()), save(t, "Signed", fixture.SignedPDF(t, "Proposal"))
	claim.Name, signed.IsPicture = hostile, false
	book := bind(t, newProcess(t), 5, Source{Name: "Agenda", Content: fixture.TextPDF("one", "two", "three")}, claim,
		signed)

	fixture.Output(t, "qpdf", "--check", book)
	var read struct {
		Outlines []struct {
			Title string
			Page  int `json:"destpageposfrom1"`
		}
	}
	fixture.Must(t, json.Unmarshal(fixture.Output(t, "qpdf", "--json", "--json-key=outlines", book), &read))
	if got, want := fmt.Sprint(read.Outlines), "[{Agenda 1} {"+hostile+" 4} {Signed 5}]"; got != want {
		t.Errorf("the bookmarks are %s, want %s", got, want)
	}

	whole := fixture.Output(t, "qpdf", "--qdf", "--preserve-unreferenced", book, "-")
	for _, leftover := range []string{"PRIVATECOMMENT", "ByteRange", "pdfaid"} {
		if bytes.Contains(whole, []byte(leftover)) {
			t.Errorf("the book still has %s", leftover)
		}
	}
	for i, text := range strings.Split(string(fixture.Output(t, "pdftotext", book, "-")), "\f")[:5] {
		if number := fmt.Sprintf("%d/5", i+1); !strings.Contains(strings.ReplaceAll(text, " ", ""), number) {
			t.Errorf("page %s has %q", number, text)
		}
	}
}

func TestDraw_TurnsPhotographUpright(t *testing.T) {
	p, file := newProcess(t), photograph(t, 80, 40)
	corners := []image.Point{1: {0, 0}, 2: {1, 0}, 3: {1, 1}, 4: {0, 1}, 5: {0, 0}, 6: {1, 0}, 7: {1, 1}, 8: {0, 1}}
	for orientation := byte(1); orientation <= 8; orientation++ {
		exif := "\xff\xe1\x00\x1eExif\x00\x00MM\x00*\x00\x00\x00\x08\x00\x01\x01\x12\x00\x03\x00\x00\x00\x01\x00"
		oriented := slices.Concat(file[:2], []byte(exif), []byte{orientation, 0, 0}, file[2:])
		page, err := p.Draw(t.Context(), save(t, "photo.jpg", oriented), 0)
		fixture.Must(t, err)

		size, corner := page.Rect.Size(), corners[orientation]
		isDark := page.RGBAAt(10+corner.X*(size.X-20), 10+corner.Y*(size.Y-20)).R < 40
		if !isDark || (size.Y > size.X) != (orientation >= 5) {
			t.Errorf("orientation %d gives %v, without the black corner at %v", orientation, size, corner)
		}
	}
}

func TestDraw_PutsTransparentPictureOnWhite(t *testing.T) {
	var file bytes.Buffer
	fixture.Must(t, png.Encode(&file, image.NewNRGBA64(image.Rect(0, 0, 20, 10))))
	page, err := newProcess(t).Draw(t.Context(), save(t, "empty.png", file.Bytes()), 0)
	if err != nil || page.RGBAAt(100, 100) != (color.RGBA{0xff, 0xff, 0xff, 0xff}) {
		t.Errorf("the picture is not white: %v", err)
	}
}

// wantRefusal checks that err is of the given kind, and names the file in each language.
func wantRefusal(t *testing.T, err, kind error, name string) {
	t.Helper()
	sentence, _ := lang.Sentence(err)
	if !errors.Is(err, kind) || !strings.Contains(sentence[0], name) || !strings.Contains(sentence[1], name) {
		t.Errorf("%s: got %q, want %v", name, sentence, kind)
	}
}

func TestInspect_RefusesUnusableFile(t *testing.T) {
	p, sound := newProcess(t), fixture.TextPDF("one", "two")
	enormous := photograph(t, 8, 8)
	copy(enormous[bytes.Index(enormous, []byte{0xff, 0xc0})+5:], "\xf0\x00\xf0\x00") // its height and width

	for _, c := range []struct {
		name string
		file []byte
		want error
	}{
		{"words.pdf", []byte("only words"), ErrDamaged},
		{"truncated.pdf", sound[:60], ErrDamaged},
		{"empty.pdf", fixture.TextPDF(), ErrDamaged},
		{"lacks a page.pdf", bytes.Replace(sound, []byte("5 0 R ]"), []byte("9 0 R ]"), 1), ErrDamaged},
		{"long.pdf", fixture.TextPDF(make([]string, meeting.MaxFilePages+1)...), ErrTooLong},
		{"half.jpg", photograph(t, 200, 200)[:1500], ErrDamaged},
		{"enormous.jpg", enormous, ErrTooHeavy},
	} {
		_, err := p.Inspect(t.Context(), save(t, c.name, c.file))
		wantRefusal(t, err, c.want, c.name)
	}
	if summary, err := p.Inspect(t.Context(), save(t, "sound.pdf", sound)); err != nil || summary.Pages != 2 {
		t.Errorf("the next file gives %+v, %v", summary, err)
	}
}

func TestInspect_RefusesPasswordButNotRestrictions(t *testing.T) {
	p, plain := newProcess(t), save(t, "plain.pdf", fixture.TextPDF("one"))
	encrypt := func(name, password string) Source {
		return save(t, name, fixture.Output(t, "qpdf", "--encrypt", password, "owner", "256", "--modify=none",
			"--extract=n", "--", plain.Path, "-"))
	}
	_, err := p.Inspect(t.Context(), encrypt("locked.pdf", "secret"))
	wantRefusal(t, err, ErrLocked, "locked.pdf")

	text := fixture.Output(t, "pdftotext", bind(t, p, 1, encrypt("restricted.pdf", "")), "-")
	if !bytes.Contains(text, []byte("one")) {
		t.Errorf("the restricted page has %q", text)
	}
}

func TestInspect_NoticesVietnameseWithoutFont(t *testing.T) {
	font := "/Resources<</Font<</F<</Type/Font/Subtype/TrueType/BaseFont/Tahoma" +
		"/Encoding<</BaseEncoding/WinAnsiEncoding/Differences[128/uni1EBF]>>>>>>>>"
	p := newProcess(t)
	for text, want := range map[string]bool{`K\200t`: true, `caf\351 \223 \227`: false} {
		file := fixture.OnePagePDF("", font, "BT/F 24 Tf 40 700 Td("+text+")Tj ET")
		if summary, err := p.Inspect(t.Context(), save(t, "a.pdf", file)); err != nil || summary.LacksFonts != want {
			t.Errorf("%s gives %+v, %v", text, summary, err)
		}
	}
}

func TestInspect_NoticesHiddenLayer(t *testing.T) {
	p, hidden := newProcess(t), fixture.LayeredPDF("/OFF [5 0 R]", "")
	rewrite := func(args ...string) []byte {
		return fixture.Output(t, "qpdf", append(args, save(t, "a.pdf", hidden).Path, "-")...)
	}

	for name, c := range map[string]struct {
		file []byte
		want bool
	}{
		"off":            {hidden, true},
		"off by default": {fixture.LayeredPDF("/BaseState /OFF", ""), true},
		"escaped name":   {fixture.LayeredPDF("/O#46F[5 0 R]", ""), true},
		"not printed":    {fixture.LayeredPDF("", "/Usage<</Print<</PrintState/OFF>>>>"), true},
		"magnified only": {fixture.LayeredPDF("", "/Usage<</Zoom <</min 4>>>>"), true},
		"compressed":     {rewrite("--object-streams=generate"), true},
		"restricted":     {rewrite("--object-streams=generate", "--encrypt", "", "owner", "256", "--"), true},
		"all shown":      {fixture.LayeredPDF("/ON[5 0 R]/OFF [ ]", ""), false},
		"no layers":      {fixture.OnePagePDF("/Switch/OFF", "", ""), false},
	} {
		summary, err := p.Inspect(t.Context(), save(t, "a.pdf", c.file))
		if err != nil || summary.HidesLayers != c.want {
			t.Errorf("%s gives %+v, %v", name, summary, err)
		}
	}
}

func TestWordCounter_CountsAcrossWrites(t *testing.T) {
	const text = "/OFF[] and some more words /OFF/OFF"
	for size := 1; size <= len(text); size++ {
		w := &wordCounter{words: []string{"/OFF", "/OFF[]"}, counts: map[string]int{}, onWrite: func() {}}
		for chunk := range slices.Chunk([]byte(text), size) {
			_, _ = w.Write(chunk)
		}
		if w.counts["/OFF"] != 3 || w.counts["/OFF[]"] != 1 {
			t.Errorf("writes of %d bytes give %v", size, w.counts)
		}
	}
}

func TestDraw_GivesUpOnEndlessPage(t *testing.T) {
	p, file := newProcess(t), save(t, "endless.pdf", endless())
	p.Patience = time.Second / 4
	_, err := p.Draw(t.Context(), file, 0)
	wantRefusal(t, err, ErrTooSlow, "endless.pdf")

	p.Patience = fixture.Timeout
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := p.Draw(ended, file, 0); !errors.Is(err, context.Canceled) {
		t.Errorf("a cancelled page gives %v", err)
	}
	if _, err := p.Draw(t.Context(), save(t, "a.pdf", rotated(0)), 0); err != nil {
		t.Errorf("the next page gives %v", err)
	}
}

func TestInspect_StopsAtMemoryLimit(t *testing.T) {
	fixture.Slow(t, "it fills a gigabyte")
	_, err := newProcess(t).Inspect(t.Context(), save(t, "hungry.pdf", hungry()))
	wantRefusal(t, err, ErrTooHeavy, "hungry.pdf")
}

func TestBind_ReturnsErrorOfWriter(t *testing.T) {
	r, w := io.Pipe()
	full := errors.New("the disk is full")
	fixture.Must(t, r.CloseWithError(full))
	book := Book{Parts: []Source{{Content: fixture.TextPDF("one")}}, Pages: 1}
	if err := newProcess(t).Bind(t.Context(), w, book, t.TempDir(), func(int) {}); !errors.Is(err, full) {
		t.Errorf("got %v", err)
	}
}
