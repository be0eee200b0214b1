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
)

// browser is a headless Chromium, which is told what to do by its own protocol: JSON that ends with a zero byte, over two pipes.
type browser struct {
	t     *testing.T
	to    *os.File
	from  *os.File
	said  *bufio.Reader
	asked int
	tab   string
	in    window
}

// browse opens a page.
func browse(t *testing.T, address string) *browser {
	t.Helper()
	path, err := exec.LookPath("chromium")
	if err != nil {
		t.Skip("no browser can show the page: ", err)
	}
	profile, err := os.MkdirTemp("", "thuky-chromium-") // t.TempDir would fail the test for what a part of the browser writes last
	hears, to, err1 := os.Pipe()
	from, says, err2 := os.Pipe()
	if err := errors.Join(err, err1, err2); err != nil {
		t.Fatal(err)
	}
	flags := []string{
		"--headless", "--disable-gpu", "--hide-scrollbars", "--remote-debugging-pipe", "--user-data-dir=" + profile,
		"--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync",
	} // it asks for nothing but the page
	if os.Geteuid() == 0 {
		flags = append(flags, "--no-sandbox") // which root cannot have
	}
	c := exec.Command(path, flags...)
	c.ExtraFiles = []*os.File{hears, says} // 3 and 4, where it looks for them
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	_, _ = hears.Close(), says.Close() // they are the browser's
	t.Cleanup(func() {
		_ = to.Close() // it ends with that
		stuck := time.AfterFunc(15*time.Second, func() { _ = c.Process.Kill() })
		_, _, _, _ = c.Wait(), stuck.Stop(), from.Close(), os.RemoveAll(profile)
	})
	b := &browser{t: t, to: to, from: from, said: bufio.NewReader(from)}
	var opened struct{ TargetID, SessionID string }
	b.ask("Target.createTarget", map[string]any{"url": "about:blank"}, &opened)
	b.ask("Target.attachToTarget", map[string]any{"targetId": opened.TargetID, "flatten": true}, &opened)
	b.tab = opened.SessionID
	b.ask("Page.navigate", map[string]any{"url": address}, nil)
	return b
}

// ask has the browser do something, and waits for its answer.
func (b *browser) ask(method string, how map[string]any, answer any) {
	b.t.Helper()
	b.asked++
	question := map[string]any{"id": b.asked, "method": method, "params": how}
	if b.tab != "" {
		question["sessionId"] = b.tab
	}
	line, err := json.Marshal(question)
	if err == nil {
		_, err = b.to.Write(append(line, 0))
	}
	if err := errors.Join(err, b.from.SetReadDeadline(time.Now().Add(30*time.Second))); err != nil {
		b.t.Fatal(err)
	}
	var said struct {
		ID            int
		Error, Result json.RawMessage
	}
	for said.ID != b.asked { // it tells of other things too
		line, err := b.said.ReadBytes(0)
		if err == nil {
			err = json.Unmarshal(bytes.TrimSuffix(line, []byte{0}), &said)
		}
		if err != nil {
			b.t.Fatalf("%s: %v", method, err)
		}
	}
	if said.Error != nil {
		b.t.Fatalf("%s: %s", method, said.Error)
	}
	if answer != nil {
		if err := json.Unmarshal(said.Result, answer); err != nil {
			b.t.Fatal(err)
		}
	}
}

// window is what a browser fills, in pixels of CSS.
type window struct {
	width, height float64
	phone         bool
}

// A projector, a laptop, and a phone held upright.
var windows = []window{{1920, 1080, false}, {1366, 768, false}, {412, 915, true}}

// sight is what a person reads on the page: its texts from above, and whether it is pale since it hears nothing.
type sight struct {
	Pale, Awake bool
	Texts       []struct {
		Text                           string
		Size, Left, Top, Right, Bottom float64
		Contrast                       float64
	}
}

func (s sight) String() string {
	var texts []string
	for _, t := range s.Texts {
		texts = append(texts, strings.ReplaceAll(t.Text, "\u00a0", " "))
	}
	return strings.Join(texts, " ")
}

// look reads the page as it stands in a window.
func (b *browser) look(w window) sight {
	b.t.Helper()
	if b.in != w {
		b.in = w
		b.ask("Emulation.setDeviceMetricsOverride",
			map[string]any{"width": w.width, "height": w.height, "deviceScaleFactor": 1, "mobile": w.phone}, nil)
	}
	const read = `new Promise(requestAnimationFrame).then(() => {
		const texts = [], main = document.querySelector("main"), film = document.querySelector("video")
		const light = colour => colour.match(/[0-9.]+/g).slice(0, 3).map(c => ((c / 255 + .055) / 1.055) ** 2.4)
			.reduce((sum, c, i) => sum + c * [.2126, .7152, .0722][i], .05)
		for (const all = main && document.createTreeWalker(main, NodeFilter.SHOW_TEXT); all && all.nextNode(); ) {
			const range = new Range(), style = getComputedStyle(all.currentNode.parentNode)
			const paper = style.backgroundColor.startsWith("rgba") ? getComputedStyle(document.body) : style
			const ratio = light(style.color) / light(paper.backgroundColor)
			range.selectNode(all.currentNode)
			texts.push({...range.getBoundingClientRect().toJSON(), text: all.currentNode.data, size: parseFloat(style.fontSize),
				contrast: Math.max(ratio, 1 / ratio)})
		}
		return {texts, pale: !!main && getComputedStyle(main).opacity < .5, awake: !!film && !film.paused && film.videoWidth > 0}
	})`
	var answer struct{ Result struct{ Value sight } }
	b.ask("Runtime.evaluate", map[string]any{"expression": read, "awaitPromise": true, "returnByValue": true}, &answer)
	return answer.Result.Value
}

// await looks until the page is as it should be.
func (b *browser) await(w window, what string, is func(sight) bool) sight {
	b.t.Helper()
	for late := time.Now().Add(20 * time.Second); ; {
		seen := b.look(w)
		if is(seen) {
			return seen
		}
		if time.Now().After(late) {
			b.t.Fatalf("at %v the page does not come to %q: %+v", w, what, seen)
		}
	}
}

// reads waits until words are read there.
func (b *browser) reads(w window, words string) sight {
	b.t.Helper()
	return b.await(w, words, func(s sight) bool { return !s.Pale && strings.Contains(s.String(), words) })
}
