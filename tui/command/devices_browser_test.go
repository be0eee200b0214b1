package command

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
)

// A browser is a headless Chromium that is controlled through the DevTools
// protocol: JSON messages that end in a zero byte, sent over two pipes.
type browser struct {
	t         *testing.T
	requests  *os.File
	responses *os.File
	reader    *bufio.Reader
	lastID    int
	sessionID string
	viewport  viewport
}

// openBrowser starts a browser and loads address. It skips the test if Chromium
// is not installed.
func openBrowser(t *testing.T, address string) *browser {
	t.Helper()
	path, err := exec.LookPath("chromium")
	if err != nil {
		t.Skip("no browser can show the page: ", err)
	}
	// Chromium's child processes may still write here after it exits, which
	// would make the clean-up of t.TempDir fail the test.
	profile, err := os.MkdirTemp("", "thuky-chromium-")
	childIn, to, err1 := os.Pipe()
	from, childOut, err2 := os.Pipe()
	if err := errors.Join(err, err1, err2); err != nil {
		t.Fatal(err)
	}
	flags := []string{
		"--headless", "--disable-gpu", "--hide-scrollbars", "--remote-debugging-pipe", "--user-data-dir=" + profile,
		"--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync",
	} // the browser must request nothing but the page
	if os.Geteuid() == 0 {
		flags = append(flags, "--no-sandbox") // Chromium's sandbox does not work as root
	}
	c := exec.Command(path, flags...)
	c.ExtraFiles = []*os.File{childIn, childOut} // Chromium expects descriptors 3 and 4
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	_, _ = childIn.Close(), childOut.Close() // the browser has its own copies
	t.Cleanup(func() {
		_ = to.Close() // this makes the browser exit
		killTimer := time.AfterFunc(15*time.Second, func() { _ = c.Process.Kill() })
		_, _, _, _ = c.Wait(), killTimer.Stop(), from.Close(), os.RemoveAll(profile)
	})
	b := &browser{t: t, requests: to, responses: from, reader: bufio.NewReader(from)}
	var opened struct{ TargetID, SessionID string }
	b.call("Target.createTarget", map[string]any{"url": "about:blank"}, &opened)
	b.call("Target.attachToTarget", map[string]any{"targetId": opened.TargetID, "flatten": true}, &opened)
	b.sessionID = opened.SessionID
	b.call("Page.navigate", map[string]any{"url": address}, nil)
	return b
}

// call invokes a DevTools method and waits for its response, which it decodes
// into result unless that is nil.
func (b *browser) call(method string, params map[string]any, result any) {
	b.t.Helper()
	b.lastID++
	request := map[string]any{"id": b.lastID, "method": method, "params": params}
	if b.sessionID != "" {
		request["sessionId"] = b.sessionID
	}
	line, err := json.Marshal(request)
	if err == nil {
		_, err = b.requests.Write(append(line, 0))
	}
	if err := errors.Join(err, b.responses.SetReadDeadline(time.Now().Add(fixture.Timeout))); err != nil {
		b.t.Fatal(err)
	}
	var response struct {
		ID            int
		Error, Result json.RawMessage
	}
	for response.ID != b.lastID { // skip notifications
		line, err := b.reader.ReadBytes(0)
		if err == nil {
			err = json.Unmarshal(bytes.TrimSuffix(line, []byte{0}), &response)
		}
		if err != nil {
			b.t.Fatalf("%s: %v", method, err)
		}
	}
	if response.Error != nil {
		b.t.Fatalf("%s: %s", method, response.Error)
	}
	if result != nil {
		if err := json.Unmarshal(response.Result, result); err != nil {
			b.t.Fatal(err)
		}
	}
}

// A viewport is the size of a browser window in CSS pixels.
type viewport struct {
	width, height float64
	phone         bool
}

// viewports holds the sizes of a projector, a laptop and an upright phone.
var viewports = []viewport{{1920, 1080, false}, {1366, 768, false}, {412, 915, true}}

// A pageState describes the visible page. Pale
// is set if the page has faded after losing its connection, and Awake if the
// video that keeps the display on is playing.
type pageState struct {
	Pale, Awake bool
	Logo        bool   // the logo is visible
	Paper       string // the background colour
	Texts       []struct {
		Text                           string
		Size, Left, Top, Right, Bottom float64
		Contrast                       float64
	}
}

func (s pageState) String() string {
	var texts []string
	for _, t := range s.Texts {
		texts = append(texts, strings.ReplaceAll(t.Text, "\u00a0", " "))
	}
	return strings.Join(texts, " ")
}

// readPage returns the state of the page in the viewport w.
func (b *browser) readPage(w viewport) pageState {
	b.t.Helper()
	if b.viewport != w {
		b.viewport = w
		b.call("Emulation.setDeviceMetricsOverride",
			map[string]any{"width": w.width, "height": w.height, "deviceScaleFactor": 1, "mobile": w.phone}, nil)
	}
	const script = `new Promise(requestAnimationFrame).then(() => {
		const texts = [], main = document.querySelector("main"), film = document.querySelector("video")
		const light = e => getComputedStyle(e)[e == document.body ? "backgroundColor" : "fill"].match(/[0-9.]+/g)
			.reduce((sum, c, i) => sum + ((c / 255 + .055) / 1.055) ** 2.4 * [.2126, .7152, .0722][i], .05)
		const slide = document.querySelector("svg")?.viewBox.baseVal
		const fitsWindow = slide && Math.abs(slide.height / slide.width - innerHeight / innerWidth) < .1
		for (const e of fitsWindow ? document.querySelectorAll("text") : []) {
			const area = e.getBoundingClientRect()
			const below = document.elementsFromPoint(area.x + area.width / 2, area.y + area.height / 2)
			const ratio = light(e) / light(below.find(b => b.tagName == "rect") || document.body)
			texts.push({...area.toJSON(), text: e.textContent,
				size: e.getAttribute("font-size") * e.getScreenCTM().a, contrast: Math.max(ratio, 1 / ratio)})
		}
		return {texts, paper: main ? getComputedStyle(document.body).backgroundColor : "",
			logo: performance.getEntries().some(e => e.name.includes("logo") && e.responseStatus == 200),
			pale: !!main && getComputedStyle(main).opacity < .5,
			awake: !!film && !film.paused && film.videoWidth > 0}
	})`
	var answer struct{ Result struct{ Value pageState } }
	params := map[string]any{"expression": script, "awaitPromise": true, "returnByValue": true}
	b.call("Runtime.evaluate", params, &answer)
	return answer.Result.Value
}

// await polls the page until done returns true, and returns that state. what
// describes the state in the failure message.
func (b *browser) await(w viewport, what string, done func(pageState) bool) pageState {
	b.t.Helper()
	for deadline := time.Now().Add(fixture.Timeout); ; {
		state := b.readPage(w)
		if done(state) {
			return state
		}
		if time.Now().After(deadline) {
			b.t.Fatalf("timed out waiting for %q at %v: %+v", what, w, state)
		}
	}
}

// awaitText waits until the page is connected and shows words.
func (b *browser) awaitText(w viewport, words string) {
	b.t.Helper()
	b.await(w, words, func(s pageState) bool { return !s.Pale && strings.Contains(s.String(), words) })
}
