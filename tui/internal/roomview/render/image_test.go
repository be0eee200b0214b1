package render

import (
	"bytes"
	"flag"
	"fmt"
	"image"
	"image/color"
	"image/color/palette"
	"image/draw"
	"image/png"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
	"pgregory.net/rapid"

	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/canvas"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

var slideFolder = flag.String("slides", "", "write the sample slides as PNG files to this `folder`")

var (
	sixelTerminal = tea.ImageSupportMsg{Protocol: tea.ImageProtocolSixel, CellWidth: 10, CellHeight: 20}
	logoColour    = color.RGBA{0x10, 0x50, 0xc0, 0xff}
)

// realTypeRenderer returns a Renderer for a terminal that shows images. Its logo is
// a square of logoColour.
func realTypeRenderer() *Renderer {
	return rendererWith(Artwork{Logo: square(logoColour)})
}

func square(c color.Color) image.Image {
	return image.NewPaletted(image.Rect(0, 0, 90, 90), color.Palette{c})
}

// rendererWith returns a Renderer with the given pictures, for a terminal that shows images.
func rendererWith(art Artwork) *Renderer {
	r := NewRenderer(RendererOptions{Artwork: func() (logo, background image.Image, err error) {
		return art.Logo, art.Background, nil
	}})
	loadLogo, _ := r.Update(sixelTerminal)
	r.Update(loadLogo())
	return r
}

// photograph returns the pixels of a slide on a sixelTerminal.
func photograph(f widget.Frame, p roomview.Picture, slide DrawnSlide) *image.RGBA {
	cell := image.Pt(sixelTerminal.CellWidth, sixelTerminal.CellHeight)
	screen := image.NewRGBA(image.Rect(0, 0, f.W*cell.X, f.H*cell.Y))
	paper := slidePalette(f.Theme.SlideName(p.Colours)).Paper
	draw.Draw(screen, screen.Rect, image.NewUniform(paper), image.Point{}, draw.Src)
	for _, tile := range slide.Images {
		area := image.Rect(tile.X*cell.X, tile.Y*cell.Y, (tile.X+tile.Width)*cell.X, (tile.Y+tile.Height)*cell.Y)
		draw.Draw(screen, area, tile.Image, tile.Image.Bounds().Min, draw.Over)
	}
	return screen
}

var unitNames = []string{
	"Văn phòng Bộ", "Vụ Pháp luật hình sự - hành chính", "Vụ Pháp luật dân sự - kinh tế", "Vụ Tổ chức cán bộ",
	"Vụ Các vấn đề chung về xây dựng pháp luật", "Cục Kế hoạch – Tài chính", "Vụ Pháp luật quốc tế",
	"Cục Công tác phía Nam", "Vụ Hợp tác quốc tế", "Thanh tra Bộ", "Cục Công nghệ thông tin",
	"Vụ Thi đua – Khen thưởng", "Văn phòng Đảng – Đoàn thể",
}

// unitCount returns the count of an award after the given number of ballot papers.
func unitCount(papers int) roomview.Picture {
	p := roomview.Picture{
		State: "counting", Heading: "Đề nghị tặng Cờ thi đua Ngành Tư pháp",
		Details: []string{fmt.Sprintf("Đã kiểm %d/13 phiếu, ngưỡng đạt 7 phiếu", papers)},
	}
	for i, name := range unitNames {
		votes := []int{papers, 0, 8, 1, 3}[i%5]
		row := roomview.Row{Mark: fmt.Sprint(i + 1), Name: name, Value: fmt.Sprint(votes), Widest: "13"}
		row.Bar = widget.Bar{Votes: votes, Need: 7, Total: 13, Good: votes >= 7}
		if row.Bar.Good {
			row.Tone = roomview.Good
		}
		p.Rows = append(p.Rows, row)
	}
	return p
}

// sixUnits is like unitCount, for only six candidates.
func sixUnits(papers int) roomview.Picture {
	p := unitCount(papers)
	p.Rows = p.Rows[:6]
	return p
}

// samplePictures returns a picture for each way in which slides use their fields.
func samplePictures() map[string]roomview.Picture {
	const award = "Đề nghị tặng Cờ thi đua Ngành Tư pháp"
	var nominees []roomview.Row
	for i, name := range unitNames {
		nominees = append(nominees, roomview.Row{Mark: fmt.Sprint(i + 1), Name: name})
	}
	action := roomview.Row{Mark: "1", Name: "Hoàn thiện hồ sơ đề nghị khen thưởng và gửi Vụ Thi đua – Khen thưởng"}
	action.Note = "Vụ Pháp luật dân sự - kinh tế, 31/12/2020"
	return map[string]roomview.Picture{
		"title": {
			State: "title", Tone: roomview.Honour, Overline: "Bộ Tư pháp", Heading: "Cụm thi đua số 1",
			IsBackdrop: true, Lead: "HỘI NGHỊ",
			Sentence: roomview.PreventBadBreaks("Tổng kết công tác thi đua, khen thưởng năm 2020"),
			Details:  []string{"Hà Nội, ngày 18 tháng 12 năm 2020"},
		},
		"item":    {State: "item", Sentence: "Báo cáo tổng kết năm 2020", Details: []string{"Bà Lê An", "Trưởng Cụm"}},
		"speaker": {Names: []string{"Nguyễn Thị Tố Nga"}, Details: unitNames[1:3], Clock: "Còn 4:32"},
		"time-up": {Names: []string{"Nguyễn Thị Tố Nga"}, Tone: roomview.Urgent, Details: []string{"Hết giờ", unitNames[1]}},
		"message": {Sentence: strings.Repeat("Mời các đại biểu về chỗ ngồi. ", 20)},
		"count":   unitCount(9),
		"six":     sixUnits(9),
		"test":    roomview.TestSlide(lang.Vietnamese, ""),
		"few":     {Heading: award, Rows: nominees[:4], Details: []string{"Mời bỏ phiếu", "Chọn 2 trong 4"}},
		"many":    {Heading: award, Rows: nominees, Details: []string{"Chọn 2 trong 13"}},
		"actions": {Heading: "Ý kiến chỉ đạo", Rows: []roomview.Row{action, action, action}},
		"winners": {Heading: award, Tone: roomview.Honour, Names: unitNames[:3]},
		"votes": {Banner: "Nhiệt liệt chúc mừng", Heading: award, Tone: roomview.Honour, Rows: slices.Repeat(
			[]roomview.Row{{Name: unitNames[2], Value: "08 phiếu", Share: "61,54%", Tone: roomview.Honour}}, 4)},
		"facts": {Label: "Danh sách đề cử", Heading: award, Rows: nominees[5:11], Facts: []roomview.Fact{
			{Label: "Chọn tối đa", Figure: "04", Lines: []string{"trong 06 đề cử"}},
			{Label: "Xin rút", Lines: unitNames[:1]},
		}},
		"all":    roomview.Picture{Heading: award, Tone: roomview.Honour, Names: unitNames}.WithCrowdAsList(),
		"winner": {Heading: award, Tone: roomview.Honour, Names: unitNames[4:5], Rows: []roomview.Row{{Mark: "✓", Name: "Thanh tra"}}},
		"heads": {Tone: roomview.Honour, People: []roomview.Row{
			{Mark: "Trưởng Cụm", Name: "Bà Lê Thị Thử", Note: "Vụ trưởng"},
			{Mark: "Phó Trưởng Cụm", Name: "Ông Trần Văn Mẫu", Note: "Cục trưởng"},
		}},
		"table": roomview.PaginateText("Chỉ tiêu", tableText(4))[0].Picture(roomview.TextState),
		"page": {
			Overline: "Báo cáo tổng kết năm 2020", Heading: "II. Kết quả đạt được",
			Page: roomview.PageNumber{Number: 2, Of: 5},
			Points: []roomview.Point{
				{Mark: "1.", Text: "Các đơn vị đã hoàn thành 100% nhiệm vụ trọng tâm đăng ký từ đầu năm."},
				{Mark: "•", Text: "Thẩm định 312 dự thảo văn bản", Level: 1},
				{Mark: "2.", Text: "Phong trào thi đua được phát động sâu rộng."},
			},
		},
	}
}

// The sizes include that of a slide above a few lines of the editor.
func TestRenderer_DrawsEverySampleInRealTypeWithLogo(t *testing.T) {
	r := realTypeRenderer()
	for name, p := range samplePictures() {
		for i, f := range seeded.Sample([]widget.Frame{
			testFrame(120, 27, false), testFrame(120, 23, false), testFrame(80, 21, false), testFrame(192, 54, false),
		}) {
			p.Colours = theme.SlideNames()[i]
			slide := r.DrawAbove(f, p, 0, f.H)
			if f.W > 120 {
				p.Footer = roomview.Footer{
					Meeting: "Hội nghị tổng kết năm 2020", Notice: "SỐ LIỆU MINH HỌA", Time: "14:00",
				}
				slide = r.Draw(f, p, 0)
			}
			photo := photograph(f, p, slide)
			logo := []byte{logoColour.R, logoColour.G, logoColour.B, logoColour.A}
			under := strings.TrimSpace(ansi.Strip(strings.Join(slide.Lines, "")))
			if !bytes.Contains(photo.Pix, logo) || under != "" || len(slide.Lines) != f.H || slide.PageLabel != "" {
				t.Errorf("%s at %d×%d: no logo, several pages, or text under the images: %q", name, f.W, f.H, under)
			}
			savePhoto(t, fmt.Sprintf("%s-%s.png", p.Colours, name), photo)
		}
	}
}

func savePhoto(t *testing.T, name string, photo image.Image) {
	t.Helper()
	if *slideFolder == "" {
		return
	}
	var file bytes.Buffer
	if err := png.Encode(&file, photo); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(*slideFolder, name), file.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestRenderer_FitsTinyWindows(t *testing.T) {
	r := realTypeRenderer()
	for name, p := range samplePictures() {
		for _, size := range []image.Point{{0, 0}, {1, 1}, {2, 30}, {9, 2}, {20, 5}, {200, 3}} {
			slide := r.Draw(testFrame(size.X, size.Y, false), p, 0)
			if len(slide.Lines) != size.Y || (size.Y > 0 && len(slide.above(size.Y-1).Images) != len(slide.Images)) {
				t.Errorf("%s at %v: %d lines, or an image in the last one", name, size, len(slide.Lines))
			}
		}
	}
}

// Every word of a picture is on one of its pages, within the slide, and clear of
// all other text.
func TestLayOutImage_KeepsAllTextInsideAndApart(t *testing.T) {
	words := rapid.SampledFrom([]string{"Vụ", "luật", "-", "Nguyễn", "Müller", "International", "năm\u00a02021"})
	rapid.Check(t, func(t *rapid.T) {
		var tags []string
		phrase := func(maxWords int) string {
			tags = append(tags, fmt.Sprintf("Q%dz", len(tags)))
			return strings.Join(append(rapid.SliceOfN(words, 0, maxWords).Draw(t, "words"), tags[len(tags)-1]), " ")
		}
		p := roomview.Picture{Overline: phrase(5), Heading: phrase(12), Details: []string{phrase(12), phrase(8)}}
		kind := rapid.IntRange(0, 3).Draw(t, "kind")
		for i := range rapid.IntRange(1, []int{20, 1, 5, 80}[kind]).Draw(t, "count") {
			switch kind {
			case 0:
				p.Names = append(p.Names, phrase(6))
			case 1:
				p.Sentence = phrase(60)
			case 2:
				p.Points = append(p.Points, roomview.Point{Mark: "•", Text: phrase(8), Level: i % 3})
			default:
				p.Rows = append(p.Rows, roomview.Row{Mark: "1", Name: phrase(9), Value: "0", Bar: widget.Bar{Total: 9}})
			}
		}
		size := image.Pt(rapid.IntRange(600, 2000).Draw(t, "width"), rapid.IntRange(280, 1100).Draw(t, "height"))
		p = p.WithCrowdAsList()
		shown := ""
		for page := 0; ; page++ {
			elapsed := time.Duration(page) * roomview.PageTime
			d, label, ok := layOutImage(testFrame(1, 1, false), p, Artwork{}, size, elapsed)
			if !ok {
				t.Fatal("the picture does not fit")
			}
			shown += checkTexts(t, d, size)
			if label == "" || strings.HasSuffix(label, fmt.Sprint("/", page+1)) {
				break
			}
		}
		if i := slices.IndexFunc(tags, func(tag string) bool { return !strings.Contains(shown, tag) }); i >= 0 {
			t.Fatalf("%s is lost", tags[i])
		}
	})
}

// checkTexts checks that the texts of d lie within size and do not overlap, and
// returns them.
func checkTexts(t *rapid.T, d canvas.Drawing, size image.Point) (all string) {
	var taken []image.Rectangle
	for _, s := range d.Texts {
		right := s.X + canvas.Width(s.Text, s.Weight)*s.Size
		area := image.Rect(int(s.X), int(s.Y-s.Size*.85), int(right), int(s.Y+s.Size*.2))
		if !area.In(image.Rectangle{Max: size}) || slices.ContainsFunc(taken, area.Overlaps) {
			t.Fatalf("%q at %v is outside the slide or on other text", s.Text, area)
		}
		taken, all = append(taken, area), all+s.Text+" "
	}
	return all
}

// sizeOf returns the size of the first text of d that starts with prefix.
func sizeOf(d canvas.Drawing, prefix string) float64 {
	i := slices.IndexFunc(d.Texts, func(s canvas.Text) bool { return strings.HasPrefix(s.Text, prefix) })
	return d.Texts[i].Size
}

// At a third of its size, the slide still has type of 8 pixels and bars of 2.
func TestLayOutImage_ThirteenUnitsAreLarge(t *testing.T) {
	p := unitCount(9)
	d, label, _ := layOutImage(testFrame(120, 27, false), p, Artwork{}, image.Pt(1200, 540), 0)
	names, heading := sizeOf(d, "Thanh tra"), sizeOf(d, p.Heading)
	if label != "" || names < 24 || heading <= sizeOf(d, "Đã kiểm") {
		t.Errorf("page %q, names of %v pixels, heading of %v", label, names, heading)
	}
	for _, b := range d.Boxes {
		if b.Ink == inkTrack && b.H < 6 {
			t.Errorf("a bar is %v pixels high", b.H)
		}
	}
}

func TestRenderer_MessageCoversWholeLineOrNone(t *testing.T) {
	realType := NewRenderer(RendererOptions{})
	realType.Update(sixelTerminal)
	f, p := testFrame(120, 27, false), roomview.Picture{Sentence: "Mời họp"}
	for name, r := range map[string]*Renderer{"real type": realType, "block letters": NewRenderer(RendererOptions{})} {
		whole := r.DrawAbove(f, p, 0, f.H)
		for row := range f.H + 1 {
			if isShown := r.DrawAbove(f, p, 0, row).usesRowsFrom(0); isShown == whole.usesRowsFrom(row) {
				t.Errorf("%s above row %d: the line is shown: %v", name, row, isShown)
			}
		}
	}
}

func TestLayOutImage_AwardIsNotSmallestText(t *testing.T) {
	const long = "Đề nghị tặng Bằng khen của Bộ trưởng Bộ Tư pháp cho tập thể có thành tích xuất sắc"
	for _, name := range []string{"count", "few", "many", "winners", "all", "winner"} {
		for _, size := range []image.Point{{1200, 540}, {800, 340}, {1920, 1060}} {
			p := samplePictures()[name]
			p.Details = []string{"Qz", "Qzz"}
			for _, p.Heading = range []string{p.Heading, long} {
				d, _, _ := layOutImage(testFrame(1, 1, false), p, Artwork{}, size, 0)
				if award, detail := sizeOf(d, "Đề nghị"), sizeOf(d, "Qz"); award < detail {
					t.Errorf("%s at %v: %q has %v pixels, and a detail %v", name, size, p.Heading, award, detail)
				}
			}
		}
	}
}

// Text that can be read from the lines is ordinary text, which is the smallest.
func TestDraw_AwardIsOrdinaryTextOnlyIfDetailsAre(t *testing.T) {
	large := 0
	for _, state := range []string{"nominees", "ballot", "counting", "sealed", "winner", "winners", "result"} {
		for _, size := range []image.Point{{80, 21}, {120, 27}, {160, 45}, {200, 50}} {
			p := roomview.Picture{State: state, Heading: "Cờ thi đua", Details: []string{"Chọn 2"}}
			if strings.HasPrefix(state, "winner") || state == "sealed" {
				p.Names = []string{"Thanh tra Bộ"}
			} else {
				p.Rows = []roomview.Row{{Mark: "1", Name: "Thanh tra Bộ"}, {Mark: "2", Name: "Văn phòng Bộ"}}
			}
			plain := ansi.Strip(strings.Join(Draw(testFrame(size.X, size.Y, false), p, 0), "\n"))
			if !strings.Contains(plain, p.Heading) {
				large++
			} else if !strings.Contains(plain, p.Details[0]) {
				t.Errorf("%s at %v has its detail larger than its award:\n%s", state, size, plain)
			}
		}
	}
	if large == 0 {
		t.Error("the award never has large letters")
	}
}

func TestRenderer_ReportsBrokenPictureAndDrawsSlide(t *testing.T) {
	r := NewRenderer(RendererOptions{Artwork: func() (_, _ image.Image, err error) {
		return nil, nil, image.ErrFormat
	}})
	load, _ := r.Update(sixelTerminal)
	msg := load()
	r.Update(msg)
	if ErrorIn(msg) == nil || r.Draw(testFrame(120, 30, false), samplePictures()["title"], 0).Images == nil {
		t.Error("there is no error, or the slide is not in real type")
	}
}

func TestRenderer_TransparentLogoHasNoPlate(t *testing.T) {
	f, p := testFrame(80, 24, false), roomview.Picture{Heading: "Mục 1", Sentence: "Mời họp", Colours: theme.Ceremony}
	with := photograph(f, p, rendererWith(Artwork{Logo: square(color.Transparent)}).Draw(f, p, 0))
	if without := photograph(f, p, rendererWith(Artwork{}).Draw(f, p, 0)); !bytes.Equal(with.Pix, without.Pix) {
		t.Error("a wholly transparent logo shows")
	}
}

func TestRenderer_BackgroundIsOnlyOnBackdrops(t *testing.T) {
	f, r := testFrame(80, 24, false), rendererWith(Artwork{Background: square(logoColour)})
	for _, name := range []string{"title", "item"} {
		p := samplePictures()[name]
		got := photograph(f, p, r.Draw(f, p, 0)).RGBAAt(20, 20)
		if (got == logoColour) != p.IsBackdrop {
			t.Errorf("%s has %v in its corner", name, got)
		}
	}
}

func TestVeil_KeepsTextReadableOnEveryColour(t *testing.T) {
	light := func(back, tint color.RGBA, opacity float64) float64 {
		linear := func(b, t uint8) float64 {
			return math.Pow(((float64(b)*(1-opacity)+float64(t)*opacity)/0xff+.055)/1.055, 2.4)
		}
		return .05 + .2126*linear(back.R, tint.R) + .7152*linear(back.G, tint.G) + .0722*linear(back.B, tint.B)
	}
	for _, n := range []theme.Name{theme.Ceremony, theme.Dark, theme.Contrast} {
		for _, c := range palette.WebSafe {
			tint := PanelColour(n)
			opacity := opacityFor(canvas.Box{W: 9, H: 9, Picture: square(c)}, image.Rect(4, 4, 5, 5), tint)
			for _, ink := range slidePalette(n).Inks[:inkAccent+1] {
				if ratio := light(ink.Front, tint, 0) / light(c.(color.RGBA), tint, opacity); ratio < 4.5 {
					t.Fatalf("%v on veiled %v has a contrast of %.1f", ink.Front, c, ratio)
				}
			}
		}
	}
}

func TestRenderer_BackgroundKeepsColoursAwayFromText(t *testing.T) {
	gold := color.RGBA{0xff, 0xff, 0, 0xff}
	f, p := testFrame(120, 27, false), samplePictures()["title"]
	p.Colours = theme.Ceremony
	photo := photograph(f, p, rendererWith(Artwork{Background: square(gold)}).Draw(f, p, 0))
	if corner, middle := photo.RGBAAt(50, 50), photo.RGBAAt(300, 200); corner != gold || middle.G >= middle.R {
		t.Errorf("gold is %v in the corner, and %v behind the text", corner, middle)
	}
}

func TestLayOutImage_UsesOneScaleAndClearsFooter(t *testing.T) {
	scale := []float64{displaySize, titleSize, headingSize, bodySize, captionSize}
	art, size := Artwork{Logo: square(logoColour)}, image.Pt(gridWidth, gridHeight)
	for name, p := range samplePictures() {
		d, _, _ := layOutImage(testFrame(120, 27, false), p, art, size, 0)
		for _, s := range d.Texts {
			const footerBaseline, lowestBaseline = 928, 870
			if math.Round(s.Y) != footerBaseline && (s.Y > lowestBaseline || !slices.Contains(scale, s.Size)) {
				t.Errorf("%s has %+v", name, s)
			}
		}
	}
}

func TestDrawForWeb_EscapesText(t *testing.T) {
	svg := DrawForWeb(roomview.Picture{Sentence: "<b>R&D"}, 56, WebOptions{}).SVG
	if !strings.Contains(svg, "&lt;b&gt;R&amp;D") {
		t.Errorf("the slide is %s", svg)
	}
}

func TestRenderer_UnfitTerminalsGetBlockLetters(t *testing.T) {
	for name, want := range map[string]bool{
		"Konsole 22.12.3": false, "kitty(0.26.5)": false,
		"kitty(0.28.0)": true, "kitty(1.2.0)": true, "XTerm(379)": true,
	} {
		r := NewRenderer(RendererOptions{})
		r.Update(tea.TerminalVersionMsg{Name: name})
		r.Update(sixelTerminal)
		if got := r.CanUseRealType(testFrame(120, 30, false)); got != want {
			t.Errorf("%s can use real type: %v", name, got)
		}
	}
}

func TestLayOutImage_CountKeepsOneColumnInPlace(t *testing.T) {
	for count := 2; count <= len(unitNames); count++ {
		names := func(papers int) (places []image.Point) {
			p := unitCount(papers)
			p.Rows = p.Rows[:count]
			d, _, _ := layOutImage(testFrame(1, 1, false), p, Artwork{}, image.Pt(1200, 540), 0)
			for _, s := range d.Texts {
				if slices.Contains(unitNames, s.Text) {
					places = append(places, image.Pt(int(s.X), int(s.Y)))
				}
			}
			return places
		}
		first, last := names(1), names(13)
		if len(first) != count || first[0].X != first[count-1].X || !slices.Equal(first, last) {
			t.Errorf("%d names are at %v, and then at %v", count, first, last)
		}
	}
}

func TestLayOutImage_PagesOfOneTextShareOneSize(t *testing.T) {
	capitals := roomview.OutlineLine{Text: strings.Repeat("HOÀN THÀNH NHIỆM VỤ ", 40)}
	for seed := range uint64(10) {
		prose := randomText(rand.New(rand.NewPCG(seed, 0)))
		lines := slices.Concat(prose, tableText(12), []roomview.OutlineLine{capitals})
		for _, area := range []image.Point{{1200, 540}, {1024, 740}} {
			sizes := map[float64]bool{}
			for _, page := range roomview.PaginateText("Báo cáo", lines) {
				if p := page.Picture(roomview.TextState); len(p.Points) > 0 {
					d, _, _ := layOutImage(testFrame(1, 1, false), p, Artwork{}, area, 0)
					sizes[d.Texts[len(d.Texts)-1].Size] = true
				}
			}
			if len(sizes) != 1 {
				t.Errorf("seed %d at %v: the pages have the sizes %v", seed, area, sizes)
			}
		}
	}
}

func TestLayOutImage_HeadAndDeputyHaveOneSize(t *testing.T) {
	d, _, _ := layOutImage(testFrame(1, 1, false), samplePictures()["heads"], Artwork{}, image.Pt(1200, 540), 0)
	if head, deputy := sizeOf(d, "Bà"), sizeOf(d, "Ông"); head != deputy {
		t.Errorf("the head has %v pixels, and the deputy %v", head, deputy)
	}
}

func TestRenderer_BallotPaperChangesFewPixels(t *testing.T) {
	r, f := realTypeRenderer(), testFrame(120, 27, false)
	for name, count := range map[string]func(int) roomview.Picture{"thirteen": unitCount, "six": sixUnits} {
		before := r.DrawAbove(f, count(8), 0, f.H).Images
		cells := 0
		for _, tile := range r.DrawAbove(f, count(9), 0, f.H).Images {
			if !slices.ContainsFunc(before, func(old tea.Image) bool { return old.Key == tile.Key }) {
				cells += tile.Width * tile.Height
			}
		}
		if cells == 0 || cells > f.W*f.H/10 {
			t.Errorf("with %s names, a ballot paper changed %d of %d cells", name, cells, f.W*f.H)
		}
	}
}

func TestRenderer_FallsBackToBlockLetters(t *testing.T) {
	f, latin := testFrame(120, 27, false), roomview.Picture{Names: []string{"Zoë"}}
	sixteenColours := f
	sixteenColours.Theme = theme.New(theme.Dark, true, theme.Colours16)
	halfBlocks, switched := NewRenderer(RendererOptions{}), realTypeRenderer()
	halfBlocks.Update(tea.ImageSupportMsg{Protocol: tea.ImageProtocolHalfBlocks, CellWidth: 10, CellHeight: 20})
	huge := realTypeRenderer()
	huge.Update(tea.ImageSupportMsg{Protocol: tea.ImageProtocolSixel, CellWidth: 1 << 30, CellHeight: 1 << 30})
	switched.Draw(f, latin, 0)
	switched.SwitchLetters()
	for name, c := range map[string]struct {
		*Renderer
		f widget.Frame
		p roomview.Picture
	}{
		"no answer":     {NewRenderer(RendererOptions{}), f, latin},
		"no images":     {halfBlocks, f, latin},
		"switched off":  {switched, f, latin},
		"huge cells":    {huge, f, latin},
		"16 colours":    {realTypeRenderer(), sixteenColours, latin},
		"Chinese":       {realTypeRenderer(), f, roomview.Picture{Names: []string{"王小明"}}},
		"Arabic":        {realTypeRenderer(), f, roomview.Picture{Names: []string{"محمد"}}},
		"a single line": {realTypeRenderer(), f.WithSize(120, 1), latin},
	} {
		if slide := c.Draw(c.f, c.p, 0); slide.Images != nil || !slices.Equal(slide.Lines, Draw(c.f, c.p, 0)) {
			t.Errorf("%s: the slide is not in block letters", name)
		}
	}
}

func TestRenderer_TurnsPagesOfLongList(t *testing.T) {
	r, f, p := realTypeRenderer(), testFrame(120, 27, false), countOf(60, 9)
	first, second := r.DrawAbove(f, p, 0, f.H), r.DrawAbove(f, p, roomview.PageTime, f.H)
	if first.Images == nil || !strings.Contains(first.PageLabel, "1/") || !strings.Contains(second.PageLabel, "2/") {
		t.Errorf("the pages are %q and %q", first.PageLabel, second.PageLabel)
	}
}

func TestSlidePalette_HasBackgroundsOfThemes(t *testing.T) {
	for _, n := range theme.SlideNames() {
		want := color.RGBAModel.Convert(theme.New(n, true, theme.TrueColour).Background)
		if got := slidePalette(n).Paper; got != want {
			t.Errorf("%s: got %v, want %v", n, got, want)
		}
	}
}

func TestLayOutImage_BarsStayClearOfLongNames(t *testing.T) {
	for _, count := range []int{3, 6, 13} {
		p := unitCount(9)
		p.Rows = p.Rows[:count]
		for i := range p.Rows {
			p.Rows[i].Name = longName
		}
		d, _, _ := layOutImage(testFrame(120, 27, false), p, Artwork{}, image.Pt(1200, 540), 0)
		for _, s := range d.Texts {
			right := s.X + canvas.Width(s.Text, s.Weight)*s.Size
			for _, b := range d.Boxes {
				touches := b.X < right && b.X+b.W > s.X && b.Y < s.Y+s.Size*.28 && b.Y+b.H > s.Y-s.Size
				isThin := b.Ink == inkTrack && b.H < s.Size*.3
				if strings.HasPrefix(s.Text, "Trường") && b.Ink != inkTint && (touches || isThin) {
					t.Fatalf("%d names: %+v touches or underlines %+v", count, b, s)
				}
			}
		}
	}
}

func TestLayOutImage_SixBarsAreAsWideAsSlide(t *testing.T) {
	p := sixUnits(9)
	d, _, _ := layOutImage(testFrame(120, 27, false), p, Artwork{}, image.Pt(1200, 540), 0)

	wide := 0
	for _, b := range d.Boxes {
		if b.Ink == inkTrack && b.W > 1000 {
			wide++
		}
	}
	hasStripes := slices.ContainsFunc(d.Boxes, func(b canvas.Box) bool { return b.Ink == inkTint })
	if wide != len(p.Rows) || hasStripes {
		t.Errorf("%d bars are wide; stripes: %t", wide, hasStripes)
	}
}

func TestWrap_LeavesNoWordAlone(t *testing.T) {
	style := textStyle{size: 1}
	got := style.wrap("thi đua khen thưởng", style.widthOf("thi đua khen th"))
	if !slices.Equal(got, []string{"thi đua", "khen thưởng"}) {
		t.Errorf("the lines are %q", got)
	}
}
