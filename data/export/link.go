package export

import (
	"fmt"
	"net/url"
	"strings"

	"thuky/meeting/paper"
)

// safeLinkURL returns the URL that r links to. It percent-encodes non-ASCII
// characters, and any character that could end a URL in one of the export
// formats. It returns "" unless the URL is a valid http or https one, so that a
// document cannot open files or run scripts.
func safeLinkURL(r paper.Run) string {
	if r.Link == "" || r.Text == "" {
		return ""
	}
	var address strings.Builder
	for _, b := range []byte(r.Link) {
		if b <= ' ' || b > '~' || strings.IndexByte("\"<>\\^`{|}", b) >= 0 {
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

// documentLinks returns the distinct addresses that d links to, in reading
// order.
func documentLinks(d paper.Document) (links []string) {
	seen := map[string]bool{"": true}
	for _, b := range allBlocks(d) {
		for _, r := range textRunsOf(b) {
			if link := safeLinkURL(r); !seen[link] {
				seen[link], links = true, append(links, link)
			}
		}
	}
	return links
}
