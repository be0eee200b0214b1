package export

import (
	"cmp"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"thuky/data/internal/exportdir"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// maxNameBytes limits the length of a file name. File systems allow 255 bytes,
// but the length of the whole path is limited too.
const maxNameBytes = 100

// fileName converts s to a file name that is valid on every system and cannot
// escape its folder.
//
// It replaces path separators and characters that Windows forbids with '-',
// drops control characters, trims dots and spaces, and normalises to NFC. It
// shortens the name to 100 bytes, keeping the extension, and prefixes a Windows
// device name with '_'. It returns [ErrName] if nothing is left.
func fileName(s string) (string, error) {
	// Normalise last, because removing a character can bring a letter and its
	// combining mark together.
	clean := norm.NFC.String(strings.Map(func(r rune) rune {
		switch {
		case strings.ContainsRune(`/\<>:"|?*`, r):
			return '-'
		case unicode.IsControl(r) || unicode.Is(unicode.Cf, r): // Cf: invisible and bidirectional controls
			return -1
		}
		return r
	}, strings.ToValidUTF8(s, "-")))
	name := strings.Trim(clean, ". ")
	if name == "" {
		return "", fmt.Errorf("%w: %q", ErrName, s)
	}
	ext := fileExtension(name)
	base := strings.Trim(truncateUTF8(strings.TrimSuffix(name, ext), maxNameBytes-len(ext)), ". ")
	if isWindowsDeviceName(base) {
		base = "_" + base
	}
	return base + ext, nil
}

// MeetingFolder returns the name of a new export folder for m. It combines the
// title, the year and the start of the first event's hash. Two meetings with
// the same title therefore get different folders.
func MeetingFolder(m *meeting.Meeting) string {
	const maxBytes = 45 // keeps paths short enough for Windows
	name := truncateSlug(cmp.Or(Slug(m.Info.Title), untitledFolder[m.Info.Locale.Lang()]), maxBytes)
	year := strconv.Itoa(m.Info.Year)
	if m.Info.Year > 0 && !strings.HasSuffix(name, "-"+year) {
		name += "-" + year
	}
	return name + exportdir.Suffix(m)
}

// DocumentFolder returns the name of the export folder for d, a document that belongs to no single meeting.
func DocumentFolder(d paper.Document) string {
	return Slug(d.File + " " + strings.Join(d.Subject, " "))
}

// untitledFolder replaces a meeting title that has an empty slug.
var untitledFolder = lang.Text{"hoi-nghi", "meeting"}

// Slug converts title to a path element of lower-case ASCII letters and digits.
// It drops diacritics, writes đ as d, and replaces each run of other characters
// with '-'. The result has at most 60 bytes, and is cut between words if
// possible. It is empty if title has no such letters or digits.
func Slug(title string) string {
	const maxBytes = 60
	var b strings.Builder
	needsHyphen := false
	for _, r := range norm.NFD.String(title) {
		r = unicode.ToLower(r)
		switch {
		case r == 'đ':
			r = 'd'
		case unicode.Is(unicode.Mn, r):
			continue
		case (r < 'a' || r > 'z') && (r < '0' || r > '9'):
			needsHyphen = true
			continue
		}
		if needsHyphen && b.Len() > 0 {
			b.WriteByte('-')
		}
		b.WriteRune(r)
		needsHyphen = false
	}
	name := truncateSlug(b.String(), maxBytes)
	if isWindowsDeviceName(name) {
		return name + "-1"
	}
	return name
}

// truncateSlug shortens a slug to at most n bytes, between words if possible.
func truncateSlug(name string, n int) string {
	if len(name) <= n {
		return name
	}
	if boundary := strings.LastIndexByte(name[:n+1], '-'); boundary >= 0 {
		return name[:boundary]
	}
	return name[:n]
}

// fileExtension returns the extension of name, including the dot. It returns ""
// if the text after the last dot is too long or has spaces, as in "Nghị định
// 30. Phụ lục".
func fileExtension(name string) string {
	ext := filepath.Ext(name)
	if len(ext) > len(".markdown") || strings.ContainsFunc(ext, unicode.IsSpace) {
		return ""
	}
	return ext
}

// truncateUTF8 shortens s to at most n bytes without splitting a character.
func truncateUTF8(s string, n int) string {
	if len(s) <= n {
		return s
	}
	for n > 0 && !utf8.RuneStart(s[n]) {
		n--
	}
	return s[:n]
}

// isWindowsDeviceName reports whether Windows reserves a file name for a
// device, as it does CON and NUL with any extension.
func isWindowsDeviceName(base string) bool {
	device, _, _ := strings.Cut(strings.ToLower(base), ".")
	device = strings.TrimRight(device, " ")
	switch device {
	case "con", "prn", "aux", "nul", "conin$", "conout$":
		return true
	}
	port, isPort := strings.CutPrefix(device, "com")
	if !isPort {
		port, isPort = strings.CutPrefix(device, "lpt")
	}
	return isPort && len([]rune(port)) == 1 && strings.Contains("0123456789¹²³", port)
}
