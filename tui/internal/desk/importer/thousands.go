package importer

import (
	"strings"

	"thuky/meeting/roster"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// doubtfulScore returns the first score that may be in thousands or have decimals, or "".
func (v *preview) doubtfulScore() string {
	for _, e := range v.plan.Entries {
		for _, p := range e.Problems {
			if p.Kind == roster.DoubtfulScore && e.State != roster.Refused {
				return p.Text
			}
		}
	}
	return ""
}

// thousandsPicker returns a dialog that asks how to read score, such as "1.000", and all those
// like it. It returns to the preview.
func (v *preview) thousandsPicker(f widget.Frame, score string) dialog.Dialog {
	option := func(label string, isThousands bool) dialog.Option {
		updated := v.importFile
		updated.roster = v.roster.ReadingThousands(isThousands)
		return dialog.Option{Label: label, Result: v.refresh(updated)}
	}
	digits := strings.NewReplacer(".", "", ",", "").Replace(score)
	return dialog.NewPick(f.T(text.RosterWhichScore, score), []dialog.Option{
		option(f.T(text.RosterInThousands, digits), true), option(f.T(text.RosterWithDecimals, score[:1]), false),
	}, nil)
}
