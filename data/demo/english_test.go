package demo

import (
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

const english = Conference(lang.English)

func TestEachLanguageHasADemoOfItsOwn(t *testing.T) {
	for l, want := range map[lang.Lang]string{lang.Vietnamese: ID, lang.English: "demo-2020-en"} {
		c := Conference(l)
		if c.ID() != want || !Is(want) {
			t.Errorf("%v: %s, a demo: %v", l, c.ID(), Is(want))
		}
		events, err := c.Finished()
		if err != nil {
			t.Fatal(err)
		}
		info := fold(t, events).Info
		if _, east := info.Start.In(info.Locale.Zone()).Zone(); info.Locale.Lang() != l || east != 7*60*60 {
			t.Errorf("%v: the meeting speaks %v, %d seconds east", l, info.Locale.Lang(), east)
		}
	}
	if Is("demo") || Is("") {
		t.Error("any meeting is a demo")
	}
}

// The same things happen at the same times with the same figures: what the two records hold is alike but for the words.
func TestTheDemosDifferInWordsAlone(t *testing.T) {
	one, err := Finished()
	if err != nil {
		t.Fatal(err)
	}
	other, err := english.Finished()
	if err != nil {
		t.Fatal(err)
	}
	if len(one) != len(other) {
		t.Fatalf("%d events, %d in English", len(one), len(other))
	}
	for i, e := range one {
		o := other[i]
		if kindOf(e) != kindOf(o) || !e.At.Equal(o.At) || !e.Occurred.Equal(o.Occurred) {
			t.Fatalf("event %d: %s at %v, in English %s at %v", e.Seq, e.Kind, e.At, o.Kind, o.At)
		}
		if a, b := wordless(t, e), wordless(t, o); !reflect.DeepEqual(a, b) {
			t.Errorf("event %d, %s:\n%v\n%v", e.Seq, e.Kind, a, b)
		}
	}
}

// kindOf is an event's kind in whichever version: a set-up with a locale is of a later one.
func kindOf(e meeting.Event) string {
	kind, _, _ := strings.Cut(e.Kind, "/")
	return kind
}

// unsaid is a string that is no text: an identity, a state, a paper's marks, a time.
var unsaid = regexp.MustCompile(`^[a-z0-9.-]+$|^\d{4}-\d\d-\d\dT`)

// wordless is what an event holds, without its texts and the locale that goes with them.
func wordless(t *testing.T, e meeting.Event) any {
	t.Helper()
	var body any
	if err := json.Unmarshal(e.Body, &body); err != nil {
		t.Fatal(err)
	}
	var strip func(any) any
	strip = func(v any) any {
		switch v := v.(type) {
		case string:
			if !unsaid.MatchString(v) {
				return ""
			}
		case []any:
			for i := range v {
				v[i] = strip(v[i])
			}
		case map[string]any:
			delete(v, "locale")
			for k := range v {
				v[k] = strip(v[k])
			}
		}
		return v
	}
	return strip(body)
}

func TestTheOutcomeInEnglish(t *testing.T) {
	events, err := english.Finished()
	if err != nil {
		t.Fatal(err)
	}
	m := fold(t, events)
	for id, want := range map[meeting.ID][]string{
		"co-nganh": {
			"Department of Planning and Finance", "Department of International Law",
			"Department of Civil and Economic Law",
			"Department of Emulation and Commendation",
		},
		"co-chinh-phu": {"Department of International Law", "Department of Civil and Economic Law"},
	} {
		if got := m.LastRound(m.Title(id)).Verdict.Elected; !slices.Equal(got, want) {
			t.Errorf("%s: %q", id, got)
		}
	}
	if who := m.Guests[0].Person.Called(); who != "Mr Phan Chí Hiếu" {
		t.Errorf("the guest is called %s", who)
	}
	if !strings.HasPrefix(m.Info.Notice, "Illustrative figures") {
		t.Errorf("notice %q", m.Info.Notice)
	}
	for _, title := range m.Titles {
		if !strings.HasPrefix(title.Rule.Source, "Illustrative rule") {
			t.Errorf("the rule of %s passes for real: %q", title.Name, title.Rule.Source)
		}
	}
}

func TestEnglishIsSpokenThroughout(t *testing.T) {
	events, err := english.Finished()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range events {
		if at := foreign(string(e.Body)); at != "" {
			t.Errorf("event %d, %s: %s", e.Seq, e.Kind, at)
		}
	}
	for state, m := range map[string]*meeting.Meeting{"planned": fold(t, events[:1]), "finished": fold(t, events)} {
		for _, kind := range paper.Kinds() {
			for _, d := range kind.Build(m) {
				if at := foreign(fmt.Sprintf("%+v", d)); at != "" {
					t.Errorf("%s, %s: %s", state, d.File, at)
				}
			}
		}
	}
}

// foreign gives the first place with a Vietnamese letter outside the names of the three persons of the report, empty where
// there is none.
func foreign(said string) string {
	said = strings.NewReplacer("Bạch Quốc An", "", "Phan Anh Tuấn", "", "Phan Chí Hiếu", "").Replace(said)
	i := strings.IndexFunc(said, func(r rune) bool { return r > unicode.MaxASCII && unicode.IsLetter(r) })
	if i < 0 {
		return ""
	}
	return said[max(0, i-20):min(len(said), i+40)]
}

func TestMotionsInEnglishSayWhatIsResolved(t *testing.T) {
	motions := 0
	for _, s := range english.Course() {
		if r, ok := s.Body.(meeting.RoundOpened); ok && r.Title == "" {
			if motions++; !strings.HasPrefix(r.Question, "That ") || strings.HasSuffix(r.Question, ".") {
				t.Errorf("%q", r.Question)
			}
		}
	}
	if motions != 4 {
		t.Errorf("%d motions", motions)
	}
}
