package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/slice"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/request"
)

// keepHonorificsFunc returns a function that adds the honorifics in typed, as in "ông Lê Văn Tám", to the
// nomination chosen. It does so only for nominees whose honorifics would be asked for after the close.
func keepHonorificsFunc(c *ui.Context) func(typed string, chosen request.Request) request.Request {
	return func(typed string, chosen request.Request) request.Request {
		all, _ := ui.FirstRecordedBy[meeting.NominatedAll](chosen)
		if one, ok := ui.FirstRecordedBy[meeting.Nominated](chosen); ok {
			all.Nominees = []meeting.NewNominee{one.NewNominee}
		}
		names := slice.Map(all.Nominees, func(n meeting.NewNominee) string {
			return c.Meeting.NomineeName(&meeting.Nominee{NewNominee: n})
		})

		given, lacking := map[meeting.Person]string{}, c.Meeting.PeopleLackingHonorific()
		for _, m := range who.New(who.List{Meeting: c.Meeting, Expected: names}).Mentions(typed) {
			isNamed := func(p meeting.Person) bool { return name.Equal(p.Name, m.Entries[0].Name) }
			if at := slices.IndexFunc(lacking, isNamed); at >= 0 && m.Only(who.Possible) != nil {
				given[lacking[at]] = who.Person(c.Meeting, typed[m.Start:m.End]).Honorific
			}
		}

		record, _ := chosen.(ui.Record)
		changes := c.Meeting.EventsAddingHonorifics(given)
		if changes == nil {
			return chosen
		}
		record.Bodies = meeting.AsOneAction(append(changes, record.Bodies...)...)
		return record
	}
}
