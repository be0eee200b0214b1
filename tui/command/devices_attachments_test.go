package command

import (
	"bytes"
	"encoding/base64"
	"image/jpeg"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/data/live"
	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/command/extras/devices"
	"thuky/tui/internal/story/teadriver"
)

// shownPage waits until the browser has loaded a picture other than the one at the address last, and
// returns its address.
func (b *browser) shownPage(last string) (address string) {
	b.t.Helper()
	const script = `new Promise(requestAnimationFrame).then(() => {
		const href = document.querySelector("image")?.getAttribute("href"), url = href && location.origin + href
		return url && performance.getEntriesByName(url).some(e => e.responseStatus == 200) ? url : ""
	})`
	b.await(viewports[0], "a new page", func(pageState) bool {
		var answer struct{ Result struct{ Value string } }
		b.call("Runtime.evaluate", map[string]any{"expression": script, "awaitPromise": true, "returnByValue": true},
			&answer)
		address = answer.Result.Value
		return address != "" && address != last
	})
	return address
}

// fetch returns the status and the body of the response to a request for address.
func fetch(t *testing.T, address string) (int, []byte) {
	t.Helper()
	response, err := (&http.Client{Transport: &http.Transport{DisableKeepAlives: true}}).Get(address)
	fixture.Must(t, err)
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	fixture.Must(t, err)
	return response.StatusCode, body
}

func TestDemo_ProjectsSlidesInBrowserWhileSheTypes(t *testing.T) {
	fixture.Slow(t, "it starts PDFium and Chromium")
	s := newSecretary(t, 14, 0)
	s.attachSample(demo.ID, "trinh chieu")
	s.term.Type("tong ket")
	s.press("enter", "enter")
	s.term.Await("Đã đính kèm 1 tệp")

	liveServer, err := live.Serve(s.store)
	if err != nil {
		t.Skip("this system has no sockets: ", err)
	}
	t.Cleanup(func() { _ = liveServer.Close() })
	pages := data.NewPageViewer(s.store.Path())
	t.Cleanup(pages.Close)
	backend := fakeOpener{data.Backend{Keeper: backup.NewKeeper(s.store)}, make(chan string, 1)}
	opts := tui.Options{MeetingID: demo.ID, Now: s.now, RoomPublisher: liveServer}
	opts.Slides.Pages = pages.Page
	t.Cleanup(devices.ServeLocally(backend.Backend, &opts).Close)
	s.app, err = tui.New(backend, opts)
	fixture.Must(t, err)
	s.term = teadriver.Start(t, s.app, 80, 24)
	s.pickFromList("f2", "man hinh thu hai")
	s.press("enter")
	s.term.Await("http://127.0.0.1:")
	b := openBrowser(t, <-backend.opened)

	s.press("esc")
	s.beginItem("Ổn định tổ chức")
	s.press(toPeople, "ctrl+a")
	s.beginItem("Báo cáo tổng kết")
	s.term.Want("Chiếu “Trình chiếu")
	s.press("f4")
	first := b.shownPage("")
	s.term.Type("Trưởng Cụm trình ")
	s.press("pgdown")
	s.term.Type("bày báo cáo.")
	s.press("enter", "esc")

	second := b.shownPage(first)
	status, picture := fetch(t, second)
	size, err := jpeg.DecodeConfig(bytes.NewReader(picture))
	if earlier, _ := fetch(t, first); status != http.StatusOK || size.Height != 1080 || earlier != http.StatusNotFound {
		t.Errorf("the page gives %d, %+v, %v, and the earlier page %d", status, size, err, earlier)
	}
	m := s.savedMeeting()
	if text := m.ItemText(m.RunningItem()); !strings.Contains(text, "Trưởng Cụm trình bày báo cáo.") {
		t.Errorf("the minutes have %q", text)
	}

	var shot struct{ Data string }
	b.call("Page.captureScreenshot", nil, &shot)
	picture, err = base64.StdEncoding.DecodeString(shot.Data)
	fixture.Must(t, err)
	fixture.Write(t, filepath.Join(t.ArtifactDir(), "slide.png"), picture)

	s.appendEvents(meeting.SecretarySeat, meeting.ConfidentialitySet{Item: m.Attachments[0].Item, Confidential: true})
	b.await(viewports[0], "a slide without the page", func(pageState) bool {
		status, _ := fetch(t, second)
		return status == http.StatusNotFound
	})
}
