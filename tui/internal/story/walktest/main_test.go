package walktest_test

import (
	"os"
	"testing"

	"thuky/data/fixture"
	"thuky/tui/internal/widget/dialog"
)

func TestMain(m *testing.M) {
	dialog.TracesOrigins = true
	os.Exit(fixture.RunIsolated(m))
}
