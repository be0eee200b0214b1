package data

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/tally"
)

// A year matches a meeting's own year, never a year in its title.
func TestFind_MatchesYearNotTitle(t *testing.T) {
	s := newStore(t)
	record := func(id, title string, year int) {
		start := time.Date(year, 12, 18, 7, 0, 0, 0, time.UTC)
		events, err := meeting.Begin([]meeting.Body{meeting.Created{
			Info: meeting.Info{
				Title:        title,
				Organisation: "Cụm 1",
				Year:         year,
				Start:        start,
				Quorum:       tally.Fraction{Num: 2, Den: 3},
				Head:         "Trưởng Cụm",
				Deputy:       "Phó Trưởng Cụm",
			},
			Items: []meeting.NewItem{{ID: "i1", Name: "Điểm danh", Type: meeting.RollCall, Minutes: 10}},
		}}, start, meeting.SecretarySeat)
		must(t, err)
		appendAll(t, s, id, events)
	}
	record("2027-a", "Tổng kết năm 2027 và ký giao ước năm 2028", 2027)
	if _, err := Find(s, "2028"); !errors.Is(err, fault.ErrNoMeeting) {
		t.Errorf("the meeting of 2027 matched 2028: %v", err)
	}
	matches := map[string]string{"2027": "2027-a", "2027-": "2027-a", "giao uoc": "2027-a", "": "2027-a"}
	for query, want := range matches {
		if id, err := Find(s, query); id != want || err != nil {
			t.Errorf("%q: %q, %v", query, id, err)
		}
	}
	record("2028-b", "Tổng kết năm 2028", 2028)
	if _, err := Find(s, ""); !errors.Is(err, fault.ErrSeveral) || strings.Contains(err.Error(), `""`) {
		t.Errorf("several meetings and no name: %v", err)
	}
	for query, want := range map[string]string{"2027": "2027-a", "2028": "2028-b"} {
		if id, err := Find(s, query); id != want || err != nil {
			t.Errorf("%q: %q, %v", query, id, err)
		}
	}
}

// One Vietnamese meeting makes the database count as Vietnamese.
func TestVietnamese_DetectsVietnameseMeeting(t *testing.T) {
	s := newStore(t)
	if s.Vietnamese() {
		t.Error("an empty database counts as Vietnamese")
	}
	at := time.Date(2026, 3, 3, 19, 30, 0, 0, time.UTC)
	english, vietnamese := meeting.EnglishTemplates(), meeting.Templates()
	for i, template := range []meeting.Template{english[0], english[1], vietnamese[0], english[0]} {
		n := 0
		setup := template.Setup(2026, at, func() meeting.ID { n++; return meeting.ID(fmt.Sprint("title-", n)) })
		e, err := new(meeting.Meeting).Decide(meeting.Created{Setup: setup}, at, at, meeting.SecretarySeat)
		must(t, err)
		must(t, s.Append(fmt.Sprint("meeting-", i), e))
		if s.Vietnamese() != (i >= 2) {
			t.Errorf("after %q: %v", setup.Info.Title, i < 2)
		}
	}
}

// A full ID is found even if records are unreadable.
func TestFind_AcceptsFullIDOfUnreadableRecord(t *testing.T) {
	s := newStore(t)
	appendAll(t, s, "unreadable", makeChain(meeting.Event{}, 2, ""))
	id, err := Find(s, "unreadable")
	if id != "unreadable" || err != nil {
		t.Errorf("%q, %v", id, err)
	}
	if _, err := Find(s, "un"); !fault.IsInvalidRecord(err) || fault.Misused(err) {
		t.Errorf("%v", err)
	}
}
