package wholemeeting_test

import (
	"os"
	"testing"

	"thuky/data/fixture"
)

func TestMain(m *testing.M) { os.Exit(fixture.RunIsolated(m)) }
