package exporter

import (
	"path/filepath"
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/questions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// bundleOptions returns the entries of the export menu for the meeting pack and the dossier, as far as the
// meeting has them. Once it has opened, only a search shows a pack without attachments.
func (x *Exporter) bundleOptions(c *ui.Context) (options []dialog.Option) {
	m := c.Meeting
	hasPapers := slices.ContainsFunc(m.Attachments, func(a meeting.Attachment) bool { return m.Item(a.Item) != nil })
	if hasPapers || (len(m.Items) > 0 && !m.HasOpenAgenda()) {
		options = append(options, dialog.Option{
			Label: c.T(paper.Title(paper.PackKind)), Detail: c.T(text.PackDetail), Note: c.T(text.PackNote),
			Keywords: c.T(text.PackKeywords), Unlisted: !hasPapers && m.Phase() != meeting.Planned,
			Result: x.writeBundle(paper.PackKind),
		})
	}

	if paper.HasDossier(m) { // it has the minutes, and so needs their checks
		sel := selection{[]string{"proposal", "list", "minutes", "count"}, []string{"pdf"}}
		check := func(c *ui.Context) request.Request {
			write := questions.Before(sel.doubts(), x.writeBundle(paper.DossierKind))
			compare := compareBefore(minutes.DocumentsToCompare(c.Meeting, sel.Documents, sel.Formats), write)
			return x.warnOfMotionsLeftOut(c, sel, compare)
		}
		options = append(options, dialog.Option{
			Label: c.T(paper.Title(paper.DossierKind)), Detail: c.T(text.DossierDetail), Note: c.T(text.DossierNote),
			Result: ui.WithContext(check),
		})
	}
	return options
}

// writeBundle returns a request that exports the pack or the dossier in the background. Keys do not wait for it.
func (x *Exporter) writeBundle(kind string) ui.WithContext {
	return func(c *ui.Context) request.Request {
		current := c.Meeting.CopyLater()
		return x.start(request.Background(func() tea.Msg {
			x.isBinding.Store(true)
			defer x.isBinding.Store(false)

			m := current()
			var paths []string
			last, err := x.meetingBefore(m, kind)
			if err == nil {
				paths, err = x.files.ExportBundle(m, last, kind, x.setProgress)
			}
			return ui.WithContext(func(c *ui.Context) request.Request {
				x.busy, x.hasExported = false, true
				if len(paths) > 0 {
					x.lastFolder[m.Trail()[0].Event.Hash] = filepath.Dir(paths[0])
				}
				return x.reportResult(c, nil, paths, err, x.writeBundle(kind))
			})
		}))
	}
}

// meetingBefore returns the meeting whose minutes go in a bundle of the given type, or nil if there is none.
func (x *Exporter) meetingBefore(m *meeting.Meeting, kind string) (*meeting.Meeting, error) {
	if kind != paper.PackKind {
		return nil, nil
	}
	library, err := x.Shelf.Read()
	if err != nil {
		return nil, err
	}
	return library.Before(m), nil
}
