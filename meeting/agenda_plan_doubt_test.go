package meeting_test

import (
	"testing"

	"thuky/meeting"
)

func TestDoubtfulAward_GivenByDirector(t *testing.T) {
	for election, want := range map[string]bool{
		"Giám đốc Sở tặng 02 Giấy khen": true, "Tổng Giám đốc tặng 03 Giấy khen": true,
		"Giám đốc Hợp tác xã": false, "Giấy khen của Giám đốc Sở": false,
	} {
		if got := meeting.ReadsAsOfficeAndAward(election); got != want {
			t.Errorf("%q gives %t", election, got)
		}
	}
}
