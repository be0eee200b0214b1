package command

import (
	"errors"
	"fmt"
	"slices"

	"thuky/data"
	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/text"
)

// cutBundles separates the values of --paper that name a pack or a dossier from the others.
func cutBundles(values []string) (kinds, others []string) {
	for _, value := range values {
		if kind, ok := findKindAmong(paper.BundleKinds(), value); !ok {
			others = append(others, value)
		} else if !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	return kinds, others
}

// exportBundle writes the pack or the dossier of m to a subfolder of out, and prints the paths. last is
// the meeting before m, or nil.
func (p *program) exportBundle(office export.Office, m, last *meeting.Meeting, out, kind string) error {
	files, err := p.attachmentFolder(m)
	if err != nil {
		return err
	}
	data.Backend{Out: out}.AdoptScan(m, files)

	var warnings []error
	office.OnWarning = func(warning error) { warnings = append(warnings, warning) }
	progress := startProgress(p.errOut)
	paths, err := office.Bundle(m, out, export.BundleOrder{
		Kind: kind, Last: last, Files: files,
		Progress: func(pages, total int) { progress.update(p.translate(text.BindingOf, pages, total)) },
	})
	progress.stop()

	for _, path := range paths {
		p.out.printLine(path)
	}
	if glyphs, ok := errors.AsType[*export.GlyphError](err); ok {
		warnings, err = append(warnings, glyphs), nil
	}
	for _, warning := range warnings {
		fmt.Fprintln(p.errOut, p.errorMessage(warning))
	}
	return err
}
