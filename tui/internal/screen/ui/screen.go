package ui

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Screen numbers, in the order of the tabs at the top of the window.
const (
	AgendaScreen = iota
	AttendanceScreen
	SpeakersScreen
	NominationsScreen
	VoteScreen
	DecisionsScreen
	MinutesScreen
	ScoresScreen
	ChecklistScreen // its tab comes first
)

// ScreenNames holds the label of each screen, indexed by screen number.
var ScreenNames = [...]lang.Text{
	AgendaScreen:      text.AgendaName,
	AttendanceScreen:  text.AttendanceName,
	SpeakersScreen:    text.SpeakersName,
	NominationsScreen: text.NominationsName,
	VoteScreen:        text.VoteName,
	DecisionsScreen:   text.DecisionsName,
	MinutesScreen:     text.MinutesName,
	ScoresScreen:      text.ScoresName,
	ChecklistScreen:   text.ChecklistName,
}

// ScreenSynonyms holds the other words that find each screen in the menu, indexed by screen number.
var ScreenSynonyms = [len(ScreenNames)]lang.Text{
	AttendanceScreen:  text.AttendanceSynonyms,
	NominationsScreen: text.NominationsSynonyms,
	ChecklistScreen:   text.ChecklistSynonyms,
	VoteScreen:        text.VoteSynonyms,
	MinutesScreen:     text.MinutesSynonyms,
	DecisionsScreen:   text.DecisionsSynonyms,
}

// ScreenName returns the label that a screen has in m. A meeting without a planned
// agenda has its page on the first screen. The nominees of a choice are its options.
func ScreenName(m *meeting.Meeting, screen int) lang.Text {
	if screen == AgendaScreen && m.HasOpenAgenda() {
		return text.PageName
	}
	if screen == NominationsScreen && hasOnlyChoicesAtHand(m, m.Elections) {
		return text.ForChoice(text.NominationsName)
	}
	return ScreenNames[screen]
}

// ScreenIntros holds a short introduction to each screen, indexed by screen
// number.
var ScreenIntros = [...]lang.Text{
	AgendaScreen:      text.AgendaIntro,
	AttendanceScreen:  text.AttendanceIntro,
	SpeakersScreen:    text.SpeakersIntro,
	NominationsScreen: text.NominationsIntro,
	VoteScreen:        text.VoteIntro,
	DecisionsScreen:   text.DecisionsIntro,
	MinutesScreen:     text.MinutesIntro,
	ScoresScreen:      text.ScoresIntro,
	ChecklistScreen:   text.ChecklistIntro,
}

// UsesScreen reports whether m has anything to show or do on the screen with the
// given number, either in its record or on its agenda. Every meeting uses the
// screens for votes and decisions, because a motion can come at any time.
func UsesScreen(m *meeting.Meeting, screen int) bool {
	planned := func(types ...meeting.ItemType) bool {
		return slices.ContainsFunc(m.Items, func(it *meeting.Item) bool {
			return slices.ContainsFunc(types, func(itemType meeting.ItemType) bool { return m.ItemHas(it, itemType) })
		})
	}
	switch screen {
	case SpeakersScreen:
		return len(m.Speeches) > 0 || planned(meeting.Discussion, meeting.Directing)
	case NominationsScreen:
		return len(m.Elections) > 0 || planned(meeting.Nomination, meeting.Balloting)
	case ChecklistScreen:
		return HasChecklist(m)
	case ScoresScreen:
		return len(m.Criteria)+len(m.Register) > 0 || planned(meeting.Scores)
	}
	return true
}

// OffersScreen reports whether the commands of the screen with the given number
// are relevant to m, even if m does not use that screen yet. It is false for the
// checklist, and for the scores screen in a meeting that is not about scores.
func OffersScreen(m *meeting.Meeting, screen int) bool {
	return screen != ChecklistScreen && (screen != ScoresScreen || m.About(meeting.Scores))
}

// HasChecklist reports whether m is a formal meeting that has not opened.
func HasChecklist(m *meeting.Meeting) bool { return m.Phase() == meeting.Planned && !m.HasOpenAgenda() }

// A Screen shows one aspect of the open meeting and defines its keys. It never
// changes the meeting: its actions return requests to the application.
type Screen interface {
	// Refresh moves the screen's cursors to follow changes in the meeting. The
	// application calls it after every update. The other methods only read.
	Refresh(*Context)
	// Actions returns the currently available actions, the most used first.
	Actions(*Context) []Action
	// Page returns the content for the application to draw.
	Page(*Context) widget.Page
}

// A StripScreen is a [Screen] that supplies its own summary for the control
// strip, the three rows below the audience's display. A screen needs this only
// if it edits text, or if its selected row is not suitable for the audience.
// Other screens are summarised by [widget.Page.ToControlStrip].
type StripScreen interface {
	// ToControlStrip returns the content of the strip, for the width of the context.
	ToControlStrip(*Context) widget.ControlStrip
}

// A Selector is a [Screen] whose rows may be confidential. The control strip
// hides it while the selected row is.
type Selector interface {
	// Selection returns the ID of the selected speech, election, vote, decision or
	// action, or "" if there is none.
	Selection(*Context) meeting.ID
}
