package export

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"io"
	"strings"
	"time"

	"thuky/data/internal/exportdir"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
)

// A content identifies what an exported file says, whatever its format, logo and date. It consists of the
// file's type, a space and a digest. The type is that of a document or a bundle, [jsonFormat]
// or [calendarKind].
//
// To export a new type of file, pass its content to writeFile, and add the type to [currentContents].
type content string

// calendarKind is the type of the calendar file.
const calendarKind = "ics"

// newContent returns the content of the named type that describe writes.
func newContent(kind string, describe func(io.Writer) error) content {
	digest := sha256.New()
	_ = describe(digest) // a file that cannot be described cannot be exported either
	return content(kind + " " + hex.EncodeToString(digest.Sum(nil)))
}

func (c content) kind() string {
	kind, _, _ := strings.Cut(string(c), " ")
	return kind
}

// contentOf returns the content with which a file was exported, or "" if the manifest lacks it.
func (f *exportFolder) contentOf(file string) content {
	return content(f.checksums[exportdir.ContentPrefix+file])
}

func (f *exportFolder) setContent(file string, c content) {
	f.checksums[exportdir.ContentPrefix+file] = string(c)
}

// documentContent returns the content of d, a document of the named type.
func documentContent(kind string, d paper.Document) content {
	d.Recorded = time.Time{}
	return newContent(kind, func(w io.Writer) error { return json.NewEncoder(w).Encode(d) })
}

func dataContent(m *meeting.Meeting) content {
	return newContent(jsonFormat, func(w io.Writer) error { return JSON(w, m) })
}

func calendarContent(m *meeting.Meeting) content {
	return newContent(calendarKind, func(w io.Writer) error { return writeCalendar(w, m, meeting.Event{}) })
}

// currentContents returns every content of the named type that the public folder of m may have now.
func currentContents(m *meeting.Meeting, kind string) (contents []content) {
	versions := []*meeting.Meeting{m}
	switch kind {
	case jsonFormat:
		return []content{dataContent(m)}
	case calendarKind:
		return []content{calendarContent(m)}
	case paper.PackKind, paper.DossierKind:
		return []content{bundleContent(m, kind)}
	case paper.ConfidentialKind:
		return nil
	case "conclusions": // the export command answers its question without recording that
		versions = append(versions, minutes.WithNoticeAnswered(m, true), minutes.WithNoticeAnswered(m, false))
	}
	if isReprint(m, kind) {
		versions = append(versions, beforeSigning(m))
	}

	for _, version := range versions {
		for _, d := range documentsOfKind(version, kind) {
			contents = append(contents, documentContent(kind, d))
		}
	}
	return contents
}
