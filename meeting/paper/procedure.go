package paper

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
)

// counting names the tellers under the item at which they are chosen, unless what is told there does.
func (w *writer) counting(item meeting.ID, told []Block) {
	if item == "" || w.m.ItemAbout(meeting.Tellers) != item {
		return
	}
	var said strings.Builder
	for _, b := range told {
		if p, ok := b.(Paragraph); ok {
			for _, r := range p.Runs {
				said.WriteString(r.Text + " ")
			}
		}
	}
	text := name.Search(said.String())
	if slices.ContainsFunc(w.m.With(meeting.HeadTeller, meeting.Teller), func(o meeting.Officer) bool {
		return !strings.Contains(text, name.Search(cmp.Or(o.Person.Name, representing.ReplaceAllString(o.Person.Office, ""))))
	}) {
		w.people(w.phrase("minutes.tellers"), w.tellers())
	}
}
