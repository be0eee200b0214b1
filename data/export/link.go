package export

import (
	"fmt"
	"net/url"
	"strings"

	"thuky/meeting/paper"
)

// linkOf returns the address that r leads to, in ASCII and without characters
// that would end it in any format. It returns "" unless the address is a valid
// http or https URL, so that a document cannot open files or run scripts.
func linkOf(r paper.Run) string {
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
		for _, r := range runsOf(b) {
			if link := linkOf(r); !seen[link] {
				seen[link], links = true, append(links, link)
			}
		}
	}
	return links
}
