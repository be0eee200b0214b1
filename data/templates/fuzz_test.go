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

// Whatever a file holds is read or refused, and what is read may be kept.
func FuzzPhrases(f *testing.F) {
	f.Add(StandardPhrases(lang.Vietnamese))
	f.Add(StandardPhrases(lang.English))
	f.Add([]byte("[votes]\npassed = \"{\"\n[votes.x]\na=1"))
	f.Add([]byte("votes.passed = 'x'\n\xff"))
	f.Fuzz(func(t *testing.T, src []byte) {
		set, err := Phrases("", bytes.NewReader(src))
		if err == nil && set.Check() != nil {
			t.Errorf("%v", set)
		}
		said(t, src, err)
	})
}

// A meeting can be set up from whatever is read.
func FuzzAgendas(f *testing.F) {
	f.Add(meeting.StandardAgendas(meeting.Vietnam))
	f.Add(meeting.StandardAgendas(meeting.America))
	f.Add([]byte(oneKind))
	f.Add([]byte("[[meeting]]\nkey='x'\nname='x'\ntitle='{nam}'\n[[meeting.items]]\nname='x'\npart='other'\nminutes=1_0\n[[meeting.items]]"))
	f.Add([]byte("meeting=[{key='x',items=[{},[],{a.b=1}]}]"))
	f.Add([]byte("[[meeting]]\n\"key\"=\"\\u0078\"\nname=\"\"\"\nx\"\"\"\n[meeting.items]\na=1979-05-27"))
	f.Fuzz(func(t *testing.T, src []byte) {
		kinds, err := Agendas("", bytes.NewReader(src))
		said(t, src, err)
		for _, k := range kinds {
			mayBeSetUp(t, k)
		}
	})
}

// A title can be voted on by whatever is read.
func FuzzRules(f *testing.F) {
	f.Add(meeting.StandardRules(lang.Vietnamese))
	f.Add([]byte(oneRule))
	f.Add([]byte("[[rule]]\nname='x'\nmethod='hands'\nbase='present'\nthreshold='0/1'\nstrict=true\nquota=0x10\nties=[]\nrecuse=true"))
	f.Add([]byte("rule=[{name='x',method='roll-call',base='issued'},{}]"))
	f.Add([]byte("[[rule]]\nname='x'\nmethod='consensus'\nbase='cast'\nties=['open',['open'],3]\nceiling='1/1'\nyear=2e3"))
	f.Fuzz(func(t *testing.T, src []byte) {
		rules, err := Rules("", bytes.NewReader(src))
		said(t, src, err)
		if len(rules) > 0 {
			mayBeSetUp(t, meeting.Templates()[0], rules...)
		}
	})
}

// said: what is wrong is said in both languages, on one line of theirs, of a line there is.
func said(t *testing.T, src []byte, err error) {
	if err == nil {
		return
	}
	line := lineOf(t, "", err)
	if !errors.Is(err, ErrInput) || line < 0 || line > 1+bytes.Count(src, []byte("\n")) {
		t.Fatalf("%v", err)
	}
	if line == 0 && !errors.Is(err, errTooLong) && !errors.Is(err, ErrMissing) { // there is no table at all
		t.Errorf("nowhere: %v", err)
	}
	if said, _ := lang.Sentence(err); said[lang.Vietnamese] == said[lang.English] || strings.Contains(err.Error(), "%!") {
		t.Errorf("%q", said)
	}
}

// mayBeSetUp: a meeting takes what is read as it is.
func mayBeSetUp(t interface{ Fatalf(string, ...any) }, k meeting.Template, rules ...meeting.Profile) {
	start := time.Date(2026, 12, 18, 7, 0, 0, 0, time.UTC)
	n := 0
	setup := k.Setup(9999, start, func() meeting.ID { n++; return meeting.ID("title-" + strconv.Itoa(n)) })
	for i, p := range rules {
		setup.Titles = append(setup.Titles,
			p.On(meeting.NewTitle{
				ID: meeting.ID("t-" + string(rune('a'+i%26)) + strings.Repeat("x", i/26)), Name: "By " + p.Name,
			}))
	}
	b := meeting.Created{Setup: setup}
	if err := (&meeting.Meeting{}).Check(b, start); err != nil {
		t.Fatalf("%+v: %v", setup, err)
	}
	if _, err := meeting.EncodeBody(b); err != nil {
		t.Fatalf("%+v: %v", setup, err)
	}
}
