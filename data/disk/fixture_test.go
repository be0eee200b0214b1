package disk

import "thuky/data/fixture"

var checkError = fixture.Fails
