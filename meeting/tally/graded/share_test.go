package graded_test

import (
	"testing"

	"thuky/meeting/tally"
	"thuky/meeting/tally/graded"
)

func TestShareAtLevel_RespectsMajorityAndAlerts(t *testing.T) {
	rule := tally.Rule{Threshold: tally.Fraction{Num: 3, Den: 4}}
	options := graded.Options{
		Levels: []string{"High", "Low"},
		Alerts: []graded.Alert{{Threshold: tally.Fraction{Num: 1, Den: 4}, Strict: true}},
	}
	high, low := options.ShareAtLevel(rule, 1, 7199, 9599), options.ShareAtLevel(rule, 2, 2400, 9599)
	if high != "74,99" || low != "25,01" {
		t.Errorf("the shares are %s and %s", high, low)
	}
}
