package handover

import (
	"archive/zip"
	"errors"
	"os"

	"thuky/data/archive"
	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/data/regular"
)

// WriteLike creates a handover file as [WriteWith] does, with nothing of this computer's but the
// record a. It takes the templates and saved rules from the handover file at the path model.
func WriteLike(to string, a archive.Archive, model string, rename func(from, to string) error) error {
	fill := func(f *os.File) error {
		z := zip.NewWriter(f)
		return errors.Join(addArchive(z, archive.Packed, a), copyTemplatesAndRules(z, model), z.Close())
	}
	return fault.Writing(to, disk.Write(to, fill, rename))
}

// copyTemplatesAndRules adds the templates and saved rules of the handover file at path to z. It
// adds nothing if that file is missing or damaged, because the record must be written anyway.
func copyTemplatesAndRules(z *zip.Writer, path string) (err error) {
	if info, _ := os.Stat(path); info == nil || !regular.IsFile(info.Mode()) { // opening a pipe would hang
		return nil
	}
	model, _ := zip.OpenReader(path)
	if model == nil {
		return nil
	}

	for _, entry := range model.File {
		if templateValidators[entry.Name] == nil && entry.Name != savedRulesEntry {
			continue
		}
		if content, _ := readEntry(entry, MaxPaper); content != nil {
			err = errors.Join(err, addContent(z, entry.Name, content))
		}
	}
	return errors.Join(err, model.Close())
}
