package export_test

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"thuky/data/fixture"
	"thuky/data/internal/exportdir"
)

func TestExportFolder_HidesManifest(t *testing.T) {
	t.Parallel()
	c := newComplaint(t)
	for _, file := range []string{"programme", "draft"} { // the second export replaces a hidden manifest
		written, manifest := c.export(file, "md")[0], filepath.Join(c.public(), exportdir.ManifestName)
		for path, want := range map[string]bool{written: false, manifest: true} {
			info, err := os.Stat(path)
			fixture.Must(t, err)
			attributes := info.Sys().(*syscall.Win32FileAttributeData).FileAttributes
			if isHidden := attributes&syscall.FILE_ATTRIBUTE_HIDDEN != 0; isHidden != want {
				t.Errorf("%s is hidden: %t", path, isHidden)
			}
		}
		if exportdir.ReadManifest(c.public())[filepath.Base(written)] == "" {
			t.Errorf("the manifest lacks %s", written)
		}
	}
}
