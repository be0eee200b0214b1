package command

import (
	"strconv"
	"testing"

	"thuky/meeting"
)

func TestDemo_NumbersItemsInOrderAtNominations(t *testing.T) {
	events, err := demoOptions{nominations: true}.startingEvents("demo-2020")
	if err != nil {
		t.Fatal(err)
	}
	m, err := meeting.Fold(events)
	if err != nil {
		t.Fatal(err)
	}
	for i, it := range m.Items {
		if it.ShownNumber() != strconv.Itoa(i+1) {
			t.Errorf("item %d has the number %s", i+1, it.ShownNumber())
		}
	}
}
