package handover

import (
	"archive/zip"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"thuky/data/fault"
)

func TestAddScan_ReportsScanBeyondBudget(t *testing.T) {
	scan := filepath.Join(t.TempDir(), "scan.pdf")
	if err := os.WriteFile(scan, []byte("signed"), 0o600); err != nil {
		t.Fatal(err)
	}
	z, budget := zip.NewWriter(io.Discard), int64(10)
	first, second := addScan(z, "first", scan, &budget), addScan(z, "second", scan, &budget)
	if first != nil || !errors.Is(second, fault.ErrTooLarge) {
		t.Errorf("got %v and %v, want only the second scan refused", first, second)
	}
}
