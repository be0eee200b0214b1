package devices

import (
	"bufio"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
)

// httpClientFrom returns an HTTP client whose connections come from the given
// local address.
func httpClientFrom(from string) *http.Client {
	dialer := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}
	return &http.Client{Transport: &http.Transport{DialContext: dialer.DialContext}}
}

// responseStatus sends a request and returns the status code of the response.
func responseStatus(t *testing.T, browser *http.Client, method, address string) int {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, address, http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	response, err := browser.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	_, _ = io.Copy(io.Discard, response.Body)
	_ = response.Body.Close()
	return response.StatusCode
}

// A viewer is a browser that is reading the page's event stream.
type viewer struct {
	t      *testing.T
	status int
	body   io.ReadCloser
	events *bufio.Scanner
}

// openViewer opens the page's event stream in the given browser. If the server
// refuses, the browser can use the same connection again.
func (h *testServer) openViewer(browser *http.Client) *viewer {
	h.t.Helper()
	ctx, cancel := context.WithTimeout(h.t.Context(), testTimeout)
	h.t.Cleanup(cancel)
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, h.PageURL()+"/picture", http.NoBody)
	if err != nil {
		h.t.Fatal(err)
	}
	response, err := browser.Do(r)
	if err != nil {
		h.t.Fatal(err)
	}
	if response.StatusCode != http.StatusOK {
		_, _ = io.Copy(io.Discard, response.Body)
	}
	h.t.Cleanup(func() { _ = response.Body.Close() })
	return &viewer{t: h.t, status: response.StatusCode, body: response.Body, events: bufio.NewScanner(response.Body)}
}

// waitForText reads events until one contains words.
func (v *viewer) waitForText(words string) {
	v.t.Helper()
	for v.events.Scan() {
		if strings.Contains(v.events.Text(), words) {
			return
		}
	}
	v.t.Fatal("the event stream ended: ", v.events.Err())
}

// The page's path is a secret, so no response to another path may reveal that
// the page exists.
func TestWebPage_OnlySecretPathIsServed(t *testing.T) {
	t.Parallel()
	h := newTestServer(t)
	page := h.PageURL()
	root := page[:strings.LastIndex(page, "/")]
	browser := httpClientFrom(localHost)
	for _, asked := range []struct {
		method, address string
		want            int
	}{
		{http.MethodGet, page, http.StatusOK},
		{http.MethodGet, strings.ToLower(page), http.StatusOK}, // typed by hand
		{http.MethodGet, page + "/", http.StatusNotFound},
		{http.MethodGet, page + "/picture/", http.StatusNotFound},
		{http.MethodGet, page[:len(page)-1], http.StatusNotFound},
		{http.MethodGet, root + "/", http.StatusNotFound},
		{http.MethodGet, root + "/picture", http.StatusNotFound},
		{http.MethodGet, root + "/favicon.ico", http.StatusNotFound},
		{http.MethodHead, page, http.StatusNotFound},
		{http.MethodPost, page, http.StatusNotFound},
		{http.MethodOptions, page + "/picture", http.StatusNotFound},
	} {
		if got := responseStatus(t, browser, asked.method, asked.address); got != asked.want {
			t.Errorf("%s %s is answered with %d", asked.method, asked.address, got)
		}
	}
	conn := dial(t, localHost, strings.TrimPrefix(root, "http://"))
	_, _ = io.WriteString(conn, "OPTIONS * HTTP/1.1\r\nHost: x\r\n\r\n")
	if line, err := bufio.NewReader(conn).ReadString('\n'); !strings.Contains(line, "404") {
		t.Errorf("OPTIONS * is answered with %q, %v", line, err)
	}
}

