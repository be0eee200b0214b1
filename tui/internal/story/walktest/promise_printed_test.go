package walktest_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A printedValue is a value in its plainest form, and as the documents print it in each language.
// Package boxes reads results, majorities and quorums back from the minutes themselves.
type printedValue struct {
	plain, vietnamese, british, american string

	except lang.Text // the label of a field for which the plain form means something else
}

var printedValues = []printedValue{
	{plain: "3", vietnamese: "03"},
	{plain: "37.5", vietnamese: "37,5"},
	{"1200.25", "1.200,25", "1,200.25", "1,200.25", text.LimitMinutes}, // weighted votes
	{"14:00", "14 giờ 00", "2.00 pm", "2:00 p.m.", text.NewClock},
	{
		plain: "2021-02-03", vietnamese: "ngày 03 tháng 02 năm 2021",
		british: "3 February 2021", american: "February 3, 2021",
	},
	{
		plain: "2020-12-18 14:00", vietnamese: "14 giờ 00, ngày 18 tháng 12 năm 2020",
		british: "2.00 pm on 18 December 2020", american: "2:00 p.m. on December 18, 2020",
	},
}

// in returns the value as the documents of l print it, or "" if that is its plain form.
func (value printedValue) in(l meeting.Locale) string {
	switch {
	case l.Lang() == lang.Vietnamese:
		return value.vietnamese
	case l.American():
		return value.american
	}
	return value.british
}

// checkPrintedValues checks that each field or cell which accepts a plain value also accepts it as the
// documents print it, and records the same. With -long, it tries dates and times in every language.
func (v visit) checkPrintedValues(t *testing.T, spots []spot) {
	s := v.again(t)
	locale := s.App.Controls().Frame().Locale
	switch d := top(s).(type) {
	case *dialog.Grid:
		spots = spots[:1] // one function reads every cell
	case *dialog.Confirm:
		if !dialog.TraitsOf(d).TakesText() {
			return
		}
	default:
		if !v.isForm {
			return
		}
	}

	for _, p := range spots {
		if p.Choice.Options != nil || v.keepsAnyWords(t, p) {
			continue
		}
		for _, value := range printedValues {
			if v.isForm && p.Label == value.except {
				continue
			}
			isCompared := v.checkPrintedValue(t, p, value.plain, value.in(locale))
			for _, other := range story.Cases(nil, meeting.Languages()) {
				if isCompared && other != locale.Language && value.british != "" {
					v.checkInOtherLanguage(t, p, value, other)
				}
			}
		}
	}
}

// checkInOtherLanguage checks value in a meeting of the given language, if the same keys lead to p there.
func (v visit) checkInOtherLanguage(t *testing.T, p spot, value printedValue, language meeting.Language) {
	if len(v.events) == 0 || !v.isInMeeting {
		return
	}

	v.events = story.WithSetup(v.events, func(s *meeting.Setup) { s.Info.Locale.Language = language })
	isReached := false
	walk(t, route{scenario: v.scenario}, func(w *walker) {
		v.follow(w)
		isReached = slices.Equal(dialog.Labels(top(w.Story)), v.labels) &&
			w.controls().Frame().Locale.Language == language
	})
	if isReached {
		v.checkPrintedValue(t, p, value.plain, value.in(meeting.Locale{Language: language}))
	}
}

// keepsAnyWords reports whether p is a field for a name, for prose or for a telephone number.
func (v visit) keepsAnyWords(t *testing.T, p spot) bool {
	if !v.isForm || p.Read != nil {
		return false
	}
	if p.Names.IsName || p.TextBox.IsPath || p.TextBox.Markup {
		return true
	}
	return slices.ContainsFunc([]string{"quokka", "0912 345 678"}, func(words string) bool {
		_, isAccepted := v.saveWith(t, p, words)
		return isAccepted
	})
}

// checkPrintedValue checks that printed records the same as plain, and reports whether it has compared
// them. It does not if printed is empty, or if p refuses plain.
func (v visit) checkPrintedValue(t *testing.T, p spot, plain, printed string) bool {
	if printed == "" {
		return false
	}
	first, isAccepted := v.saveWith(t, p, plain)
	if !isAccepted {
		return false
	}

	s, isAccepted := v.saveWith(t, p, printed)
	s.Assert(isAccepted, "%s accepts %q, but not %q", p, plain, printed)
	isSame := recorded(s) == recorded(first) || strings.Contains(recorded(s), printed)
	s.Assert(isSame, "%s reads %q differently from %q", p, printed, plain)
	t.Logf("%s reads %q", p, printed)
	return true
}

// saveWith enters typed at p, and saves the dialog. It reports whether that has closed it.
func (v visit) saveWith(t *testing.T, p spot, typed string) (_ *story.Story, isAccepted bool) {
	s := v.at(t, p)
	d := top(s)
	s.Press("ctrl+u").Paste(typed)
	if v.isForm {
		return s, top(s) == d && save(s, dialog.FormIn(d), p.index)
	}
	return s, top(s) == d && top(s.Press(dialog.DefaultKey)) != d
}
