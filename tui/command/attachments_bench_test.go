package command

import (
	"image"
	"path/filepath"
	"runtime"
	"strconv"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/widget/terminal"
	"thuky/tui/internal/widget/theme"
)

// BenchmarkNextPage times a turn to a page that was drawn in advance, up to the images for a terminal of
// 1920×1080 pixels. pdftoppm draws the same page.
func BenchmarkNextPage(b *testing.B) {
	const pages = 20
	dir, lines := b.TempDir(), make([]string, pages)
	for i := range lines {
		lines[i] = "Results of the year, part " + strconv.Itoa(i)
	}
	path := filepath.Join(dir, "slides.pdf")
	fixture.Write(b, path, fixture.TextPDF(lines...))
	store := fixture.At(data.Open)(b, filepath.Join(dir, "thuky.db"))
	stored := data.Backend{Keeper: backup.NewKeeper(store)}.StoreFiles([]string{path})[0]
	fixture.Must(b, stored.Err)

	b.Run("thuky", func(b *testing.B) {
		viewer := data.NewPageViewer(store.Path())
		defer viewer.Close()
		window, r := terminal.New(theme.Dark), render.NewRenderer(render.RendererOptions{Pages: viewer.Page})
		window.HandleTerminalMsg(tea.ColorProfileMsg{Profile: colorprofile.TrueColor})
		cell := image.Pt(12, 24)
		r.Update(tea.ImageSupportMsg{Protocol: tea.ImageProtocolSixel, CellWidth: cell.X, CellHeight: cell.Y})
		f := window.NewFrame(lang.English).WithSize(1920/cell.X, 1080/cell.Y)

		slide := func(page int) (p roomview.Picture) {
			a := meeting.Attachment{ID: "a1", File: stored.File}
			p.Part = roomview.PagePart{Attachment: a, Page: page % pages}
			p.NextPart = roomview.PagePart{Attachment: a, Page: (page + 1) % pages}
			return p
		}
		drawAhead := func(work tea.Cmd, page int) {
			for ; work != nil; work = r.LoadPages(f, slide(page)) {
				fixture.Must(b, render.ErrorIn(work()))
			}
		}

		drawAhead(r.LoadPages(f, slide(0)), 0)
		for page := 1; b.Loop(); page++ {
			work := r.LoadPages(f, slide(page))
			if len(r.DrawAbove(f, slide(page), 0, f.H).Images) < 100 {
				b.Fatal("the page is not shown")
			}
			b.StopTimer()
			drawAhead(work, page)
			runtime.GC() // she speaks for a while before the next page
			b.StartTimer()
		}
	})
	b.Run("pdftoppm", func(b *testing.B) {
		for b.Loop() {
			fixture.Output(b, "pdftoppm", "-scale-to", "1920", "-f", "2", "-l", "2", path)
		}
	})
}
