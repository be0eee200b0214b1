package boxes_test

import "testing"

func TestNomineePicker_DelOnSelectedTextOnlyClearsIt(t *testing.T) {
	t.Parallel()
	s := typeLines(atNomineePicker(t, "club"), "Flora Wren", "Gus Pike")
	s.WantNoEvents(func() { typeLines(s, "Flora Wren").Press("delete") }) // a repeated name is selected
	s.WantNoEvents(func() { s.Press("Gus Pike", "ctrl+a", "delete") })
	s.WantNot("› Gus Pike")

	wantNominees(s.Press("Flora Wren", "delete"), "@Gus Pike")
}
