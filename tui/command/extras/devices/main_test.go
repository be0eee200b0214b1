package devices

import (
	"testing"

	"thuky/data/fixture"
)

func TestMain(m *testing.M) { fixture.Main(m, nil) }
