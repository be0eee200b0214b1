package dialog

import "fmt"

// PartTarget starts the click target of a field, a checkbox or a cell. Its row and column follow.
const PartTarget = "part"

const partTargetFormat = PartTarget + " %d %d"

// ClickTarget returns the click target of the part at a row and column. The row of a field is its index.
func ClickTarget(row, col int) string { return fmt.Sprintf(partTargetFormat, row, col) }

// Click moves the focus of d to the part that target names. It does nothing if d has no such parts.
func Click(d Dialog, target string) {
	var row, col int
	if _, err := fmt.Sscanf(target, partTargetFormat, &row, &col); err != nil {
		return
	}

	if d, ok := focusedIn(d).(interface{ click(row, col int) }); ok {
		d.click(row, col)
	}
}
