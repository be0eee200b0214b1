package layout

import (
	"encoding/hex"
	"fmt"
	"net/url"
	"strings"

	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// SafeLinkURL returns the URL that r links to. It percent-encodes non-ASCII
// characters, any character that could end a URL in one of the export formats,
// and any that is not valid in its position, such as a stray '%'. It returns ""
// unless the URL is a valid http or https one, so that a document cannot open
// files or run scripts.
func SafeLinkURL(r document.Run) string {
	if r.Link == "" || r.Text == "" {
		return ""
	}
	var address strings.Builder
	for i, b := range []byte(r.Link) {
		if needsEscape(b, r.Link[:i], r.Link[i+1:]) {
			fmt.Fprintf(&address, "%%%02X", b)
		} else {
			address.WriteByte(b)
		}
	}
	u, err := url.Parse(address.String())
	if err != nil || u.Host == "" {
		return ""
	}
	if u.Scheme != "http" && u.Scheme != "https" {
		return ""
	}
	return address.String()
}

// needsEscape reports whether the byte b must be percent-encoded in a URL.
// The other arguments are the parts of the URL before and after b.
func needsEscape(b byte, before, after string) bool {
	switch b {
	case '%':
		_, err := hex.DecodeString(after[:min(2, len(after))])
		return len(after) < 2 || err != nil
	case '#': // only the first starts the fragment
		return strings.Contains(before, "#")
	case '[', ']': // these are valid only in the host
		_, afterScheme, _ := strings.Cut(before, "://")
		return strings.ContainsAny(afterScheme, "/?#")
	}
	return b <= ' ' || b > '~' || strings.IndexByte("\"<>\\^`{|}", b) >= 0
}

// DocumentLinks returns the distinct addresses that d links to, in reading
// order.
func DocumentLinks(d paper.Document) (links []string) {
	seen := map[string]bool{"": true}
	for _, b := range AllBlocks(d) {
		for _, r := range document.RunsOf(b) {
			if link := SafeLinkURL(r); !seen[link] {
				seen[link], links = true, append(links, link)
			}
		}
	}
	return links
}
