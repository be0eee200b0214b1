package export

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"thuky/data/internal/exportdir"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// This file applies the rule in outdated.go to the folders of a meeting and of its minute book.

// MoveOutdated moves the unedited exports of m in dir whose content differs from that of a new export
// to the private folder beside theirs. It moves them back once they are current again, unless newer ones
// are there. It changes no file, and must not run during another export to dir.
//
// The first result says which files were moved, and is zero if none was. The error is a warning. It
// names the files that could not be moved and, if something has become confidential since the last
// export, those that the user has edited or added.
func MoveOutdated(m *meeting.Meeting, dir string) (moved lang.Text, warning error) {
	f := Office{}.openMeetingFolders(m, dir)
	moved, warning = f.moveFiles()
	return moved, errors.Join(warning, f.warnOfOwnFiles())
}

// FindOutdated returns a warning that names the exports of m in dir that [MoveOutdated] would move to
// the private folder. It returns nil if there are none.
func FindOutdated(m *meeting.Meeting, dir string) error {
	return warnOfFiles(stillOutdated, Office{}.openMeetingFolders(m, dir).outdatedFiles())
}

// MoveOutdatedInBook is like [MoveOutdated] for the other exports in dir that depend on m. These are the
// meetings that book returns, and its documents, which are each in their [DocumentFolder]. If documents
// share a folder, the first counts. It calls book only if dir has exports other than those of m.
func MoveOutdatedInBook(
	m *meeting.Meeting, dir string, book func() ([]*meeting.Meeting, []paper.Document),
) (moved lang.Text, warning error) {
	entries, _ := os.ReadDir(dir) // there may be no folder yet
	isOtherExport := func(e os.DirEntry) bool {
		_, err := os.Stat(filepath.Join(dir, e.Name(), exportdir.ManifestName))
		return err == nil && !strings.Contains(e.Name(), exportdir.Suffix(m))
	}
	if !slices.ContainsFunc(entries, isOtherExport) {
		return moved, nil
	}

	var sentences []lang.Text
	add := func(moved lang.Text, left error) {
		if moved != (lang.Text{}) {
			sentences = append(sentences, moved)
		}
		warning = errors.Join(warning, left)
	}

	for _, pair := range withdrawLaterPacks(m, dir) {
		add(pair.moveFiles())
	}

	meetings, documents := book()
	for _, other := range meetings {
		f := Office{}.openMeetingFolders(other, dir)
		f.isOpen = false
		add(f.moveFiles())
	}
	isDone := map[string]bool{}
	for _, d := range documents {
		if folder := DocumentFolder(d); !isDone[folder] {
			isDone[folder] = true
			add(Office{}.openDocumentFolders(d, filepath.Join(dir, folder)).moveFiles())
		}
	}
	return lang.Join(sentences, " "), warning
}

// openDocumentFolders returns dir, the folder of a document that belongs to no single meeting, with its
// private folder. The files of other documents in dir count as current.
func (o Office) openDocumentFolders(d paper.Document, dir string) *folderPair {
	p := o.openFolderPair(dir, filepath.Clean(dir)+exportdir.PrivateSuffix(d.Lang), d.Lang)
	current := documentContent(d.File, d)
	p.isCurrent = func(c content) bool { return c == current || (c != "" && c.kind() != d.File) }
	return &p
}

// meetingFolders are the two export folders of a meeting.
type meetingFolders struct {
	folderPair
	m       *meeting.Meeting
	current map[content]bool // of the types in isBuilt, and of the files that were just written
	isBuilt map[string]bool
}

func (o Office) openMeetingFolders(m *meeting.Meeting, dir string) *meetingFolders {
	public, _ := exportdir.Find(dir, m, MeetingFolder(m))
	f := &meetingFolders{
		folderPair: o.openFolderPair(public, exportdir.Private(public, m), m.Info.Locale.Lang()),
		m:          m, current: map[content]bool{}, isBuilt: map[string]bool{},
	}
	f.isOpen, f.pinned, f.isCurrent = true, m.SignedCopy.File, f.recordHas

	f.public.addMissingContents(m, f.public.exportedFiles())
	f.private.addMissingContents(m, f.private.movedFiles())
	return f
}

// recordHas reports whether an export of the meeting would now have the content c. It builds each type of
// document at most once, and only if a file needs it.
func (f *meetingFolders) recordHas(c content) bool {
	c = c.withoutLastMeeting() // see withdrawLaterPacks
	if !f.current[c] && !f.isBuilt[c.kind()] {
		f.isBuilt[c.kind()] = true
		for _, current := range currentContents(f.m, c.kind()) {
			f.current[current] = true
		}
	}
	return f.current[c]
}

// forContent returns the folder for a new file that has the content c.
func (f *meetingFolders) forContent(c content) *exportFolder {
	if c.kind() == paper.ConfidentialKind {
		return f.private
	}
	f.current[c.withoutLastMeeting()] = true
	return f.public
}

// namedKey is the key in the public folder's manifest for the last export of a meeting that withholds
// something. The value is the hash of the last event before that export.
const namedKey = "named:"

// finishExport moves files after an export, and passes the outcome to [Office.OnWarning].
func (f *meetingFolders) finishExport() {
	own := f.warnOfOwnFiles()
	delete(f.public.checksums, namedKey)
	if len(f.m.ConfidentialParts()) > 0 {
		f.public.checksums[namedKey] = f.m.Head().Hash.String()
	}

	f.folderPair.finishExport()
	f.public.warn(own)
}

var notChecked = lang.Text{
	"Hãy xem tệp của bạn có phần họp kín không: %s.", "Check your own files for confidential text: %s.",
}

// warnOfOwnFiles returns a warning that names what the user has edited or added in the public folder, if
// something has become confidential since the last export. Otherwise it returns nil.
func (f *meetingFolders) warnOfOwnFiles() error {
	if !f.hasNewSecret() {
		return nil
	}

	var own []string
	exported := f.public.exportedFiles()
	for _, e := range f.public.entries() {
		file := e.Name()
		isHidden := strings.HasPrefix(file, ".") || strings.HasPrefix(file, "~$") // Word's note of an open file
		if !isHidden && (!slices.Contains(exported, file) || f.public.isEdited(file)) {
			own = append(own, file)
		}
	}
	return warnOfFiles(notChecked, own)
}

// hasNewSecret reports whether an item has become confidential since the last export, or public text has
// gone while the confidential parts changed.
func (f *meetingFolders) hasNewSecret() bool {
	parts, named := f.m.ConfidentialParts(), f.public.checksums[namedKey]
	if len(parts) == 0 || named == f.m.Head().Hash.String() {
		return false
	}
	at := slices.IndexFunc(f.m.Trail(), func(s meeting.Step) bool { return s.Event.Hash.String() == named })
	if at < 0 {
		return true
	}

	then := f.m.AsOf(f.m.Trail()[at].Event.Seq)
	secrets, public := then.Secrets(), slices.Sorted(slices.Values(f.m.Public().Texts()))
	isNew := func(it *meeting.Item) bool {
		_, isConfidential := f.m.ClosedSession(it.ID)
		return isConfidential && !secrets.HasItem(it.ID)
	}
	hasGone := func(line string) bool {
		_, remains := slices.BinarySearch(public, line)
		return !remains
	}
	hasLostText := !slices.Equal(parts, then.ConfidentialParts()) && slices.ContainsFunc(then.Public().Texts(), hasGone)
	return hasLostText || slices.ContainsFunc(f.m.Items, isNew)
}