// The policy allows only the page's own script and style, and connections only
// to this server.
func TestWebPage_ContentSecurityPolicy(t *testing.T) {
	t.Parallel()
	r, err := http.Get(newTestServer(t).PageURL())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = r.Body.Close() }()
	html, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	policy := map[string]string{}
	for rule := range strings.SplitSeq(r.Header.Get("Content-Security-Policy"), "; ") {
		name, sources, _ := strings.Cut(rule, " ")
		policy[name] = sources
	}
	want := map[string]string{
		"default-src":     "'none'",
		"connect-src":     "'self'",
		"img-src":         "'self'",
		"base-uri":        "'none'",
		"form-action":     "'none'",
		"frame-ancestors": "'none'",
	}
	for _, part := range []string{"style", "script"} {
		found := regexp.MustCompile(`(?s)<`+part+`[^>]*>(.*?)</`+part+`>`).FindAllSubmatch(html, -1)
		if len(found) != 1 {
			t.Fatalf("the page has %d parts of %s", len(found), part)
		}
		sum := sha256.Sum256(found[0][1])
		want[part+"-src"] = "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
	}
	if fmt.Sprint(policy) != fmt.Sprint(want) {
		t.Errorf("the policy is\n%v, not\n%v", policy, want)
	}
}

// slowResponseWriter blocks each write until the test receives it from
// pictures.
type slowResponseWriter struct {
	*httptest.ResponseRecorder
	begins   chan struct{} // signalled at the start of each write
	pictures chan string
}

func (s slowResponseWriter) Write(p []byte) (int, error) {
	s.begins <- struct{}{}
	s.pictures <- string(p)
	return len(p), nil
}

func TestWebPage_SlowViewerSkipsToLatestPicture(t *testing.T) {
	t.Parallel()
	p := newWebPage(pageHTML, "")
	show := func(n int) {
		p.broadcast(pageUpdate{Picture: roomview.Picture{Sentence: fmt.Sprint("picture ", n)}}, encodedPart{})
	}
	show(0)
	s := slowResponseWriter{httptest.NewRecorder(), make(chan struct{}, 9), make(chan string)}
	go p.serveEvents(s, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", http.NoBody))
	<-s.begins
	for n := range 10 { // The first write is still blocked.
		show(n)
	}
	first, next := <-s.pictures, <-s.pictures
	if !strings.Contains(first, "picture 0") || !strings.Contains(next, "picture 9") {
		t.Errorf("the viewer received %s and %s", first, next)
	}
}

// A browser normalises line breaks before it hashes the style and script, so a
// Windows checkout must give the same policy.
func TestWebPage_PolicyIgnoresCRLF(t *testing.T) {
	built := newWebPage(strings.ReplaceAll(pageHTML, "\n", "\r\n"), "")
	if built.policy != newWebPage(pageHTML, "").policy {
		t.Errorf("with CRLF the policy is %s", built.policy)
	}
}

// The maximum number of browsers can watch, each with a spare connection.
// Another is refused until one of them leaves.
func TestWebPage_LimitsViewers(t *testing.T) {
	t.Parallel()
	h := newTestServer(t)
	page := strings.Split(h.PageURL(), "/")[2]
	var viewers []*viewer
	for range maxViewers {
		dial(t, localHost, page)
		viewers = append(viewers, h.openViewer(httpClientFrom(localHost)))
	}
	// A new connection for each attempt would exhaust the few that are left.
	latecomer := httpClientFrom(otherHost)
	for range 20 {
		if more := h.openViewer(latecomer); more.status != http.StatusServiceUnavailable {
			t.Fatalf("one more is answered with %d", more.status)
		}
	}
	h.feed <- roomview.FeedItem{View: json.RawMessage(`{"lang":"vi"}`)}
	for _, v := range viewers {
		v.waitForText(text.RoomDisconnected[lang.Vietnamese])
	}
	_ = viewers[0].body.Close()
	for end := time.Now().Add(testTimeout); h.openViewer(latecomer).status != http.StatusOK; {
		if time.Now().After(end) {
			t.Fatal("a viewer's slot was not freed after it left")
		}
	}
}
