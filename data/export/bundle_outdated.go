package export

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"thuky/data/internal/exportdir"
	"thuky/meeting"
	"thuky/meeting/paper"
)

// This file applies the rule in outdated.go to packs and dossiers. Nobody can tell what an attachment says,
// so their content also changes whenever anything becomes confidential, in their meeting or the one before.

// bundleContent returns the content of the pack or dossier of m, apart from the minutes of the last meeting.
func bundleContent(m *meeting.Meeting, kind string) content {
	b := paper.Pack(m, nil)
	if kind == paper.DossierKind {
		b = paper.Dossier(m)
	}
	return newContent(kind, func(w io.Writer) error {
		description := []string{secrecyOf(m)}
		for _, p := range b.Parts {
			description = append(description, p.Title, p.Attachment.File.Sum)
			if p.Document != nil {
				description = append(description, string(documentContent(kind, *p.Document)))
			}
		}
		return json.NewEncoder(w).Encode(description)
	})
}

// secrecyOf returns a word that changes when something in m becomes confidential. It goes into the public
// folder, so it must not depend on the confidential text itself.
func secrecyOf(m *meeting.Meeting) string {
	word := fmt.Sprint(len(m.ConfidentialParts()))
	for _, it := range m.Items {
		if _, isConfidential := m.ClosedSession(it.ID); isConfidential {
			word += "," + string(it.ID)
		}
	}
	return word
}

// lastMeetingMark follows the content of a pack that has the minutes of another meeting.
const lastMeetingMark = " after"

// withLastMeeting returns c with a note of last and of its public minutes, which the pack has. last may be nil.
func (c content) withLastMeeting(last *meeting.Meeting) content {
	if last == nil || c.kind() != paper.PackKind {
		return c
	}
	note := content(lastMeetingMark + exportdir.Suffix(last) + " " + secrecyOf(last))
	return c + note + " " + documentContent("minutes", paper.Minutes(last.Public()))
}

// withoutLastMeeting reverses withLastMeeting.
func (c content) withoutLastMeeting() content {
	own, _, _ := strings.Cut(string(c), lastMeetingMark)
	return content(own)
}

// withdrawLaterPacks finds in dir the packs that have the minutes of m from before they, or the confidential
// parts of m, last changed. It marks them as outdated for good, and returns the folders from which they
// must move.
func withdrawLaterPacks(m *meeting.Meeting, dir string) (pairs []*folderPair) {
	entries, _ := os.ReadDir(dir) // there may be no folder yet
	l := m.Info.Locale.Lang()
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		manifest, isChanged, isKept := exportdir.ReadManifest(path), false, map[content]bool{}
		for key, value := range manifest {
			c := content(value)
			hasMinutes := strings.Contains(value, lastMeetingMark+exportdir.Suffix(m)+" ")
			if hasMinutes && c != c.withoutLastMeeting().withLastMeeting(m) {
				manifest[key], isChanged = string(unknownContent), true
			} else {
				isKept[c] = c != unknownContent
			}
		}

		if isChanged && manifest.Write(path) == nil && !exportdir.IsPrivate(path) {
			p := Office{}.openFolderPair(path, path+exportdir.PrivateSuffix(l), l)
			p.isCurrent = func(c content) bool { return c == "" || isKept[c] }
			pairs = append(pairs, &p)
		}
	}
	return pairs
}
