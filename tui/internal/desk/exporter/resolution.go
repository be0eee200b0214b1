package exporter

import (
	"thuky/meeting/lang"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// resolutionOptions returns the row of the export menu for a congress's resolution. It exports the
// secretary's text, or else asks for it. It returns nil if it can do neither.
func (x *Exporter) resolutionOptions(c *ui.Context, formats []string) []dialog.Option {
	row := x.documentOption(c, "resolution", formats)
	switch {
	case !c.Meeting.Info.Settings.Congress(), c.Locale.Lang() != lang.Vietnamese:
		return nil
	case minutes.OwnResolution(c.Meeting.Public()) != nil:
	case c.CheckMinutesEditable() != nil:
		return nil
	default:
		row.Detail, row.Result = c.T(text.ResolutionAdd), ui.IncludeResolution{}
	}
	return []dialog.Option{row}
}
