package disk

import (
	"io/fs"
	"path/filepath"
	"testing"

	"thuky/data/fault"
	"thuky/data/fixture"
)

// If even the root is missing, as after a USB stick is removed, the search for
// an existing parent must stop there.
func TestMakeFolder_FailsWithoutDrive(t *testing.T) {
	statNothing := func(path string) (fs.FileInfo, error) {
		return nil, &fs.PathError{Op: "stat", Path: path, Err: fs.ErrNotExist}
	}
	dir := filepath.Join(t.TempDir(), "a", "b")
	err := makeFolderWithStat(statNothing, dir)
	checkError(t, err, fault.ErrNoDrive)
	if wrapped := fault.Opening(filepath.Join(dir, "a.db"), err); !fault.Misused(wrapped) {
		t.Errorf("%v is not classed as a usage error", wrapped)
	}
}

func TestCheckFolder_AdvisesAnotherLocation(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "missing")
	fixture.Advised(t, CheckFolder(filepath.Join(dir, "m.jsonl")), dir)
}
