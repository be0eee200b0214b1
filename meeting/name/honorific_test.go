package name_test

import (
	"slices"
	"testing"

	"thuky/meeting/name"
)

func TestHonorificsWith_NeedsEveryTrait(t *testing.T) {
	got := name.HonorificsWith(name.ForWoman | name.Abbreviated)
	if want := []string{"Ms", "Mrs"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
