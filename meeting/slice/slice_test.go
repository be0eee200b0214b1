package slice

import (
	"slices"
	"strconv"
	"testing"
)

func TestMap(t *testing.T) {
	if got := Map([]int{2, 10}, strconv.Itoa); !slices.Equal(got, []string{"2", "10"}) {
		t.Errorf("got %q", got)
	}
	if Map(nil, strconv.Itoa) == nil {
		t.Error("the result for a nil slice is nil")
	}
}
