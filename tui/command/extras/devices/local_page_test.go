package devices

import (
	"bytes"
	"context"
	"errors"
	"image"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/render"
)

// newIdleLocalPage returns a LocalPage whose feed never has an update.
func newIdleLocalPage(t *testing.T, artwork render.ArtworkSource) *LocalPage {
	t.Helper()
	page := NewLocalPage(func(ctx context.Context) roomview.Feed {
		return func(bool) (roomview.FeedItem, error) {
			<-ctx.Done()
			return roomview.FeedItem{}, ctx.Err()
		}
	}, PageOptions{Now: time.Now, Artwork: artwork})
	t.Cleanup(page.Close)
	return page
}

// mustServe calls Serve, and fails the test unless it listens on 127.0.0.1.
func mustServe(t *testing.T, page *LocalPage, previous string) string {
	t.Helper()
	address, err := page.Serve(previous)
	if err != nil || !strings.HasPrefix(address, "http://127.0.0.1:") {
		t.Fatalf("Serve(%q) = %q, %v", previous, address, err)
	}
	return address
}

func TestLocalPage_ServesOnlyPageAndPictures(t *testing.T) {
	t.Parallel()
	dot := image.NewGray(image.Rect(0, 0, 1, 1))
	page := mustServe(t, newIdleLocalPage(t, func() (_, _ image.Image, err error) { return dot, dot, nil }), "")
	root := page[:strings.LastIndex(page, "/")]
	for address, want := range map[string]int{
		page:                     http.StatusOK,
		page + "/background.jpg": http.StatusOK,
		root + "/background.jpg": http.StatusNotFound,
		page + "/logo.png":       http.StatusOK,
		page + "/thuky.db":       http.StatusNotFound,
		root + "/logo.png":       http.StatusNotFound,
		root + "/":               http.StatusNotFound,
	} {
		if got := responseStatus(t, httpClientFrom(localHost), http.MethodGet, address); got != want {
			t.Errorf("%s is answered with %d", address, got)
		}
	}
}

func TestLocalPage_WorksWithDamagedLogo(t *testing.T) {
	t.Parallel()
	damaged := errors.New("damaged")
	address, err := newIdleLocalPage(t, func() (_, _ image.Image, err error) { return nil, nil, damaged }).Serve("")
	status := func(path string) int {
		return responseStatus(t, httpClientFrom(localHost), http.MethodGet, address+path)
	}
	if !errors.Is(err, damaged) || status("") != http.StatusOK || status("/logo.png") != http.StatusNotFound {
		t.Errorf("Serve returned %q, %v", address, err)
	}
}

func TestLocalPage_KeepsAddressIfPortIsFree(t *testing.T) {
	page := newIdleLocalPage(t, nil)
	first := mustServe(t, page, "not an address")
	if again := mustServe(t, page, ""); again != first {
		t.Errorf("the running page moved from %s to %s", first, again)
	}
	page.Close()
	if restarted := mustServe(t, newIdleLocalPage(t, nil), first); restarted != first {
		t.Errorf("after a restart the page moved from %s to %s", first, restarted)
	}

	busy, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = busy.Close() })
	moved := mustServe(t, newIdleLocalPage(t, nil), "http://"+busy.Addr().String()+"/0123456789")
	if strings.Contains(moved, busy.Addr().String()+"/") || strings.HasSuffix(moved, "0123456789") {
		t.Errorf("with its port in use, the page is at %s", moved)
	}
}

func TestEncodeBackground_KeepsTransparency(t *testing.T) {
	area := image.Rect(0, 0, 1, 1)
	for want, picture := range map[uint32]image.Image{0: image.NewRGBA(area), 0xffff: image.NewGray(area)} {
		var file bytes.Buffer
		encodeErr := encodeBackground(&file, picture)
		sent, _, err := image.Decode(&file)
		if err != nil {
			t.Fatal(encodeErr, err)
		}
		if _, _, _, alpha := sent.At(0, 0).RGBA(); alpha != want {
			t.Errorf("the opacity is %d, want %d", alpha, want)
		}
	}
}
