package editor

import (
	"testing"

	"thuky/meeting"
)

func TestWordsDiffer_AllowsChosenDayForQuarter(t *testing.T) {
	m := newSession(t).m
	for words, want := range map[string]bool{
		"Soạn quy chế, hoàn thành trong quý II.":                 false,
		"Soạn quy chế, hoàn thành trong **quý II**.\n- Phần một": false,
		"Soạn quy chế, hoàn thành trước ngày 30/6.":              true,
	} {
		if got := NewActionReader(m).wordsDiffer(meeting.Fact{Text: words, Due: "2031-06-15"}); got != want {
			t.Errorf("%q: got %t, want %t", words, got, want)
		}
	}
}
