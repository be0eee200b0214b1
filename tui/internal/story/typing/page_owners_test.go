package typing_test

import (
	"testing"
)

func TestMark_NamesOrOffersOwnerOfSeveralSentences(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Hedge")
	s.Press("Alma Reed said it was uncut. Cleo to chase the farmer", "ctrl+d").Want("To accept Cleo Marsh")
	s.Press("Dev to send the accounts. They are late.", "ctrl+d").Want("Owner: Dev Stone · Paragraph marked")
	wantOwners(s, "", "Dev Stone")
}
