package command

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"image/jpeg"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/data/live"
	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/command/extras/devices"
	"thuky/tui/internal/story/teadriver"
)

// attachSample opens the list of attachments of a meeting that has none, and chooses the sample that query finds.
func (s *secretary) attachSample(id, query string) {
	s.t.Helper()
	writeDemoPapers(backup.NewKeeper(s.store), filepath.Dir(s.store.Path()), []string{id})
	s.pickFromList("f2", "tep dinh kem")
	s.term.Type(query)
	s.press("enter")
}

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

// openDemoAt opens a demo that has the given events, and exports to the test's artifacts.
func openDemoAt(t *testing.T, record demo.Record, events []meeting.Event) *secretary {
	t.Helper()
	s := newSecretary(t, 23, 0)
	fixture.Must(t, s.store.Put(string(record), events, true))
	s.clock.Store(events[len(events)-1].At.Add(time.Minute).Unix())
	s.meetingID, s.exportDir = string(record), t.ArtifactDir()
	s.startUI()
	return s
}

// exported returns the path of the one exported file with the given name.
func (s *secretary) exported(name string) string {
	s.t.Helper()
	paths, err := filepath.Glob(filepath.Join(s.exportDir, "*", name))
	if len(paths) != 1 {
		s.t.Fatalf("%s matches %q: %v\n%s", name, paths, err, s.term.Screen())
	}
	return paths[0]
}

func TestDemo_AttachesReportsAndExportsDossier(t *testing.T) {
	fixture.Slow(t, "it starts PDFium")
	events, err := demo.Finished()
	fixture.Must(t, err)
	s := openDemoAt(t, demo.ID, events)
	s.attachSample(demo.ID, "cac don vi")
	s.term.Want("Đính kèm 12 tệp")
	s.press("enter")
	s.term.Await("Đã đính kèm 12 tệp")
	s.pickFromList("f7", "ho so khen thuong")
	s.term.Await("ho-so-khen-thuong.pdf")

	m := s.savedMeeting()
	names := slices.Sorted(maps.Keys(fixture.Unzip(t, readFile(t, s.exported("ho-so-khen-thuong.zip")))))
	winners, own := m.Winners(m.Elections[0]), 6
	if len(names) != own+len(winners) {
		t.Fatalf("the dossier has %q", names)
	}
	for i, winner := range winners {
		want := fmt.Sprintf("%02d-bao-cao-thanh-tich-%s.pdf", own+i+1, export.Slug(winner.Name))
		if names[own+i] != want {
			t.Errorf("the dossier has %s, want %s", names[own+i], want)
		}
	}
	fixture.Output(t, "qpdf", "--check", s.exported("ho-so-khen-thuong.pdf"))
}

func TestDemo_ClubExportsPack(t *testing.T) {
	fixture.Slow(t, "it starts PDFium")
	events, err := demo.Club.Planned()
	fixture.Must(t, err)
	s := openDemoAt(t, demo.Club, events)
	s.attachSample(string(demo.Club), "treasurer")
	s.term.Type("treasurer")
	s.press("enter", "enter")
	s.term.Await("Đã đính kèm 1 tệp")
	s.pickFromList("f7", "tap tai lieu")
	s.term.Await("meeting-pack.pdf")

	pack := s.exported("meeting-pack.pdf")
	pages := strings.Split(string(fixture.Output(t, "pdftotext", pack, "-")), "\f")
	if len(pages) != 4 || !strings.Contains(pages[1], "Agenda") || !strings.Contains(pages[2], "Plant sale") {
		t.Errorf("the pack has %q", pages)
	}

	s.press("esc")
	s.pickFromList("f2", "tep dinh kem")
	s.press("down")
	s.pickFromList("enter", "bo tep")
	s.term.Await("Đã chuyển")
	if _, err := os.Stat(pack); err == nil {
		t.Error("the pack with the removed report is still in the folder to send")
	}
}
