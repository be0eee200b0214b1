package export

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"thuky/data/internal/exportdir"
	"thuky/data/regular"
	"thuky/meeting/lang"
)

// This file has the rule that keeps a folder fit to send. A file is outdated if no export would now
// have its content, whatever the reason. An outdated file moves to the private folder unless the user
// has edited it, and returns if it becomes current again.

// originalPrefix precedes the name of a moved file in a key of the private folder's manifest. The value
// is its name in the public folder.
const originalPrefix = "original:"

// A folderPair is a folder of documents to send, and the private folder beside it.
type folderPair struct {
	public, private *exportFolder
	isOpen          bool   // the folders are those of the open meeting, so messages need not name them
	pinned          string // a file that the record names, and that never moves; may be empty

	// isCurrent reports whether an export would now have the given content.
	isCurrent func(content) bool
}

func (o Office) openFolderPair(public, private string, l lang.Lang) folderPair {
	return folderPair{public: o.openExportFolder(public, l), private: o.openExportFolder(private, l)}
}

// moveFiles moves the outdated files to the private folder, and brings back those that are current again.
// It returns the sentences that say so, which are zero if nothing moved, and a warning that names the
// outdated files that remain.
func (p *folderPair) moveFiles() (moved lang.Text, warning error) {
	p.public.saveManifest()
	p.private.saveManifest()

	from, to := filepath.Base(p.public.dir), filepath.Base(p.private.dir)
	if p.isOpen {
		from, to = "", "…"+exportdir.PrivateSuffix(p.public.lang)
	}

	var aside, left []string
	for _, file := range p.outdatedFiles() {
		target := p.private.unusedName(file)
		p.private.forget(target)
		p.private.checksums[originalPrefix+target] = p.public.originalName(file)
		if p.public.move(file, p.private, target) == nil {
			aside = append(aside, file)
		} else {
			left = append(left, filepath.Join(from, file))
		}
	}
	returned := p.moveBack()

	var sentences []lang.Text
	if aside != nil {
		sentences = append(sentences, movedAside.With(len(aside), to, firstNames(aside)))
	}
	if returned > 0 {
		sentences = append(sentences, movedBack.With(returned))
	}
	if returned > 0 || left != nil {
		p.private.removeIfEmpty()
	}
	return lang.Join(sentences, " "), warnOfFiles(notMoved, left)
}

// finishExport moves files after an export, and passes the outcome to [Office.OnWarning].
func (p *folderPair) finishExport() {
	moved, warning := p.moveFiles()
	if moved != (lang.Text{}) {
		p.public.warn(movedNotice{filesWarning(moved)})
	}
	p.public.warn(warning)
}

// outdatedFiles returns the outdated files of the public folder, apart from those that the user has edited
// and those that this export has already failed to replace.
func (p *folderPair) outdatedFiles() []string {
	return slices.DeleteFunc(p.public.exportedFiles(), func(file string) bool {
		isExempt := file == p.pinned || slices.Contains(p.public.held, file)
		return isExempt || p.isCurrent(p.public.contentOf(file)) || p.public.isEdited(file)
	})
}

// moveBack returns the moved files that are current again to the public folder, and reports how many it
// moved. A file whose name has been taken stays for good.
func (p *folderPair) moveBack() (moved int) {
	for _, file := range p.private.movedFiles() {
		if !p.isCurrent(p.private.contentOf(file)) {
			continue
		}

		target := p.private.originalName(file)
		if p.public.has(target) {
			delete(p.private.checksums, originalPrefix+file)
			p.private.saveManifest()
			continue
		}
		p.public.forget(target)
		if p.private.move(file, p.public, target) == nil {
			moved++
		}
	}
	return moved
}

// entries returns what the folder has, sorted by name, or nil if it does not exist yet.
func (f *exportFolder) entries() []fs.DirEntry {
	entries, _ := os.ReadDir(f.dir)
	return entries
}

// exportedFiles returns the names of the files in the folder that an export wrote, even if they were edited.
func (f *exportFolder) exportedFiles() []string { return filesInManifest(f.entries(), f.checksums) }

func filesInManifest(entries []fs.DirEntry, manifest exportdir.Manifest) (files []string) {
	for _, e := range entries {
		if manifest[e.Name()] != "" && regular.IsFile(e.Type()) {
			files = append(files, e.Name())
		}
	}
	return files
}

// movedFiles returns the names of the files in a private folder that came from the public one.
func (f *exportFolder) movedFiles() []string {
	isOwn := func(file string) bool { return f.checksums[originalPrefix+file] == "" }
	return slices.DeleteFunc(f.exportedFiles(), isOwn)
}

// firstNames lists the first few of the given files.
func firstNames(files []string) string {
	const limit = 4
	if len(files) > limit {
		files = append(files[:limit:limit], "…")
	}
	return strings.Join(files, ", ")
}

// The sentences about moved files, and about those that remain.
var (
	movedAside = lang.Text{"Đã chuyển %d tệp cũ sang “%s” (%s).", "Moved %d outdated file(s) to “%s” (%s)."}
	movedBack  = lang.Text{"Đã trả %d tệp về thư mục văn bản.", "Moved %d file(s) back to the folder of documents."}
	notMoved   = lang.Text{
		"Tệp đã cũ, chưa chuyển được: %s. Hãy đóng tệp trong phần mềm khác rồi xuất lại.",
		"Outdated, and could not be moved: %s. Close each in any other program, then export again.",
	}
	stillOutdated = lang.Text{
		"Tệp đã cũ: %s. Hãy xuất lại trước khi gửi thư mục.", "Outdated: %s. Export again before you send the folder.",
	}
)

// A filesWarning is a message that names files in an export folder.
type filesWarning lang.Text

// warnOfFiles returns a warning that lists files in sentence, or nil if there are none.
func warnOfFiles(sentence lang.Text, files []string) error {
	if len(files) == 0 {
		return nil
	}
	return filesWarning(sentence.With(strings.Join(files, ", ")))
}

func (w filesWarning) Error() string { return w[lang.English] }

// Warning returns true, because no export has failed.
func (filesWarning) Warning() bool { return true }

// Private returns true, because the name of a file may give a secret away.
func (filesWarning) Private() bool { return true }

// Sentence returns the message for the user, in each language.
func (w filesWarning) Sentence() lang.Text { return lang.Text(w) }

// A movedNotice says which files an export has moved.
type movedNotice struct{ filesWarning }

// Notice returns true, because the user has nothing to do.
func (movedNotice) Notice() bool { return true }
