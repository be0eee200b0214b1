package names

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/speakers"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// This file finds the names that a line may be, by giving it to the picker of its list.

// recordOf returns the record that choosing o would save, and reports whether there is one.
func recordOf(c *ui.Context, o dialog.Option) (_ ui.Record, exists bool) {
	if o.Chosen || o.DisabledReason != "" {
		return ui.Record{}, false
	}
	if later, ok := o.Result.(ui.WithContext); ok {
		o.Result = later(c)
	}
	record, exists := o.Result.(ui.Record)
	return record, exists
}

// readingOfAll returns the reading of l that records the guess for each of parts, its names. It reports false
// if one has no guess, or if the meeting would refuse them together.
func readingOfAll(c *ui.Context, l meeting.NameLine, parts []string) (all dialog.Option, exists bool) {
	var labels, public []string
	var bodies []meeting.Body
	for _, part := range parts {
		l.Text = part
		r := read(c, l)
		at := slices.IndexFunc(r.Rows, func(o dialog.Option) bool { return o.Label == r.Guess })
		if at < 0 {
			return all, false
		}
		record, isRecord := recordOf(c, r.Rows[at])
		if !isRecord {
			return all, false
		}

		labels, public = append(labels, r.Guess), append(public, cmp.Or(r.Rows[at].PublicLabel, r.Guess))
		bodies, l.At = append(bodies, record.Bodies...), l.At+1
	}
	if bodies == nil {
		return all, false
	}

	all.Label, all.PublicLabel = strings.Join(labels, " + "), strings.Join(public, " + ")
	all.Result = ui.RecordOf(bodies...)
	_, err := c.Preview(bodies...)
	return all, err == nil
}

// pickerFor returns the picker that reads l, which must not be for a guest.
func pickerFor(c *ui.Context, l meeting.NameLine) *dialog.Pick {
	c, e := withListOpen(c, l.List)
	switch {
	case e != nil:
		return nominations.NomineePickerAfter(c.About(e), e, nomineesBefore(c, l))
	case l.List == meeting.TellerList:
		return attendance.TellerPicker(c, isHead(l), l.Text)
	case l.Leads && c.Meeting.RunningItem() != nil:
		return speakers.AddressPicker(c, c.Meeting.RunningItem())
	}
	return speakers.Picker(c)
}

// read returns the names that l may be. If a line among the nominees has other words, or was typed after Tab, it
// may also name the proposer of the nominee before it.
func read(c *ui.Context, l meeting.NameLine) dialog.NameReadings {
	if l.List == meeting.GuestList {
		return attendance.ReadGuests(c, l.Text)
	}

	c, e := withListOpen(c, l.List)
	r := pickerFor(c, l).ReadNames(c.Frame, l.Text)
	if e == nil || (r.IsOneName && !l.IsStray) {
		return r
	}

	if nominations.HasUnlistedSponsor(c, e, l.Text) {
		r.Prompt = cmp.Or(r.Prompt, c.T(text.NameSponsorIsUnlisted))
	}
	isListed := func(o dialog.Option) bool { return !o.IsNewName }
	if followsUnansweredLine(c, l) && slices.ContainsFunc(r.Rows, isListed) {
		r.Prompt = cmp.Or(r.Prompt, c.T(text.NameSponsorWaits))
	}

	for _, row := range nominations.ProposerRows(c.About(e), e, nomineesBefore(c, l), l.Text) {
		if !slices.ContainsFunc(r.Rows, func(o dialog.Option) bool { return o.Label == row.Label }) {
			r.Rows = append(r.Rows, row)
		}
	}
	return r
}

// readRetyped returns the readings of l, which the secretary has typed in place of the line old. If old names a
// proposer or a seconder and l does not, the first reading keeps them, and none is sure.
func readRetyped(c *ui.Context, l meeting.NameLine, old string) dialog.NameReadings {
	c = withoutName(c, l)
	r := read(c, l)
	before, _ := who.CutSponsors(old)
	now, _ := who.CutSponsors(l.Text)
	hadSponsor := before.Nominees != "" && before.Proposer+before.Seconder != ""
	if c.Meeting.Election(meeting.ID(l.List)) == nil || !hadSponsor || now.Nominees != l.Text {
		return r
	}

	l.Text = strings.Replace(old, before.Nominees, l.Text, 1)
	whole := read(c, l)
	if at := slices.IndexFunc(whole.Rows, func(o dialog.Option) bool { return o.Label == whole.Guess }); at >= 0 {
		r.Rows, r.Guess, r.Sure = slices.Insert(r.Rows, 0, whole.Rows[at]), whole.Guess, ""
		r.Prompt = cmp.Or(r.Prompt, whole.Prompt)
	}
	return r
}

// withListOpen returns c as it would be if list, which may have been closed, were open. It also returns the
// election of list, or nil if it has none.
func withListOpen(c *ui.Context, list meeting.NameList) (*ui.Context, *meeting.Election) {
	e := c.Meeting.Election(meeting.ID(list))
	if e == nil || !e.Closed {
		return c, e
	}
	reopened, err := c.Preview(meeting.NominationsReopened{Election: e.ID})
	if err != nil {
		return c, e
	}
	open := *c
	open.Meeting = reopened
	return &open, reopened.Election(e.ID)
}

// nomineesBefore returns how many nominees precede l, because a proposer belongs to the last of them. It
// returns 0 if a name line lies between, whose proposer that may be.
func nomineesBefore(c *ui.Context, l meeting.NameLine) int {
	if followsUnansweredLine(c, l) {
		return 0
	}
	return l.At
}

// followsUnansweredLine reports whether a paragraph that may be a name lies between l and the entry before it.
func followsUnansweredLine(c *ui.Context, l meeting.NameLine) bool {
	for _, other := range c.NameLines() {
		if other.Key == l.Key {
			break
		}
		if isParagraph(other) && other.List == l.List && other.At == l.At {
			return true
		}
	}
	return false
}

// isHead reports whether l was typed for the head teller, and no earlier line has taken that role.
func isHead(l meeting.NameLine) bool { return l.List == meeting.TellerList && l.Leads && l.At == 0 }
