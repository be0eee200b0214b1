package export

import (
	"cmp"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"thuky/data/internal/exportdir"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// This file keeps confidential text out of a meeting's public folder, which holds the documents to send.

// Keys of the manifests. Each value but that of originalPrefix is the number of an event.
const (
	// namedKey is for the last export, which named the files that could not be checked.
	namedKey = "named:"
	// withheldPrefix precedes the name of a moved file. The event is the latest at which it had a secret.
	withheldPrefix = "withheld:"
	// originalPrefix precedes the name of a moved file. The value is its name in the public folder.
	originalPrefix = "original:"
)

// MoveConfidential moves the unedited exports of m in dir that have confidential text to the private
// folder beside theirs. It moves them back once that text is public again, unless newer ones are
// there. It changes no file, and must not run during another export to dir.
//
// The first result says how many files were moved, and is zero if none was. The error is a warning. It
// names the files that could not be moved and, if something has become confidential since the last
// export, those that the user has edited or added.
func MoveConfidential(m *meeting.Meeting, dir string) (moved lang.Text, warning error) {
	f := Office{}.openMeetingFolders(m, dir)
	moved = f.moveFiles()
	return moved, errors.Join(f.warnings()...)
}

// FindConfidential returns a warning that names the unedited exports of m in dir that
// [MoveConfidential] would move to the private folder. It returns nil if there are none.
func FindConfidential(m *meeting.Meeting, dir string) error {
	secret, _ := Office{}.openMeetingFolders(m, dir).inspect()
	if secret == nil {
		return nil
	}
	return newFilesWarning(stillConfidential, secret)
}

// meetingFolders are the two export folders of a meeting.
type meetingFolders struct {
	m               *meeting.Meeting
	public, private *exportFolder
	hasSecrets      bool
	hasWithheld     bool                     // moveFiles has moved a file to the private folder
	hindsights      map[[2]uint64]*hindsight // by the numbers of the earlier and the later event
}

func (o Office) openMeetingFolders(m *meeting.Meeting, dir string) *meetingFolders {
	public, _ := exportdir.Find(dir, m, MeetingFolder(m))
	l := m.Info.Locale.Lang()
	f := &meetingFolders{
		m: m, public: o.openExportFolder(public, l), private: o.openExportFolder(exportdir.Private(public, m), l),
		hasSecrets: len(m.ConfidentialParts()) > 0, hindsights: map[[2]uint64]*hindsight{},
	}
	f.public.event, f.private.event = m.Head().Seq, m.Head().Seq
	return f
}

// forKind returns the folder for the named type of document.
func (f *meetingFolders) forKind(kind string) *exportFolder {
	if kind == paper.ConfidentialKind {
		return f.private
	}
	return f.public
}

// finishExport reports the files that moveFiles moved and left, and saves the manifests.
func (f *meetingFolders) finishExport(moved lang.Text) {
	if moved != (lang.Text{}) {
		f.public.warn(filesWarning(moved))
	}
	for _, warning := range f.warnings() {
		f.public.warn(warning)
	}

	delete(f.public.checksums, namedKey)
	if f.hasSecrets {
		f.public.setNumber(namedKey, f.m.Head().Seq)
	}
	f.public.saveManifest()
	f.private.saveManifest()
}

// moveFiles moves files as [MoveConfidential] describes, and returns the sentences that say so.
func (f *meetingFolders) moveFiles() lang.Text {
	var sentences []lang.Text
	returning := f.publicAgain()
	if withheld := f.withhold(); withheld > 0 {
		f.hasWithheld = true
		sentences = append(sentences, movedAside.With(withheld, exportdir.PrivateSuffix(f.m)))
	}
	if returned := f.moveBack(returning); returned > 0 {
		sentences = append(sentences, movedBack.With(returned))
	}
	return lang.Join(sentences, " ")
}

// withhold moves the unedited files that have confidential text to the private folder, and returns
// their number. It leaves a file that cannot be moved, which warnings then names.
func (f *meetingFolders) withhold() (moved int) {
	secret, _ := f.inspect()
	for _, file := range secret {
		target := f.private.unusedName(file)
		f.private.checksums[originalPrefix+target] = f.public.originalName(file)
		f.private.setNumber(exportdir.EventPrefix+target, f.exportedAt(f.public, file))
		f.private.setNumber(withheldPrefix+target, f.m.Head().Seq)
		if f.public.move(file, f.private, target) == nil {
			moved++
		}
	}
	return moved
}

// publicAgain returns the moved files whose text is no longer confidential, the newest first.
func (f *meetingFolders) publicAgain() (files []string) {
	head := f.m.Head().Seq
	var present map[string]bool
	for _, file := range slices.Sorted(maps.Keys(f.private.checksums)) {
		withheld, wasMoved := f.private.number(withheldPrefix + file)
		if !wasMoved || withheld >= head || !f.private.isUnedited(file) {
			continue
		}
		if present == nil {
			present = phrasesIn(f.m.Texts()...)
		}

		// Text that the secretary deleted while it was confidential has not become public.
		before := f.hindsight(f.exportedAt(f.private, file), withheld)
		text, _ := before.find(f.private.originalName(file))
		if slices.ContainsFunc(before.hiddenIn(text), func(phrase string) bool { return !present[phrase] }) {
			continue
		}

		if hasSecret, isKnown := f.judge(f.private, file); isKnown && !hasSecret {
			files = append(files, file)
		} else {
			f.private.setNumber(withheldPrefix+file, head)
		}
	}
	if present != nil {
		f.private.saveManifest()
	}

	slices.SortStableFunc(files, func(a, b string) int {
		return cmp.Compare(f.exportedAt(f.private, b), f.exportedAt(f.private, a))
	})
	return files
}

// moveBack returns files from the private folder to the public one, and returns how many
// it moved. A file whose name has been taken stays for good.
func (f *meetingFolders) moveBack(files []string) (moved int) {
	for _, file := range files {
		target := f.private.originalName(file)
		if f.public.has(target) {
			delete(f.private.checksums, withheldPrefix+file)
			f.private.saveManifest()
			continue
		}

		f.public.forget(target)
		f.public.setNumber(exportdir.EventPrefix+target, f.exportedAt(f.private, file))
		if f.private.move(file, f.public, target) == nil {
			moved++
		}
	}
	if moved > 0 {
		f.private.removeIfEmpty()
	}
	return moved
}

// inspect returns the unedited files of the public folder that have confidential text, and the files
// and folders whose text is unknown. Both are nil if the meeting withholds nothing.
func (f *meetingFolders) inspect() (secret, unknown []string) {
	if !f.hasSecrets {
		return nil, nil
	}

	entries, _ := os.ReadDir(f.public.dir) // there may be no folder yet
	for _, e := range entries {
		file := e.Name()
		if strings.HasPrefix(file, ".") || strings.HasPrefix(file, "~$") { // Word's note of who has a file open
			continue
		}

		hasSecret, isKnown := false, false
		if f.public.checksums[file] != "" && e.Type().IsRegular() && !f.public.isEdited(file) {
			hasSecret, isKnown = f.judge(f.public, file)
		}
		switch {
		case hasSecret:
			secret = append(secret, file)
		case !isKnown:
			unknown = append(unknown, file)
		}
	}
	return secret, unknown
}

// judge reports whether an unedited file in a folder has confidential text. isKnown is false if the
// record gives no document of its name.
func (f *meetingFolders) judge(in *exportFolder, file string) (hasSecret, isKnown bool) {
	original, exported, head := in.originalName(file), f.exportedAt(in, file), f.m.Head().Seq
	if isConfidentialFile(original, in.lang) {
		return true, true
	}
	if exported >= head {
		return false, true
	}

	h := f.hindsight(exported, head)
	text, isKnown := h.find(strings.Replace(original, reprintSuffix[in.lang], "", 1))
	return isKnown && h.hasSecret(text), isKnown
}

// isConfidentialFile reports whether a file has the name of a confidential document in the language l.
func isConfidentialFile(file string, l lang.Lang) bool {
	starts := []lang.Text{
		paper.FileName(paper.ConfidentialKind), paper.ConfidentialVotePrefix, confidentialJSONFileName,
	}
	return slices.ContainsFunc(starts, func(start lang.Text) bool { return strings.HasPrefix(file, start[l]) })
}

// exportedAt returns the number of the last event before the export of a file. If the manifest is too
// old to say, the time of the file decides.
func (f *meetingFolders) exportedAt(in *exportFolder, file string) uint64 {
	if seq, isKnown := in.number(exportdir.EventPrefix + file); isKnown {
		return max(seq, 1)
	}

	if info, err := os.Stat(filepath.Join(in.dir, file)); err == nil {
		for _, step := range slices.Backward(f.m.Trail()) {
			if !step.Event.At.After(info.ModTime()) {
				return step.Event.Seq
			}
		}
	}
	return 1
}

// hindsight returns the judge of the files that were exported after the event numbered earlier. It
// goes by what was confidential after the event numbered later.
func (f *meetingFolders) hindsight(earlier, later uint64) *hindsight {
	key := [2]uint64{earlier, later}
	if f.hindsights[key] == nil {
		f.hindsights[key] = newHindsight(f.m.AsOf(later), earlier)
	}
	return f.hindsights[key]
}

// warnings returns the warnings about the files in the public folder that [MoveConfidential] describes.
func (f *meetingFolders) warnings() (warnings []error) {
	secret, unknown := f.inspect()
	if secret != nil {
		warnings = append(warnings, newFilesWarning(notMoved, secret))
	}
	if unknown != nil && (f.hasWithheld || f.hasNewSecret()) {
		warnings = append(warnings, newFilesWarning(notChecked, unknown))
	}
	return warnings
}

// hasNewSecret reports whether an item or any text has become confidential since the last export.
func (f *meetingFolders) hasNewSecret() bool {
	named, wasNamed := f.public.number(namedKey)
	if !wasNamed || named == 0 {
		return true
	}
	if named >= f.m.Head().Seq {
		return false
	}

	h, secrets := f.hindsight(named, f.m.Head().Seq), f.m.AsOf(named).Secrets()
	isNew := func(it *meeting.Item) bool {
		_, isConfidential := f.m.ClosedSession(it.ID)
		return isConfidential && !secrets.HasItem(it.ID)
	}
	return slices.ContainsFunc(f.m.Items, isNew) || slices.ContainsFunc(h.shown.files(".pdf"), h.hasSecret)
}

// The sentences about moved files, and about those that remain.
var (
	movedAside = lang.Text{
		"Đã chuyển %d tệp có phần họp kín sang thư mục “…%s”.",
		"Moved %d export(s) with confidential text to the “…%s” folder.",
	}
	movedBack = lang.Text{"Đã trả %d tệp về thư mục văn bản.", "Moved %d export(s) back to the folder of documents."}
	notMoved  = lang.Text{
		"Còn phần họp kín, chưa chuyển được: %s. Hãy đóng tệp trong phần mềm khác rồi xuất lại.",
		"Still with confidential text: %s. Close each in any other program, then export again.",
	}
	stillConfidential = lang.Text{
		"Còn phần họp kín: %s. Hãy xuất lại trước khi gửi thư mục.",
		"Still with confidential text: %s. Export again before you send the folder.",
	}
	notChecked = lang.Text{
		"Hãy xem tệp của bạn có phần họp kín không: %s.", "Check your own files for confidential text: %s.",
	}
)

// A filesWarning is a message about files that have confidential text, or may have it.
type filesWarning lang.Text

func newFilesWarning(sentence lang.Text, files []string) filesWarning {
	return filesWarning(sentence.With(strings.Join(files, ", ")))
}

func (w filesWarning) Error() string { return w[lang.English] }

// Warning returns true, because no export has failed.
func (filesWarning) Warning() bool { return true }

// Private returns true, because the name of a file may give a secret away.
func (filesWarning) Private() bool { return true }

// Sentence returns the message for the user, in each language.
func (w filesWarning) Sentence() lang.Text { return lang.Text(w) }
