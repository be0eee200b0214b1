package awards

import "thuky/meeting"

// The external tests use these private names.

var NewTestWriter = newWriter

func (w *Writer) DescribePercentageDenominator(x meeting.Win) string {
	return w.describePercentageDenominator(x)
}
