package place

import "thuky/data/fixture"

var (
	must      = fixture.Must
	writeFile = fixture.Write
)
