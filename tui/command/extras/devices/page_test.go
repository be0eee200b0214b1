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

// browser is one on a device.
func browser(from string) *http.Client {
	dialer := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}
	return &http.Client{Transport: &http.Transport{DialContext: dialer.DialContext}}
}

// status is what a request is answered with.
func status(t *testing.T, browser *http.Client, method, address string) int {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, address, http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	answer, err := browser.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	_, _ = io.Copy(io.Discard, answer.Body)
	_ = answer.Body.Close()
	return answer.StatusCode
}

// viewer is a browser that shows the page.
type viewer struct {
	t      *testing.T
	status int
	body   io.ReadCloser
	told   *bufio.Scanner
}

func (h *house) watches(from string) *viewer {
	h.t.Helper()
	ctx, cancel := context.WithTimeout(h.t.Context(), late)
	h.t.Cleanup(cancel)
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, h.Address()+"/picture", http.NoBody)
	if err != nil {
		h.t.Fatal(err)
	}
	answer, err := browser(from).Do(r)
	if err != nil {
		h.t.Fatal(err)
	}
	h.t.Cleanup(func() { _ = answer.Body.Close() })
	return &viewer{t: h.t, status: answer.StatusCode, body: answer.Body, told: bufio.NewScanner(answer.Body)}
}

// sees waits until words are on the page.
func (v *viewer) sees(words string) {
	v.t.Helper()
	for v.told.Scan() {
		if strings.Contains(v.told.Text(), words) {
			return
		}
	}
	v.t.Fatal("there is no other picture: ", v.told.Err())
}

// The way to the page is a secret: whoever does not know it must not find out that there is any.
func TestOnlyThePageAnswers(t *testing.T) {
	t.Parallel()
	h := newHouse(t)
	page := h.Address()
	root := page[:strings.LastIndex(page, "/")]
	browser := browser(here)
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
		if got := status(t, browser, asked.method, asked.address); got != asked.want {
			t.Errorf("%s %s is answered with %d", asked.method, asked.address, got)
		}
	}
	conn := dial(t, here, strings.TrimPrefix(root, "http://"))
	_, _ = io.WriteString(conn, "OPTIONS * HTTP/1.1\r\nHost: x\r\n\r\n")
	if line, err := bufio.NewReader(conn).ReadString('\n'); !strings.Contains(line, "404") {
		t.Errorf("OPTIONS * is answered with %q, %v", line, err)
	}
}

// A browser that follows the policy runs the page's own script, and asks this server alone for anything.
func TestThePageLoadsNothingFromElsewhere(t *testing.T) {
	t.Parallel()
	r, err := http.Get(newHouse(t).Address())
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

// slow is a browser that takes a picture only when it is told to.
type slow struct {
	*httptest.ResponseRecorder
	begins   chan struct{} // to take a picture
	pictures chan string
}

func (s slow) Write(p []byte) (int, error) {
	s.begins <- struct{}{}
	s.pictures <- string(p)
	return len(p), nil
}

func TestASlowViewerEndsAtTheNewestPicture(t *testing.T) {
	t.Parallel()
	p := newPage(source)
	show := func(n int) { p.show(message{Picture: roomview.Picture{Sentence: fmt.Sprint("picture ", n)}}) }
	show(0)
	s := slow{httptest.NewRecorder(), make(chan struct{}, 9), make(chan string)}
	go p.stream(s, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", http.NoBody))
	<-s.begins
	for n := range 10 { // while the first waits to be taken
		show(n)
	}
	if first, next := <-s.pictures, <-s.pictures; !strings.Contains(first, "picture 0") || !strings.Contains(next, "picture 9") {
		t.Errorf("it is sent %s and %s", first, next)
	}
}

// A browser takes the hashes of style and script after it has made all line ends the same.
func TestThePageIsTheSameWhereItWasBuiltOnWindows(t *testing.T) {
	if built := newPage(strings.ReplaceAll(source, "\n", "\r\n")); built.policy != newPage(source).policy {
		t.Errorf("its policy is %s", built.policy)
	}
}

// As many browsers as there may be follow the hall, each with a link to spare; one more is told that there is no room, until one leaves.
func TestTheHallHasRoomForSoMany(t *testing.T) {
	t.Parallel()
	h := newHouse(t)
	page := strings.Split(h.Address(), "/")[2]
	var viewers []*viewer
	for range mostViewers {
		dial(t, here, page)
		viewers = append(viewers, h.watches(here))
	}
	if more := h.watches(elsewhere); more.status != http.StatusServiceUnavailable {
		t.Errorf("one more is answered with %d", more.status)
	}
	h.news <- roomview.FeedItem{View: json.RawMessage(`{"lang":"vi"}`)}
	for _, v := range viewers {
		v.sees(text.RoomDisconnected[lang.Vietnamese])
	}
	_ = viewers[0].body.Close()
	for end := time.Now().Add(late); h.watches(elsewhere).status != http.StatusOK; {
		if time.Now().After(end) {
			t.Fatal("nobody can take the place of one who has left")
		}
	}
}
