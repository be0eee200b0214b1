package demo

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// A report holds the sample content of one agenda item in a demo meeting:
// sub-items, with their minutes and actions.
type report struct {
	item     meeting.ID
	subItems []meeting.NewItem
	steps    []Step // in order of time
}

// sampleReportAgendaItem returns made-up content for the demo's agenda item
// that presents a report: its sub-items and their minutes. m is the newly
// created demo meeting.
func (r Record) sampleReportAgendaItem(m *meeting.Meeting) report {
	if r == Club {
		return sampleReportForClubMeeting(m.Info.Start)
	}
	return conferenceReport(m.Info.Start, m.Info.Locale.Lang())
}

// subItemEvents returns the event payloads that add the sub-items to the agenda of m.
func (r report) subItemEvents(m *meeting.Meeting) []meeting.Body {
	parent := m.Item(r.item).NewItem
	parent.Minutes = 0 // its sub-items share the time
	bodies, outline := []meeting.Body{meeting.ItemChanged{NewItem: parent}}, m.CurrentOutlinePayload()
	next := 1 + slices.Index(m.Items, m.Item(r.item))
	for i, sub := range r.subItems {
		bodies = append(bodies, meeting.ItemInserted{NewItem: sub, Before: m.Items[next].ID, Planned: true})
		outline.Items = slices.Insert(outline.Items, next+i, meeting.OutlineItem{Item: sub.ID, Level: 2})
	}
	return append(bodies, outline)
}

// sampleReportForClubMeeting returns the report section of the demo club
// meeting: a review of the year and the accounts.
func sampleReportForClubMeeting(meetingStart time.Time) report {
	const item, year, accounts = "report", "year", "accounts"
	return report{
		item: item,
		subItems: []meeting.NewItem{
			{ID: year, Name: "Review of the year", Type: meeting.Report, Who: "Chair", Minutes: 10},
			{ID: accounts, Name: "Accounts", Type: meeting.Report, Who: "Treasurer", Minutes: 10},
		},
		steps: []Step{
			{meetingStart.Add(6 * time.Minute), meeting.ItemBegun{Item: year}},
			{meetingStart.Add(6 * time.Minute), payloadToMoveNote(item, year)},
			{meetingStart.Add(16 * time.Minute), meeting.ItemBegun{Item: accounts}},
			{meetingStart.Add(21 * time.Minute), payloadToAddMinutesText(accounts,
				"| Brought forward | Income | Spending | Carried forward |",
				"| --- | --- | --- | --- |",
				"| £1,020 | £980 | £740 | £1,260 |",
			)},
			{
				meetingStart.Add(22 * time.Minute),
				assignActionEvent("Order the spring bulbs", "Gus Gorse", "2026-09-01"),
			},
		},
	}
}

// conferenceReport returns the report for the demo conference, in the language
// l. The demo is based on a real conference, so the invented text is
// deliberately generic.
func conferenceReport(start time.Time, l lang.Lang) report {
	const item, results, plans = "item-04", "results", "plans"
	say := func(vi, en string) string { return lang.Text{vi, en}[l] }
	head := say("Trưởng Cụm", "Head of the Cluster")
	return report{
		item: item,
		subItems: []meeting.NewItem{
			{
				ID:      results,
				Name:    say("Kết quả năm 2020", "Results of 2020"),
				Type:    meeting.Report,
				Who:     head,
				Minutes: 10,
			},
			{
				ID:      plans,
				Name:    say("Phương hướng năm 2021", "Plans for 2021"),
				Type:    meeting.Report,
				Who:     head,
				Minutes: 10,
			},
		},
		steps: []Step{
			{start.Add(17 * time.Minute), meeting.ItemBegun{Item: results}},
			{start.Add(17 * time.Minute), payloadToMoveNote(item, results)},
			{start.Add(28 * time.Minute), meeting.ItemBegun{Item: plans}},
			{start.Add(33 * time.Minute), payloadToAddMinutesText(plans,
				say("Báo cáo đề ra các việc chính trong năm:", "The report set out the main work of the year:"),
				say("| Nội dung | Thời gian |", "| Work | When |"),
				"| --- | --- |",
				say("| Đăng ký thi đua | Quý I |", "| Units register their goals | First quarter |"),
				say("| Sơ kết sáu tháng | Quý III |", "| Half-year review | Third quarter |"),
				say("| Chấm điểm, tổng kết | Quý IV |", "| Scoring and year-end review | Fourth quarter |"),
			)},
			{start.Add(35 * time.Minute), assignActionEvent(
				say("Hoàn thiện báo cáo", "Finalise the report"), say("Thư ký Cụm", "The Secretary"), "2020-12-31",
			)},
		},
	}
}

// payloadToAddMinutesText returns the event payload that adds lines of free text to
// the minutes of an agenda item. Use it at most once for each item, because the
// text's key is derived from the item's ID.
func payloadToAddMinutesText(item meeting.ID, lines ...string) meeting.MinutesEdited {
	key := meeting.TypedTextKey(item)
	return meeting.MinutesEdited{
		Entries: []meeting.EntryEdit{{Key: key, Lines: lines}},
		Orders:  []meeting.SectionOrder{{Section: meeting.ItemSection(item), Keys: []meeting.EntryKey{key}}},
	}
}

// payloadToMoveNote returns an event payload that moves the secretary's note on
// the agenda item fromItem, so that the minutes print it under toItem. The
// stored note is not changed.
func payloadToMoveNote(fromItem, toItem meeting.ID) meeting.MinutesEdited {
	order := meeting.SectionOrder{
		Section: meeting.ItemSection(toItem), Keys: []meeting.EntryKey{meeting.NoteKey(fromItem)},
	}
	return meeting.MinutesEdited{Orders: []meeting.SectionOrder{order}}
}

// assignActionEvent returns the event payload that assigns a piece of work,
// described by text, to owner. The due date has the form YYYY-MM-DD.
func assignActionEvent(text, owner, due string) meeting.ActionGiven {
	return meeting.ActionGiven{
		ID: "report-action", Text: text, Owner: owner, Due: due,
	}
}
