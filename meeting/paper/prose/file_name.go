package prose

import (
	"fmt"
	"strings"

	"thuky/meeting/name"
)

// FileNamer hands out unique file names. It is the set of names already used.
type FileNamer map[string]bool

// UniqueName returns an unused file name made of prefix and subject, such as
// "bien-ban-kiem-phieu-co-thi-dua", and marks it as used.
func (f FileNamer) UniqueName(prefix, subject string) string {
	base := strings.TrimSuffix(prefix+"-"+Slug(subject), "-")
	name := base
	for n := 2; f[name]; n++ {
		name = fmt.Sprintf("%s-%d", base, n)
	}
	f[name] = true
	return name
}

// Slug converts s for use in a file name: words of a-z and 0-9, joined by
// hyphens. It drops whole words from the end to stay under 50 bytes.
func Slug(s string) string {
	const maxLength = 50
	out := ""
	for word := range strings.FieldsSeq(name.Search(s)) {
		word = strings.Map(func(r rune) rune {
			if (r < 'a' || r > 'z') && (r < '0' || r > '9') {
				return -1
			}
			return r
		}, word)
		if word == "" {
			continue
		}
		if len(out)+len(word) >= maxLength {
			break
		}
		out += "-" + word
	}
	return strings.TrimPrefix(out, "-")
}
