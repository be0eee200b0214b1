package templates

import (
	"bytes"
	"errors"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// Any input is either rejected with a proper error, or produces valid phrases.
func FuzzPhrases(f *testing.F) {
	f.Add(standardPhrases(lang.Vietnamese))
	f.Add(standardPhrases(lang.English))
	f.Add([]byte("[votes]\npassed = \"{\"\n[votes.x]\na=1"))
	f.Add([]byte("votes.passed = 'x'\n\xff"))
	f.Fuzz(func(t *testing.T, src []byte) {
		set, err := Phrases("", bytes.NewReader(src))
		if err == nil && set.Check() != nil {
			t.Errorf("%v", set)
		}
		checkInputError(t, src, err)
	})
}

// Every meeting type that parses can be used to create a meeting.
func FuzzAgendas(f *testing.F) {
	f.Add(meeting.StandardAgendas(meeting.Vietnam))
	f.Add(meeting.StandardAgendas(meeting.America))
	f.Add([]byte(minimalAgenda))
	f.Add([]byte("[[meeting]]\nkey='x'\nname='x'\ntitle='{nam}'\n" +
		"[[meeting.items]]\nname='x'\npart='other'\nminutes=1_0\n[[meeting.items]]"))
	f.Add([]byte("meeting=[{key='x',items=[{},[],{a.b=1}]}]"))
	f.Add([]byte("[[meeting]]\n\"key\"=\"\\u0078\"\nname=\"\"\"\nx\"\"\"\n[meeting.items]\na=1979-05-27"))
	f.Fuzz(func(t *testing.T, src []byte) {
		kinds, err := Agendas("", bytes.NewReader(src))
		checkInputError(t, src, err)
		for _, k := range kinds {
			checkCreatesMeeting(t, k)
		}
	})
}

// Every rule that parses can be used in an election.
func FuzzRules(f *testing.F) {
	f.Add(meeting.StandardRules(lang.Vietnamese))
	f.Add([]byte(completeRule))
	f.Add([]byte("[[rule]]\nname='x'\nmethod='hands'\nbase='present'\n" +
		"threshold='0/1'\nstrict=true\nquota=0x10\nties=[]\nrecuse=true"))
	f.Add([]byte("rule=[{name='x',method='roll-call',base='issued'},{}]"))
	f.Add([]byte("[[rule]]\nname='x'\nmethod='consensus'\nbase='cast'\n" +
		"ties=['open',['open'],3]\nceiling='1/1'\nyear=2e3"))
	f.Fuzz(func(t *testing.T, src []byte) {
		rules, err := Rules("", bytes.NewReader(src))
		checkInputError(t, src, err)
		if len(rules) > 0 {
			checkCreatesMeeting(t, meeting.Templates()[0], rules...)
		}
	})
}

// checkInputError checks that a non-nil err has a message in both languages,
// and names a line that exists in src.
func checkInputError(t *testing.T, src []byte, err error) {
	if err == nil {
		return
	}
	line := errorLine(t, "", err)
	if !errors.Is(err, ErrInput) || line < 0 || line > 1+bytes.Count(src, []byte("\n")) {
		t.Fatalf("%v", err)
	}
	if line == 0 && !errors.Is(err, errTooLong) && !errors.Is(err, ErrMissing) { // ErrMissing: the file has no tables
		t.Errorf("the error has no line number: %v", err)
	}
	message, _ := lang.Sentence(err)
	if message[lang.Vietnamese] == message[lang.English] || strings.Contains(err.Error(), "%!") {
		t.Errorf("%q", message)
	}
}

// checkCreatesMeeting checks that a meeting can be created from k, with one
// election for each of rules.
func checkCreatesMeeting(t interface{ Fatalf(string, ...any) }, k meeting.Template, rules ...meeting.NamedRule) {
	start := time.Date(2026, 12, 18, 7, 0, 0, 0, time.UTC)
	n := 0
	setup := k.Setup(9999, start, func() meeting.ID { n++; return meeting.ID("title-" + strconv.Itoa(n)) })
	for i, p := range rules {
		id := meeting.ID("t-" + string(rune('a'+i%26)) + strings.Repeat("x", i/26))
		setup.Elections = append(setup.Elections, p.On(meeting.NewElection{ID: id, Name: "By " + p.Name}))
	}
	b := meeting.Created{Setup: setup}
	if err := (&meeting.Meeting{}).Check(b, start); err != nil {
		t.Fatalf("%+v: %v", setup, err)
	}
	if _, err := meeting.EncodeBody(b); err != nil {
		t.Fatalf("%+v: %v", setup, err)
	}
}
