package storytest

import (
	"flag"
	"slices"
	"time"
)

// PercentileMillis sorts d and returns its given percentile in milliseconds.
func PercentileMillis(d []time.Duration, percent int) float64 {
	slices.Sort(d)
	return float64(d[min(len(d)-1, len(d)*percent/100)]) / float64(time.Millisecond)
}

// PicturesDir is the -pictures flag.
var PicturesDir = flag.String("pictures", "", "folder in which to save every screen as SVG")
