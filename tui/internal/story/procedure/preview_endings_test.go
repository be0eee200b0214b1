package procedure_test

import "testing"

func TestAgendaPreview_CountsEndingsAfterEachChange(t *testing.T) {
	s := planOwnAgenda(t, "board", "1. Roof (Mary Reed)", "2. Gate (John Mill)", "3. Pond (John Marsh)")
	s.Want("3 titles may end in a presenter")

	s.Paste("4. Kites (Mary Frost)")
	s.Want("4 titles may end in a presenter")
	s.Press("0").Want("3 titles may end in a presenter")
	s.Press("ctrl+z").Want("4 titles may end in a presenter")
}
