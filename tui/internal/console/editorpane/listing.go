package editorpane

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// listingChoices holds the lists and tables that can be inserted from the record.
var listingChoices = []struct {
	listing        minutes.Listing
	label, ifEmpty lang.Text
}{
	{minutes.AgendaListing, text.ListingAgenda, text.ListingNoItems},
	{minutes.PresentListing, text.ListingPresent, text.ListingNobodyPresent},
	{minutes.ElectedListing, text.ListingElected, text.ListingNobodyElected},
	{minutes.DecisionsListing, text.ListingDecisions, text.ListingNoDecisions},
	{minutes.ActionsListing, text.ListingActions, text.ListingNoActions},
	{minutes.Listing(minutes.RecapList), text.RecapAsList, text.ListingNoActions},
	{minutes.Listing(minutes.RecapTable), text.RecapAsTable, text.ListingNoActions},
}

// insertFromRecordAction returns the command that asks for a list or table from
// the record, and inserts it at the cursor.
func (e *Editor) insertFromRecordAction(c *ui.Context) ui.Action {
	return ui.DialogAction(nil, text.ListingInsert, nil, func() dialog.Dialog {
		var options []dialog.Option
		for _, choice := range listingChoices {
			o := dialog.Option{Label: c.T(choice.label), Note: c.T(text.ListingNote)}
			o.Result = ui.WithContext(func(c *ui.Context) request.Request {
				return e.insertListing(c, choice.listing, choice.ifEmpty)
			})
			if minutes.ListingEntry(c.Meeting, choice.listing) == nil {
				o.DisabledReason = c.T(choice.ifEmpty)
			}
			options = append(options, o)
		}
		return dialog.NewPick(name.Capitalise(c.T(text.ListingInsert.Label)), options, nil)
	})
}

// insertListing inserts a listing at the cursor. If the minutes already have it,
// it moves the cursor below the listing instead. If another computer has left
// nothing to list, it shows ifEmpty.
func (e *Editor) insertListing(c *ui.Context, listing minutes.Listing, ifEmpty lang.Text) request.Request {
	e.reloadMinutes(&c.Snapshot)
	entry := minutes.ListingEntry(c.Meeting, listing)
	switch {
	case entry == nil:
		return ui.Remark(c.T(ifEmpty))
	case e.buffer.SectionOf(entry.Key) != "":
		e.buffer.GoBelowEntry(entry.Key)
		return ui.Remark(c.T(text.ListingExists))
	case listing == minutes.DecisionsListing: // this list has its own section
		return e.Save(c, ui.Record{
			Bodies: []meeting.Body{meeting.EditToListDecisions()}, TypedIn: meeting.DecisionsSection,
		})
	}
	e.buffer.InsertGeneratedEntry(entry)
	return e.Save(c, nil)
}
