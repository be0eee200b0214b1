package ballots

import (
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/roster"
)

// This file recognises a tally that a teller has written below ranked ballot papers. Its names
// and figures would otherwise pass for choices.

// rankings describes the ranked ballot papers that have been read so far.
type rankings struct {
	lastLine   int
	hasTimes   bool // the first is a form's response with a time
	hasNumbers bool // the first has a number among its choices
	hasGap     bool // an empty line lies between two of them
}

// checkNoTally returns an error if line is unlike the ballot papers above it. It then lacks the
// time of a form's response, or has a figure in place of a name, below an empty line.
func (r *ballotReader) checkNoTally(line *roster.Line) error {
	above := &r.rankings
	hasTime := r.isForm() && r.timestamp < len(line.Cells) && mayBeTimestamp(line.Cells[r.timestamp])
	if above.lastLine == 0 {
		*above = rankings{lastLine: line.Number, hasTimes: hasTime, hasNumbers: r.isRankGrid() || r.hasNumber(line)}
	}
	above.hasGap, above.lastLine = above.hasGap || line.Number > above.lastLine+1, line.Number

	switch {
	case hasTime:
	case above.hasTimes:
		return r.errorAt(line.Number, r.timestamp, lacksTimeText)
	case above.hasGap && !above.hasNumbers && r.hasNumber(line):
		return r.errorAt(line.Number, r.columns[0], mayBeTallyText)
	}
	return nil
}

// hasNumber reports whether any of the election's cells in line is a positive number.
func (r *ballotReader) hasNumber(line *roster.Line) bool {
	return slices.ContainsFunc(r.electionCells(line.Cells), func(cell string) bool { return numberIn(cell) > 0 })
}

// mayBeTimestamp reports whether cell has as many digits as the shortest date, such as "1/2/27".
func mayBeTimestamp(cell string) bool {
	missing := 4
	for i := 0; i < len(cell) && missing > 0; i++ {
		if cell[i] >= '0' && cell[i] <= '9' {
			missing--
		}
	}
	return missing == 0
}

var (
	lacksTimeText = lang.Text{
		"dòng này không có ngày giờ như các phiếu ở trên. Hãy xóa nếu là dòng tổng, hoặc ghi ngày nếu là phiếu",
		"this row has no date, unlike the responses above. Delete it if it is a tally, " +
			"or enter a date if it is a ballot paper",
	}
	mayBeTallyText = lang.Text{
		"dòng này ghi số thay cho tên. Hãy xóa nếu là dòng tổng, hoặc xóa các dòng trống ở trên nếu là phiếu",
		"this row has a figure in place of a name. Delete it if it is a tally, " +
			"or delete the empty rows above if it is a ballot paper",
	}
)
